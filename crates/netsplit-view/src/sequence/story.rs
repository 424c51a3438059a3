//! The story of a sequence's diagram, from its tape: one section for each line.

use std::rc::Rc;

use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::{Draft, LineResult};
use netsplit_sim::describe::{Window, notation};
use netsplit_sim::event::EventKind;
use netsplit_sim::history::{Moment, OpRow, Operation};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::selection::{self, Recorded};
use super::{question, remarks};
use crate::diagram::servers::{self, Shown};
use crate::diagram::story::{Aspect, Change, Cut, Ending, Event, Fate, Remark, Section, Story, TextStyle};
use crate::diagram::{answers, lanes, wording};
use crate::sequence::ReplayError;
use crate::sequence::anomalies::{Anomaly, Cause};
use crate::stage::held_values::ValueColours;
use crate::tape::recorder::{Changes, Recorder};
use crate::tape::snapshots::ServerState;
use crate::tape::{Hindrance, MessageIndex};

/// A line has room for so many sentences of a script.
const MOST_UNSEEN: usize = 4;

impl Story {
    /// The story of the lines that were played.
    pub fn of(draft: &Draft, anomalies: &[Anomaly]) -> Result<Self, ReplayError> {
        if !draft.has_system() || draft.transcript().is_some() {
            return Ok(Self::default());
        }
        let run = open_read(&draft.played().record)?;
        let names = run.names().cloned();
        notation::with(names.as_ref(), || {
            let mut teller = Teller::new(draft, anomalies, run)?;
            (1..).zip(draft.steps()).try_for_each(|(step, line)| teller.add_line(step, line))?;
            Ok(teller.finish())
        })
    }
}

struct Teller<'a> {
    draft: &'a Draft,
    anomalies: &'a [Anomaly],
    recorder: Recorder,
    colours: ValueColours,
    /// The step that is being told. The recorder is at the end of its line.
    now: Moment,
    /// Each server after that step, and what its lane has shown.
    servers: Vec<(Rc<ServerState>, Shown)>,
    /// In the order of the tape.
    messages: Vec<Recorded>,
    /// The rows of the history whose bars are open, and the first that has no bar yet.
    open: Vec<usize>,
    next_row: usize,
    /// The events of the current line.
    events: Vec<Event>,
    /// The sentences of a script about steps of the current line that no box shows.
    unseen: Vec<String>,
    sections: Vec<Section>,
    cuts: Vec<Cut>,
}

impl<'a> Teller<'a> {
    fn new(draft: &'a Draft, anomalies: &'a [Anomaly], run: Box<dyn Run>) -> Result<Self, ReplayError> {
        let mut end = run.fork();
        // Only the boxes of replicas have the colours of values.
        if run.facts().shows_replicas() {
            end.seek(end.until())?;
        }
        let recorder = Recorder::new(run);
        let lane = |state: &Rc<ServerState>| (Rc::clone(state), Shown::at_start(&*recorder.run, state));
        Ok(Self {
            draft,
            anomalies,
            colours: ValueColours::of_run(&*end),
            now: Moment::default(),
            servers: recorder.servers.iter().map(lane).collect(),
            messages: Vec::new(),
            open: Vec::new(),
            next_row: 0,
            events: Vec::new(),
            unseen: Vec::new(),
            sections: Vec::new(),
            cuts: Vec::new(),
            recorder,
        })
    }

    fn run(&self) -> &dyn Run {
        &*self.recorder.run
    }

    fn add_line(&mut self, step: usize, line: &LineResult) -> Result<(), ReplayError> {
        let first_message = self.messages.len();
        if step == self.draft.first_step() {
            self.pass_over_typed_logs(line)?;
        } else {
            if step == 1 {
                self.add_start(line);
            }
            for changes in self.recorder.record(line.period[1])? {
                self.add_step(step, line, changes);
            }
        }
        // What was passed over has still changed the servers.
        self.run().topology().servers().for_each(|server| self.observe(server));
        self.drop_outdated_candidacies();
        self.select(first_message);
        self.follow_walls();
        let mut remarks = remarks::of_line(self.draft, step, line);
        remarks.extend(self.unseen.drain(..).take(MOST_UNSEEN).map(|sentence| TextStyle::Label.of(sentence)));
        let folded = self.messages[first_message..].iter().filter(|it| it.is_in_wait && !it.is_drawn).count();
        remarks.extend((folded > 0).then(|| remarks::folded(folded)));
        let own = self.anomalies.iter().filter(|anomaly| anomaly.step == step);
        remarks.extend(own.map(|anomaly| TextStyle::Alarm.of(&anomaly.sentence)));
        let events = std::mem::take(&mut self.events);
        let is_evident = !events.is_empty() && line.runs_after.is_none() && !servers::is_script(self.run());
        let is_met = self.draft.is_expectation(step) && line.sign() == '✓';
        let text = if is_met { ["✓ ", &line.text].concat() } else { line.text.clone() };
        self.sections.push(Section { text, is_evident, events, remarks, numbered: None });
        Ok(())
    }

