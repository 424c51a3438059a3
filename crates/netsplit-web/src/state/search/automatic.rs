//! The search of the Code panel: when it starts by itself, and what it tries.

use std::rc::Rc;

use netsplit_explore::find::Options;
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::Exercise;
use netsplit_sim::describe::ParamValue;

use super::job::Job;
use crate::state::model::Model;
use crate::state::options::Lock;

/// The number of runs in which a script must hold.
fn planned_runs(model: &Model) -> u64 {
    model.sides().exercise().map_or(3_000, Exercise::runs)
}

/// The run to search from; `None` while the code has an error, and where the page allows no search.
pub fn subject(model: &Model) -> Option<Rc<RunRecord>> {
    (model.allows_search() && model.ui().draft.is_none()).then(|| Rc::new(model.session().search_subject()))
}

/// Whether the search starts without a click. It does for the user's own code and in an exercise, but not for code that they only
/// read: in the gallery, in a lesson or on another site.
pub fn starts_by_itself(model: &Model) -> bool {
    let (now, opened) = (model.session().scenario(), &model.session().opened().scenario);
    let is_edited = code::text(now) != code::text(opened);
    is_edited
        || model.sides().exercise().is_some()
        || (model.lesson().is_none() && !model.options().embed && is_own_script(opened))
}

fn is_own_script(scenario: &Scenario) -> bool {
    // The parameter of a classic holds its name instead of its text.
    let text = code::text(scenario).map(|text| ParamValue::Name(text.into_owned()));
    let has_text = code::param(scenario).and_then(|name| scenario.params.get(name)) == text.as_ref();
    has_text && scenario.origin().is_none()
}

/// The search for any failure of this subject.
pub fn job(model: &Model, subject: Rc<RunRecord>) -> Job {
    let options = default_options(model, &subject);
    Job::new(subject, options, planned_runs(model))
}

/// Any failure under the faults that the protocol tolerates, within the page's locks.
pub fn default_options(model: &Model, subject: &RunRecord) -> Options {
    Options { nodes: model.closed(Lock::Scenario).map(|_| subject.scenario.nodes), ..Options::default() }
}
