//! Adds and removes participants, updating everything in a record that refers to them.

use std::collections::BTreeSet;

use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::retries::RetryPolicy;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::extension::Target;
use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::latency::Delay;
use netsplit_sim::network::LinkGroup;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_sim::workload::{ClientSpec, Mix, Update, Workload};

use netsplit_checkers::model::Model;

use crate::document::limits;
use crate::document::run_record::RunRecord;
use crate::registry::judge;

/// Maps a participant to its new id; `None` if it was removed.
type Renamed<'a> = &'a dyn Fn(NodeId) -> Option<NodeId>;

impl RunRecord {
    /// An even mix of reads and updates, suited to the type of object that the protocol stores.
    pub fn usual_mix(&self) -> Mix {
        let update = match judge::model(&self.scenario) {
            Some(Model::Counter) => Update::Increment,
            Some(Model::Set) => Update::Insert,
            _ => Update::Write,
        };
        Mix { update, ..Mix::uniform(2, 500_000) }
    }

    /// Adds a client modelled on the last one, unless that one has a fixed list of operations. The new client
    /// is placed with its server: in the same region and on the same side of every wall.
    pub fn add_client(&mut self) {
        let topology = self.scenario.topology();
        let id = NodeId::client(topology.clients);
        let users = topology.clients().last().and_then(|last| self.scenario.extension.users(last).cloned());
        let last = self.scenario.clients.last().filter(|_| self.last_client_keeps_asking());
        let client = last.cloned().unwrap_or_else(|| {
            let think = Delay::Constant(SimDuration::from_millis(250));
            let workload = Workload::Closed {
                start: SimTime::ZERO,
                think,
                mix: self.usual_mix(),
                count: limits::COUNT as u32,
            };
            ClientSpec { home: None, roaming: false, workload }
        });
        let home = client.home.unwrap_or(NodeId::server(0));
        self.scenario.clients.push(client);
        if let Some(mut users) = users {
            users.client = id;
            self.set_users(users);
        }
        self.put_beside(id, home);
        if let Some(before) = topology.clients().last() {
            self.set_condition(Condition::Retries(RetryPolicy { client: id, ..self.retry_policy(before) }));
        }
    }

    /// Whether the last client has a load or generates its workload.
    pub(crate) fn last_client_keeps_asking(&self) -> bool {
        self.scenario.topology().clients().zip(&self.scenario.clients).last().is_some_and(|(id, last)| {
            !matches!(last.workload, Workload::Script(_)) || self.scenario.extension.users(id).is_some()
        })
    }

    /// Removes a client and all interventions on it. Later clients are renumbered.
    pub fn remove_client(&mut self, gone: NodeId) {
        if gone.is_client() && self.scenario.topology().contains(gone) {
            self.scenario.clients.remove(usize::from(gone.index()));
            let moves_up = |id: NodeId| id.is_client() && id.index() > gone.index();
            self.rename(&|id| {
                (id != gone).then(|| if moves_up(id) { NodeId::client(id.index() - 1) } else { id })
            });
        }
    }

    /// Adds servers next to the last one, or removes the last servers and all interventions on them.
    pub fn set_servers(&mut self, count: u16) {
        let before = std::mem::replace(&mut self.scenario.nodes, count);
        for index in before.max(1)..count {
            self.put_beside(NodeId::server(index), NodeId::server(index - 1));
        }
        self.rename(&|id| (id.is_client() || id.index() < count).then_some(id));
    }

    /// Adds servers that start outside the cluster, for a protocol that has the parameter `members`.
    pub fn add_spares(&mut self, count: u16) {
        let servers = self.scenario.nodes;
        if let Some(ParamValue::Number(members)) = self.scenario.params.get_mut("members") {
            if *members == 0 {
                *members = servers.into();
            }
            self.set_servers(servers + count);
        }
    }

