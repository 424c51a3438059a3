//! The stage's one sentence: what it says while a lab plays, and how long it stays.

use netsplit_seeds::combinations;
use netsplit_sim::history::Outcome;
use netsplit_sim::id::{Link, NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::wall;
use netsplit_view::summary::{Status, Summary};
use netsplit_view::text::lab_note::{Miss, usual_wall};
use netsplit_view::text::wall_effect::WallEffect;
use netsplit_web::stage::sentence::{Sentence, SentenceChooser};
use netsplit_web::state::model::Model;
use netsplit_web::state::msg::{Msg, Selection};
use netsplit_web::state::stage_contract::Side;

use crate::host_actions::act;
use crate::layout::{LABS, open, viewport};

const AP: &str = "#scenario=register/lab-ap";
const FRAME_MS: f64 = 50.0;

pub(crate) struct Reader {
    pub(crate) model: Model,
    chooser: SentenceChooser,
}

impl Reader {
    pub(crate) fn new(query: &str, fragment: &str) -> Self {
        Self { model: open(query, fragment, viewport(390, 664, true)), chooser: SentenceChooser::default() }
    }

    pub(crate) fn sentence(&mut self) -> Sentence {
        self.chooser.choose(&self.model, Side::First)
    }

    /// The sentences of so many seconds of playback, each with the milliseconds for which it stood.
    pub(crate) fn watch(&mut self, seconds: f64) -> Vec<(String, f64)> {
        let mut seen: Vec<(String, f64)> = Vec::new();
        for _ in 0..(seconds * 1_000.0 / FRAME_MS) as u32 {
            let text = self.sentence().text().to_owned();
            match seen.last_mut().filter(|(last, _)| *last == text) {
                Some((_, time)) => *time += FRAME_MS,
                None => seen.push((text, FRAME_MS)),
            }
            self.model.tick(FRAME_MS, &|| 0.0);
        }
        seen
    }

    pub(crate) fn tap_wall(&mut self) {
        let wall = usual_wall(self.model.session().run(), self.model.session().layout());
        self.model.update(Msg::Intervene {
            what: Intervention::SetWall(WallId(1), wall.cuts),
            sketch: wall.sketch,
        });
        assert_eq!(Miss::of(self.model.session().run()), None);
    }
}

#[test]
fn a_lab_invites_then_says_what_the_wall_has_caused() {
    for (lab, effect) in [
        (LABS[0], "c2 reaches 1 of 3 servers: too few, so its requests fail. Now try AP."),
        (AP, "but a stale one. The first: c"),
        (LABS[1], "c2 reaches 1 of 3 servers: too few, so its requests fail."),
        (LABS[2], "c2 reaches 2 of 5 servers: too few, so its writes fail."),
    ] {
        let mut reader = Reader::new("", lab);
        let before = reader.watch(6.0);
        assert!(before.len() == 1 && before[0].0.contains("Tap or drag the wall"), "{before:?}");
        reader.tap_wall();
        let after = reader.watch(45.0);
        let (last, earlier) = after.split_last().unwrap();
        assert!(last.0.contains(effect) && last.1 > 15_000.0, "{lab}: {after:?}");
        assert!(earlier.iter().all(|(_, time)| *time >= 2_500.0), "{lab}: {after:?}");
        act(&mut reader.model, "heal").unwrap();
        let ending = if lab == LABS[2] { "n2 steps down." } else { "The replicas agree again" };
        let told = reader.watch(30.0);
        assert!(told.last().unwrap().0.starts_with(ending), "{lab}: {told:?}");
    }
}

#[test]
fn under_every_quorum_the_sentence_comes_to_a_result() {
    for (r, w) in [(1, 1), (1, 2), (2, 1), (2, 2)] {
        let mut reader = Reader::new("?embed=1", LABS[1]);
        reader.tap_wall();
        [format!("set:r={r}"), format!("set:w={w}")]
            .iter()
            .try_for_each(|it| act(&mut reader.model, it))
            .unwrap();
        let (last, _) = reader.watch(15.0).pop().unwrap();
        let misses = last.contains("stale") || last.contains("misses");
        assert!(last.ends_with("Now try another R or W.") && misses == (r + w <= 3), "R {r}, W {w}: {last}");
    }
}

#[test]
fn a_client_that_reaches_every_server_is_not_said_to_be_cut_off() {
    let mut reader = Reader::new("?embed=1", LABS[0]);
    act(&mut reader.model, "cut:n1|n2,n3").unwrap();
    let seen = reader.watch(8.0);
    assert!(seen.iter().all(|(text, _)| !text.contains("3 of 3")), "{seen:?}");
}

#[test]
fn single_events_are_narrated_when_the_reader_pauses_or_steps() {
    let mut reader = Reader::new("?embed=1", LABS[2]);
    assert!(
        matches!(reader.sentence(), Sentence::Situation(_)),
        "a figure that rests still says what to try"
    );
    reader.model.update(Msg::StepForward);
    assert!(matches!(reader.sentence(), Sentence::Event(_)));
    reader.model.update(Msg::TogglePlay);
    reader.tap_wall();
    reader.watch(8.0);
    reader.model.update(Msg::Pause);
    assert!(matches!(reader.sentence(), Sentence::Event(_)));
}

#[test]
fn a_wall_that_is_not_offered_is_not_mentioned() {
    for query in ["?embed=1&lock=faults", "?embed=1&controls=basic"] {
        assert!(!Reader::new(query, LABS[0]).sentence().text().contains("wall"), "{query}");
    }
}

#[test]
fn a_story_begins_with_its_summary_and_no_sentence_flickers() {
    for path in ["raft/minority-leader@1", "raft/split-vote@1", "gossip/some-never-hear"] {
        let mut reader = Reader::new("", &format!("#scenario={path}"));
        let summary = reader.model.ui().summary.clone().unwrap();
        let mut seen = reader.watch(30.0);
        seen.pop();
        assert!(seen[0].0 == summary && seen[0].1 >= 6_000.0, "{seen:?}");
        assert!(seen.iter().all(|(_, time)| *time >= 1_000.0), "{seen:?}");
    }
}

/// The sentence comes from other code than the verdicts, so they check it.
#[test]
fn behind_any_split_the_sentence_claims_only_what_the_checkers_find() {
    for (split, lab) in combinations(1..64_u32, &[LABS[0], AP, LABS[1], LABS[2]]) {
        let mut model = Reader::new("?play=0", lab).model;
        let topology = model.session().run().topology();
        let is_across =
            |id: NodeId| if id.is_client() { id.index() == 1 } else { split >> id.index() & 1 == 1 };
        let cuts = wall::links(topology).filter(|link| is_across(link.from) != is_across(link.to)).collect();
        model.update(Msg::Intervene { what: Intervention::SetWall(WallId(1), cuts), sketch: None });
        act(&mut model, "go:1.5s").unwrap();
        let run = model.session().run();
        let Some(effect) = WallEffect::of(run) else { continue };
        let reached = topology.servers().filter(|id| !run.is_cut(Link::new(effect.client, *id))).count();
        assert_eq!(effect.reached, reached, "{lab}, {split:b}");
        let summary = Summary::of(run, model.session().record());
        assert_eq!(
            effect.stale_read.is_some(),
            summary.correctness.verdict.status == Status::Failed,
            "{lab}, {split:b}"
        );
        assert!(
            !effect.has_missed_write || summary.correctness.verdict.status == Status::Failed,
            "{lab}, {split:b}"
        );
        let mut own = run.history().iter().rev().filter(|row| row.client == effect.client);
        let last = own.find_map(|row| row.returned_by(run.step())).unwrap().1;
        let fails = effect.reads_fail || effect.writes_fail;
        assert_eq!(fails, matches!(last, Outcome::Fail | Outcome::Info), "{lab}, {split:b}");
    }
}

#[test]
fn after_a_wall_the_raft_lab_says_who_has_taken_over() {
    let mut reader = Reader::new("", LABS[2]);
    reader.tap_wall();
    let seen = reader.watch(15.0);
    assert!(seen.iter().any(|(text, _)| text.contains("has taken over, with the votes of")), "{seen:?}");
}

#[test]
fn a_message_that_was_dropped_is_no_longer_selected() {
    let (mut model, mut flights) = (Reader::new("", LABS[2]).model, Vec::new());
    while flights.is_empty() {
        model.update(Msg::StepForward);
        model.session().run().flights(&mut flights);
    }
    model.update(Msg::Select(Some(Selection::Message(flights[0].id))));
    assert!(model.ui().selection.is_some());
    model.update(Msg::Intervene { what: Intervention::Drop(flights[0].id), sketch: None });
    assert_eq!(model.ui().selection, None);
}

#[test]
fn under_load_only_a_turning_point_interrupts_the_summary() {
    let mut reader = Reader::new("", "#scenario=services/shop");
    let seen = reader.watch(40.0);
    assert_eq!(seen.len(), 1, "{seen:?}");
    assert!(matches!(reader.sentence(), Sentence::Summary(_)));
}
