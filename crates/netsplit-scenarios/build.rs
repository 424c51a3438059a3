//! Finds the gallery, the lessons and the exercises: every `gallery/<protocol>/<name>.json`, `lessons/<name>.md`
//! and `exercises/<name>.json` becomes one entry of a table.
//!
//! The page embeds the scenarios without their expectations, which only tests read. A scenario loads with its protocol,
//! unless it [loads apart](loads_apart).

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{env, fs};

use serde_json::Value;

#[path = "build/course_plan.rs"]
mod course_plan;
#[path = "src/lesson/markdown/mod.rs"]
#[expect(unreachable_pub, reason = "the library exports this module")]
mod markdown;

struct Item {
    path: String,
    document: Value,
    /// The documents of the scenario's earlier revisions, oldest first.
    earlier: Vec<Value>,
}

/// The fields that differed in earlier revisions of scenarios, so that a link opens the revision it was made with.
const EARLIER: &str = "gallery/earlier.json";

fn main() {
    println!("cargo::metadata=tables={}", env::var("OUT_DIR").expect("cargo sets OUT_DIR"));
    println!("cargo:rerun-if-changed=gallery");
    println!("cargo:rerun-if-changed=src/lesson/markdown");
    println!("cargo:rerun-if-changed={LESSONS}");
    let tables = format!("static LESSONS: &[LessonItem] = &[\n{}];\n{}", lessons(), translations());
    write("lessons.rs", &tables);
    write("lesson_sources.rs", &lesson_sources());
    println!("cargo:rerun-if-changed={EXERCISES}");
    write("exercises.rs", &exercises());
    write("course_plan.rs", &course_plan::table());
    let mut items = read_gallery(Path::new("gallery"));
    sort_as_a_course(&mut items);
    write_gallery(&items);
}

fn write_gallery(items: &[Item]) {
    let (mut table, mut documents) = (String::new(), BTreeMap::<String, Vec<String>>::new());
    let mut apart = Vec::new();
    for (position, item) in items.iter().enumerate() {
        let list = if loads_apart(item) { &mut apart } else { documents.entry(protocol(item)).or_default() };
        table += &entry(item, position, list.len());
        list.extend(item.earlier.iter().chain([&item.document]).map(embedded));
    }
    let arm = |(protocol, documents)| format!("b{protocol:?} => &{documents:?},\n");
    let arms: String = documents.iter().map(arm).collect();
    let summaries = Vec::from_iter(items.iter().map(|item| text(item, "summary")));
    write(
        "gallery.rs",
        &format!(
            "static ITEMS: &[GalleryItem] = &[\n{table}];\nstatic SUMMARIES: &[&str] = &{summaries:?};\n\
             const DOCUMENTS_APART: &[&str] = &{apart:?};\n"
        ),
    );
    let documents = format!(
        "/// The documents of a protocol. Call it only in constants, or all of them are linked into the caller's part.\n\
         const fn documents(protocol: &str) -> &'static [&'static str] {{\n\
         match protocol.as_bytes() {{\n{arms}_ => &[],\n}}\n}}\n"
    );
    write("documents.rs", &documents);
}

/// Raft has many scenarios, and the start page and every sequence on Raft need none but those of its lab.
fn loads_apart(item: &Item) -> bool {
    item.path.strip_prefix("raft/").is_some_and(|name| !["lab", "lab-etcd", "playground"].contains(&name))
}

/// A scenario is in the folder of its protocol.
fn protocol(item: &Item) -> String {
    item.path.split('/').next().unwrap_or_default().to_owned()
}

fn write(name: &str, code: &str) {
    let out = PathBuf::from(env::var("OUT_DIR").expect("cargo sets OUT_DIR")).join(name);
    fs::write(out, code).expect("OUT_DIR can be written");
}

/// Whether the build is for the page, which omits data that only tests and the command line read.
fn for_the_page() -> bool {
    env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32")
}

const EXERCISES: &str = "../../exercises";

