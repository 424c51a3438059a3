//! Textbook protocols, each a one-page script. To add one, add its file to `classics/`.

use std::borrow::Cow;

/// A name and its source code.
type Classic = (&'static str, &'static str);

include!(concat!(env!("OUT_DIR"), "/classics.rs"));

/// The names of all classics.
pub fn names() -> impl Iterator<Item = &'static str> {
    CLASSICS.iter().map(|(name, _)| *name)
}

/// The source code of a classic: `lease-lock`, or `lease-lock FENCED=false` to override constants.
pub fn text(called: &str) -> Option<Cow<'static, str>> {
    let mut words = called.split_whitespace();
    let name = words.next()?;
    let (_, text) = CLASSICS.iter().find(|(known, _)| *known == name)?;
    words.try_fold(Cow::Borrowed(*text), |text, change| {
        let (constant, value) = change.split_once('=')?;
        let begin = ["\nconst ", constant, " = "].concat();
        let from = text.find(&begin)? + begin.len();
        let to = from + text[from..].find(';')?;
        Some(Cow::Owned([&text[..from], value, &text[to..]].concat()))
    })
}

/// The names of the classics that serve clients.
pub fn that_answer() -> impl Iterator<Item = &'static str> {
    CLASSICS.iter().filter(|(_, text)| text.contains("fn on_request(")).map(|(name, _)| *name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    #[test]
    fn each_is_a_page_that_can_be_read() {
        for name in names() {
            let text = text(name).expect("it is there");
            let script = Script::new(&text).unwrap_or_else(|mistake| panic!("{name}: {mistake}"));
            assert!(text.lines().count() <= 120, "{name} is longer than a page");
            assert!(!script.names().title.is_empty(), "{name} does not say what it is");
        }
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
