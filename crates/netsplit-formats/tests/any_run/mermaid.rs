//! Mermaid accepts a diagram, and the diagram says what it leaves out.

use netsplit_formats::mermaid::{self, CHARACTERS, Diagram, LeftOut};
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;

use super::tell;

/// Returns what the diagram leaves out.
pub(crate) fn check(name: &str, run: &dyn Run) -> LeftOut {
    let Diagram { text, left_out, .. } = mermaid::draw(run, tell).expect("it has just run");
    assert_eq!(refused(&text), None, "{name}");
    let length = text.encode_utf16().count();
    assert!(length <= CHARACTERS, "{name}: {length}");
    assert_eq!(text.matches(" quiet events omitted").count(), left_out.quiet_stretches, "{name}");
    assert_eq!(text.contains(": this diagram starts at "), left_out.begins.is_some(), "{name}");
    assert_eq!(left_out.sentence().is_some(), left_out != LeftOut::default(), "{name}");
    // A shortened diagram still uses more than half of the limit.
    assert!(left_out == LeftOut::default() || length > CHARACTERS / 2, "{name}: {length}");
    left_out
}

/// Why Mermaid's grammar would reject the diagram; `None` if it would not.
pub(crate) fn refused(diagram: &str) -> Option<String> {
    let mut lines = diagram.lines();
    if lines.next() != Some("sequenceDiagram") {
        return Some("it does not begin as a sequence diagram".to_owned());
    }
    let mut open = 0_i32;
    for line in lines.map(str::trim) {
        match line {
            "end" => open -= 1,
            _ if line.starts_with("rect rgba(") => open += 1,
            _ if is_row(line) => {}
            _ => return Some(line.to_owned()),
        }
        if !(0..=1).contains(&open) {
            return Some(format!("{open} rectangles are open"));
        }
    }
    (open != 0).then(|| "a rectangle stays open".to_owned())
}

fn is_row(line: &str) -> bool {
    let is_name = |text: &str| text.parse::<NodeId>().is_ok();
    if let Some(name) = line.strip_prefix("participant ") {
        return is_name(name);
    }
    let Some((head, label)) = line.split_once(": ") else { return false };
    let unescaped =
        (b'#'..=b'\\').fold(label.to_owned(), |text, sign| text.replace(&format!("#{sign};"), ""));
    let plain = !unescaped.contains(['#', ';', '<', '>', '&']);
    let words = label.split(|letter: char| !letter.is_alphanumeric() && letter != '"');
    let ends = words.into_iter().any(|word| word.eq_ignore_ascii_case("end"));
    let names = match head.strip_prefix("Note over ") {
        Some(names) => names.split(',').all(is_name),
        None => ["->>", "-x", "-)"]
            .iter()
            .any(|arrow| head.split_once(arrow).is_some_and(|(from, to)| is_name(from) && is_name(to))),
    };
    plain && !ends && names && !label.is_empty()
}