/// The list of exercises and their documents, from easy to hard.
fn exercises() -> String {
    let mut files = entries(Path::new(EXERCISES));
    files.retain(|file| file.extension().is_some_and(|ending| ending == "json"));
    files.sort_by_cached_key(|file| (read_json(file)["level"].as_u64(), file.clone()));
    let listed: String = files.iter().map(|file| listed_exercise(file)).collect();
    let documents = Vec::from_iter(files.iter().map(|file| read_json(file).to_string()));
    format!("static LISTED: &[Listed] = &[\n{listed}];\nstatic DOCUMENTS: &[&str] = &{documents:?};\n")
}

fn listed_exercise(file: &Path) -> String {
    let exercise = read_json(file);
    let name = file.file_stem().and_then(|stem| stem.to_str()).expect("an exercise's file has a plain name");
    let [title, task] =
        [&exercise["scenario"]["title"], &exercise["task"]].map(|text| text.as_str().unwrap_or_default());
    let after_title = task.split_once([':', '.']).map_or(task, |(_, rest)| rest).trim_start();
    let summary =
        after_title.lines().flat_map(|line| line.split_inclusive(". ")).next().unwrap_or_default().trim_end();
    let level = exercise["level"].as_u64().unwrap_or_else(|| panic!("exercises/{name}.json: no level"));
    format!("Listed {{ name: {name:?}, title: {title:?}, summary: {summary:?}, level: {level} }},\n")
}

const LESSONS: &str = "../../lessons";

/// The table of lessons: those of the course plan in its order, and then the others from easy to hard.
fn lessons() -> String {
    let files = entries(Path::new(LESSONS)).into_iter().filter(|file| is_lesson(file));
    let mut lessons: Vec<Value> = files.map(|file| read_lesson(&file)).collect();
    let planned = course_plan::lessons();
    lessons.sort_by_cached_key(|lesson| {
        let position = planned.iter().position(|name| lesson["name"] == *name);
        (position.unwrap_or(planned.len()), lesson["level"].as_u64(), lesson["name"].to_string())
    });
    lessons.iter().map(lesson_entry).collect()
}

/// The translated lessons, in one folder per language: `lessons/de/first-cut.md`.
fn translations() -> String {
    let folders = entries(Path::new(LESSONS)).into_iter().filter(|path| path.is_dir());
    let files = folders.flat_map(|folder| entries(&folder)).filter(|file| is_lesson(file));
    let (table, documents): (String, Vec<String>) = files.map(|file| translation(&file)).unzip();
    format!(
        "static TRANSLATIONS: &[Translation] = &[\n{table}];\nconst TRANSLATED_DOCUMENTS: &[&str] = &{documents:?};\n"
    )
}

/// A translation's entry in the table, and its document.
fn translation(file: &Path) -> (String, String) {
    let language = file.parent().and_then(Path::file_name).and_then(|name| name.to_str()).expect("a folder");
    let lesson = read_lesson(file);
    let name = lesson["name"].as_str().unwrap_or_default();
    let card = ["title", "summary"].map(|field| lesson[field].as_str().unwrap_or_default());
    (
        format!("Translation {{ language: {language:?}, name: {name:?}, card: {card:?} }},\n"),
        lesson.to_string(),
    )
}

/// Files with uppercase names, such as README, are not lessons.
fn is_lesson(file: &Path) -> bool {
    let stem = file.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
    file.extension().is_some_and(|ending| ending == "md") && stem.chars().any(char::is_lowercase)
}

/// The Markdown of a lesson. The page does not get the solutions.
fn lesson_text(file: &Path) -> String {
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    if for_the_page() { markdown::without_solutions(&text) } else { text }
}

fn lesson_name(file: &Path) -> &str {
    file.file_stem().and_then(|stem| stem.to_str()).expect("a lesson's file has a plain name")
}

fn read_lesson(file: &Path) -> Value {
    let name = lesson_name(file);
    markdown::read(name, &lesson_text(file)).unwrap_or_else(|error| panic!("lessons/{name}.md:{error}"))
}

/// The language, name and Markdown of every lesson, for teachers who edit a copy.
fn lesson_sources() -> String {
    let source =
        |language: &str, file: &Path| [language.to_owned(), lesson_name(file).to_owned(), lesson_text(file)];
    let mut sources = Vec::new();
    for path in entries(Path::new(LESSONS)) {
        let (language, files) =
            if path.is_dir() { (lesson_name(&path), entries(&path)) } else { ("en", vec![path.clone()]) };
        sources.extend(files.iter().filter(|file| is_lesson(file)).map(|file| source(language, file)));
    }
    format!("&{sources:?}")
}

