//! Outage and recovery as sentences, for one run or for many seeds.

use netsplit_scenarios::measure::aggregate::median;
use netsplit_scenarios::measure::{Outage, Recovery};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use crate::format;

/// The outages and recoveries of some runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Disruption {
    runs: u64,
    /// The length of the outage in each run that had one.
    outages: Vec<SimDuration>,
    /// Whether any of them was not over.
    is_down: bool,
    /// The time to recover in each run that did.
    recoveries: Vec<SimDuration>,
    /// How many of those stayed slower.
    slower: u64,
    /// How many runs did not recover.
    failing: u64,
    /// In how many an outage is open because nothing was sent after the fault.
    untried: u64,
    pub(super) longest: Option<Outage>,
}

/// Where the search for a recovery ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Horizon {
    Cursor,
    NextFault,
    End,
}

impl Disruption {
    pub(super) fn of(runs: u64, each: impl Iterator<Item = (Option<Outage>, Recovery)>) -> Self {
        let mut all = Self { runs, ..Self::default() };
        for (outage, recovery) in each {
            all.outages.extend(outage.map(|outage| outage.length));
            all.is_down |= outage.is_some_and(|outage| !outage.is_over);
            if let Recovery::After(time) | Recovery::Slower(time) = recovery {
                all.recoveries.push(time);
            }
            all.untried += u64::from(recovery == Recovery::Unknown && outage.is_some_and(|it| !it.is_over));
            all.longest = all.longest.into_iter().chain(outage).max_by_key(|it| it.length);
            all.slower += u64::from(matches!(recovery, Recovery::Slower(_)));
            all.failing += u64::from(recovery == Recovery::Never);
        }
        all
    }

    /// `Writes were unavailable for 1.8 s (1.4 to 2.4 s over 100 seeds).` `None` if there is neither an outage nor a
    /// request since a fault.
    pub(super) fn outage(&self, what: &str) -> Option<String> {
        let Some(mut length) = self.spread(&self.outages) else {
            let was_tried = self.failing > 0 || !self.recoveries.is_empty();
            return was_tried.then(|| say!("{what} were never completely unavailable.", what));
        };
        if self.is_down {
            length = say!("at least {length}", length);
        } else if let Some(only) = self.longest.filter(|it| self.outages.len() == 1 && it.unobserved.0 > 0) {
            length = say!(
                "{least} to {most}",
                least = rounded(SimDuration(only.length.0 - only.unobserved.0)),
                most = length
            );
        }
        Some(match self.some_seeds(self.outages.len() as u64) {
            None => say!("{what} were unavailable for {length}.", what, length),
            Some(seeds) => say!("{what} were unavailable {seeds}, for {length}.", what, seeds, length),
        })
    }

    /// `They recovered 12 s after the pause.` Empty if no request has ended since the fault.
    pub(super) fn recovery(&self, since: &str, horizon: Horizon) -> Vec<String> {
        let recovered = self.recoveries.len() as u64;
        let untried = (self.untried > 0).then(|| match self.some_seeds(self.untried) {
            None => say!("They were not tried again {since}.", since),
            Some(seeds) => say!("They were not tried again {since} {seeds}.", since, seeds),
        });
        if recovered + self.failing == 0 {
            return Vec::from_iter(untried);
        }
        let at_once = self.recoveries.iter().filter(|time| time.0 == 0).count() as u64;
        let time = self.spread(&self.recoveries).filter(|_| at_once < recovered);
        let main = match (self.some_seeds(recovered), time) {
            _ if recovered == 0 && self.runs == 1 => Some(never(horizon).to_owned()),
            (None, Some(_)) if 2 * at_once >= recovered => Some(say!(
                "They fared normally {since} {seeds}, and recovered within {time} in the others.",
                since,
                seeds = self.some_seeds(at_once).unwrap_or_default(),
                time = rounded(self.recoveries.iter().copied().fold(SimDuration::ZERO, SimDuration::max))
            )),
            (None, Some(time)) => Some(say!("They recovered {time} {since}.", time, since)),
            (None, None) => (self.slower == 0).then(|| say!("They fared normally {since}.", since)),
            (Some(seeds), Some(time)) => Some(format!("{}, {time} {since}.", partly(&seeds, horizon))),
            (Some(seeds), None) => Some(partly(&seeds, horizon) + "."),
        };
        let slower = (self.slower > 0).then(|| match self.some_seeds(self.slower) {
            None => say!("They stayed slower {since}.", since),
            Some(seeds) => say!("They stayed slower {since} {seeds}.", since, seeds),
        });
        main.into_iter().chain(slower).chain(untried).collect()
    }

