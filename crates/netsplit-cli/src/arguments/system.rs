//! The options that change the system of a scenario, which several commands can share.

use anyhow::{Result, ensure};
use clap::Args;
use clap::builder::PossibleValuesParser;
use netsplit_explore::sites::{BadLayout, Layout};
use netsplit_scenarios::document::limits::NODES;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::region_presets::{PRESETS, add_region};
use netsplit_scenarios::input::warnings;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::extension::Rate;
use netsplit_sim::latency::Delay;
use netsplit_sim::limits;
use netsplit_sim::time::SimDuration;
use netsplit_view::stage::regions::follow_with_walls;

use super::SetArguments;
use super::fault::FaultArguments;

/// The default of `--apart`.
const APART: SimDuration = SimDuration::from_millis(80);

/// Changes the servers, regions, load and faults of a scenario.
#[derive(Args, Debug)]
pub struct SystemArguments {
    /// Override the scenario's number of servers; they are spread evenly over the regions that have servers
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u16).range(1..=NODES as i64))]
    pub nodes: Option<u16>,
    /// Spread servers and clients over this many regions: Frankfurt, Virginia, Oregon, Tokyo, Sydney
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u8).range(1..=limits::REGIONS as i64))]
    pub regions: Option<u8>,
    /// Put this many servers into each region instead, such as 3+2 or East:3+West:2; they are named A, B, … by default
    #[arg(long, value_name = "LAYOUT", conflicts_with_all = ["nodes", "regions", "preset"], value_parser = sites)]
    pub sites: Option<Layout>,
    /// The round-trip time between any two of these regions; defaults to 80ms
    #[arg(long, value_name = "TIME")]
    pub apart: Option<SimDuration>,
    /// Spread servers and clients over three regions of a cloud provider instead. For etcd, add --set preset=etcd-3.6; for Cassandra, open quorum-replication/lab-cassandra with --set preset=cassandra-5
    #[arg(long, value_name = "NAME", conflicts_with = "regions", value_parser = PossibleValuesParser::new(PRESETS.iter().map(|preset| preset.name)))]
    pub preset: Option<String>,
    /// Requests a second, from all clients together; they arrive at random and never wait for each other
    #[arg(long, value_name = "NUMBER")]
    pub rate: Option<Rate>,
    /// The time that a server needs for a client's request; other messages take none
    #[arg(long, value_name = "TIME")]
    pub service_time: Option<SimDuration>,
    /// The number of messages that a server works on at once; defaults to the scenario's, or else 1
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(1..=limits::WORKERS as i64))]
    pub workers: Option<u32>,
    /// The number of messages that may wait at a server; defaults to the scenario's, or else 5000
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(u32).range(0..=limits::QUEUE as i64))]
    pub queue: Option<u32>,
    /// A fault to add.
    #[command(flatten)]
    pub fault: FaultArguments,
}

fn sites(text: &str) -> Result<Layout, BadLayout> {
    Layout::default().with_sites(text)
}

impl SystemArguments {
    /// Changes the record, and extends its run if the fault needs that. Returns warnings for the user.
    pub(crate) fn apply(&self, record: &mut RunRecord) -> Result<Vec<String>> {
        let before = record.clone();
        if let Some(count) = self.nodes.filter(|count| *count != record.scenario.nodes) {
            set_servers(record, count);
        }
        self.set_regions(record)?;
        follow_with_walls(&before, record);
        let lost = fault_count(&before).saturating_sub(fault_count(record));
        if let Some(rate) = self.rate {
            ensure!(rate != Rate::default(), "--rate 0 leaves nothing to measure: give a rate such as 100");
            record.set_rate(rate);
        }
        self.set_capacity(record)?;
        self.fault.apply(record)?;
        self.fault.check_meets_load(record)?;
        let warning =
            format!("the scenario loses {lost} of its fault entries with the servers or regions they name");
        Ok((lost > 0).then_some(warning).into_iter().chain(warnings::of_change(&before, record)).collect())
    }

    /// These settings, told whether the options add regions.
    pub(crate) fn settings(&self, set: &SetArguments) -> SetArguments {
        let gets_regions = self.sites.is_some() || self.regions.is_some() || self.preset.is_some();
        SetArguments { set: set.set.clone(), is_varied: set.is_varied, gets_regions }
    }

    /// A warning for each value of `--set` that one of these options replaces, since they are applied after it.
    pub(crate) fn overrides(&self, set: &SetArguments) -> Vec<String> {
        self.given().flat_map(|(option, variables)| set.replaced_by(option, variables)).collect()
    }

