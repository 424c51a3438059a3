//! Who leads, in words.

use netsplit_sim::run::{Run, Status};
use netsplit_words::say;

/// The servers that believe they hold a leading role. `None` if no server ever had one, because having no
/// leader is then normal.
pub(crate) fn in_charge(run: &dyn Run) -> Option<String> {
    let facts = run.facts();
    let ever = |id| run.roles(id).iter().any(|(_, role)| facts.is_leader(*role));
    if !run.topology().servers().any(ever) {
        return None;
    }
    let running = run.topology().servers().filter(|id| run.status(*id) != Status::Crashed);
    let leading = running.filter_map(|id| {
        let node = run.node(id);
        let role = run.about().roles.get(usize::from(node.role)).filter(|_| facts.is_leader(node.role))?;
        let badge = if node.badge.is_empty() { String::new() } else { format!(", {}", node.badge) };
        Some(format!("{id:#} {}{badge}", role.name))
    });
    let leading: Vec<String> = leading.collect();
    Some(if leading.is_empty() { say!("no server in charge").to_owned() } else { leading.join("; ") })
}
