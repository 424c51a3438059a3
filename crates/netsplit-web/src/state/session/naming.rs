//! Names branches and compared runs after what distinguishes them.

use crate::parts::{CONTROLS, LAB};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;

use netsplit_sim::describe::{About, Param};
use netsplit_sim::extension::Extension;
use netsplit_sim::intervention::{Intervention, Scheduled};
use netsplit_sim::run::Run;
use netsplit_view::format;
use netsplit_view::stage::groups;
use netsplit_view::text::{fault_rules, intervention_text};
use netsplit_words::say;

use super::Session;
use crate::browser::language;
use crate::state::parameter;

/// Maximum length of a name, in characters.
pub(super) const LONGEST_NAME: usize = 40;

/// Briefly describes what one run has that another lacks: `seed 4`, `design = ap`, `n1 crashes`. Returns
/// `None` if they are the same. `run` is the run of the first record.
pub(super) fn set_apart(record: &RunRecord, other: &RunRecord, run: &dyn Run) -> Option<String> {
    by_setup(&record.scenario, &other.scenario, run.about()).or_else(|| by_script(record, other, run))
}

/// Describes a difference in the initial setup.
pub(super) fn by_setup(one: &Scenario, other: &Scenario, about: &About) -> Option<String> {
    if one.title != other.title {
        return Some(clipped(language::of_document(&one.title)));
    }
    if one.protocol != other.protocol {
        return Some(clipped(about.title));
    }
    let seed = (one.seed != other.seed).then(|| say!("seed {seed}", seed = one.seed));
    let params = about.params.iter().filter_map(|param| {
        let [mine, theirs] = [one, other].map(|scenario| parameter::value(param, scenario));
        (mine != theirs)
            .then(|| text_apart(param, one, other).unwrap_or_else(|| parameter::named(param, &mine)))
    });
    let added = one.flaws.difference(&other.flaws).map(|flaw| say!("with the flaw {flaw}", flaw));
    let missing = other.flaws.difference(&one.flaws).map(|flaw| say!("without the flaw {flaw}", flaw));
    let (mine, theirs) = (&one.extension, &other.extension);
    let extension = [load_apart(mine, theirs), rule_apart(mine, theirs)].into_iter().flatten();
    let parts: Vec<String> =
        seed.into_iter().chain(params).chain(added).chain(missing).chain(extension).collect();
    (!parts.is_empty()).then(|| clipped(&parts.join(", ")))
}

/// Describes a difference in the total rate, or else in the retry budget.
fn load_apart(one: &Extension, other: &Extension) -> Option<String> {
    let rate = |of: &Extension| format::rate_text(of.load.iter().map(|users| users.rate.per_second()).sum());
    let budget = |of: &Extension| of.load.iter().find_map(|users| users.retry_budget_ppm);
    if rate(one) != rate(other) {
        return Some(if one.load.is_empty() { say!("without a load").to_owned() } else { rate(one) });
    }
    (budget(one) != budget(other)).then(|| match budget(one) {
        Some(ppm) => say!("retry budget {share}", share = format::percent(ppm)),
        None => say!("no retry budget").to_owned(),
    })
}

/// Describes the first fault rule that only one of them has.
fn rule_apart(one: &Extension, other: &Extension) -> Option<String> {
    let only = |has: &Extension, lacks: &Extension| {
        has.faults.iter().find(|rule| !lacks.faults.contains(rule)).map(fault_rules::sentence)
    };
    only(one, other).or_else(|| only(other, one).map(|what| say!("without: {what}", what)))
}

/// Describes the part of a script that only this scenario has.
fn text_apart(param: &Param, one: &Scenario, other: &Scenario) -> Option<String> {
    let [mine, theirs] = [one, other]
        .map(|scenario| code::text(scenario).filter(|_| code::param(scenario) == Some(param.name)));
    let (mine, theirs) = mine.zip(theirs)?;
    let name = CONTROLS.get().ok().and_then(|controls| (controls.name_of_edit)(&mine, &theirs));
    Some(name.unwrap_or_else(|| say!("edited script").to_owned()))
}

/// Names an edit after its line if it is small, and otherwise after the functions that it changed.
pub(crate) fn name_of_edit(mine: &str, theirs: &str) -> Option<String> {
    let functions = || {
        let names = code::changed_functions(mine, theirs).join(", ");
        (!names.is_empty()).then(|| say!("edited {names}", names))
    };
    let removed = || code::set_apart(theirs, mine).map(|what| say!("without: {what}", what));
    code::set_apart(mine, theirs).or_else(functions).or_else(removed)
}

/// Describes a difference in the fault schedules: the first intervention that only one of them has.
fn by_script(record: &RunRecord, other: &RunRecord, run: &dyn Run) -> Option<String> {
    let (mine, theirs) = (record.scheduled(), other.scheduled());
    let shared = mine.iter().zip(&theirs).take_while(|(one, other)| one == other).count();
    let (mine, theirs) = (&mine[shared..], &theirs[shared..]);
    let lacks = |script: &[Scheduled], line: &Scheduled| !script.iter().any(|other| other.what == line.what);
    if let Some(line) = mine.iter().find(|line| lacks(theirs, line)) {
        return Some(clipped(&done(&line.what, run)));
    }
    if let Some(line) = theirs.iter().find(|line| lacks(mine, line)) {
        return Some(clipped(&say!("without: {what}", what = done(&line.what, run))));
    }
    // Both have the same interventions, at different times.
    mine.first().map(|line| clipped(&say!("{what}, {time}", what = done(&line.what, run), time = line.at)))
}

/// An intervention as a name: `n1 crashes`.
fn done(what: &Intervention, run: &dyn Run) -> String {
    match what {
        Intervention::SetWall(_, cuts) => say!("wall {groups}", groups = groups::words(cuts, run.topology())),
        other => intervention_text::told(other, run, false).trim_end_matches('.').to_owned(),
    }
}

fn clipped(name: &str) -> String {
    if name.chars().count() <= LONGEST_NAME {
        return name.to_owned();
    }
    let head: String = name.chars().take(LONGEST_NAME - 1).collect();
    [head.trim_end_matches([' ', ',']), "…"].concat()
}

/// Names for two compared runs: branches use their own names, other runs are named after what distinguishes them.
pub fn side_by_side(first: &Session, second: &Session) -> [String; 2] {
    let branches = [first, second].map(|session| session.branch().name.clone());
    if first.scenario().is_same_experiment(second.scenario()) && branches[0] != branches[1] {
        return branches;
    }
    let design_of = |session: &Session| (LAB.get().ok()?.design)(session.scenario());
    if let (Some(one), Some(other)) = (design_of(first), design_of(second))
        && one != other
    {
        return [one, other];
    }
    let apart = |one: &Session, other: &Session| set_apart(one.record(), other.record(), one.run());
    match (apart(first, second), apart(second, first)) {
        (Some(one), Some(other)) if one != other => [one, other],
        _ => [say!("the first run"), say!("the second run")].map(str::to_owned),
    }
}

/// An unused name, with a number appended if necessary.
pub(super) fn numbered(wanted: &str, taken: &[String]) -> String {
    let with_number = (2..).map(|number: u32| [wanted, " ", &number.to_string()].concat());
    let mut names = std::iter::once(wanted.to_owned()).chain(with_number);
    names.find(|name| !taken.contains(name)).expect("there are more numbers than branches")
}
