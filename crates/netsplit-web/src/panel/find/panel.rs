//! The panel *Find a run*: the choices, the progress of the search, and the explanation of what it has found.

use std::rc::Rc;

use netsplit_explore::find::exhaustive::GivenBounds;
use netsplit_explore::find::{FindError, Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_view::format;
use netsplit_words::say;
use yew::prelude::{
    Callback, Html, MouseEvent, component, html, use_effect_with, use_force_update, use_memo, use_state,
};

use super::bounds::Offered;
use super::{SharedJob, form, use_driver};
use crate::browser;
use crate::panel::{DetailsProps, explanation};
use crate::state::search::Searches;
use crate::state::search::automatic::default_options;
use crate::state::search::job::{Job, Status};
use crate::state::search::runs::Runs;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

/// The search ends after this many runs, unless the user cancels it earlier.
const MOST_RUNS: u64 = 100_000;

/// The panel. Its choices belong to one protocol.
pub(crate) fn find(props: &DetailsProps) -> Html {
    let protocol = props.app.read(|model| model.session().scenario().protocol.clone());
    html! { <FindPanel key={protocol} ..props.clone() /> }
}

#[component]
fn FindPanel(props: &DetailsProps) -> Html {
    let app = &props.app;
    let subject = Rc::new(app.read(|model| model.session().search_subject()));
    let defaults = use_memo(Rc::clone(&subject), |subject| Search::new(subject, &Options::default()));
    let latest = app.kept::<Searches>().manual.borrow().clone();
    let chosen = use_state(|| last_choices(latest.as_ref(), &subject));
    let options = applicable(app, &subject, (*defaults).as_ref().ok(), &chosen);
    let offered =
        *use_memo((Rc::clone(&subject), options.clone()), |(subject, options)| Offered::of(subject, options));
    let chosen_bounds = use_state(|| latest.as_ref().and_then(|job| job.0.borrow().bounds()));
    let bounds = chosen_bounds.zip(offered).map(|(bounds, offered)| bounds.within(offered.allowed));
    let job = latest.filter(|job| {
        let job = job.0.borrow();
        *job.subject() == subject && *job.options() == options && job.bounds() == bounds
    });
    use_driver(app, job.clone());
    let redraw = use_force_update();
    let found = app.read(|model| model.session().found().cloned());
    use_effect_with(found.clone(), |_| browser::bring_into_view(explanation::FOUND_ID));

    let defaults = match &*defaults {
        Ok(defaults) => defaults,
        Err(error) => return html! { <p role="alert">{ sentence_of(error) }</p> },
    };
    let redraw = Callback::from(move |()| redraw.force_update());
    let choose = Callback::from(move |options: Options| chosen.set(options));
    let choose_bounds = Callback::from(move |bounds| chosen_bounds.set(bounds));
    let actions =
        Actions { app: app.clone(), subject, options: options.clone(), bounds, job: job.clone(), redraw };
    let job = job.as_ref().map(|job| job.0.borrow());
    let status = job.as_deref().map(Job::status);
    let is_elsewhere = matches!(status, Some(Status::Found(run)) if found.as_ref() != Some(run));
    html! {
        <div class="find">
            { form::fields(defaults, &options, &choose) }
            { for offered.map(|offered| offered.fields(bounds, &choose_bounds)) }
            <p class="find-tools">
                { actions.main_button(status) }
                if is_elsewhere { { actions.button(say!("Show the found run"), Job::request) } }
            </p>
            { status.map_or_else(|| introduction(bounds.is_some()), progress) }
            <p role="status">{ job.as_deref().and_then(result).unwrap_or_default() }</p>
            { app.read(|model| explanation::found(app, model, true)) }
        </div>
    }
}

/// The choices of the latest search, if it was for the same protocol.
fn last_choices(latest: Option<&SharedJob>, subject: &RunRecord) -> Options {
    let job = latest.map(|job| job.0.borrow());
    let job = job.filter(|job| job.subject().scenario.protocol == subject.scenario.protocol);
    job.map(|job| job.options().clone()).unwrap_or_default()
}

/// The choices within the page's locks, without a goal that this scenario no longer offers.
fn applicable(app: &AppHandle, subject: &RunRecord, defaults: Option<&Search>, chosen: &Options) -> Options {
    let offers = defaults.map(Search::offers).unwrap_or_default();
    let mut options = app.read(|model| default_options(model, subject));
    options.want = chosen.want.clone().filter(|want| offers.iter().any(|offer| offer.name == *want));
    options.with.clone_from(&chosen.with);
    options
}

/// What the buttons act on.
#[derive(Clone)]
struct Actions {
    app: AppHandle,
    subject: Rc<RunRecord>,
    options: Options,
    bounds: Option<GivenBounds>,
    /// The search for these choices, once it has been started.
    job: Option<SharedJob>,
    redraw: Callback<()>,
}

impl Actions {
    /// One button changes its meaning, so that it keeps the focus.
    fn main_button(&self, status: Option<Status<'_>>) -> Html {
        let go_on = |job: &mut Job| {
            job.resume();
            job.request();
        };
        match status {
            None => self.button(say!("Search"), Job::request),
            Some(Status::Searching(_) | Status::Enumerating(_) | Status::Shrinking) => {
                self.button(say!("Cancel"), Job::cancel)
            }
            Some(Status::Cancelled(_) | Status::Paused(_)) => self.button(say!("Keep searching"), go_on),
            Some(Status::Found(_)) if self.bounds.is_none() => self.button(say!("Show me another"), go_on),
            Some(Status::Found(_) | Status::Enumerated(_) | Status::Exhausted(_) | Status::Failed(_)) => {
                Html::default()
            }
        }
    }

    fn button(&self, words: &'static str, change: fn(&mut Job)) -> Html {
        let actions = self.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            let job = actions.job.clone().unwrap_or_else(|| actions.start());
            change(&mut job.0.borrow_mut());
            job.deliver(&actions.app);
            actions.redraw.emit(());
        });
        button(ButtonStyle::Framed, words, onclick)
    }

    fn start(&self) -> SharedJob {
        let (subject, options) = (Rc::clone(&self.subject), self.options.clone());
        let job = SharedJob::new(match self.bounds {
            Some(bounds) => Job::exhaustive(subject, options, bounds),
            None => Job::new(subject, options, MOST_RUNS),
        });
        *self.app.kept::<Searches>().manual.borrow_mut() = Some(job.clone());
        job
    }
}

