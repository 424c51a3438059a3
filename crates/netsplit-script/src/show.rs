//! The constant `SHOW`, with which a script says what the stage shows of its servers and messages.
//!
//! It never affects a run, so an entry that makes no sense is left out with a warning.

use netsplit_sim::describe::display::{Arrangement, Figure, Presentation};
use netsplit_words::say;
use rhai::{Dynamic, Map};

use crate::Names;

/// The name of the constant.
pub(crate) const SHOW: &str = "SHOW";
const ENTRIES: [&str; 25] = [
    "names",
    "layout",
    "children",
    "arrows",
    "label",
    "plot",
    "total",
    "clock",
    "uncertainty",
    "blocks",
    "tip",
    "limit",
    "inside",
    "beside",
    "trouble",
    "carries",
    "values",
    "quiet",
    "store",
    "writes",
    "cut",
    "bar",
    "discarded",
    "vector",
    "relays",
];
/// The entries that each ask for a figure.
const FIGURES: [&str; 4] = ["plot", "total", "clock", "blocks"];
/// Maximum number of characters in a server's name.
const NAME: usize = 16;

/// What a script wants to show. The strings name fields of a server's state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Show {
    /// The part that is constant during a run.
    pub presentation: Presentation,
    /// The fields that point to other servers, the most important first.
    pub arrows: Vec<String>,
    /// The field that is written beside a server.
    pub label: Option<String>,
    /// The field that the figure shows.
    pub figure: Option<String>,
    /// The uncertainty of a clock.
    pub uncertainty: Option<String>,
    /// The id of the last block of a server's chain.
    pub tip: Option<String>,
    /// Set if the script chooses the fields at its servers itself.
    pub fields: Option<ServerFields>,
    /// The roles that are a sign of trouble.
    pub trouble: Vec<String>,
    /// The fields of messages that are written on them, in order of preference.
    pub carries: Vec<String>,
    /// The words that stand for the clients' values 1, 2 and so on.
    pub values: Vec<String>,
    /// The messages that are background traffic.
    pub quiet: Vec<String>,
    /// The field that maps keys to the clients' values.
    pub store: Option<String>,
    /// The two lists with the keys and the values of the writes in a server's log.
    pub writes: Vec<String>,
    /// What the diagram of a sequence marks.
    pub marks: Marks,
}

/// The marks that textbooks draw in a space-time diagram.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The field that gets a value when a server records its state for a snapshot.
    pub cut: Option<String>,
    /// What a bar is called, and the field that has a value while it lasts.
    pub bar: Option<(String, String)>,
    /// The field that lists the writes which a server has discarded.
    pub discarded: Option<String>,
    /// The field of a message that is its vector time.
    pub vector: Option<String>,
    /// The messages that servers pass on.
    pub relays: Vec<String>,
}

/// The fields that are written at each server.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServerFields {
    /// The first of these that has a short value stands inside its outline.
    pub inside: Vec<String>,
    /// Each of these that has a value gets a row beside it.
    pub beside: Vec<String>,
}

impl Show {
    /// Whether a map has any of the entries.
    pub(crate) fn is_meant(entries: &Map) -> bool {
        ENTRIES.iter().any(|entry| entries.contains_key(*entry))
    }

    /// Reads the constant of a script that declares these names. Also returns the warnings about it.
    pub(crate) fn read(entries: &Map, names: &Names) -> (Self, Vec<String>) {
        let mut reader = Reader { entries, fields: &names.fields, warnings: Vec::new() };
        reader.check_entries();
        let (figure, field) = FIGURES.into_iter().find_map(|entry| reader.figure(entry)).unzip();
        let label = reader.field("label");
        let presentation = Presentation {
            names: reader.names(),
            arrangement: reader.arrangement(),
            figure,
            has_labels: label.is_some(),
            limit: reader.limit(),
        };
        let has_fields = entries.contains_key("inside") || entries.contains_key("beside");
        let show = Self {
            presentation,
            arrows: reader.fields("arrows"),
            label,
            figure: field,
            uncertainty: reader.field("uncertainty"),
            tip: reader.field("tip"),
            fields: has_fields
                .then(|| ServerFields { inside: reader.fields("inside"), beside: reader.fields("beside") }),
            trouble: reader.among("trouble", &names.roles),
            carries: reader.texts("carries"),
            values: reader.texts("values"),
            quiet: reader.among("quiet", &names.messages),
            store: reader.field("store"),
            writes: reader.fields("writes"),
            marks: Marks {
                cut: reader.field("cut"),
                bar: reader.bar(),
                discarded: reader.field("discarded"),
                vector: reader.texts("vector").pop(),
                relays: reader.among("relays", &names.messages),
            },
        };
        (show, reader.warnings)
    }

