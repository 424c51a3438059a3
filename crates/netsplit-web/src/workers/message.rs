//! The messages between the page and a worker, as JSON; `www/search/types.d.ts` has the same types.
//!
//! Records, options and outcomes are nested as strings, because JavaScript would round their 64-bit numbers.

use netsplit_explore::find::Options;
use netsplit_scenarios::run_record::RunRecord;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// Ends the current search and discards its runs.
pub(super) const STOP: &str = r#"{"type":"stop"}"#;

/// Where and why a run aborted its worker.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Abort {
    /// The number of steps that succeeded.
    pub(super) steps: u32,
    pub(super) reason: String,
}

/// A message from a worker.
#[derive(Debug, PartialEq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Reply {
    /// The search is prepared.
    Ready,
    /// The outcome of the oldest unfinished run.
    Done(String),
    /// The oldest unfinished run has panicked. The worker makes no more runs.
    Aborted(Abort),
    /// The worker aborted or failed during an earlier search.
    Spent,
    /// The worker cannot load the module, prepare the search or make a run.
    Failed,
}

/// Starts a search. `words` is the URL of the page's translation table.
pub(super) fn search(id: u32, record: &RunRecord, options: &Options, words: Option<&str>) -> String {
    let (record, options) = (record.to_json(), json!(options).to_string());
    json!({ "type": "search", "id": id, "record": record, "options": options, "words": words }).to_string()
}

/// Queues a run. With an `abort`, the worker stops just before it and returns it as a finding.
pub(super) fn run(run: u64, abort: Option<&Abort>) -> String {
    json!({ "type": "run", "run": run, "abort": abort }).to_string()
}

/// Parses a worker's message. `None` if it belongs to another search than `id`.
pub(super) fn reply(text: &str, id: u32) -> Option<Reply> {
    let parsed = serde_json::from_str::<(u32, Reply)>(text);
    parsed.map_or(Some(Reply::Failed), |(search, reply)| (search == id).then_some(reply))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_replies_to_the_current_search_count() {
        let aborted = r#"[7, { "aborted": { "steps": 3, "reason": "overflow" } }]"#;
        assert_eq!(reply(aborted, 7), Some(Reply::Aborted(Abort { steps: 3, reason: "overflow".into() })));
        assert_eq!(reply(aborted, 8), None);
        assert_eq!(reply(r#"[7, "ready"]"#, 7), Some(Reply::Ready));
    }

    #[test]
    fn an_unreadable_reply_is_a_failure() {
        assert_eq!(reply("", 7), Some(Reply::Failed));
    }
}