    /// Of the history that leads to typed logs, only the logs are shown, whole.
    fn pass_over_typed_logs(&mut self, line: &LineResult) -> Result<(), ReplayError> {
        self.recorder.skip(line.period[1])?;
        let run = &*self.recorder.run;
        (self.now, self.next_row) = (run.moment(run.step()), run.history().len());
        for (server, (state, _)) in run.topology().servers().zip(&mut self.servers) {
            *state = Rc::new(ServerState::of(run, server, Window::ALL));
        }
        Ok(())
    }

    /// A script's servers may have roles, and send messages, before any event.
    fn add_start(&mut self, line: &LineResult) {
        let is_script = servers::is_script(self.run());
        for server in self.run().topology().servers() {
            let first = self.messages.len();
            while self.recorder.tape.messages.get(self.messages.len()).is_some_and(|it| it.from() == server) {
                self.add_message(line);
            }
            if is_script {
                if self.draft.is_question() {
                    self.servers[usize::from(server.index())].1.forget_details();
                }
                self.observe(server);
            }
            self.send(first);
        }
    }

    fn add_step(&mut self, step: usize, line: &LineResult, (at, changes): Changes) {
        let event = self.recorder.tape.event(at);
        self.now = self.recorder.tape.moment(at);
        let mut node = event.node;
        if let Some(EventKind::Intervene { .. }) = event.kind {
            node = changes.first().map(|(server, _)| *server).or(node.filter(|node| !node.is_client()));
        }
        changes.into_iter().for_each(|(server, state)| self.servers[usize::from(server.index())].0 = state);
        event.delivers.into_iter().for_each(|index| self.receive(index));
        let handled = self.handled_in(at);
        if let Some(EventKind::Intervene { index, refused: None }) = event.kind {
            self.add_fault(&self.run().fault_schedule()[index as usize].what.clone());
        }
        let is_supplied = line.supplied.as_ref().is_some_and(|supplied| {
            let is_applied = |entry| self.run().outcome(entry).is_some_and(|it| it.moment.step <= at);
            is_applied(supplied.interventions.start) && !is_applied(supplied.interventions.end)
        });
        let drawn = self.events.len();
        // A supplied candidacy is only a note, unless it deposes a leader.
        if let Some(server) = node.filter(|node| !node.is_client())
            && (!is_supplied || self.servers[usize::from(server.index())].1.leads(self.run()))
        {
            self.observe(server);
        }
        if let Some(node) = node.filter(|_| self.run().violations().iter().any(|(it, _)| it.step == at)) {
            self.add(node, Change::Mark(TextStyle::Alarm.of(say!("violation"))));
        }
        self.follow_requests(handled);
        let is_timer = matches!(event.kind, Some(EventKind::Timer { .. }));
        let is_seen = self.events.len() > drawn && !is_timer;
        if servers::is_script(self.run()) && !is_seen && !line.verdict.ends_playing() {
            self.unseen.extend(remarks::sentences(self.run(), at));
        }
        let sent = self.recorder.tape.sent_in(at..=at);
        // No box need show what a flaw has done, or a relay that is passed on again.
        let evidence = self.run().facts().evidence();
        let is_flawed = self.run().notes(at).iter().any(|note| evidence.is_flaw(note.rule));
        if let Some(index) = handled.filter(|it| is_flawed || self.messages[*it].is_relay && !sent.is_empty())
        {
            selection::explain(&mut self.messages, index);
        }
        for index in sent.clone() {
            self.add_message(line);
            let recorded = &mut self.messages[index];
            recorded.is_named = is_timer && self.draft.fires_timer(step);
            recorded.is_drawn = recorded.is_named || recorded.is_drawn && !is_supplied;
        }
        self.send(sent.start);
    }

