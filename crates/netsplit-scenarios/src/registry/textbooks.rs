//! The systems that a sequence can name, each as a textbook describes it.

use netsplit_sim::describe::ParamValue;

use super::presets;
use super::sequence_names::is_name;
use super::sequence_scripts::{ENDING, PROTOCOL as SCRIPT};
use crate::document::Scenario;

pub(crate) struct Textbook {
    /// The first word of a sequence.
    pub(crate) name: &'static str,
    pub(crate) protocol: &'static str,
    params: &'static [(&'static str, &'static str)],
    /// The parameter for the number of replicas, and those that are a majority of it.
    pub(crate) quorums: Option<(&'static str, [&'static str; 2])>,
    /// The settings that stay under a preset.
    with_preset: &'static [(&'static str, &'static str)],
    /// Parameters without effect under a preset, each with the one that replaces it.
    pub(crate) replaced: &'static [(&'static str, &'static str)],
    /// An action of its script, and another that is supplied as often as it takes to make the first possible.
    pub(crate) remedy: Option<[&'static str; 2]>,
}

pub(crate) const TEXTBOOKS: [Textbook; 14] = [
    // With these settings, the logs are those of the paper's figures.
    Textbook::new("raft", "raft", &[("leader_noop", "false"), ("max_entries_per_append", "1")]),
    Textbook::new("multi-paxos", "multi-paxos", &[("flexible", "false")]),
    Textbook {
        quorums: Some(("n", ["r", "w"])),
        // A line names the server that its client asks, so a refusal from that server is the answer.
        with_preset: &[("round_robin", "false"), ("skip_dead_coordinator", "false")],
        replaced: &[("r", "read_level"), ("w", "write_level")],
        ..Textbook::new(
            "quorums",
            "quorum-replication",
            &[("reconciliation", "last_writer_wins"), ("read_repair", "false")],
        )
    },
    Textbook::new("cp", "register", &[("design", "cp")]),
    Textbook::new("ap", "register", &[("design", "ap")]),
    Textbook { remedy: Some(["prepares", "skips_a_ballot"]), ..Textbook::new("paxos", SCRIPT, &[]) },
    Textbook::new("two-phase-commit", SCRIPT, &[]),
    Textbook::new("leader-follower", SCRIPT, &[]),
    Textbook::new("lease-lock", SCRIPT, &[]),
    Textbook::new("broadcast", SCRIPT, &[]),
    Textbook::new("snapshot", SCRIPT, &[]),
    OWN_SCRIPT,
    Textbook::new(MESSAGES, IDLE_PROTOCOL, &[]),
    Textbook::new(HISTORY, IDLE_PROTOCOL, &[]),
];

/// The settings for which a scenario that was saved from a sequence may have other values than its text gives.
pub(crate) const CORRECTED: [&str; 4] =
    ["flexible", "round_robin", "skip_dead_coordinator", FAILURE_DETECTOR];

/// The setting with which a server remembers who has not answered.
pub(crate) const FAILURE_DETECTOR: &str = "failure_detector";
/// The settings that speak of a failure detector, or that can choose a system which needs one.
pub(crate) const WITH_FAILURE_DETECTOR: [&str; 4] =
    [presets::PARAMETER, "quorum", "replica_timeout", "probe_interval"];

/// The first words of the transcripts, which no protocol plays.
const MESSAGES: &str = "messages";
pub(crate) const HISTORY: &str = "history";
/// The run of a transcript, in which nothing happens. Its protocol is the smallest download.
pub(crate) const IDLE_SYSTEM: &str = "raft 1";
const IDLE_PROTOCOL: &str = "raft";

/// Any other script: the author's own, or a classic.
const OWN_SCRIPT: Textbook = Textbook::new(SCRIPT, SCRIPT, &[]);

/// What word processors write for a line break within a paragraph.
pub(crate) const SOFT_BREAKS: [char; 5] = ['\u{b}', '\u{c}', '\u{85}', '\u{2028}', '\u{2029}'];

/// The system that the first line of a text names, or that its typed logs imply. This alone decides whether a text is a
/// sequence, and it needs no player.
pub(crate) fn of_text(text: &str) -> Option<&'static Textbook> {
    let named = at_start_of(saying_lines(text).next()?);
    // A note may well begin with “Snapshot”, “Script” or “History”.
    let named = named.filter(|(textbook, rest)| match textbook.name {
        HISTORY => {
            rest.split('#').next().unwrap_or_default().trim_matches([' ', '\t', '.', ':', ';']).is_empty()
        }
        MESSAGES => are_servers(rest),
        _ => textbook.protocol != SCRIPT || are_servers(script_file(rest).1),
    });
    named.map(|(textbook, _)| textbook).or_else(|| has_typed_logs(text).then_some(&TEXTBOOKS[0]))
}

/// `messages` or `history`, if a text begins with that word.
pub(crate) fn transcript_name(text: &str) -> Option<&'static str> {
    let (textbook, _) = at_start_of(saying_lines(text).next()?)?;
    [MESSAGES, HISTORY].into_iter().find(|name| *name == textbook.name)
}

/// The name of the script with which a text begins: a system, a classic with its revision, or `script`.
pub(crate) fn script_name(text: &str) -> Option<String> {
    let line = saying_lines(text).next()?;
    let (textbook, _) = at_start_of(line).filter(|(textbook, _)| textbook.protocol == SCRIPT)?;
    Some(classic_at_start_of(line).map_or(textbook.name, |(name, _)| name).to_ascii_lowercase())
}

