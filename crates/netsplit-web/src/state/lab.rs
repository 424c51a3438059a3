//! The settings that decide what a partition does to a [`Lab`].

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::labs::Lab;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::wall;

/// A value of a lab's control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Setting {
    /// `cp` or `ap`.
    Design(&'static str),
    /// N, R and W. Every server is a replica.
    Replicas([u16; 3]),
    /// The number of servers.
    Servers(u16),
}

impl Setting {
    /// The parameters that it sets. R and W are at most N.
    pub fn params(self) -> Vec<(&'static str, ParamValue)> {
        match self {
            Self::Design(design) => vec![("design", ParamValue::Name(design.to_owned()))],
            Self::Replicas([n, r, w]) => [("n", n), ("r", r), ("w", w)]
                .map(|(name, count)| (name, ParamValue::Number(count.min(n).into())))
                .into(),
            Self::Servers(_) => Vec::new(),
        }
    }

    /// The number of servers that it needs, if this scenario has another.
    pub fn servers(self, scenario: &Scenario) -> Option<u16> {
        match self {
            Self::Design(_) => None,
            Self::Replicas([count, ..]) | Self::Servers(count) => (count != scenario.nodes).then_some(count),
        }
    }

    /// Changes a record. Its walls stay where they are.
    pub fn apply(self, record: &mut RunRecord) {
        for (name, value) in self.params() {
            record.scenario.set_param(name, value);
        }
        if let Some(count) = self.servers(&record.scenario) {
            resize(record, count);
        }
        if let Self::Design(_) = self
            && let Some(lab) = Lab::of(&record.scenario).and_then(|lab| lab.with_design_of(&record.scenario))
        {
            (record.scenario.title, record.scenario.summary) = (lab.scenario.title, lab.scenario.summary);
        }
    }
}

/// Each client takes the server that stands nearest to its home, and each wall cuts what it then separates.
fn resize(record: &mut RunRecord, servers: u16) {
    let before = Layout::of(record);
    record.scenario.nodes = servers;
    let (topology, ring) = (record.scenario.topology(), Layout::of(record));
    for (id, client) in topology.clients().zip(&mut record.scenario.clients) {
        let distance = |server: &NodeId| ring.at(*server).distance(before.at(before.home(id))) as u32;
        client.home = topology.servers().min_by_key(distance);
    }
    let layout = Layout::of(record);
    for entry in &mut record.script {
        if let (Intervention::SetWall(_, cuts), Some(sketch)) = (&mut entry.what, &mut entry.sketch) {
            sketch.doors.retain(|id| topology.contains(*id));
            *cuts = wall::cuts(sketch, &layout, topology);
        }
    }
}