fn lesson_entry(lesson: &Value) -> String {
    let quoted = |field: &str| format!("{:?}", lesson[field].as_str().unwrap_or_default());
    let document = lesson.to_string();
    format!(
        "LessonItem {{ name: {}, title: {}, summary: {}, topic: {}, level: {}, minutes: {}, document: {document:?} }},\n",
        quoted("name"),
        quoted("title"),
        quoted("summary"),
        quoted("topic"),
        lesson["level"],
        lesson["minutes"],
    )
}

fn read_gallery(root: &Path) -> Vec<Item> {
    let mut earlier = read_json(Path::new(EARLIER));
    let folders = entries(root).into_iter().filter(|path| path.is_dir());
    let files = folders.flat_map(|folder| entries(&folder));
    let items = files
        .filter(|file| file.extension().is_some_and(|ending| ending == "json"))
        .map(|file| read(&file, &mut earlier))
        .collect();
    let left = earlier.as_object().expect("an object by path");
    assert!(left.is_empty(), "{EARLIER} names scenarios that do not exist: {left:?}");
    items
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let listing = fs::read_dir(folder).unwrap_or_else(|error| panic!("{}: {error}", folder.display()));
    listing.map(|entry| entry.expect("a listed file has a name").path()).collect()
}

/// `gallery/raft/first-election.json` is `raft/first-election`.
fn read(file: &Path, earlier: &mut Value) -> Item {
    let document = read_json(file);
    let name = file.file_stem().and_then(|stem| stem.to_str()).expect("gallery files have plain names");
    let folder = file.parent().and_then(Path::file_name).and_then(|name| name.to_str()).expect("a folder");
    let path = format!("{folder}/{name}");
    let changes = earlier.as_object_mut().expect("an object by path").remove(&path);
    let changes = changes.map_or_else(Vec::new, |changes| changes.as_array().expect("a list").clone());
    let earlier = changes.iter().map(|change| changed(&document, change)).collect();
    Item { path, document, earlier }
}

fn read_json(file: &Path) -> Value {
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", file.display()))
}

/// The document with its fields replaced by those in `change`.
fn changed(document: &Value, change: &Value) -> Value {
    let mut changed = document.clone();
    for (field, value) in change.as_object().expect("fields of a document") {
        changed[field] = value.clone();
    }
    changed
}

/// Topics in the order of their easiest scenario, then from easy to hard.
fn sort_as_a_course(items: &mut [Item]) {
    let mut easiest = BTreeMap::new();
    for item in items.iter() {
        let level = easiest.entry(text(item, "topic")).or_insert(u64::MAX);
        *level = (*level).min(level_of(item));
    }
    items.sort_by_key(|item| {
        let topic = text(item, "topic");
        (easiest[&topic], topic, level_of(item), item.path.clone())
    });
}

const DEFAULT_LEVEL: u64 = 1;

fn level_of(item: &Item) -> u64 {
    item.document["level"].as_u64().unwrap_or(DEFAULT_LEVEL)
}

fn text(item: &Item, field: &str) -> String {
    let text = item.document[field].as_str().unwrap_or_else(|| panic!("{}: no {field}", item.path));
    text.to_owned()
}

fn entry(item: &Item, position: usize, first: usize) -> String {
    format!(
        "GalleryItem {{ path: {:?}, revision: {}, title: {:?}, topic: {:?}, level: {}, protocol: {:?}, position: {position}, first: {first}, loads_apart: {} }},\n",
        item.path,
        item.earlier.len() + 1,
        text(item, "title"),
        text(item, "topic"),
        level_of(item),
        protocol(item),
        loads_apart(item),
    )
}

/// A document in the form in which it is embedded in the program.
fn embedded(document: &Value) -> String {
    let mut document = document.clone();
    if for_the_page() {
        document.as_object_mut().expect("a scenario is an object").remove("expect");
    }
    document.to_string()
}
