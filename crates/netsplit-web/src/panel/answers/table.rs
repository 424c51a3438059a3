//! The tables of the Answers panel: the chosen clients by phase, and the chosen phase by clients.

use netsplit_view::format;
use netsplit_view::metrics::answers::{P50, P99, Question};
use netsplit_words::say;
use yew::prelude::{Callback, Html, classes, html};

use super::Answered;

/// The label of a row, and the question that it answers.
type Row = (String, Question);

pub(super) fn tables(run: &Answered, asked: Question, ask: &Callback<Question>) -> Html {
    let (answers, chosen) = (&run.answers, run.question);
    let phases = answers.phases(&chosen).iter();
    let by_phase =
        Vec::from_iter(phases.map(|&phase| (phase.title().to_owned(), Question { phase, ..chosen })));
    let groups = answers.groups(chosen.split).into_iter();
    let by_group =
        Vec::from_iter(groups.map(|clients| (answers.name(clients), Question { clients, ..chosen })));
    // A row changes only its own part of the question, whose other parts may fit the run later on.
    let ask_phase = ask.reform(move |row: Question| Question { phase: row.phase, ..asked });
    let ask_group = ask.reform(move |row: Question| Question { clients: row.clients, ..asked });
    let has_phases = by_phase.len() > 1;
    html! {
        <div class="answers-tables">
            if has_phases { { table(run, &answers.name(chosen.clients), &by_phase, &ask_phase) } }
            { table(run, chosen.phase.title(), &by_group, &ask_group) }
        </div>
    }
}

fn table(run: &Answered, title: &str, rows: &[Row], ask: &Callback<Question>) -> Html {
    let heads = [say!("Failed"), say!("Goodput"), "p50", "p99", say!("Mean")];
    html! {
        <table>
            if let Some(name) = &run.name { <caption>{ format::capital(name) }</caption> }
            <tr>
                <th scope="col">{ title }</th>
                { for heads.into_iter().map(|head| html! { <th scope="col">{ head }</th> }) }
            </tr>
            { for rows.iter().map(|(label, question)| row(run, label, *question, ask)) }
        </table>
    }
}

fn row(run: &Answered, label: &str, question: Question, ask: &Callback<Question>) -> Html {
    let (figures, is_chosen) = (run.report.figures(&question), question == run.question);
    let lost = (figures.unanswered > 0).then_some("answers-lost");
    html! {
        <tr class={classes!(is_chosen.then_some("answers-chosen"))} title={figures.counts()}>
            <th scope="row" translate="no">
                <button type="button" aria-pressed={is_chosen.to_string()} onclick={ask.reform(move |_| question)}>{ label }</button>
            </th>
            <td class={classes!(lost)}>{ figures.failed() }</td>
            <td>{ figures.goodput() }</td>
            <td>{ figures.percentile(P50) }</td>
            <td>{ figures.percentile(P99) }</td>
            <td>{ figures.mean() }</td>
        </tr>
    }
}