    /// `in 3 of 20 seeds`; `None` for all of them.
    fn some_seeds(&self, count: u64) -> Option<String> {
        let [some, all] = [count, self.runs].map(format::grouped);
        (count < self.runs).then(|| say!("in {some} of {all} seeds", some, all))
    }

    /// The median, and the range if there are several times.
    fn spread(&self, times: &[SimDuration]) -> Option<String> {
        let mut times = times.to_vec();
        times.sort_unstable();
        let [least, most] = [*times.first()?, *times.last()?].map(rounded);
        let median = rounded(median(&times)?);
        let least = match (least.split_once(' '), most.split_once(' ')) {
            (Some((number, unit)), Some((_, other))) if unit == other || number == "0" => number,
            _ => least.as_str(),
        };
        let seeds = format::grouped(self.runs);
        Some(match times.len() as u64 {
            1 => median,
            count if count < self.runs => say!("{median} ({least} to {most})", median, least, most),
            _ => say!("{median} ({least} to {most} over {seeds} seeds)", median, least, most, seeds),
        })
    }
}

fn never(horizon: Horizon) -> &'static str {
    match horizon {
        Horizon::Cursor => say!("They have not recovered yet."),
        Horizon::NextFault => say!("They had not recovered by the next fault."),
        Horizon::End => say!("They never recovered."),
    }
}

fn partly(seeds: &str, horizon: Horizon) -> String {
    match horizon {
        Horizon::Cursor => say!("So far they have recovered {seeds}", seeds),
        Horizon::NextFault => say!("Before the next fault they recovered {seeds}", seeds),
        Horizon::End => say!("They recovered {seeds}", seeds),
    }
}

/// `407 ms`, `1.8 s`, `12 s`: more digits would only show when a request happened to arrive.
pub(super) fn rounded(time: SimDuration) -> String {
    let tenths = (time.0 + 50_000_000) / 100_000_000;
    match time.0 {
        0 => "0 s".to_owned(),
        1..1_000_000_000 => format::duration(time),
        _ if tenths < 100 => format::decimal(format!("{}.{} s", tenths / 10, tenths % 10)),
        _ => format!("{} s", format::grouped((time.0 + 500_000_000) / 1_000_000_000)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(millis: u64) -> Recovery {
        Recovery::After(SimDuration::from_millis(millis))
    }

    fn recovery(seeds: &[Recovery], horizon: Horizon) -> String {
        let all = Disruption::of(seeds.len() as u64, seeds.iter().map(|seed| (None, *seed)));
        all.recovery("after the pause", horizon).join(" ")
    }

    fn outage(millis: &[u64], runs: u64, is_down: bool) -> Option<String> {
        let outages = millis.iter().copied().map(SimDuration::from_millis).collect();
        Disruption { runs, outages, is_down, ..Disruption::default() }.outage("Writes")
    }

    #[test]
    fn an_outage_has_its_range_and_the_number_of_seeds() {
        for (found, expected) in [
            (outage(&[1_760], 1, false), "for 1.8 s."),
            (outage(&[125_200], 1, true), "for at least 125 s."),
            (outage(&[2_400, 1_400, 1_800], 3, false), "for 1.8 s (1.4 to 2.4 s over 3 seeds)."),
            (outage(&[900, 1_400], 20, false), "in 2 of 20 seeds, for 900 ms (900 ms to 1.4 s)."),
        ] {
            assert_eq!(found, Some(format!("Writes were unavailable {expected}")));
        }
        assert_eq!(outage(&[], 1, false), None);
    }

    #[test]
    fn never_is_said_only_at_the_end_of_the_run() {
        assert_eq!(recovery(&[Recovery::Never], Horizon::End), "They never recovered.");
        assert_eq!(recovery(&[Recovery::Never], Horizon::Cursor), "They have not recovered yet.");
        assert_eq!(recovery(&[Recovery::Never; 2], Horizon::End), "They recovered in 0 of 2 seeds.");
        assert_eq!(recovery(&[Recovery::Unknown], Horizon::End), "");
    }

    #[test]
    fn seeds_that_fail_or_stay_slow_are_not_hidden_by_those_that_recover() {
        assert_eq!(recovery(&[after(12_300)], Horizon::End), "They recovered 12 s after the pause.");
        assert_eq!(
            recovery(&[after(12_300), Recovery::Never, Recovery::Never], Horizon::End),
            "They recovered in 1 of 3 seeds, 12 s after the pause."
        );
        assert_eq!(
            recovery(&[after(0), after(500), after(0)], Horizon::End),
            "They fared normally after the pause in 2 of 3 seeds, and recovered within 500 ms in the others."
        );
        assert_eq!(
            recovery(&[after(0), Recovery::Slower(SimDuration::ZERO)], Horizon::End),
            "They stayed slower after the pause in 1 of 2 seeds."
        );
    }
}
