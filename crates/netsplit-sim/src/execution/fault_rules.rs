//! Adds the entries of [fault rules](FaultRule) to the fault schedule when they are due, since only then is it
//! known who leads. At one instant, these entries precede the schedule's own.

use std::rc::Rc;

use crate::conditions::regions::Regions;
use crate::extension::{FaultRule, Target};
use crate::id::{NodeId, WallId};
use crate::intervention::Scheduled;
use crate::leader;
use crate::time::SimTime;

use super::timeline::Timeline;

/// The wall of the first rule. The walls that people draw have small numbers.
const FIRST_WALL: u32 = 1 << 30;

/// One time that a rule strikes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Strike {
    pub(super) at: SimTime,
    pub(super) rule: usize,
}

/// All strikes of a run, in order.
#[derive(Clone)]
pub(super) struct Strikes {
    all: Rc<[Strike]>,
    /// How many of them have their entries in the fault schedule.
    added: usize,
}

impl Strikes {
    pub(super) fn new(rules: &[FaultRule], until: SimTime) -> Self {
        let mut all = Vec::new();
        for (rule, fault) in rules.iter().enumerate() {
            all.extend(fault.times(until).map(|at| Strike { at, rule }));
        }
        tiny_sort::stable::sort(&mut all);
        Self { all: all.into(), added: 0 }
    }

    /// The time of the first strike that has no entries yet.
    pub(super) fn next_at(&self) -> Option<SimTime> {
        self.all.get(self.added).map(|strike| strike.at)
    }

    /// Makes the strikes after this time due again. The caller removes their entries.
    pub(super) fn forget_after(&mut self, time: SimTime) {
        self.added = self.added.min(self.all.partition_point(|strike| strike.at <= time));
    }
}

impl Timeline {
    /// Adds the entries of all strikes at this time, before which nothing else is left to do.
    #[cold]
    pub(super) fn add_strikes(&mut self, at: SimTime) {
        let (leader, regions) = (self.leader(), Regions::set_by(&self.script));
        let topology = self.here.kernel().topology();
        while let Some(&strike) = self.strikes.all.get(self.strikes.added).filter(|strike| strike.at == at) {
            self.strikes.added += 1;
            let rule = &self.here.kernel().extension().faults[strike.rule];
            let mut members = rule.target.members(leader, &regions, topology);
            if let (Target::PartOf(id), Some(graph)) = (&rule.target, self.here.kernel().graph()) {
                members.extend(graph.group_of(*id).into_iter().flat_map(|group| &group.members));
            }
            for entry in rule.entries(at, &members, WallId(FIRST_WALL + strike.rule as u32), topology) {
                insert(&mut self.script, &mut self.origins, entry, strike);
            }
        }
    }

    /// Whether a rule has something left to do at the cursor's instant.
    pub(super) fn is_rule_due(&self) -> bool {
        let next = self.script.get(self.here.applied).filter(|_| self.origins[self.here.applied].is_some());
        next.map(|entry| entry.at).into_iter().chain(self.strikes.next_at()).any(|at| at <= self.cursor)
    }

    /// `own`, with the entries of the strikes up to `time`, and the origin of each entry.
    pub(super) fn with_strikes(
        &self,
        mut own: Vec<Scheduled>,
        time: SimTime,
    ) -> (Vec<Scheduled>, Vec<Option<Strike>>) {
        let mut origins = vec![None; own.len()];
        for (entry, origin) in self.script.iter().zip(&self.origins) {
            if let Some(strike) = origin.filter(|strike| strike.at <= time) {
                insert(&mut own, &mut origins, entry.clone(), strike);
            }
        }
        (own, origins)
    }

    /// The schedule's own entries, from this index on.
    pub(super) fn own_entries(&self, from: usize) -> Vec<Scheduled> {
        let entries = self.script.iter().zip(&self.origins).skip(from);
        entries.filter(|(_, origin)| origin.is_none()).map(|(entry, _)| entry.clone()).collect()
    }

    fn leader(&self) -> NodeId {
        let world = self.here.kernel();
        let servers = world.topology().servers().map(|id| (id, world.status(id), self.log.roles(id)));
        leader::among(&self.facts, self.here.step(), servers)
    }
}

fn insert(script: &mut Vec<Scheduled>, origins: &mut Vec<Option<Strike>>, entry: Scheduled, strike: Strike) {
    let mut place = script.partition_point(|other| other.at < entry.at);
    while script.get(place).is_some_and(|other| other.at == entry.at) && origins[place].is_some() {
        place += 1;
    }
    script.insert(place, entry);
    origins.insert(place, Some(strike));
}
