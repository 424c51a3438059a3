//! "Why?" and "why not?" at the cursor: the questions available for a selection, and their answers.

use netsplit_sim::describe::{Ask, Question, Sentence, Subject};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::panels::inspector::Selection;

use super::{Cause, faults, why};

/// The subject of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhySubject {
    /// Why an event happened.
    Event(Step),
    /// Why something has not happened.
    Absence(Ask),
}

/// A question that the user can choose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The question as a complete sentence.
    pub label: String,
    /// The subject of the question.
    pub asked: WhySubject,
}

/// An answer. It is valid for the cursor position at which it was asked, and does not change when the cursor moves.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct WhyAnswer {
    /// The question.
    pub title: String,
    /// The cursor position at which the question was asked.
    pub at: Moment,
    /// For an event, its causes back to the root.
    pub chain: Vec<Cause>,
    /// Why the chain ends there; empty without a chain.
    pub root: &'static str,
    /// The answer to a question or, for an event, the faults that could have influenced it.
    pub sentences: Vec<Sentence>,
}

/// The questions available for the selection, or for the whole run.
pub fn offered(run: &dyn Run, selection: Option<Selection>) -> Vec<Offer> {
    let _names = run.use_names();
    match selection {
        None => {
            let system = absences(run.questions(Subject::System));
            system
                .chain(run.topology().clients().flat_map(|id| absences(run.questions(Subject::Node(id)))))
                .collect()
        }
        Some(Selection::Node(id)) => {
            last_event(run, id).into_iter().chain(absences(run.questions(Subject::Node(id)))).collect()
        }
        Some(Selection::Message(id)) => {
            let mut flights = Vec::new();
            run.flights(&mut flights);
            let flight = flights.into_iter().find(|flight| flight.id == id);
            let asked = flight
                .map(|flight| WhySubject::Event(flight.cause))
                .filter(|asked| *asked != WhySubject::Event(Step(0)));
            asked
                .map(|asked| Offer { label: say!("Why was it sent?").to_owned(), asked })
                .into_iter()
                .collect()
        }
        Some(Selection::Event(step)) => {
            vec![Offer { label: say!("Why did it happen?").to_owned(), asked: WhySubject::Event(step) }]
        }
        Some(Selection::Link(_) | Selection::Wall(_) | Selection::Operation(_)) => Vec::new(),
    }
}

fn absences(questions: Vec<Question>) -> impl Iterator<Item = Offer> {
    questions
        .into_iter()
        .map(|question| Offer { label: question.label, asked: WhySubject::Absence(question.ask) })
}

/// A question about a participant's latest event.
fn last_event(run: &dyn Run, id: NodeId) -> Option<Offer> {
    let step = run.changed_at(id);
    run.event(step)?;
    Some(Offer { label: say!("What led to {id}'s last action?", id), asked: WhySubject::Event(step) })
}

/// The answer at the cursor; `None` if the event is not known or was evicted.
pub fn told(run: &dyn Run, offer: &Offer) -> Option<WhyAnswer> {
    let _names = run.use_names();
    let at = Moment { step: run.step(), time: run.now() };
    match offer.asked {
        WhySubject::Event(step) => {
            let why = why(run, step)?;
            let title = say!("Why, at {time}?", time = run.event(step)?.time);
            let sentences = faults::before(run, step);
            Some(WhyAnswer { title, at, chain: why.chain, root: why.root, sentences })
        }
        WhySubject::Absence(ask) => {
            let sentences = run.answer(ask).sentences;
            Some(WhyAnswer { title: offer.label.clone(), at, sentences, ..WhyAnswer::default() })
        }
    }
}

impl WhyAnswer {
    /// The text for the live region: the question and the most important sentence of the answer.
    pub fn in_short(&self) -> String {
        // The first sentence about a timer says when it was started, the second what it missed.
        let missed = self.chain.first().and_then(|event| event.missed.get(1));
        let reason = self.sentences.first().filter(|_| self.chain.is_empty());
        let answer = match (missed.or(reason), self.chain.get(1)) {
            (Some(sentence), _) => sentence.text(),
            (None, Some(cause)) => cause.text.clone(),
            (None, None) => self.root.to_owned(),
        };
        format!("{} {answer}", self.title)
    }
}