/// Divides what follows `script` into the name of a file, if there is one, and the servers.
pub(crate) fn script_file(rest: &str) -> (Option<&str>, &str) {
    let end = rest.to_ascii_lowercase().find(ENDING).map(|start| start + ENDING.len());
    match end.filter(|end| !rest[..*end].contains('#')) {
        Some(end) => (Some(rest[..end].trim()), &rest[end..]),
        None => (None, rest),
    }
}

fn are_servers(rest: &str) -> bool {
    let rest = rest.split('#').next().unwrap_or_default().trim().trim_end_matches(['.', ';']);
    let mut words =
        rest.split(|letter: char| letter.is_whitespace() || letter == ',').filter(|word| !word.is_empty());
    rest.parse::<u16>().is_ok() || !rest.is_empty() && words.all(is_name)
}

/// `ring-election@3`, and the rest of the line.
fn classic_at_start_of(line: &str) -> Option<(&str, &str)> {
    let (first, rest) = line.split_at(line.find(char::is_whitespace).unwrap_or(line.len()));
    let (name, revision) = first.split_once('@')?;
    (is_name(name) && revision.parse::<u16>().is_ok()).then_some((first, rest))
}

pub(crate) fn saying_lines(text: &str) -> impl Iterator<Item = &str> {
    let lines = text.split(|letter| letter == '\n' || SOFT_BREAKS.contains(&letter)).map(without_bullet);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#') && !line.starts_with("```"))
}

/// Whether a text begins with rows such as `S1: 1 1 2`, perhaps below a heading. Other files have rows of numbers too, so
/// it takes two, with names like those of servers.
pub(crate) fn has_typed_logs(text: &str) -> bool {
    let is_row = |row: &&str| {
        let (label, terms) =
            row.trim_start_matches([' ', '|']).split_once([':', '|', '=', '\t']).unwrap_or_default();
        let name = label.split('(').next().unwrap_or_default().trim();
        let is_server = name.len() == 1 || name.ends_with(|last: char| last.is_ascii_digit());
        let terms = terms.split(['#', '(']).next().unwrap_or_default();
        is_server && name.starts_with(char::is_alphabetic) && !terms.contains(char::is_alphabetic)
    };
    saying_lines(text).flat_map(|line| line.split([';', '/'])).take(4).filter(is_row).count() >= 2
}

/// The system with whose name a line begins, and the rest of the line. Case, spaces and hyphens make no difference.
pub(crate) fn at_start_of(line: &str) -> Option<(&'static Textbook, &str)> {
    const GAPS: [char; 3] = [' ', '-', '_'];
    if let Some((_, rest)) = classic_at_start_of(line) {
        return Some((&OWN_SCRIPT, rest));
    }
    TEXTBOOKS.iter().find_map(|textbook| {
        let mut rest = line;
        for wanted in textbook.name.chars().filter(|letter| !GAPS.contains(letter)) {
            rest = rest.trim_start_matches(GAPS).strip_prefix([wanted, wanted.to_ascii_uppercase()])?;
        }
        // `raft/lab` is a scenario, and `raft.json` a file.
        let after = rest.trim_start_matches(['.', ';']);
        let is_whole_word =
            after.chars().next().is_none_or(|next| next.is_whitespace() || ",:#".contains(next));
        is_whole_word.then_some((textbook, rest))
    })
}

/// A line without the spaces around it, and without the number or the bullet of a list.
pub(crate) fn without_bullet(line: &str) -> &str {
    let line = line.trim();
    let rest = line.trim_start_matches('(').trim_start_matches(|letter: char| letter.is_ascii_digit());
    let numbered = rest.strip_prefix(['.', ')']).filter(|_| rest.len() < line.len());
    numbered.or_else(|| line.strip_prefix(['-', '*', '+', '•', '–'])).unwrap_or(line).trim_start()
}

impl Textbook {
    const fn new(
        name: &'static str,
        protocol: &'static str,
        params: &'static [(&'static str, &'static str)],
    ) -> Self {
        Self { name, protocol, params, quorums: None, with_preset: &[], replaced: &[], remedy: None }
    }

    /// Sets the textbook's parameters, or a preset instead, and then the author's.
    pub(crate) fn configure(&self, scenario: &mut Scenario, own: &[(&str, ParamValue)]) {
        let given = |name| own.iter().rfind(|(own, _)| *own == name).map(|(_, value)| value);
        if let Some(preset) = given(presets::PARAMETER) {
            presets::set(scenario, presets::PARAMETER, preset.clone());
            self.with_preset.iter().for_each(|(name, value)| scenario.set_param(name, presets::parse(value)));
        } else {
            self.params.iter().for_each(|(name, value)| scenario.set_param(name, presets::parse(value)));
            if let Some((replicas, quorums)) = self.quorums {
                let count = match given(replicas) {
                    Some(ParamValue::Number(count)) => *count,
                    _ => scenario.nodes.into(),
                };
                scenario.set_param(replicas, ParamValue::Number(count));
                quorums.iter().for_each(|name| scenario.set_param(name, ParamValue::Number(count / 2 + 1)));
            }
        }
        for (name, value) in own.iter().filter(|(name, _)| *name != presets::PARAMETER) {
            presets::set(scenario, name, value.clone());
        }
    }
}
