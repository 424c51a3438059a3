//! Textbook protocols, one script each in `classics/`.
//!
//! Links name a classic instead of containing it, so only the `SHOW` of a released file may change. A new version is a new
//! file with a revision: `zab@2.rhai` is the classic `zab@2`, and `zab` remains the first version. Superseded
//! files move to `classics/earlier/`.

use std::borrow::Cow;

use netsplit_parts::{AnyPart, LazyPart, lazy};

/// A name and its source code.
type Classic = (&'static str, Text);

#[derive(Clone, Copy)]
enum Text {
    Eager(&'static str),
    /// A position in [`LAZY`].
    Lazy(usize),
    /// A position in [`EARLIER`].
    Earlier(usize),
}

/// The source code of the classics that a release of the page loads on demand.
pub static LAZY: LazyPart<&[&str]> = lazy!(classics in classics: &'static [&'static str] = LAZY_TEXTS);

/// The source code of superseded revisions, which only lessons and old links need.
pub static EARLIER: LazyPart<&[&str]> = lazy!(earlier in earlier: &'static [&'static str] = EARLIER_TEXTS);

fn find(called: &str) -> Option<Text> {
    let name = called.split_whitespace().next()?;
    CLASSICS.iter().find(|(known, _)| *known == name).map(|(_, text)| *text)
}

/// The part with the source code of this classic, unless it loads with the interpreter.
pub fn part_of(called: &str) -> Option<&'static dyn AnyPart> {
    match find(called)? {
        Text::Eager(_) => None,
        Text::Lazy(_) => Some(&LAZY),
        Text::Earlier(_) => Some(&EARLIER),
    }
}

include!(concat!(env!("OUT_DIR"), "/classics.rs"));

/// The names of all classics, in all revisions.
pub fn names() -> impl Iterator<Item = &'static str> {
    CLASSICS.iter().map(|(name, _)| *name)
}

/// The source code of a classic: `lease-lock`, or `lease-lock FENCED=false` to override constants.
pub fn text(called: &str) -> Option<Cow<'static, str>> {
    let text = match find(called)? {
        Text::Eager(text) => text,
        Text::Lazy(position) => LAZY.get().ok()?[position],
        Text::Earlier(position) => EARLIER.get().ok()?[position],
    };
    called.split_whitespace().skip(1).try_fold(Cow::Borrowed(text), |text, change| {
        let (constant, value) = change.split_once('=')?;
        let begin = ["\nconst ", constant, " = "].concat();
        let from = text.find(&begin)? + begin.len();
        let to = from + text[from..].find(';')?;
        Some(Cow::Owned([&text[..from], value, &text[to..]].concat()))
    })
}

/// The name of the latest revision of each classic.
pub fn latest() -> impl Iterator<Item = &'static str> {
    let revision =
        |name: &'static str| name.split_once('@').map_or((name, Ok(1)), |(name, n)| (name, n.parse::<u32>()));
    let replaces = move |newer, older| matches!((revision(newer), revision(older)), ((one, Ok(new)), (other, Ok(old))) if one == other && new > old);
    names().filter(move |name| !names().any(|other| replaces(other, name)))
}

/// The latest revisions of the classics that serve clients.
pub fn that_answer() -> impl Iterator<Item = &'static str> {
    latest().filter(|name| text(name).is_some_and(|text| text.contains("fn on_request(")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    #[test]
    fn no_revision_has_a_warning() {
        for name in names() {
            let script = Script::new(&text(name).expect("it is there")).expect(name);
            assert_eq!(script.warnings(), [], "{name}");
        }
    }

    #[test]
    fn the_latest_revisions_have_a_title_and_short_lines() {
        for name in latest() {
            let text = text(name).expect("it is there");
            let script = Script::new(&text).unwrap_or_else(|mistake| panic!("{name}: {mistake}"));
            assert_eq!(text.lines().find(|line| line.chars().count() > 80), None, "{name}");
            assert!(!script.names().title.is_empty(), "{name} does not say what it is");
        }
    }

    #[test]
    fn exactly_the_superseded_revisions_are_in_the_folder_earlier() {
        let current = names().filter(|name| !matches!(find(name), Some(Text::Earlier(_))));
        assert_eq!(Vec::from_iter(current), Vec::from_iter(latest()));
    }

    #[test]
    fn a_constant_can_have_another_value() {
        let as_written = text("bully-election").unwrap();
        let slower = text("bully-election BEATS=90").unwrap();
        assert_eq!(slower, as_written.replace("const BEATS = 60;", "const BEATS = 90;"));
        assert_ne!(slower, as_written);
        assert_eq!(text("bully-election"), text(" bully-election "));
        assert!(
            ["bully", "bully-election BEATS", "bully-election PACE=1", ""]
                .iter()
                .all(|name| text(name).is_none())
        );
    }
}
