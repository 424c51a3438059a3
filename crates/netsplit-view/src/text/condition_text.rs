//! Descriptions of a run's conditions, and of what a protocol promises under them.

use netsplit_scenarios::registry::promises::Promise;
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::system_model::{Delivery, Failures, SystemModel, Timing};
use netsplit_sim::run::Run;
use netsplit_words::{say, word};

use crate::format;

/// The choices for one part of a system model, strongest assumption first: value, name, and effect on a run.
pub type Choices<T> = [(T, &'static str, &'static str); 3];

/// Timing assumptions.
pub const TIMINGS: Choices<Timing> = [
    (
        Timing::Synchronous,
        word!("synchronous"),
        word!(
            "No message takes more than twice its link's usual delay. No server pauses, and clocks do not drift."
        ),
    ),
    (
        Timing::PartiallySynchronous,
        word!("partially synchronous"),
        word!("Asynchronous at first, then synchronous after a point in time that no server knows."),
    ),
    (
        Timing::Asynchronous,
        word!("asynchronous"),
        word!(
            "One message in five is delayed, with no upper bound. Servers may pause, and clocks may be wrong."
        ),
    ),
];

/// Link assumptions.
pub const DELIVERIES: Choices<Delivery> = [
    (
        Delivery::Reliable,
        word!("reliable"),
        word!(
            "Every message arrives exactly once, unless its sender crashes while sending it. There are no walls."
        ),
    ),
    (
        Delivery::FairLossy,
        word!("fair-lossy"),
        word!("Links lose at least 10 % of messages and duplicate 2 %. Walls may go up."),
    ),
    (
        Delivery::Arbitrary,
        word!("arbitrary"),
        word!("Like fair-lossy, but you may also tamper with messages in the ways the protocol defines."),
    ),
];

/// Server failure assumptions.
pub const FAILURES: Choices<Failures> = [
    (
        Failures::CrashStop,
        word!("crash-stop"),
        word!("A server that has crashed never comes back. It may crash while sending."),
    ),
    (
        Failures::CrashRecovery,
        word!("crash-recovery"),
        word!("A server may restart with the data that was on its disk."),
    ),
    (
        Failures::Byzantine,
        word!("Byzantine"),
        word!(
            "A server may also lose its disk, and you may tamper with its messages in the ways the protocol defines."
        ),
    ),
];

/// Describes a condition in a sentence.
pub fn told(condition: &Condition, run: &dyn Run) -> String {
    match condition {
        Condition::Regions(regions) => {
            let names: Vec<String> = regions.0.iter().map(|region| region.name.clone()).collect();
            say!("The system runs in {regions}.", regions = format::joined(&names))
        }
        Condition::Model(model) => {
            say!("The system model is {names}.", names = format::joined(&names(model)))
        }
        Condition::Capacity(capacity) => {
            let alone = run.topology().servers().next().filter(|_| run.topology().servers == 1);
            let who = capacity
                .server
                .or(alone)
                .map_or_else(|| say!("Each server").to_owned(), |id| format!("{id:#}"));
            say!(
                "{who} has {workers, plural, one {# worker} other {# workers}} and a queue of size {queue}.",
                who,
                workers = capacity.workers,
                queue = capacity.queue
            )
        }
        Condition::Retries(policy) => {
            let (client, attempts) = (policy.client, policy.retries.saturating_add(1));
            match policy.timeout {
                None => say!(
                    "{client} makes {attempts, plural, one {# attempt} other {up to # attempts}}.",
                    client,
                    attempts
                ),
                Some(timeout) => say!(
                    "{client} makes {attempts, plural, one {# attempt} other {up to # attempts}} with a timeout of {timeout}.",
                    client,
                    attempts,
                    timeout
                ),
            }
        }
    }
}

/// The names of the selected parts.
fn names(model: &SystemModel) -> Vec<String> {
    let names = [
        model.timing.map(|timing| TIMINGS[timing as usize].1),
        model.delivery.map(|delivery| DELIVERIES[delivery as usize].1),
        model.failures.map(|failures| FAILURES[failures as usize].1),
    ];
    names.into_iter().flatten().map(|name| netsplit_words::told(name).to_owned()).collect()
}

/// Returns whether a promise applies in a model (`None` if the selected parts do not decide it), and a
/// sentence that says so.
pub fn promised(promise: &Promise, model: &SystemModel) -> (Option<bool>, String) {
    let (timing, delivery, failures) = promise.needs;
    let lacking = |assumed: SystemModel| {
        names(&SystemModel {
            timing: (assumed.timing > Some(timing)).then_some(timing),
            delivery: (assumed.delivery > Some(delivery)).then_some(delivery),
            failures: (assumed.failures > Some(failures)).then_some(failures),
            ..assumed
        })
    };
    let at_worst = SystemModel {
        timing: model.timing.or(Some(Timing::Asynchronous)),
        delivery: model.delivery.or(Some(Delivery::Arbitrary)),
        failures: model.failures.or(Some(Failures::Byzantine)),
        ..*model
    };
    match (&lacking(*model)[..], &lacking(at_worst)[..]) {
        ([], []) => (Some(true), say!("Guaranteed in this model.").to_owned()),
        ([], open) => {
            (None, say!("Guaranteed if the model is at least {names}.", names = format::joined(open)))
        }
        (lacks, _) => (
            Some(false),
            say!("Not guaranteed: the model must be at least {names}.", names = format::joined(lacks)),
        ),
    }
}
