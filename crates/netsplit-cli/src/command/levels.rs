//! `netsplit levels`: the table of write level, read level and situation.

use std::io::Write;

use anyhow::Result;
use netsplit_explore::levels::Situation::{Healthy, RegionCutOff, ServerDown};
use netsplit_explore::levels::{Cell, Deployment, Level, REPLICAS};

use crate::columns;
use crate::exit::Exit;

const REGIONS: [&str; 3] = ["A", "B", "C"];

const KEY: &str = "\
Each cell has the regions whose clients can write, those whose clients can read, and whether a read can miss an
acknowledged write: never (fresh), only one from another region (local), or even one from its own (stale).
The write and the read both happen during the situation, with no repair in between.";

pub(super) fn levels(out: &mut dyn Write) -> Result<Exit> {
    writeln!(out, "{KEY}\n")?;
    let (mut cells, mut confirmed) = (0, 0);
    for regions in [2, 3] {
        let pairs = Vec::from_iter(
            Level::ASCENDING.into_iter().flat_map(|write| Level::ASCENDING.map(|read| (write, read))),
        );
        let mut rows = vec![vec!["write".to_owned(), "read".to_owned()]];
        rows.extend(pairs.iter().map(|(write, read)| vec![write.name().to_owned(), read.name().to_owned()]));
        for (situation, head) in
            [(Healthy, "healthy"), (ServerDown, "one down in A"), (RegionCutOff, "A cut off")]
        {
            let deployment = Deployment { regions, situation };
            let (predicted, observed) = (deployment.predicted(), deployment.observed()?);
            rows[0].push(head.to_owned());
            for (row, (write, read)) in rows[1..].iter_mut().zip(&pairs) {
                let [predicted, observed] =
                    [&predicted, &observed].map(|behaviour| behaviour.cell(*write, *read));
                (cells, confirmed) = (cells + 1, confirmed + u32::from(predicted == observed));
                let doubt = if predicted == observed {
                    String::new()
                } else {
                    format!("(runs: {})", shown(&observed))
                };
                row.push(shown(&predicted) + doubt.as_str());
            }
        }
        writeln!(out, "Regions {}, with {REPLICAS} replicas each", REGIONS[..regions].join(", "))?;
        columns::write(&rows, rows[0].len(), out)?;
        writeln!(out)?;
    }
    writeln!(out, "Runs confirm {confirmed} of {cells} cells.")?;
    Ok(if confirmed == cells { Exit::Fine } else { Exit::NotAsExpected })
}

fn shown(cell: &Cell) -> String {
    let [writers, readers] = [&cell.writers, &cell.readers].map(|regions| match regions.as_slice() {
        [] => "-".to_owned(),
        regions => regions.iter().map(|region| REGIONS[*region]).collect(),
    });
    let staleness = match (cell.is_stale_within, cell.is_stale_across) {
        _ if cell.writers.is_empty() || cell.readers.is_empty() => "",
        (true, _) => "stale",
        (false, true) => "local",
        (false, false) => "fresh",
    };
    format!("{writers:3} {readers:3} {staleness:7}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_confirm_every_cell_and_the_usual_pairs_are_as_cassandra_documents_them() {
        let mut out = Vec::new();
        levels(&mut out).unwrap();
        let out = String::from_utf8(out).unwrap();
        let lines = Vec::from_iter(out.lines().map(|line| Vec::from_iter(line.split_whitespace()).join(" ")));
        for line in [
            "QUORUM QUORUM AB AB fresh AB AB fresh - -",
            "QUORUM QUORUM ABC ABC fresh ABC ABC fresh BC BC fresh",
            "LOCAL_QUORUM LOCAL_QUORUM AB AB local AB AB local AB AB local",
            "EACH_QUORUM LOCAL_QUORUM AB AB fresh AB AB fresh - AB",
            "QUORUM LOCAL_QUORUM AB AB stale AB AB fresh - AB",
            "ALL ONE AB AB fresh - AB - AB",
            "Runs confirm 216 of 216 cells.",
        ] {
            assert!(lines.iter().any(|printed| printed == line), "{line}\n{out}");
        }
    }
}
