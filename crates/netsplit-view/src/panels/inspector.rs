//! The inspector, which shows the details of the selection.

use std::collections::BTreeSet;

use netsplit_sim::describe::{Field, NodeView, Panel, Paper, TablePanel};
use netsplit_sim::event::{Arrival, Fate, Loss};
use netsplit_sim::id::{Link, MessageId, NodeId, Step, WallId};
use netsplit_sim::journey::Ending;
use netsplit_sim::run::{FlightView, Run, Status};
use netsplit_words::{say, told};

use crate::causality::cone::Cone;
use crate::format;
use crate::history::served;
use crate::stage::client_group::ClientGroup;
use crate::stage::scene::Scene;
use crate::stage::{node_picture, wall};
use crate::text::{intervention_text, sentence};

/// A selectable item.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Selection {
    /// A server or client.
    Node(NodeId),
    /// A link, in the direction of the arrow that was clicked.
    Link(Link),
    /// A wall.
    Wall(WallId),
    /// A message in flight.
    Message(MessageId),
    /// An event.
    Event(Step),
    /// The client operation that this event invoked.
    Operation(Step),
}

/// The inspector's content.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inspector {
    /// `n4, candidate`.
    pub title: String,
    /// A second line; may be empty.
    pub subtitle: String,
    /// Named values.
    pub fields: Vec<FieldPicture>,
    /// Tables, such as what a leader knows of its followers.
    pub tables: Vec<TablePicture>,
}

/// A named value.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldPicture {
    /// The name used in the paper.
    pub name: String,
    /// The formatted value.
    pub value: String,
    /// One sentence that states the rule for this field; may be empty.
    pub meaning: &'static str,
    /// Whether the last event changed it.
    pub changed: bool,
}

/// A table of strings.
#[derive(Clone, Debug, PartialEq)]
pub struct TablePicture {
    /// The table's title.
    pub title: &'static str,
    /// Column headings.
    pub columns: Vec<&'static str>,
    /// Rows, with one cell per column.
    pub rows: Vec<Vec<String>>,
}

/// The names of the fields whose values differ; a new field counts as changed.
pub fn changed_fields(before: &NodeView, after: &NodeView) -> BTreeSet<&'static str> {
    let same =
        |field: &&Field| !before.fields.iter().any(|old| old.name == field.name && old.value == field.value);
    BTreeSet::from_iter(after.fields.iter().filter(same).map(|field| field.name))
}

/// The details of the selection at the cursor. `before` is the selected node's view one step earlier, if the
/// page cached it. A selection that no longer exists, such as a delivered message, is reported as gone.
pub fn inspect(
    run: &dyn Run,
    scene: &Scene,
    selection: Option<Selection>,
    before: Option<&NodeView>,
) -> Inspector {
    let _names = run.use_names();
    details(run, scene, selection, before)
}

fn details(
    run: &dyn Run,
    scene: &Scene,
    selection: Option<Selection>,
    before: Option<&NodeView>,
) -> Inspector {
    match selection {
        None => nothing(run),
        Some(Selection::Node(id)) if run.topology().contains(id) => {
            match ClientGroup::of(run, &scene.layout, id) {
                Some(clients) => group(run, &clients),
                None => node(run, id, before),
            }
        }
        Some(Selection::Link(link)) if is_link(run, link) => self::link(run, link),
        Some(Selection::Message(id)) => message(run, id),
        Some(Selection::Wall(id)) => self::wall(run, scene, id),
        Some(Selection::Event(step)) => event(run, step),
        Some(Selection::Operation(invoked)) => operation(run, invoked),
        Some(_) => gone(say!("It is not in this run.")),
    }
}

fn is_link(run: &dyn Run, link: Link) -> bool {
    link.from != link.to && run.topology().contains(link.from) && run.topology().contains(link.to)
}

fn gone(why: &str) -> Inspector {
    Inspector { title: say!("Gone").to_owned(), subtitle: why.to_owned(), ..Inspector::default() }
}

