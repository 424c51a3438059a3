//! Single claims about a run at its cursor, from before there was a `summary`.

use std::collections::BTreeSet;

use netsplit_scenarios::measure::answered_and_failed;
use netsplit_sim::describe::Violation;
use netsplit_sim::history::{Moment, OpRow, Outcome};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::format;
use crate::stage::wall;
use crate::summary::properties::explanation;
use crate::summary::{Finding, assumptions};

/// One claim.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `summary::Summary` and its findings")]
pub struct Chip {
    /// The status of the claim.
    pub mood: Mood,
    /// The text of the claim.
    pub text: String,
    /// The moment that the claim refers to. A click seeks to it.
    pub moment: Option<Moment>,
    /// An extra sentence, such as what the property means or which rule is broken on purpose. May be empty.
    pub meaning: String,
    /// Whether the claim is about what clients observed, which the history shows.
    pub history: bool,
}

/// The status of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[deprecated(note = "use `summary::Summary` and its findings")]
pub enum Mood {
    /// Nothing wrong so far.
    Good,
    /// Something is broken.
    Bad,
    /// A response is missing.
    Waiting,
    /// A caveat that applies to all claims.
    Note,
}

/// All claims at the cursor, with caveats last. `flaws` are the names of the enabled flaws.
#[deprecated(note = "the page and the terminal show the summary of a run instead")]
pub fn chips<'a>(run: &dyn Run, flaws: impl IntoIterator<Item = &'a str>) -> Vec<Chip> {
    chips_with(run, flaws, Vec::new())
}

/// All claims, including those about the client history in `judged`, which also count its operations.
#[deprecated(note = "the page and the terminal show the summary of a run instead")]
pub fn chips_with<'a>(
    run: &dyn Run,
    flaws: impl IntoIterator<Item = &'a str>,
    judged: Vec<Chip>,
) -> Vec<Chip> {
    let mut chips = safety(run);
    let counted = !judged.is_empty();
    chips.extend(judged);
    chips.extend(operations(run, counted));
    let faults = [assumptions::drift(run), assumptions::forged(run), assumptions::outside_model(run)];
    let caveats = assumptions::modified(run, flaws).into_iter().chain(assumptions::lost_disks(run));
    chips.extend(caveats.chain(faults.into_iter().flatten()).map(caveat));
    chips
}

fn caveat(Finding { title, detail, moment, .. }: Finding) -> Chip {
    Chip { mood: Mood::Note, text: title, moment, meaning: detail + ".", history: false }
}

/// A claim that no safety property is violated, or else the first violation found of each violated property.
fn safety(run: &dyn Run) -> Vec<Chip> {
    let mut seen = BTreeSet::new();
    let first = run.violations().iter().filter(|(_, found)| seen.insert(found.property));
    let broken: Vec<Chip> = first.map(|(moment, found)| broken(run, *moment, found)).collect();
    if broken.is_empty() { none_broken(run).into_iter().collect() } else { broken }
}

fn none_broken(run: &dyn Run) -> Option<Chip> {
    let headline: Vec<_> = run.about().properties.iter().filter(|property| property.headline).collect();
    let title = run.about().title;
    let count = format::grouped(run.step().0);
    let what = match headline.len() {
        0 => return None,
        1 => say!(
            "“{property}” not violated in {count, plural, one {# event} other {# events}}",
            property = headline[0].title,
            count
        ),
        many if headline
            .iter()
            .any(|it| it.name.starts_with("finally-") || it.name.starts_with("eventually-")) =>
        {
            say!(
                "{title}: {many} properties, none violated in {count, plural, one {# event} other {# events}}",
                title,
                many,
                count
            )
        }
        many => say!(
            "{title}: {many} safety properties, none violated in {count, plural, one {# event} other {# events}}",
            title,
            many,
            count
        ),
    };
    let names: Vec<String> = headline.iter().map(|property| property.title.to_owned()).collect();
    let meaning = format!("{}.", format::joined(&names));
    Some(Chip { mood: Mood::Good, text: what, moment: None, meaning, history: false })
}

