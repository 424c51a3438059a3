//! Exports a client history as a self-contained HTML page, with one drawing per key and the order that
//! explains the most operations.
//!
//! Porcupine generates such pages in Go. This page shows the same data and needs neither JavaScript nor a network.

mod layout;

use std::collections::BTreeMap;
use std::io::{self, Write};

use netsplit_checkers::history::{Process, Row};
use netsplit_checkers::model::Model;
use netsplit_checkers::verdict::Order;

use super::partition::{Partition, is_open};
use super::{described, escaped, partitions};
use crate::history::ExportHistory;
use layout::{LANE, Layout};

const STYLE: &str = include_str!("page.css");

const LEGEND: &str = "Each bar is an operation, from its call to its answer. A dashed bar was never answered and \
                      may or may not have happened.";

/// The additional legend for ordered operations, which applies to all objects that hold a single value.
const LEGEND_OF_ORDER: &str = "The line connects operations in an order that explains their answers, and the \
                               numbers give their positions. A red bar fits no valid order with the operations \
                               before it. Hover over a bar to see the key's value after it.";

/// Writes the page. `title` identifies the history, and `verdict` is the result of checking it.
pub fn write_page(
    told: &ExportHistory<'_>,
    order: &Order,
    title: &str,
    verdict: &str,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (title, verdict) = (escaped(title), escaped(verdict));
    writeln!(out, "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">")?;
    writeln!(out, "<meta name=\"viewport\" content=\"width=device-width\">")?;
    writeln!(out, "<title>{title}</title>\n<style>\n{STYLE}</style>")?;
    writeln!(
        out,
        "<h1>{title}</h1>\n<p class=\"verdict\">{verdict}</p>\n<p>{LEGEND} {}</p>",
        if is_ordered(told) { LEGEND_OF_ORDER } else { "" }
    )?;
    for (key, partition) in partitions(told, order) {
        let name = match told.names.key(key) {
            "" => "All operations",
            name => name,
        };
        writeln!(out, "<h2>{}</h2>", escaped(name))?;
        Drawing::of(told, &partition).write(out)?;
    }
    writeln!(out, "<footer>Drawn by Netsplit from the data that Porcupine's visualisation shows.</footer>")
}

/// Siblings coexist, so no order of operations explains them.
fn is_ordered(told: &ExportHistory<'_>) -> bool {
    told.model != Model::Siblings
}

/// The drawing of one key.
struct Drawing<'a> {
    told: &'a ExportHistory<'a>,
    partition: &'a Partition,
    layout: Layout,
    /// The operations that an order explains, in that order.
    order: Vec<Row>,
    /// Each operation's position in the order, from 1, and the key's value after it.
    explained: BTreeMap<Row, (usize, String)>,
}

impl<'a> Drawing<'a> {
    fn of(told: &'a ExportHistory<'a>, partition: &'a Partition) -> Self {
        let steps = if is_ordered(told) { partition.steps(told) } else { Vec::new() };
        let order = steps.iter().map(|(index, _)| partition.rows[*index]).collect();
        let numbered = (1..).zip(steps);
        let explained =
            numbered.map(|(place, (index, state))| (partition.rows[index], (place, state))).collect();
        Self { told, partition, layout: Layout::of(told, &partition.rows), order, explained }
    }

    fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        let (width, height) = self.layout.size();
        writeln!(out, "<div class=\"plot\"><svg width=\"{width}\" height=\"{height}\" role=\"img\">")?;
        writeln!(out, "<title>{} operations</title>", self.partition.rows.len())?;
        self.bands(out, height)?;
        for (lane, process) in self.layout.lanes.iter().enumerate() {
            self.lane(out, lane, *process)?;
        }
        self.line(out)?;
        self.partition.rows.iter().try_for_each(|row| self.bar(out, *row))?;
        writeln!(out, "</svg></div>")
    }

    /// Draws the faults in the background.
    fn bands(&self, out: &mut dyn Write, height: u32) -> io::Result<()> {
        for band in self.told.bands {
            let (from, to) = self.layout.band(band);
            let (width, label) = (to - from, escaped(&band.label));
            write!(out, "<g class=\"band\"><title>{label}</title>")?;
            write!(out, "<rect x=\"{from}\" width=\"{width}\" height=\"{height}\"/>")?;
            writeln!(out, "<text x=\"{}\" y=\"12\">{label}</text></g>", from + 4)?;
        }
        Ok(())
    }

    fn lane(&self, out: &mut dyn Write, lane: usize, process: Process) -> io::Result<()> {
        let name = escaped(self.told.names.process(process));
        writeln!(out, "<text class=\"lane\" x=\"0\" y=\"{}\">{name}</text>", Layout::top(lane) + 17)
    }

    /// Draws the line through the explained operations.
    fn line(&self, out: &mut dyn Write) -> io::Result<()> {
        let mut at = 0;
        let mut points = String::new();
        for row in &self.order {
            let bar = self.layout.bar(*row);
            at = bar.from.max(at);
            points += &format!("{at},{} ", bar.top + LANE / 2);
        }
        writeln!(out, "<polyline points=\"{}\"/>", points.trim_end())
    }

    fn bar(&self, out: &mut dyn Write, row: Row) -> io::Result<()> {
        let operation = &self.told.history.operations()[row];
        let bar = self.layout.bar(row);
        let is_open = is_open(self.told, row);
        let (class, number, tip) = match self.explained.get(&row) {
            Some((place, state)) => {
                let tip = format!(": no. {place} in the order; after it the key holds {state}");
                ("explained", format!("{place} "), tip)
            }
            None if !is_ordered(self.told) => ("explained", String::new(), String::new()),
            None if is_open => ("", String::new(), ": not needed to explain the others".to_owned()),
            None => (
                "unexplained",
                String::new(),
                ": fits no valid order with the operations before it".to_owned(),
            ),
        };
        let open = if is_open { " open" } else { "" };
        let text = escaped(&described(operation));
        write!(out, "<g class=\"{class}{open}\"><title>{text}{tip}</title>")?;
        write!(
            out,
            "<rect x=\"{}\" y=\"{}\" width=\"{}\" height=\"24\" rx=\"4\"/>",
            bar.from, bar.top, bar.width
        )?;
        writeln!(out, "<text x=\"{}\" y=\"{}\">{number}{text}</text></g>", bar.from + 6, bar.top + 17)
    }
}
