//! What a sentence calls a wall.

use netsplit_sim::fault::{self, Fault, FaultKind};
use netsplit_sim::intervention::Intervention;
use netsplit_words::say;

use super::case::{Case, listed};
use crate::format;
use crate::stage::groups;

impl Case {
    /// `the wall`, for the entry of the fault schedule that raises it. If that could mean another, its place follows.
    pub(super) fn wall_name(&self, entry: usize) -> String {
        let mut walls = fault::scheduled(&*self.run);
        walls.retain(|it| matches!(it.kind, FaultKind::Wall(_)) && self.applied_in(it.start.entry).is_some());
        let Some(own) = walls.iter().find(|it| it.start.entry == entry) else {
            return say!("the wall").to_owned();
        };
        let end = |wall: &Fault<'_>| wall.end.map_or(usize::MAX, |end| end.entry);
        let is_rival = |other: &&Fault<'_>| {
            let overlaps = other.start.entry < end(own) && entry < end(other);
            other.kind != own.kind && (overlaps || !self.harmless.contains(&other.start.entry))
        };
        let rivals =
            Vec::from_iter(walls.iter().filter(is_rival).map(|it| self.place_of_wall(it.start.entry)));
        match self.place_of_wall(entry) {
            _ if rivals.is_empty() => say!("the wall").to_owned(),
            name if rivals.contains(&name) => {
                say!("{fault} at {time}", fault = name, time = format::time(own.start.at))
            }
            name => name,
        }
    }

    fn place_of_wall(&self, entry: usize) -> String {
        let Intervention::SetWall(_, cuts) = &self.run.fault_schedule()[entry].what else {
            return String::new();
        };
        let topology = self.run.topology();
        let is_open = |link| !cuts.contains(&link) || !cuts.contains(&link.reversed());
        match &groups::components(topology.servers(), is_open)[..] {
            [one, other] => {
                let smaller = if other.len() <= one.len() { other } else { one };
                say!("the wall around {servers}", servers = listed(smaller.iter().copied()))
            }
            _ => say!("the wall {groups}", groups = groups::words(cuts, topology)),
        }
    }
}
