//! The labs: scenarios that are one click away, each with its decisive control on the stage.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::time::SimTime;
use netsplit_words::word;

use super::lab_control::{CONSISTENCY_LEVELS, Control, DESIGNS, QUORUMS, SERVERS};
use crate::document::run_record::RunRecord;
use crate::document::{Scenario, Speed};
use crate::gallery;
use crate::registry::level::{Level, fit_apart};
use crate::registry::presets;

/// One lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lab {
    /// Its name, in English.
    pub name: &'static str,
    /// Its scenarios. It opens with the first.
    pub paths: &'static [&'static str],
    /// The slower scenarios that links and lessons name. They keep their runs, and still open as this lab.
    superseded: &'static [&'static str],
    /// The real system that it can become.
    pub real: Option<RealSystem>,
    control: &'static Control,
}

/// A lab as a real system.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RealSystem {
    /// The system's name.
    pub name: &'static str,
    /// The lab's scenario as that.
    pub path: &'static str,
    sites: &'static str,
    control: &'static Control,
}

impl RealSystem {
    /// The usual question about its sites, as a link has it.
    pub const fn sites(self) -> &'static str {
        self.sites
    }
}

/// The labs in the order of the page's header.
pub const LABS: [Lab; 3] = [
    Lab {
        name: word!("CAP"),
        paths: &["register/lab-cp", "register/lab-ap"],
        superseded: &["register/cp-lab", "register/ap-lab"],
        real: None,
        control: &DESIGNS,
    },
    Lab {
        name: word!("Quorums"),
        paths: &["quorum-replication/lab-nrw"],
        superseded: &["quorum-replication/lab"],
        real: Some(RealSystem {
            name: "Cassandra",
            path: "quorum-replication/lab-cassandra",
            sites: "3+3,cassandra",
            control: &CONSISTENCY_LEVELS,
        }),
        control: &QUORUMS,
    },
    Lab {
        name: word!("Raft"),
        paths: &[OPENING],
        superseded: &[gallery::FIRST],
        real: Some(RealSystem { name: "etcd", path: "raft/lab-etcd", sites: "3+2", control: &SERVERS }),
        control: &SERVERS,
    },
];

/// The lab that the page opens without a link.
pub const OPENING: &str = "raft/lab";

/// Whether a lab has taken this scenario's place in the page's gallery.
pub fn is_superseded(path: &str) -> bool {
    LABS.iter().any(|lab| lab.superseded.contains(&path))
}

impl Lab {
    /// The lab that a scenario names, if that is one for its protocol. Superseded labs name none.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let lab = LABS.into_iter().find(|lab| lab.paths[0].split('/').next() == Some(&scenario.protocol))?;
        let is_named =
            scenario.extension.lab.as_ref().is_some_and(|name| name.eq_ignore_ascii_case(lab.name));
        (is_named || lab.superseded.iter().any(|path| scenario.is_from(path))).then_some(lab)
    }

    /// Its control, which depends on whether this scenario is its real system.
    pub fn control(self, scenario: &Scenario) -> &'static Control {
        self.real.filter(|_| is_real(scenario)).map_or(self.control, |real| real.control)
    }

    fn scenario(self, is_real: bool) -> Option<Scenario> {
        scenario(if is_real { self.real?.path } else { self.paths[0] })
    }

    /// Makes a run this lab's real system, or its paper's again. The servers and the faults stay. Each system has its
    /// own speed, so the faults move to the same moments of the playback.
    pub fn switch(self, record: &mut RunRecord, is_real: bool) {
        let Some(mut new) = self.scenario(is_real) else { return };
        let old = &mut record.scenario;
        if old.extension.pacing.is_none() {
            // It is no longer tuned, so only the preset changes.
            let all = presets::all_names(&old.protocol);
            let preset = all[if is_real { all.len() - 1 } else { 0 }];
            presets::set(old, presets::PARAMETER, presets::parse(preset));
            return fit_to_regions(record);
        }
        record.script.iter_mut().for_each(|entry| entry.at = at_speed(entry.at, old.speed, new.speed));
        translate_quorums(old, &mut new);
        new.params.extend(["n", "members"].into_iter().filter_map(|name| old.params.remove_entry(name)));
        for (client, tuned) in old.clients.iter_mut().zip(new.clients.iter().cycle()) {
            client.workload.clone_from(&tuned.workload);
        }
        let Scenario { title, summary, params, extension, network, seed, speed, opens, until, .. } = new;
        let until = record.script.last().map_or(until, |last| until.max(last.at));
        *old =
            Scenario { title, summary, params, extension, network, seed, speed, opens, until, ..old.clone() };
    }

    /// Replaces this lab's tuning, which suits only its own network and load, with the ordinary settings that the
    /// command line has too. Settings that the user has changed stay.
    pub fn untune(self, record: &mut RunRecord) {
        fn reset<T: PartialEq>(own: &mut T, tuned: &T, ordinary: T) {
            if own == tuned {
                *own = ordinary;
            }
        }
        let own = &mut record.scenario;
        let path = self.real.filter(|_| is_real(own)).map_or(self.paths[0], |real| real.path);
        // A link may have the first revision, whose clients do not take turns, and whose preset is the older one.
        let is_current = own.extension.pacing.is_some_and(|pacing| pacing.turn.is_some());
        let tuned = if is_current { scenario(path) } else { first_revision(path) };
        let Some((tuned, mut ordinary)) = tuned.zip(scenario(self.superseded[0])) else { return };
        if is_real(own) {
            let preset = presets::all_names(&own.protocol)[1 + usize::from(is_current)];
            presets::set(&mut ordinary, presets::PARAMETER, presets::parse(preset));
        }
        for (name, value) in ordinary.params {
            if own.params.get(&name) == tuned.params.get(&name) {
                own.set_param(&name, value);
            }
        }
        reset(&mut own.seed, &tuned.seed, ordinary.seed);
        reset(&mut own.network, &tuned.network, ordinary.network);
        for (client, ordinary) in own.clients.iter_mut().zip(ordinary.clients.iter().cycle()) {
            client.workload.clone_from(&ordinary.workload);
        }
        record.change_extension(|extension| (extension.pacing, extension.reconnect_after) = (None, None));
    }

    /// The lab's own scenario that has the same design as this one. `None` if this one has a title of its own.
    pub fn with_design_of(self, scenario: &Scenario) -> Option<RunRecord> {
        let origin = scenario.origin()?.path;
        let paths = [self.paths, self.superseded].into_iter().find(|paths| paths.contains(&origin))?;
        let mut records = paths.iter().filter_map(|path| gallery::find(path)?.record().ok());
        records
            .find(|record| self.control.design_param(&record.scenario) == self.control.design_param(scenario))
    }
}

