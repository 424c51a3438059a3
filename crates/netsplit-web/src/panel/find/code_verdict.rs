//! The verdict in the Code panel: whether the script held in many runs with faults.

use std::collections::BTreeSet;
use std::rc::Rc;

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_view::format;
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, classes, hook, html, use_effect_with, use_force_update};

use super::{SharedJob, use_driver};
use crate::browser;
use crate::state::model::Model;
use crate::state::search::Searches;
use crate::state::search::automatic;
use crate::state::search::job::{Job, Status};
use crate::state::search::runs::Runs;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// How long the code must stay unchanged before the search starts.
const QUIET_MS: u32 = 700;
/// After fewer runs, most of the lines that have not run soon will.
const RUNS_BEFORE_MARKS: u64 = 100;

/// What the search adds to the Code panel.
#[derive(Default)]
pub(crate) struct CodeVerdict {
    /// The verdict, or the button that starts the search.
    pub(crate) view: Html,
    /// The lines to mark in the editor.
    pub(crate) lines_never_run: BTreeSet<usize>,
}

/// Searches for a failure of the code in the editor, while the component is on a visible page and the search is not paused.
#[hook]
pub(crate) fn use_code_verdict(app: &AppHandle, is_paused: bool) -> CodeVerdict {
    let (subject, by_itself) =
        app.read(|model| (automatic::subject(model), automatic::starts_by_itself(model)));
    let latest = app.kept::<Searches>().automatic.borrow().clone();
    let job = latest.filter(|job| Some(job.0.borrow().subject()) == subject.as_ref());
    let redraw = use_force_update();
    let start = {
        let (app, redraw) = (app.clone(), redraw.clone());
        Callback::from(move |subject: Rc<RunRecord>| {
            start_search(&app, subject);
            redraw.force_update();
        })
    };
    use_when_quiet(subject.clone().filter(|_| by_itself && job.is_none()), start.clone());
    let is_visible = use_page_visibility();
    use_driver(app, job.clone().filter(|_| is_visible && !is_paused));
    match (job, subject) {
        (Some(job), _) => {
            let (asking, asked) = (app.clone(), job.clone());
            let show = Callback::from(move |_: MouseEvent| {
                asked.0.borrow_mut().request();
                asked.deliver(&asking);
                redraw.force_update();
            });
            app.read(|model| verdict(model, &job.0.borrow(), show))
        }
        (None, Some(_)) if by_itself => unmarked(pending(say!("The search starts when you stop typing"))),
        (None, Some(subject)) => unmarked(offer(start.reform(move |_: MouseEvent| Rc::clone(&subject)))),
        (None, None) => CodeVerdict::default(),
    }
}

/// Emits the subject once it has stayed the same for a moment.
#[hook]
fn use_when_quiet(subject: Option<Rc<RunRecord>>, start: Callback<Rc<RunRecord>>) {
    use_effect_with(subject, move |subject| {
        let timeout = subject.clone().map(|subject| Timeout::new(QUIET_MS, move || start.emit(subject)));
        move || drop(timeout)
    });
}

/// Whether the browser shows the page. The component is redrawn when that changes.
#[hook]
fn use_page_visibility() -> bool {
    let redraw = use_force_update();
    use_effect_with((), move |()| {
        let listener = browser::document().map(|document| {
            EventListener::new(&document, "visibilitychange", move |_| redraw.force_update())
        });
        move || drop(listener)
    });
    browser::document().is_some_and(|document| !document.hidden())
}

fn start_search(app: &AppHandle, subject: Rc<RunRecord>) {
    let searches = app.kept::<Searches>();
    let mut job = app.read(|model| automatic::job(model, subject));
    for earlier in [&searches.automatic, &searches.manual] {
        if let Some(earlier) = earlier.borrow().as_ref().filter(|_| !job.has_found()) {
            job.retry(&earlier.0.borrow());
        }
    }
    *searches.automatic.borrow_mut() = Some(SharedJob::new(job));
}

