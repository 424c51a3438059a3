//! A world with the observer of its properties, and the view of both that does not depend on the protocol.

use std::any::Any;

use crate::copies::StoredCopy;
use crate::describe::graph::Usage;
use crate::describe::{Describe, Violation};
use crate::event::StepReport;
use crate::footprint::Footprint;
use crate::id::NodeId;
use crate::intervention::Scheduled;
use crate::note::Note;
use crate::order::{GivenOrder, OrderState};
use crate::property::Properties;
use crate::time::SimTime;
use crate::world::{Kernel, World};

/// A world of protocol `P`, checked by `O`.
pub(super) struct Observed<P: Describe, O> {
    pub(super) world: World<P>,
    /// `None` if properties are not checked.
    pub(super) watch: Option<O>,
}

/// What a [`Timeline`](super::timeline::Timeline) needs of an [`Observed`] world.
pub(super) trait AnyWorld: Any {
    fn kernel(&self) -> &Kernel;
    fn kernel_mut(&mut self) -> &mut Kernel;
    fn role(&self, server: NodeId) -> u16;
    /// Checks the properties after the boot.
    fn check_start(&mut self, found: &mut Vec<Violation>);
    /// Checks the properties after a step that ran at `touched`. Returns its role if it is a server, which saves an
    /// indirect call for each event.
    fn check_step(
        &mut self,
        touched: Option<NodeId>,
        notes: &[Note],
        found: &mut Vec<Violation>,
    ) -> Option<u16>;
    fn follow_order(&self, order: &GivenOrder, notes: &[Note]) -> OrderState;
    fn usage(&self, now: SimTime) -> Vec<Usage>;
    /// The copies that all servers have of a key.
    fn copies(&self, key: u32) -> Vec<StoredCopy>;
    /// Boots the same servers and clients again, under other initial conditions.
    fn reboot(&self, initial: &[Scheduled], report: &mut StepReport) -> Box<dyn AnyWorld>;
    /// Deduplicates equal data across disks.
    fn share(&mut self);
    /// Bytes that are not shared with `other`.
    fn bytes(&self, other: Option<&dyn AnyWorld>) -> usize;
    fn clone_box(&self) -> Box<dyn AnyWorld>;
}

impl<P: Describe, O: Properties<P>> Observed<P, O> {
    pub(super) fn boxed(world: World<P>, is_watched: bool) -> Box<dyn AnyWorld> {
        let watch = is_watched.then(|| O::new(world.config(), world.topology()));
        Box::new(Self { world, watch })
    }

    /// Recovers the types that [`boxed`](Self::boxed) erased.
    pub(super) fn of(world: &dyn AnyWorld) -> &Self {
        (world as &dyn Any).downcast_ref().expect("all worlds of a run have one type")
    }
}

impl<P: Describe, O: Properties<P>> AnyWorld for Observed<P, O> {
    fn kernel(&self) -> &Kernel {
        self.world.kernel()
    }

    fn kernel_mut(&mut self) -> &mut Kernel {
        self.world.kernel_mut()
    }

    #[inline]
    fn role(&self, server: NodeId) -> u16 {
        P::role(self.world.config_of(server), self.world.server(server))
    }

    fn check_start(&mut self, found: &mut Vec<Violation>) {
        if let Some(watch) = &mut self.watch {
            watch.at_start(&self.world, found);
        }
    }

    fn check_step(
        &mut self,
        touched: Option<NodeId>,
        notes: &[Note],
        found: &mut Vec<Violation>,
    ) -> Option<u16> {
        if let Some(watch) = &mut self.watch {
            watch.on_notes(&self.world, notes, found);
            watch.after_step(&self.world, touched, found);
        }
        touched.filter(|id| !id.is_client()).map(|id| self.role(id))
    }

    fn reboot(&self, initial: &[Scheduled], report: &mut StepReport) -> Box<dyn AnyWorld> {
        Self::boxed(self.world.reboot(initial, report), self.watch.is_some())
    }

    fn follow_order(&self, order: &GivenOrder, notes: &[Note]) -> OrderState {
        P::follow_order(&self.world, order, notes)
    }

    fn usage(&self, now: SimTime) -> Vec<Usage> {
        P::map().map(|map| (map.usage)(&self.world, now)).unwrap_or_default()
    }

    fn copies(&self, key: u32) -> Vec<StoredCopy> {
        let mut copies = Vec::new();
        for server in self.world.topology().servers() {
            copies.append(&mut P::copies(&self.world, server, &[key]));
        }
        copies
    }

    fn share(&mut self) {
        self.world.share();
    }

    fn bytes(&self, other: Option<&dyn AnyWorld>) -> usize {
        let other = other.map(Self::of);
        size_of::<Self>()
            + self.world.heap(other.map(|other| &other.world))
            + self.watch.heap(other.map(|other| &other.watch))
    }

    fn clone_box(&self) -> Box<dyn AnyWorld> {
        Box::new(Self { world: self.world.clone(), watch: self.watch.clone() })
    }
}

impl Clone for Box<dyn AnyWorld> {
    fn clone(&self) -> Self {
        self.clone_box()
    }
}
