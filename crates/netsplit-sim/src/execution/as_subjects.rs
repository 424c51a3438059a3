//! An execution as the traits behind the accessors of `dyn Run`.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::Execution;
use crate::copies::{Replacement, StoredCopy};
use crate::describe::display::{Annotations, MessageLabel, Plot, Presentation};
use crate::describe::membership::Membership;
use crate::describe::sequence_facts::ScriptState;
use crate::describe::state_facts::{ServerFacts, SideFacts};
use crate::describe::{Describe, NodeView};
use crate::encode::{Digest, Encode, Encoder};
use crate::id::{Link, MessageId, NodeId, OrderName};
use crate::intervention::Intervention;
use crate::order::GivenOrder;
use crate::property::Properties;
use crate::run::Run;
use crate::run::subjects::{ChecksRun, DisplayRun, OperatorRun, SimulatorRun, StateFactsRun};
use crate::time::SimTime;
use crate::transitions::Transitions;

impl<P: Describe, O: Properties<P>> OperatorRun for Execution<P, O> {
    fn orders(&self) -> &[GivenOrder] {
        &self.timeline.here.orders.all
    }

    fn membership(&self) -> Option<Membership> {
        P::membership(self.world())
    }

    fn order_text(&self, subject: NodeId, order: OrderName) -> Option<String> {
        P::order_text(subject, order)
    }
}

impl<P: Describe, O: Properties<P>> DisplayRun for Execution<P, O> {
    fn presentation(&self) -> Option<Rc<Presentation>> {
        P::presentation(self.world().config())
    }

    fn annotations(&self) -> Annotations {
        P::annotations(self.world(), self.now())
    }

    fn plot(&self) -> Plot {
        self.observed().watch.as_ref().map(|watch| watch.plot(self.now())).unwrap_or_default()
    }

    fn message_label(&self, id: MessageId) -> MessageLabel {
        let world = self.world();
        world.message(id).map(|message| P::message_label(world.config(), message)).unwrap_or_default()
    }

    fn message_content(&self, id: MessageId) -> Option<String> {
        P::message_content(self.world().config(), self.world().message(id)?)
    }

    fn message_timestamp(&self, id: MessageId) -> Option<crate::clock::LocalTime> {
        P::message_timestamp(self.world().config(), self.world().message(id)?)
    }
}

impl<P: Describe, O: Properties<P>> StateFactsRun for Execution<P, O> {
    fn server(&self, server: NodeId, view: &NodeView) -> ServerFacts {
        let world = self.world();
        P::server_facts(world.config_of(server), server, world.server(server), world.disk(server), view)
    }

    fn side(&self, members: &BTreeSet<NodeId>) -> SideFacts {
        P::side_facts(self.world(), members)
    }

    fn copies(&self, server: NodeId, keys: &[u32]) -> Vec<StoredCopy> {
        P::copies(self.world(), server, keys)
    }

    fn replacements(&self) -> &[Replacement] {
        self.timeline.log.replacements_until(self.timeline.here.step())
    }

    fn last_entry_in(&self, id: MessageId) -> Option<u64> {
        P::last_entry_in(self.world().message(id)?)
    }

    fn is_lie(&self, id: MessageId) -> bool {
        P::is_lie(self.world(), id)
    }

    fn content(&self, id: MessageId) -> Option<Digest> {
        let mut out = Encoder::default();
        self.world().message(id)?.encode(&mut out);
        Some(out.finish())
    }

    fn reached_limit(&self) -> Option<String> {
        P::reached_limit(self.world())
    }
}

impl<P: Describe, O: Properties<P>> ChecksRun for Execution<P, O> {
    fn fields_read(&self, property: u16, server: NodeId) -> Vec<(&'static str, String)> {
        P::fields_read(self.world(), self, property, server)
    }

    fn script(&self) -> Option<Box<dyn ScriptState + '_>> {
        self.observed().watch.as_ref()?.script(self.world())
    }

    fn transitions(&self, properties: &[u16]) -> Option<Box<dyn Transitions>> {
        P::transitions(self.world(), properties)
    }
}

impl<P: Describe, O: Properties<P>> SimulatorRun for Execution<P, O> {
    fn has_queued_events(&self) -> bool {
        self.kernel().next_event_at().is_some()
    }

    fn has_carried(&self, link: Link) -> bool {
        self.kernel().links().has_carried(link)
    }

    fn generates_values(&self) -> bool {
        self.kernel().generates_values()
    }

    fn clients_of_users(&self) -> Vec<NodeId> {
        self.kernel().clients_of_users()
    }

    fn workloads_resume_at(&self) -> SimTime {
        self.kernel().workloads_resume_at()
    }

    fn reconnects_to(&self, client: NodeId) -> Option<NodeId> {
        self.kernel().reconnected(client, SimTime(self.now().0 + 1))
    }

    fn sets_original_values(&self, what: &Intervention) -> bool {
        self.kernel().sets_original_values(what)
    }

    fn has_evicted_marks(&self) -> bool {
        self.timeline.log.has_evicted_marks()
    }

    fn thin_keyframes(&mut self) {
        self.timeline.thin_keyframes();
    }

    fn add_wait(&mut self, wait: [SimTime; 2]) {
        self.timeline.here.world.kernel_mut().add_wait(wait);
    }
}
