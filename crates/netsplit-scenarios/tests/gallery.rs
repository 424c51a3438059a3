//! The gallery's scenarios are described well. `tests/gallery.rs` at the top of the repository runs them.

use netsplit_scenarios::document::expectation::Expectation;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::expect::check;
use netsplit_scenarios::gallery::labs::is_superseded;
use netsplit_scenarios::gallery::{FIRST, find, gallery};
use netsplit_scenarios::open::open;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;

/// The scenarios that the page must offer.
const PROMISED: [&str; 21] = [
    "playground",
    "first-election",
    "leader-crash",
    "split-vote",
    "minority-leader",
    "stale-local-read",
    "read-index-not-stale",
    "wall-round-one-follower",
    "wall-round-one-follower-pre-vote",
    "leader-sends-but-hears-nothing",
    "leader-sends-but-hears-nothing-check-quorum",
    "follower-hears-nothing-but-is-heard",
    "partial-partition",
    "four-nodes-two-and-two",
    "figure-7",
    "figure-8-overwritten",
    "figure-8-committed",
    "amnesia-vote",
    "amnesia-entry",
    "slow-follower-catches-up",
    "retry-takes-effect-once",
];

fn story(name: &str) -> RunRecord {
    let item = find(&format!("raft/{name}")).unwrap_or_else(|| panic!("{name} is not in the gallery"));
    item.record().unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The scenario's expectations that a modified record no longer meets.
fn unmet(record: &RunRecord) -> Vec<String> {
    check(record).err().into_iter().flatten().map(|unmet| unmet.to_string()).collect()
}

#[test]
fn every_promised_story_is_there() {
    for name in PROMISED {
        assert!(find(&format!("raft/{name}")).is_some(), "{name} is missing");
    }
}

#[test]
fn a_story_that_does_not_come_true_is_noticed() {
    let mut record = story("leader-crash");
    record.script.clear();
    let unmet = unmet(&record);
    assert!(
        unmet.iter().any(|sentence| sentence.contains("\"status\"") && sentence.ends_with("found up")),
        "{unmet:?}"
    );
}

#[test]
fn stories_are_told_in_at_most_three_short_sentences() {
    for item in gallery() {
        // The page shows a final address as a short link.
        let summary = item.summary().rsplit_once(" https://").map_or(item.summary(), |(text, _)| text);
        let sentences = summary.matches(". ").count() + usize::from(summary.ends_with('.'));
        assert!((1..=3).contains(&sentences), "{}: {sentences} sentences", item.path);
        assert!(!summary.starts_with("The same") || is_superseded(item.path), "{}: as what?", item.path);
        assert!(summary.chars().count() <= 260, "{}: the summary is long", item.path);
        assert!(
            item.title.chars().count() <= 56 && !item.title.ends_with('.'),
            "{}: {}",
            item.path,
            item.title
        );
    }
}

#[test]
fn a_message_takes_about_a_second_at_the_opening_speed() {
    for item in gallery() {
        let scenario = item.record().expect(item.path).scenario;
        // A map shows flow instead of single messages.
        if scenario.has_map() {
            continue;
        }
        let median = scenario.network.link.delay.median().0;
        let shown = median * 1_000_000 / u64::from(scenario.speed.0);
        // A lab must answer a wall within seconds.
        let least = if scenario.extension.lab.is_some() { 300_000_000 } else { 600_000_000 };
        assert!((least..=1_200_000_000).contains(&shown), "{}: {shown} ns", item.path);
    }
}

/// Five seconds of real time.
const SOON: u64 = 5_000_000_000;

#[test]
fn the_point_of_a_story_shows_within_five_seconds_of_its_opening() {
    for item in gallery() {
        let scenario = item.record().expect(item.path).scenario;
        let Some(point) = scenario.point else {
            // The point of a lab or a playground comes with the visitor's wall.
            assert!(
                item.path == FIRST || scenario.extension.lab.is_some(),
                "{} does not say when its point shows",
                item.path
            );
            continue;
        };
        // The page's tests measure the waits between the moments.
        let point = scenario.extension.moments.first().map_or(point, |first| first.at);
        let shown = point.since(scenario.opens).0 * 1_000_000 / u64::from(scenario.speed.0);
        assert!(shown <= SOON, "{}: {shown} ns", item.path);
    }
}

#[test]
fn the_point_of_a_story_is_something_it_expects_then() {
    for item in gallery() {
        let record = item.record().expect(item.path);
        let Some(point) = record.scenario.point else { continue };
        let by_then = |expected: &Expectation| match expected {
            Expectation::Field { at: Some(at), .. }
            | Expectation::Verdict { at: Some(at), .. }
            | Expectation::Replicas { at: Some(at), .. } => *at <= point && *at > record.scenario.opens,
            Expectation::Mark { after, by: Some(by), at_least, .. } => {
                *by <= point && *after >= record.scenario.opens && *at_least > 0
            }
            _ => false,
        };
        assert!(record.expect.iter().any(by_then), "{}: nothing is expected by its point", item.path);
    }
}

#[test]
fn every_moment_has_an_expectation_and_time_to_be_read() {
    let mut count = 0;
    for item in gallery() {
        let record = item.record().expect(item.path);
        let moments = &record.scenario.extension.moments;
        for moment in moments {
            let is_then = |expected: &Expectation| match expected {
                Expectation::Field { at, .. } | Expectation::Mark { by: at, .. } => *at == Some(moment.at),
                _ => false,
            };
            assert!(record.expect.iter().any(is_then), "{}: {}", item.path, moment.says);
            assert!(moment.says.chars().count() <= 115, "{}: {}", item.path, moment.says);
            count += 1;
        }
        for two in moments.windows(2) {
            let shown = two[1].at.since(two[0].at).0 * 1_000_000 / u64::from(record.scenario.speed.0);
            assert!(shown >= 3_000_000_000, "{}: {}", item.path, two[0].says);
        }
    }
    assert!(count > 90, "{count}");
}

#[test]
fn a_revision_that_adds_moments_has_the_same_run() {
    let is_story = |item: &netsplit_scenarios::gallery::GalleryItem| {
        item.path.starts_with("raft/") && !item.path.starts_with("raft/lab")
    };
    for item in gallery().iter().filter(|item| is_story(item) && item.revision > 1) {
        let digests = [item.revision - 1, item.revision].map(|revision| {
            let record = item.record_at(revision).expect(item.path).expect(item.path);
            assert!(revision == item.revision || record.scenario.extension.moments.is_empty());
            let mut run = open(&record).expect(item.path);
            run.seek(run.until()).expect(item.path);
            run.digest()
        });
        assert_eq!(digests[0], digests[1], "{}", item.path);
    }
}

#[test]
fn a_changed_run_has_no_moments() {
    let changes: [fn(&mut RunRecord); 4] = [
        |record| record.set_seed(99),
        |record| record.set_until(SimTime::from_millis(1_100)),
        |record| _ = record.insert(Entry::new(SimTime::ZERO, Intervention::Pause(NodeId::server(0)))),
        |record| record.follow(&[], None),
    ];
    assert!(story("leader-crash").to_json().contains("moments"));
    for change in changes {
        let mut record = story("leader-crash");
        change(&mut record);
        assert!(!record.to_json().contains("moments"));
    }
}

#[test]
fn a_bad_moment_is_refused_with_its_place() {
    for (moments, place) in [
        (r#"[{"at": "2s", "says": "b"}, {"at": "1s", "says": "a"}]"#, "moments[1].at"),
        (r#"[{"at": "4s", "says": "late"}]"#, "moments[0].at"),
        (r#"[{"at": "1s", "says": " "}]"#, "moments[0].says"),
        (r#"[{"at": "1s", "text": "a"}]"#, "moments[0]"),
    ] {
        let text = format!(r#"{{"protocol": "raft", "until": "3s", "moments": {moments}}}"#);
        let error = RunRecord::from_json(&text).expect_err(moments).to_string();
        assert!(error.contains(place), "{error}");
    }
}

#[test]
fn every_wall_has_a_sketch_to_be_drawn_by() {
    for item in gallery() {
        for entry in item.record().expect(item.path).script {
            let is_wall = matches!(entry.what, Intervention::SetWall(..));
            assert_eq!(is_wall, entry.sketch.is_some_and(|sketch| sketch.path.len() >= 2), "{}", item.path);
        }
    }
}

#[test]
fn a_story_and_its_cure_differ_in_parameters_only() {
    let pairs = [
        ("wall-round-one-follower", "wall-round-one-follower-pre-vote"),
        ("leader-sends-but-hears-nothing", "leader-sends-but-hears-nothing-check-quorum"),
        ("stale-local-read", "read-index-not-stale"),
    ];
    for (ill, cured) in pairs {
        let (ill, mut cured) = (story(ill).without_claims(), story(cured).without_claims());
        assert_ne!(ill.scenario.params, cured.scenario.params);
        cured.scenario.params = ill.scenario.params.clone();
        cured.scenario.title = ill.scenario.title.clone();
        cured.scenario.summary = ill.scenario.summary.clone();
        cured.scenario.point = ill.scenario.point;
        assert_eq!((ill.scenario, ill.script), (cured.scenario, cured.script));
    }
}

#[test]
fn a_lease_read_behind_the_wall_is_not_stale_either() {
    let mut record = story("read-index-not-stale");
    record.scenario.params.insert("read_mode".into(), ParamValue::Name("lease".into()));
    record.expect.retain(|expectation| !matches!(expectation, Expectation::Field { .. }));
    assert_eq!(unmet(&record), Vec::<String>::new());
}

#[test]
fn with_the_flaw_figure_8_loses_a_committed_entry() {
    let mut record = story("figure-8-overwritten");
    record.scenario.flaws.insert("commit-old-terms".into());
    let broken = unmet(&record);
    assert!(broken.iter().any(|sentence| sentence.contains("state-machine-safety")), "{broken:?}");
}

#[test]
fn figure_8_commits_only_with_the_entry_of_its_own_term() {
    let (overwritten, committed) = (story("figure-8-overwritten"), story("figure-8-committed"));
    let same =
        overwritten.script.iter().zip(&committed.script).take_while(|(left, right)| left == right).count();
    assert!(
        matches!(committed.script[same].what, Intervention::Request { .. }),
        "the first difference is the request"
    );
}

#[test]
fn without_its_flaw_a_story_about_operating_raft_breaks_nothing() {
    for (name, failure) in [
        ("direct-switch", "election-safety"),
        ("single-server-bug", "leader-completeness"),
        ("snapshot-without-sessions", "linearizable"),
        ("lease-outlives-transfer", "linearizable"),
    ] {
        let mut record = story(name);
        record.scenario.flaws.clear();
        assert!(unmet(&record).iter().any(|sentence| sentence.contains(failure)), "{name}");
    }
}
