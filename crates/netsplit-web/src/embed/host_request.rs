//! The requests that a host page can send to this page. Unknown subjects are ignored.

use netsplit_words::say;
use serde_json::Value;

use crate::state::model::teaching::not_kept::NotKept;
use crate::state::options::Theme;
use crate::state::options::choice::Named;

/// Enough for a wall that names every participant of the largest run.
const LONGEST_ACTION: usize = 2_000;

/// A request from the host.
#[derive(Clone, Debug, PartialEq)]
pub enum HostRequest {
    /// One of our own commands. It always gets a response with the same id, whatever the outcome.
    HostCommand {
        /// The id to use in the response.
        id: Value,
        /// The type of the command.
        of: String,
        /// The command, or why it cannot be parsed.
        command: Result<HostCommand, String>,
    },
    /// The slide with this page is shown: `slide:start` of reveal.js.
    SlideStart,
    /// The slide is no longer shown: `slide:stop`.
    SlideStop,
    /// The last reported state, which may be empty: `SPLICE.getState.response`.
    State(KeptState),
    /// Whether the host keeps the state: `SPLICE.reportScoreAndState.response`, or an error in place of the state.
    Keeps(Result<(), NotKept>),
    /// The host requests the state now: `SPLICE.flushState`.
    Flush {
        /// The id to use in the response.
        message_id: Value,
    },
}

/// What the host has kept of a report.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct KeptState {
    pub(super) fragment: Option<String>,
    pub(super) task: Option<String>,
    pub(super) work: Option<String>,
    pub(super) met: (u32, u32),
    /// From the start page of a package: what was done elsewhere, as packed work before and after.
    pub(super) changes: Vec<[String; 2]>,
    /// Its count of the states that it has sent. Reports repeat it, so that it can tell which of them are outdated.
    pub(super) turn: u64,
}

/// One of our own commands.
#[derive(Clone, Debug, PartialEq)]
pub enum HostCommand {
    /// Open what this fragment names.
    Load(String),
    /// Open this document.
    LoadDocument(String),
    /// Start playback.
    Play,
    /// Pause playback.
    Pause,
    /// Step forward one event.
    Forward,
    /// Step back one event.
    Back,
    /// Seek to just after everything up to and including this microsecond.
    SeekTime(u64),
    /// Seek to just after this many events and interventions.
    SeekStep(u64),
    /// Reset the run to how it was opened.
    Reset,
    /// Only return the state.
    GetState,
    /// Export the stage as an image.
    ExportSvg,
    /// Change the theme.
    Theme(Theme),
    /// Perform the action of a lesson's `do:` link.
    Do(String),
}

/// Parses a message, if it is meant for this page.
pub fn read(message: &Value) -> Option<HostRequest> {
    if let Some(plain) = message.as_str() {
        return match plain {
            "slide:start" => Some(HostRequest::SlideStart),
            "slide:stop" => Some(HostRequest::SlideStop),
            _ => None,
        };
    }
    match message["subject"].as_str() {
        Some("SPLICE.getState.response") if message["error"].is_null() => {
            Some(HostRequest::State(kept(&message["state"])))
        }
        Some("SPLICE.getState.response" | "SPLICE.reportScoreAndState.response") => {
            let error = &message["error"];
            let reason = NotKept::named(error["code"].as_str().unwrap_or_default());
            Some(HostRequest::Keeps(if error.is_null() { Ok(()) } else { Err(reason) }))
        }
        Some("SPLICE.flushState") => Some(HostRequest::Flush { message_id: message["message_id"].clone() }),
        Some(_) => None,
        None => own(message),
    }
}

/// Runestone returns the state as the string that it stored.
fn kept(state: &Value) -> KeptState {
    let stored = state.as_str().and_then(|text| serde_json::from_str::<Value>(text).ok());
    let state = stored.as_ref().unwrap_or(state);
    let [fragment, task, work] =
        ["fragment", "task", "work"].map(|key| state[key].as_str().map(str::to_owned));
    let [met, of] =
        ["met", "of"].map(|key| state[key].as_u64().and_then(|it| it.try_into().ok()).unwrap_or(0));
    let change = |pair: &Value| [0, 1].map(|at| pair[at].as_str().unwrap_or_default().to_owned());
    let changes = state["changes"].as_array().into_iter().flatten().map(change).collect();
    KeptState {
        fragment,
        task,
        work,
        met: (met.min(of), of),
        changes,
        turn: state["turn"].as_u64().unwrap_or(0),
    }
}

/// Parses a message from our own message set, if its version is supported.
fn own(message: &Value) -> Option<HostRequest> {
    if message["netsplit"] != 1 {
        return None;
    }
    let of = message["type"].as_str()?.to_owned();
    let command = command(&of, message);
    Some(HostRequest::HostCommand { id: message["id"].clone(), of, command })
}

fn command(of: &str, message: &Value) -> Result<HostCommand, String> {
    match of {
        "load" => load(message),
        "play" => Ok(HostCommand::Play),
        "pause" => Ok(HostCommand::Pause),
        "step" => step(&message["count"]),
        "seek" => seek(message),
        "reset" => Ok(HostCommand::Reset),
        "getState" => Ok(HostCommand::GetState),
        "exportSvg" => Ok(HostCommand::ExportSvg),
        "do" => {
            match message["action"].as_str() {
                Some(action) if action.len() <= LONGEST_ACTION => Ok(HostCommand::Do(action.to_owned())),
                _ => Err(say!("do needs an action of at most 2,000 letters, such as cut:n1,n2|n3 or heal.")
                    .to_owned()),
            }
        }
        "theme" => theme(&message["theme"]),
        _ => Err(say!(
            "Unknown command {name}: the commands are load, play, pause, step, seek, reset, getState, exportSvg, \
             theme and do.",
            name = clipped(of),
        )),
    }
}