fn introduction(is_exhaustive: bool) -> Html {
    let words = if is_exhaustive {
        say!(
            "Messages arrive in every order, or never. Each of the events above happens at most that often, at any server and any moment."
        )
    } else {
        say!(
            "A verdict is about one run. The search tries many, each with its own seed and faults. It shrinks the \
         first one that it finds to the faults that matter, and opens it as a branch."
        )
    };
    html! { <p class="soft">{ words }</p> }
}

fn progress(status: Status<'_>) -> Html {
    let label = say!("Progress of the search");
    match status {
        Status::Searching(runs) => {
            let (done, all) = (runs.results().runs().to_string(), runs.results().planned().to_string());
            html! { <p class="find-progress"><progress max={all} value={done} aria-label={label} />{ pace(runs) }</p> }
        }
        Status::Shrinking => {
            html! { <p class="find-progress">{ say!("Shrinking the run that was found…") }</p> }
        }
        Status::Enumerating(all) => {
            html! { <p class="find-progress"><progress aria-label={label} />{ all.progress() }</p> }
        }
        _ => Html::default(),
    }
}

fn pace(runs: &Runs) -> String {
    let [done, all, rate] =
        [runs.results().runs(), runs.results().planned(), runs.rate()].map(format::grouped);
    say!("{done} of {all} runs, {rate} a second", done, all, rate)
}

/// The result of a search that has stopped without a run to show.
fn result(job: &Job) -> Option<String> {
    match job.status() {
        Status::Cancelled(runs) | Status::Exhausted(runs) if job.has_found() => {
            let count = format::grouped(runs.results().runs());
            Some(say!("No further one was found in {count, plural, one {# run} other {# runs}}.", count))
        }
        Status::Cancelled(runs) | Status::Exhausted(runs) => Some(runs.results().summary()),
        Status::Failed(error) => Some(sentence_of(error)),
        Status::Paused(all) => Some(all.summary()),
        Status::Enumerated(summary) => Some(summary.to_owned()),
        Status::Searching(_) | Status::Enumerating(_) | Status::Shrinking | Status::Found(_) => None,
    }
}

fn sentence_of(error: &FindError) -> String {
    say!("{error}.", error = format::capital(&error.to_string()))
}
