//! An execution of a service map as `dyn MapRun`.

use std::ops::RangeInclusive;
use std::rc::Rc;

use super::Execution;
use crate::describe::Describe;
use crate::describe::graph::{Activity, Graph, MapDescription, MapRun, RequestTrace, Sample, Usage};
use crate::id::{MessageId, NodeId};
use crate::property::Properties;
use crate::run::Run;

fn map<P: Describe>() -> MapDescription<P> {
    P::map().expect("`Run::map` returns only a map")
}

impl<P: Describe, O: Properties<P>> MapRun for Execution<P, O> {
    fn graph(&self) -> Rc<Graph> {
        (map::<P>().graph)(self.world().config())
    }

    fn activity(&self) -> Activity {
        (map::<P>().activity)(self.world(), self.now())
    }

    fn usage(&self) -> Vec<Usage> {
        self.timeline.here.past_usage.added_to((map::<P>().usage)(self.world(), self.now()))
    }

    fn series(&self, server: NodeId) -> Vec<Sample> {
        (map::<P>().series)(self.world(), self.now(), server)
    }

    fn traces(&self, requests: RangeInclusive<u32>) -> Vec<RequestTrace> {
        (map::<P>().traces)(self, &requests)
    }

    fn request_of(&self, id: MessageId) -> Option<u32> {
        (map::<P>().request_of)(self.world().message(id)?)
    }
}
