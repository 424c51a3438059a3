//! The options that add a fault to a scenario: `--pause leader --for 2s --every 5s`.

use anyhow::{Result, anyhow, bail, ensure};
use clap::Args;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::open::open;
use netsplit_sim::describe::graph::{Graph, MapRun};
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::limits;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::stage::regions::{OUTAGE, add_outage};

/// The default length of a fault, and the least time that a run continues after one.
pub(crate) const PHASE: SimDuration = OUTAGE[1].since(OUTAGE[0]);

/// Adds one fault.
#[derive(Args, Debug)]
pub struct FaultArguments {
    /// Crash a server (n2), a part of a map (api, or "api 2"), a region, the leader or the leader-region, from 10 s to 20 s
    #[arg(long, value_name = "TARGET", conflicts_with_all = ["pause", "cut"])]
    pub crash: Option<String>,
    /// Pause such a target instead
    #[arg(long, value_name = "TARGET", conflicts_with = "cut")]
    pub pause: Option<String>,
    /// Cut such a target off instead; a region's clients are cut off with it
    #[arg(long, value_name = "TARGET")]
    pub cut: Option<String>,
    /// When the fault starts; defaults to 10s
    #[arg(long, value_name = "TIME", value_parser = length)]
    pub at: Option<SimDuration>,
    /// How long the fault lasts, or "ever"; defaults to 10s
    #[arg(long = "for", value_name = "TIME", value_parser = lasting)]
    pub lasts: Option<Lasting>,
    /// Repeat the fault, with this time from one start to the next
    #[arg(long, value_name = "TIME", value_parser = length)]
    pub every: Option<SimDuration>,
}

/// How long a fault lasts; `None` if it never ends.
#[derive(Clone, Copy, Debug)]
pub struct Lasting(Option<SimDuration>);

fn length(text: &str) -> Result<SimDuration, String> {
    match text.parse::<SimDuration>() {
        Ok(time) if (1..=limits::DURATION).contains(&time.0) => Ok(time),
        Ok(_) => Err("this time must be more than 0 and at most 1h".to_owned()),
        Err(error) => Err(error.to_string()),
    }
}

fn lasting(text: &str) -> Result<Lasting, String> {
    if text == "ever" { Ok(Lasting(None)) } else { length(text).map(|time| Lasting(Some(time))) }
}

impl FaultArguments {
    fn given(&self) -> Option<(Action, &str)> {
        let options = [(Action::Crash, &self.crash), (Action::Pause, &self.pause), (Action::Cut, &self.cut)];
        options.into_iter().find_map(|(action, target)| Some((action, target.as_deref()?.trim())))
    }

    fn has_times(&self) -> bool {
        self.at.or(self.every).is_some() || self.lasts.is_some()
    }

    fn start(&self) -> SimTime {
        self.at.map_or(OUTAGE[0], |at| SimTime(at.0))
    }

    fn length(&self) -> Option<SimDuration> {
        self.lasts.map_or(Some(PHASE), |lasts| lasts.0)
    }

    /// The end of the shortest run that shows the fault, its first repetition and the recovery; zero without a fault.
    pub(crate) fn end_of_run(&self) -> SimTime {
        let end = self.start() + self.every.unwrap_or_default() + self.length().unwrap_or(PHASE) + PHASE;
        self.given().map_or(SimTime::ZERO, |_| end.min(SimTime(limits::UNTIL)))
    }

    /// Whether the fault becomes a rule. A plain `--cut REGION` is the wall that the page draws instead.
    pub(super) fn is_rule(&self, record: &RunRecord) -> bool {
        self.given().is_some_and(|(action, name)| {
            action != Action::Cut || self.has_times() || region(record, name).is_none()
        })
    }

    pub(super) fn apply(&self, record: &mut RunRecord) -> Result<()> {
        let Some((action, name)) = self.given() else {
            ensure!(!self.has_times(), "--at, --for and --every need a fault: add --crash, --pause or --cut");
            return Ok(());
        };
        let target = target(record, action, name)?;
        if let Some(position) = region(record, name).filter(|_| !self.is_rule(record)) {
            add_outage(record, position);
            return Ok(());
        }
        let mut rule = FaultRule::new(action, target, self.start());
        (rule.lasts, rule.every) = (self.length(), self.every);
        if let Some((lasts, every)) = rule.lasts.zip(rule.every) {
            ensure!(lasts < every, "a fault of {lasts} cannot repeat every {every}: set a shorter --for");
        }
        record.scenario.until = record.scenario.until.max(self.end_of_run());
        record.change_extension(|extension| extension.faults.push(rule));
        Ok(())
    }

