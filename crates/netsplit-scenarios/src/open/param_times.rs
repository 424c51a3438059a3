//! Duration parameters written as times, such as `"40ms"`.

use std::iter;

use netsplit_sim::describe::{ParamKind, ParamValue};
use netsplit_sim::time::SimDuration;

use crate::document::Scenario;
use crate::registry;

/// Converts the times among a scenario's parameters to nanoseconds. Deserialization cannot do this, because only
/// the protocol knows which parameters are durations.
pub(crate) fn resolve_param_times(scenario: &mut Scenario) {
    // Validation reports an unknown protocol.
    let Some(protocol) = registry::find(&scenario.protocol) else { return };
    let overrides = scenario.rollouts.iter_mut().map(|rollout| &mut rollout.params);
    for params in iter::once(&mut scenario.params).chain(overrides) {
        for param in (protocol.about)().params {
            if let Some(value) = params.get_mut(param.name)
                && let Some(nanos) = as_nanoseconds(&param.kind, value)
            {
                *value = nanos;
            }
        }
    }
}

/// `None` for a time that is out of range too, so that validation quotes it as it was written.
fn as_nanoseconds(kind: &ParamKind, value: &ParamValue) -> Option<ParamValue> {
    let (ParamKind::Duration { .. }, ParamValue::Name(text)) = (kind, value) else { return None };
    let SimDuration(nanos) = text.parse().ok()?;
    Some(ParamValue::Number(nanos)).filter(|nanos| kind.allows(nanos))
}
