//! Doing what the host asks for, and what to answer.

use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_view::picture::{self, Subject, What};
use netsplit_words::say;
use serde_json::{Value, json};

use super::host_request::HostCommand;
use super::state::state;
use crate::model::{Effects, Model};
use crate::msg::{Msg, Origin};
use crate::options;
use crate::parts::ANALYSIS;
use crate::playback::Drive;
use crate::stage_contract::Side;

/// A host may ask for a place far away while nobody looks, so the way there is gone at once, in at most so
/// many slices: about two seconds.
const MOST_SLICES: u32 = 250;

/// Does what the host asks for. A lock of the page binds its host too: both come from whoever made the link.
pub fn run_command(
    model: &mut Model,
    command: HostCommand,
    clock: &dyn Fn() -> f64,
) -> (Effects, Result<Value, String>) {
    match command {
        HostCommand::Load(fragment) => load(model, Msg::Open(fragment, Origin::Host)),
        HostCommand::LoadDocument(text) => load(model, Msg::OpenDocument { text, fragment: "#".to_owned() }),
        HostCommand::ExportSvg => (Effects::default(), picture(model).map(|svg| json!({ "svg": svg }))),
        HostCommand::GetState => (Effects::default(), Ok(answer(model))),
        HostCommand::Play if model.playback().playing() => (Effects::default(), Ok(answer(model))),
        HostCommand::Play => moved(model, Msg::TogglePlay, clock),
        HostCommand::Pause => moved(model, Msg::Pause, clock),
        HostCommand::Forward => moved(model, Msg::StepForward, clock),
        HostCommand::Back => moved(model, Msg::StepBack, clock),
        HostCommand::SeekTime(micros) => {
            moved(model, Msg::Seek(SimTime(micros.saturating_mul(1_000))), clock)
        }
        HostCommand::SeekStep(step) => moved(model, Msg::SeekStep(Step(step)), clock),
        HostCommand::Reset => moved(model, Msg::Reset, clock),
        HostCommand::Theme(theme) => {
            let effects = model.update(Msg::Theme(theme));
            (effects, Ok(answer(model)))
        }
    }
}

fn answer(model: &Model) -> Value {
    json!({ "playing": model.playback().playing(), "state": state(model) })
}

/// Opens something; whatever went wrong stands in the newest notice.
fn load(model: &mut Model, msg: Msg) -> (Effects, Result<Value, String>) {
    let runs = model.runs();
    let effects = model.update(msg);
    if model.runs() != runs {
        return (effects, Ok(answer(model)));
    }
    let reason = model.ui().notices.last().map(|notice| notice.text.clone());
    (effects, Err(reason.unwrap_or_else(|| say!("Nothing was opened.").to_owned())))
}

fn moved(model: &mut Model, msg: Msg, clock: &dyn Fn() -> f64) -> (Effects, Result<Value, String>) {
    // A host counts the steps of the first of two runs.
    model.update(Msg::TakeUp(Side::First));
    let mut effects = model.update(msg);
    for _ in 0..MOST_SLICES {
        if !matches!(model.playback().drive, Drive::Go(_)) {
            return (effects, Ok(answer(model)));
        }
        effects = model.tick(0.0, clock);
    }
    (effects, Err(say!("The run has not reached that moment yet.").to_owned()))
}

/// The stage at this moment, in light colours unless the page is dark; its metadata name the run, so that it
/// opens again where it is dropped.
fn picture(model: &Model) -> Result<String, String> {
    let analysis = ANALYSIS.get().map_err(|_| {
        say!("A part of the page did not arrive: the connection may be gone, or the site was updated.")
            .to_owned()
    })?;
    let session = model.session();
    let subject =
        Subject { layout: session.layout().clone(), ..Subject::new(session.record(), session.run()) };
    let theme = match model.ui().theme {
        options::Theme::Dark | options::Theme::Contrast => picture::Theme::Dark,
        options::Theme::Auto | options::Theme::Light => picture::Theme::Light,
    };
    let caption = Some(picture::Caption::unseen(session.fragment(&session.position())));
    Ok((analysis.svg)(
        &subject,
        What::Stage,
        &picture::Options { theme, caption, ..picture::Options::default() },
    ))
}
