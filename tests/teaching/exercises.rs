//! The exercises in `exercises/` are made from the solutions in `tests/exercises/`, and tell right from wrong.

use std::path::{Path, PathBuf};
use std::{env, fs};

use netsplit_explore::find::{Finding, Goal, Options, Search};
use netsplit_explore::grade::grade;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_seeds::{is_full, one_in, spread};
use rayon::prelude::{IntoParallelRefIterator, ParallelIterator};
use serde_json::{Map, Value};

/// The number of runs in which CI tries a reference solution.
const FEW_RUNS: u64 = 30;
/// The number of seeds under which a wrong solution must fail in the long tier.
const ALL_SEEDS: u64 = 10;

fn seeds() -> u64 {
    if is_full() { ALL_SEEDS } else { 1 }
}

/// A reference solution, its settings, and the exercise that they make.
struct Source {
    name: String,
    solution: String,
    settings: toml::Table,
    exercise: Exercise,
}

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(name)
}

/// All sources, from easy to hard.
fn sources() -> Vec<Source> {
    let entries = fs::read_dir(folder("exercises")).expect("the folder can be listed");
    let files = entries.map(|entry| entry.expect("an entry can be read").path());
    let solutions = files.filter(|file| code::is_named_so(&file.to_string_lossy()));
    let mut sources = Vec::from_iter(solutions.map(|file| Source::read(&file)));
    sources.sort_by_key(|source| (source.settings["level"].as_integer(), source.name.clone()));
    sources
}

impl Source {
    fn read(file: &Path) -> Self {
        let name = file.file_stem().expect("it has a name").to_string_lossy().into_owned();
        let solution = fs::read_to_string(file).expect(&name);
        let settings: toml::Table =
            fs::read_to_string(file.with_extension("toml")).expect(&name).parse().expect(&name);
        let [level, nodes, runs] = ["level", "nodes", "runs"].map(|it| settings[it].as_integer().expect(it));
        let with = settings.get("with").and_then(toml::Value::as_str).unwrap_or("{}");
        let mut document: Map<String, Value> =
            serde_json::from_str(&code::document(&solution, nodes as u16)).expect("a document is JSON");
        document.extend(serde_json::from_str::<Map<String, Value>>(with).expect(with));
        let record = RunRecord::from_json(&Value::from(document).to_string()).expect(&name);
        let exercise = Exercise::from_solution(&record, runs as u64).expect(&name).at_level(level as u8);
        let mut file: Value = serde_json::from_str(&exercise.to_json()).expect("it is JSON");
        for field in ["sizes", "exhaustive"] {
            file[field] = serde_json::json!(settings.get(field));
        }
        Self { exercise: Exercise::from_json(&file.to_string()).expect(&name), name, solution, settings }
    }

    /// The first failure of a script within this many runs.
    fn failure(&self, script: &str, runs: u64) -> Option<Finding> {
        let record = self.exercise.record_with(self.exercise.text_in(script)).expect(&self.name);
        let results = Search::new(&record, &Options::default()).and_then(|search| search.run(runs));
        let results = results.expect(&self.name);
        assert_eq!(results.undecided(), 0, "{}", self.name);
        results.finding().cloned()
    }

    /// An error in the script would show nothing about the checks.
    fn assert_is_caught(&self, script: &str, what: &str) {
        let name = &self.name;
        for seed in 0..seeds() {
            let failure = grade(&self.exercise, self.exercise.text_in(script), seed)
                .failure
                .unwrap_or_else(|| panic!("{name}: {what} passes with seed {seed}"));
            let errors = [Goal::Abort, Goal::Property("no-mistake".to_owned())];
            assert!(!errors.contains(&failure.goal), "{name}: {what}: {}", failure.sentence);
        }
    }
}

#[test]
fn the_files_are_made_from_the_reference_solutions() {
    for Source { name, exercise, .. } in sources() {
        let file = folder("../exercises").join(format!("{name}.json"));
        if env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(&file, exercise.to_json()).expect("the file can be written");
        }
        assert_eq!(fs::read_to_string(file).ok(), Some(exercise.to_json()), "run `cargo xtask accept`");
    }
}

#[test]
fn all_fifteen_are_shipped_from_easy_to_hard() {
    let sources = sources();
    assert_eq!((sources.len(), shipped::all().len()), (15, 15));
    for (listed, source) in shipped::all().iter().zip(sources) {
        assert_eq!((listed.name, listed.title), (&*source.name, source.exercise.title()));
        assert!(!listed.summary.is_empty(), "{}", listed.name);
        assert_eq!(shipped::document(listed.name).map(Exercise::from_json), Some(Ok(source.exercise)));
    }
}

#[test]
fn every_reference_solution_passes_and_its_skeleton_fails() {
    sources().par_iter().for_each(|source| {
        if is_full() {
            let text = source.exercise.text_in(&source.solution);
            let graded = grade(&source.exercise, text, source.exercise.seed_for(text));
            assert!(graded.has_passed, "{}: {}", source.name, graded.reason);
        }
        let failure = source.failure(&source.solution, FEW_RUNS).map(|failure| failure.sentence);
        assert_eq!(failure, None, "{}", source.name);
        source.assert_is_caught(source.exercise.skeleton(), "the skeleton");
    });
}

#[test]
fn three_plausible_wrong_solutions_of_each_exercise_fail() {
    let graded = Vec::from_iter(one_in(3, sources()).map(|source| source.name.clone()));
    sources().par_iter().for_each(|source| {
        let edits = source.settings["wrong"].as_array().expect("a list of edits");
        assert!(edits.len() >= 3, "{}", source.name);
        let scripts = edits.iter().map(|edit| {
            let [name, old, new] = ["name", "old", "new"].map(|it| edit[it].as_str().expect(it));
            assert_eq!(source.solution.matches(old).count(), 1, "{name}: the edit must apply in one place");
            (name, source.solution.replace(old, new))
        });
        // Grading all of them takes minutes, and belongs to the long tier.
        let scripts = spread(scripts);
        if graded.contains(&source.name) {
            scripts.par_iter().for_each(|(name, script)| source.assert_is_caught(script, name));
        }
    });
}

/// A language model wrote most of these from the tasks alone. The name of each file begins with its exercise.
#[test]
fn whole_wrong_solutions_fail() {
    // These are easy to miss with the given seed. The other files and seeds take minutes, and belong
    // to the long tier.
    let always = [
        ("leader-election--vote-twice", 1),
        ("exactly-once--ten-numbers", 1),
        ("broadcast-budget--relayed-copy-trusted", 2),
    ];
    let files = fs::read_dir(folder("exercises/wrong")).expect("the folder can be listed");
    Vec::from_iter(files.map(|entry| entry.expect("an entry can be read").path())).par_iter().for_each(
        |file| {
            let name = file.file_stem().expect("it has a name").to_string_lossy();
            let document = name.split("--").next().and_then(shipped::document).expect(&name);
            let (exercise, text) =
                (Exercise::from_json(document).expect(&name), fs::read_to_string(file).expect(&name));
            for seed in (1..=ALL_SEEDS).filter(|seed| is_full() || always.contains(&(&*name, *seed))) {
                assert!(grade(&exercise, &text, seed).failure.is_some(), "{name} passes with seed {seed}");
            }
        },
    );
}
