//! Executes the host's commands and builds the responses.

use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_view::picture::{self, Subject, What};
use netsplit_words::say;
use serde_json::{Value, json};

use super::host_request::HostCommand;
use super::state::state;
use crate::parts::{ANALYSIS, LESSONS};
use crate::state::model::{Effects, Model};
use crate::state::msg::{Msg, Origin};
use crate::state::options;
use crate::state::playback::Drive;
use crate::state::stage_contract::Side;

/// A host may request a distant seek while the page is not visible, so the seek runs synchronously, in at
/// most this many slices: about two seconds.
const MOST_SLICES: u32 = 250;

/// Executes a host command. The page's locks also apply to its host, because both come from the author of the link.
pub fn run_command(
    model: &mut Model,
    command: HostCommand,
    clock: &dyn Fn() -> f64,
) -> (Effects, Result<Value, String>) {
    match command {
        HostCommand::Load(fragment) => load(model, Msg::Open(fragment, Origin::Host)),
        HostCommand::LoadDocument(text) => load(model, Msg::OpenDocument { text, fragment: "#".to_owned() }),
        HostCommand::Theme(theme) => {
            let effects = model.update(Msg::Theme(theme));
            (effects, Ok(answer(model)))
        }
        _ if model.ui().is_blank => (Effects::default(), Err(why_not_opened(model))),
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
        HostCommand::Reset => {
            model.update(Msg::TakeUp(Side::First));
            let reset = model.update(Msg::Reset);
            // This command goes to the very start, also in a lab that opens later.
            let (effects, answer) = moved(model, Msg::SeekStep(Step(0)), clock);
            (Effects { link: reset.link, ..effects }, answer)
        }
        HostCommand::Do(action) => {
            let lessons = LESSONS.get().map_err(|_| not_loaded());
            match lessons.and_then(|lessons| (lessons.act_for_host)(model, &action)) {
                Ok(effects) => arrive(model, effects, clock),
                Err(reason) => (Effects::default(), Err(reason)),
            }
        }
    }
}

fn answer(model: &Model) -> Value {
    json!({ "playing": model.playback().playing(), "state": state(model) })
}

/// Opens a run.
fn load(model: &mut Model, msg: Msg) -> (Effects, Result<Value, String>) {
    let runs = model.runs();
    let effects = model.update(msg);
    // A file that cannot be fetched is reported later, as an error.
    let opens = model.runs() != runs || model.ui().linked_file.is_some();
    (effects, if opens { Ok(answer(model)) } else { Err(why_not_opened(model)) })
}

fn why_not_opened(model: &Model) -> String {
    model
        .ui()
        .notices
        .last()
        .map_or_else(|| say!("Nothing was opened.").to_owned(), |notice| notice.text.clone())
}

fn moved(model: &mut Model, msg: Msg, clock: &dyn Fn() -> f64) -> (Effects, Result<Value, String>) {
    // In a comparison, the host's step numbers refer to the first run.
    model.update(Msg::TakeUp(Side::First));
    let effects = model.update(msg);
    arrive(model, effects, clock)
}

/// Completes a seek that a command has begun.
fn arrive(
    model: &mut Model,
    mut effects: Effects,
    clock: &dyn Fn() -> f64,
) -> (Effects, Result<Value, String>) {
    for _ in 0..MOST_SLICES {
        if !matches!(model.playback().drive, Drive::Go(_)) {
            return (effects, Ok(answer(model)));
        }
        effects = model.tick(0.0, clock);
    }
    (effects, Err(say!("The run has not reached that moment yet.").to_owned()))
}

fn not_loaded() -> String {
    say!("Part of the page failed to load: the connection may be down, or the site was updated.").to_owned()
}

/// An image of the stage at this moment, in light colours unless the page is dark. Its metadata identifies
/// the run, so that dropping the image on the page reopens it.
fn picture(model: &Model) -> Result<String, String> {
    let analysis = ANALYSIS.get().map_err(|_| not_loaded())?;
    let session = model.session();
    let subject =
        Subject { layout: session.layout().clone(), ..Subject::new(session.record(), session.run()) };
    let theme = match model.ui().theme {
        options::Theme::Dark | options::Theme::Contrast => picture::Theme::Dark,
        options::Theme::Auto | options::Theme::Light => picture::Theme::Light,
    };
    if let Some(figure) = (analysis.figure)(model, theme) {
        return Ok(figure);
    }
    let caption = Some(picture::Caption::unseen(session.fragment(&session.position())));
    Ok((analysis.svg)(
        &subject,
        What::Stage,
        &picture::Options { theme, caption, ..picture::Options::default() },
    ))
}
