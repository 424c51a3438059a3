//! What a lab says in place of the narration, with the next move.

use netsplit_scenarios::gallery::labs::Lab;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::groups::Partition;
use netsplit_view::text::lab_note::{self, Miss};
use netsplit_words::say;
use yew::prelude::{Callback, Html, html};

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::options::Lock;
use crate::state::session::Session;
use crate::state::stage_contract::{AppHandle, Side};
use crate::widgets::button::{ButtonStyle, button};

/// `None` outside a lab, and while the narration says more.
pub(crate) fn lab_note(app: &AppHandle, side: Side) -> Option<Html> {
    app.read(|model| {
        let session = model.sides().side(side);
        Lab::of(session.scenario()).filter(|_| model.lesson().is_none() && !model.keeps_verdict())?;
        let election = lab_note::awaited_election(session.run());
        let (text, offer) = match Miss::of(session.run()).filter(|_| election.is_none()) {
            Some(miss) => {
                let wall = lab_note::better_wall(session.run(), session.layout());
                let walls = session.run().walls().into_iter().map(|(id, _)| id).collect();
                let may_move = model.closed(Lock::Faults).is_none() && model.sides().versus().is_none();
                (miss.sentence(wall.is_some()), wall.filter(|_| may_move).map(|wall| offer(app, walls, wall)))
            }
            None => (
                lab_note::healing(session.run())
                    .or(election)
                    .or_else(|| lab_note::rival_write(session.run()))
                    .or_else(|| pause(model, session))
                    .or_else(|| design(model, session))?,
                None,
            ),
        };
        Some(html! { <div class="lab-note"><p>{ text }</p>{ offer }</div> })
    })
}

/// A button that replaces the walls with this one.
fn offer(app: &AppHandle, walls: Vec<WallId>, Partition { cuts, sketch, .. }: Partition) -> Html {
    let app = app.clone();
    let replace = move |_| {
        let Some((kept, others)) = walls.split_first() else { return };
        others
            .iter()
            .for_each(|id| app.send(Msg::Intervene { what: Intervention::RemoveWall(*id), sketch: None }));
        app.send(Msg::Intervene { what: Intervention::SetWall(*kept, cuts.clone()), sketch: sketch.clone() });
    };
    button(ButtonStyle::Framed, say!("Move the wall"), Callback::from(replace))
}

fn pause(model: &Model, session: &Session) -> Option<String> {
    let left = session.run().workloads_resume_at().since(session.run().now());
    // Parts per million of real time are microseconds per second.
    let seconds = left.0.div_ceil(1_000 * u64::from(model.playback().pace().0).max(1));
    (seconds > 0 && model.playback().playing()).then(|| {
        say!("Your turn: click a client to write or read. Automatic requests resume in {seconds} s.", seconds)
    })
}

/// Beside the other design, each says what it does about a wall.
fn design(model: &Model, session: &Session) -> Option<String> {
    model.sides().versus().filter(|_| !session.run().walls().is_empty())?;
    let ParamValue::Name(design) = session.scenario().params.get("design")? else { return None };
    match design.as_str() {
        "cp" => Some(say!("CP: a side without a majority refuses.").to_owned()),
        "ap" => Some(say!("AP: each side answers from its own copy.").to_owned()),
        _ => None,
    }
}
