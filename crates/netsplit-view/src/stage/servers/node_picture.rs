//! The view model of a server or client on the stage.

use netsplit_sim::describe::state_facts::{OnlyValue, ServerFacts};
use netsplit_sim::describe::{LogCell, NodeView, Panel, Role, Shape, TimerView, Tone, Window};
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_words::{say, word};

use super::stores;
use crate::format;
use crate::geometry::Point;
use crate::stage::client_group::ClientGroup;
use crate::stage::logs::{Entry, colour};
use crate::stage::scene::Scene;
use crate::svg::path_data::text_width;
use crate::tokens;

/// A server.
#[derive(Clone, Debug, PartialEq)]
pub struct NodePicture {
    /// Identifies the server.
    pub id: NodeId,
    /// `n1`.
    pub name: String,
    /// The position on the stage.
    pub at: Point,
    /// The role, shown by shape, letter and colour role.
    pub role: RolePicture,
    /// `term 3`, or the only stored value.
    pub badge: String,
    /// Whether the server is running.
    pub status: Status,
    /// `crashed`, `paused`; empty while the server is running.
    pub status_text: &'static str,
    /// `clock +50 ms`, `clock 1.2 % fast`; `None` while the clock is accurate.
    pub clock: Option<String>,
    /// The timer drawn as an arc.
    pub timer: Option<TimerArc>,
    /// A summary of the stored data.
    pub store: StorePicture,
    /// `n3, follower, term 4, …` for screen readers.
    pub accessible: String,
}

/// The width of a letter inside a server, and the least radius that has room for a second line, in pixels.
const CAPTION_LETTER: f64 = 6.4;
pub(in crate::stage) const LEAST_WITH_CAPTION: f64 = 20.0;

/// What the drawing of a server needs to know besides its [`NodePicture`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct NodeFacts {
    pub(crate) is_liar: bool,
    pub(crate) brief_badge: Option<String>,
    /// The entries of its store, if that is a log.
    pub(crate) entries: Vec<Entry>,
    pub(crate) epoch: Option<u64>,
    /// `old leader`, if somebody else has led since.
    pub(crate) old_role: Option<String>,
    /// The value that stands inside its outline, in place of its badge.
    pub(crate) value: Option<OnlyValue>,
    pub(crate) has_evident_role: bool,
    /// Whether the word for its role would seem to be about its value, as in “x=A removed”.
    pub(crate) has_misleading_role: bool,
    pub(crate) is_in_trouble: bool,
    pub(crate) has_decided_against: bool,
    /// `round 3`.
    pub(crate) progress: Option<String>,
}

impl NodeFacts {
    /// The short caption under the name, for an outline of this radius; `None` if it would be illegible.
    pub fn caption<'a>(&'a self, node: &'a NodePicture, radius: f64) -> Option<&'a str> {
        let fits = node.badge.chars().count() as f64 * CAPTION_LETTER <= radius * 1.84;
        let words = match node.status {
            Status::Up if self.is_liar => say!("liar"),
            Status::Up => self.brief_badge.as_deref().filter(|_| !fits).unwrap_or(&node.badge),
            Status::Paused | Status::Crashed => node.status_text,
        };
        (radius >= LEAST_WITH_CAPTION && !words.is_empty()).then_some(words)
    }

    /// The role as a word, if it fits into an outline of this radius. Otherwise its letter stands for it.
    pub fn role_word<'a>(&'a self, node: &'a NodePicture, radius: f64) -> Option<&'a str> {
        let word = self.role(node);
        // Below a value, the outline is narrower.
        let room = radius * if self.value.is_some() { 1.3 } else { 1.9 };
        let fits = !self.has_misleading_role
            && radius >= 27.0
            && word.chars().count() as f64 * CAPTION_LETTER <= room;
        (fits && node.status != Status::Crashed && !self.is_liar && !self.has_evident_role).then_some(word)
    }

    /// Whether its role is shown as a letter.
    pub fn has_letter(&self, node: &NodePicture, radius: f64) -> bool {
        node.status != Status::Crashed && !self.has_evident_role && self.role_word(node, radius).is_none()
    }

    /// Its role as an observer calls it.
    pub(crate) fn role<'a>(&'a self, node: &'a NodePicture) -> &'a str {
        self.old_role.as_deref().unwrap_or(node.role.name)
    }

    /// The classes for a liar, for the colour of its epoch, and for an old leader.
    pub fn classes(&self) -> [Option<&'static str>; 4] {
        let colour = self.epoch.and_then(colour);
        [
            self.is_liar.then_some("is-liar"),
            colour.map(|_| "has-epoch"),
            colour,
            self.old_role.as_ref().map(|_| "is-old"),
        ]
    }
}