fn verdict(model: &Model, job: &Job, show: Callback<MouseEvent>) -> CodeVerdict {
    match job.status() {
        Status::Searching(runs) | Status::Cancelled(runs) if runs.results().runs() == 0 => {
            unmarked(pending(say!("Searching for a run that fails…")))
        }
        Status::Searching(runs) | Status::Cancelled(runs) | Status::Exhausted(runs) => held(model, runs),
        Status::Shrinking if job.is_requested() => {
            unmarked(pending(say!("Shrinking the run that was found…")))
        }
        Status::Shrinking | Status::Found(_) => unmarked(fails(show)),
        // Only *Find a run* starts an exhaustive search.
        Status::Enumerating(_) | Status::Paused(_) | Status::Enumerated(_) => CodeVerdict::default(),
        Status::Failed(error) => {
            let sentence = say!("{error}.", error = format::capital(&error.to_string()));
            unmarked(line(Html::default(), html! { <span class="code-mistake">{ sentence }</span> }))
        }
    }
}

fn unmarked(view: Html) -> CodeVerdict {
    CodeVerdict { view, lines_never_run: BTreeSet::new() }
}

/// Only the final result is in the live region, so that a screen reader does not count along.
fn line(passing: Html, result: Html) -> Html {
    html! { <p class="code-verdict"><span>{ passing }</span><span role="status">{ result }</span></p> }
}

fn chip(mood: &'static str, words: &str, title: Option<String>) -> Html {
    html! { <span class={classes!("verdict", mood)} {title}><i aria-hidden="true"></i><span>{ words }</span></span> }
}

fn offer(start: Callback<MouseEvent>) -> Html {
    line(button(ButtonStyle::Framed, say!("Test it with faults"), start), Html::default())
}

fn pending(words: &str) -> Html {
    line(chip("is-waiting", words, None), Html::default())
}

fn fails(onclick: Callback<MouseEvent>) -> Html {
    let result = html! {
        <button type="button" class="verdict is-bad" {onclick}>
            <i aria-hidden="true"></i><span>{ say!("The search found a failing run: show me") }</span>
        </button>
    };
    line(Html::default(), result)
}

fn held(model: &Model, runs: &Runs) -> CodeVerdict {
    let results = runs.results();
    let count = format::grouped(results.runs());
    let words = if runs.search().faults().is_empty() {
        say!("Held in {count, plural, one {# run} other {# runs}} without faults", count)
    } else {
        say!("Held in {count, plural, one {# run} other {# runs}} with faults", count)
    };
    let has_enough = results.is_over() || results.runs() >= RUNS_BEFORE_MARKS;
    let verdict = if let Some(doubt) = results.verdicts().sentence().filter(|_| has_enough) {
        line(Html::default(), chip("is-waiting", &doubt, None))
    } else if results.is_over() {
        line(Html::default(), chip("is-good", &words, Some(results.summary())))
    } else {
        line(chip("is-waiting", &say!("{words} so far", words), None), Html::default())
    };
    let lines_never_run = if has_enough { results.lines_never_run() } else { BTreeSet::new() };
    let view = html! { <>{ verdict }{ caveats(model, runs, &lines_never_run) }</> };
    CodeVerdict { view, lines_never_run }
}

/// A property about the first field of the script's servers.
fn sample_property(run: &dyn Run) -> Option<String> {
    let field = run.node(NodeId::server(0)).fields.first()?.name;
    Some(format!("fn always_alike(nodes) {{ nodes.all(|n| n.{field} == nodes[0].{field}) }}"))
}

/// What the runs do not show.
fn caveats(model: &Model, runs: &Runs, lines_never_run: &BTreeSet<usize>) -> Html {
    let run = model.session().run();
    let has_claim = runs.search().tolerance().consistency.is_some() && run.topology().clients > 0;
    let is_checked = has_claim || run.about().properties.iter().any(|property| property.headline);
    let undecided = runs.results().undecided();
    let lines = Vec::from_iter(lines_never_run.iter().map(ToString::to_string)).join(", ");
    html! {
        <>
            if !is_checked {
                <p class="code-warning">{ say!("This script has no property yet, so only an error can make it fail.") }</p>
                if let Some(example) = sample_property(run) {
                    <p class="code-warning">{ say!("To try one, add this line:") }{ " " }<code translate="no">{ example }</code></p>
                }
            }
            if undecided > 0 {
                <p class="code-warning">{ say!("{undecided} of them could not be judged to the end.", undecided) }</p>
            }
            if !lines.is_empty() {
                <p class="code-warning code-unrun">
                    { say!("Lines with a dotted edge never ran, so these runs say nothing about them.") }
                    <span class="unseen">{ " " }{ say!("Their numbers: {lines}", lines) }</span>
                </p>
            }
        </>
    }
}
