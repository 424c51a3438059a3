//! The state of a run, as reported to a host page.

use serde_json::{Value, json};

use crate::state::model::Model;
use crate::state::stage_contract::Side;

/// The current state of the run.
pub fn state(model: &Model) -> Value {
    let session = model.sides().side(Side::First);
    let (run, scenario) = (session.run(), session.scenario());
    json!({
        "title": scenario.title,
        "seed": scenario.seed.to_string(),
        "fragment": fragment(model),
        "t": run.now().0 / 1_000,
        "step": run.step().0,
        "digest": run.digest().to_string(),
        "playing": model.playback().playing(),
        "broken": run.violations().iter().map(|(_, violation)| violation.property).collect::<Vec<_>>(),
    })
}

/// The fragment that opens this moment.
pub fn fragment(model: &Model) -> String {
    model.fragment(&model.sides().position())
}
