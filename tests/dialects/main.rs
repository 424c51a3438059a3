//! Compares the figures that Netsplit finds in 200 generated documents with the code blocks that Pandoc, Sphinx with
//! MyST, and MDX find. The same parsers then read the copies with pictures.
//!
//! `cargo xtask test --only dialects` installs the parsers and runs this. The documents stay in `target/tmp/dialects/`.

mod generator;
mod parsers;

use std::fs;
use std::path::{Path, PathBuf};

use netsplit_cli::exit::Exit;
use netsplit_scenarios::sequence::link;
use netsplit_view::picture::caption;

use generator::Dialect;
use parsers::Parsed;

const DOCUMENTS: u64 = 200;
const MOST_REFUSED: usize = 10;

#[test]
fn netsplit_finds_the_figures_of_the_real_parsers_or_refuses_the_document() {
    let root = Path::new(env!("CARGO_TARGET_TMPDIR")).join("dialects");
    if root.exists() {
        fs::remove_dir_all(&root).unwrap();
    }
    let mut refused = 0;
    let mut differences = Vec::new();
    for (first, dialect) in (0..).zip(Dialect::ALL) {
        let seeds = (first..DOCUMENTS).step_by(Dialect::ALL.len());
        let tally = compare(dialect, seeds, &root.join(format!("{dialect:?}")));
        println!(
            "{dialect:?}: {} documents, {} refused, {} differences; {} figures drawn, {} quoted ones left",
            tally.documents,
            tally.refused,
            tally.differences.len(),
            tally.figures,
            tally.quoted
        );
        assert!(tally.figures > tally.documents && tally.quoted > 0, "the documents are too plain");
        refused += tally.refused;
        differences.extend(tally.differences);
    }
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert!(refused <= MOST_REFUSED, "{refused} documents were refused");
}

#[derive(Default)]
struct Tally {
    documents: usize,
    refused: usize,
    figures: usize,
    quoted: usize,
    differences: Vec<String>,
}

fn compare(dialect: Dialect, seeds: impl Iterator<Item = u64>, folder: &Path) -> Tally {
    let [sources, copies] = ["sources", "copies"].map(|name| folder.join(name));
    fs::create_dir_all(&sources).unwrap();
    let mut tally = Tally::default();
    let mut drawn = Vec::new();
    for seed in seeds {
        let name = format!("{seed}.{}", dialect.ending());
        fs::write(sources.join(&name), generator::document(dialect, seed)).unwrap();
        tally.documents += 1;
        match draw(&sources.join(&name), &copies.join(&name)) {
            Ok(()) => drawn.push(name),
            Err(reason) => {
                assert!(reason.contains("not checked") && !copies.join(&name).exists(), "{reason}");
                println!("refused: {}", reason.lines().next().unwrap());
                tally.refused += 1;
            }
        }
    }
    let [before, after] = [&sources, &copies].map(|folder| parsers::parse(dialect, folder, &drawn));
    for ((name, before), after) in drawn.iter().zip(before).zip(after) {
        let copy = copies.join(name);
        let pictures = pictures_of(&copy);
        tally.figures += pictures.len();
        tally.quoted +=
            fs::read_to_string(&copy).unwrap().matches(generator::FIRST_LINE).count() - pictures.len();
        let difference = difference(&before, &after, &pictures);
        tally.differences.extend(difference.map(|it| format!("{}: {it}", sources.join(name).display())));
    }
    tally
}

fn draw(source: &Path, copy: &Path) -> Result<(), String> {
    let words =
        ["netsplit".as_ref(), "picture".as_ref(), source.as_os_str(), "--out".as_ref(), copy.as_os_str()];
    let mut errors = Vec::new();
    match netsplit_cli::run(words, &mut Vec::new(), &mut errors) {
        Exit::Fine => Ok(()),
        _ => Err(String::from_utf8(errors).unwrap()),
    }
}

fn pictures_of(copy: &Path) -> Vec<PathBuf> {
    let stem = copy.file_stem().unwrap().display();
    let all = (1..).map(|number| copy.with_file_name(format!("{stem}-{number}.svg")));
    all.take_while(|picture| picture.exists()).collect()
}

/// The link in a picture has the whole text that was drawn.
fn difference(before: &Parsed, after: &Parsed, pictures: &[PathBuf]) -> Option<String> {
    let drawn_text = |picture: &PathBuf| {
        let link = caption::link_in(&fs::read_to_string(picture).unwrap()).unwrap();
        link::text(link.trim_start_matches("#sequence=")).unwrap()
    };
    // Parsers move footnotes, so the order does not count.
    let [ours, theirs] =
        [pictures.iter().map(drawn_text).collect(), before.sequences.clone()].map(|texts: Vec<String>| {
            let mut texts = Vec::from_iter(texts.iter().map(|text| text.trim().to_owned()));
            texts.sort();
            texts
        });
    if ours != theirs {
        Some(format!("Netsplit drew {ours:?}, but the parser found {theirs:?}"))
    } else if !after.sequences.is_empty() || after.images != pictures.len() {
        Some(format!("the copy should have {} pictures and no fence, but has {after:?}", pictures.len()))
    } else {
        let lost = before.ids.iter().find(|id| !after.ids.contains(id));
        lost.map(|id| format!("the copy has lost the id {id}"))
    }
}
