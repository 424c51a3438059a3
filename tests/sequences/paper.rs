//! Figures 7 and 8 of the Raft paper. The paper's measurements are in `tables/elections.rs`.

use netsplit_scenarios::sequence::LineStatus;

use netsplit_scenarios::expect::field;

use super::{holds, play};

const FIGURE_7: &str = include_str!("paper/figure-7.netsplit");
const FIGURE_8: &str = include_str!("paper/figure-8.netsplit");

/// The terms of each server's entries, after lines that hold and violate nothing.
fn logs(text: &str) -> Vec<String> {
    let run = holds(&play(text));
    assert_eq!(run.violations(), []);
    run.topology().servers().map(|id| field(&*run, id, "log.epochs").replace(' ', "")).collect()
}

#[test]
fn figure_7_the_leader_of_term_8_makes_every_log_its_own_by_one_entry() {
    let figure = ["1114455666", "111445566", "1114", "11144556666", "111445566677", "1114444", "11122233333"];
    let elected = format!("{FIGURE_7}L is elected");
    assert_eq!(logs(&elected), figure);
    assert_eq!(
        play(&elected).lines.pop().unwrap().gist_first()[0],
        "L leads term 8, elected by L, a, b, e and f."
    );
    assert_eq!(logs(&format!("{elected}; L replicates"))[3..5], figure[3..5], "heartbeats delete nothing");
    assert_eq!(logs(&format!("{elected}; L writes last")), ["11144556668"; 7]);
}

/// Figure 8 (c), in which S1's old entry is on a majority, and then these lines.
fn after_figure_8_c(lines: &str) -> String {
    format!("{}{lines}", FIGURE_8.split('"').next().unwrap())
}

#[test]
fn figure_8_an_old_entry_on_a_majority_is_not_committed_and_may_be_overwritten() {
    assert!(include_str!("../../docs/systems/raft.md").contains(FIGURE_8));
    assert_eq!(logs(&after_figure_8_c("expect A is not committed")), ["1", "1", "1", "", "2"]);
    assert_eq!(logs(FIGURE_8), ["1", "2", "2", "2", "2"]);
}

#[test]
fn figure_8_an_entry_of_its_own_term_commits_the_old_one_and_s5_cannot_win() {
    let lines = "S1 writes C, reaching S2, S3; S1 crashes; expect A is committed; impossible: S5 is elected";
    assert_eq!(logs(&after_figure_8_c(lines)), ["13", "13", "13", "", "2"]);
}

#[test]
fn figure_8_counting_old_entries_loses_a_committed_one() {
    let lines = "S1 replicates to S2; expect A is committed; S1 crashes; S5 is elected; S5 writes C; \
        expect state-machine-safety is violated";
    holds(&play(&after_figure_8_c(lines).replacen('\n', "; flaw commit-old-terms; ", 1)));
}

#[test]
fn the_examples_of_changed_rules_are_impossible_or_harmless_without_their_flaw() {
    for (name, is_possible) in
        [("votes-for-anyone", false), ("longest-log", false), ("vote-reset", false), ("late-entries", true)]
    {
        let text = netsplit_scenarios::sequence::link::text(name).unwrap();
        assert_ne!(holds(&play(&text)).violations(), [], "{name}");
        let lines = text.lines().filter(|line| !line.starts_with("flaw") && !line.starts_with("expect"));
        let sound = play(&Vec::from_iter(lines).join("\n"));
        let expected = if is_possible { LineStatus::Holds } else { LineStatus::Impossible };
        assert_eq!(sound.lines.last().unwrap().verdict, expected, "{name}");
        assert_eq!(super::finished(&sound.record).violations(), [], "{name}");
    }
}
