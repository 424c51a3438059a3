//! Election times and split votes in the Raft paper and dissertation.

use netsplit_sim::latency::Delay;
use netsplit_sim::time::SimDuration;
use netsplit_tests::elections::Cluster;
use netsplit_tests::parallel::on_all_cores;

fn ms(millis: u64) -> SimDuration {
    SimDuration::from_millis(millis)
}

/// §9.3: five servers, one crashed leader, two survivors whose logs cannot win; one-way latency 3 ms ± 30 %.
fn five_servers(timeout_millis: (u64, u64)) -> Cluster {
    Cluster {
        servers: 5,
        alive: 4,
        behind: 2,
        timeout: (ms(timeout_millis.0), ms(timeout_millis.1)),
        one_way: Delay::Uniform {
            min: SimDuration::from_micros(2_100),
            max: SimDuration::from_micros(3_900),
        },
    }
}

/// Returns the sorted times, in milliseconds, from the leader's crash until all servers know a new leader.
fn failovers(cluster: &Cluster, trials: u64) -> Vec<f64> {
    let times = on_all_cores(0..trials, |seed| cluster.failover(seed, ms(10_000)));
    let mut millis: Vec<f64> =
        times.into_iter().map(|time| time.map_or(f64::INFINITY, |time| time.0 as f64 / 1e6)).collect();
    millis.sort_by(f64::total_cmp);
    millis
}

fn within(seen: f64, expected: f64, tolerance: f64) -> bool {
    (seen / expected - 1.0).abs() <= tolerance
}

#[test]
fn timeouts_of_150_to_155_ms_elect_in_a_median_of_287_ms() {
    let times = failovers(&five_servers((150, 155)), 10_000);
    let median = times[times.len() / 2];
    println!("150–155 ms: median {median:.1} ms over {} runs (paper: 287)", times.len());
    assert!(within(median, 287.0, 0.10), "median {median:.1} ms");
}

#[test]
fn timeouts_of_150_to_200_ms_take_450_to_850_ms_at_worst() {
    let times = failovers(&five_servers((150, 200)), 1_000);
    let worst = times[times.len() - 1];
    println!("150–200 ms: worst {worst:.1} ms of {} runs (paper: 513)", times.len());
    assert!((450.0..=850.0).contains(&worst), "worst {worst:.1} ms");
}

#[test]
fn timeouts_of_12_to_24_ms_elect_in_35_ms_on_average() {
    let times = failovers(&five_servers((12, 24)), 10_000);
    let mean = times.iter().sum::<f64>() / times.len() as f64;
    println!("12–24 ms: mean {mean:.1} ms over {} runs (paper: 35)", times.len());
    assert!(within(mean, 35.0, 0.05), "mean {mean:.1} ms");
    let thousand = failovers(&five_servers((12, 24)), 1_000);
    let worst = thousand[thousand.len() - 1];
    println!("12–24 ms: worst {worst:.1} ms of {} runs (paper: 152)", thousand.len());
    assert!((95.0..=180.0).contains(&worst), "worst {worst:.1} ms");
}

#[test]
fn timeouts_without_randomness_do_not_elect_within_ten_seconds() {
    let times = failovers(&five_servers((150, 150)), 20);
    let median = times[times.len() / 2];
    println!("150–150 ms: median {median:.1} ms of {} runs (paper: above 10 s)", times.len());
    assert!(median > 10_000.0, "median {median:.1} ms");
}

/// The dissertation's chapter 9: n servers of which s are alive, l = one-way latency / timeout range.
fn split_rate(servers: u16, alive: u16, latency_millis: u64, trials: u64) -> f64 {
    let range = 100;
    let cluster = Cluster {
        servers,
        alive,
        behind: 0,
        timeout: (ms(100), ms(100 + range)),
        one_way: Delay::Constant(ms(latency_millis)),
    };
    let splits = on_all_cores(0..trials, |seed| cluster.first_election_splits(seed));
    splits.iter().filter(|split| **split).count() as f64 / trials as f64
}

/// Σ_{k=c−1..s} C(s,k) l^k (1−l)^(s−k), with c = s − ⌊n/2⌋ + 1.
fn split_formula(servers: u16, alive: u16, l: f64) -> f64 {
    let candidates = alive - servers / 2 + 1;
    let choose = |k: u16| (0..k).map(|i| f64::from(alive - i) / f64::from(i + 1)).product::<f64>();
    let term = |k: u16| choose(k) * l.powi(i32::from(k)) * (1.0 - l).powi(i32::from(alive - k));
    (candidates - 1..=alive).map(term).sum()
}

#[test]
fn split_votes_follow_the_dissertations_formula() {
    let cells = [(5, 4, 1, 40_000), (5, 4, 10, 10_000), (5, 4, 20, 10_000), (5, 3, 20, 10_000)];
    for (servers, alive, latency, trials) in cells {
        let l = latency as f64 / 100.0;
        let expected = split_formula(servers, alive, l);
        let seen = split_rate(servers, alive, latency, trials);
        println!(
            "({servers},{alive}) l={l}: {:.3} % split (formula: {:.3} %)",
            seen * 100.0,
            expected * 100.0
        );
        // Four standard deviations of a binomial.
        let tolerance = 4.0 * (expected * (1.0 - expected) / trials as f64).sqrt();
        assert!((seen - expected).abs() <= tolerance, "({servers},{alive}) l={l}: {seen} not {expected}");
    }
}

#[test]
fn the_formula_gives_the_cells_of_the_dissertation() {
    let cells = [(5, 4, 0.01, 0.0006), (5, 4, 0.1, 0.052), (5, 4, 0.2, 0.181), (5, 3, 0.2, 0.488)];
    for (servers, alive, l, printed) in cells {
        assert!((split_formula(servers, alive, l) - printed).abs() < 0.0005, "({servers},{alive}) l={l}");
    }
}
