//! The names of servers on the stage.

use netsplit_sim::describe::display::Presentation;
use netsplit_sim::describe::node_names::in_text_of_run;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::Plan;
use crate::format;
use crate::stage::StagePicture;
use crate::stage::layout::Sizes;
use crate::stage::node_picture::{SMALL_NAME, has_small_name};
use crate::svg::measure::{self, Weight};

/// A smaller server has no room for its number.
const LEGIBLE: f64 = 6.5;
/// The most characters of a label that are read aloud.
const LONGEST_LABEL: usize = 120;

/// The name that the protocol gives a server, if any.
pub(super) fn given(presentation: &Presentation, id: NodeId) -> Option<&str> {
    let name = presentation.names.get(usize::from(id.index()));
    name.map(String::as_str).filter(|name| !id.is_client() && !name.is_empty())
}

/// A server's name, or else its id.
pub(super) fn of(presentation: &Presentation, id: NodeId) -> String {
    given(presentation, id).map_or_else(|| id.to_string(), str::to_owned)
}

/// Whether a name fits into a server's outline. One that does not stands beside it.
pub(super) fn fits_inside(name: &str, sizes: Sizes) -> bool {
    let size = if has_small_name(name, sizes.node) { SMALL_NAME } else { crate::tokens::NAME };
    measure::width(name, size, Weight::Strong) <= 2.0 * sizes.node - 3.0
}

/// As many of these names as fit, and the number of the others: `n1, n2 +3`.
pub(super) fn listed(names: &[String], size: f64, room: f64) -> String {
    let with = |count: usize| match names.len() - count {
        0 => names.join(", "),
        more => format!("{} +{more}", names[..count].join(", ")),
    };
    let fits = |text: &String| measure::width(text, size, Weight::Strong) <= room;
    let longest = (1..=names.len()).rev().map(with).find(fits);
    longest.unwrap_or_else(|| measure::clipped(&with(names.len().min(1)), size, Weight::Strong, room))
}

pub(super) fn annotate(run: &dyn Run, plan: &Plan, picture: &mut StagePicture) {
    let (presentation, sizes) = (&*plan.presentation, plan.sizes);
    for (node, server) in picture.nodes.iter_mut().zip(run.display().annotations().servers) {
        if !server.label.is_empty() {
            node.accessible.push_str(", ");
            node.accessible.extend(in_text_of_run(&server.label).chars().take(LONGEST_LABEL));
        }
        if !server.arrows.is_empty() {
            node.accessible.push_str(", ");
            node.accessible.push_str(&say!("points to {servers}", servers = format::names(server.arrows)));
        }
    }
    for node in &mut picture.nodes {
        match given(presentation, node.id) {
            Some(name) if fits_inside(name, sizes) => name.clone_into(&mut node.name),
            _ if sizes.node < LEGIBLE => node.name.clear(),
            _ if sizes.is_tight() => node.name = (node.id.index() + 1).to_string(),
            _ => {}
        }
    }
    // What a server shows must be part of what it is called (WCAG 2.5.3).
    for node in &mut picture.nodes {
        if given(presentation, node.id).is_some_and(|name| !fits_inside(name, sizes)) {
            node.accessible = format!("{}, {}", node.id, node.accessible);
        }
        if node.name == (node.id.index() + 1).to_string() {
            node.accessible = format!("{}, {}", node.accessible, node.name);
        }
    }
}
