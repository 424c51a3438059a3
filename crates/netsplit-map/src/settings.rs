//! The one table of settings, from which the forms, the errors and the JSON Schema are generated.

pub(crate) mod allowed;
mod calls;
pub(crate) mod form;
mod parts;
#[cfg(test)]
mod schema;

/// A setting of a part or a call. Its words are English until they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Setting {
    /// Its name in a file.
    name: &'static str,
    control: Control,
    label: &'static str,
    help: &'static str,
    /// Whether a form shows it without being unfolded.
    is_common: bool,
}

/// The values that a setting takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Control {
    Count,
    OptionalCount,
    Duration,
    OptionalDuration,
    Switch,
    /// Names in a file, with their labels.
    Choice(&'static [(&'static str, &'static str)]),
    /// Off, or an object with these settings.
    Group(&'static [Setting]),
    /// One of [`calls::BUDGETS`]; a share is an object with the settings [`calls::SHARE`].
    Budget,
}

const fn common(name: &'static str, control: Control, label: &'static str, help: &'static str) -> Setting {
    Setting { name, control, label, help, is_common: true }
}

const fn rare(name: &'static str, control: Control, label: &'static str, help: &'static str) -> Setting {
    Setting { name, control, label, help, is_common: false }
}

/// The settings of a table that have these names, in the order of the names.
fn named(table: &'static [Setting], names: &[&str]) -> Vec<&'static Setting> {
    names.iter().filter_map(|name| table.iter().find(|setting| setting.name == *name)).collect()
}
