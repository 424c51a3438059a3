//! The headline of a run that plays.

use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::text::narrator::Narrator;

/// The headlines of the first three seconds, each with the millisecond at which it appears.
fn told(hold: Option<SimDuration>) -> Vec<(u64, String)> {
    let record = gallery::find("raft/minority-leader").expect("it exists").record().expect("it is valid");
    let (mut run, mut narrator, mut told) =
        (open(&record).expect("it opens"), Narrator::default(), Vec::new());
    for millis in 0..3_000 {
        run.seek(SimTime::from_millis(millis)).expect("it runs");
        told.extend(narrator.headline(&*run, hold).map(|headline| (millis, headline.text)));
    }
    told.dedup_by(|later, earlier| later.1 == earlier.1);
    told
}

#[test]
fn only_the_wall_and_the_two_elections_may_cut_a_sentence_short() {
    let short = |told: &[(u64, String)]| told.windows(2).filter(|pair| pair[1].0 - pair[0].0 < 60).count();
    let paced = told(Some(SimDuration::from_millis(60)));
    assert!(short(&paced) <= 3, "{paced:#?}");
    assert!(short(&told(None)) > 20);
    for leader in ["n1", "n3"] {
        assert!(
            paced.iter().any(|(_, text)| text.starts_with(leader) && text.contains("leader")),
            "{paced:#?}"
        );
    }
}
