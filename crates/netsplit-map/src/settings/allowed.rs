//! What a setting allows, in words, for the error about a value of the wrong type.

use netsplit_words::say;

use super::calls::{BUDGETS, CALL, SHARE};
use super::parts::PART;
use super::{Control, Setting};
use crate::check::{call_counts, part_counts};
use crate::{Call, Kind, MOST_SERVERS, Part};

/// The values of a part's or a call's setting.
pub(crate) fn allowed(name: &str) -> String {
    match PART.iter().chain(CALL).find(|setting| setting.name == name) {
        Some(setting) => values(setting, name),
        None if name == "assumed" => say!("a list of names of settings").to_owned(),
        None => say!("a list of two whole numbers from 0 to 1000").to_owned(),
    }
}

fn values(setting: &Setting, path: &str) -> String {
    let time = say!("a time such as \"20ms\"");
    let or_null = |values: &str| say!("{values}, or null", values);
    match setting.control {
        Control::Count => count(path),
        Control::OptionalCount => or_null(&count(path)),
        Control::Duration => time.to_owned(),
        Control::OptionalDuration => or_null(time),
        Control::Switch => say!("true or false").to_owned(),
        Control::Choice(choices) => one_of(choices.iter().map(|choice| choice.0)),
        Control::Group(members) => or_null(&object(members, path)),
        Control::Budget => {
            let names =
                BUDGETS.iter().map(|budget| budget.0).filter(|name| !["none", "percent"].contains(name));
            or_null(&[one_of(names), object(SHARE, path)].join(", "))
        }
    }
}

pub(crate) fn one_of<'a>(names: impl Iterator<Item = &'a str>) -> String {
    say!("one of {names}", names = Vec::from_iter(names).join(", "))
}

fn count(path: &str) -> String {
    let largest = Part { instances: MOST_SERVERS as u16, ..Part::new("", Kind::Service) };
    match part_counts(&largest).into_iter().chain(call_counts(&Call::new(""))).find(|count| count.0 == path) {
        Some((_, _, min, max)) => say!("a whole number from {min} to {max}", min, max),
        None => say!("a whole number").to_owned(),
    }
}

fn object(members: &[Setting], path: &str) -> String {
    let member =
        |member: &Setting| format!("`{}` ({})", member.name, values(member, &[path, member.name].join(".")));
    say!("an object with {fields}", fields = Vec::from_iter(members.iter().map(member)).join(", "))
}
