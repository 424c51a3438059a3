//! The link to a source, with which a scenario's summary may end.

/// A web page that a summary cites.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SourceLink<'a> {
    /// An https address.
    pub address: &'a str,
    /// Its host. Anyone can write a summary, so the link's text says where it leads.
    pub host: &'a str,
}

/// Splits a summary into its text and the https address that is its last word, if there is one.
pub fn split(summary: &str) -> (&str, Option<SourceLink<'_>>) {
    let (text, last) = summary.trim_end().rsplit_once(' ').unwrap_or(("", summary.trim_end()));
    link(last).map_or((summary, None), |link| (text, Some(link)))
}

fn link(address: &str) -> Option<SourceLink<'_>> {
    let host = address.strip_prefix("https://")?.split(['/', '?', '#']).next()?;
    // With other characters, such as `@`, a browser could go to another host than the text suggests.
    let is_plain = host.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'.' || byte == b'-');
    let is_one_word = address.bytes().all(|byte| byte.is_ascii_graphic());
    (is_plain && is_one_word && !host.is_empty()).then_some(SourceLink { address, host })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_final_https_address_is_the_source() {
        let link = SourceLink { address: "https://example.org/a?b#c", host: "example.org" };
        assert_eq!(split("A model. https://example.org/a?b#c"), ("A model.", Some(link)));
        assert_eq!(split("https://example.org/a?b#c\n"), ("", Some(link)));
    }

    #[test]
    fn anything_else_stays_text() {
        for summary in [
            "",
            "No link.",
            "See http://example.org",
            "See javascript:alert(1)//https://example.org",
            "See https://",
            "See https:///example.org",
            "See https://example.org@example.com/",
            "See https://example.org\\example.com/",
            "See https://exämple.org",
            "See https://example.org/\nand more",
        ] {
            assert_eq!(split(summary), (summary, None));
        }
    }
}
