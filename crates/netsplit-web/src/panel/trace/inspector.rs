//! What the inspector adds in a system that is a graph: a server's recent load, and the way to a trace.

use netsplit_view::drawing::plot::floor;
use netsplit_view::panels::trace::series::{SeriesChart, charts};
use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::panel::DetailsProps;
use crate::state::msg::{Msg, Panel, Selection};
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::drawing::drawn;

pub(crate) fn details(props: &DetailsProps) -> Html {
    props.app.read(|model| {
        let run = model.session().run();
        let Some(map) = run.map() else { return Html::default() };
        match props.selection {
            Some(Selection::Node(id)) if !id.is_client() && run.topology().contains(id) => {
                series(charts(&map.series(id)))
            }
            Some(Selection::Message(id)) if map.request_of(id).is_some() => way_to_trace(props),
            Some(Selection::Operation(_)) => way_to_trace(props),
            _ => Html::default(),
        }
    })
}

/// The Traces panel follows the selection, so it only has to be opened.
fn way_to_trace(props: &DetailsProps) -> Html {
    let below = if props.has_sheet() { props.sheet } else { props.drawer };
    if below == Some(Panel::Traces) || !props.panels.has(Panel::Traces) {
        return Html::default();
    }
    let open = props.app.sends(Msg::Panel(Panel::Traces));
    html! { <div>{ button(ButtonStyle::Framed, say!("Show its trace"), open) }</div> }
}

fn series(charts: Vec<SeriesChart>) -> Html {
    if charts.is_empty() {
        return Html::default();
    }
    html! {
        <div class="series" role="group" aria-label={say!("The last 60 seconds")}>
            <b aria-hidden="true">{ say!("The last 60 seconds") }</b>
            { for charts.into_iter().map(chart) }
        </div>
    }
}

fn chart(chart: SeriesChart) -> Html {
    html! {
        <div>
            <div class="series-head"><span class="soft">{ chart.title }</span><span>{ chart.reading }</span></div>
            <svg class="plot" width="100%" height="28" aria-hidden="true">
                { drawn(chart.bars) }
                <g transform="translate(0 28)">{ drawn(floor(&[])) }</g>
            </svg>
        </div>
    }
}
