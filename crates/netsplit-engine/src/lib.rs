//! The engine of an article: one module that plays and draws all its figures, in a hidden frame. It has no user
//! interface, so a reader downloads nothing of the page. `www/embed/figures.js` sends the requests.
//!
//! | `type` | further fields | answer |
//! |---|---|---|
//! | `open` | `text` | `figure`, if the text has a small one. Otherwise `isDrawn` says whether it has a still picture |
//! | `tap` | `text`, `width` | the figure, in which the last line moves |
//! | `why` | `text`, `width` | the explanation of that line, as `light` and `dark` |
//! | `draw` | `text`, and perhaps `width` and `height` | the still pictures for paper and for the screen |
//!
//! Any answer may be an `error` instead.
#![warn(missing_docs)]

mod pictures;

use std::cell::Cell;

use netsplit_parts::{LazyPart, Missing, lazy};
use netsplit_scenarios::sequence::{self, Draft, Picture};
use netsplit_sim::run::Run;
use netsplit_view::figure::frame::{after_tap, item_of_edit, with_switches_set};
use netsplit_view::figure::{Figure, why};
use netsplit_view::sequence::ReplayError;
use netsplit_view::sequence::anomalies::{Check, inconsistent_answers};
use serde_json::{Value, json};

type Answer = Result<Value, ReplayError>;
type ExplainRequest = fn(&str, f64, Check<'_>) -> Result<Option<Value>, ReplayError>;
type FindAnswers = fn(&Draft, &dyn Run) -> Vec<usize>;

static PICTURES: LazyPart<fn(&Draft, &Value) -> Answer> =
    lazy!(pictures in pictures: fn(&Draft, &Value) -> Answer = pictures::pictures);
static WHY: LazyPart<ExplainRequest> = lazy!(requests in why: ExplainRequest = why::explain_request);
static VIOLATIONS: LazyPart<fn(&str, f64) -> Answer> =
    lazy!(properties in violations: fn(&str, f64) -> Answer = why::explain);
static CHECKERS: LazyPart<FindAnswers> = lazy!(answers in checkers: FindAnswers = inconsistent_answers);

/// The answer to a request, or else a part that must be loaded first.
pub fn answer(request: &Value) -> Result<Value, Missing> {
    let text = request["text"].as_str().unwrap_or_default();
    let width = request["width"].as_f64().unwrap_or_default();
    sequence::needs(text)?;
    // Only the replay shows whether a figure needs the checkers. If they are missing, its result is dropped.
    let missing = Cell::new(None);
    let check = |draft: &Draft, run: &dyn Run| {
        let find = CHECKERS.get().inspect_err(|part| missing.set(Some(*part)));
        find.map_or_else(|_| Vec::new(), |find| find(draft, run))
    };
    let answer = match request["type"].as_str() {
        Some("open") => open(text, &check),
        Some("tap") => after_tap(text, width, &check),
        Some("why") => match WHY.get()?(text, width, &check).transpose() {
            Some(answer) => answer,
            None => VIOLATIONS.get()?(text, width),
        },
        Some("draw") => {
            let draw = PICTURES.get()?;
            Draft::new(text).map_err(ReplayError::from).and_then(|draft| draw(&draft, request))
        }
        _ => Err("the type of a request is open, tap, why or draw".into()),
    };
    match missing.get() {
        Some(part) => Err(part),
        None => Ok(answer.unwrap_or_else(|error| json!({ "error": error.to_string() }))),
    }
}

fn open(text: &str, check: Check<'_>) -> Answer {
    let draft = with_switches_set(Draft::new(text)?)?;
    let figure = Figure::in_article_with(&draft, check).map(|figure| {
        let mut json = figure.json();
        json["edit"] = item_of_edit(&sequence::clean(text)).into();
        json
    });
    Ok(
        json!({ "figure": figure, "isDrawn": draft.picture() == Some(Picture::Diagram) || draft.show().is_question }),
    )
}
