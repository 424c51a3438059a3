//! Infers facts from colours, letters, names and texts. This is the default for protocols that do not state their
//! facts, and nothing else may decide in this way.

use crate::describe::state_facts::{EntryKind, LogPosition, ServerFacts, SideFacts, SideWords};
use crate::describe::{About, Facts, LogMark, LogPanel, NodeView, SideView, Tone};
use crate::encode::Digest;
use crate::id::NodeId;

/// The letter of a role that does not follow the protocol.
pub const LIAR: char = '!';
/// The letter of replies to clients, which have the same tone as requests.
const REPLY: char = '↵';

/// The facts that a description suggests.
pub fn facts(about: &About) -> Facts {
    let with_tone = |tone| positions(about.roles, move |role| role.tone == tone);
    let requests = positions(about.messages, |kind| kind.tone == Tone::Client && kind.letter != REPLY);
    Facts::default()
        .with_leaders(with_tone(Tone::Lead))
        .with_candidates(with_tone(Tone::Contend))
        .with_liars(positions(about.roles, |role| role.letter == LIAR))
        .with_requests(requests.filter_map(|kind| u8::try_from(kind).ok()))
        .with_refusals(positions(about.rules, |rule| rule.name.starts_with("refuse-order")))
        .with_liveness(positions(about.properties, |property| is_liveness(property.name)))
        .with_deletes(about.properties.iter().any(|property| property.name == "deletes-stay"))
}

fn positions<T>(items: &[T], is_it: impl Fn(&T) -> bool) -> impl Iterator<Item = u16> {
    (0..=u16::MAX).zip(items).filter(move |(_, item)| is_it(item)).map(|(position, _)| position)
}

/// Whether a property is named like a liveness property.
pub fn is_liveness(property: &str) -> bool {
    property.starts_with("eventually-") || property.starts_with("finally-")
}

/// The facts that a server's view suggests.
pub fn server_facts(id: NodeId, view: &NodeView) -> ServerFacts {
    let cells = view.logs().filter(|log| log.list_name().is_none()).flat_map(|log| &log.entries);
    ServerFacts {
        round: Some(Digest::of_bytes(view.badge.as_bytes()).0),
        brief_badge: brief_badge(&view.badge),
        entries: cells.filter_map(|cell| Some((cell.index, entry_kind(&cell.label)?))).collect(),
        positions: view.logs().flat_map(LogPanel::positions).map(|mark| position(id, mark)).collect(),
        ..ServerFacts::default()
    }
}

/// A badge without its part in parentheses.
pub fn brief_badge(badge: &str) -> Option<String> {
    badge.split_once(" (").map(|(brief, _)| brief.to_owned())
}

/// What the label of a log entry stands for.
pub fn entry_kind(label: &str) -> Option<EntryKind> {
    match label {
        "·" => Some(EntryKind::NoOp),
        "«" => Some(EntryKind::Snapshot),
        _ => {
            let key =
                label.strip_prefix('?').filter(|key| key.starts_with(|it: char| it.is_ascii_lowercase()));
            key.map(|key| EntryKind::Read { key: key.to_owned() })
        }
    }
}

/// A mark such as `match n2` is in the log of the server that it names.
fn position(by: NodeId, LogMark { label, index }: &LogMark) -> LogPosition {
    let (name, on) = match nodes_in(label).first() {
        Some(peer) => (label.replace(&peer.to_string(), "").trim().to_owned(), *peer),
        None => (label.clone(), by),
    };
    LogPosition { name: name.into(), on, index: *index }
}

/// The nodes that a text names.
pub fn nodes_in(text: &str) -> Vec<NodeId> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter_map(|word| word.parse().ok()).collect()
}

/// The parts that the punctuation of a side's label suggests.
pub fn side_facts(SideView { text, able }: SideView) -> SideFacts {
    let words = if let Some((share, ability)) = text.split_once(": ") {
        SideWords::Counted(share.to_owned(), ability.to_owned())
    } else if let Some((first, second)) = text.split_once(", ") {
        SideWords::Two(first.to_owned(), second.to_owned())
    } else {
        SideWords::One(text)
    };
    SideFacts { words, able }
}
