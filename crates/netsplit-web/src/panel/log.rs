//! The log table: entries aligned by index across nodes, with positions marked in place.

use netsplit_sim::id::NodeId;
use netsplit_view::panels::log_markers::LogMarkers;
use netsplit_view::panels::log_table::{LogRow, LogTable, list_names, list_table};
use netsplit_view::stage::logs::{Entry, Logs, Row, colour};
use netsplit_view::stage::node_picture::{CellPicture, RolePicture};
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::log_legend::{legend, marker};
use super::{DetailsProps, store};
use crate::state::msg::{Choices, Msg, Selection};
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::tone;

/// Number of entries shown side by side for a log of this length: longer numbers need wider columns.
const fn width(last: u64) -> u64 {
    if last < 1_000 { 24 } else { 16 }
}

/// The log table, or one table for each list of a script.
pub(crate) fn log(props: &DetailsProps) -> Html {
    let names = props.app.read(|model| list_names(model.session().run()));
    if !names.is_empty() {
        return names.iter().map(|name| list(props, name)).collect();
    }
    let logs = props.app.read(|model| {
        let may_foretell = model.session().scenario().flaws.is_empty() && !model.keeps_verdict();
        Logs::window(model.session().run(), props.choices.log_from, width).foretelling(may_foretell)
    });
    if logs.rows.is_empty() {
        return store::store(props);
    }
    let markers = props.app.read(|model| LogMarkers::of(model.session().run()));
    let caption = say!(
        "The logs of all servers, aligned by index. An entry with a solid border is known to be committed; one \
         with a dashed border is not yet."
    );
    let columns = Vec::from_iter(logs.columns.iter().flatten().copied());
    let rows: Html = logs.rows.iter().map(|row| log_row(props, row, &columns, &markers)).collect();
    html! {
        <>
            <div class="panel-tools">{ legend(&logs, &markers) }{ windows(props, &columns, logs.last) }</div>
            { frame(&columns, caption, rows) }
        </>
    }
}

/// A script's list on all servers. Its items are neither tentative nor final, so they have no border.
fn list(props: &DetailsProps, name: &str) -> Html {
    let table = read_list(props, name);
    let row = |row: &LogRow| {
        let items = table.columns.iter().zip(&row.cells).map(|(index, cell)| item(*index, cell.as_ref()));
        line(props, (row.node, row.role, &row.badge), items.collect(), Html::default())
    };
    let caption = say!("The list {name} of each server.", name);
    html! {
        <div class="log-list" key={name.to_owned()}>
            <div class="panel-tools"><b class="mono">{ name.to_owned() }</b>{ windows(props, &table.columns, table.last) }</div>
            { frame(&table.columns, &caption, table.rows.iter().map(row).collect()) }
        </div>
    }
}

fn read_list(props: &DetailsProps, name: &str) -> LogTable {
    props.app.read(|model| {
        let table = |width: u64| {
            list_table(model.session().run(), Some(name), props.choices.log_from, width as usize)
        };
        // One column is enough to learn how long the log is.
        table(width(table(1).last))
    })
}

/// The table around the rows, with the indices as its header.
fn frame(columns: &[u64], caption: &str, rows: Html) -> Html {
    // Separate, fully keyed lists, so that entries keep their elements as they shift.
    let columns: Html = columns
        .iter()
        .map(|index| html! { <th key={*index} scope="col" class="mono">{ *index }</th> })
        .collect();
    html! {
        <div class="log-scroll">
            <table class="log">
                <caption class="unseen">{ caption.to_owned() }</caption>
                <thead>
                    <tr>
                        <th scope="col">{ say!("server") }</th>
                        { columns }
                        <th class="log-rest"><span class="unseen">{ say!("after the end") }</span></th>
                    </tr>
                </thead>
                <tbody>{ rows }</tbody>
            </table>
        </div>
    }
}

/// Paging controls for a log that is longer than the table.
fn windows(props: &DetailsProps, columns: &[u64], last: u64) -> Html {
    let (Some(from), Some(to)) = (columns.first(), columns.last()) else {
        return Html::default();
    };
    let width = width(last);
    if last <= width {
        return Html::default();
    }
    let go = |words, log_from| {
        button(ButtonStyle::Quiet, words, props.app.sends(Msg::Choose(Choices { log_from, ..props.choices })))
    };
    html! {
        <>
            <span class="soft">{ say!("Entries {from} to {to} of {last}", from, to, last) }</span>
            { go(say!("Earlier"), Some(from.saturating_sub(width).max(1))) }
            { go(say!("Later"), Some(from + width)) }
            { go(say!("Follow the end"), None) }
        </>
    }
}

/// A server's entries with their markers. A marker outside the columns follows them, with its index.
fn log_row(props: &DetailsProps, row: &Row, columns: &[u64], all: &LogMarkers) -> Html {
    let own = || all.markers.iter().filter(|one| one.on == row.node);
    let below =
        |index: u64| own().filter(|one| one.index == index).map(|one| marker(all, one)).collect::<Html>();
    let cells =
        columns.iter().zip(&row.entries).map(|(index, cell)| entry(*index, cell.as_ref(), below(*index)));
    let outside = own()
        .filter(|one| !columns.contains(&one.index))
        .map(|one| html! { <span class="log-outside">{ marker(all, one) }{ " " }{ one.index }</span> });
    line(props, (row.node, row.role, &row.badge), cells.collect(), outside.collect())
}

fn line(
    props: &DetailsProps,
    (node, role, badge): (NodeId, RolePicture, &str),
    cells: Html,
    rest: Html,
) -> Html {
    let selected = props.selection == Some(Selection::Node(node));
    let choose = props.app.sends(Msg::Select(Some(Selection::Node(node))));
    html! {
        <tr class={classes!(selected.then_some("selected"), tone::class(role.tone))} key={node.to_string()}>
            <th scope="row">
                <button type="button" class="log-node" onclick={choose}>
                    <b class="letter" aria-hidden="true">{ role.letter }</b>
                    <span class="log-name">{ format!("{node:#}") }</span>
                    <span class="soft">{ badge.to_owned() }</span>
                    <span class="unseen">{ role.name }</span>
                </button>
            </th>
            { cells }
            <td class="log-rest soft">{ rest }</td>
        </tr>
    }
}

fn entry(index: u64, entry: Option<&Entry>, markers: Html) -> Html {
    let markers = html! { <span class="log-marks">{ markers }</span> };
    let Some(Entry { cell, epoch, is_doomed, .. }) = entry else {
        return html! { <td key={index}>{ markers }</td> };
    };
    let state = match (cell.settled, cell.durable) {
        (true, _) => "settled",
        (false, true) => "open",
        (false, false) => "unsynced",
    };
    html! {
        <td key={index}>
            <span class={classes!("cell", state, colour(*epoch), is_doomed.then_some("doomed"))} title={cell.title.clone()}>
                { &cell.label }<span class="epoch">{ &cell.epoch }</span>
            </span>
            { markers }
        </td>
    }
}

fn item(index: u64, cell: Option<&CellPicture>) -> Html {
    let Some(cell) = cell else { return html! { <td key={index}></td> } };
    html! { <td key={index}><span class="log-item mono" title={cell.title.clone()}>{ &cell.title }</span></td> }
}