    /// Whether the stage has to make room for something, or to draw arrows.
    pub fn needs_layout(&self) -> bool {
        self.presentation != Presentation::default() || !self.arrows.is_empty()
    }
}

struct Reader<'a> {
    entries: &'a Map,
    fields: &'a [String],
    warnings: Vec<String>,
}

impl Reader<'_> {
    fn check_entries(&mut self) {
        let has = |entry: &str| self.entries.contains_key(entry);
        for entry in self.entries.keys().filter(|entry| !ENTRIES.contains(&entry.as_str())) {
            let known = ENTRIES.join(", ");
            self.warnings.push(say!(
                "SHOW has no entry {entry}; its entries are {known}",
                entry = entry.as_str(),
                known
            ));
        }
        if FIGURES.into_iter().filter(|entry| has(entry)).count() > 1 {
            self.warnings.push(say!("SHOW can have only one of {known}", known = FIGURES.join(", ")));
        }
        for (entry, other) in
            [("children", "layout"), ("uncertainty", "clock"), ("tip", "blocks"), ("limit", "plot")]
        {
            if has(entry) && !has(other) {
                self.warnings.push(say!("SHOW.{entry} has no effect without SHOW.{other}", entry, other));
            }
        }
    }

    fn figure(&mut self, entry: &str) -> Option<(Figure, String)> {
        let field = self.field(entry)?;
        let figure = match entry {
            "plot" => Figure::Plot(field.replace('_', " ")),
            "total" => Figure::Total(field.replace('_', " ")),
            "clock" => Figure::Clocks,
            _ => Figure::Blocks,
        };
        Some((figure, field))
    }

    fn field(&mut self, entry: &str) -> Option<String> {
        let value = self.entries.get(entry)?;
        self.existing(entry, value)
    }

    fn fields(&mut self, entry: &str) -> Vec<String> {
        self.items(entry).iter().filter_map(|value| self.existing(entry, value)).collect()
    }

    fn existing(&mut self, entry: &str, value: &Dynamic) -> Option<String> {
        let name = value.to_string();
        if self.fields.contains(&name) {
            return Some(name);
        }
        self.warnings.push(say!("SHOW.{entry} must name a field, but this.{name} is never set", entry, name));
        None
    }

    /// The items of a list. Any other value is a single item.
    fn items(&self, entry: &str) -> Vec<Dynamic> {
        let Some(value) = self.entries.get(entry) else { return Vec::new() };
        value.as_array_ref().map_or_else(|_| vec![value.clone()], |items| items.to_vec())
    }

    fn texts(&self, entry: &str) -> Vec<String> {
        self.items(entry).iter().map(ToString::to_string).collect()
    }

    /// The items that are among the script's roles or messages.
    fn among(&mut self, entry: &str, declared: &[String]) -> Vec<String> {
        let (known, unknown): (Vec<_>, Vec<_>) =
            self.texts(entry).into_iter().partition(|name| declared.contains(name));
        let (constant, all) = (format!("SHOW.{entry}"), declared.join(", "));
        for name in unknown {
            self.warnings.push(say!(
                "{constant} must be one of {known}, not {name}",
                constant,
                known = all,
                name
            ));
        }
        known
    }

    fn bar(&mut self) -> Option<(String, String)> {
        let map = self.entries.get("bar")?.as_map_ref().ok().filter(|map| map.len() == 1);
        let Some((name, field)) = map.as_ref().and_then(|map| map.iter().next()) else {
            self.warnings
                .push(say!("SHOW.bar must be a map with one entry, from a name to a field").to_owned());
            return None;
        };
        Some((name.replace('_', " "), self.existing("bar", field)?))
    }

    fn limit(&mut self) -> Option<i64> {
        let limit = self.entries.get("limit")?.as_int().ok();
        if limit.is_none() {
            self.warnings.push(say!("SHOW.limit must be a number").to_owned());
        }
        limit
    }

    fn names(&mut self) -> Vec<String> {
        let names = Vec::from_iter(self.items("names").iter().map(|name| name.to_string().trim().to_owned()));
        let is_good = |(place, name): (usize, &String)| {
            (1..=NAME).contains(&name.chars().count())
                && !name.contains(char::is_control)
                && !names[..place].contains(name)
        };
        if names.iter().enumerate().all(is_good) {
            return names;
        }
        self.warnings.push(say!(
            "the names in SHOW must differ, and have 1 to {most} characters on one line",
            most = NAME
        ));
        Vec::new()
    }

    fn arrangement(&mut self) -> Arrangement {
        match self.entries.get("layout").map(ToString::to_string).as_deref() {
            None => Arrangement::Usual,
            Some("ring") => Arrangement::Ring,
            Some("tree") => Arrangement::Tree { children: self.children() },
            Some(name) => {
                let (constant, known) = ("SHOW.layout", "ring, tree");
                self.warnings.push(say!(
                    "{constant} must be one of {known}, not {name}",
                    constant,
                    known,
                    name
                ));
                Arrangement::Usual
            }
        }
    }

    fn children(&mut self) -> u16 {
        match self.entries.get("children").map(Dynamic::as_int) {
            None => 2,
            Some(Ok(count @ 1..)) => u16::try_from(count).unwrap_or(u16::MAX),
            Some(_) => {
                self.warnings.push(say!("SHOW.children must be a number of at least 1").to_owned());
                2
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    fn script(show: &str) -> Script {
        Script::new(&format!("\nconst SHOW = {show};\nfn start() {{ this.next = 1; this.round_trip = 2; }}"))
            .expect(show)
    }

    #[test]
    fn entries_are_read_and_a_single_value_counts_as_a_list() {
        let script = script(r#"#{ names: "Ada", layout: "tree", arrows: "next", plot: "round_trip" }"#);
        let show = script.show().expect("it has the constant");
        let expected = Presentation {
            names: vec!["Ada".to_owned()],
            arrangement: Arrangement::Tree { children: 2 },
            figure: Some(Figure::Plot("round trip".to_owned())),
            ..Presentation::default()
        };
        assert_eq!((&show.presentation, &show.arrows[..]), (&expected, &["next".to_owned()][..]));
        assert_eq!(script.warnings(), []);
    }

    #[test]
    fn an_entry_that_makes_no_sense_is_left_out_with_a_warning() {
        for (show, expected) in [
            (r#"#{ name: ["Ada"] }"#, "SHOW has no entry name; its entries are names, layout"),
            (r#"#{ names: ["Ada", "Ada"] }"#, "must differ"),
            (r#"#{ names: ["seventeen letters"] }"#, "1 to 16 characters"),
            (r#"#{ names: ["a\nb"] }"#, "on one line"),
            (r#"#{ layout: "star" }"#, "SHOW.layout must be one of ring, tree, not star"),
            (r#"#{ plot: "rtt" }"#, "this.rtt is never set"),
            (r#"#{ arrows: [7] }"#, "this.7 is never set"),
            (r#"#{ quiet: "ping" }"#, "not ping"),
            (r#"#{ trouble: "stuck" }"#, "not stuck"),
            (r#"#{ bar: "next" }"#, "SHOW.bar must be a map with one entry"),
            (r#"#{ bar: #{ lease: "holder" } }"#, "this.holder is never set"),
            (r#"#{ cut: "recorded" }"#, "this.recorded is never set"),
            (r#"#{ relays: "ping" }"#, "not ping"),
            ("#{ children: 3 }", "SHOW.children has no effect without SHOW.layout"),
        ] {
            let script = script(show);
            let [warning] = script.warnings() else { panic!("{show}: {:?}", script.warnings()) };
            assert!(warning.what.contains(expected) && warning.line == 2, "{show}: {warning}");
            assert_eq!(script.show(), Some(&Show::default()), "{show}");
        }
        for show in [
            r#"#{ plot: "next", clock: "next" }"#,
            r#"#{ layout: "tree", children: 0 }"#,
            r#"#{ plot: "next", limit: "high" }"#,
            r#"#{ inside: "last" }"#,
        ] {
            assert_eq!(script(show).warnings().len(), 1, "{show}");
        }
    }

    #[test]
    fn a_script_may_read_its_own_names() {
        let text = r#"const SHOW = #{ names: ["Ada"] }; fn start() { this.a = SHOW.names[0]; }"#;
        assert_eq!(Script::new(text).expect(text).show().expect(text).presentation.names, ["Ada"]);
    }

    #[test]
    fn a_script_may_have_a_constant_of_that_name_for_its_own_use() {
        for text in ["const SHOW = true;", "const SHOW = #{ a: 1 }; fn start() { this.a = SHOW.a; }"] {
            let script = Script::new(text).expect(text);
            assert_eq!((script.show(), script.warnings()), (None, &[][..]), "{text}");
        }
    }
}
