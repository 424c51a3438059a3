//! What people call servers and clients.
//!
//! A node has an id, such as `n1`, which `{}` formats. With `{:#}`, and so in every translated sentence, it has the name
//! that is in use. Like the language, those names are ambient, because protocols build sentences in views that know
//! nothing of their run.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::graph::{Graph, MapRun};
use super::notation::Names;
use crate::id::NodeId;
use crate::run::Run;

/// The names of a lab's first clients.
const PEOPLE: [&str; 6] = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank"];

thread_local! {
    static CURRENT: RefCell<NodeNames> = const { RefCell::new(NodeNames::IDS) };
    static HAS_PEOPLE: Cell<bool> = const { Cell::new(false) };
}

/// The names of one run's nodes. A node without a name keeps its id.
pub struct NodeNames {
    servers: Vec<String>,
    clients: Vec<String>,
    /// For each user, the client whose name it goes by.
    users: Vec<NodeId>,
    graph: Option<Rc<Graph>>,
}

/// Restores the previous names when it is dropped.
#[must_use = "the names are in use only while this lives"]
pub struct Scope(NodeNames);

impl NodeNames {
    /// No names at all, as stored data and exports need it.
    pub const IDS: Self = Self { servers: Vec::new(), clients: Vec::new(), users: Vec::new(), graph: None };

    /// Those of a run's service map, sequence, script or lab.
    pub fn of(run: &dyn Run) -> Self {
        run.names().map(Self::of_author).unwrap_or_else(|| Self {
            servers: run.display().presentation().map(|it| it.names.clone()).unwrap_or_default(),
            clients: people(run).iter().map(|name| (*name).to_owned()).collect(),
            users: stand_ins(run),
            graph: run.map().map(MapRun::graph),
        })
    }

    pub(super) fn of_author(names: &Names) -> Self {
        Self { servers: names.servers.clone(), clients: names.clients.clone(), ..Self::IDS }
    }

    /// Uses these names until the scope is dropped.
    pub fn enter(self) -> Scope {
        Scope(CURRENT.replace(self))
    }

    pub(super) fn set(self) {
        CURRENT.set(self);
    }

    fn get(&self, id: NodeId) -> Option<String> {
        if let Some(client) = id.user_number().and_then(|number| self.users.get(number)) {
            return self.get(*client).or_else(|| Some(client.to_string()));
        }
        let listed = if id.is_client() { &self.clients } else { &self.servers };
        let name = listed.get(usize::from(id.index())).filter(|name| !name.is_empty());
        name.cloned().or_else(|| self.graph.as_ref()?.name(id))
    }
}

impl Drop for Scope {
    fn drop(&mut self) {
        CURRENT.set(std::mem::replace(&mut self.0, NodeNames::IDS));
    }
}

impl dyn Run + '_ {
    /// Gives the nodes this run's names until the scope is dropped.
    pub fn use_names(&self) -> Scope {
        NodeNames::of(self).enter()
    }

    /// What a sequence or a lab calls a node, or else its id.
    pub fn name_of(&self, id: NodeId) -> String {
        match (self.names(), people(self).get(usize::from(id.index()))) {
            (Some(names), _) => names.node(id),
            (None, Some(person)) if id.is_client() => (*person).to_owned(),
            (None, _) => id.to_string(),
        }
    }
}

/// Says whether this thread writes for people, who know the clients of a lab as Alice and Bob. No document has those
/// names, so programs get the ids.
pub fn write_for_people(is_for_people: bool) {
    HAS_PEOPLE.set(is_for_people);
}

fn people(run: &dyn Run) -> &'static [&'static str] {
    if HAS_PEOPLE.get() && run.extension().lab.is_some() { &PEOPLE } else { &[] }
}

/// Without a load, a user only sends a request for a client that is busy, and a reader knows only that client.
fn stand_ins(run: &dyn Run) -> Vec<NodeId> {
    let has_stand_ins = HAS_PEOPLE.get() && run.extension().load.is_empty();
    if has_stand_ins { run.simulator().clients_of_users() } else { Vec::new() }
}

pub(crate) fn name(id: NodeId) -> Option<String> {
    CURRENT.with_borrow(|names| names.get(id))
}

/// The names of these nodes. All members of a service map's group, in a row, have the name of their group.
pub fn listed(mut nodes: &[NodeId]) -> Vec<String> {
    let graph = CURRENT.with_borrow(|names| names.graph.clone());
    let mut all = Vec::new();
    while let Some(first) = nodes.first() {
        let group = graph.as_ref().and_then(|graph| graph.group_of(*first));
        let group = group.filter(|group| nodes.starts_with(&group.members));
        all.push(group.map_or_else(|| format!("{first:#}"), |group| group.name.clone()));
        nodes = &nodes[group.map_or(1, |group| group.members.len())..];
    }
    all
}

/// Whether a text begins with a name that is in use, whose spelling a sentence must keep.
pub fn begins_with_name(text: &str) -> bool {
    CURRENT.with_borrow(|names| {
        let groups = names.graph.iter().flat_map(|graph| &graph.groups).map(|group| &group.name);
        let all = names.servers.iter().chain(&names.clients).chain(groups).filter(|name| !name.is_empty());
        all.filter_map(|name| text.strip_prefix(name.as_str()))
            .any(|rest| !rest.starts_with(char::is_alphanumeric))
    })
}

/// Puts names into a text that the run itself has written, as a script does. Such a text knows only ids.
pub fn in_text_of_run(text: &str) -> String {
    let is_border = |letter: char| !letter.is_alphanumeric();
    let mut named = String::with_capacity(text.len());
    for piece in text.split_inclusive(is_border) {
        let (word, border) = piece.split_at(piece.trim_end_matches(is_border).len());
        let id = word.starts_with(['n', 'c']).then(|| word.parse().ok()).flatten();
        named.extend([id.and_then(name).as_deref().unwrap_or(word), border]);
    }
    named
}

#[cfg(test)]
mod tests {
    use netsplit_words::say;

    use super::*;
    use crate::id::Link;

    #[test]
    fn sentences_have_names_and_data_has_ids_even_if_a_name_looks_like_an_id() {
        let servers = vec!["n2".to_owned(), "east".to_owned()];
        let link = Link::new(NodeId::server(0), NodeId::server(1));
        let scope = NodeNames { servers, ..NodeNames::IDS }.enter();
        assert_eq!(say!("The link {link} is restored.", link), "The link n2→east is restored.");
        assert_eq!(link.to_string(), "n1→n2");
        assert_eq!(in_text_of_run("n1, n2, n3 and ec2"), "n2, east, n3 and ec2");
        assert!(begins_with_name("east crashes") && !begins_with_name("eastern servers crash"));
        drop(scope);
        assert_eq!(format!("{link:#}"), "n1→n2");
    }
}
