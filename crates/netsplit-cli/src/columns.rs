//! A human-readable table: the first columns are names, and the rest are numbers.

use std::io::{self, Write};

/// Writes rows of equal length. The first `names` columns are left-aligned.
pub(crate) fn write(rows: &[Vec<String>], names: usize, out: &mut dyn Write) -> io::Result<()> {
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or(0);
    for row in rows {
        let cells = row.iter().enumerate().map(|(column, cell)| {
            let width = width(column);
            if column < names { format!("{cell:<width$}") } else { format!("{cell:>width$}") }
        });
        writeln!(out, "{}", cells.collect::<Vec<_>>().join("  ").trim_end())?;
    }
    Ok(())
}
