//! Whether a run may count for a lesson whose scenario is a sequence.

use netsplit_sim::intervention::Intervention;
use netsplit_words::say;

use super::allowed_changes::AllowedChanges;
use crate::document::error::OpenError;
use crate::document::run_record::{Entry, RunRecord};
use crate::sequence::{Played, on_demand};

/// Why the run does not count, apart from its parameters and flaws. `own` is the lesson's text.
pub(super) fn difference(
    own: &str,
    given: &RunRecord,
    may: &AllowedChanges,
) -> Result<Option<String>, OpenError> {
    if on_demand::is_transcript(own) {
        return Ok(changed_line(own, given.scenario.extension.sequence.as_ref().map_or("", |it| &it.text)));
    }
    let (ours, _) = on_demand::draft(own)?;
    let replayed =
        given.scenario.extension.sequence.as_ref().map(|it| on_demand::draft(&it.text)).transpose()?;
    let Some((theirs, _)) = replayed.filter(|(played, _)| is_same_run(&played.record, given)) else {
        return Ok(Some(say!("it is not the run of a sequence").to_owned()));
    };
    let servers = |played: &Played| {
        played.record.scenario.extension.sequence.as_ref().map(|it| it.names.servers.clone())
    };
    if servers(&ours) != servers(&theirs) {
        return Ok(Some(say!("its servers are not those of the lesson").to_owned()));
    }
    let kept = ours.lines.iter().zip(&theirs.lines).take_while(|(one, other)| one.text == other.text).count();
    if let Some(changed) = ours.lines.get(kept).filter(|_| !may.script()) {
        return Ok(Some(is_changed(&changed.text)));
    }
    // The actions of a script are its ordinary lines.
    let has_actions = theirs.record.scenario.extension.sequence.as_ref().is_some_and(|it| it.calls.is_some());
    let is_action = |what: &Intervention| has_actions && matches!(what, Intervention::Order(..));
    let forbidden = Vec::from_iter(
        theirs.record.script.iter().filter(|it| !is_allowed(&it.what, may) && !is_action(&it.what)),
    );
    let mut added = theirs.lines[kept..].iter();
    let first =
        added.find(|line| forbidden.iter().any(|it| (line.period[0]..=line.period[1]).contains(&it.at)));
    Ok(first.map(|line| say!("the line “{line}” is not allowed here", line = line.text)))
}

fn is_changed(line: &str) -> String {
    say!("the lesson’s line “{line}” was removed, moved or changed", line)
}

/// A student adds lines anywhere below the first one of a transcript, and keeps the given ones with their columns.
fn changed_line(own: &str, given: &str) -> Option<String> {
    let mut theirs = given.lines().map(str::trim_end).filter(|line| !says_nothing(line));
    let mut ours =
        own.lines().map(str::trim_end).filter(|line| !says_nothing(line) && !line.starts_with('"'));
    // The students' copy has no comments.
    let is_kept = |line: &str, their: &str| line.strip_prefix(their).is_some_and(says_nothing);
    let first = ours.next().filter(|first| !theirs.next().is_some_and(|their| is_kept(first, their)));
    first.or_else(|| ours.find(|line| !theirs.any(|their| is_kept(line, their)))).map(is_changed)
}

fn says_nothing(text: &str) -> bool {
    text.trim_start().chars().next().is_none_or(|first| first == '#')
}

/// The page draws its walls, and words its moments in the reader's language.
fn is_same_run(played: &RunRecord, given: &RunRecord) -> bool {
    let undrawn = given.script.iter().map(|entry| Entry { sketch: None, ..entry.clone() });
    played.scenario.is_same_experiment(&given.scenario) && undrawn.eq(played.script.iter().cloned())
}

/// Even an election fires a timer and withholds messages.
fn is_allowed(what: &Intervention, may: &AllowedChanges) -> bool {
    matches!(what, Intervention::FireTimer(..) | Intervention::Drop(_) | Intervention::Retime(..))
        || may.does(what)
}