    /// The message that a step handles. A disk's report continues the step that has written.
    fn handled_in(&self, step: Step) -> Option<MessageIndex> {
        let tape = &self.recorder.tape;
        tape.event(tape.decided_in(step)).handles
    }

    /// Adds the next message of the tape. It counts as lost until its arrival is told.
    fn add_message(&mut self, line: &LineResult) {
        let (run, index) = (self.run(), self.messages.len());
        let (flight, content) = (&self.recorder.tape.messages[index], &self.recorder.contents[index]);
        let mut recorded = Recorded::after(&self.messages, &self.recorder, line, self.sections.len());
        let request = self.request_of(flight.from());
        let message = &mut recorded.message;
        message.label =
            request.map_or_else(|| wording::label(run, flight, content), |it| answers::request(run, &it));
        // Like the clocks of plain messages, a vector is an answer.
        let vector = content.vector.iter().filter(|_| !self.draft.is_question());
        message.label.extend(vector.flat_map(|vector| [" ", vector]));
        let is_ordered = run.facts().sequences().script.is_some_and(|it| it.has_ordered_channels);
        if flight.hindrance(run.step()) == Some(Hindrance::Wall) {
            message.fate = Fate::Cut;
        } else if is_ordered && request.is_none() {
            message.fate = Fate::InFlight;
        }
        self.messages.push(recorded);
    }

    /// Lets the messages from this one on leave as a fan.
    fn send(&mut self, first: MessageIndex) {
        if let Some(sender) = self.messages.get(first).map(|it| it.message.id.link.from) {
            self.add(sender, Change::Sends((first..self.messages.len()).collect()));
        }
    }

    /// The open request of a node, if it is a client that has one.
    fn request_of(&self, node: NodeId) -> Option<Operation> {
        let mut open = self.open.iter().map(|row| &self.run().history()[*row]);
        open.find(|row| row.client == node).map(|row| row.operation)
    }

    fn add(&mut self, node: NodeId, change: Change) {
        self.events.push(Event { at: self.now, node, change });
    }

    /// A message that has waited at a paused server is delivered a second time, but has arrived only once.
    fn receive(&mut self, index: MessageIndex) {
        let flight = self.recorder.tape.messages[index];
        let recorded = &mut self.messages[index];
        if matches!(flight.hindrance(self.now.step), Some(Hindrance::Crash | Hindrance::Overload)) {
            recorded.message.fate = Fate::Missed;
        } else if flight.arrived == Some(self.now.step) {
            let is_late = recorded.section < self.sections.len();
            recorded.message.fate = if is_late { Fate::Late } else { Fate::Arrives };
            recorded.is_named |= is_late;
            recorded.is_drawn |= is_late;
            self.add(flight.to(), Change::Receives(index));
            let request = self.request_of(flight.from()).filter(|_| self.run().facts().shows_replicas());
            let own = request.and_then(|request| {
                let (state, _) = &self.servers[usize::from(flight.to().index())];
                match request.is_read() {
                    true => servers::own_value(self.run(), state, request.key, &self.colours),
                    false => servers::outdated_write(self.run(), state, &request, self.now.time),
                }
            });
            own.into_iter().for_each(|change| self.add(flight.to(), change));
        }
    }

    fn add_fault(&mut self, what: &Intervention) {
        let Some((server, status, words)) = wording::fault(what) else { return };
        if matches!(what, Intervention::Restart(_)) {
            let (state, shown) = &mut self.servers[usize::from(server.index())];
            shown.restart(&*self.recorder.run, state);
        }
        self.add(server, Change::Becomes(status, words));
    }

    fn observe(&mut self, server: NodeId) {
        let (state, shown) = &mut self.servers[usize::from(server.index())];
        for change in shown.update(&*self.recorder.run, state, &self.colours) {
            self.add(server, change);
        }
    }

    fn follow_requests(&mut self, handled: Option<MessageIndex>) {
        let has_ended = |row: &usize| self.run().history()[*row].returned_by(self.now.step).is_some();
        let (ended, open): (Vec<_>, _) = self.open.iter().copied().partition(has_ended);
        self.open = open;
        for row in ended {
            self.end_request(row, handled);
        }
        while let Some(row) = self.run().history().get(self.next_row).filter(|it| it.invoked <= self.now) {
            self.add(row.client, Change::Begins);
            self.open.push(self.next_row);
            self.next_row += 1;
        }
    }