    /// Refuses a run that ends before the fault starts, or before it repeats.
    pub(crate) fn check_starts_before(&self, until: SimTime) -> Result<()> {
        let start = self.start();
        ensure!(
            self.given().is_none() || start < until,
            "the fault starts at {start}, but the run ends at {until}: raise --until, or set an earlier --at"
        );
        if let Some(again) = self.every.map(|every| start + every) {
            ensure!(
                again < until,
                "the fault repeats at {again}, but the run ends at {until}: raise --until"
            );
        }
        Ok(())
    }

    /// Refuses a run in which the fault changed nothing, such as one whose system model rules it out.
    pub(crate) fn check_struck(&self, run: &dyn Run) -> Result<()> {
        let is_own = |index: &usize| {
            let entry = &run.fault_schedule()[*index];
            self.given().is_some() && entry.at == self.start() && entry.what.starts_fault()
        };
        let outcomes = (0..run.applied()).filter(is_own).filter_map(|index| run.outcome(index));
        let reasons: Option<Vec<_>> = outcomes.map(|applied| applied.refused).collect();
        match reasons.as_deref() {
            Some([reason, ..]) => bail!("the fault at {} has no effect: {reason}", self.start()),
            _ => Ok(()),
        }
    }

    /// Long timeouts delay a load, and no request would notice a fault before it. An explicit `--at` is taken as meant.
    pub(crate) fn check_meets_load(&self, record: &RunRecord) -> Result<()> {
        let first = record.scenario.extension.load.iter().map(|users| users.start).min();
        match first.filter(|first| self.given().is_some() && self.at.is_none() && *first > self.start()) {
            Some(first) => {
                bail!("the fault starts at {}, but the load only at {first}: set a later --at", self.start())
            }
            None => Ok(()),
        }
    }
}

/// The position of the region with this name, in any case.
fn region(record: &RunRecord, name: &str) -> Option<usize> {
    record.regions()?.0.iter().position(|region| region.name.to_lowercase() == name.to_lowercase())
}

fn target(record: &RunRecord, action: Action, name: &str) -> Result<Target> {
    let regions = record.regions().cloned().unwrap_or_default();
    let names = Vec::from_iter(regions.0.iter().map(|region| region.name.as_str()));
    let known = region(record, name).map(|position| Target::Region(names[position].to_owned()));
    let target = known.clone().unwrap_or_else(|| Target::from(&*name.to_lowercase()));
    if known.is_none()
        && matches!(Target::from(name), Target::Region(_))
        && let Some(graph) = open(record)?.map().map(MapRun::graph)
    {
        return part(&graph, name).ok_or_else(|| {
            let all = Vec::from_iter(graph.groups.iter().map(|group| group.name.as_str()).chain(names));
            anyhow!("there is no part or region {name}; there are {}", all.join(", "))
        });
    }
    if matches!(target, Target::Leader | Target::LeaderRegion) {
        let run = open(record)?;
        ensure!(
            run.facts().has_cluster_leader(),
            "{} has no leader; name a server or a region",
            run.about().title
        );
    }
    if matches!(target, Target::Region(_) | Target::LeaderRegion) {
        ensure!(
            !names.is_empty() || target == Target::LeaderRegion,
            "there is no target {name}: name one server from n1 to n{}, or leader; a region needs at least two regions: add --regions 3, or --preset",
            record.scenario.nodes
        );
        ensure!(
            names.len() > usize::from(action == Action::Cut),
            "a fault of “{name}” needs at least two regions: add --regions 3, or --preset; or name a server or leader"
        );
        ensure!(
            known.is_some() || target == Target::LeaderRegion,
            "there is no region {name}; the regions are {}; other targets are a server, leader and leader-region",
            names.join(", ")
        );
    }
    Ok(target)
}

/// A part by its name, or one instance by its name and number.
fn part(graph: &Graph, name: &str) -> Option<Target> {
    let members = |name| Some(&graph.groups[graph.position(name)?].members[..]);
    match members(name) {
        Some([only]) => Some(Target::Node(*only)),
        Some(all) => all.first().copied().map(Target::PartOf),
        None => {
            let (name, number) = name.rsplit_once(' ')?;
            members(name)?.get(number.parse::<usize>().ok()?.checked_sub(1)?).copied().map(Target::Node)
        }
    }
}
