//! Splits Rhai code into tokens. The compiler cannot do this for us, since a student's text and the checks do
//! not compile without each other. Comments and strings must end exactly where they do for Rhai.

use netsplit_words::say;

use super::ExerciseError;

/// A word, a string in its quotation marks, or a sign.
#[derive(Clone, Copy, Debug)]
pub(super) struct Token<'a> {
    pub(super) text: &'a str,
    /// The position in the code, in bytes.
    pub(super) at: usize,
    /// The number of pairs of brackets around it.
    pub(super) depth: usize,
}

/// The tokens of the code, including those in the `${…}` of a template. Fails if anything is left open.
pub(super) fn tokens(code: &str) -> Result<Vec<Token<'_>>, ExerciseError> {
    let unclosed = |at| ExerciseError::at(code, at, say!("this is never closed"));
    // The positions of the brackets and templates that are open.
    let mut open: Vec<usize> = Vec::new();
    let (mut tokens, mut at) = (Vec::new(), 0);
    while at < code.len() {
        let (rest, in_template) = (&code[at..], open.last().is_some_and(|at| code[*at..].starts_with('`')));
        let length = if in_template { Some(length_in_template(rest)) } else { length_in_code(rest) };
        let text = &rest[..length.ok_or_else(|| unclosed(at))?];
        if matches!((in_template, text), (true, "`") | (false, ")" | "]" | "}")) {
            open.pop();
        }
        if !(in_template || text.trim().is_empty() || text.starts_with("//") || text.starts_with("/*")) {
            tokens.push(Token { text, at, depth: open.len() });
        }
        if matches!((in_template, text), (true, "${") | (false, "(" | "[" | "{" | "`")) {
            open.push(at);
        }
        at += text.len();
    }
    open.last().map_or(Ok(tokens), |at| Err(unclosed(*at)))
}

pub(super) fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

fn length_in_template(rest: &str) -> usize {
    ["\\${", "${"]
        .into_iter()
        .find(|sign| rest.starts_with(sign))
        .map_or_else(|| first_letter(rest), str::len)
}

/// The length of the token, comment or space with which `rest` starts; `None` if it does not end.
fn length_in_code(rest: &str) -> Option<usize> {
    let hashes = rest.len() - rest.trim_start_matches('#').len();
    match rest.as_bytes() {
        [b'/', b'/', ..] => Some(rest.find('\n').unwrap_or(rest.len())),
        [b'/', b'*', ..] => block_comment(rest.as_bytes()),
        [quote @ (b'"' | b'\''), ..] => quoted(rest.as_bytes(), *quote),
        [b'#', ..] if rest[hashes..].starts_with('"') => {
            let (start, end) = (hashes + 1, ["\"", &rest[..hashes]].concat());
            Some(start + rest[start..].find(&end)? + end.len())
        }
        [b'.', b'.', ..] => Some(2),
        _ => Some((rest.len() - rest.trim_start_matches(is_in_word).len()).max(first_letter(rest))),
    }
}

fn first_letter(rest: &str) -> usize {
    rest.chars().next().map_or(0, char::len_utf8)
}

/// Block comments nest.
fn block_comment(bytes: &[u8]) -> Option<usize> {
    let (mut length, mut depth) = (2_usize, 1);
    while depth > 0 {
        (length, depth) = match bytes.get(length..length + 2)? {
            b"/*" => (length + 2, depth + 1),
            b"*/" => (length + 2, depth - 1),
            _ => (length + 1, depth),
        };
    }
    Some(length)
}

fn quoted(bytes: &[u8], quote: u8) -> Option<usize> {
    let mut length = 1_usize;
    loop {
        match *bytes.get(length)? {
            b'\n' => return None,
            b'\\' => length += 2,
            byte if byte == quote => return Some(length + 1),
            _ => length += 1,
        }
    }
}
