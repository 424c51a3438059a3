//! What the controls of the labs send.

use netsplit_scenarios::gallery::lab_control::KnobValues;
use netsplit_sim::describe::ParamValue;
use netsplit_web::state::lab::Setting;

pub(crate) fn design(name: &str) -> Setting {
    Setting::Values(KnobValues { params: vec![("design", ParamValue::Name(name.to_owned()))], servers: None })
}

pub(crate) fn replicas([n, r, w]: [u16; 3]) -> Setting {
    let params = [("n", n), ("r", r), ("w", w)].map(|(name, count)| (name, ParamValue::Number(count.into())));
    Setting::Values(KnobValues { params: params.into(), servers: Some(n) })
}

pub(crate) fn levels(n: u16, levels: [&str; 2]) -> Setting {
    let [read, write] = levels.map(|level| ParamValue::Name(level.to_owned()));
    let params = vec![("n", ParamValue::Number(n.into())), ("read_level", read), ("write_level", write)];
    Setting::Values(KnobValues { params, servers: Some(n) })
}

pub(crate) fn servers(count: u16) -> Setting {
    Setting::Values(KnobValues { params: Vec::new(), servers: Some(count) })
}
