//! Runs a handler, unless an earlier call has had the same state and input. Then only its timeouts are drawn again.

use std::rc::Rc;

use netsplit_sim::encode::{Digest, Encode, Encoder};
use rhai::{Dynamic, FuncArgs};

use super::memo::{Handled, Outcome};
use super::{Done, FIRST_BOOT, Script, language};
use crate::data::{self, Data};
use crate::functions::LookedAt;
use crate::interpreter::Interpreter;
use crate::mistake::ScriptError;
use crate::own_lines::ACTION;
use crate::text::start_of;
use crate::turn::Turn;
use crate::{lines, work};

/// With more messages and timers, sending may fail where it has succeeded before.
const FEW_UNDER_WAY: usize = 1_000;

impl Script {
    pub(super) fn handle(
        &self,
        function: &str,
        arguments: impl FuncArgs,
        state: &mut Data,
        turn: Turn,
    ) -> Result<Done, ScriptError> {
        let mut values = Vec::new();
        arguments.parse(&mut values);
        self.running.borrow_mut().refusal = None;
        if lines::are_noted() || turn.under_way > FEW_UNDER_WAY || !self.repeatable.contains(function) {
            return self.run_handler(function, values, state, turn);
        }
        let key = self.key_of_call(function, &values, state, &turn);
        if let Some((Outcome::Handled(handled), units)) = self.memo.borrow().get(key) {
            handled.state.iter().for_each(|changed| state.clone_from(changed));
            work::add(units);
            return Ok(self.running.borrow_mut().draw_again(&handled, turn)?);
        }
        let (before, work_before) = (state.clone(), work::done());
        self.running.borrow().looked_at.set(LookedAt::States);
        self.running.borrow_mut().timeouts = self.draws_only_timeouts.then(Vec::new);
        let done = self.run_handler(function, values, state, turn);
        let mut running = self.running.borrow_mut();
        let (timeouts, done) = (running.timeouts.take(), done?);
        // A closure in a constant can do what the call graph does not show.
        if (!done.drew || timeouts.is_some())
            && running.refusal.is_none()
            && running.printed.is_empty()
            && running.looked_at.get() == LookedAt::States
        {
            let state = (!state.is(&before)).then(|| state.clone());
            let handled =
                Handled { state, effects: done.effects.clone(), timeouts: timeouts.unwrap_or_default() };
            self.memo.borrow_mut().insert(
                key,
                &Outcome::Handled(Rc::new(handled)),
                work::done() - work_before,
            );
        }
        Ok(done)
    }

    fn key_of_call(&self, function: &str, arguments: &[Dynamic], state: &Data, turn: &Turn) -> Digest {
        let mut out = Encoder::default();
        out.bytes(function.as_bytes());
        let state = self.watched_states.borrow_mut().entry(turn.me).or_default().digest(state, None);
        (state.0, turn.me).encode(&mut out);
        (turn.servers, turn.clients).encode(&mut out);
        arguments.iter().for_each(|argument| data::encode(argument, true, &mut out));
        out.finish()
    }

    fn run_handler(
        &self,
        function: &str,
        arguments: Vec<Dynamic>,
        state: &mut Data,
        turn: Turn,
    ) -> Result<Done, ScriptError> {
        let mut states = self.states.borrow_mut();
        let this = states.entry(turn.me).or_default();
        self.running.borrow_mut().turn = Some(turn);
        self.running.borrow_mut().may_refuse = function == "on_request" || function.starts_with(ACTION);
        let engine = if lines::are_noted() {
            self.noting.get_or_init(|| {
                let (mut engine, _) = language(&self.running, &self.meter);
                self.contract.register(&mut engine);
                Interpreter::new(lines::noting(engine))
            })
        } else {
            &self.engine
        };
        let inputs = self.contract.inputs(function, state.value());
        let ended = self.call(engine, function, arguments, this.of(state));
        let mut running = self.running.borrow_mut();
        let done = running.end_turn();
        let kept = this.commit();
        work::add(self.meter.used());
        self.meter.release();
        if running.refusal.is_some() {
            return Ok(Done { drew: done.drew, ..Done::default() });
        }
        // Store the state even after an error, so that it can be inspected.
        *state = kept.clone().unwrap_or_default();
        let _returned = ended?;
        kept.and_then(|_| self.contract.check_inputs(function, &inputs, state.value()))
            // `start` follows in the same step, and may set the other fields.
            .and_then(
                |()| if function == FIRST_BOOT { Ok(()) } else { self.contract.check_types(state.value()) },
            )
            .map_err(|what| ScriptError::at(start_of(&self.text, function), what))?;
        Ok(done)
    }
}
