//! Starts the runs of a search.

use netsplit_scenarios::document::limits;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::faults::types::fault_types;
use netsplit_scenarios::registry::tolerance::FaultTypes;
use netsplit_sim::extension::Rate;
use netsplit_sim::history::Function;
use netsplit_sim::workload::Workload;

use super::action::Action;
use super::blackout;
use super::finding::Finding;
use super::goal::Goal;
use super::nemesis::Nemesis;
use super::plan::Plan;
use super::random::{Choose, keyed};
use super::scheduler::{MOST_SERVERS_OF_WALKS, Method, Scheduler};
use super::search::{FindError, Search};
use super::steps::untimed;
use super::stress::multiply_requests;
use super::strike::is_open_loop;
use super::trial::Trial;

/// Many requests of a walk are never answered, and each of those blocks a client.
const WALK_CLIENTS: usize = 4;
/// The most requests a second in a map's runs with faults. A fault hits single requests, so more only cost time.
const MAP_RATE: f64 = 50.0;

impl Search {
    /// Starts the run with this number. The first has no faults.
    pub fn trial(&self, number: u64) -> Result<Trial, FindError> {
        self.trial_tracing(number, true)
    }

    /// The same, where a run reports its lines only if they are still wanted.
    pub(crate) fn trial_tracing(&self, number: u64, is_wanted: bool) -> Result<Trial, FindError> {
        let traces = is_wanted && !self.statements.is_empty();
        match Method::of(self, number) {
            Method::Aimed => self.start(number, Plan::of(self, number), &self.goal, traces),
            Method::Random => self.start(number, Plan::random(self, number), &self.goal, traces),
            Method::Outages => self.start(number, Plan::outages(self, number), &self.goal, traces),
            Method::Absence => self.start(number, Plan::absence(self, number), &self.goal, traces),
            Method::Focused => self.start(number, Plan::focused(self, number), &self.goal, traces),
            Method::Long => self.start(number, Plan::long(self, number), &self.goal, traces),
            Method::Repeated => self.start(number, Plan::repeated(self, number), &self.goal, traces),
            Method::Blackout => self
                .start(number, Plan::blackout(self, number), &self.goal, traces)
                .map(|trial| trial.with_most_steps(blackout::MOST_STEPS)),
            Method::Walks => self.start_walks(number, traces),
        }
    }

    fn start_walks(&self, number: u64, traces: bool) -> Result<Trial, FindError> {
        let (mut draw, own) = (keyed(self.seed, number), self.base.scenario.nodes);
        let servers = if own <= MOST_SERVERS_OF_WALKS && draw.one_in(6) { own } else { self.fewest_servers };
        let mut record =
            untimed::record(&self.base, servers, if self.operations.is_empty() { 0 } else { WALK_CLIENTS });
        record.scenario.seed = draw.below(1_000_000);
        let judge = self.judge(&self.goal, false);
        Ok(Trial::new(number, record, judge, Scheduler::walks(self, servers, draw), traces)?)
    }

    pub(super) fn start(
        &self,
        number: u64,
        plan: Plan,
        goal: &Goal,
        traces: bool,
    ) -> Result<Trial, FindError> {
        let mut record = self.base.clone();
        record.set_servers(plan.servers);
        (record.scenario.seed, record.scenario.until) = (plan.seed, plan.until);
        multiply_requests(&mut record, plan.load);
        if number > 0 && record.scenario.has_map() && record.rate() > MAP_RATE {
            record.set_rate(Rate::new(MAP_RATE).unwrap_or_default());
        }
        if plan.tactics.iter().any(|tactic| matches!(tactic.action, Action::Request | Action::CrossCheck)) {
            // It takes two clients for compare-and-sets to compete.
            let competes = code::param(&record.scenario).is_some()
                && self.operations.iter().any(|it| it.function == Function::Cas);
            add_idle_clients(&mut record, 1 + usize::from(competes));
        }
        // An intervention discards the rest of the schedule, so the nemesis applies the scenario's own entries.
        let (initial, later) =
            record.script.into_iter().partition(|entry| entry.initial_condition().is_some());
        record.script = initial;
        let judge = self.judge(goal, plan.judges_liveness);
        let nemesis = Nemesis::new(plan, &record, later);
        Ok(Trial::new(number, record, judge, Scheduler::Nemesis(Box::new(nemesis)), traces)?)
    }

    /// Starts a given run, to see whether it meets the goal.
    pub fn replay(&self, record: RunRecord) -> Result<Trial, FindError> {
        let is_within = |faults: &FaultTypes| fault_types(&record.scheduled()).is_subset(faults);
        let judges_liveness = self.faults_for_liveness.as_ref().is_some_and(is_within);
        let judge = self.judge(&self.goal, judges_liveness);
        Ok(Trial::new(0, record, judge, Scheduler::Timed, false)?)
    }

    /// Starts the run of an earlier finding with this search's code and parameters. `None` if that run no
    /// longer applies, for example because the script now tolerates fewer faults.
    pub fn retry(&self, earlier: &Finding) -> Option<Trial> {
        let (mut record, now) = (earlier.record.clone(), &self.base.scenario);
        let applies = record.scenario.protocol == now.protocol
            && fault_types(&record.scheduled()).is_subset(&self.faults);
        (record.scenario.params, record.scenario.flaws) = (now.params.clone(), now.flaws.clone());
        record.scenario.extension.map.clone_from(&now.extension.map);
        (record.scenario.title, record.scenario.rollouts) = (now.title.clone(), now.rollouts.clone());
        // Shrinking may have removed the end of a fault, after which no progress is owed.
        let judge = self.judge(&self.goal, false);
        let trial = if earlier.goal.is_liveness(&self.liveness) {
            self.replay(record).ok()
        } else {
            Trial::new(0, record, judge, Scheduler::Timed, false).ok()
        };
        trial.filter(|_| applies)
    }
}

/// Adds clients for the requests of the search, unless enough of the scenario's can make them.
fn add_idle_clients(record: &mut RunRecord, wanted: usize) {
    let idle = record.scenario.topology().clients().filter(|id| is_open_loop(record, *id)).count();
    for _ in (idle..wanted).take(limits::CLIENTS.saturating_sub(record.scenario.clients.len())) {
        record.add_client();
        record
            .scenario
            .clients
            .last_mut()
            .into_iter()
            .for_each(|it| it.workload = Workload::Script(Vec::new()));
    }
}
