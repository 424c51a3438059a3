//! Results that are only meaningful relative to other results.

use serde_json::{Value, json};

use super::row::Row;

/// Entries per second committed in memory by a Rust implementation of Raft without time or disk.
const OTHER_RAFT: f64 = 275_000.0;

/// Row names for the two kinds of protocol.
const TEXT: &str = "Lamport's clock as a text, 5 nodes: run with properties checked";
const RAFT: &str = "Raft, 5 nodes, steady: run with properties checked";

/// The ratio of a result to a baseline.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Ratio {
    pub(super) what: String,
    pub(super) over: String,
    pub(super) times: f64,
}

impl Ratio {
    pub(super) fn written(&self) -> Value {
        json!({ "what": self.what, "over": self.over, "times": self.times })
    }
}

/// Computes the ratios: each WebAssembly rate to the native rate, commits to those of another Raft
/// implementation, and a scripted protocol to Raft.
pub(super) fn of(rows: &[Row]) -> Vec<Ratio> {
    let rates = rows.iter().filter(|row| row.unit.ends_with("/s"));
    let modules = rates.clone().filter(|row| row.place.starts_with("wasm"));
    let over_native = modules.filter_map(|row| {
        let native = rows.iter().find(|other| other.place == "native" && other.what == row.what)?;
        let over = format!("{} over native", row.place);
        Some(Ratio { what: row.what.clone(), over, times: row.median() / native.median() })
    });
    let commits = rates.clone().filter(|row| row.what.ends_with(": commits") && row.place == "native");
    let over_other = commits.map(|row| Ratio {
        what: row.what.clone(),
        over: "over a Raft without time or disk".to_owned(),
        times: row.median() / OTHER_RAFT,
    });
    let texts = rates.filter(|row| row.what == TEXT);
    let over_raft = texts.filter_map(|row| {
        let raft = rows.iter().find(|other| other.place == row.place && other.what == RAFT)?;
        let over = format!("over Raft, {}", row.place);
        Some(Ratio { what: row.what.clone(), over, times: row.median() / raft.median() })
    });
    over_native.chain(over_other).chain(over_raft).collect()
}

#[cfg(test)]
mod tests {
    use super::{Row, of};

    #[test]
    fn a_module_is_compared_with_the_native_kernel() {
        let row = |place: &str, value: f64| {
            Row::read(&format!(r#"{{"what":"ping","where":"{place}","unit":"events/s","values":[{value}]}}"#))
                .unwrap()
        };
        let ratios = of(&[row("native", 4e6), row("wasm, level 3", 3e6), row("page", 1.0)]);
        assert_eq!((ratios.len(), ratios[0].times), (1, 0.75));
    }
}