fn plain(name: &str, value: impl Into<String>) -> FieldPicture {
    FieldPicture { name: name.to_owned(), value: value.into(), meaning: "", changed: false }
}

/// An overview of the run, shown when nothing is selected.
fn nothing(run: &dyn Run) -> Inspector {
    let topology = run.topology();
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let who = [
        say!("{count, plural, one {# server} other {# servers}}", count = topology.servers),
        say!("{count, plural, one {# client} other {# clients}}", count = topology.clients),
    ];
    Inspector {
        title: run.about().title.to_owned(),
        subtitle: run.about().summary.to_owned(),
        fields: vec![
            plain(say!("participants"), format::joined(&who)),
            plain(say!("time"), format::time(run.now())),
            plain(say!("events"), format::grouped(run.step().0)),
            plain(say!("in flight"), messages(flights.len())),
            plain(say!("walls"), format::grouped(run.walls().len() as u64)),
        ],
        tables: Vec::new(),
    }
}

fn messages(count: usize) -> String {
    say!("{count, plural, one {# message} other {# messages}}", count = format::grouped(count as u64))
}

fn node(run: &dyn Run, id: NodeId, before: Option<&NodeView>) -> Inspector {
    let view = run.node(id);
    let changed = before.map(|before| changed_fields(before, &view)).unwrap_or_default();
    let role = node_picture::role(run, &view).name;
    let status = run.status(id);
    let mut fields: Vec<FieldPicture> = view.fields.iter().map(|field| described(field, &changed)).collect();
    fields.extend(node_picture::running_timers(run, id).into_iter().map(|timer| {
        let left = format::duration(timer.due_at.since(run.now()));
        plain(sentence::timer_name(run, timer.timer), say!("{left} left", left))
    }));
    fields.extend(node_picture::clock(run, id).map(|clock| plain(say!("clock"), clock)));
    if let Some(load) = run.load(id) {
        fields
            .push(plain(say!("workers"), say!("{busy} of {all} busy", busy = load.busy, all = load.workers)));
        fields.push(plain(say!("queue"), messages(load.waiting as usize)));
    }
    // No file knows the name of a lab's client, so its id must be somewhere.
    let name = match format!("{id:#}") {
        name if run.extension().lab.is_some() && name != id.to_string() => format!("{name} ({id})"),
        name => name,
    };
    Inspector {
        title: format!(
            "{name}, {}",
            if status == Status::Up { role } else { node_picture::status_text(status) }
        ),
        subtitle: view.badge,
        fields,
        tables: view.panels.into_iter().filter_map(table).collect(),
    }
}

/// A group's load and, for a crowd, the last operation of each client.
fn group(run: &dyn Run, group: &ClientGroup) -> Inspector {
    let mut inspector = Inspector { title: group.title(), ..Inspector::default() };
    if let Some((rate, in_flight)) = &group.load {
        inspector.subtitle = say!("Requests arrive at random and never wait for each other.").to_owned();
        inspector.fields =
            vec![plain(say!("request rate"), rate), plain(say!("requests in flight"), in_flight)];
    }
    if group.members.len() > 1 {
        let row = |id: &NodeId| {
            let last = run.history().iter().rev().find(|row| row.client == *id);
            let operation = last.map(|row| node_picture::operation_line(run, row, run.step()).0);
            vec![format!("{id:#}"), operation.unwrap_or_default()]
        };
        inspector.tables.push(TablePicture {
            title: say!("Clients"),
            columns: vec![say!("who"), say!("last operation")],
            rows: group.members.iter().map(row).collect(),
        });
    }
    inspector
}

fn described(field: &Field, changed: &BTreeSet<&'static str>) -> FieldPicture {
    FieldPicture {
        name: field.name.to_owned(),
        value: field.value.clone(),
        meaning: told(field.meaning),
        changed: changed.contains(field.name),
    }
}

