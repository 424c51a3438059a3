//! Per-language settings other than messages: plural rules and number separators.

/// A natural language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Language {
    /// The language code, as used in `lang` attributes and links: `de`.
    pub code: &'static str,
    /// The decimal separator: `.` or `,`.
    pub decimal: char,
    /// The thousands separator.
    pub group: char,
    plural: Plural,
}

/// How a language selects the plural form for a number, following Unicode's CLDR.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Plural {
    /// One form for 1, and another for all other numbers.
    OneOrOther,
}

impl Language {
    /// The language of the keys.
    pub const ENGLISH: Self = Self { code: "en", decimal: '.', group: ',', plural: Plural::OneOrOther };
    /// The second language.
    pub const GERMAN: Self = Self { code: "de", decimal: ',', group: '.', ..Self::ENGLISH };

    /// The language with this code.
    pub fn of(code: &str) -> Option<Self> {
        [Self::ENGLISH, Self::GERMAN].into_iter().find(|language| language.code == code)
    }

    /// Returns the plural form for a formatted number.
    pub fn form(&self, number: &str) -> &'static str {
        match self.plural {
            Plural::OneOrOther if number == "1" => "one",
            Plural::OneOrOther => "other",
        }
    }
}
