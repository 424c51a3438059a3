//! Formats rows as CSV with a header line, or as JSON lines.

use netsplit_checkers::measures::Quantile;
use netsplit_scenarios::measure::Measure;
use serde::{Serialize, Serializer};

use super::plan::Plan;
use super::row::Row;
use crate::study::column;

/// The output format of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// Comma-separated values. Unknown values are empty.
    Csv,
    /// One JSON object per line. Unknown values are null.
    JsonLines,
}

/// A value in the table. Text values are names without commas or quotes.
#[derive(Serialize)]
#[serde(untagged)]
enum Cell {
    Number(u64),
    Fraction(f64),
    Text(String),
    Unknown,
}

impl Form {
    /// The header that precedes the first row.
    pub fn head(self, plan: &Plan) -> String {
        self.head_with(plan, &[])
    }

    /// The same with one more column for each of these measures.
    pub fn head_with(self, plan: &Plan, measures: &[Measure]) -> String {
        match self {
            Self::Csv => columns(plan, measures).join(",") + "\n",
            Self::JsonLines => String::new(),
        }
    }

    /// One row, including its line feed.
    pub fn line(self, plan: &Plan, row: &Row) -> String {
        self.line_with(plan, row, &[], &[])
    }

    /// The same with the `values` of these measures.
    pub fn line_with(self, plan: &Plan, row: &Row, measures: &[Measure], values: &[Option<f64>]) -> String {
        let cells = cells(plan, row).into_iter().chain(values.iter().copied().map(Cell::measured));
        match self {
            Self::Csv => Vec::from_iter(cells.map(Cell::plain)).join(",") + "\n",
            Self::JsonLines => {
                let object = Object(columns(plan, measures).into_iter().zip(cells).collect());
                serde_json::to_string(&object).expect("every key is a string") + "\n"
            }
        }
    }
}

impl Cell {
    /// JSON has no number for infinity, so it is the text `inf`.
    fn measured(value: Option<f64>) -> Self {
        match value {
            Some(value) if value.is_finite() => Self::Fraction(value),
            Some(value) => Self::Text(value.to_string()),
            None => Self::Unknown,
        }
    }

    fn plain(self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Fraction(number) => number.to_string(),
            Self::Text(text) => text,
            Self::Unknown => String::new(),
        }
    }
}

/// A row as a JSON object, in the order of the columns.
struct Object(Vec<(String, Cell)>);

impl Serialize for Object {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, cell)| (name, cell)))
    }
}

/// The names of the columns. A name ends in its unit.
fn columns(plan: &Plan, measures: &[Measure]) -> Vec<String> {
    let latencies = Quantile::REPORTED.map(|quantile| format!("{}_ns", quantile.name()));
    let before = ["scenario", "seed", "ended", "digest", "events", "violated"].map(str::to_owned);
    let counts = ["ok", "fail", "info", "unanswered", "answered_ppm"].map(str::to_owned);
    let after =
        ["at_least_from", "reads", "stale_reads", "stalest_versions", "stalest_ns", "messages", "bytes"];
    let verdicts = plan.judged().iter().map(|claim| claim.name().to_owned());
    let columns = before.into_iter().chain(verdicts).chain(counts).chain(latencies);
    columns.chain(after.map(str::to_owned)).chain(measures.iter().copied().map(column)).collect()
}

fn cells(plan: &Plan, row: &Row) -> Vec<Cell> {
    let before = [
        Cell::Text(plan.name().to_owned()),
        Cell::Number(row.seed),
        Cell::Text(row.ended.name().to_owned()),
        Cell::Text(row.digest.to_string()),
        Cell::Number(row.events),
        Cell::Text(row.violated.join("+")),
    ];
    let verdicts = row.verdicts.iter().map(|answer| Cell::Text(answer.name().to_owned()));
    let counts = [row.ok, row.fail, row.info, row.unanswered].map(Cell::Number);
    let answered = row.answered_ppm.map_or(Cell::Unknown, |ppm| Cell::Number(u64::from(ppm)));
    let latencies =
        Quantile::REPORTED.map(|quantile| row.latency_at(quantile).map_or(Cell::Unknown, Cell::Number));
    // From this quantile on, latencies may still grow.
    let waits = row.latency.iter().find(|latency| latency.at_least);
    let at_least = waits.map_or(Cell::Unknown, |latency| Cell::Text(latency.quantile.name()));
    let stalest = [row.stalest.versions, row.stalest.time.0];
    let after = [row.reads, row.stale_reads].into_iter().chain(stalest).chain([row.messages, row.bytes]);
    let cells = before.into_iter().chain(verdicts).chain(counts).chain([answered]).chain(latencies);
    cells.chain([at_least]).chain(after.map(Cell::Number)).collect()
}
