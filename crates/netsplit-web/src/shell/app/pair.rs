//! The stage, or two stages side by side. Each has its name and verdict; above them are the point of
//! divergence and the choice of which runs a change applies to.

use netsplit_sim::run::Run;
use netsplit_view::causality::divergence::Comparison;
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use crate::parts::CHECKERS;
use crate::stage::Stage;
use crate::state::model::{Model, Versus, reach};
use crate::state::msg::Msg;
use crate::state::stage_contract::{AppHandle, Side, StageProps};
use crate::widgets::button::{ButtonStyle, button, icon_button};
use crate::widgets::icon::Icon;

/// The stage, with attributes for tests: the time and step at the cursor and, while paused, the digest of
/// each run. A digest reads the whole state, which is too expensive for every frame.
pub(super) fn main(model: &Model, stage: &StageProps) -> Html {
    let run = model.sides().side(Side::First).run();
    let versus = model.sides().versus();
    let playing = model.playback().playing();
    let digest = |run: &dyn Run| (!playing).then(|| run.digest().to_string());
    html! {
        <main
            class={classes!("area-stage", versus.map(|_| "compared"))}
            data-digest={digest(run)}
            data-digest-b={versus.and_then(|_| digest(model.sides().side(Side::Second).run()))}
            data-time-ns={run.now().0.to_string()}
            data-step={run.step().0.to_string()}
            data-playing={if playing { "1" } else { "0" }}
        >
            <h2 class="unseen">{ say!("Stage") }</h2>
            { versus.map_or_else(|| html! { <Stage ..stage.clone() /> }, |versus| pair(model, versus, stage)) }
        </main>
    }
}

fn pair(model: &Model, versus: &Versus, stage: &StageProps) -> Html {
    let [first, second] = model.sides().names();
    html! {
        <>
            <div class="parting">
                { target(&stage.app, versus.only_here()) }
                { parting(model, versus.found(), &stage.app) }
                { icon_button(Icon::Close, say!("Show the first run alone"), stage.app.sends(Msg::EndComparison)) }
            </div>
            { pane(model, stage, Side::First, &first) }
            { pane(model, stage, Side::Second, &second) }
        </>
    }
}

/// The switch for whether changes apply to both runs.
fn target(app: &AppHandle, only_here: bool) -> Html {
    let choice = |words: &'static str, only: bool| {
        let pressed = if only == only_here { "true" } else { "false" };
        html! {
            <button type="button" class="button" aria-pressed={pressed} title={reach(only)} onclick={app.sends(Msg::OnlyHere(only))}>
                { words }
            </button>
        }
    };
    html! {
        <div class="reach" role="group" aria-label={say!("Your changes apply to")}>
            { choice(say!("Both runs"), false) }
            { choice(say!("Only here"), true) }
        </div>
    }
}

fn pane(model: &Model, stage: &StageProps, side: Side, name: &str) -> Html {
    let (class, title) = match side {
        Side::First => ("first", say!("The first run: {name}", name)),
        Side::Second => ("second", say!("The second run: {name}", name)),
    };
    let in_hand = model.sides().in_hand() == side;
    let verdicts = model
        .summary(side)
        .and_then(|summary| Some((CHECKERS.get().ok()?.verdicts)(&summary, &stage.app, side)));
    html! {
        <section class={classes!("pane", class, in_hand.then_some("in-hand"))} aria-label={title} key={class}>
            <header>
                <button
                    type="button"
                    class="pane-name"
                    aria-pressed={if in_hand { "true" } else { "false" }}
                    title={say!("Show this run in the panels and on the timeline")}
                    onclick={stage.app.sends(Msg::TakeUp(side))}
                >
                    { name }
                </button>
                <ul class="pane-verdicts" aria-label={say!("Verdicts")}>{ verdicts }</ul>
            </header>
            <Stage ..StageProps { side, ..stage.clone() } />
        </section>
    }
}

/// Describes where the two runs diverge, with a button that seeks there.
fn parting(model: &Model, found: Option<&Comparison>, app: &AppHandle) -> Html {
    let moment = found.and_then(|found| found.event.as_ref().or(found.done.as_ref()));
    let run: &dyn Run = model.session().run();
    // The preceding moment, when both runs are still identical, shows best what sets them apart.
    let go = moment.map(|difference| {
        let here = if model.sides().in_hand() == Side::First { difference.here } else { difference.there };
        match here {
            Some(here) if here.time <= run.until() => Msg::SeekStep(here.step),
            _ => Msg::Seek(difference.at),
        }
    });
    html! {
        <>
            <p role="note" title={found.map(|found| found.sentence.clone())}>
                { found.map_or(say!("Comparing…"), |found| found.sentence.as_str()) }
            </p>
            if let Some(go) = go {
                { button(ButtonStyle::Framed, say!("Go there"), app.sends(go)) }
            }
        </>
    }
}
