//! Answers habits from Python and JavaScript with the Rhai form.

use netsplit_words::{say, told, word};

/// What to tell the author.
#[derive(Clone, Copy)]
enum Hint {
    /// The code to write instead.
    Write(&'static str),
    /// An explanation, and an example.
    Say(&'static str, &'static str),
}

use Hint::{Say, Write};

const SET: Hint = Say(word!("there are no sets, so use a list"), "if !(x in list) { list.push(x); }");
const EACH_KEY: Hint = Write("for key in map.keys() { … map[key] … }");
const TIMER: Hint = Write("after(100, \"name\")");

/// Keywords, variables and functions of other languages.
const WORDS: &[(&[&str], Hint)] = &[
    (&["def", "function", "func"], Write("fn name(a, b) { … }")),
    (&["lambda"], Write("|x| x > 1")),
    (&["elif"], Write("else if")),
    (&["and"], Write("&&")),
    (&["or"], Write("||")),
    (&["not"], Write("!")),
    (&["is"], Write("==")),
    (&["var"], Write("let")),
    (&["of"], Write("for x in list { … }")),
    (&["null", "None", "nil", "undefined"], Write("()")),
    (&["True"], Write("true")),
    (&["False"], Write("false")),
    (&["self"], Write("this")),
    (&["pass"], Write("{ }")),
    (&["del", "delete"], Write("map.remove(key)")),
    (&["Set", "set"], SET),
    (&["Map", "dict", "Object"], Write("#{}")),
    (&["Array", "list"], Write("[]")),
    (&["console"], Write("print(x)")),
    (&["Math"], Write("max(a, b), min(a, b), random(1, 6)")),
    (&["setTimeout", "wait"], TIMER),
    (&["setInterval"], Write("every(100, \"name\")")),
    (&["broadcast"], Write("send(others, \"name\", #{ … })")),
    (&["includes", "has", "has_key", "hasOwnProperty"], Write("contains")),
    (&["append", "add"], Write("list.push(x)")),
    (&["extend", "concat"], Write("list += other")),
    (&["length", "size", "count"], Write("len()")),
    (&["indexOf", "index"], Write("index_of")),
    (&["forEach"], Write("for x in list { … }")),
    (&["items", "entries"], EACH_KEY),
    (&["enumerate"], Write("for (x, i) in list { … }")),
    (&["range"], Write("0..n")),
    (&["slice"], Write("list.extract(from..to)")),
    (&["sorted"], Write("list.order()")),
    (&["sum"], Write("list.reduce(|sum, x| sum + x, 0)")),
    (&["str", "String", "toString"], Write("x.to_string()")),
    (&["int", "parseInt", "Number"], Write("parse_int(string)")),
    (&["randint"], Write("random(1, 6)")),
    (&["choice"], Write("any(list)")),
];

/// The words of `WORDS` that cause a syntax error. The others are valid names.
const KEYWORDS: [&str; 18] = [
    "def", "function", "func", "lambda", "elif", "and", "or", "not", "is", "var", "of", "null", "nil",
    "pass", "del", "delete", "Set", "Map",
];

const QUOTES: Hint = Say(word!("type straight quotation marks instead of curly ones"), "\"leader\"");

/// Punctuation of other languages.
const SYMBOLS: &[(&str, Hint)] = &[
    ("“", QUOTES),
    ("”", QUOTES),
    ("„", QUOTES),
    ("‘", QUOTES),
    ("’", QUOTES),
    ("f\"", Say(word!("there are no f-strings, so use backticks, or the placeholders of say"), "`n${me}`")),
    (" not in ", Write("!(x in list)")),
    (".items()", EACH_KEY),
    ("===", Write("==")),
    ("!==", Write("!=")),
    ("++", Write("+= 1")),
    ("--", Write("-= 1")),
    ("for (let", Write("for i in 0..n { … }")),
    ("# ", Write("//")),
    (" ? ", Write("if a { b } else { c }")),
];

impl Hint {
    fn instead_of(self, old: &str) -> String {
        match self {
            Write(new) => say!("write {new} instead of {old}", new, old = old.trim()),
            Say(sentence, example) => format!("{}: {example}", told(sentence)),
        }
    }
}

/// The hint for an unknown variable, function or field.
pub(crate) fn for_name(name: &str) -> Option<String> {
    WORDS.iter().find(|(words, _)| words.contains(&name)).map(|(_, hint)| hint.instead_of(name))
}

/// The hint for a line with a syntax error. `rest` is the line from the error on.
pub(crate) fn for_line(line: &str, rest: &str) -> Option<String> {
    let code = without_strings(line);
    let mut words = code.split(|letter: char| !letter.is_alphanumeric() && letter != '_');
    if rest.starts_with("=>") {
        return Some(Write("|x| x > 1").instead_of("=>"));
    }
    if let Some((symbol, hint)) = SYMBOLS.iter().find(|(symbol, _)| code.contains(symbol)) {
        return Some(hint.instead_of(symbol));
    }
    if let Some(word) = words.find(|word| KEYWORDS.contains(word)) {
        return for_name(word);
    }
    for_shape(&code, rest).map(|hint| hint.instead_of(""))
}

fn for_shape(code: &str, rest: &str) -> Option<Hint> {
    let is_fraction =
        |bytes: &[u8]| bytes[0].is_ascii_digit() && bytes[1] == b'.' && bytes[2].is_ascii_digit();
    let opens_map = |(at, _): (usize, &str)| {
        let key = code[at + 1..].trim_start_matches(|it: char| it.is_alphanumeric() || " _\"".contains(it));
        !code[..at].ends_with('#') && key.starts_with(':')
    };
    if code.as_bytes().windows(3).any(is_fraction) {
        Some(Say(word!("all numbers are integers; a probability of 0.5 is written"), "random(1, 100) <= 50"))
    } else if code.match_indices('{').any(opens_map)
        || rest.starts_with(':') && !code.trim_end().ends_with(':')
    {
        Some(Say(word!("a map starts with #"), "#{ a: 1 }"))
    } else if code.trim_end().ends_with(':') {
        Some(Say(word!("a block goes in braces, without a colon"), "if a > 1 { … }"))
    } else if code.contains('\'') {
        Some(Say(word!("a string goes in double quotation marks"), "\"leader\""))
    } else if code.split_once('[').is_some_and(|(_, inside)| inside.contains(" for ")) {
        Some(Say(
            word!("there are no list comprehensions, so use filter and map"),
            "list.filter(|x| x > 1).map(|x| 2 * x)",
        ))
    } else {
        None
    }
}

/// A line without its comment and without the contents of its strings.
fn without_strings(line: &str) -> String {
    let outside: Vec<&str> = line.split('"').step_by(2).collect();
    outside.join("\"\"").split("//").next().unwrap_or_default().to_owned()
}
