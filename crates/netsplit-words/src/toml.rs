//! Parses translation files: the subset of TOML in which every line is `"English" = "Deutsch"`, a comment, or
//! empty. Parsing it here keeps this crate free of dependencies.

/// Parses one line. Returns `None` for a comment or an empty line, and `Err` if it is not a pair of quoted strings.
pub(crate) fn pair(line: &str) -> Result<Option<(String, String)>, ()> {
    let line = line.trim();
    if line.is_empty() || line.starts_with('#') {
        return Ok(None);
    }
    let (english, rest) = text(line)?;
    let (translated, rest) = text(rest.trim_start().strip_prefix('=').ok_or(())?.trim_start())?;
    if rest.trim_start().is_empty() || rest.trim_start().starts_with('#') {
        return Ok(Some((english, translated)));
    }
    Err(())
}

/// Parses a double-quoted string and returns it with the remainder.
fn text(line: &str) -> Result<(String, &str), ()> {
    let mut rest = line.strip_prefix('"').ok_or(())?.chars();
    let mut text = String::new();
    loop {
        match rest.next().ok_or(())? {
            '"' => return Ok((text, rest.as_str())),
            '\\' => text.push(match rest.next().ok_or(())? {
                'n' => '\n',
                same @ ('"' | '\\') => same,
                _ => return Err(()),
            }),
            plain => text.push(plain),
        }
    }
}

/// Quotes and escapes a string for a translation file.
pub(crate) fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pairs_comments_and_empty_lines_are_read() {
        let read = pair(r#""say \"no\"\n" = "sag \"nein\"\n" # why"#);
        assert_eq!(read, Ok(Some(("say \"no\"\n".to_owned(), "sag \"nein\"\n".to_owned()))));
        assert_eq!((pair("# all"), pair("  ")), (Ok(None), Ok(None)));
        assert_eq!(quoted("say \"no\"\n"), r#""say \"no\"\n""#);
    }

    #[test]
    fn everything_else_is_refused() {
        for line in
            ["bare = \"x\"", "\"a\" = ", "\"a\" \"b\"", "\"a\" = \"b\" c", "[part]", "\"a\\q\" = \"b\""]
        {
            assert_eq!(pair(line), Err(()), "{line}");
        }
    }
}