    /// A warning for each of these options whose value a sweep varies.
    pub(crate) fn replaced_by_sweep(&self, varied: &[&str]) -> Vec<String> {
        // The other options set more than their variables.
        let simple =
            self.given().filter(|(option, _)| !["--sites", "--regions", "--preset"].contains(option));
        let replaced = simple.filter(|(_, variables)| variables.iter().any(|it| varied.contains(it)));
        replaced.map(|(option, _)| format!("--vary replaces {option}; leave one of them out")).collect()
    }

    /// The options that are given, each with the variables that it sets.
    fn given(&self) -> impl Iterator<Item = (&'static str, &'static [&'static str])> {
        let options: [(&str, bool, &[&str]); 8] = [
            ("--nodes", self.nodes.is_some(), &["nodes", "/nodes"]),
            ("--sites", self.sites.is_some(), &["nodes", "/nodes", "delay", "round-trip"]),
            ("--regions", self.regions.is_some(), &["delay", "round-trip"]),
            ("--preset", self.preset.is_some(), &["delay", "round-trip"]),
            ("--rate", self.rate.is_some(), &["rate"]),
            ("--service-time", self.service_time.is_some(), &["request-time"]),
            ("--workers", self.workers.is_some(), &["workers"]),
            ("--queue", self.queue.is_some(), &["queue"]),
        ];
        options
            .into_iter()
            .filter(|(_, is_given, _)| *is_given)
            .map(|(option, _, variables)| (option, variables))
    }

    /// Whether the options set a load, a capacity or a fault rule, whose effect takes a whole run to measure.
    pub(crate) fn needs_whole_run(&self, record: &RunRecord) -> bool {
        self.rate.is_some()
            || self.service_time.is_some()
            || self.workers.or(self.queue).is_some()
            || self.fault.is_rule(record)
    }

    fn set_regions(&self, record: &mut RunRecord) -> Result<()> {
        if self.apart.is_some() {
            ensure!(
                self.preset.is_none(),
                "--apart cannot change the round trips of a --preset: use --regions 3 instead, or leave --apart out"
            );
            let count = self.sites.as_ref().map(|it| it.sites.len()).or(self.regions.map(usize::from));
            ensure!(count > Some(1), "--apart needs at least two new regions: add --regions 3");
        }
        if let Some(layout) = &self.sites {
            ensure!(
                !record.scenario.has_map(),
                "the parts of a map have their own servers: leave --sites out"
            );
            Layout { apart: self.apart.unwrap_or(APART), ..layout.clone() }.place(record);
        }
        if let Some(count) = self.regions {
            let mut regions = Regions::default();
            (0..count).for_each(|_| add_region(&mut regions, self.apart.unwrap_or(APART)));
            record.spread_over(regions);
        }
        if let Some(preset) = PRESETS.iter().find(|preset| Some(preset.name) == self.preset.as_deref()) {
            record.spread_over(preset.regions());
        }
        Ok(())
    }

    fn set_capacity(&self, record: &mut RunRecord) -> Result<()> {
        if let Some(time) = self.service_time {
            record.set_request_time(Delay::Constant(time));
            ensure!(
                record.request_time().is_some(),
                "this protocol serves no requests: leave --service-time out"
            );
        }
        if self.workers.or(self.queue).is_none() {
            return Ok(());
        }
        let owners = record.scenario.topology().servers().map(Some).chain([None]);
        let capacities = Vec::from_iter(owners.filter_map(|server| record.capacity(server).cloned()));
        ensure!(
            !capacities.is_empty(),
            "--workers and --queue have no effect while work takes no time: add --service-time 1ms"
        );
        for mut capacity in capacities {
            capacity.workers = self.workers.unwrap_or(capacity.workers);
            capacity.queue = self.queue.unwrap_or(capacity.queue);
            record.set_condition(Condition::Capacity(capacity));
        }
        Ok(())
    }
}

/// Sets the number of servers, and spreads them evenly over the regions that had any.
fn set_servers(record: &mut RunRecord, count: u16) {
    let before = record.scenario.topology();
    let regions = record.regions().cloned().unwrap_or_default();
    let has_servers = |region: &usize| before.servers().any(|id| regions.of(id) == *region);
    let used = Vec::from_iter((0..regions.0.len()).filter(has_servers));
    record.set_servers(count);
    if used.len() < 2 {
        return;
    }
    let topology = record.scenario.topology();
    for id in topology.servers() {
        record.move_into(id, used[usize::from(id.index()) * used.len() / usize::from(count)]);
    }
    // A client's first server may have moved away.
    topology.clients().for_each(|id| record.move_into(id, regions.of(id)));
}

fn fault_count(record: &RunRecord) -> usize {
    let entries = record.script.iter().filter(|entry| entry.initial_condition().is_none());
    entries.count() + record.scenario.extension.faults.len()
}
