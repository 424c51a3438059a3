//! Why something has happened in a run: two to five sentences, beside a diagram of the few messages that prove them.
//!
//! | step | module |
//! |---|---|
//! | the run, with a cursor of its own and a [tape](crate::tape) | `case` |
//! | a sentence, and what is drawn for it | `scene` |
//! | the way to a decision, with all the answers that it has counted | `proof` |
//! | messages that did not arrive, and faults | `obstacles`, with `walls` for their names |
//! | whom a client or a server can reach | `sides` |
//! | who has held a written value | `copies` |
//! | the scenes of each subject | `requests` with `setbacks`, `discards`, `anomalies`, `properties` |
//! | why no leader was there, and who has lied | `elections`, `lies` |
//! | those of a script's property | `scripts` and `deadlines`, with `fields`, `attempts` and `timers` |
//! | the [causes](netsplit_scenarios::causes) that replays have found, in words | `blame` |
//! | the labels and the boxes | `states`, with `sources` |
//! | from scenes to the story of a [diagram](crate::diagram) | `figure`, with `lanes` |
//!
//! It knows no protocol. What the messages alone do not show, a protocol states as
//! [`Evidence`](netsplit_sim::describe::evidence::Evidence).

mod anomalies;
mod attempts;
mod blame;
mod case;
mod copies;
mod deadlines;
mod discards;
mod elections;
mod fields;
mod figure;
mod lanes;
mod lies;
mod losses;
mod obstacles;
mod proof;
mod properties;
mod requests;
mod scene;
mod scripts;
mod setbacks;
mod sides;
mod sources;
mod states;
mod subjects;
mod timers;
mod walls;

use std::cell::Cell;
use std::fmt;
use std::future::poll_fn;
use std::rc::Rc;

use netsplit_scenarios::causes::{Failure, Origin, Request, Source, Suspect, diagnose, suspects};
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::pausing;
use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::offers::has_handover;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::notation::{self, Names};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{MessageId, Step};
use netsplit_sim::run::{Run, Stopped};
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::diagram::Story;
use crate::tape::Hindrance;
use case::{Case, OTHER_SUBJECTS, OtherSubjects};
use obstacles::latest;
pub use subjects::{subject_of, usual_subject};

/// The answer to "Why?".
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// `Why c1 read A`.
    pub title: String,
    /// The sentences, in order. The last states the result.
    pub sentences: Vec<Sentence>,
    /// The diagram, which has the sentences too. That of a service map has no lanes.
    pub story: Story,
    /// What has gone wrong, if anything has.
    pub failure: Option<Failure>,
    /// The faults and flaws that the failure needs, which the sentences name. `None` unless replays have checked that.
    pub causes: Option<Vec<Origin>>,
    /// What happens without one of them.
    pub what_if: Option<WhatIf>,
    /// What else the replays have shown, or have not checked.
    pub remarks: Vec<String>,
}

/// The run without one cause.
#[derive(Clone, Debug, PartialEq)]
pub struct WhatIf {
    /// `Without the wall, c2 reads C.`
    pub text: String,
    /// That cause.
    pub cause: Suspect,
    /// That run.
    pub record: Box<RunRecord>,
    /// A time at which both runs show their results.
    pub at: SimTime,
}

/// One numbered step of an explanation.
#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    /// Its words.
    pub text: String,
    /// The time of the first thing that it tells.
    pub begins: SimTime,
    /// When all of it is true.
    pub moment: Moment,
    /// The messages that it says have not been handled.
    pub stopped: Vec<StoppedMessage>,
    /// The entries of the fault schedule that it names.
    pub faults: Vec<usize>,
}

/// A message that a sentence says has not been handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoppedMessage {
    /// The message.
    pub id: MessageId,
    /// The reason that the sentence gives.
    pub hindrance: Hindrance,
}

/// Why there is no explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unexplained {
    /// The subject has not happened.
    Nothing,
    /// The run could not be replayed.
    Stopped(Stopped),
}

impl fmt::Display for Unexplained {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nothing => out.write_str(say!("there is nothing to explain up to this moment")),
            Self::Stopped(stopped) => stopped.fmt(out),
        }
    }
}

impl std::error::Error for Unexplained {}

impl From<Stopped> for Unexplained {
    fn from(stopped: Stopped) -> Self {
        Self::Stopped(stopped)
    }
}

/// What is to be explained.
struct Question<'a> {
    scenario: &'a Scenario,
    /// The sequence that the scenario was played from.
    text: Option<&'a dyn Source>,
    subject: &'a Subject,
    end: Step,
    others: Option<&'a OtherSubjects>,
}

/// The share of the work that is done, from zero to one.
pub type Progress = Rc<Cell<f64>>;

/// The share of it that is done before the replays begin.
const BEFORE_REPLAYS: f64 = 0.2;

impl Explanation {
    /// Explains what has happened in a run of a scenario up to a step. This replays it, which can take seconds.
    pub fn of(run: &dyn Run, scenario: &Scenario, subject: &Subject, end: Step) -> Result<Self, Unexplained> {
        let draft = Draft::of_scenario(scenario);
        let text = draft.as_ref().map(|draft| draft as &dyn Source);
        let question = Question { scenario, text, subject, end, others: Some(&OTHER_SUBJECTS) };
        pausing::finish(Self::in_names(run.fork(), question, Progress::default()))
    }

