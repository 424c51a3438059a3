//! Estimates text widths, because there is no browser to measure them and an image must be identical everywhere.

/// The typeface of files. These three have the same widths, and every viewer knows one of them.
pub(crate) const IN_FILES: &str = "Arial, Helvetica, 'Liberation Sans', sans-serif";
/// The page's typeface for numbers and code.
pub(crate) const MONO: &str =
    "ui-monospace, 'SF Mono', 'JetBrains Mono', Menlo, Consolas, 'DejaVu Sans Mono', monospace";

/// The font style.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// Regular.
    Plain,
    /// Bold.
    Strong,
    /// Monospace.
    Mono,
}

/// Widths of the characters from space to tilde, in hundredths of the font size. The values lie between those
/// of narrow and wide system typefaces.
const WIDTHS: [u8; 95] = [
    31, 31, 39, 61, 61, 97, 74, 21, 37, 37, 43, 64, 31, 37, 31, 31, // space to /
    61, 61, 61, 61, 61, 61, 61, 61, 61, 61, 31, 31, 64, 64, 64, 61, // 0 to ?
    110, 74, 74, 79, 79, 74, 68, 85, 79, 31, 55, 74, 61, 91, 79, 85, // @ to O
    74, 85, 79, 74, 68, 79, 74, 102, 74, 74, 68, 31, 31, 31, 52, 61, // P to _
    37, 61, 61, 55, 61, 61, 31, 61, 61, 24, 24, 55, 24, 91, 61, 61, // ` to o
    61, 61, 37, 55, 31, 61, 55, 79, 55, 55, 55, 37, 28, 37, 64, // p to ~
];

/// The approximate width of a string, in pixels.
pub fn width(text: &str, size: f64, weight: Weight) -> f64 {
    let hundredths: f64 = text.chars().map(|letter| f64::from(letter_width(letter, weight))).sum();
    hundredths * size / 100.0
}

/// A width that is enough even where a wide typeface stands in for the one that was asked for.
pub(crate) fn ample_width(text: &str, size: f64, weight: Weight) -> f64 {
    width(text, size, weight) * if weight == Weight::Strong { 1.1 } else { 1.08 }
}

fn letter_width(letter: char, weight: Weight) -> u8 {
    let plain = match letter {
        '\u{300}'..='\u{36f}' | '\u{200b}'..='\u{200f}' | '\u{fe00}'..='\u{fe0f}' => 0,
        '\u{1f000}'..='\u{1faff}' => 135,
        // East Asian letters are square.
        '\u{1100}'..='\u{11ff}' | '\u{2e80}'.. => 105,
        _ if weight == Weight::Mono => 61,
        ' '..='~' => WIDTHS[letter as usize - 32],
        // Dashes, the ellipsis, arrows and signs.
        '\u{2014}' | '\u{2026}' | '\u{2190}'..='\u{2bff}' => 95,
        // Cyrillic and Greek capitals, and the scripts of South Asia.
        '\u{391}'..='\u{3a9}' | '\u{400}'..='\u{42f}' | '\u{900}'..='\u{109f}' => 90,
        '\u{c0}'..='\u{de}' | '\u{430}'..='\u{6ff}' => 75,
        _ => 65,
    };
    if weight == Weight::Strong { plain + plain / 14 } else { plain }
}

/// Breaks a text between words, and inside a word that is wider than a line. Nothing is left out.
pub(crate) fn lines(text: &str, room: f64, width: &dyn Fn(&str) -> f64) -> Vec<String> {
    let mut lines = Vec::new();
    let (mut line, mut used) = (String::new(), 0.0);
    for word in text.split_whitespace() {
        if !line.is_empty() && used + width(" ") + width(word) > room {
            lines.push(std::mem::take(&mut line));
            used = 0.0;
        }
        for letter in (!line.is_empty()).then_some(' ').into_iter().chain(word.chars()) {
            let own = width(letter.encode_utf8(&mut [0; 4]));
            if !line.is_empty() && used + own > room {
                lines.push(std::mem::take(&mut line));
                used = 0.0;
            }
            line.push(letter);
            used += own;
        }
    }
    lines.extend((!line.is_empty()).then_some(line));
    lines
}

/// Truncates the text to fit `room`, with an ellipsis if anything was cut.
pub fn clipped(text: &str, size: f64, weight: Weight, room: f64) -> String {
    if width(text, size, weight) <= room {
        return text.to_owned();
    }
    let mut left = room - width("…", size, weight);
    let fits = |letter: &char| {
        left -= f64::from(letter_width(*letter, weight)) * size / 100.0;
        left >= 0.0
    };
    let kept: String = text.chars().take_while(fits).collect();
    kept.trim_end().to_owned() + "…"
}

/// Wraps the text into at most `most` lines of width `room`, truncating the last line if necessary.
pub fn wrapped(text: &str, size: f64, room: f64, most: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let last = lines.len() >= most;
        match lines.last_mut().filter(|line| last || fits(line, word, size, room)) {
            Some(line) => {
                line.push(' ');
                line.push_str(word);
            }
            None => lines.push(word.to_owned()),
        }
    }
    lines.iter().map(|line| clipped(line, size, Weight::Plain, room)).collect()
}

fn fits(line: &str, word: &str, size: f64, room: f64) -> bool {
    width(line, size, Weight::Plain) + width(" ", size, Weight::Plain) + width(word, size, Weight::Plain)
        <= room
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sentences_break_between_words_and_end_in_an_ellipsis() {
        let text = "n4 asks all four others for their votes in term 3.";
        assert_eq!(wrapped(text, 18.0, 1_000.0, 2), [text]);
        let two = wrapped(text, 18.0, 250.0, 2);
        assert_eq!(two, ["n4 asks all four others for", "their votes in term 3."]);
        let cut = wrapped(text, 18.0, 150.0, 2);
        assert_eq!(cut.len(), 2);
        assert!(cut[1].ends_with('…') && width(&cut[1], 18.0, Weight::Plain) <= 150.0, "{cut:?}");
    }

    #[test]
    fn what_fits_is_not_cut() {
        assert_eq!(clipped("abc", 10.0, Weight::Mono, 18.4), "abc");
        assert_eq!(clipped("abcd", 10.0, Weight::Mono, 18.4), "ab…");
        assert_eq!(clipped("abc", 10.0, Weight::Plain, 0.0), "…");
    }
}
