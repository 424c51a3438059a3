//! Links and file paths in the Markdown documentation must point to something that exists.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

/// Folders that are not part of the sources.
const GENERATED: [&str; 4] = [".git", "dist", "node_modules", "target"];
/// The course samples describe the reader's project, so only their links are checked.
const SAMPLES: &str = "courses";

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the tests are in the repository").to_owned()
}

/// Every file and folder of the sources.
fn sources() -> Vec<PathBuf> {
    let mut found = vec![root()];
    let mut next = 0;
    while let Some(path) = found.get(next).cloned() {
        next += 1;
        if path.is_dir() {
            let entries = fs::read_dir(&path).expect("a folder can be listed");
            let paths = entries.map(|entry| entry.expect("an entry can be read").path());
            found.extend(paths.filter(|path| !GENERATED.iter().any(|name| path.ends_with(name))));
        }
    }
    found
}

/// All Markdown files but the lessons, whose links are controls that `lessons.rs` checks, and the essay, whose links
/// are those of its site.
fn documents(sources: &[PathBuf]) -> impl Iterator<Item = &PathBuf> {
    let has_other_links = |path: &Path| {
        path.starts_with(root().join("lessons")) && !path.ends_with("README.md")
            || path.ends_with("examples/lesson.md")
            || path.starts_with(root().join("learn"))
    };
    sources
        .iter()
        .filter(move |path| path.extension().is_some_and(|kind| kind == "md") && !has_other_links(path))
}

fn events(document: &Path) -> Vec<Event<'static>> {
    let text = fs::read_to_string(document).expect("a document is text");
    Parser::new_ext(&text, Options::ENABLE_TABLES).map(Event::into_static).collect()
}

/// The anchors that GitHub generates for the headings.
fn anchors(document: &Path) -> Vec<String> {
    let (mut anchors, mut heading) = (Vec::new(), String::new());
    for event in events(document) {
        match event {
            Event::Start(Tag::Heading { .. }) => heading.clear(),
            Event::Text(text) | Event::Code(text) => heading.push_str(&text),
            Event::End(TagEnd::Heading(_)) => {
                let slug = heading.to_lowercase().replace(' ', "-");
                anchors.push(
                    slug.replace(|letter: char| !letter.is_alphanumeric() && !"-_".contains(letter), ""),
                );
            }
            _ => {}
        }
    }
    anchors
}

fn resolves(document: &Path, link: &str) -> bool {
    let (file, anchor) = link.split_once('#').map_or((link, None), |(file, anchor)| (file, Some(anchor)));
    let target = if file.is_empty() { document.to_owned() } else { document.with_file_name("").join(file) };
    target.exists() && anchor.is_none_or(|anchor| anchors(&target).iter().any(|known| known == anchor))
}

/// Whether a course's link to its lab can be read.
fn are_actions(actions: &str) -> bool {
    actions.split(';').all(|action| netsplit_scenarios::lesson::Control::parse(action).is_ok())
}

/// Whether inline code names a source file or folder, rather than a pattern, a URL or a build result.
fn is_source_path(code: &str) -> bool {
    let is_plain = code.chars().all(|letter| letter.is_ascii_alphanumeric() || "/._-".contains(letter));
    let is_generated = GENERATED.iter().any(|name| code.split('/').next() == Some(name));
    let is_path = code.ends_with('/') && code != "/"
        || code.ends_with(".rs")
        || code.contains('/') && Path::new(code).extension().is_some();
    is_plain && is_path && !is_generated
}

#[test]
fn every_relative_link_resolves() {
    let mut broken = Vec::new();
    for document in documents(&sources()) {
        for event in events(document) {
            if let Event::Start(Tag::Link { dest_url: link, .. } | Tag::Image { dest_url: link, .. }) = event
                && !link.contains("://")
                && !link.strip_prefix("do:").is_some_and(are_actions)
                && !resolves(document, &link)
            {
                broken.push(format!("{}: {link}", document.display()));
            }
        }
    }
    assert_eq!(broken, [""; 0]);
}

/// Documents abbreviate paths at the front, as in `model/update.rs`.
#[test]
fn every_source_path_exists() {
    let sources = sources();
    let mut missing = Vec::new();
    for document in documents(&sources).filter(|path| !path.starts_with(root().join(SAMPLES))) {
        for event in events(document) {
            if let Event::Code(code) = event
                && is_source_path(&code)
                && !sources.iter().any(|path| path.ends_with(&*code))
            {
                missing.push(format!("{}: {code}", document.display()));
            }
        }
    }
    assert_eq!(missing, [""; 0]);
}

/// The manual turns such a link into one to the essay itself. On GitHub, it leads to figures that nobody can play.
#[test]
fn the_readme_sends_nobody_to_the_source_of_the_essay() {
    let is_to_essay = |event: &Event<'_>| matches!(event, Event::Start(Tag::Link { dest_url, .. }) if dest_url.starts_with("learn/"));
    assert!(!events(&root().join("README.md")).iter().any(is_to_essay));
}
