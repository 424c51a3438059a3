//! Text around the edge of the stage: the sentence, the verdicts and the legend.

use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::Paper;
use netsplit_sim::id::Step;
use netsplit_view::drawing::node::role_sign;
use netsplit_view::stage::{LegendItem, LegendKind};
use netsplit_view::text::sentence::Headline;
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, classes, html};

use super::invitation;
use super::legend::Legend;
use super::sentence::Sentence;
use crate::parts::SEQUENCES;
use crate::state::msg::Msg;
use crate::state::stage_contract::StageProps;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::citation::citation;
use crate::widgets::tone;

/// Renders the sentence, if the layout has a row for it, and the items of the verdicts.
pub fn head(props: &StageProps, sentence: &Sentence, papers: &[Paper], verdicts: Option<Html>) -> Html {
    let app = props.app.clone();
    let move_wall = Callback::from(move |_| invitation::place_wall(&app));
    let has_row = props.layout.rows.sentence > 0.0;
    // The reference is a link, and too small for a finger.
    let has_aside = props.layout.rows.is_wide && !props.layout.is_coarse;
    let is_note = !matches!(sentence, Sentence::Event(_) | Sentence::Summary(_) | Sentence::Moment(_));
    // At the usual size, a wide verdict would leave no room for its end.
    let is_long = sentence.text().len() > 160;
    // A narrow stage needs the room for its events, and has the reset button.
    let has_way_back = matches!(sentence, Sentence::OwnRun(_))
        || (props.layout.rows.is_wide && props.app.read(|model| model.own_run().is_some()));
    let line = props.app.read(|model| Some((SEQUENCES.get().ok()?.head)(model, model.sequence()?)));
    let way_back = match props.app.read(|model| model.session().run().extension().sequence.is_some()) {
        true => Some((say!("Back to the sequence"), Msg::BackToSequence)),
        false => has_way_back.then(|| (say!("Back to the scenario"), Msg::BackToStory)),
    };
    let explain = match sentence {
        Sentence::Ending(ending) => ending.discarded.map(|invoked| explain_request(props, invoked)),
        _ => None,
    };
    html! {
        <div class="stage-head">
            if let Some(line) = line {
                { line }
            } else if has_row {
                <div class={classes!("stage-say", is_note.then_some("is-note"), is_long.then_some("is-long"))}>
                    <div>
                        <p>{ sentence.text() }</p>
                        if let (Sentence::Event(headline), true) = (sentence, has_aside) {
                            // A reference to a paper's section is the same in every language.
                            <small translate="no">{ aside(headline, papers) }</small>
                        }
                    </div>
                    if let Sentence::BetterWall(_) = sentence { { button(ButtonStyle::Framed, say!("Move the wall"), move_wall) } }
                    if let Some(explain) = explain { { button(ButtonStyle::Framed, say!("Why?"), explain) } }
                    if let Some((words, msg)) = way_back { { button(ButtonStyle::Framed, words, props.app.sends(msg)) } }
                </div>
            }
            if let Some(verdicts) = verdicts {
                <ul class="stage-verdicts" aria-label={say!("Verdicts")}>{ verdicts }</ul>
            }
        </div>
    }
}

fn explain_request(props: &StageProps, invoked: Step) -> Callback<MouseEvent> {
    let (app, side) = (props.app.clone(), props.side);
    Callback::from(move |_| {
        let end = app.read(|model| model.sides().side(side).run().step());
        app.send(Msg::TakeUp(side));
        app.send(Msg::Explain(Subject::Request(invoked), end));
    })
}

fn aside(headline: &Headline, papers: &[Paper]) -> Html {
    html! {
        <>
            if !headline.detail.is_empty() { { &headline.detail }{ " · " } }
            if !headline.section.is_empty() { { citation(papers, headline.section) }{ " · " } }
            { headline.at.to_string() }
        </>
    }
}

/// Renders the legend: roles and message kinds, plus cells, timers and siblings if there are any to explain.
pub fn legend(legend: &Legend) -> Html {
    html! {
        <ul class="stage-key" aria-label={say!("Legend")}>
            if legend.has_siblings {
                <li>{ say!("A | B: concurrent values") }</li>
            }
            { for legend.items.iter().map(entry) }
            if legend.has_cells {
                <li><i class="cell"></i>{ say!("final") }</li>
                <li><i class="cell is-open"></i>{ say!("not yet") }</li>
            }
            if legend.has_arcs {
                <li>{ say!("arc: time until timeout") }</li>
            }
        </ul>
    }
}

fn entry(item: &LegendItem) -> Html {
    match item.kind {
        LegendKind::Role => html! {
            <li><b class={classes!("role", tone::class(item.tone))}>{ role_sign(item.letter) }</b>{ item.text }</li>
        },
        LegendKind::Message => html! {
            <li class={tone::class(item.tone)}><i class="dot">{ item.letter }</i>{ item.text }</li>
        },
    }
}
