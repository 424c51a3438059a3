//! Recognises the tools that need a figure of their own, which the others would misread.

use std::path::{Path, absolute};

use crate::fences::Fence;

/// The tool that builds a document.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum SiteTool {
    Quarto,
    /// Sphinx, or Jupyter Book 1 on top of it.
    Sphinx,
    Other,
}

impl SiteTool {
    /// `paths` are those of the document and of its copy, since either may lie in the tool's project.
    pub(crate) fn of(paths: [&Path; 2], markdown: &str, fences: &[Fence]) -> Self {
        let paths = paths.map(|path| absolute(path).unwrap_or_else(|_| path.to_owned()));
        let is_below = |names: &[&str]| {
            let mut folders = paths.iter().flat_map(|path| path.ancestors().skip(1));
            folders.any(|folder| names.iter().any(|name| folder.join(name).is_file()))
        };
        let is_qmd = |path: &Path| path.extension().is_some_and(|ending| ending.eq_ignore_ascii_case("qmd"));
        // pandoc-crossref writes `@fig:vote`, and mystmd refers only to directives.
        let is_cited = |fence: &Fence| {
            let id = fence.label.id.as_ref().filter(|_| fence.label.directive_marker.is_none());
            id.is_some_and(|id| !id.contains(':') && markdown.contains(&["@", id].concat()))
        };
        if paths.iter().any(|path| is_qmd(path)) || is_below(&["_quarto.yml"]) || fences.iter().any(is_cited)
        {
            Self::Quarto
        } else if is_below(&["conf.py", "_config.yml"]) && !is_below(&["myst.yml"]) {
            Self::Sphinx
        } else {
            Self::Other
        }
    }
}
