//! A wall or a crash at each moment of the three labs, as a visitor might place it.

use netsplit_scenarios::gallery::{self, labs::LABS};
use netsplit_scenarios::open::open;
use netsplit_scenarios::subject::Subject;
use netsplit_seeds::one_in;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimDuration;
use netsplit_view::explanation::{Explanation, usual_subject};
use netsplit_view::summary::Summary;
use netsplit_view::text::intervention_text;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::{assert_none, claims, told};

/// The sweep covers several requests of each client, in steps of 10 ms.
const MOMENTS: u64 = 40;
/// How long after the fault the visitor asks.
const WAITS: [SimDuration; 2] = [SimDuration::from_millis(340), SimDuration::from_millis(1_200)];

/// A wall around some nodes.
pub(super) fn wall(run: &dyn Run, number: u32, inside: &[NodeId]) -> Intervention {
    let outside = run.topology().everyone().filter(|id| !inside.contains(id));
    let links = outside.flat_map(|other| {
        inside.iter().flat_map(move |one| [Link::new(*one, other), Link::new(other, *one)])
    });
    Intervention::SetWall(
        WallId(number),
        links.filter(|it| !it.from.is_client() || !it.to.is_client()).collect(),
    )
}

/// The crash of each server, and walls around each server and each two neighbours, with and without a client.
fn faults(run: &dyn Run) -> Vec<Intervention> {
    let count = run.topology().servers;
    let mut all = Vec::new();
    for server in run.topology().servers() {
        let (next, client) =
            (NodeId::server((server.index() + 1) % count), NodeId::client(server.index() % 2));
        all.push(Intervention::Crash(server, CrashKind::KeepWritten));
        all.extend(
            [&[server][..], &[server, client], &[server, next, client]].map(|side| wall(run, 1, side)),
        );
    }
    all
}

/// Returns the number of explanations, or what is false.
fn examine(path: &str, moment: u64, fault: usize) -> Result<usize, String> {
    let record = gallery::find(path).unwrap().record().unwrap();
    let mut run = open(&record).unwrap();
    let start = record.scenario.opens + SimDuration::from_millis(10 * moment);
    run.seek(start).unwrap();
    let fault = faults(&*run).swap_remove(fault);
    run.intervene(fault.clone()).unwrap();
    let name = intervention_text::told(&fault, &*run, false);
    let mut count = 0;
    for wait in WAITS {
        run.seek(start + wait).unwrap();
        let of_verdict = usual_subject(&*run, &Summary::of(&*run, &record));
        let waiting = run.history().iter().rfind(|row| row.returned_by(run.step()).is_none());
        for subject in of_verdict.into_iter().chain(waiting.map(|row| Subject::Request(row.invoked.step))) {
            let explanation = Explanation::of(&*run, &record.scenario, &subject, run.step()).unwrap();
            claims::check(&*run, &explanation).map_err(|why| {
                format!("{path}, {name} At {start}, asked {wait} later: {why}\n{}", told(&explanation))
            })?;
            count += 1;
        }
    }
    Ok(count)
}

#[test]
fn a_wall_or_a_crash_at_any_moment_of_a_lab_has_a_true_explanation() {
    let mut cases = Vec::new();
    for path in LABS.iter().flat_map(|lab| lab.paths) {
        let count = faults(&*open(&gallery::find(path).unwrap().record().unwrap()).unwrap()).len();
        cases.extend((0..MOMENTS).flat_map(|moment| (0..count).map(move |fault| (*path, moment, fault))));
    }
    let cases = Vec::from_iter(one_in(13, cases));
    let results: Vec<_> =
        cases.into_par_iter().map(|(path, moment, fault)| examine(path, moment, fault)).collect();
    let explained: usize = results.iter().flatten().sum();
    println!("{} runs, {explained} explanations", results.len());
    assert_none(&Vec::from_iter(results.iter().filter_map(|it| it.clone().err())), results.len());
    assert!(explained > results.len());
}