    fn end_request(&mut self, row: usize, answer: Option<MessageIndex>) {
        let OpRow { client, operation, returned, .. } = &self.run().history()[row];
        let has_failed = returned.as_ref().is_some_and(|(_, outcome)| outcome.is_failure(operation.function));
        let client = *client;
        let anomaly = self.anomalies.iter().find(|anomaly| anomaly.cause == Cause::Answer(row));
        let (ending, mark) = match (answer, anomaly) {
            (None, _) => (Ending::Unserved, Some(TextStyle::Note.of(say!("gives up")))),
            (_, Some(anomaly)) => (Ending::Wrong, Some(TextStyle::Alarm.of(anomaly.brief))),
            _ if has_failed => (Ending::Unserved, None),
            _ => (Ending::Answered, None),
        };
        if let Some(answer) = answer {
            self.messages[answer].message.label = wording::answer(self.run(), &self.run().history()[row]);
        }
        self.add(client, Change::Ends(ending));
        mark.into_iter().for_each(|mark: Remark| self.add(client, Change::Mark(mark)));
    }

    /// A candidacy is shown only if its server neither wins nor stands again in the same line.
    fn drop_outdated_candidacies(&mut self) {
        let mut goes_on = vec![false; self.servers.len()];
        self.events.reverse();
        self.events.retain(|event| {
            let Change::Shows(aspect @ (Aspect::Role | Aspect::Candidacy), _) = event.change else {
                return true;
            };
            let has_later_role = std::mem::replace(&mut goes_on[usize::from(event.node.index())], true);
            aspect == Aspect::Role || !has_later_role
        });
        self.events.reverse();
    }

    fn select(&mut self, first_message: usize) {
        for event in &self.events {
            let is_change = matches!(event.change, Change::Shows(..) | Change::Ends(_) | Change::Mark(_));
            let own = event.node;
            let handled = self.handled_in(event.at.step).filter(|_| is_change);
            if let Some(index) = handled.filter(|index| self.messages[*index].message.id.link.to == own) {
                selection::explain(&mut self.messages, index);
            }
        }
        let last_answer = self.events.iter().rfind(|event| matches!(event.change, Change::Ends(_)));
        if let Some(answer) = last_answer.filter(|_| self.run().facts().shows_replicas()) {
            selection::add_earlier_attempts(&mut self.messages[first_message..], answer.at.step);
        }
        selection::complete_exchanges(&mut self.messages, first_message);
    }

    fn follow_walls(&mut self) {
        let section = self.sections.len();
        for (id, links) in self.run().walls() {
            match self.cuts.iter_mut().rfind(|cut| cut.id == id && cut.sections.end == section) {
                Some(standing) => standing.sections.end += 1,
                None => self.cuts.push(Cut { id, links, sections: section..section + 1 }),
            }
        }
    }

    fn finish(mut self) -> Story {
        let waiting = Vec::from_iter(self.open.iter().map(|row| self.run().history()[*row].client));
        for change in [Change::Ends(Ending::Unserved), Change::Mark(TextStyle::Note.of(say!("no answer")))] {
            waiting.iter().for_each(|client| self.add(*client, change.clone()));
        }
        let Self {
            draft, recorder: Recorder { run, .. }, mut messages, mut sections, mut events, cuts, ..
        } = self;
        sections.last_mut().into_iter().for_each(|last| last.events.append(&mut events));
        if draft.is_question() {
            let unnamed = NodeId::client(run.names().map_or(0, |names| names.clients.len() as u16));
            sections = question::sections(draft, &sections, &mut messages, unnamed);
        }
        let messages = selection::keep_drawn(&messages, &mut sections);
        let has_versions = servers::rank_versions(&mut sections);
        let legend = wording::legend(&*run, &sections, &messages, has_versions);
        let lanes =
            lanes::arrange(&*run, &messages, &cuts, draft.show().lanes.as_deref().unwrap_or_default());
        let mut story = Story { lanes, messages, sections, cuts, legend };
        if draft.show().lanes.is_none() {
            lanes::follow_cut(&mut story);
        }
        story
    }
}
