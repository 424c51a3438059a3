//! The answer for programs: JSON and CSV, with fixed keys and units.

use std::io::{self, Write};

use netsplit_grading::row;
use netsplit_scenarios::measure::Measure;
use netsplit_view::metrics::answers::{Operations, Phase, Question};
use serde_json::{Map, Value, json};

use super::Answer;

/// The names and values of one row, in the order of the CSV's columns.
type Row = Vec<(&'static str, Value)>;

/// One object: the row that was asked about, and beside its keys the others.
pub(super) fn json(answer: &Answer<'_>, out: &mut dyn Write) -> io::Result<()> {
    let (answers, report, question) = (&answer.answers, &answer.report, &answer.question);
    let object = |row: Row| Map::from_iter(row.into_iter().map(|(name, value)| (name.to_owned(), value)));
    let rows = Vec::from_iter(rows(answer).into_iter().map(object));
    let asked = answer.cells.iter().zip(&rows).find(|(cell, _)| *cell == question);
    let mut all = asked.map(|(_, row)| row.clone()).unwrap_or_default();
    let requirements = Vec::from_iter(answer.checked.iter().map(|(requirement, checked)| {
        json!({"require": requirement.to_string(), "met": checked.is_met(), "verdict": checked.judgement.name(), "value": number(checked.value)})
    }));
    all.extend(object(vec![
        ("seeds", report.runs().into()),
        ("until", (answer.until.0 as f64 / 1e9).into()),
        ("violated", answer.results.has_violation().into()),
        ("sentences", answers.sentences(question, report).into()),
        ("warnings", answers.warnings(report).into()),
        ("requirements", requirements.into()),
        ("link", answer.link.clone().into()),
        ("rows", rows.into()),
    ]));
    let routes =
        Vec::from_iter(answers.by_route(question).filter(|_| report.runs() == 1).map(|(name, figures)| {
            let measures = Measure::ALL.iter().filter(|measure| measure.is_of_summary());
            let values =
                measures.map(|measure| (measure.name(), number(measure.of_summary(figures.summary()))));
            object(values.chain([("route", name.into())]).collect())
        }));
    all.extend((!routes.is_empty()).then(|| ("routes".to_owned(), routes.into())));
    writeln!(out, "{:#}", Value::Object(all))
}

/// Warnings go to `err`, since no column has them.
pub(super) fn csv(answer: &Answer<'_>, out: &mut dyn Write, err: &mut dyn Write) -> io::Result<()> {
    for (index, cells) in rows(answer).iter().enumerate() {
        if index == 0 {
            row::write(&Vec::from_iter(cells.iter().map(|(name, _)| *name)), out)?;
        }
        let texts = Vec::from_iter(cells.iter().map(|(_, value)| match value {
            Value::Null => String::new(),
            Value::String(text) => text.clone(),
            number => number.to_string(),
        }));
        row::write(&Vec::from_iter(texts.iter().map(String::as_str)), out)?;
    }
    let warnings = answer.answers.warnings(&answer.report);
    warnings.iter().try_for_each(|warning| writeln!(err, "netsplit: {warning}"))
}

fn rows(answer: &Answer<'_>) -> Vec<Row> {
    let row = |(index, cell): (usize, &Question)| {
        let figures = answer.report.figures(cell);
        let mut row: Row = vec![
            ("clients", answer.answers.name(cell.clients).into()),
            ("when", Phase::NAMED[cell.phase as usize].1.into()),
            ("of", Operations::NAMED[cell.operations as usize].1.into()),
            ("asked", figures.asked.into()),
            ("answered", figures.summary().answered().into()),
            ("unanswered", figures.unanswered.into()),
            ("waiting", figures.waiting.into()),
            ("shed", figures.summary().shed.into()),
        ];
        let value = |measure: &Measure| number(answer.results.aggregates[index].estimate(*measure).value);
        row.extend(Measure::ALL.iter().map(|measure| (measure.name(), value(measure))));
        row
    };
    answer.cells.iter().enumerate().map(row).collect()
}

/// JSON has no number for infinity.
fn number(value: Option<f64>) -> Value {
    match value {
        None => Value::Null,
        Some(value) if value.is_finite() => value.into(),
        Some(_) => "inf".into(),
    }
}
