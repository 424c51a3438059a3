//! The panels of a question: its typed logs, the tables that it may show, and then its other lines as text.

use netsplit_scenarios::sequence::{Draft, LineResult};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::canvas::{Paragraph, TextStyle};
use super::panels::Panel;
use super::table::{Cell, Row, Sign, Table};
use crate::diagram::answers;
use crate::sequence::ReplayError;

/// Every line is written out, because a student has to play them.
pub(super) fn panels(draft: &Draft, run: &mut dyn Run) -> Result<Vec<Panel>, ReplayError> {
    let mut panels = Vec::new();
    let mut lines = Vec::new();
    let (mut since, mut shown) = (SimTime::ZERO, Table::of(run)?);
    for (step, line) in (1..).zip(draft.steps()) {
        let is_table = step == draft.first_step();
        if is_table {
            panels.push(typed_logs(draft, run, line));
        } else {
            let style = if draft.asks(step) { TextStyle::Strong } else { TextStyle::Caption };
            lines.extend([style.of(&line.text)].into_iter().chain(caption(line)));
        }
        if is_table || draft.shows_outcome(step) {
            run.seek(line.at_rest())?;
            let (table, answers) = (Table::of(run)?, answers::since(run, since));
            if !is_table && (table != shown || !answers.is_empty()) {
                let notes = answers.into_iter().map(|(_, answer)| TextStyle::Answer.of(answer)).collect();
                panels.push(Panel { table: table.clone(), notes, caption: std::mem::take(&mut lines) });
            }
            (since, shown) = (run.now(), table);
        }
    }
    if !lines.is_empty() {
        let table = Table { epoch_name: None, columns: Vec::new(), rows: Vec::new() };
        panels.push(Panel { table, notes: lines, caption: Vec::new() });
    }
    Ok(panels)
}

fn caption(line: &LineResult) -> Option<Paragraph> {
    line.caption.as_ref().map(|caption| TextStyle::Strong.of(caption))
}

/// The table has nothing of the history that was found for the logs, such as what it has committed.
fn typed_logs(draft: &Draft, run: &dyn Run, line: &LineResult) -> Panel {
    let length = draft.longest_typed_log();
    let columns = (1..=length).map(|index| format!("#{index}")).collect();
    let mut table = Table { epoch_name: None, columns, rows: Vec::new() };
    let mut notes = Vec::new();
    for (typed, server) in draft.typed_rows().iter().zip((0..).map(NodeId::server)) {
        let name = run.name_of(server);
        let cell =
            |term: &u64| Cell { label: term.to_string(), epoch: None, hue: *term, is_committed: false };
        let cells = (0..length).map(|index| typed.terms.get(index).map(cell)).collect();
        let signs = typed.role.iter().map(|_| Sign::Leader).collect();
        notes.extend(typed.role.iter().map(|role| TextStyle::Answer.of(format!("{name}: {role}"))));
        table.rows.push(Row { name, signs, epoch: 0, cells, is_below_wall: false });
    }
    notes.push(TextStyle::Note.of(say!("Each number is the term of an entry.")));
    Panel { table, notes, caption: Vec::from_iter(caption(line)) }
}
