//! The log table: entries aligned by index across nodes, with positions marked in place.

use netsplit_view::panels::log_markers::LogMarkers;
use netsplit_view::panels::log_table::{LogRow, LogTable, abbreviations, list_names, list_table};
use netsplit_view::stage::node_picture::CellPicture;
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
    let table = read_table(props, None);
    if table.rows.is_empty() {
        return store::store(props);
    }
    let markers = props.app.read(|model| LogMarkers::of(model.session().run()));
    let abbreviations = props.app.read(|model| abbreviations(model.session().run(), &table));
    let caption = say!(
        "The logs of all servers, aligned by index. An entry with a solid border is known to be committed; one \
         with a dashed border is not yet."
    );
    let rows: Html = table.rows.iter().map(|row| log_row(props, row, &table.columns, &markers)).collect();
    html! {
        <>
            <div class="panel-tools">{ legend(&abbreviations, &markers) }{ windows(props, &table) }</div>
            { frame(&table, caption, rows) }
        </>
    }
}

/// A script's list on all servers. Its items are neither tentative nor final, so they have no border.
fn list(props: &DetailsProps, name: &str) -> Html {
    let table = read_table(props, Some(name));
    let row = |row: &LogRow| {
        let items = table.columns.iter().zip(&row.cells).map(|(index, cell)| item(*index, cell.as_ref()));
        line(props, row, items.collect(), Html::default())
    };
    let caption = say!("The list {name} of each server.", name);
    html! {
        <div class="log-list" key={name.to_owned()}>
            <div class="panel-tools"><b class="mono">{ name.to_owned() }</b>{ windows(props, &table) }</div>
            { frame(&table, &caption, table.rows.iter().map(row).collect()) }
        </div>
    }
}

fn read_table(props: &DetailsProps, list: Option<&str>) -> LogTable {
    props.app.read(|model| {
        let table =
            |width: u64| list_table(model.session().run(), list, props.choices.log_from, width as usize);
        // One column is enough to learn how long the log is.
        table(width(table(1).last))
    })
}

/// The table around the rows, with the indices as its header.
fn frame(table: &LogTable, caption: &str, rows: Html) -> Html {
    // Separate, fully keyed lists, so that entries keep their elements as they shift.
    let columns: Html = table
        .columns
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
fn windows(props: &DetailsProps, table: &LogTable) -> Html {
    let (Some(from), Some(to)) = (table.columns.first(), table.columns.last()) else {
        return Html::default();
    };
    let width = width(table.last);
    if table.last <= width {
        return Html::default();
    }
    let go = |words, log_from| {
        button(ButtonStyle::Quiet, words, props.app.sends(Msg::Choose(Choices { log_from, ..props.choices })))
    };
    html! {
        <>
            <span class="soft">{ say!("Entries {from} to {to} of {last}", from, to, last = table.last) }</span>
            { go(say!("Earlier"), Some(from.saturating_sub(width).max(1))) }
            { go(say!("Later"), Some(from + width)) }
            { go(say!("Follow the end"), None) }
        </>
    }
}

/// A server's entries with their markers. A marker outside the columns follows them, with its index.
fn log_row(props: &DetailsProps, row: &LogRow, columns: &[u64], all: &LogMarkers) -> Html {
    let own = || all.markers.iter().filter(|one| one.on == row.node);
    let below =
        |index: u64| own().filter(|one| one.index == index).map(|one| marker(all, one)).collect::<Html>();
    let cells =
        columns.iter().zip(&row.cells).map(|(index, cell)| entry(*index, cell.as_ref(), below(*index)));
    let outside = own()
        .filter(|one| !columns.contains(&one.index))
        .map(|one| html! { <span class="log-outside">{ marker(all, one) }{ " " }{ one.index }</span> });
    line(props, row, cells.collect(), outside.collect())
}

fn line(props: &DetailsProps, row: &LogRow, cells: Html, rest: Html) -> Html {
    let selected = props.selection == Some(Selection::Node(row.node));
    let choose = props.app.sends(Msg::Select(Some(Selection::Node(row.node))));
    html! {
        <tr class={classes!(selected.then_some("selected"), tone::class(row.role.tone))} key={row.node.to_string()}>
            <th scope="row">
                <button type="button" class="log-node" onclick={choose}>
                    <b class="letter" aria-hidden="true">{ row.role.letter }</b>
                    <span class="log-name">{ props.app.named(row.node.to_string()) }</span>
                    <span class="soft">{ &row.badge }</span>
                    <span class="unseen">{ row.role.name }</span>
                </button>
            </th>
            { cells }
            <td class="log-rest soft">{ rest }</td>
        </tr>
    }
}

fn entry(index: u64, cell: Option<&CellPicture>, markers: Html) -> Html {
    let markers = html! { <span class="log-marks">{ markers }</span> };
    let Some(cell) = cell else { return html! { <td key={index}>{ markers }</td> } };
    let state = match (cell.settled, cell.durable) {
        (true, _) => "settled",
        (false, true) => "open",
        (false, false) => "unsynced",
    };
    html! {
        <td key={index}>
            <span class={classes!("cell", state)} title={cell.title.clone()}>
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