    /// The same for a request or a lost write of a sequence only, which takes less code.
    pub(crate) fn of_request(run: &dyn Run, draft: &Draft, subject: &Subject) -> Result<Self, Unexplained> {
        let scenario = &draft.played().record.scenario;
        let question = Question { scenario, text: Some(draft), subject, end: run.step(), others: None };
        pausing::finish(Self::in_names(run.fork(), question, Progress::default()))
    }

    /// The same as [`of`](Self::of) in small pieces, for the page. It never plays a text again.
    pub async fn with_pauses(
        run: Box<dyn Run>,
        scenario: Scenario,
        subject: Subject,
        end: Step,
        progress: Progress,
    ) -> Result<Self, Unexplained> {
        let others = Some(&OTHER_SUBJECTS);
        Self::in_names(
            run,
            Question { scenario: &scenario, text: None, subject: &subject, end, others },
            progress,
        )
        .await
    }

    async fn in_names(
        run: Box<dyn Run>,
        question: Question<'_>,
        progress: Progress,
    ) -> Result<Self, Unexplained> {
        // A script's fields and messages have numbers, and so must all that is said about them.
        let quotes_script = code::is_script(&*run) && matches!(question.subject, Subject::Property(_));
        let names = run.names().cloned().or_else(|| quotes_script.then(Names::default));
        let mut work = Box::pin(Self::work_out(run.fork(), question, progress));
        poll_fn(|context| {
            let _names = run.use_names();
            notation::with(names.as_ref(), || work.as_mut().poll(context))
        })
        .await
    }

    /// The lines that follow the sentences.
    pub fn afterword(&self) -> impl Iterator<Item = &String> {
        self.what_if.iter().map(|it| &it.text).chain(&self.remarks)
    }

    async fn work_out(
        run: Box<dyn Run>,
        question: Question<'_>,
        progress: Progress,
    ) -> Result<Self, Unexplained> {
        let Question { scenario, text, subject, end, others } = question;
        let mut case = Case::open(run, end, Rc::clone(&progress)).await?;
        let run = case.run.fork();
        let mut outline = case.outline(subject, others).await?;

        let Some(failure) = case.failure.clone() else {
            if matches!(subject, Subject::State(_)) {
                case.name_causes(&mut outline, scenario, &latest(suspects(&*run, scenario, end)));
            }
            return case.draw(outline).await;
        };
        if text.is_none() && has_supplied_elections(&*run) {
            return case.draw(outline).await;
        }
        // If nothing is drawn, a reader still sees walls and crashes, but not what a line withholds.
        let names_none = outline.scenes.iter().all(|scene| scene.named.is_empty());
        let is_drawn = |fault: &Suspect| {
            outline.names(&*run, fault)
                || names_none && text.is_some() && !matches!(fault.origin, Origin::Line(_))
        };
        let advance = |share| progress.set(BEFORE_REPLAYS + (1.0 - BEFORE_REPLAYS) * share);
        let diagnosis =
            match diagnose(&*run, scenario, text, &failure, others.map(|it| it.checker), &is_drawn, &advance)
                .await
            {
                Ok(diagnosis) => diagnosis,
                Err(why) => {
                    let possible = suspects(&*run, scenario, failure.moment(&*run).step);
                    case.name_causes(&mut outline, scenario, &latest(possible));
                    let remarks = vec![blame::unchecked(why).to_owned()];
                    return Ok(Self { remarks, ..case.draw(outline).await? });
                }
            };
        // Without any fault, a request that is still open might not be answered by now either, and one that has reached
        // no server might be refused. Neither shows that the faults are harmless.
        let is_open = |request: Request| {
            request
                .find(&*run)
                .is_some_and(|row| row.returned_by(end).is_none() || case.has_reached_nobody(row))
        };
        if diagnosis.causes.is_empty() && matches!(failure, Failure::Unserved(request) if is_open(request)) {
            return case.draw(outline).await;
        }
        if !diagnosis.harmless.is_empty() {
            case = Case::open(run.fork(), end, progress).await?;
            case.harmless = blame::harmless_entries(&diagnosis);
            outline = case.outline(subject, others).await?;
        }
        case.name_causes(&mut outline, scenario, &diagnosis.causes);
        // For a script, the way from the causes to the failure is still a guess.
        outline.is_partial &= diagnosis.causes.is_empty() || code::is_script(&*run);
        let remarks = blame::remarks(&*run, scenario, &diagnosis);
        let what_if = case.what_if(&*run, scenario, &diagnosis, &failure);
        Ok(Self {
            causes: Some(diagnosis.causes.into_iter().map(origin).collect()),
            what_if,
            remarks,
            ..case.draw(outline).await?
        })
    }
}

/// A document has no lines, so what a line has withheld is named by its first entry there.
fn origin(cause: Suspect) -> Origin {
    match (cause.origin, cause.entries.first()) {
        (Origin::Line(_), Some(entry)) => Origin::Entry(*entry),
        (origin, _) => origin,
    }
}

/// After a reader's tap, the player fires the timers that a fault would make expire. A replay of the fault schedule
/// would still fire them, and so could not show what the fault has caused.
fn has_supplied_elections(run: &dyn Run) -> bool {
    run.facts().sequences().consensus.is_some()
        && run.extension().sequence.as_ref().is_some_and(|sequence| has_handover(&sequence.text))
}
