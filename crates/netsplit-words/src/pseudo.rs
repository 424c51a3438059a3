//! Pseudo-languages derived from the English keys. They expose problems in a page: long text, right-to-left
//! text, messages interpreted as markup, and strings that bypass translation.

/// A pseudo-language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Pseudo {
    /// The code used in `lang=`.
    pub code: &'static str,
    /// Whether the language is written from right to left.
    pub from_right: bool,
    before: &'static str,
    twice: bool,
    after: &'static str,
}

const PLAIN: Pseudo = Pseudo { code: "", from_right: false, before: "", twice: false, after: "" };

/// All pseudo-languages. A page that shows `<img` literally is safe; one that renders an image is not.
const ALL: [Pseudo; 4] = [
    Pseudo { code: "xx-brackets", before: "⟦", after: "⟧", ..PLAIN },
    Pseudo { code: "xx-long", twice: true, ..PLAIN },
    Pseudo { code: "xx-right", from_right: true, before: "\u{202e}", after: "\u{202c}", ..PLAIN },
    Pseudo { code: "xx-script", before: "<img src=x onerror=\"window.injected=1\">", ..PLAIN },
];

impl Pseudo {
    /// The pseudo-language with this code.
    pub fn of_code(code: &str) -> Option<Self> {
        ALL.into_iter().find(|pseudo| pseudo.code == code)
    }

    /// Transforms an English string.
    pub(crate) fn of(&self, english: &str) -> String {
        let Self { before, after, .. } = self;
        if self.twice {
            return format!("{english} {english}");
        }
        format!("{before}{english}{after}")
    }
}
