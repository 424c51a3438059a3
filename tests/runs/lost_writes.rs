//! The summary looks for lost writes in an excerpt of a long history. It must find what the checker finds in the whole.

use std::sync::Arc;

use netsplit_checkers::lost::{self, Count};
use netsplit_scenarios::registry::judge;
use netsplit_seeds::at_least;
use netsplit_view::history::Account;
use netsplit_view::history::losses::Losses;
use netsplit_view::summary::Summary;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};
use serde_json::json;

use super::availability::finished;
use super::availability::generated::{Dice, fault};

#[test]
fn long_histories_with_skewed_clocks_have_the_losses_that_the_checker_finds() {
    let with_losses = (0..at_least(100)).into_par_iter().filter(|seed| {
        let dice = &mut Dice::new(*seed, 0);
        let keys = dice.pick(&[1, 4, 30]);
        let clients = ["n1", "n2", "n3"].map(|home| {
            let think = json!({ "constant": dice.millis(1, 8) });
            json!({ "home": home, "workload": { "closed": { "start": "1s", "think": think, "keys": keys, "reads": 400_000, "count": 90 } } })
        });
        let (record, run) = finished(&json!({
            "protocol": "register", "params": { "design": "ap" }, "nodes": 3, "seed": seed.to_string(), "until": "14s",
            "clocks": [{ "node": "n2", "offset": dice.millis(0, 900) }], "clients": clients, "faults": [fault(dice)],
        }));
        let history = Arc::new(judge::history(&*run, run.step()).unwrap());
        let Some(found) = Losses::of(&*run, &Account::of_run(&*run, Arc::clone(&history))) else { return false };
        let expected = Count::of(&lost::fates(&history, &judge::finals(&run.replicas()), None));
        assert_eq!(found.count, expected, "seed {seed}");
        let findings = Summary::with(&*run, &record, None).correctness.findings;
        assert_eq!(findings.iter().any(|it| it.name == "lost-writes"), expected.lost > 0, "seed {seed}");
        expected.lost > 0 && history.operations().len() > 200
    });
    assert!(with_losses.count() > 10);
}
