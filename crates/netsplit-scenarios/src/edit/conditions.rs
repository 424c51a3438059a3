//! The initial conditions of a run: the entries of its fault schedule that set a condition at time zero.

use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::capacity::Capacity;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::conditions::system_model::SystemModel;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;

use crate::document::run_record::{Entry, RunRecord};

impl Entry {
    /// The condition that this entry sets before the first event, if any.
    pub fn initial_condition(&self) -> Option<&Condition> {
        self.what.condition().filter(|_| !self.muted && (self.at, self.rank) == (SimTime::ZERO, 0))
    }
}

impl RunRecord {
    /// The initial conditions; a later one wins.
    pub fn conditions(&self) -> impl DoubleEndedIterator<Item = &Condition> {
        self.script.iter().filter_map(Entry::initial_condition)
    }

    /// The run's regions, if any.
    pub fn regions(&self) -> Option<&Regions> {
        let last = self.conditions().rev().find_map(|condition| match condition {
            Condition::Regions(regions) => Some(regions),
            _ => None,
        });
        last.filter(|regions| !regions.0.is_empty())
    }

    /// The run's system model.
    pub fn system_model(&self) -> SystemModel {
        let last = self.conditions().rev().find_map(|condition| match condition {
            Condition::Model(model) => Some(*model),
            _ => None,
        });
        last.unwrap_or_default()
    }

    /// The capacity set specifically for this server, or for all servers if `server` is `None`.
    pub fn capacity(&self, server: Option<NodeId>) -> Option<&Capacity> {
        self.conditions().rev().find_map(|condition| match condition {
            Condition::Capacity(capacity) if capacity.server == server => Some(capacity),
            _ => None,
        })
    }

    /// A client's retry policy.
    pub fn retry_policy(&self, client: NodeId) -> RetryPolicy {
        let last = self.conditions().rev().find_map(|condition| match condition {
            Condition::Retries(policy) if policy.client == client => Some(*policy),
            _ => None,
        });
        last.unwrap_or(RetryPolicy::none(client))
    }

    /// Sets an initial condition, replacing any of the same kind.
    pub fn set_condition(&mut self, condition: Condition) {
        if let Condition::Regions(regions) = &condition {
            self.follow_regions(regions);
        }
        self.remove_condition(&condition);
        let says_nothing = match &condition {
            Condition::Regions(regions) => regions.0.is_empty(),
            Condition::Model(model) => *model == SystemModel::default(),
            Condition::Retries(policy) => *policy == RetryPolicy::none(policy.client),
            Condition::Capacity(_) => false,
        };
        if !says_nothing {
            // A condition for one participant comes after the condition for all, and overrides it.
            let is_before = |entry: &Entry| {
                entry.initial_condition().is_some_and(|other| other.target() <= condition.target())
            };
            let place = self.script.iter().rposition(is_before).map_or(0, |last| last + 1);
            self.script.insert(place, Entry::new(SimTime::ZERO, Intervention::Set(Box::new(condition))));
        }
    }

    /// Removes the initial condition of this kind.
    pub fn remove_condition(&mut self, like: &Condition) {
        self.script.retain(|entry| entry.initial_condition().is_none_or(|own| !own.replaces(like)));
        self.forget_claims();
    }

    /// Moves a participant into a region. A client then contacts a server of that region first, if there is one.
    pub fn move_into(&mut self, id: NodeId, region: usize) {
        let Some(mut regions) = self.regions().cloned() else { return };
        regions.put(id, region);
        let near = self.scenario.topology().servers().find(|server| regions.of(*server) == region);
        if let Some(client) =
            self.scenario.clients.get_mut(usize::from(id.index())).filter(|_| id.is_client())
        {
            client.home = near.or(client.home);
        }
        self.set_condition(Condition::Regions(regions));
    }
}