fn load(message: &Value) -> Result<HostCommand, String> {
    match (message["fragment"].as_str(), &message["document"]) {
        (Some(fragment), _) => Ok(HostCommand::Load(fragment.to_owned())),
        (None, Value::String(text)) => Ok(HostCommand::LoadDocument(text.clone())),
        (None, document @ Value::Object(_)) => Ok(HostCommand::LoadDocument(document.to_string())),
        (None, _) => {
            Err(say!("load needs a fragment (a string that starts with #) or a document.").to_owned())
        }
    }
}

fn step(count: &Value) -> Result<HostCommand, String> {
    match count.as_i64() {
        Some(1) => Ok(HostCommand::Forward),
        None if count.is_null() => Ok(HostCommand::Forward),
        Some(-1) => Ok(HostCommand::Back),
        _ => Err(say!("step needs a count of 1 or -1.").to_owned()),
    }
}

fn seek(message: &Value) -> Result<HostCommand, String> {
    match (message["step"].as_u64(), message["t"].as_u64()) {
        (Some(step), _) => Ok(HostCommand::SeekStep(step)),
        (None, Some(micros)) => Ok(HostCommand::SeekTime(micros)),
        (None, None) => {
            Err(say!("seek needs t (a whole number of microseconds) or step (a whole number).").to_owned())
        }
    }
}

fn theme(name: &Value) -> Result<HostCommand, String> {
    let named = Theme::NAMES.iter().find(|(known, _)| name == known);
    named
        .map(|(_, theme)| HostCommand::Theme(*theme))
        .ok_or_else(|| say!("theme must be auto, light, dark or contrast.").to_owned())
}

fn clipped(text: &str) -> String {
    text.chars().take(40).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    fn command_of(message: &Value) -> HostCommand {
        match read(message) {
            Some(HostRequest::HostCommand { command: Ok(command), .. }) => command,
            other => panic!("{message} is a command, not {other:?}"),
        }
    }

    fn refused(message: &Value) -> String {
        match read(message) {
            Some(HostRequest::HostCommand { command: Err(reason), .. }) => reason,
            other => panic!("{message} is refused, not {other:?}"),
        }
    }

    #[test]
    fn commands_are_read_with_what_they_carry() {
        let seek = json!({ "netsplit": 1, "id": 7, "type": "seek", "t": 1_284_000 });
        assert_eq!(command_of(&seek), HostCommand::SeekTime(1_284_000));
        let step = json!({ "netsplit": 1, "id": "a", "type": "step", "count": -1 });
        assert_eq!(command_of(&step), HostCommand::Back);
        let load = json!({ "netsplit": 1, "id": 1, "type": "load", "document": { "schema": 1 } });
        assert_eq!(command_of(&load), HostCommand::LoadDocument("{\"schema\":1}".to_owned()));
        let theme = json!({ "netsplit": 1, "id": 1, "type": "theme", "theme": "contrast" });
        assert_eq!(command_of(&theme), HostCommand::Theme(Theme::Contrast));
    }

    #[test]
    fn a_command_that_cannot_be_read_says_what_it_needs_and_keeps_its_id() {
        let seek = json!({ "netsplit": 1, "id": 9, "type": "seek", "t": 1.5 });
        assert!(refused(&seek).contains("microseconds"));
        assert!(matches!(read(&seek), Some(HostRequest::HostCommand { id, .. }) if id == 9));
        assert!(refused(&json!({ "netsplit": 1, "type": "dance" })).contains("Unknown command dance"));
        assert!(refused(&json!({ "netsplit": 1, "type": "step", "count": 5 })).contains("1 or -1"));
    }

    #[test]
    fn courses_that_speak_other_sets_are_understood() {
        assert_eq!(read(&json!("slide:stop")), Some(HostRequest::SlideStop));
        let state = json!({ "subject": "SPLICE.getState.response", "message_id": "m", "state": { "fragment": "#s=x" } });
        assert_eq!(
            read(&state),
            Some(HostRequest::State(KeptState { fragment: Some("#s=x".to_owned()), ..KeptState::default() }))
        );
        let stored = json!({ "subject": "SPLICE.getState.response", "state": "{\"fragment\":\"#s=x\"}" });
        assert_eq!(read(&stored), read(&state));
        let none = json!({ "subject": "SPLICE.getState.response", "message_id": "m", "state": null });
        assert_eq!(read(&none), Some(HostRequest::State(KeptState::default())));
    }

    #[test]
    fn what_is_not_for_us_is_nothing() {
        for message in [
            json!("hello"),
            json!(null),
            json!([1]),
            json!({ "netsplit": 2, "type": "play" }),
            json!({ "type": "play" }),
            json!({ "subject": "lti.frameResize.response", "error": { "code": "unsupported_subject" } }),
            json!({ "netsplit": 1 }),
        ] {
            assert_eq!(read(&message), None, "{message}");
        }
    }
}
