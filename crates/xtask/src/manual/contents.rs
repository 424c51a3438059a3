//! Which files of the repository are chapters, and where each file lies in the book. Paths have forward slashes.

use anyhow::{Context, Result};
use pulldown_cmark::{Event, Parser, Tag};

/// The table of contents, in mdBook's format.
pub(super) const SUMMARY: &str = "docs/SUMMARY.md";
const README: &str = "README.md";

/// What a chapter can link to.
pub(super) struct Contents {
    /// Paths in the repository.
    chapters: Vec<String>,
    /// The names of the gallery's scenarios, such as `raft/lab`.
    pub scenarios: Vec<String>,
}

impl Contents {
    pub(super) fn parse(summary: &str, scenarios: Vec<String>) -> Result<Self> {
        let chapters = Parser::new(summary).filter_map(|event| match event {
            Event::Start(Tag::Link { dest_url, .. }) => Some(resolve(SUMMARY, &dest_url)),
            _ => None,
        });
        Ok(Self { chapters: chapters.collect::<Result<_>>()?, scenarios })
    }

    pub(super) fn chapters(&self) -> impl Iterator<Item = &str> {
        self.chapters.iter().map(String::as_str)
    }

    /// The chapter that a path names. As on GitHub, a folder stands for its README.
    pub(super) fn find(&self, path: &str) -> Option<&str> {
        let readme = format!("{path}/{README}");
        self.chapters().find(|chapter| [path, &readme].contains(chapter))
    }
}

/// The path in the repository to which a relative link in this file leads.
pub(super) fn resolve(file: &str, link: &str) -> Result<String> {
    let mut path = Vec::from_iter(file.split('/'));
    path.pop();
    for part in link.split('/') {
        match part {
            "" | "." => {}
            ".." => drop(path.pop().with_context(|| format!("the link {link} leaves the repository"))?),
            name => path.push(name),
        }
    }
    Ok(path.join("/"))
}

/// The place of a chapter among the book's sources, which is also its address.
pub(super) fn place(chapter: &str) -> String {
    let path = chapter.trim_prefix("docs/");
    if chapter == SUMMARY { path.to_owned() } else { path.replace(README, "index.md").to_lowercase() }
}

/// The place of a picture or an example file in the book. None is called Markdown, because teachers unpack the page
/// among their own sources, where a site generator would make a page of it.
pub(super) fn attachment(path: &str) -> String {
    path.strip_suffix(".md").map_or_else(|| format!("files/{path}"), |stem| format!("files/{stem}.txt"))
}

/// The relative address of the book's folder, as seen from a chapter.
pub(super) fn way_up(chapter: &str) -> String {
    "../".repeat(place(chapter).matches('/').count())
}
