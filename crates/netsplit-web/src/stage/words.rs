//! Text around the edge of the stage: the headline, the verdicts and the legend.

use netsplit_sim::describe::Paper;
use netsplit_sim::history::Moment;
use netsplit_view::stage::{LegendItem, LegendKind};
use netsplit_view::text::fitting::fitting;
use netsplit_view::text::sentence::Headline;
use netsplit_view::text::verdict::{Chip, Mood};
use netsplit_words::say;
use yew::prelude::{Callback, Html, classes, html};

use crate::state::model::ui::history_view::HistoryViewChange;
use crate::state::msg::Msg;
use crate::widgets::citation::citation;
use crate::widgets::tone;

/// Renders the headline and the claims; `on_claim` navigates to a claim's subject. `doubt` is shown beside the
/// first claim while that holds.
pub fn head(
    headline: Option<&Headline>,
    papers: &[Paper],
    chips: &[Chip],
    on_claim: &Callback<About>,
    doubt: Html,
) -> Html {
    let mut doubt = Some(doubt);
    let claims = fitting(chips).into_iter().map(|chip| {
        let doubt = doubt.take().filter(|_| chip.mood == Mood::Good).unwrap_or_default();
        html! { <li>{ verdict(chip, on_claim) }{ doubt }</li> }
    });
    html! {
        <div class="stage-head">
            <div class="stage-say">
                if let Some(headline) = headline {
                    <p>{ &headline.text }</p>
                    // A reference to a paper's section is the same in every language.
                    <small translate="no">{ aside(headline, papers) }</small>
                } else {
                    <p>{ say!("Nothing has happened yet.") }</p>
                }
            </div>
            <ul class="stage-verdicts" aria-label={say!("Verdicts")}>
                { for claims }
            </ul>
        </div>
    }
}

/// The subject of a claim.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// A moment.
    Moment(Moment),
    /// The client history, optionally at a specific moment.
    History(Option<Moment>),
}

/// Returns the message that navigates to a claim's subject.
pub fn claimed(about: About) -> Msg {
    match about {
        About::Moment(moment) => Msg::SeekStep(moment.step),
        About::History(Some(moment)) => Msg::History(HistoryViewChange::Moment(moment)),
        About::History(None) => Msg::History(HistoryViewChange::Show),
    }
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

/// Renders one claim as a list item.
pub fn claim(chip: &Chip, on_claim: &Callback<About>) -> Html {
    html! { <li>{ verdict(chip, on_claim) }</li> }
}

fn verdict(chip: &Chip, on_claim: &Callback<About>) -> Html {
    let (class, meant) = match chip.mood {
        Mood::Good => ("is-good", say!("holds so far:")),
        Mood::Bad => ("is-bad", say!("violated:")),
        Mood::Waiting => ("is-waiting", say!("waiting:")),
        Mood::Note => ("is-note", say!("note:")),
    };
    let title = (!chip.meaning.is_empty()).then(|| chip.meaning.clone());
    let words = html! {
        <>
            <i aria-hidden="true"></i>
            <span class="unseen">{ meant }{ " " }</span>
            <span>{ &chip.text }</span>
        </>
    };
    let about = match (chip.history, chip.moment) {
        (true, moment) => Some(About::History(moment)),
        (false, moment) => moment.map(About::Moment),
    };
    match about {
        Some(about) => {
            let go = on_claim.clone();
            let onclick = Callback::from(move |_| go.emit(about));
            html! { <button type="button" class={classes!("verdict", class)} {title} {onclick}>{ words }</button> }
        }
        None => html! { <span class={classes!("verdict", class)} {title}>{ words }</span> },
    }
}

/// Renders the legend: roles and message kinds, plus cells and timers if there are any to explain.
pub fn legend(items: &[LegendItem], cells: bool, arcs: bool) -> Html {
    html! {
        <ul class="stage-key" aria-label={say!("Legend")}>
            { for items.iter().map(entry) }
            if cells {
                <li class="is-minor"><i class="cell"></i>{ say!("final") }</li>
                <li class="is-minor"><i class="cell is-open"></i>{ say!("not yet") }</li>
            }
            if arcs {
                <li class="is-minor">{ say!("arc: time left") }</li>
            }
        </ul>
    }
}

fn entry(item: &LegendItem) -> Html {
    match item.kind {
        LegendKind::Role => html! {
            <li><b class={classes!("role", tone::class(item.tone))}>{ item.letter }</b>{ item.text }</li>
        },
        LegendKind::Message => html! {
            <li class={tone::class(item.tone)}><i class="dot">{ item.letter }</i>{ item.text }</li>
        },
    }
}
