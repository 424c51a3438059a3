//! An execution of a service map as `dyn MapRun`.

use std::ops::RangeInclusive;
use std::rc::Rc;

use super::Execution;
use crate::describe::Describe;
use crate::describe::graph::{Activity, Graph, MapRun, RequestTrace, Sample, Usage};
use crate::id::{MessageId, NodeId};
use crate::property::Properties;
use crate::run::Run;

impl<P: Describe, O: Properties<P>> MapRun for Execution<P, O> {
    fn graph(&self) -> Rc<Graph> {
        P::graph(self.world().config()).expect("only a run with a graph is a map")
    }

    fn activity(&self) -> Activity {
        P::activity(self.world(), self.now())
    }

    fn usage(&self) -> Vec<Usage> {
        self.timeline.here.past_usage.added_to(P::usage(self.world(), self.now()))
    }

    fn series(&self, server: NodeId) -> Vec<Sample> {
        P::series(self.world(), self.now(), server)
    }

    fn traces(&self, requests: RangeInclusive<u32>) -> Vec<RequestTrace> {
        P::traces(self, requests)
    }

    fn request_of(&self, id: MessageId) -> Option<u32> {
        P::request_of(self.world().message(id)?)
    }
}
