//! Edits of a record's load and fault rules.

use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::extension::{Rate, Target, Users};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;
use netsplit_sim::workload::{Mix, Workload};

use crate::document::limits;
use crate::document::run_record::RunRecord;

/// The number of keys of a new load. With few keys, thousands of users would mostly contend for them.
const KEYS: u32 = 100;

impl RunRecord {
    /// Lets a client stand for these users, in place of its workload or its earlier users.
    pub(crate) fn set_users(&mut self, users: Users) {
        let Some(client) = self.scenario.clients.get_mut(usize::from(users.client.index())) else { return };
        client.workload = Workload::Script(Vec::new());
        self.change_extension(|extension| {
            extension.load.retain(|other| other.client != users.client);
            let place = extension.load.partition_point(|other| other.client < users.client);
            extension.load.insert(place, users);
        });
    }

    /// The base rate of all loads together, in requests a second.
    pub fn rate(&self) -> f64 {
        self.scenario.extension.load.iter().fold(0.0, |sum, users| sum + users.rate.per_second())
    }

    /// Sets that rate. Existing loads keep their proportions and shapes. Otherwise all clients share the rate
    /// evenly and keep their mix of requests; a run without clients first gets one for each region.
    pub fn set_rate(&mut self, total: Rate) {
        let part = |rate: f64| Rate::new(rate).unwrap_or_default();
        let before = self.rate();
        if before > 0.0 {
            let scaled = |rate: Rate| {
                let rate = rate.per_second() * total.per_second() / before;
                part(rate.min(netsplit_sim::limits::RATE as f64))
            };
            return self.change_extension(|extension| {
                for users in &mut extension.load {
                    users.rate = scaled(users.rate);
                    users.ramp.iter_mut().for_each(|ramp| ramp.to = scaled(ramp.to));
                    users.spike.iter_mut().for_each(|spike| spike.to = scaled(spike.to));
                    users.daily.iter_mut().for_each(|daily| daily.to = scaled(daily.to));
                }
            });
        }
        if self.scenario.clients.is_empty() {
            for region in 0..self.regions().map_or(1, |regions| regions.0.len()) {
                self.add_client();
                self.move_into(NodeId::client(region as u16), region);
                self.scenario.clients[region].workload = Workload::Script(Vec::new());
            }
        }
        let each = part(total.per_second() / self.scenario.clients.len() as f64);
        for client in self.scenario.topology().clients() {
            let mut users = self.users_for(client);
            users.rate = each;
            self.set_users(users);
        }
    }

    /// A client's users. For a client without a load: users at rate zero who request what it does now.
    pub fn users_for(&self, client: NodeId) -> Users {
        self.scenario.extension.users(client).cloned().unwrap_or_else(|| {
            let mix = match self.scenario.clients.get(usize::from(client.index())).map(|spec| &spec.workload)
            {
                Some(Workload::Open { mix, .. } | Workload::Closed { mix, .. }) => mix.clone(),
                _ => Mix { keys: KEYS, ..self.usual_mix() },
            };
            let mut users = Users::new(client, Rate::default(), &mix);
            users.start = self.after_first_election();
            users
        })
    }

    /// When a new load starts. Requests that pile up during the first election can start a retry storm at rates
    /// that the running system would serve.
    fn after_first_election(&self) -> SimTime {
        match self.scenario.params.get("election_timeout_max") {
            Some(ParamValue::Number(timeout)) => SimTime(3 * timeout).min(SimTime(limits::DURATION)),
            _ => SimTime::ZERO,
        }
    }

    /// Lets fault rules follow renamed regions, and removes those whose region is gone.
    pub(crate) fn follow_regions(&mut self, now: &Regions) {
        let before = self.regions().cloned().unwrap_or_default();
        let follow = |target: &mut Target| match target {
            Target::Region(name) if now.0.iter().all(|region| region.name != *name) => {
                let place = before.0.iter().position(|region| region.name == *name);
                let renamed = place.filter(|_| before.0.len() == now.0.len()).map(|place| &now.0[place].name);
                renamed.map(|renamed| name.clone_from(renamed)).is_some()
            }
            Target::LeaderRegion => !now.0.is_empty(),
            _ => true,
        };
        self.change_extension(|extension| extension.faults.retain_mut(|rule| follow(&mut rule.target)));
    }
}