/// A role, shown by shape, letter and colour role.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RolePicture {
    /// `leader`.
    pub name: &'static str,
    /// `L`.
    pub letter: char,
    /// Colour role.
    pub tone: Tone,
    /// Outline.
    pub shape: Shape,
}

/// A running timer: draw `left(now)` of a full circle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct TimerArc {
    /// `election timer`.
    pub name: &'static str,
    /// When it was started.
    pub set_at: SimTime,
    /// When it expires.
    pub due_at: SimTime,
}

impl TimerArc {
    /// The fraction of time left, from 1 to 0.
    pub fn left(&self, now: SimTime) -> f64 {
        let whole = self.due_at.since(self.set_at).0.max(1) as f64;
        (self.due_at.since(now).0 as f64 / whole).min(1.0)
    }
}

/// A summary of a node's stored data.
#[derive(Clone, Debug, PartialEq)]
pub enum StorePicture {
    /// Nothing to show.
    Nothing,
    /// The last entries of its log.
    Log {
        /// How many entries come before those shown.
        earlier: u64,
        /// The entries shown.
        cells: Vec<CellPicture>,
    },
    /// The first rows of a table and how many more there are, or a named list as one row.
    Rows {
        /// `x D`.
        rows: Vec<String>,
        /// How many rows come after those shown.
        more: u64,
    },
}

impl StorePicture {
    /// The same with a row on top. A strip of cells has no room for one.
    pub(crate) fn below(self, row: Option<String>) -> Self {
        match (self, row) {
            (Self::Nothing, Some(row)) => Self::Rows { rows: vec![row], more: 0 },
            (Self::Rows { rows, more }, Some(row)) => Self::Rows { rows: [vec![row], rows].concat(), more },
            (store, _) => store,
        }
    }
}

/// A log entry.
#[derive(Clone, Debug, PartialEq)]
pub struct CellPicture {
    /// Its index, starting at one.
    pub index: u64,
    /// `D`.
    pub label: String,
    /// The epoch as subscript digits: `₂`.
    pub epoch: String,
    /// Whether the node knows it to be final.
    pub settled: bool,
    /// Whether it is on disk.
    pub durable: bool,
    /// A full description of the entry.
    pub title: String,
}

/// A client.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientPicture {
    /// Identifies the client.
    pub id: NodeId,
    /// `c1`.
    pub name: String,
    /// The position on the stage.
    pub at: Point,
    /// The role, shown by shape, letter and colour role.
    pub role: RolePicture,
    /// `x=D … pending`, `x=C ✓ 0.73 s`; empty before the first operation, or if there are too many clients.
    /// For a group, its size or its load.
    pub operation: String,
    /// The status of that operation.
    pub answer: Answer,
    /// When the operation was invoked.
    pub asked_at: Option<SimTime>,
    /// The description for screen readers.
    pub accessible: String,
}

/// The status of a client's last operation at the cursor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Answer {
    /// The client has not sent a request yet.
    #[default]
    Idle,
    /// No response yet.
    Pending,
    /// Done.
    Done,
    /// Rejected: the operation did not take effect.
    Refused,
    /// The client gave up; the operation may or may not have taken effect.
    Unknown,
}

/// The view model of a server at the run's cursor.
pub fn node(run: &dyn Run, scene: &Scene, id: NodeId) -> NodePicture {
    node_with_facts(run, scene, id).0
}

