//! The explanation that unfolds below a figure.

use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::subject::Subject;
use serde_json::{Value, json};

use super::layout::WIDTHS;
use super::{Figure, Moving};
use crate::explanation::{Explanation, Unexplained};
use crate::picture::sequence::Sheet;
use crate::picture::{PRINT_WIDTH, Theme};
use crate::sequence::ReplayError;
use crate::sequence::anomalies::Check;

impl Figure<'_> {
    /// Why its last line has ended as it has.
    pub fn explanation(&self) -> Result<Explanation, Unexplained> {
        let subject = self.outcome().why.as_ref().ok_or(Unexplained::Nothing)?;
        Explanation::of(self.run(), &self.draft.played().record.scenario, subject, self.run().step())
    }
}

/// The answer to a browser's request: the picture in both themes, and the sentences for a screen reader.
pub fn explain(text: &str, width: f64) -> Result<Value, ReplayError> {
    Ok(answer(&Figure::of(&Draft::new(text)?, Moving::Nothing)?.explanation()?, width))
}

/// The same with less code, unless the last line has violated a property or a consistency model.
pub fn explain_request(text: &str, width: f64, check: Check<'_>) -> Result<Option<Value>, ReplayError> {
    let draft = Draft::new(text)?;
    let figure = Figure::with(&draft, Moving::Nothing, check)?;
    match figure.outcome().why.as_ref().ok_or(Unexplained::Nothing)? {
        Subject::Property(_) | Subject::Inconsistency(_) | Subject::State(_) => Ok(None),
        subject => {
            let explanation = Explanation::of_request(figure.run(), &draft, subject)?;
            Ok(Some(answer(&explanation, width)))
        }
    }
}

fn answer(explanation: &Explanation, width: f64) -> Value {
    let sheet = Sheet::of_explanation(explanation, width.clamp(WIDTHS[0], PRINT_WIDTH), None);
    let sentences =
        explanation.sentences.iter().map(|sentence| &sentence.text).chain(explanation.afterword());
    json!({
        "light": sheet.svg(Theme::Light),
        "dark": sheet.svg(Theme::Dark),
        "text": Vec::from_iter(sentences.map(String::as_str)).join(" "),
    })
}
