//! Both sides' outcomes as a table in Markdown.

use anyhow::Result;

use super::outcome::{Figure, Outcome, median};
use super::{Recording, Situation};

/// How far the model's median may be from etcd's, as a share of that.
const TOLERANCE: f64 = 0.25;

pub(crate) struct Table {
    pub text: String,
    /// The situations in which the two sides differ.
    pub differences: Vec<String>,
}

impl Table {
    /// Runs the model with these changes. A situation without recorded runs is shown as skipped.
    pub(crate) fn new(situations: &[Situation], etcd: &Recording, changes: &[String]) -> Result<Self> {
        let mut text =
            format!("| situation | etcd {} | the model | agree? |\n|---|---|---|---|\n", etcd.version);
        let mut differences = Vec::new();
        for situation in situations {
            let title = Some(situation.record(0, &[])?.scenario.title)
                .filter(|it| !it.is_empty())
                .unwrap_or(situation.name());
            let Some(real) = etcd.runs.get(&situation.name()) else {
                text += &format!("| {title} | skipped | | |\n");
                continue;
            };
            let model = situation.in_model(changes)?;
            let [of_real, of_model] =
                [real, &model].map(|runs| median(runs.iter().filter_map(|it| it.1)).unwrap_or(0.0));
            let is_same = usual(real) == usual(&model);
            let agrees = is_same && (of_model - of_real).abs() <= TOLERANCE * of_real;
            differences.extend((!agrees).then(|| situation.name()));
            text += &format!(
                "| {title} | {} {} | {} {} | {} |\n",
                usual(real),
                figures(real, situation.figure),
                if is_same { "the same" } else { usual(&model) },
                figures(&model, situation.figure),
                if agrees { "yes" } else { "**no**" },
            );
        }
        Ok(Self { text, differences })
    }
}

fn count(runs: &[Outcome], words: &str) -> usize {
    runs.iter().filter(|it| it.0 == words).count()
}

/// The most frequent outcome.
fn usual(runs: &[Outcome]) -> &str {
    runs.iter().map(|it| it.0.as_str()).max_by_key(|words| count(runs, words)).unwrap_or_default()
}

/// How many runs had the usual outcome, and the median and range of the figure in all.
fn figures(runs: &[Outcome], figure: Figure) -> String {
    let values = || runs.iter().filter_map(|it| it.1);
    let (name, unit) = match figure {
        Figure::None | Figure::Failover => ("outage", " s"),
        Figure::Latency => ("latency", " s"),
        Figure::Traffic => ("traffic", " times"),
        Figure::Unserved => ("unserved", " %"),
    };
    let range = median(values()).map(|median| {
        let (low, high) = (values().fold(median, f64::min), values().fold(median, f64::max));
        format!(": {name} **{median:.2}{unit}**, from {low:.2} to {high:.2}")
    });
    format!("({} of {}){}", count(runs, usual(runs)), runs.len(), range.unwrap_or_default())
}