pub(in crate::stage) fn node_with_facts(
    run: &dyn Run,
    scene: &Scene,
    id: NodeId,
) -> (NodePicture, NodeFacts) {
    // Describing entries is slow, and no more than these fit beside a server.
    let mut view = run.node_in(id, Window { width: 12, ..Window::END });
    let status = run.status(id);
    let mut role = role(run, &view);
    let clock = clock(run, id);
    let sizes = scene.layout.sizes(scene.size);
    // A single value stands inside the outline, where no wall can run through it.
    let has_room = !id.is_client() && status == Status::Up && sizes.node >= LEAST_WITH_CAPTION;
    let facts = if id.is_client() { ServerFacts::default() } else { run.state_facts().server(id, &view) };
    if facts.has_decided_against {
        role.tone = Tone::Contend;
    }
    if let Some(badge) = &facts.stage_badge {
        view.badge.clone_from(badge);
    }
    let value = facts.only_value.clone().filter(|_| has_room);
    let progress = facts.progress.clone().filter(|_| has_room);
    let (badge, brief_badge, store) = match &value {
        Some(value) => (value.text(), None, StorePicture::Nothing),
        None => {
            // A script's label stands in place of its list.
            let has_label = run.display().presentation().is_some_and(|it| it.has_labels);
            let store = match &facts.beside {
                Some(names) => stores::chosen(&view, names, sizes),
                None if has_label => StorePicture::Nothing,
                None => stores::store(&view, sizes),
            };
            (view.badge.clone(), facts.brief_badge.clone(), store.below(progress.clone()))
        }
    };
    // A figure of the clocks says more, and a log or a card has no room for this.
    let has_figure = run.display().presentation().is_some_and(|it| it.figure.is_some());
    let is_clock_told = has_room && !has_figure && run.facts().log().is_none();
    let store = store.below(clock.clone().filter(|_| is_clock_told));
    let entries = match (&store, view.panels.first()) {
        (StorePicture::Log { cells, .. }, Some(Panel::Log(log))) => log.entries
            [log.entries.len() - cells.len()..]
            .iter()
            .map(|cell| Entry::new(cell, &facts))
            .collect(),
        _ => Vec::new(),
    };
    let picture = NodePicture {
        id,
        name: run.name_of(id),
        at: scene.layout.at(id),
        status,
        status_text: status_text(status),
        timer: timer_arc(run, id),
        accessible: accessible(id, role.name, &view, status, clock.as_deref()),
        badge,
        role,
        clock,
        store,
    };
    let is_liar = run.facts().is_liar(view.role);
    // A lab's values are letters too. Its one request at a time shows who coordinates it.
    let takes_turns = run.extension().pacing.is_some_and(|pacing| pacing.turn.is_some());
    let has_evident_role = facts.has_evident_role || takes_turns && value.is_some();
    (
        picture,
        NodeFacts {
            is_liar,
            brief_badge,
            entries,
            epoch: facts.epoch,
            old_role: None,
            has_misleading_role: value.is_some() && !run.facts().has_leaders(),
            value,
            has_evident_role,
            is_in_trouble: facts.is_in_trouble && status == Status::Up,
            has_decided_against: facts.has_decided_against,
            progress,
        },
    )
}

/// The role of a participant.
pub fn role(run: &dyn Run, view: &NodeView) -> RolePicture {
    role_of(run, view.role)
}

/// The role at this index of [`About::roles`](netsplit_sim::describe::About::roles).
pub(crate) fn role_of(run: &dyn Run, position: u16) -> RolePicture {
    const UNKNOWN: Role = Role { name: word!("node"), letter: '?', tone: Tone::Plain, shape: Shape::Circle };
    let role = run.about().roles.get(usize::from(position)).unwrap_or(&UNKNOWN);
    RolePicture { name: role.name, letter: role.letter, tone: role.tone, shape: role.shape }
}

/// A one-word status label; empty for a running node.
pub(crate) fn status_text(status: Status) -> &'static str {
    match status {
        Status::Up => "",
        Status::Paused => say!("paused"),
        Status::Crashed => say!("crashed"),
    }
}

/// Describes a clock's drift or offset, if it has any.
pub fn clock(run: &dyn Run, id: NodeId) -> Option<String> {
    let (reads, drift) = run.clock(id);
    let off = i128::from(reads.0) - i128::from(run.now().0);
    if drift != 0 {
        let share = format::percent(drift.unsigned_abs());
        let fast =
            if drift > 0 { say!("clock {share} fast", share) } else { say!("clock {share} slow", share) };
        return Some(fast);
    }
    let length = SimDuration(u64::try_from(off.unsigned_abs()).unwrap_or(u64::MAX));
    (off != 0).then(|| say!("clock {sign}{length}", sign = if off > 0 { '+' } else { '−' }, length))
}

fn timer_arc(run: &dyn Run, id: NodeId) -> Option<TimerArc> {
    running_timers(run, id).into_iter().find_map(|timer| {
        let kind = run.about().timers.get(usize::from(timer.timer.0)).filter(|kind| kind.on_stage)?;
        Some(TimerArc { name: kind.name, set_at: timer.set_at, due_at: timer.due_at })
    })
}

/// The timers to show. In a sequence, only those count down that expire during the current wait.
pub(crate) fn running_timers(run: &dyn Run, id: NodeId) -> Vec<TimerView> {
    let mut timers = run.timers(id);
    if let Some(sequence) = &run.extension().sequence {
        let wait = sequence.waits.iter().find(|[from, to]| (*from..=*to).contains(&run.now()));
        timers.retain(|timer| wait.is_some_and(|[_, to]| timer.due_at <= *to));
    }
    timers
}

