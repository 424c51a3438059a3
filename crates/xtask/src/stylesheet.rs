//! Concatenates many small files into one style sheet, because Trunk does not follow `@import` and one file
//! loads faster.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

use crate::workspace::Workspace;

/// In the order of the cascade; the other files of www/components/ follow, sorted by name, and may override these.
const FIRST: [&str; 11] = [
    "www/tokens.css",
    "www/base.css",
    "www/boot/boot.css",
    "www/components/button.css",
    "www/components/header.css",
    "www/components/notice.css",
    "www/components/palette.css",
    "www/components/panel.css",
    "www/components/shell.css",
    "www/components/stage.css",
    "www/components/transport.css",
];
const COMPONENTS: &str = "www/components";
const OUTPUT: &str = "target/www/netsplit.css";

/// Writes the style sheet that index.html links to, unless it is up to date: a new timestamp would trigger
/// file watchers.
pub(crate) fn write(workspace: &Workspace) -> Result<()> {
    let mut css = String::new();
    append(&mut css, &sources(workspace)?)?;
    let output = workspace.path(OUTPUT);
    if fs::read_to_string(&output).is_ok_and(|present| present == css) {
        return Ok(());
    }
    fs::create_dir_all(output.parent().unwrap_or(workspace.root()))?;
    fs::write(&output, css).with_context(|| format!("could not write {}", output.display()))
}

fn append(css: &mut String, paths: &[PathBuf]) -> Result<()> {
    for path in paths {
        let text = fs::read_to_string(path).with_context(|| format!("could not read {}", path.display()))?;
        css.push_str(&without_comments(&text));
    }
    Ok(())
}

fn sources(workspace: &Workspace) -> Result<Vec<PathBuf>> {
    let first = FIRST.map(|name| workspace.path(name));
    let mut others = style_sheets_in(&workspace.path(COMPONENTS))?;
    others.retain(|path| !first.contains(path));
    Ok([first.to_vec(), others].concat())
}

/// The result is sorted, because rule order breaks ties and directory order is unspecified.
fn style_sheets_in(folder: &Path) -> Result<Vec<PathBuf>> {
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    let mut paths = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "css") {
            paths.push(path);
        }
    }
    paths.sort();
    Ok(paths)
}

/// Strips comments, which visitors do not need to download. Strings are left unchanged.
fn without_comments(css: &str) -> String {
    let mut kept = String::with_capacity(css.len());
    let mut rest = css;
    while let Some(at) = rest.find(['"', '\'', '/']) {
        let (before, special) = rest.split_at(at);
        kept.push_str(before);
        let (token, after) = special.split_at(token_length(special));
        if !token.starts_with("/*") {
            kept.push_str(token);
        }
        rest = after;
    }
    kept.push_str(rest);
    kept
}

/// Returns the length of the comment, string or single slash at the start of `text`.
fn token_length(text: &str) -> usize {
    if let Some(comment) = text.strip_prefix("/*") {
        return comment.find("*/").map_or(text.len(), |end| end + 4);
    }
    let quote = text.as_bytes()[0];
    if quote == b'/' {
        return 1;
    }
    let mut escaped = false;
    for (index, byte) in text.bytes().enumerate().skip(1) {
        if byte == quote && !escaped {
            return index + 1;
        }
        escaped = byte == b'\\' && !escaped;
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{sources, without_comments};
    use crate::workspace::Workspace;

    /// HOSTING.md promises support for browsers that have neither feature.
    #[test]
    fn mixed_colours_and_dynamic_heights_have_a_fallback() {
        let mut sheets = sources(&Workspace::find().unwrap()).unwrap();
        let fallbacks = fs::read_to_string(sheets.pop().unwrap()).unwrap();
        assert!(fallbacks.contains("@supports not (color: color-mix("), "they must come last");
        for sheet in sheets {
            let css = without_comments(&fs::read_to_string(sheet).unwrap());
            for rule in css.split('}') {
                let Some((head, declarations)) = rule.rsplit_once('{') else { continue };
                let selector = head.rsplit('{').next().unwrap().trim();
                let has_fallback = selector.split(',').all(|one| fallbacks.contains(one.trim()));
                assert!(!declarations.contains("color-mix(") || has_fallback, "{selector}");
                for dynamic in declarations.split(';').map(str::trim).filter(|one| one.contains("dvh")) {
                    let fixed = dynamic.replace("dvh", "vh");
                    // A custom property accepts any unit, so only a feature query keeps its earlier value.
                    let falls_back = if dynamic.starts_with("--") {
                        head.contains("@supports (height: 1dvh)") && css.contains(&fixed)
                    } else {
                        declarations.contains(&fixed)
                    };
                    assert!(falls_back, "{selector}: {dynamic}");
                }
            }
        }
    }

    #[test]
    fn comments_go_and_rules_stay() {
        assert_eq!(without_comments("a{}/* one */b{}/**/c{}"), "a{}b{}c{}");
        assert_eq!(without_comments("font: 1rem / 1.4 x; /* open"), "font: 1rem / 1.4 x; ");
    }

    #[test]
    fn what_looks_like_a_comment_in_a_string_stays() {
        let string = r#"content: "/* \" */"; mask: url('a/*b*/')"#;
        assert_eq!(without_comments(string), string);
    }
}
