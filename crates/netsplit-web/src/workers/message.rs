//! The messages between the page and a worker, as JSON; `www/job/types.d.ts` has the same types.
//!
//! Records, options and outcomes are nested as strings, because JavaScript would round their 64-bit numbers.

use netsplit_explore::batch::Task;
use netsplit_explore::find::Options;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::Exercise;
use serde::{Deserialize, Serialize};
use serde_json::json;

/// Ends the current job and discards its runs.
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
    /// The job is prepared.
    Ready,
    /// The outcome of the oldest unfinished run.
    Done(String),
    /// The oldest unfinished run has panicked. The worker makes no more runs.
    Aborted(Abort),
    /// The worker aborted or failed during an earlier job.
    Spent,
    /// The worker cannot load the module, prepare the job or make a run.
    Failed,
}

/// Where a worker gets its runs from their numbers.
#[derive(Serialize, Deserialize)]
pub(super) enum Source {
    /// A search, which varies the first record.
    Search(Options),
    /// The searches that grade a text, for an exercise in JSON.
    Solution { exercise: String, text: String, seed: u64 },
}

/// What a worker needs before the first run of a job.
#[derive(Clone)]
pub struct JobRequest {
    /// The documents whose protocols it loads.
    records: Vec<String>,
    /// A [`Source`], unless each run comes with its task.
    options: Option<String>,
}

impl JobRequest {
    pub(crate) fn search(record: &RunRecord, options: &Options) -> Self {
        Self::of(record, &Source::Search(options.clone()))
    }

    pub(super) fn solution(record: &RunRecord, exercise: &Exercise, text: &str, seed: u64) -> Self {
        Self::of(record, &Source::Solution { exercise: exercise.to_json(), text: text.to_owned(), seed })
    }

    fn of(record: &RunRecord, source: &Source) -> Self {
        Self { records: vec![record.to_json()], options: Some(json!(source).to_string()) }
    }

    pub(super) fn batch(records: &[RunRecord]) -> Self {
        Self { records: records.iter().map(RunRecord::to_json).collect(), options: None }
    }

    /// `words` is the URL of the page's translation table.
    pub(super) fn message(&self, id: u32, words: Option<&str>) -> String {
        let Self { records, options } = self;
        json!({ "type": "job", "id": id, "records": records, "options": options, "words": words }).to_string()
    }
}

/// A run for a worker's queue.
#[derive(Serialize)]
#[serde(tag = "type", rename = "run")]
pub struct RunRequest {
    pub(super) run: u64,
    /// The record and the probe of a run of a batch. A search derives its runs from their numbers.
    pub(super) task: Option<String>,
    /// If set, the worker stops just before it.
    pub(super) abort: Option<Abort>,
}

impl RunRequest {
    pub(crate) fn new(run: u64, task: Option<&Task>) -> Self {
        Self {
            run,
            task: task.map(|task| json!([task.record.to_json(), task.probe]).to_string()),
            abort: None,
        }
    }

    pub(super) fn message(&self) -> String {
        json!(self).to_string()
    }
}

/// Parses a worker's message. `None` if it belongs to another job than `id`.
pub(super) fn reply(text: &str, id: u32) -> Option<Reply> {
    let parsed = serde_json::from_str::<(u32, Reply)>(text);
    parsed.map_or(Some(Reply::Failed), |(job, reply)| (job == id).then_some(reply))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_replies_to_the_current_job_count() {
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
