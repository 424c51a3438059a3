//! The changes that a solution may make to its lesson's run.

use std::collections::BTreeSet;

use netsplit_sim::intervention::Intervention;

/// The allowed changes. Everything else must match the lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AllowedChanges(BTreeSet<Change>);

/// One kind of change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Change {
    /// Interventions of this kind.
    Do(Kind),
    /// Moving or removing the lesson's own interventions.
    Script,
    /// The seed.
    Seed,
    /// What a search changes besides adding interventions.
    Search,
    /// This parameter; any if `None`.
    Param(Option<String>),
    /// This flaw; any if `None`.
    Flaw(Option<String>),
    /// Replacing the first text by the second in a line of the protocol's script.
    Edit(String, String),
    /// This setting of a service map.
    Setting(String),
}

/// Kinds of interventions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Partitioning the network, and healing it.
    Walls,
    /// Crashing and restarting servers.
    Crashes,
    /// Freezing servers, or slowing their disks.
    Pauses,
    /// Changing the delay or the loss rate of a link.
    Links,
    /// Making clocks jump or drift.
    Clocks,
    /// Dropping, duplicating or delaying single messages.
    Messages,
    /// Altering messages.
    Tampering,
    /// Making a timer expire early.
    Timers,
    /// Sending client requests.
    Requests,
    /// Giving operators' commands.
    Orders,
    /// Changing regions, capacities or the system model.
    Conditions,
}

/// The names used in lesson files; `faults` covers all but the last three. Tampering is an intervention on
/// messages, so `messages` allows it too.
const KINDS: [(&str, Kind); 11] = [
    ("walls", Kind::Walls),
    ("crashes", Kind::Crashes),
    ("pauses", Kind::Pauses),
    ("links", Kind::Links),
    ("clocks", Kind::Clocks),
    ("messages", Kind::Messages),
    ("tampering", Kind::Tampering),
    ("timers", Kind::Timers),
    ("requests", Kind::Requests),
    ("orders", Kind::Orders),
    ("conditions", Kind::Conditions),
];
const FAULTS: usize = 8;

/// The list of keywords that a lesson may allow, for error messages.
pub(super) const KNOWN: &str = "faults, walls, crashes, pauses, links, clocks, messages, tampering, timers, requests, \
                                orders, conditions, script, seed, search, params, flaws, “param NAME”, \
                                “flaw NAME”, “setting NAME” and “edit OLD => NEW”";

impl AllowedChanges {
    /// Allows the changes that a lesson's keyword names. Returns whether the keyword is valid.
    pub(super) fn allow(&mut self, word: &str) -> bool {
        let one = match word {
            "faults" => {
                self.0.extend(KINDS[..FAULTS].iter().map(|(_, kind)| Change::Do(*kind)));
                return true;
            }
            "script" => Some(Change::Script),
            "seed" => Some(Change::Seed),
            "search" => Some(Change::Search),
            "params" => Some(Change::Param(None)),
            "flaws" => Some(Change::Flaw(None)),
            _ => named(word),
        };
        one.map(|change| self.0.insert(change)).is_some()
    }

    /// Whether a solution may make interventions of this kind.
    pub fn has(&self, kind: Kind) -> bool {
        self.0.contains(&Change::Do(kind))
    }

    /// Whether a solution may cause any fault, which takes the stage's tools.
    pub fn has_faults(&self) -> bool {
        KINDS[..FAULTS].iter().any(|(_, kind)| self.has(*kind))
    }

    /// Whether a solution may change regions, capacities or the system model.
    pub fn conditions(&self) -> bool {
        self.has(Kind::Conditions)
    }

    /// Whether a solution may make this intervention.
    pub fn does(&self, what: &Intervention) -> bool {
        let kind = kind(what);
        let wider = if kind == Kind::Tampering { Kind::Messages } else { kind };
        self.has(kind) || self.has(wider)
    }

    /// Whether a solution may move or remove the lesson's own interventions.
    pub fn script(&self) -> bool {
        self.0.contains(&Change::Script)
    }

    /// Whether a solution may use a different seed.
    pub fn seed(&self) -> bool {
        self.0.contains(&Change::Seed)
    }

    /// Whether a solution may be a run that a search has found.
    pub(super) fn search(&self) -> bool {
        self.0.contains(&Change::Search)
    }

    /// Whether a solution may set this parameter.
    pub fn param(&self, name: &str) -> bool {
        self.0.contains(&Change::Param(None)) || self.0.contains(&Change::Param(Some(name.to_owned())))
    }

    /// Whether a solution may toggle this flaw.
    pub fn flaw(&self, name: &str) -> bool {
        self.0.contains(&Change::Flaw(None)) || self.0.contains(&Change::Flaw(Some(name.to_owned())))
    }

    /// Whether a solution may change this setting of a service map.
    pub(super) fn setting(&self, name: &str) -> bool {
        self.0.contains(&Change::Setting(name.to_owned()))
    }

    /// The edits that a solution may make to the protocol's script, each as the old and the new text.
    pub(super) fn edits(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().filter_map(|change| match change {
            Change::Edit(old, new) => Some((old.as_str(), new.as_str())),
            _ => None,
        })
    }
}

fn named(word: &str) -> Option<Change> {
    let kind = KINDS.iter().find(|(name, _)| *name == word).map(|(_, kind)| Change::Do(*kind));
    let of = |prefix| word.strip_prefix(prefix).filter(|name: &&str| !name.is_empty()).map(str::to_owned);
    kind.or_else(|| of("param ").map(|name| Change::Param(Some(name))))
        .or_else(|| of("flaw ").map(|name| Change::Flaw(Some(name))))
        .or_else(|| of("setting ").map(Change::Setting))
        .or_else(|| edit(word))
}

fn edit(word: &str) -> Option<Change> {
    let (old, new) = word.strip_prefix("edit ")?.split_once(" => ")?;
    (!old.is_empty()).then(|| Change::Edit(old.to_owned(), new.to_owned()))
}

fn kind(what: &Intervention) -> Kind {
    match what {
        Intervention::SetWall(..) | Intervention::RemoveWall(_) => Kind::Walls,
        Intervention::Crash(..) | Intervention::Restart(_) => Kind::Crashes,
        Intervention::Pause(_) | Intervention::Resume(_) | Intervention::SetDisk(..) => Kind::Pauses,
        Intervention::SetLink(..) | Intervention::ResetLink(_) | Intervention::ChangeLinks(_) => Kind::Links,
        Intervention::ClockOffset(..) | Intervention::ClockDrift(..) => Kind::Clocks,
        Intervention::FireTimer(..) => Kind::Timers,
        Intervention::Request { .. } => Kind::Requests,
        Intervention::Order(..) => Kind::Orders,
        Intervention::Drop(_)
        | Intervention::Duplicate(_)
        | Intervention::DeliverNow(_)
        | Intervention::Retime(..) => Kind::Messages,
        Intervention::Set(_) => Kind::Conditions,
        Intervention::Tamper(..) => Kind::Tampering,
    }
}
