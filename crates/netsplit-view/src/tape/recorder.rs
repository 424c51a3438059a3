//! Plays a run onto a tape, and reads what the run shows only while it passes.

use std::error::Error;
use std::rc::Rc;

use netsplit_scenarios::assessment::stored;
use netsplit_sim::event::EventKind;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimTime;

use super::Tape;
use super::snapshots::{Content, END_OF_LOG, ServerState, values_at};

/// Why the simulator could not replay a run.
pub type ReplayError = Box<dyn Error + Send + Sync>;

pub(crate) struct Recorder {
    pub(crate) run: Box<dyn Run>,
    pub(crate) tape: Tape,
    /// In the order of the tape's messages.
    pub(crate) contents: Vec<Content>,
    /// The servers at the cursor. One that is down has the values that it would restart with.
    pub(crate) servers: Vec<Rc<ServerState>>,
}

/// A step, with the servers that it has touched. The tape does not keep those, so a long run takes little memory.
pub(crate) type Changes = (Step, Vec<(NodeId, Rc<ServerState>)>);

impl Recorder {
    /// Begins with the start of a run, in which a script's servers may send messages.
    pub(crate) fn new(run: Box<dyn Run>) -> Self {
        let servers =
            run.topology().servers().map(|id| Rc::new(ServerState::of(&*run, id, END_OF_LOG))).collect();
        let mut recorder = Self { tape: Tape::starting_at(run.step()), contents: Vec::new(), servers, run };
        recorder.add_step();
        recorder
    }

    /// Records up to a time.
    pub(crate) fn record(&mut self, until: SimTime) -> Result<Vec<Changes>, ReplayError> {
        let mut steps = Vec::new();
        while self.run.next_at().is_some_and(|next| next <= until) {
            self.run.step_forward()?;
            self.add_step();
            let step = self.run.step();
            let event = self.tape.event(step);
            let struck = event.node.filter(|_| matches!(event.kind, Some(EventKind::Intervene { .. })));
            let mut changes = Vec::new();
            for server in self.run.topology().servers() {
                if self.run.changed_at(server) == step || Some(server) == struck {
                    changes.push((server, self.read(server)?));
                }
            }
            steps.push((step, changes));
        }
        self.run.seek(until)?;
        Ok(steps)
    }

    /// Goes to a time without recording, and begins a new tape there.
    pub(crate) fn skip(&mut self, until: SimTime) -> Result<(), ReplayError> {
        self.run.seek(until)?;
        self.tape = Tape::starting_at(Step(self.run.step().0 + 1));
        self.contents.clear();
        self.run.topology().servers().try_for_each(|server| self.read(server).map(drop))
    }

    fn add_step(&mut self) {
        let run = &*self.run;
        self.tape.add(run, run.history());
        self.contents.extend(run.sent(run.step()).iter().map(|sent| Content::of(run, sent.id, sent.kind)));
    }

    fn read(&mut self, server: NodeId) -> Result<Rc<ServerState>, ReplayError> {
        let mut state = ServerState::of(&*self.run, server, END_OF_LOG);
        if state.status == Status::Crashed && self.run.facts().shows_replicas() {
            state.values = values_at(&stored(&*self.run)?, server);
        }
        let state = Rc::new(state);
        self.servers[usize::from(server.index())] = Rc::clone(&state);
        Ok(state)
    }
}
