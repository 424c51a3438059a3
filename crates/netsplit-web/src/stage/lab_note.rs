//! What a lab says once the reader has changed something, with the next move.

use netsplit_scenarios::gallery::labs::Lab;
use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::groups::Partition;
use netsplit_view::text::ending::{Ending, Heal, is_healed};
use netsplit_view::text::lab_note::{self, Miss};
use netsplit_view::text::wall_effect::WallEffect;
use netsplit_words::{say, told};

use super::lab_control::is_offered;
use super::sentence::{Sentence, is_watched};
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::Lock;
use crate::state::session::Session;
use crate::state::stage_contract::{AppHandle, Side};

/// `None` outside a lab, before its first fault, and while the narration says more.
pub(crate) fn lab_sentence(model: &Model, side: Side) -> Option<Sentence> {
    let session = model.sides().side(side);
    let run = session.run();
    let lab = told_lab(model, session)?;
    let election = lab_note::awaited_election(run);
    if let Some(miss) = Miss::of(run).filter(|_| election.is_none()) {
        // Several walls are the visitor's own design, which one better wall would undo.
        let has_better = run.walls().len() == 1 && lab_note::better_wall(run, session.layout()).is_some();
        let may_move = model.closed(Lock::Faults).is_none() && model.sides().versus().is_none();
        let kind = if has_better && may_move { Sentence::BetterWall } else { Sentence::Situation };
        let has_numbers = is_offered(model) && lab.control(session.scenario()).has_numbers();
        return Some(kind(miss.sentence(has_better, has_numbers)));
    }
    let note = election.or_else(|| lab_note::rival_write(run));
    note.map(Sentence::Situation).or_else(|| countdown(model, session)).or_else(|| {
        design(model, session, lab).or_else(|| situation(model, session, lab)).map(Sentence::Situation)
    })
}

/// What a heal has done in a lab.
pub(crate) fn lab_ending(model: &Model, side: Side, heal: &mut Heal) -> Option<Ending> {
    let session = model.sides().side(side);
    told_lab(model, session).and_then(|_| heal.ending(session.run()))
}

fn told_lab(model: &Model, session: &Session) -> Option<Lab> {
    Lab::of(session.scenario()).filter(|_| model.lesson().is_none() && !model.keeps_verdict())
}

fn situation(model: &Model, session: &Session, lab: Lab) -> Option<String> {
    if !is_watched(model) {
        return None;
    }
    let Some(effect) = WallEffect::of(session.run()) else {
        let text = say!("The network is whole again. Try the wall somewhere else, or another setting.");
        return (is_healed(session.run()) && model.offers_tools()).then(|| text.to_owned());
    };
    let scenario = session.scenario();
    let next =
        if effect.has_shown() && is_offered(model) { lab.control(scenario).next(scenario) } else { "" };
    Some([&effect.sentence(), " ", next].concat().trim_end().to_owned())
}

fn countdown(model: &Model, session: &Session) -> Option<Sentence> {
    let left = session.run().simulator().workloads_resume_at().since(session.run().now());
    // Parts per million of real time are microseconds per second.
    let seconds = left.0.div_ceil(1_000 * u64::from(model.playback().pace().0).max(1));
    (seconds > 0 && model.playback().playing()).then(|| {
        Sentence::Countdown(say!(
            "Your turn: choose a client to write or read. Automatic requests resume in {seconds} s.",
            seconds
        ))
    })
}

/// Beside the other design, each says what it does about a wall.
fn design(model: &Model, session: &Session, lab: Lab) -> Option<String> {
    model.sides().versus().filter(|_| !session.run().walls().is_empty())?;
    let design = lab.control(session.scenario()).design(session.scenario())?;
    Some(told(design.at_wall).to_owned())
}

/// Raises a wall that has something to show, in place of the one that stands.
pub(crate) fn place_wall(app: &AppHandle) {
    let (walls, free, Partition { cuts, sketch, .. }) = app.read(|model| {
        let session = model.session();
        (
            session.run().walls(),
            model.sides().free_wall(),
            lab_note::usual_wall(session.run(), session.layout()),
        )
    });
    let id = walls.first().map_or(free, |(id, _)| *id);
    app.send(Msg::Intervene { what: Intervention::SetWall(id, cuts), sketch });
}
