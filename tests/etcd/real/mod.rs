//! A situation on real etcd, whose members this starts and stops.

mod api;
mod cluster;
mod go_client;
pub(crate) mod network;
mod plan;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use netsplit_sim::time::SimTime;
use tokio::time::{Instant, sleep_until, timeout, timeout_at};

use crate::comparison::outcome::{Ending, Observed, Request};
use cluster::Cluster;
pub(crate) use plan::Plan;
use plan::Step;

/// Runs a program, and returns what it has printed.
pub(crate) fn output(command: &mut Command) -> Result<String> {
    let output = command.output().with_context(|| format!("could not start {command:?}"))?;
    ensure!(
        output.status.success(),
        "{command:?} failed: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy_owned(output.stdout))
}

/// Unpacks Debian's packages into a folder, since installing them would start a service.
pub(crate) fn from_debian(folder: &Path) -> Result<PathBuf> {
    let program = folder.join("debian/usr/bin/etcd");
    if !program.with_file_name("etcdctl").exists() {
        fs::create_dir_all(folder)?;
        let unpack = "for p in etcd-server etcd-client; do apt-get download $p && dpkg -x ${p}_*.deb debian || exit; done";
        output(Command::new("sh").args(["-c", unpack]).current_dir(folder)).context(
            "could not get Debian's etcd-server; run `apt-get update`, or name a program with --etcd",
        )?;
    }
    Ok(program)
}

/// Makes one run. The members' logs stay in `folder`.
#[tokio::main(flavor = "current_thread")]
pub(crate) async fn observe(plan: &Plan, etcd: &Path, folder: &Path) -> Result<Observed> {
    let mut cluster = Cluster::start(plan, etcd, folder).await?;
    let patience = Duration::from_nanos(plan.number("client_timeout"));
    let go_client = if plan.rotates() { Some(cluster.start_go_client(patience).await?) } else { None };
    let start = Instant::now();
    let instant = move |time: SimTime| start + Duration::from_nanos(time.0);
    let now = move || SimTime(start.elapsed().as_nanos() as u64);
    let end = instant(plan.scenario.until);
    let requests = Vec::from_iter(plan.requests.iter().map(|&request| {
        let api = cluster.api(plan::home(&plan.scenario, request.client));
        let (is_serializable, go_client) = (plan.has("follower_reads", "stale"), go_client.clone());
        tokio::spawn(async move {
            sleep_until(instant(request.sent)).await;
            let sent = now();
            let performed = async {
                match go_client {
                    Some(client) => client.perform(request.operation, is_serializable).await,
                    None => api.perform(request.operation, is_serializable).await,
                }
            };
            let ending = timeout_at(end, timeout(patience, performed)).await;
            Request {
                sent,
                ended: ending.ok().map(|ending| (now(), ending.unwrap_or(Ending::Unanswered))),
                ..request
            }
        })
    }));
    let mut observed = Observed { requests: Vec::new(), orders: Vec::new(), samples: Vec::new() };
    for (at, step) in &plan.steps {
        sleep_until(instant(*at)).await;
        match *step {
            Step::Sample => observed.samples.push(cluster.sample().await),
            Step::Order(node, order) => observed.orders.push(cluster.order(node, order).await?),
            Step::Kill { node, loses_disk } => cluster.kill(node, loses_disk)?,
            Step::Restart(node) => cluster.restart(node)?,
            Step::Signal(node, signal) => cluster.signal(node, signal)?,
            Step::SlowDisk(node, delay) => cluster.slow_disk(node, delay).await?,
            Step::Wall(id, ref cuts) => cluster.network.set_wall(id, cuts)?,
        }
    }
    for request in requests {
        observed.requests.push(request.await?);
    }
    Ok(observed)
}
