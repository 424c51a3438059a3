//! What protocols state about themselves, and that nothing depends on how they look or read.

use std::mem::discriminant;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::{open, open_restyled};
use netsplit_sim::describe::conventions;
use netsplit_sim::describe::state_facts::{EntryKind, SideWords};
use netsplit_sim::describe::{About, MessageKind, Property, Role, Rule, Tone};
use netsplit_sim::extension::{Action, FaultRule, Target};
use netsplit_sim::leader;
use netsplit_sim::order::OrderState;
use netsplit_sim::run::Run;
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::panels::log_markers::LogMarkers;
use netsplit_view::stage::board::Board;
use netsplit_view::stage::layout::Layout;
use netsplit_view::stage::scene::{Scene, Sketches};
use netsplit_view::summary::Summary;
use netsplit_words::{Pseudo, in_english};

/// The most events that are simulated of one scenario.
const EVENTS: u32 = 5_000;

fn record(path: &str) -> RunRecord {
    gallery::find(path).and_then(|item| item.record().ok()).expect(path)
}

/// The scenarios of the protocols in Rust, and a few scripts and maps.
fn scenarios() -> impl Iterator<Item = (&'static str, RunRecord)> {
    let others = ["script/byzantine-generals", "script/zab", "script/two-phase-commit", "services/shop"];
    let paths = gallery::gallery().iter().map(|item| item.path);
    let native = paths.filter(|path| !path.starts_with("script/") && !path.starts_with("services/"));
    native.chain(others).map(|path| (path, record(path)))
}

fn each<T>(items: &'static [T], changed: impl Fn(&'static T) -> T) -> &'static [T] {
    Vec::leak(items.iter().map(changed).collect())
}

/// A description in which every convention points the wrong way.
fn misleading(about: &'static About) -> &'static About {
    let tone = |tone| match tone {
        Tone::Lead => Tone::Plain,
        Tone::Plain => Tone::Lead,
        Tone::Contend => Tone::Assent,
        Tone::Assent => Tone::Client,
        Tone::Client => Tone::Info,
        Tone::Info => Tone::Contend,
    };
    // The texts of a script are its author's, and may name servers.
    let opening = if about.name == "script" { "Well: " } else { "As n1 and n2 know: " };
    let rule = |rule: &'static Rule| Rule {
        name: if rule.name.starts_with("refuse-order") { "decline" } else { "refuse-order" },
        sentence: [opening, rule.sentence].concat().leak(),
        ..*rule
    };
    let property = |it: &'static Property| Property {
        name: if it.name == "deletes-stay" { "finally-gone" } else { it.name },
        ..*it
    };
    Box::leak(Box::new(About {
        roles: each(about.roles, |role| Role {
            name: "server",
            letter: if role.letter == '!' { 'x' } else { '!' },
            tone: tone(role.tone),
            ..*role
        }),
        messages: each(about.messages, |kind| MessageKind { letter: '!', tone: tone(kind.tone), ..*kind }),
        rules: each(about.rules, rule),
        properties: each(about.properties, property),
        ..*about
    }))
}

/// Everything that is decided about a run, without its words.
fn decisions(run: &dyn Run, record: &RunRecord) -> Vec<(&'static str, String)> {
    let summary = Summary::of(run, record);
    let findings = summary.answers().flat_map(|answer| answer.findings.iter().chain([&answer.verdict]));
    let verdicts = Vec::from_iter(findings.map(|finding| (finding.status, finding.moment)));
    let orders =
        Vec::from_iter(run.operator().orders().iter().map(|order| (discriminant(&order.state), order.since)));
    let culprits = Vec::from_iter(run.violations().iter().map(|(_, it)| code::nodes_of(run, &it.note)));
    let board = Board::new(1_000.0, 600.0);
    let scene = Scene { layout: Layout::of(record), sketches: Sketches::default(), size: board.size };
    let stage = StageContent::new(run, &record.scenario, &scene, (&board, None), None);
    let liars = Vec::from_iter(run.topology().servers().map(|id| stage.facts(id).classes()));
    vec![
        ("digest", run.digest().to_string()),
        ("faults", format!("{:?}", run.fault_schedule())),
        ("leader", format!("{:?}", leader::of(run))),
        ("facts", format!("{:?}", run.facts())),
        ("verdicts", format!("{verdicts:?}")),
        ("orders", format!("{orders:?}")),
        ("culprits", format!("{culprits:?}")),
        ("liars", format!("{liars:?}")),
        ("markers", format!("{:?}", LogMarkers::of(run).markers)),
    ]
}

