//! What has become of the acknowledged writes, in words.

use netsplit_checkers::history::{History, Row};
use netsplit_checkers::words;
use netsplit_scenarios::assessment::{Coverage, Loss, WriteFate};
use netsplit_scenarios::registry::judge;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::account::Account;

/// Describes the fate of an acknowledged write.
pub fn sentence(run: &dyn Run, names: &Account, row: Row, fate: WriteFate) -> String {
    let rows = Coverage::of(run).rows;
    // Converting the whole history would take too long for a frame.
    let name = |row: Row| {
        let alone = History::new(vec![judge::operation(&rows[row], run.step())]);
        words::operation(names, &alone.expect("one operation is a history"), 0)
    };
    let write = name(row);
    match fate {
        WriteFate::Held => say!("{write} survives", write),
        WriteFate::Overwritten(other) => {
            say!("{write} was superseded by {other}", write, other = name(other))
        }
        WriteFate::Stranded => say!("{write} is only on the disk of a crashed server", write),
        WriteFate::LostConflict(other) => {
            say!("{write} was acknowledged but lost a conflict with {other}", write, other = name(other))
        }
        WriteFate::Lost(Loss::ReplacedBy(other)) if other < row => {
            say!(
                "{write} was acknowledged but lost: {other} has prevailed, though it is older",
                write,
                other = name(other)
            )
        }
        WriteFate::Lost(Loss::Abandoned) => {
            say!("{write} was acknowledged but lost: a leader has gone on without it", write)
        }
        WriteFate::Lost(Loss::ReplacedBy(_) | Loss::Vanished) => {
            say!("{write} was acknowledged but lost: no server has it", write)
        }
    }
}