fn table(panel: Panel) -> Option<TablePicture> {
    match panel {
        Panel::Table(TablePanel { title, columns, rows }) => Some(TablePicture { title, columns, rows }),
        Panel::Log(_) | Panel::Ring(_) => None,
    }
}

fn link(run: &dyn Run, link: Link) -> Inspector {
    let mut fields = Vec::new();
    for direction in [link, link.reversed()] {
        let mut words = intervention_text::link_words(run.link_model(direction));
        if run.is_cut(direction) {
            words = say!("cut; {words}", words);
        }
        if !run.link_is_original(direction) {
            words = say!("{words} (changed)", words);
        }
        fields.push(plain(&format!("{direction:#}"), words));
    }
    let holding = run.walls().into_iter().filter(|(_, cuts)| cuts.contains(&link));
    let walls: Vec<String> = holding.map(|(_, cuts)| wall::name(&cuts, run.topology())).collect();
    fields.extend((!walls.is_empty()).then(|| plain(say!("cut by"), walls.join("; "))));
    Inspector {
        title: say!("Link {from}–{to}", from = link.from, to = link.to),
        subtitle: String::new(),
        fields,
        tables: Vec::new(),
    }
}

fn message(run: &dyn Run, id: MessageId) -> Inspector {
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let Some(flight) = flights.iter().find(|flight| flight.id == id) else {
        return past_message(run, id);
    };
    let view = run.message(id);
    let mut fields =
        vec![plain(say!("sent"), format::time(flight.sent_at)), plain(say!("fate"), fate(flight))];
    fields.extend(
        run.state_facts()
            .is_lie(id)
            .then(|| plain(say!("lie"), say!("Its sender does not follow the protocol."))),
    );
    let content = view.as_ref().map(|view| view.fields.as_slice()).unwrap_or_default();
    fields.extend(content.iter().map(|field| described(field, &BTreeSet::new())));
    Inspector {
        title: view.map_or_else(|| say!("Message").to_owned(), |view| view.title),
        subtitle: if id.copy > 0 {
            say!("from {from} to {to}, a copy", from = id.link.from, to = id.link.to)
        } else {
            say!("from {from} to {to}", from = id.link.from, to = id.link.to)
        },
        fields,
        tables: Vec::new(),
    }
}

/// A message that is no longer in flight: when it was sent, and its fate.
fn past_message(run: &dyn Run, id: MessageId) -> Inspector {
    let Some(journey) = run.journeys(Step(0), |sent| sent.id == id).pop() else {
        return gone(say!("It has not been sent yet at the cursor, or the send event is no longer stored."));
    };
    let ended = match journey.ending {
        Ending::Arrived(at, Arrival::Handled) => Some((say!("arrived"), at)),
        Ending::Arrived(at, Arrival::Waits | Arrival::Queued) => Some((say!("waiting since"), at)),
        Ending::Arrived(at, Arrival::NobodyThere) => Some((say!("lost, node down"), at)),
        Ending::Arrived(at, Arrival::QueueFull) => Some((say!("lost, queue full"), at)),
        Ending::Lost(Loss::Cut, at) => Some((say!("lost at a cut"), at)),
        Ending::Lost(Loss::Random, at) => Some((say!("lost by the network"), at)),
        Ending::Lost(Loss::Dropped, at) => Some((say!("dropped"), at)),
        Ending::Held(at) => Some((say!("held since"), at)),
        Ending::UnderWay => None,
    };
    let kind = run.about().messages.get(usize::from(journey.kind));
    let mut fields = vec![plain(say!("sent"), format::time(journey.sent.time))];
    fields.extend(ended.map(|(name, at)| plain(name, format::time(at.time))));
    Inspector {
        title: kind.map_or(say!("Message"), |kind| kind.name).to_owned(),
        subtitle: say!("from {from} to {to}, no longer in flight", from = id.link.from, to = id.link.to),
        fields,
        tables: Vec::new(),
    }
}

