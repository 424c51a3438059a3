//! Runs the lines that a script adds to sequences.

use netsplit_sim::describe::sequence_facts::OwnLine;
use netsplit_words::say;

use super::{Done, Script};
use crate::data::Data;
use crate::mistake::ScriptError;
use crate::own_lines::{Overview, function_of};
use crate::property::Finding;
use crate::text::start_of;
use crate::turn::Turn;
use crate::work;

impl Script {
    /// Its actions and expectations.
    pub fn own_lines(&self) -> &[OwnLine] {
        &self.own_lines
    }

    /// The fields that its servers can have.
    pub fn server_fields(&self) -> &[String] {
        &self.server_fields
    }

    /// Takes the reason why the last handler has found its line impossible. It has then changed nothing.
    pub fn take_refusal(&self) -> Option<Finding> {
        self.running.borrow_mut().refusal.take()
    }

    /// Runs an action as a handler.
    pub fn act(
        &self,
        line: &OwnLine,
        arguments: &[Data],
        state: &mut Data,
        turn: Turn,
    ) -> Result<Done, ScriptError> {
        self.handle(
            &function_of(line),
            Vec::from_iter(arguments.iter().map(|it| it.value().clone())),
            state,
            turn,
        )
    }

    /// Runs an action or an expectation on copies, and returns whether it is possible or true, and its effects.
    pub fn try_line(
        &self,
        line: &OwnLine,
        arguments: &[Data],
        overview: Overview,
        turn: Turn,
    ) -> Result<(bool, Done), ScriptError> {
        let function = function_of(line);
        let this = if line.is_expectation {
            &overview.memory
        } else {
            &overview.states[usize::from(turn.me.index())]
        };
        let mut this = this.value().clone();
        {
            let mut running = self.running.borrow_mut();
            running.turn = Some(turn);
            running.overview = Some(overview);
            running.refusal = None;
            running.is_inspecting = line.is_expectation;
            running.may_refuse = !line.is_expectation;
        }
        let arguments = Vec::from_iter(arguments.iter().map(|it| it.value().clone()));
        let returned = self.call(&self.engine, &function, arguments, &mut this).map(|value| value.as_bool());
        work::add_checked(self.meter.used());
        self.meter.release();
        let mut running = self.running.borrow_mut();
        let done = running.end_turn();
        running.overview = None;
        running.printed.clear();
        match returned {
            _ if running.refusal.is_some() => Ok((false, Done::default())),
            Err(error) => Err(error),
            Ok(_) if !line.is_expectation => Ok((true, done)),
            Ok(Ok(is_true)) => Ok((is_true, done)),
            Ok(Err(kind)) => {
                let what = say!("{name} must return true or false, not {kind}", name = function, kind);
                Err(ScriptError::at(start_of(&self.text, &function), what))
            }
        }
    }
}
