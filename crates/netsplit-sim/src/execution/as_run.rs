//! An execution as `dyn Run`.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::clock::LocalTime;
use crate::describe::graph::MapRun;
use crate::describe::{
    About, Answer, Ask, Describe, Facts, Images, MessageView, NodeView, Paper, Question, Replicas, SideView,
    Subject, TimerView, Violation, Window,
};
use crate::encode::Digest;
use crate::event::{Event, Sent};
use crate::extension::Extension;
use crate::history::{Deferred, Moment, OpRow, Operation};
use crate::id::{Link, MessageId, NodeId, Step, Topology, WallId};
use crate::intervention::{BadIntervention, Intervention, Scheduled};
use crate::load::Load;
use crate::network::LinkModel;
use crate::note::Note;
use crate::property::{CheckStatus, Properties};
use crate::run::subjects::{ChecksRun, DisplayRun, OperatorRun, SimulatorRun, StateFactsRun};
use crate::run::{Applied, FlightView, Limits, Marked, Memory, Progress, Run, Status, Stopped, Traffic};
use crate::telemetry::{InFlight, Telemetry};
use crate::time::SimTime;

use super::Execution;

impl<P: Describe, O: Properties<P>> Run for Execution<P, O> {
    fn about(&self) -> &'static About {
        self.timeline.about.spoken()
    }

    fn facts(&self) -> Rc<Facts> {
        Rc::clone(&self.timeline.facts)
    }

    fn papers(&self) -> &'static [Paper] {
        P::papers()
    }

    fn topology(&self) -> Topology {
        self.kernel().topology()
    }

    fn extension(&self) -> &Extension {
        self.kernel().extension()
    }

    fn now(&self) -> SimTime {
        self.timeline.cursor
    }

    fn step(&self) -> Step {
        self.kernel().step_count()
    }

    fn next_at(&self) -> Option<SimTime> {
        self.timeline.next_time()
    }

    fn until(&self) -> SimTime {
        self.kernel().setup().until
    }

    fn step_forward(&mut self) -> Result<Progress, Stopped> {
        self.timeline.step_forward()
    }

    fn run_until(&mut self, target: SimTime, budget: u32) -> Result<Progress, Stopped> {
        self.timeline.run_until(target, budget)
    }

    fn run_to_step(&mut self, step: Step, budget: u32) -> Result<Progress, Stopped> {
        self.timeline.run_to_step(step, budget)
    }

    fn approach(&mut self, time: SimTime) -> Result<(), Stopped> {
        self.timeline.approach(time);
        Ok(())
    }

    fn approach_step(&mut self, step: Step) -> Result<(), Stopped> {
        self.timeline.approach_step(step);
        Ok(())
    }

    fn seek_step(&mut self, step: Step) -> Result<(), Stopped> {
        self.approach_step(step)?;
        while self.run_to_step(step, u32::MAX)? == Progress::Underway {}
        Ok(())
    }

    fn seek(&mut self, time: SimTime) -> Result<(), Stopped> {
        self.approach(time)?;
        while self.run_until(time, u32::MAX)? == Progress::Underway {}
        Ok(())
    }

    fn fault_schedule(&self) -> &[Scheduled] {
        &self.timeline.script
    }

    fn rule_of(&self, index: usize) -> Option<usize> {
        self.timeline.origins.get(index)?.map(|strike| strike.rule)
    }

    fn applied(&self) -> usize {
        self.timeline.here.applied
    }

    fn intervene(&mut self, what: Intervention) -> Result<Vec<Scheduled>, BadIntervention> {
        self.timeline.do_now(what)
    }

    fn edit(&mut self, script: Vec<Scheduled>) -> Result<(), BadIntervention> {
        self.timeline.replace_script(script)
    }

    fn fork(&self) -> Box<dyn Run> {
        self.clone().boxed()
    }

    fn known(&self) -> Moment {
        self.timeline.log.known()
    }

    fn memory(&self) -> Memory {
        self.timeline.memory()
    }

    fn limit(&mut self, limits: Limits) {
        self.timeline.limit(limits);
    }

    fn pages(&self) -> Vec<&[Event]> {
        self.timeline.log.pages()
    }

    fn event(&self, step: Step) -> Option<&Event> {
        self.timeline.log.event(step)
    }

    fn roles(&self, id: NodeId) -> &[(Moment, u16)] {
        self.timeline.log.roles(id)
    }

    fn outcome(&self, index: usize) -> Option<Applied> {
        self.timeline.log.outcome(index)
    }

    fn sent_by_kind(&self) -> &[u32] {
        self.timeline.log.sent_by_kind()
    }

    fn traffic(&self) -> &[Traffic] {
        &self.timeline.here.traffic
    }

    fn replicas(&self) -> Replicas {
        P::replicas(self.world())
    }

    fn notes(&self, step: Step) -> &[Note] {
        self.timeline.log.notes(step)
    }

    fn sent(&self, step: Step) -> &[Sent] {
        self.timeline.log.sent(step)
    }

    fn changed(&self, step: Step) -> &[Sent] {
        self.timeline.log.changed(step)
    }

    fn known_marks(&self) -> &[Marked] {
        self.timeline.log.marks()
    }

    fn violations(&self) -> &[(Moment, Violation)] {
        self.timeline.log.violations_until(self.step())
    }

    fn check_status(&self, property: u16) -> CheckStatus {
        let watch = self.observed().watch.as_ref();
        watch.map_or(CheckStatus::Untested, |watch| watch.check_status(self.world(), property))
    }

    fn history(&self) -> &[OpRow] {
        self.timeline.log.history_until(self.step())
    }

    fn deferred(&self) -> &[Deferred] {
        self.timeline.log.deferred_until(self.step())
    }

    fn backlog(&self, client: NodeId) -> Vec<(SimTime, Operation)> {
        self.kernel().backlog(client)
    }

    fn early_history(&self) -> Option<(Moment, &[OpRow])> {
        self.timeline.log.early_history()
    }

    fn telemetry(&self) -> Telemetry {
        self.kernel().telemetry().clone()
    }

    fn known_telemetry(&self) -> (SimTime, Telemetry) {
        self.timeline.known_telemetry()
    }

    fn requests_in_flight(&self) -> Vec<InFlight> {
        self.kernel().requests_in_flight(self.timeline.cursor)
    }

    fn busy_users(&self, client: NodeId) -> Option<u32> {
        client.is_client().then(|| self.kernel().busy_users(client))?
    }

    fn load(&self, server: NodeId) -> Option<Load> {
        self.kernel().load(server, self.timeline.cursor)
    }

    fn node_in(&self, id: NodeId, window: Window) -> NodeView {
        if id.is_client() {
            return P::client(self.world().config_of(id), id, self.world().client(id));
        }
        let disk = Images { live: self.world().disk(id), durable: self.world().durable(id) };
        P::server(self.world().config_of(id), id, self.world().server(id), disk, window)
    }

    fn changed_at(&self, id: NodeId) -> Step {
        self.world().changed_at(id)
    }

    fn status(&self, id: NodeId) -> Status {
        self.kernel().status(id)
    }

    fn clock(&self, id: NodeId) -> (LocalTime, i32) {
        let clock = self.world().clock(id);
        (clock.read(self.timeline.cursor), clock.drift_ppm())
    }

    fn timers(&self, id: NodeId) -> Vec<TimerView> {
        self.kernel().timers(id).collect()
    }

    fn flights(&self, out: &mut Vec<FlightView>) {
        self.kernel().flights(self.timeline.cursor, out);
    }

    fn message(&self, id: MessageId) -> Option<MessageView> {
        self.world().message(id).map(P::message)
    }

    fn walls(&self) -> Vec<(WallId, BTreeSet<Link>)> {
        self.kernel().links().walls().iter().map(|(wall, cuts)| (*wall, cuts.clone())).collect()
    }

    fn is_cut(&self, link: Link) -> bool {
        self.kernel().links().is_cut(link)
    }

    fn link_model(&self, link: Link) -> &LinkModel {
        self.kernel().links().model(link)
    }

    fn link_is_original(&self, link: Link) -> bool {
        self.kernel().links().is_original(link)
    }

    fn side(&self, members: &BTreeSet<NodeId>) -> SideView {
        P::side_facts(self.world(), members).into()
    }

    fn questions(&self, about: Subject) -> Vec<Question> {
        P::questions(self.world(), self, about)
    }

    fn answer(&self, ask: Ask) -> Answer {
        P::answer(self.world(), self, ask)
    }

    fn digest(&self) -> Digest {
        self.kernel().digest()
    }

    fn operator(&self) -> &dyn OperatorRun {
        self
    }

    fn display(&self) -> &dyn DisplayRun {
        self
    }

    fn state_facts(&self) -> &dyn StateFactsRun {
        self
    }

    fn checks(&self) -> &dyn ChecksRun {
        self
    }

    fn simulator(&self) -> &dyn SimulatorRun {
        self
    }

    fn simulator_mut(&mut self) -> &mut dyn SimulatorRun {
        self
    }

    fn map(&self) -> Option<&dyn MapRun> {
        P::map().map(|_| self as &dyn MapRun)
    }
}