    pub(crate) fn put_beside(&mut self, new: NodeId, neighbour: NodeId) {
        let instead = |id| if id == neighbour { new } else { id };
        for entry in &mut self.script {
            if let Intervention::SetWall(_, cuts) = &mut entry.what {
                let own =
                    cuts.clone().into_iter().map(|link| Link::new(instead(link.from), instead(link.to)));
                cuts.extend(own.filter(|link| !(link.from.is_client() && link.to.is_client())));
            }
        }
        if let Some(mut regions) = self.regions().cloned() {
            regions.put(new, regions.of(neighbour));
            self.set_condition(Condition::Regions(regions));
        }
        self.forget_claims();
    }

    pub(crate) fn rename(&mut self, to: Renamed<'_>) {
        let scenario = &mut self.scenario;
        scenario.clients.iter_mut().for_each(|client| client.home = client.home.and_then(to));
        scenario.rollouts.iter_mut().for_each(|rollout| rename_all(&mut rollout.nodes, to));
        scenario.clocks.retain_mut(|clock| rename_one(&mut clock.node, to));
        scenario.network.links.retain_mut(|(link, _)| rename_link(link, to));
        self.script.retain_mut(|entry| {
            if let Some(sketch) = &mut entry.sketch {
                sketch.doors.retain_mut(|door| rename_one(door, to));
            }
            rename_in(&mut entry.what, to)
        });
        self.change_extension(|extension| {
            extension.load.retain_mut(|users| rename_one(&mut users.client, to));
            extension.access.retain_mut(|access| access.node.as_mut().is_none_or(|id| rename_one(id, to)));
            extension.faults.retain_mut(|rule| match &mut rule.target {
                Target::Node(id) | Target::PartOf(id) => rename_one(id, to),
                _ => true,
            });
        });
        self.forget_claims();
    }
}

/// Renames the participants in an intervention. Returns whether its target still exists.
fn rename_in(what: &mut Intervention, to: Renamed<'_>) -> bool {
    use Intervention as I;
    match what {
        I::Crash(id, _)
        | I::Restart(id)
        | I::Pause(id)
        | I::Resume(id)
        | I::SetDisk(id, _)
        | I::ClockOffset(id, _)
        | I::ClockDrift(id, _)
        | I::FireTimer(id, _)
        | I::Order(id, _) => return rename_one(id, to),
        I::SetLink(link, _) | I::ResetLink(link) => return rename_link(link, to),
        I::Drop(id) | I::Duplicate(id) | I::DeliverNow(id) | I::Retime(id, _) | I::Tamper(id, _) => {
            return rename_link(&mut id.link, to);
        }
        I::Request { client, via, .. } => {
            *via = via.and_then(to);
            return rename_one(client, to);
        }
        I::SetWall(_, cuts) => {
            let before = std::mem::take(cuts).into_iter();
            cuts.extend(before.filter_map(|mut link| rename_link(&mut link, to).then_some(link)));
        }
        I::ChangeLinks(change) => {
            if let Some(LinkGroup::Around(nodes) | LinkGroup::Among(nodes)) = &mut change.group {
                rename_all(nodes, to);
            }
        }
        I::Set(condition) => match &mut **condition {
            Condition::Regions(regions) => {
                regions.0.iter_mut().for_each(|region| rename_all(&mut region.members, to));
            }
            Condition::Capacity(capacity) => {
                return capacity.server.as_mut().is_none_or(|id| rename_one(id, to));
            }
            Condition::Retries(policy) => return rename_one(&mut policy.client, to),
            Condition::Model(_) => {}
        },
        I::RemoveWall(_) => {}
    }
    true
}

fn rename_one(id: &mut NodeId, to: Renamed<'_>) -> bool {
    to(*id).map(|new| *id = new).is_some()
}

fn rename_link(link: &mut Link, to: Renamed<'_>) -> bool {
    rename_one(&mut link.from, to) && rename_one(&mut link.to, to)
}

fn rename_all(ids: &mut BTreeSet<NodeId>, to: Renamed<'_>) {
    let before = std::mem::take(ids);
    ids.extend(before.into_iter().filter_map(to));
}
