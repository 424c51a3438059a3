//! The table of a service map's parts: what each is doing at the cursor.

use std::io::{self, Write};

use netsplit_sim::describe::graph::{Activity, Group, Sample};
use netsplit_sim::run::Run;

use crate::columns;

/// Writes a row for each group of servers, and nothing for a run without a graph.
pub(crate) fn write(run: &dyn Run, out: &mut dyn Write) -> io::Result<()> {
    let Some(map) = run.map() else { return Ok(()) };
    let (graph, activity) = (map.graph(), map.activity());
    let head = ["part", "kind", "instances", "requests/s", "errors/s", "utilization", "queue"];
    let mut rows = vec![head.map(str::to_owned).to_vec()];
    let servers = graph.groups.iter().filter(|group| !group.members.iter().any(|id| id.is_client()));
    rows.extend(servers.map(|group| row(group, &activity)));
    writeln!(out, "In the last seconds before {}:", run.now())?;
    columns::write(&rows, 2, out)?;
    writeln!(out)
}

/// Sums over the instances; the utilization is the mean of those that are in use.
fn row(group: &Group, activity: &Activity) -> Vec<String> {
    let members = || group.members.iter().filter_map(|id| activity.servers.get(usize::from(id.index())));
    let sum = |of: fn(&Sample) -> f32| members().fold(0.0_f32, |sum, member| sum + of(&member.now));
    let shares: Vec<f32> =
        members().filter(|member| !member.is_standby).filter_map(|member| member.now.utilization).collect();
    let utilization = match shares.len() {
        0 => "-".to_owned(),
        count => format!("{:.0}%", 100.0 * shares.iter().sum::<f32>() / count as f32),
    };
    vec![
        group.name.clone(),
        group.caption.to_owned(),
        group.members.len().to_string(),
        format!("{:.1}", sum(|now| now.rate)),
        format!("{:.1}", sum(|now| now.errors)),
        utilization,
        members().map(|member| member.now.queue).sum::<u32>().to_string(),
    ]
}