/// How long a waiting client has left: its longest timer, since any other only makes it ask again.
pub(crate) fn timeout_arc(run: &dyn Run, client: &ClientPicture) -> Option<TimerArc> {
    let timers = if client.answer == Answer::Pending { running_timers(run, client.id) } else { Vec::new() };
    let timer = timers.into_iter().max_by_key(|timer| timer.due_at.since(timer.set_at))?;
    let name = run.about().timers.get(usize::from(timer.timer.0))?.name;
    Some(TimerArc { name, set_at: timer.set_at, due_at: timer.due_at })
}

/// Converts a log entry to a cell.
pub fn cell(entry: &LogCell) -> CellPicture {
    CellPicture {
        index: entry.index,
        label: entry.label.clone(),
        epoch: format::subscript(entry.epoch),
        settled: entry.settled,
        durable: entry.durable,
        title: entry.title.clone(),
    }
}

fn accessible(id: NodeId, role: &str, view: &NodeView, status: Status, clock: Option<&str>) -> String {
    let mut words = vec![format!("{id:#}")];
    match status {
        Status::Up => words.push(role.to_owned()),
        Status::Paused | Status::Crashed => words.push(status_text(status).to_owned()),
    }
    words.extend((!view.badge.is_empty()).then(|| view.badge.clone()));
    words.extend(view.panels.iter().find_map(log_words));
    words.extend(clock.map(str::to_owned));
    words.join(", ")
}

fn log_words(panel: &Panel) -> Option<String> {
    let Panel::Log(log) = panel else { return None };
    Some(if let Some(name) = log.list_name() {
        say!("{name}: {count, plural, one {# item} other {# items}}", name, count = format::grouped(log.last))
    } else if log.last == 0 {
        say!("empty log").to_owned()
    } else {
        let (count, settled) = (format::grouped(log.last), log.settled);
        say!("{count, plural, one {# entry} other {# entries}}, {settled} final", count, settled)
    })
}

/// The view model of a client at the run's cursor.
pub fn client(run: &dyn Run, scene: &Scene, id: NodeId) -> ClientPicture {
    let view = run.node(id);
    let role = role(run, &view);
    if let Some(group) = ClientGroup::of(run, &scene.layout, id) {
        let (name, at, operation) = (group.name(), scene.layout.at(id), group.lines().join(", "));
        let accessible =
            if group.load.is_some() { format!("{}, {operation}", group.title()) } else { group.title() };
        return ClientPicture {
            id,
            name,
            at,
            role,
            operation,
            answer: Answer::Done,
            asked_at: None,
            accessible,
        };
    }
    let last = crate::stage::results::reported(run).rfind(|row| row.client == id);
    let (operation, answer) = last.map_or_else(Default::default, |row| operation_line(run, row, run.step()));
    let accessible = match answer {
        Answer::Idle => say!("{id}, client, no requests yet", id),
        _ => {
            let objection = last.and_then(|row| crate::stage::results::objection(run, row));
            say!("{id}, client, {operation}", id, operation = objection.as_ref().unwrap_or(&operation))
        }
    };
    // With more clients, the labels would overlap. The inspector still shows them.
    let room_for = if scene.size.width < crate::stage::words_place::NARROW { 4 } else { 12 };
    let operation = if scene.layout.drawn_clients().count() > room_for { String::new() } else { operation };
    ClientPicture {
        id,
        name: run.name_of(id),
        at: scene.layout.at(id),
        role,
        operation,
        answer,
        asked_at: last.map(|row| row.invoked.time),
        accessible,
    }
}

/// An operation and its status after a step: `x=D ✓ 0.73 s`.
pub(crate) fn operation_line(run: &dyn Run, row: &OpRow, step: Step) -> (String, Answer) {
    use netsplit_sim::history::Outcome;
    let Some((moment, outcome)) = row.returned_by(step) else {
        return (
            say!("{operation} … pending", operation = format::operation(&row.operation)),
            Answer::Pending,
        );
    };
    let answer = match outcome {
        Outcome::Ok(_) | Outcome::Many(_) => Answer::Done,
        Outcome::Fail => Answer::Refused,
        Outcome::Info => Answer::Unknown,
    };
    let took = format::elapsed(moment.time.since(row.invoked.time));
    (format!("{} {took}", format::answered(&row.operation, outcome, format::counts(run.history()))), answer)
}

/// The font size of `.node-name.is-small` in stage.css.
pub(crate) const SMALL_NAME: f64 = 11.2;

/// Whether a name is set in the smaller font, in an outline of this radius.
pub(crate) fn has_small_name(name: &str, radius: f64) -> bool {
    radius < 18.0 || text_width(name, tokens::NAME * 1.04) > 2.0 * radius - 1.0
}