#[test]
fn colours_letters_wording_and_language_change_no_run_and_no_verdict() {
    Pseudo::of_code("xx-brackets").expect("a pseudo-language").speak();
    let (mut strikes, mut refusals, mut violations) = (0, 0, 0);
    for (path, original) in scenarios() {
        let mut struck = original.clone();
        let mut rule = FaultRule::new(Action::Pause, Target::Leader, SimTime(original.scenario.until.0 / 20));
        rule.lasts = Some(SimDuration(rule.at.0));
        struck.change_extension(|extension| extension.faults.push(rule.clone()));
        let has_leaders = open(&original).expect(path).facts().has_leaders();
        for record in [original].into_iter().chain(has_leaders.then_some(struck)) {
            let finished = |mut run: Box<dyn Run>| {
                run.run_until(run.until(), EVENTS).expect(path);
                run
            };
            let expected = in_english(|| decisions(&*finished(open(&record).expect(path)), &record));
            let run = finished(open_restyled(&record, misleading).expect(path));
            assert_eq!(run.about().roles[0].name, "⟦server⟧");
            for (found, expected) in decisions(&*run, &record).into_iter().zip(expected) {
                assert_eq!(found, expected, "{path}");
            }
            strikes += usize::from(run.own_script().len() < run.fault_schedule().len());
            refusals += run
                .operator()
                .orders()
                .iter()
                .filter(|it| matches!(it.state, OrderState::Refused(_)))
                .count();
            violations += run.violations().len();
        }
    }
    assert!(strikes > 50 && refusals > 0 && violations > 5, "{strikes}, {refusals}, {violations}");
}

/// Stored fault rules and searches depend on these.
#[test]
fn the_leaders_candidates_liars_and_requests_of_each_protocol_stay() {
    for (path, expected) in [
        ("raft/lab", "leader | candidate, pre-candidate |  | client request"),
        ("multi-paxos/minority-leader", "leader | proposer |  | client request"),
        ("register/lab-cp", "primary | coordinator |  | forward, client request"),
        ("quorum-replication/lab-nrw", "coordinator | stand-in |  | client request"),
        ("pbft/lying-primary", "primary | between views | lying primary, liar | REQUEST"),
        ("gossip/some-never-hear", " |  |  | client request"),
        ("services/shop", "primary, leader | candidate |  | read request, write request"),
        ("script/byzantine-generals", "commander | waiting | traitor | client request"),
    ] {
        let run = open(&record(path)).expect(path);
        let (about, facts) = (run.about(), run.facts());
        let roles = |is_it: &dyn Fn(u16) -> bool| {
            let all = (0..).zip(about.roles).filter(|(role, _)| is_it(*role));
            Vec::from_iter(all.map(|(_, role)| role.name)).join(", ")
        };
        let requests = facts.requests().iter().map(|kind| about.messages[usize::from(*kind)].name);
        let found = [
            roles(&|role| facts.is_leader(role)),
            roles(&|role| facts.is_candidate(role)),
            roles(&|role| facts.is_liar(role)),
            Vec::from_iter(requests).join(", "),
        ];
        assert_eq!(found.join(" | "), expected, "{path}");
    }
}

/// The conventions read the texts, so each checks the other.
#[test]
fn the_stated_facts_of_servers_and_sides_agree_with_their_texts() {
    let (mut reads, mut snapshots, mut brief_badges, mut pairs) = (0, 0, 0, 0);
    for (path, record) in scenarios().filter(|(_, record)| !record.scenario.has_map()) {
        let mut run = open(&record).expect(path);
        let (stated, read) = (run.facts(), conventions::facts(run.about()));
        assert_eq!(stated.has_deletes(), read.has_deletes(), "{path}");
        for index in 0..run.about().rules.len() as u16 {
            let of =
                |facts: &netsplit_sim::describe::Facts| (facts.is_refusal(index), facts.is_liveness(index));
            assert_eq!(of(&stated), of(&read), "{path}: {index}");
        }
        for _ in 0..10 {
            run.run_until(run.until(), EVENTS / 10).expect(path);
            for id in run.topology().servers() {
                let view = run.node(id);
                let (stated, read) =
                    (run.state_facts().server(id, &view), conventions::server_facts(id, &view));
                assert_eq!((&stated.entries, &stated.positions), (&read.entries, &read.positions), "{path}");
                assert_eq!(stated.brief_badge, read.brief_badge, "{path}");
                reads += stated.entries.iter().filter(|(_, it)| matches!(it, EntryKind::Read { .. })).count();
                snapshots += stated.entries.iter().filter(|(_, it)| *it == EntryKind::Snapshot).count();
                brief_badges += usize::from(stated.brief_badge.is_some());

                let side = run.topology().servers().filter(|other| *other <= id).collect();
                let mut stated = run.state_facts().side(&side);
                // No text tells whether a number of servers matters.
                if let SideWords::Size(text) = stated.words {
                    stated.words = SideWords::One(text);
                }
                assert_eq!(stated, conventions::side_facts(run.side(&side)), "{path}");
                pairs += usize::from(matches!(run.state_facts().side(&side).words, SideWords::Two(..)));
            }
        }
    }
    assert!([reads, snapshots, brief_badges, pairs].iter().all(|count| *count > 0));
}