/// Describes a message's fate.
pub fn fate(flight: &FlightView) -> String {
    match flight.fate {
        Fate::Deliver => say!("arrives at {at}", at = flight.deliver_at),
        Fate::Held => say!("held until the link heals").to_owned(),
        Fate::Lost(Loss::Random) => say!("lost by the network").to_owned(),
        Fate::Lost(Loss::Cut) => say!("lost at a cut").to_owned(),
        Fate::Lost(Loss::Dropped) => say!("dropped manually").to_owned(),
    }
}

/// An event and the extent of its influence.
fn event(run: &dyn Run, step: Step) -> Inspector {
    let Some(event) = run.event(step) else { return gone(say!("This event is no longer stored.")) };
    let line = sentence::line(run, event);
    let mut fields = vec![plain(say!("time"), line.time), plain(say!("event"), format::grouped(step.0))];
    fields.extend(
        event
            .cause
            .map(|cause| plain(say!("cause"), say!("event {number}", number = format::grouped(cause.0)))),
    );
    let sent = run.sent(step).len();
    fields.extend((sent > 0).then(|| plain(say!("sent"), messages(sent))));
    let cited: Vec<String> =
        line.sections.iter().map(|section| Paper::cite(run.papers(), section).0).collect();
    fields.extend((!cited.is_empty()).then(|| plain(say!("rules"), cited.join("; "))));
    Inspector {
        title: say!("What happened").to_owned(),
        subtitle: line.text,
        fields,
        tables: Cone::of(run, step).map(|cone| influence(run, &cone)).into_iter().collect(),
    }
}

/// A client operation and its outcome.
fn operation(run: &dyn Run, invoked: Step) -> Inspector {
    let Some(row) = served::row(run, invoked) else { return gone(say!("It is not in this run.")) };
    let (text, _) = node_picture::operation_line(run, row, run.step());
    let mut fields = vec![plain(say!("invoked at"), format::time(row.invoked.time))];
    if let Some((moment, _)) = row.returned_by(run.step()) {
        fields.push(plain(say!("ended at"), format::time(moment.time)));
    }
    fields.push(plain(say!("process"), row.process.0.to_string()));
    Inspector {
        title: say!("Operation by {client}", client = row.client),
        subtitle: text,
        fields,
        tables: Vec::new(),
    }
}

/// For each participant, until when it could have influenced an event, and from when the event could influence it.
fn influence(run: &dyn Run, cone: &Cone) -> TablePicture {
    let time = |step: Option<Step>| {
        let event = step.and_then(|step| run.event(step));
        event.map_or_else(|| "–".to_owned(), |event| format::time(event.time))
    };
    let row = |id: NodeId| {
        let (past, future) = cone.reach(id);
        vec![format!("{id:#}"), time(past), time(future)]
    };
    TablePicture {
        title: say!("Which nodes could have influenced it, until when; which it could influence, from when"),
        columns: vec![say!("who"), say!("up to"), say!("from")],
        rows: run.topology().everyone().map(row).collect(),
    }
}

fn wall(run: &dyn Run, scene: &Scene, id: WallId) -> Inspector {
    let Some((_, cuts)) = run.walls().into_iter().find(|(standing, _)| *standing == id) else {
        return gone(say!("The wall is not up at this moment."));
    };
    let mut fields = vec![plain(
        say!("cuts"),
        say!("{count, plural, one {# directed link} other {# directed links}}", count = cuts.len()),
    )];
    if let Some(sketch) = scene.sketches.get(&id) {
        fields
            .push(plain(say!("direction"), if sketch.one_way { say!("one way") } else { say!("both ways") }));
        let doors = sketch.doors.iter().copied();
        fields.extend((!sketch.doors.is_empty()).then(|| plain(say!("doors"), format::names(doors))));
    }
    Inspector {
        title: say!("Wall").to_owned(),
        subtitle: wall::name(&cuts, run.topology()),
        fields,
        tables: Vec::new(),
    }
}
