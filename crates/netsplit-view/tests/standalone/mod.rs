//! Standalone images of real runs.

mod diagrams;
mod marks;
mod strips;

use expect_test::expect_file;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery;
use netsplit_scenarios::open::open;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::picture::{Caption, Options, Subject, Theme, What, caption, svg};
use netsplit_view::stage::layout::StageSize;

use crate::any_run::svg::{ALL, captioned, stands_alone};

fn record(path: &str) -> RunRecord {
    gallery::find(path).expect("it is in the gallery").record().expect("it is sound")
}

fn at(record: &RunRecord, time: SimTime) -> Box<dyn Run> {
    let mut run = open(record).expect("it opens");
    run.seek(time).expect("it runs");
    run
}

#[test]
fn a_small_stage_is_drawn_like_this() {
    let record = record("raft/playground");
    let run = at(&record, SimTime(300_000_000));
    let options = Options { size: StageSize { width: 480.0, height: 300.0 }, ..captioned(Theme::Print) };
    expect_file!["stage.svg"].assert_eq(&svg(&Subject::new(&record, &*run), What::Stage, &options));
}

#[test]
fn what_is_known_after_the_cursor_changes_no_picture() {
    for path in ["raft/minority-leader", "register/ap-last-writer-wins", "quorum-replication/stale-read"] {
        let record = record(path);
        let moment = SimTime(record.scenario.until.0 / 2);
        let fresh = at(&record, moment);
        let mut known = at(&record, record.scenario.until);
        known.seek(moment).expect("it was there");
        for what in ALL {
            let [one, other] = [&*fresh, &*known]
                .map(|run| svg(&Subject::new(&record, run), what, &captioned(Theme::Light)));
            assert!(one == other, "{path}: {what:?} tells of what comes");
        }
    }
}

#[test]
fn hostile_words_stay_words() {
    let mut record = record("raft/playground");
    record.scenario.title = "</title><script>alert(1)</script>\u{1}\u{202e}&\"'".to_owned();
    let run = at(&record, SimTime(100_000_000));
    let link = "https://x/\"><script>#s=<&>".to_owned();
    let options = Options { caption: Some(Caption::unseen(link.clone())), ..Options::default() };
    let picture = svg(&Subject::new(&record, &*run), What::Stage, &options);
    stands_alone(&picture, "hostile");
    assert_eq!(caption::link_in(&picture), Some(link));
    assert!(!picture.contains("<script"));
}

#[test]
fn seed_time_digest_and_link_stand_in_the_caption_and_in_the_metadata() {
    let record = record("raft/minority-leader");
    let run = at(&record, SimTime(1_662_000_000));
    let picture = svg(&Subject::new(&record, &*run), What::Metrics, &captioned(Theme::Light));
    let document = roxmltree::Document::parse(&picture).expect("it is well-formed");
    let told: String = document.descendants().filter_map(|node| node.text()).collect();
    for part in
        ["The minority leader", "seed 11", "1.662 s", &run.digest().to_string(), "#scenario=a/b&step=3"]
    {
        assert!(told.contains(part), "{part} is not told");
    }
    let metadata = document.descendants().find(|node| node.has_tag_name((caption::NAMESPACE, "run")));
    let metadata = metadata.expect("programs can read it");
    assert_eq!(metadata.attribute("digest"), Some(&*run.digest().to_string()));
    assert_eq!(metadata.attribute("step"), Some(&*run.step().0.to_string()));
}
