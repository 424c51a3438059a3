//! Escapes text so that Mermaid treats it literally.

/// The signs that mean something only in certain company: directives, formulas, and the colon of `wrap:` or of a style.
const IN_COMPANY: [(char, &str); 5] =
    [('%', "%%"), ('$', "$$"), (':', "wrap:"), (':', "style"), (':', "classDef")];

/// Escapes the signs that Mermaid or HTML would interpret, and the word `end`, which breaks a diagram.
pub(super) fn escape(text: &str) -> String {
    let words: Vec<String> = text.split_whitespace().map(quote_end).collect();
    let mut escaped = String::new();
    for letter in words.join(" ").chars() {
        let has_company = |(sign, company): (char, &str)| sign == letter && text.contains(company);
        if "#;<>&\\".contains(letter) || IN_COMPANY.into_iter().any(has_company) {
            escaped.push_str(&format!("#{};", u32::from(letter)));
        } else {
            escaped.push(letter);
        }
    }
    escaped
}

/// Quotes the word but not the punctuation around it: `end.` becomes `"end".`
fn quote_end(word: &str) -> String {
    let bare = word.trim_matches(|letter: char| !letter.is_alphanumeric());
    if bare.eq_ignore_ascii_case("end") {
        word.replace(bare, &format!("\"{bare}\""))
    } else {
        word.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::escape;

    #[test]
    fn what_means_something_to_mermaid_is_quoted() {
        assert_eq!(escape("the end; n1→n2#3\nof the END."), "the \"end\"#59; n1→n2#35;3 of the \"END\".");
        assert_eq!(escape("it is sent to a friend"), "it is sent to a friend");
    }

    #[test]
    fn markup_in_a_name_stays_text() {
        assert_eq!(escape("a<br>b&amp"), "a#60;br#62;b#38;amp");
        assert_eq!(escape(r"wrap:a\n %%{b}"), "wrap#58;a#92;n #37;#37;{b}");
        assert_eq!(escape("loss: 5% of $3"), "loss: 5% of $3");
    }
}
