//! The log table: entries aligned by index across nodes, with positions marked in place.

use netsplit_view::log_table::{LogRow, LogTable, log_table};
use netsplit_view::node_picture::CellPicture;
use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::{DetailsProps, store};
use crate::button::{ButtonStyle, button};
use crate::msg::{Choices, Msg, Selection};
use crate::tone;

/// Number of entries shown side by side for a log of this length: longer numbers need wider columns.
const fn width(last: u64) -> u64 {
    if last < 1_000 { 24 } else { 16 }
}

/// The log table.
pub(crate) fn log(props: &DetailsProps) -> Html {
    let table = props.app.read(|model| {
        let table = |width: u64| log_table(model.session().run(), props.choices.log_from, width as usize);
        // One column is enough to learn how long the log is.
        table(width(table(1).last))
    });
    if table.rows.is_empty() {
        return store::store(props);
    }
    // Separate, fully keyed lists, so that entries keep their elements as they shift.
    let columns: Html = table
        .columns
        .iter()
        .map(|index| html! { <th key={*index} scope="col" class="mono">{ *index }</th> })
        .collect();
    html! {
        <>
            <div class="panel-tools">
                <span class="soft log-legend">{ letters(&table) }</span>
                { windows(props, &table) }
            </div>
            <div class="log-scroll">
                <table class="log">
                    <caption class="unseen">{ say!("The logs of all servers, aligned by index. An entry with a \
                                                    solid border is known to be committed; one with a dashed \
                                                    border is not yet.") }</caption>
                    <thead>
                        <tr>
                            <th scope="col">{ say!("server") }</th>
                            { columns }
                            <th class="log-rest"><span class="unseen">{ say!("after the end") }</span></th>
                        </tr>
                    </thead>
                    <tbody>{ for table.rows.iter().map(|row| line(props, row, &table.columns)) }</tbody>
                </table>
            </div>
        </>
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

fn line(props: &DetailsProps, row: &LogRow, columns: &[u64]) -> Html {
    let selected = props.selection == Some(Selection::Node(row.node));
    let choose = props.app.sends(Msg::Select(Some(Selection::Node(row.node))));
    let cells = columns.iter().zip(&row.cells).zip(&row.marks);
    let cells: Html = cells.map(|((index, cell), marks)| entry(*index, cell.as_ref(), marks)).collect();
    html! {
        <tr class={classes!(selected.then_some("selected"), tone::class(row.role.tone))} key={row.node.to_string()}>
            <th scope="row">
                <button type="button" class="log-node" onclick={choose}>
                    <b class="letter" aria-hidden="true">{ row.role.letter }</b>
                    <span class="log-name">{ row.node.to_string() }</span>
                    <span class="soft">{ &row.badge }</span>
                    <span class="unseen">{ row.role.name }</span>
                </button>
            </th>
            { cells }
            <td class="log-rest soft">{ rest(row) }</td>
        </tr>
    }
}

fn entry(index: u64, cell: Option<&CellPicture>, marks: &[String]) -> Html {
    let marks = if marks.is_empty() {
        Html::default()
    } else {
        html! {
            <span class="log-marks" title={marks.join(", ")}>
                <span aria-hidden="true">{ short(marks) }</span>
                <span class="unseen">{ marks.join(", ") }</span>
            </span>
        }
    };
    let Some(cell) = cell else { return html! { <td key={index}>{ marks }</td> } };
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
            { marks }
        </td>
    }
}

/// Abbreviates `commit`, `match n2` and `match n4` to fit one cell: `c m:2,4`. The legend explains the letters.
fn short(marks: &[String]) -> String {
    let mut text = String::new();
    let mut last = "";
    for mark in marks {
        let (word, of) = mark.split_once(' ').unwrap_or((mark, ""));
        let number = of.trim_start_matches(|c: char| c.is_ascii_alphabetic());
        if word == last && !number.is_empty() {
            text.push(',');
        } else {
            text.push_str(if text.is_empty() { "" } else { " " });
            text.extend(word.chars().take(1));
            text.push_str(if number.is_empty() { "" } else { ":" });
        }
        text.push_str(number);
        last = word;
    }
    text
}

/// The legend for the letters under the cells: `Under an entry: c = commit, m:2 = match n2`.
fn letters(table: &LogTable) -> String {
    let mut words: Vec<&str> = Vec::new();
    let mut meanings = Vec::new();
    for row in &table.rows {
        for mark in row.marks.iter().flatten().chain(&row.marks_before) {
            let word = mark.split(' ').next().unwrap_or_default();
            if !words.contains(&word) {
                words.push(word);
                meanings.push([&*short(std::slice::from_ref(mark)), " = ", mark].concat());
            }
        }
    }
    if meanings.is_empty() {
        return String::new();
    }
    say!("Under an entry: {meanings}", meanings = meanings.join(", "))
}

/// Describes the marks before the first entry or after the last one shown.
fn rest(row: &LogRow) -> String {
    let mut text = String::new();
    let before = row.marks_before.iter().map(|mark| (mark, 0));
    for (mark, index) in before.chain(row.marks_after.iter().map(|(mark, index)| (mark, *index))) {
        text.push_str(if text.is_empty() { "" } else { ", " });
        text.push_str(mark);
        text.push_str(": ");
        text.push_str(&index.to_string());
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_of_many_nodes_take_the_room_of_one() {
        let marks = ["durable", "commit", "match n2", "match n4", "next c1"].map(str::to_owned);
        assert_eq!(short(&marks), "d c m:2,4 n:1");
        assert_eq!(short(&[]), "");
    }
}