/// Whether this is the quorum lab with every server a replica, so that a coordinator belongs to its own quorum.
pub fn shows_overlap(scenario: &Scenario) -> bool {
    scenario.params.get("n") == Some(&ParamValue::Number(scenario.nodes.into()))
        && Lab::of(scenario).is_some_and(|lab| lab.control.sets_quorums())
}

/// Cassandra has N replicas in each region, so N must not exceed the servers of one.
pub fn fit_to_regions(record: &mut RunRecord) {
    let each = u64::from(record.scenario.nodes) / record.regions().map_or(1, |all| all.0.len().max(1) as u64);
    if is_real(&record.scenario)
        && let Some(ParamValue::Number(n)) = record.scenario.params.get_mut("n")
    {
        *n = each.clamp(1, *n);
    }
}

fn scenario(path: &str) -> Option<Scenario> {
    Some(gallery::find(path)?.record().ok()?.scenario)
}

fn first_revision(path: &str) -> Option<Scenario> {
    Some(gallery::find(path)?.record_at(1)?.ok()?.scenario)
}

fn real_values(protocol: &str) -> Vec<(&'static str, ParamValue)> {
    presets::names(protocol).last().and_then(|name| presets::values(protocol, name)).unwrap_or_default()
}

/// Whether a lab is [its real system](Lab::real).
pub fn is_real(scenario: &Scenario) -> bool {
    real_values(&scenario.protocol)
        .first()
        .is_some_and(|(name, value)| scenario.params.get(*name) == Some(value))
}

/// The time that playback reaches at the speed `to`, when it would reach this one at the speed `from`.
pub fn at_speed(time: SimTime, from: Speed, to: Speed) -> SimTime {
    SimTime((u128::from(time.0) * u128::from(to.0) / u128::from(from.0.max(1))) as u64)
}

/// The consistency levels that differ within one region.
pub(super) const LEVELS: [Level; 5] = [Level::One, Level::Two, Level::Three, Level::Quorum, Level::All];

/// The replies that one of these levels needs; `None` if `n` replicas are too few for it.
pub(super) fn replies(level: &str, n: u16) -> Option<u16> {
    let level = LEVELS.into_iter().chain(Level::ASCENDING).find(|it| it.name() == level)?;
    (1..=n).find(|count| fit_apart(&[(level, 0)], &[n as u8], &[*count as u8]))
}

/// Turns R and W into levels, or back, so that the other system does not seem to have cured a stale read.
fn translate_quorums(old: &Scenario, new: &mut Scenario) {
    let Some(&ParamValue::Number(n)) = old.params.get("n") else { return };
    for (count, level) in [("r", "read_level"), ("w", "write_level")] {
        let needs = |name: &str| replies(name, n as u16).map_or(n, u64::from);
        match (old.params.get(count), old.params.get(level)) {
            (_, Some(ParamValue::Name(name))) if is_real(old) => {
                new.set_param(count, ParamValue::Number(needs(name)));
            }
            (Some(ParamValue::Number(wanted)), _) => {
                let by_preference = ["QUORUM", "ONE", "ALL", "TWO", "THREE"].into_iter();
                let nearest = by_preference.min_by_key(|name| needs(name).abs_diff(*wanted));
                new.set_param(level, presets::parse(nearest.unwrap_or_default()));
            }
            _ => {}
        }
    }
}
