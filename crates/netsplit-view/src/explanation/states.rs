//! The labels and the boxes of an excerpt. A tape may have 200,000 steps, so only those that are drawn get snapshots.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::edit::code;
use netsplit_sim::describe::display::MessageLabel;
use netsplit_sim::history::OpRow;
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::run::{Run, Status, Stopped};

use super::case::Case;
use crate::diagram::servers::{self, Shown};
use crate::diagram::story::{Aspect, Cell, Change};
use crate::diagram::{answers, wording};
use crate::stage::held_values::ValueColours;
use crate::tape::MessageIndex;
use crate::tape::snapshots::{Content, END_OF_LOG, ServerState, by_key};

/// The most characters of a script's message that an arrow quotes.
const LONGEST_QUOTE: usize = 34;
/// A longer one is cut to so many.
const SHORTENED_QUOTE: usize = 28;

/// What is to be read.
pub(super) struct Wanted<'a> {
    /// The step whose states stand for all that has gone before.
    pub(super) start: Step,
    pub(super) servers: &'a [NodeId],
    pub(super) messages: &'a BTreeSet<MessageIndex>,
    /// The steps after which a server is shown.
    pub(super) steps: &'a BTreeSet<(Step, NodeId)>,
    pub(super) requests: &'a [OpRow],
    pub(super) key: Option<u32>,
}

#[derive(Default)]
pub(super) struct States {
    pub(super) at_start: Vec<(NodeId, Change)>,
    pub(super) boxes: Vec<(Step, NodeId, Change)>,
    pub(super) labels: BTreeMap<MessageIndex, String>,
    /// Whether a value in a box has a tag.
    pub(super) has_tags: bool,
    /// The boxes whose data has come without an arrow, each with the step that has brought it.
    pub(super) unexplained: Vec<((Step, NodeId), Step)>,
}

/// What a lane has shown so far.
pub(super) struct Lane {
    shown: Shown,
    /// What it holds under the key of the explanation, and the tag of that.
    value: Option<(Vec<i64>, Option<String>)>,
    last_write: Option<Cell>,
}

impl Lane {
    pub(super) fn new(run: &dyn Run, server: NodeId) -> Self {
        Self {
            shown: Shown::before_excerpt(run, &ServerState::of(run, server, END_OF_LOG)),
            value: None,
            last_write: None,
        }
    }

    /// Reduces a log to its last write, since a request concerns no other entry. Returns whether the box says anything.
    fn keeps_only_news(&mut self, change: &mut Change) -> bool {
        let Change::Shows(Aspect::Log, cells) = change else { return true };
        *cells = Vec::from_iter(cells.iter().rfind(|cell| cell.is_write).or(cells.last()).cloned());
        let is_new = match self.last_write.as_ref().zip(cells.first()) {
            // An entry may lose its epoch once it is final, which is no news.
            Some((old, new)) => {
                old.label != new.label || new.subscript.is_some_and(|it| Some(it) != old.subscript)
            }
            None => self.last_write.is_some() || !cells.is_empty(),
        };
        self.last_write = cells.first().cloned();
        is_new
    }
}

impl Case {
    pub(super) async fn states(&mut self, wanted: Wanted<'_>) -> Result<States, Stopped> {
        self.go(self.end).await?;
        let colours = ValueColours::of_run(&*self.run);
        let mut states = States::default();
        let of_requests =
            wanted.messages.iter().filter_map(|it| Some((*it, self.label_of_request(*it, wanted.requests)?)));
        states.labels = of_requests.collect();
        self.go(wanted.start).await?;
        let mut lanes = BTreeMap::new();
        for &server in wanted.servers {
            let mut lane = Lane::new(&*self.run, server);
            let boxes = self.boxes(server, &mut lane, wanted.key, &colours);
            states.at_start.extend(boxes.into_iter().map(|change| (server, change)));
            lanes.insert(server, lane);
        }
        let sendings = wanted.messages.iter().map(|index| self.tape.messages[*index].sent);
        for step in BTreeSet::from_iter(sendings.chain(wanted.steps.iter().map(|(step, _)| *step))) {
            self.go(step).await?;
            for index in wanted.messages.iter().filter(|index| self.tape.messages[**index].sent == step) {
                states.labels.entry(*index).or_insert_with(|| self.label(*index, wanted.key));
            }
            for (server, lane) in
                lanes.iter_mut().filter(|(server, _)| wanted.steps.contains(&(step, **server)))
            {
                let boxes = self.boxes(*server, lane, wanted.key, &colours);
                states.boxes.extend(boxes.into_iter().map(|change| (step, *server, change)));
            }
        }
        states.has_tags = lanes.values().any(|lane| matches!(lane.value, Some((_, Some(_)))));
        self.find_sources(&mut states, &wanted).await?;
        Ok(states)
    }

