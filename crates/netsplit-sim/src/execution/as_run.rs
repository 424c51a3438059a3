//! An execution as `dyn Run`.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::clock::LocalTime;
use crate::describe::display::{Annotations, Plot, Presentation};
use crate::describe::graph::MapRun;
use crate::describe::membership::Membership;
use crate::describe::state_facts::{ServerFacts, SideFacts};
use crate::describe::{
    About, Answer, Ask, Describe, Facts, Images, MessageView, NodeView, Paper, Question, Replicas, SideView,
    Subject, TimerView, Violation, Window,
};
use crate::encode::Digest;
use crate::event::{Event, Sent};
use crate::extension::Extension;
use crate::history::{Deferred, Moment, OpRow, Operation};
use crate::id::{Link, MessageId, NodeId, OrderName, Step, Topology, WallId};
use crate::intervention::{BadIntervention, Intervention, Scheduled};
use crate::load::Load;
use crate::network::LinkModel;
use crate::note::Note;
use crate::order::GivenOrder;
use crate::property::{CheckStatus, Properties};
use crate::run::{Applied, FlightView, Limits, Marked, Memory, Progress, Run, Status, Stopped, Traffic};
use crate::telemetry::{InFlight, Telemetry};
use crate::time::SimTime;
use crate::transitions::Transitions;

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

    fn is_idle(&self) -> bool {
        self.next_at().is_none() && self.kernel().next_event_at().is_none()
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

    fn script(&self) -> &[Scheduled] {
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

    fn thin_keyframes(&mut self) {
        self.timeline.thin_keyframes();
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

    fn orders(&self) -> &[GivenOrder] {
        &self.timeline.here.orders.all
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

    fn presentation(&self) -> Option<Rc<Presentation>> {
        P::presentation(self.world().config())
    }

    fn annotations(&self) -> Annotations {
        P::annotations(self.world(), self.now())
    }

    fn plot(&self) -> Plot {
        self.observed().watch.as_ref().map(|watch| watch.plot(self.now())).unwrap_or_default()
    }

    fn map(&self) -> Option<&dyn MapRun> {
        P::map().map(|_| self as &dyn MapRun)
    }

    fn reconnects_to(&self, client: NodeId) -> Option<NodeId> {
        self.kernel().reconnected(client, SimTime(self.now().0 + 1))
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

    fn has_evicted_marks(&self) -> bool {
        self.timeline.log.has_evicted_marks()
    }

    fn violations(&self) -> &[(Moment, Violation)] {
        self.timeline.log.violations_until(self.step())
    }

    fn check_status(&self, property: u16) -> CheckStatus {
        let watch = self.observed().watch.as_ref();
        watch.map_or(CheckStatus::Untested, |watch| watch.check_status(self.world(), property))
    }

    fn fields_read(&self, property: u16, server: NodeId) -> Vec<(&'static str, String)> {
        P::fields_read(self.world(), self, property, server)
    }

    fn transitions(&self, properties: &[u16]) -> Option<Box<dyn Transitions>> {
        P::transitions(self.world(), properties)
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

    fn workloads_resume_at(&self) -> SimTime {
        self.kernel().workloads_resume_at()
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

    fn server_facts(&self, server: NodeId, view: &NodeView) -> ServerFacts {
        let world = self.world();
        P::server_facts(world.config_of(server), server, world.server(server), world.disk(server), view)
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

    fn message_label(&self, id: MessageId) -> Option<String> {
        P::message_label(self.world().message(id)?)
    }

    fn is_lie(&self, id: MessageId) -> bool {
        P::is_lie(self.world(), id)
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

    fn sets_original_values(&self, what: &Intervention) -> bool {
        self.kernel().sets_original_values(what)
    }

    fn link_is_original(&self, link: Link) -> bool {
        self.kernel().links().is_original(link)
    }

    fn side(&self, members: &BTreeSet<NodeId>) -> SideView {
        self.side_facts(members).into()
    }

    fn side_facts(&self, members: &BTreeSet<NodeId>) -> SideFacts {
        P::side_facts(self.world(), members)
    }

    fn membership(&self) -> Option<Membership> {
        P::membership(self.world())
    }

    fn order_text(&self, subject: NodeId, order: OrderName) -> Option<String> {
        P::order_text(subject, order)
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
}
