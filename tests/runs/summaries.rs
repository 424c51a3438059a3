//! The summary of every gallery scenario at its end.

use std::fmt::Write;

use expect_test::expect_file;
use netsplit_scenarios::gallery::{GalleryItem, gallery};
use netsplit_scenarios::input::warnings;
use netsplit_scenarios::open::open;
use netsplit_view::summary::Summary;
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};

fn summary(item: &GalleryItem) -> String {
    let record = item.record().expect(item.path);
    let mut run = open(&record).expect(item.path);
    run.seek(run.until()).expect(item.path);
    let mut text = format!("{}\n", item.path);
    let verdicts = Vec::from_iter(Summary::of(&*run, &record).answers().map(|answer| answer.verdict.line()));
    for line in verdicts.into_iter().chain(warnings::of_file(&record.to_json(), &record)) {
        writeln!(text, "  {line}").unwrap();
    }
    text
}

#[test]
fn the_gallery_is_summed_up_as_recorded() {
    let all: String = gallery().par_iter().map(summary).collect();
    expect_file![concat!(env!("CARGO_MANIFEST_DIR"), "/runs/summaries.txt")].assert_eq(&all);
}