fn broken(run: &dyn Run, moment: Moment, found: &Violation) -> Chip {
    let property = run.about().properties.get(usize::from(found.property));
    let title = property.map_or(say!("A property"), |property| property.title);
    let (at, note) = (moment.time, run.about().sentence(&found.note));
    let text = match explanation(title, &note) {
        Some(how) => say!("“{title}” violated at {at}: {how}", title, at, how = how.trim_end_matches('.')),
        None => say!("“{title}” violated at {at}", title, at),
    };
    Chip {
        mood: Mood::Bad,
        text,
        moment: Some(moment),
        meaning: property.map_or_else(String::new, |property| property.meaning.to_owned()),
        history: false,
    }
}

/// The status of client operations: one claim each for the first few that have waited long, and the totals.
fn operations(run: &dyn Run, counted: bool) -> Vec<Chip> {
    const MOST: usize = 2;
    let rows = run.history();
    let patience = patience(run);
    // Some of a load's many requests are always slow, so none of them gets a claim.
    let long = |row: &&OpRow| {
        row.returned_by(run.step()).is_none()
            && run.now().since(row.invoked.time) >= patience
            && run.extension().users(row.client).is_none()
    };
    let mut waiting: Vec<Chip> =
        rows.iter().filter(long).take(MOST).map(|row| self::waiting(run, row)).collect();
    let overdue = !waiting.is_empty();
    if !counted {
        waiting.extend(match request_counts(run) {
            Some(counts) => total_of_requests(counts, overdue),
            None => total(run, rows, overdue),
        });
    }
    waiting
}

/// The numbers of answered and failed requests, if the history cannot tell them: it has evicted operations, or a
/// load will make it do so.
pub(super) fn request_counts(run: &dyn Run) -> Option<(u64, u64)> {
    (!run.extension().load.is_empty() || run.early_history().is_some()).then(|| answered_and_failed(run))
}

fn total_of_requests((answered, failed): (u64, u64), overdue: bool) -> Option<Chip> {
    (answered + failed > 0).then(|| Chip {
        mood: if overdue || failed > 0 { Mood::Waiting } else { Mood::Good },
        text: say!(
            "{answered} answered, {failed} failed",
            answered = format::grouped(answered),
            failed = format::grouped(failed)
        ),
        moment: None,
        meaning: say!("Operations that clients have requested so far.").to_owned(),
        history: false,
    })
}

/// How long an operation may wait before it gets its own claim: a few round trips. Shorter waits are normal.
fn patience(run: &dyn Run) -> SimDuration {
    const WAYS: u64 = 8;
    let link = wall::links(run.topology()).next();
    let way = link.map_or(SimDuration::ZERO, |link| run.link_model(link).delay.median());
    SimDuration(way.0.saturating_mul(WAYS))
}

fn waiting(run: &dyn Run, row: &OpRow) -> Chip {
    let age = format::duration(run.now().since(row.invoked.time));
    let what = format::function(row.operation.function);
    Chip {
        mood: Mood::Waiting,
        text: say!("{client}'s {what}: no answer yet, {age}", client = row.client, what, age),
        moment: Some(row.invoked),
        meaning: say!(
            "{operation} invoked at {time}.",
            operation = format::operation(&row.operation),
            time = row.invoked.time
        ),
        history: false,
    }
}

fn total(run: &dyn Run, rows: &[OpRow], overdue: bool) -> Option<Chip> {
    if rows.is_empty() {
        return None;
    }
    let outcomes = rows.iter().map(|row| row.returned_by(run.step()).map(|(_, outcome)| outcome));
    let (mut answered, mut given_up) = (0, 0);
    for outcome in outcomes.flatten() {
        *if outcome == Outcome::Info { &mut given_up } else { &mut answered } += 1;
    }
    let unanswered = rows.len() - answered;
    let text = if unanswered == 0 {
        say!("{answered} answered, 0 unanswered", answered)
    } else {
        say!(
            "{answered} answered, {unanswered} unanswered (may or may not have happened)",
            answered,
            unanswered
        )
    };
    Some(Chip {
        mood: if overdue || given_up > 0 { Mood::Waiting } else { Mood::Good },
        text,
        moment: None,
        meaning: say!("Operations that clients have requested so far.").to_owned(),
        history: false,
    })
}
