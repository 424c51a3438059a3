//! Clients that are drawn as a group: one with a load, which stands for many users, or a crowd in one place.

use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::format::{self, rate_text};
use crate::stage::layout::Layout;

/// The clients that are drawn in one place.
pub(crate) struct ClientGroup {
    pub(crate) members: Vec<NodeId>,
    /// The current rate of their loads and the requests in flight; `None` if none of them has a load.
    pub(crate) load: Option<(String, String)>,
    first: NodeId,
}

impl ClientGroup {
    /// The group that is drawn as this client; `None` if the client stands only for itself.
    pub(crate) fn of(run: &dyn Run, layout: &Layout, id: NodeId) -> Option<Self> {
        let members = Vec::from_iter(layout.members(id));
        let load = load_of(run, &members);
        (load.is_some() || members.len() > 1).then_some(Self { members, load, first: id })
    }

    /// The name on the stage: `c1`, or `×50` for a crowd.
    pub(crate) fn name(&self) -> String {
        if self.members.len() > 1 { format!("×{}", self.members.len()) } else { format!("{:#}", self.first) }
    }

    /// `c1, users`, or `c1 and 49 more clients`.
    pub(crate) fn title(&self) -> String {
        let (id, count) = (self.first, self.members.len().saturating_sub(1));
        if count == 0 {
            say!("{id}, users", id)
        } else {
            say!("{id} and {count, plural, one {# more client} other {# more clients}}", id, count)
        }
    }

    /// The label on the stage: `30/s` and `4 in flight`, or `50 clients`.
    pub(crate) fn lines(&self) -> Vec<String> {
        match &self.load {
            Some((rate, count)) => vec![rate.clone(), say!("{count} in flight", count)],
            None => {
                vec![say!("{count, plural, one {# client} other {# clients}}", count = self.members.len())]
            }
        }
    }
}

fn load_of(run: &dyn Run, members: &[NodeId]) -> Option<(String, String)> {
    let busy = members.iter().filter_map(|id| run.busy_users(*id)).reduce(|sum, busy| sum + busy)?;
    let loads = members.iter().filter_map(|id| run.extension().users(*id));
    let rate: f64 = loads.map(|users| users.rate_at(run.now()).per_second()).sum();
    Some((rate_text(rate), format::grouped(u64::from(busy))))
}
