//! The answer sheet as Markdown: predictions, goals met and answers, with the links that prove them.
//! `netsplit-grading` parses it: links are in angle brackets, and the name, the lesson's digest and the predictions
//! are in backticks.

use netsplit_scenarios::lesson::content::{Block, plain};
use netsplit_scenarios::lesson::naming::sheet_numbers;
use netsplit_sim::encode::Digest;
use netsplit_words::say;

use crate::state::model::teaching::change::Spot;
use crate::state::model::teaching::learning::Learning;

/// The answer sheet. `page` is the URL of the page, and `link` is the fragment of the current run.
pub fn sheet(learning: &Learning, page: &str, link: &str, digest: Digest) -> String {
    let lesson = learning.lesson();
    let mut lines = vec![["# ", &lesson.title].concat(), String::new()];
    if let Some(student) = learning.student() {
        lines.extend([say!("Student: {id}", id = student.id()), String::new()]);
    }
    if !learning.signature().is_empty() {
        lines.extend([format!("`name = {}`", learning.signature().replace('`', "'")), String::new()]);
    }
    lines.extend([["`lesson-digest=", &lesson.digest, "`"].concat(), String::new()]);
    for (step, part) in lesson.steps.iter().enumerate() {
        let said: Vec<String> = (0..part.body.len())
            .flat_map(|block| block_lines(learning, page, Spot { step, block }, &part.body[block]))
            .collect();
        if !said.is_empty() {
            lines.push(["## ", &part.title].concat());
            lines.push(String::new());
            lines.extend(said);
        }
    }
    for answer in learning.outdated_answers() {
        lines.extend([
            ["## ", say!("An answer to a question that has since changed")].concat(),
            String::new(),
        ]);
        lines.extend(quoted(answer).chain([String::new()]));
    }
    lines.push(["## ", say!("The run at the end")].concat());
    lines.push(String::new());
    lines.push(["<", page, link, ">"].concat());
    lines.push(String::new());
    lines.push(say!("Digest: {digest}", digest));
    lines.push(String::new());
    lines.join("\n")
}

fn block_lines(learning: &Learning, page: &str, spot: Spot, block: &Block) -> Vec<String> {
    match block {
        Block::Predict(predict) => {
            let said = learning.counted(spot);
            let mut lines = vec![["**", &plain(&predict.ask), "**"].concat(), String::new()];
            lines.push(match said {
                None => say!("- no prediction").to_owned(),
                Some(said) => {
                    let choice = plain(&predict.choices[said.choice].say);
                    let mark = match said.right {
                        None => say!("not run"),
                        Some(right) if right == said.choice => say!("right"),
                        Some(_) => say!("wrong"),
                    };
                    let named = sheet_numbers(learning.lesson(), spot.step)
                        .into_iter()
                        .find(|(block, _)| *block == spot.block);
                    let number = named.map_or(spot.block + 1, |(_, number)| number);
                    let key = format!("`predict {}.{} = {}`", spot.step + 1, number, said.choice + 1);
                    // A teacher may move the paragraphs of a lesson that is out.
                    let wording =
                        learning.own.as_ref().map(|_| format!(" `wording={}`", learning.keys.at(spot)));
                    format!("- {choice} ({mark}) {key}{}", wording.unwrap_or_default())
                }
            });
            lines.push(String::new());
            lines
        }
        Block::Goal(goal) => {
            let number = learning.lesson().goals().position(|(_, other)| other.name == goal.name);
            let state = number.and_then(|number| learning.goals().states().get(number));
            let met = state.and_then(|state| state.met.as_ref());
            let mark = if met.is_some() { "- [x] " } else { "- [ ] " };
            let mut lines = vec![[mark, &plain(&goal.say)].concat()];
            lines.extend(met.map(|(_, link)| match link.is_empty() {
                true => ["  ", say!("The course had no room for the link.")].concat(),
                false => ["  <", page, link, ">"].concat(),
            }));
            lines.push(String::new());
            lines
        }
        Block::Question(question) => {
            let answer = quoted(learning.answer(spot));
            let mut lines = vec![["**", &plain(&question.ask), "**"].concat(), String::new()];
            lines.extend(answer);
            lines.push(String::new());
            lines
        }
        _ => Vec::new(),
    }
}

fn quoted(answer: &str) -> impl Iterator<Item = String> {
    answer.lines().map(|line| ["> ", line].concat())
}
