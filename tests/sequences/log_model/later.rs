//! Whether an entry can be lost after ordinary lines, which leave crashes, cuts and deposed leaders behind.

use netsplit_scenarios::sequence::{self, LineStatus};
use netsplit_seeds::few;

use super::answers::{logs_after, losses, survives};
use super::model::losable;
use crate::runs::availability::generated::Dice;

/// `@` is any server, `!` is one server throughout the form, and `%` is a new value.
const FORMS: [&str; 12] = [
    "@ is elected by @, @",
    "! is elected by @, @\n! writes %, reaching nobody",
    "! is elected by @, @\n! writes %, reaching @",
    "! is elected by @, @\n! replicates to @",
    "@ writes %, reaching nobody",
    "@ writes %, reaching @",
    "@ replicates to @",
    "@ stands, reaching @",
    "@ crashes",
    "@ restarts",
    "cut @ | @, @",
    "heal",
];

fn with_lines_if_they_hold(text: String, lines: &str) -> String {
    let longer = format!("{text}\n{lines}");
    let holds =
        sequence::play(&longer).is_ok_and(|it| it.lines.iter().all(|line| line.verdict == LineStatus::Holds));
    if holds { longer } else { text }
}

fn continued(dice: &mut Dice, text: String, names: &[&str], attempts: usize) -> String {
    (0..attempts).fold(text, |text, _| {
        let mut lines =
            dice.pick(&FORMS).replace('!', dice.pick(names)).replace('%', &format!("v{}", text.len()));
        while lines.contains('@') {
            lines = lines.replacen('@', dice.pick(names), 1);
        }
        with_lines_if_they_hold(text, &lines)
    })
}

#[test]
fn after_random_lines_a_yes_is_replayed_and_a_no_survives_what_follows() {
    let (mut yeses, mut noes) = (0, 0);
    for seed in 0..few(400) {
        let dice = &mut Dice::new(seed, 0);
        let names = &["S1", "S2", "S3", "S4", "S5"][..dice.pick(&[3, 3, 4, 5])];
        let text = continued(dice, format!("raft {}", names.len()), names, 24);
        let table = logs_after(&text);
        let (lost, safe): (Vec<_>, Vec<_>) = losses(&text, &text, &table).into_iter().partition(|it| it.1);
        yeses += lost.len();
        noes += safe.len();
        // An entry is lost only with all later ones, so the last safe entry stands for the others.
        let Some((entry, _)) = safe.into_iter().max_by_key(|(entry, _)| entry.index) else { continue };
        assert!(!losable(&table, 2, 1).contains(&entry), "{entry:?}\n{text}");
        for _ in 0..3 {
            let later = continued(dice, format!("{text}\nheal"), names, 12);
            for name in names {
                let takeover = format!("heal\n{name} is elected\n{name} writes last");
                let all_up = with_lines_if_they_hold(later.clone(), &format!("{} restart", names.join(", ")));
                let end = with_lines_if_they_hold(all_up, &takeover);
                assert!(survives(&end, entry), "{entry:?} after\n{text}\n\n{end}");
            }
        }
    }
    println!("{yeses} yeses and {noes} noes");
    assert!(yeses > 0 && noes > 0);
}
