//! A section of a paper, with the paper's name and a link to it.

use netsplit_sim::describe::Paper;
use yew::prelude::{Html, html};

/// Renders `§5.3` as a link that names its paper, or as plain text if it is in none of `papers`.
pub(crate) fn citation(papers: &[Paper], section: &str) -> Html {
    match Paper::cite(papers, section) {
        (text, Some(paper)) => html! {
            <a class="citation" href={paper.url} title={paper.title} translate="no" target="_blank"
                rel="noopener noreferrer">{ text }</a>
        },
        (text, None) => Html::from(text),
    }
}
