//! A run of one protocol: a world, its fault schedule, and its log.
//!
//! | concept | file |
//! |---|---|
//! | booting | this file |
//! | moving the cursor, for any protocol | `timeline.rs` |
//! | a world and its properties, as the timeline sees them | `observed.rs` |
//! | going back in time | `keyframes.rs` |
//! | intervening and editing | `edit.rs` |
//! | faults that repeat or follow the leader | `fault_rules.rs` |
//! | the log | `log/` |
//! | `dyn Run`, and the traits behind its accessors | `as_run.rs`, `as_subjects.rs`, `as_map.rs` |

mod as_map;
mod as_run;
mod as_subjects;
mod edit;
mod fault_rules;
mod keyframes;
mod log;
mod observed;
mod orders;
mod past_usage;
mod timeline;

use std::marker::PhantomData;
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::rc::Rc;

use crate::describe::{About, BadSetting, Describe, Settings};
use crate::event::StepReport;
use crate::history::Function;
use crate::id::Topology;
use crate::intervention::{BadIntervention, Scheduled};
use crate::property::Properties;
use crate::run::{Limits, Run};
use crate::setup::{Configs, LoadLimit, Setup};
use crate::world::{Kernel, World};

use observed::Observed;
use timeline::Timeline;

use thiserror::Error;

/// The reason why a run failed to boot.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Refused {
    /// Its parameters are invalid.
    #[error(transparent)]
    Setting(#[from] BadSetting),
    /// Its fault schedule is invalid.
    #[error(transparent)]
    Intervention(#[from] BadIntervention),
}

/// Boots a run of protocol `P`, checked by `O`. Each protocol calls this from its own non-generic function,
/// so that the calls of its handlers are compiled in its crate, at that crate's optimization level.
pub fn boot<P: Describe, O: Properties<P>>(
    setup: Setup,
    settings: &Settings,
    script: Vec<Scheduled>,
) -> Result<Box<dyn Run>, Refused> {
    let configs = configure(settings, setup.topology())?;
    let about = settings.restyled(P::about_of(configs.everybody()));
    Ok(Execution::<P, O>::start(setup, configs, script, about, settings.is_watched)?.boxed())
}

/// Converts validated settings into the shared parameters and the per-server overrides.
pub fn configure<P: Describe>(settings: &Settings, topology: Topology) -> Result<Configs<P>, BadSetting> {
    let mut configs = Configs::shared(P::configure(settings, topology)?);
    for (id, own) in settings.rolled_out() {
        configs.give(id, P::configure(&own, topology)?);
    }
    let unit = if P::compacts(configs.everybody()) { LoadLimit::Processes } else { LoadLimit::Attempts };
    let load_limit = P::most_requests(configs.everybody()).map(unit);
    let functions = [Function::Read, Function::Write, Function::Cas, Function::Add, Function::Remove];
    configs.unsupported = functions.into_iter().filter(|it| !P::supports(configs.everybody(), *it)).collect();
    let graph = P::map().map(|map| (map.graph)(configs.everybody()));
    Ok(configs.extended(settings.extension.clone(), load_limit, graph))
}

/// A run of protocol `P`, checked by `O`. Pass `()` to check nothing; the digest is the same.
pub struct Execution<P: Describe, O: Properties<P>> {
    timeline: Timeline,
    /// The type of the timeline's worlds.
    observed: PhantomData<fn() -> Observed<P, O>>,
}

impl<P: Describe, O: Properties<P>> Execution<P, O> {
    /// Boots every server and client at time zero.
    pub fn new(setup: Setup, config: P::Config, script: Vec<Scheduled>) -> Result<Self, BadIntervention> {
        Self::with(setup, Configs::shared(config), script)
    }

    /// Like `new`, but servers may have different parameters.
    pub fn with(setup: Setup, configs: Configs<P>, script: Vec<Scheduled>) -> Result<Self, BadIntervention> {
        let about = P::about_of(configs.everybody());
        Self::start(setup, configs, script, about, true)
    }

    fn start(
        setup: Setup,
        configs: Configs<P>,
        script: Vec<Scheduled>,
        about: &'static About,
        is_watched: bool,
    ) -> Result<Self, BadIntervention> {
        let script = edit::checked(script, setup.topology())?;
        let facts = Rc::new(P::facts(configs.everybody(), about));
        let mut report = StepReport::default();
        let world = World::boot(setup, Rc::new(configs), edit::initial(&script), &mut report);
        let world = Observed::<P, O>::boxed(world, is_watched);
        let timeline = Timeline::new(world, about, facts, report, script, Limits::default());
        Ok(Self { timeline, observed: PhantomData })
    }

    /// Erases the protocol type.
    pub fn boxed(self) -> Box<dyn Run> {
        Box::new(self)
    }

    /// The world at the cursor.
    pub fn world(&self) -> &World<P> {
        &self.observed().world
    }

    fn observed(&self) -> &Observed<P, O> {
        Observed::of(&*self.timeline.here.world)
    }

    fn kernel(&self) -> &Kernel {
        self.timeline.here.kernel()
    }
}

// Implemented by hand, because a derive would require `P: Clone`, and `P` is only a marker type.
impl<P: Describe, O: Properties<P>> Clone for Execution<P, O> {
    fn clone(&self) -> Self {
        Self { timeline: self.timeline.clone(), observed: PhantomData }
    }
}

// As for `World`: a trait object hides that the state is plain data.
impl<P: Describe, O: Properties<P>> UnwindSafe for Execution<P, O> {}
impl<P: Describe, O: Properties<P>> RefUnwindSafe for Execution<P, O> {}