    async fn find_sources(&mut self, states: &mut States, wanted: &Wanted<'_>) -> Result<(), Stopped> {
        for (step, server, change) in std::mem::take(&mut states.boxes) {
            if let Change::Shows(aspect @ (Aspect::Values | Aspect::Log), _) = change {
                let earlier = wanted.steps.range(..(step, server)).rfind(|(_, other)| *other == server);
                let since = earlier.map_or(wanted.start, |(since, _)| *since);
                match self.undrawn_source(server, [since, step], wanted.key, wanted.messages).await? {
                    // A request concerns no entry that its arrows do not carry.
                    Some(_) if aspect == Aspect::Log && wanted.key.is_some() => continue,
                    source => states.unexplained.extend(source.map(|source| ((step, server), source))),
                }
            }
            states.boxes.push((step, server, change));
        }
        Ok(())
    }

    pub(super) fn boxes(
        &self,
        server: NodeId,
        lane: &mut Lane,
        key: Option<u32>,
        colours: &ValueColours,
    ) -> Vec<Change> {
        let run = &*self.run;
        if run.status(server) == Status::Crashed {
            return Vec::new();
        }
        let state = ServerState::of(run, server, END_OF_LOG);
        let mut changes = lane.shown.update(run, &state, colours);
        changes.retain(|change| match change {
            Change::Shows(Aspect::Values, _) => key.is_none(),
            Change::Shows(Aspect::Commit, _) => self.leads_since(server, run.step()).is_some(),
            Change::Shows(Aspect::Details, _) => !code::is_script(run),
            Change::Shows(..) => true,
            _ => false,
        });
        if key.is_some() {
            changes.retain_mut(|change| lane.keeps_only_news(change));
        }
        let key = key.filter(|_| run.facts().shows_replicas());
        changes.extend(key.and_then(|key| self.new_value(&state, lane, key, colours)));
        changes
    }

    /// The box of what a server holds under a key, unless its lane shows that already.
    fn new_value(
        &self,
        state: &ServerState,
        lane: &mut Lane,
        key: u32,
        colours: &ValueColours,
    ) -> Option<Change> {
        let held = state.values_of(key).unwrap_or_default().to_vec();
        let tag = by_key(&state.facts.tags, key).cloned();
        let mut change = servers::value(&*self.run, state, key, colours);
        if let (Change::Shows(_, cells), Some(tag)) = (&mut change, &tag) {
            cells.iter_mut().for_each(|cell| cell.label = [&*cell.label, tag].join(" "));
        }
        let now = Some((held, tag));
        (std::mem::replace(&mut lane.value, now) != lane.value).then_some(change)
    }

    /// The label of a request, or of the answer that has ended it.
    fn label_of_request(&self, index: MessageIndex, drawn: &[OpRow]) -> Option<String> {
        let flight = &self.tape.messages[index];
        if flight.from().is_client() {
            let row = crate::history::served::row(&*self.run, flight.origin)
                .filter(|it| it.client == flight.from())?;
            return Some(answers::request(&*self.run, &row.operation));
        }
        let arrived = flight.handled_by(self.end)?;
        let row =
            drawn.iter().find(|row| row.returned_by(self.end).is_some_and(|(end, _)| end.step == arrived))?;
        Some(wording::answer(&*self.run, row))
    }

    /// The label of a message that the step at the cursor has sent.
    pub(super) fn label(&self, index: MessageIndex, key: Option<u32>) -> String {
        let flight = &self.tape.messages[index];
        let id = MessageId { copy: 0, ..flight.id };
        let quote = self.run.message(id).filter(|_| code::is_script(&*self.run)).map(|message| message.title);
        let content = Content::of(&*self.run, id, flight.kind);
        let label = wording::label(&*self.run, flight, &content);
        let has_content = content.label != MessageLabel::Kind;
        match quote {
            Some(quote) if quote.chars().count() <= LONGEST_QUOTE => quote,
            // The explanation of a request has many arrows, and its boxes show the values.
            Some(quote) if !has_content && key.is_none() => beginning(&quote).unwrap_or(label),
            _ => label,
        }
    }
}

/// The first fields or items of a long quote.
fn beginning(quote: &str) -> Option<String> {
    let start = String::from_iter(quote.chars().take(SHORTENED_QUOTE));
    start.rsplit_once(", ").map(|(whole, _)| format!("{whole}, …"))
}
