//! Reads a whole text. Its rows count as one line, whose result is the verdicts.

use netsplit_sim::describe::notation::Names;
use netsplit_words::{say, told, word};

use super::notation::{self, has_short_append};
use super::row::{Reading, Row};
use super::widths::Widths;
use super::{Action, Finding, Model, NIL, Operation, TypedHistory, judge, wording};
use crate::sequence::forms::{Announces, Kind};
use crate::sequence::help::Topic;
use crate::sequence::read::completion::{Completions, complete};
use crate::sequence::read::words::{self, Read, Words};
use crate::sequence::transcript::outline::Outline;
use crate::sequence::{LineStatus, Mistake, Show};

/// An exam has about ten operations in three rows, and one `?`.
const MOST_OPERATIONS: usize = 100;
const MOST_ROWS: usize = 25;
const MOST_QUESTIONS: usize = 10;

enum Expectation {
    /// The history is consistent under this model, or is not.
    Verdict(Model, bool),
    /// These are the values of the last `?` under this model.
    Returns(Vec<String>, Model),
}

/// The history, with its verdicts unless a line that they depend on has a mistake.
pub(in crate::sequence::transcript) fn read(text: &str, outline: &mut Outline) -> TypedHistory {
    let mut history = TypedHistory::default();
    let raw = Vec::from_iter(text.lines());
    let mut lines = words::lines(text);
    let Some(mut first) = lines.next() else { return history };
    first.take(Some);
    if first.peek().is_some_and(|word| word != ":") {
        outline.fail(first.mistake(say!("nothing follows `history` in its line; the rows go below it")));
        return history;
    }
    outline.has_system = true;
    outline.pass_setting(first.number);
    let (rows, others): (Vec<_>, Vec<_>) = lines.partition(is_row);
    let rows = Vec::from_iter(rows.iter().filter_map(|words| Row::new(words.number, raw[words.number - 1])));
    let read = others
        .iter()
        .try_for_each(|words| history.take_setting(words))
        .and_then(|()| history.take_rows(&rows, Widths::Counted))
        .and_then(|()| history.judge_rows(&rows));
    if let Err(mistake) = read {
        outline.fail(mistake);
    }
    if let Err(mistake) = history.add_results(rows.last().map(|last| last.number), &others, outline) {
        outline.fail(mistake);
    }
    outline.show = Show::of_text(text, &Names::default());
    history
}

/// A client may be called `expect` or `show`, and a row may begin with `set(x,1)`.
fn is_row(words: &Words<'_>) -> bool {
    let is_other = words.clone().eat("expect/show/set")
        && !words.rest().get(1).is_some_and(|it| it.starts_with([':', '|', '(']));
    !is_other && words.caption() == Ok(None)
}

impl TypedHistory {
    fn take_setting(&mut self, words: &Words<'_>) -> Read<()> {
        let mut words = words.clone();
        if words.eat("set") {
            words.expect("initial")?;
            words.expect("=")?;
            let value = words.take(Some).ok_or_else(|| words.expected(say!("a value"), &[]))?;
            self.initial = Some(notation::value(value)).filter(|value| value != NIL);
            if words.peek().is_some() {
                return Err(words.mistake(say!("all keys start with the same value, as in `set initial=0`")));
            }
        }
        Ok(())
    }

    /// Adds the verdicts, unless they depend on the width of a character that has no certain one.
    fn judge_rows(&mut self, rows: &[Row<'_>]) -> Read<()> {
        if self.operations.is_empty() {
            return Ok(());
        }
        judge::judge(self);
        for widths in Widths::OTHERS {
            let unclear = |row: &Row<'_>| Some(Mistake::new(row.number, row.unclear_width(widths)?));
            let Some(mistake) = rows.iter().find_map(unclear) else { continue };
            let mut other = Self { initial: self.initial.clone(), ..Self::default() };
            if other.take_rows(rows, widths).is_ok() && other.operations != self.operations {
                judge::judge(&mut other);
                if !self.has_verdicts_of(&other) {
                    self.findings.clear();
                    self.answers.clear();
                    return Err(mistake);
                }
            }
        }
        Ok(())
    }

    fn has_verdicts_of(&self, other: &Self) -> bool {
        self.findings.iter().zip(&other.findings).all(|(own, theirs)| own.holds == theirs.holds)
            && self.answers.iter().zip(&other.answers).all(|(own, theirs)| own.values == theirs.values)
    }

    fn take_rows(&mut self, rows: &[Row<'_>], widths: Widths) -> Read<()> {
        let reading = Reading {
            is_one_string: rows.iter().any(|row| has_short_append(row.body())),
            has_timelines: rows.iter().any(Row::is_timeline),
            widths,
        };
        let is_free = |name: &String| rows.iter().all(|row| !row.name().eq_ignore_ascii_case(name));
        let mut spare_names = (1..).map(|number| format!("C{number}")).filter(is_free);
        for row in rows {
            let mistake = |problem| Mistake::new(row.number, problem);
            if row.body().split_whitespace().next().is_some_and(|first| first.eq_ignore_ascii_case("is")) {
                return Err(mistake(say!("a history gets its verdicts without a question; put this line in quotes to make it a caption").to_owned()));
            }
            let operations = row.operations(self.clients.len(), reading).map_err(mistake)?;
            let name = Some(row.name().to_owned()).filter(|name| !name.is_empty());
            let name = name.or_else(|| spare_names.next()).unwrap_or_default();
            self.check_row(&name, &operations).map_err(mistake)?;
            self.clients.push(name);
            self.operations.extend(operations);
        }
        Ok(())
    }

    /// Finds what is wrong with a row only together with those above it.
    fn check_row(&self, name: &str, new: &[Operation]) -> Result<(), String> {
        let all = || self.operations.iter().chain(new);
        let count = |is_meant: fn(&Operation) -> bool| all().filter(|operation| is_meant(operation)).count();
        if all().count() > MOST_OPERATIONS
            || self.clients.len() == MOST_ROWS
            || count(|it| it.action == Action::Asks) > MOST_QUESTIONS
        {
            return Err(say!(
                "a history has at most {rows} rows, {operations} operations and {questions} “?”; shorten it",
                rows = MOST_ROWS,
                operations = MOST_OPERATIONS,
                questions = MOST_QUESTIONS
            ));
        }
        if self.clients.iter().any(|client| client.eq_ignore_ascii_case(name)) {
            return Err(say!(
                "two rows are called “{name}”; put all operations of a client in one row",
                name
            ));
        }
        let is_mixed = |is_meant| !matches!(count(is_meant), 0) && count(is_meant) < all().count();
        let has_appends = count(|it| matches!(it.action, Action::Append(_))) > 0;
        let differs_in_case =
            |key: &str| all().any(|other| other.key != key && other.key.eq_ignore_ascii_case(key));
        let problem = if new.iter().any(|operation| differs_in_case(&operation.key)) {
            say!("two keys differ only in case; write the same key in the same way")
        } else if is_mixed(|it| it.bar.is_some()) {
            say!("some rows have bars and some have none; use one notation")
        } else if is_mixed(|it| it.key.is_empty()) {
            say!("some operations name a key and some do not; give each a key, as in `W(x)1`")
        } else if has_appends
            && (self.initial.is_some() || count(|it| matches!(it.action, Action::CompareAndSet { .. })) > 0)
        {
            say!("a string to which clients append starts empty, and has no compare-and-set")
        } else {
            return self.check_shared_ends(new);
        };
        Err(problem.to_owned())
    }

    /// If two clients each go on to another operation in the same column, each new operation may precede the other
    /// client's old one, but not both do. The checker cannot express that across keys.
    fn check_shared_ends(&self, new: &[Operation]) -> Result<(), String> {
        let shared = |operations: &[Operation]| {
            Vec::from_iter(operations.windows(2).filter(|two| two[0].client == two[1].client).filter_map(
                |two| two[0].bar?.to.filter(|end| two[1].bar.is_some_and(|next| next.from == *end)),
            ))
        };
        let has_one_key =
            self.operations.iter().chain(new).all(|it| new.first().is_none_or(|first| first.key == it.key));
        let mut columns = [shared(&self.operations), shared(new)].concat();
        tiny_sort::stable::sort(&mut columns);
        match columns.windows(2).find(|two| two[0] == two[1]).filter(|_| !has_one_key) {
            Some(two) => Err(say!(
                "at column {column}, one “|” ends a bar and begins the next in two rows, so it is unclear which overlap; \
                 put a space between the bars",
                column = two[0]
            )),
            None => Ok(()),
        }
    }

    /// Gives results to the last row and to the expectations, in the order of the text.
    fn add_results(
        &self,
        mut last_row: Option<usize>,
        others: &[Words<'_>],
        outline: &mut Outline,
    ) -> Read<()> {
        let mut add_rows = |outline: &mut Outline, above: usize| {
            if let Some(number) =
                last_row.take_if(|number| *number < above).filter(|_| !self.findings.is_empty())
            {
                let headings = self.findings.iter().map(|finding| finding.heading.to_owned());
                let answers = self.answers.iter().map(|answer| answer.sentence.clone());
                let result = outline.add(number, "history", Kind::Action)?;
                result.warnings.extend(self.doubt());
                result.sentences = headings.chain(answers).chain(self.doubt()).collect();
            }
            Ok(())
        };
        for words in others {
            add_rows(outline, words.number)?;
            if words.clone().eat("set") {
                outline.pass_setting(words.number);
            } else if !outline.take_common(words, &Names::default())? {
                self.add_expectation(words, outline)?;
            }
        }
        add_rows(outline, usize::MAX)
    }

    fn add_expectation(&self, words: &Words<'_>, outline: &mut Outline) -> Read<()> {
        let expectation = expectation(words.clone())?;
        if outline.mistake.is_some() {
            return Ok(());
        }
        let (is_met, sentence) = match expectation {
            _ if self.findings.is_empty() => (false, say!("The history has no operations yet.").to_owned()),
            Expectation::Verdict(model, is_expected) => {
                let Finding { holds, heading, reason, .. } = &self.findings[model as usize];
                let is_met = *holds == Some(is_expected);
                (is_met, if is_met { (*heading).to_owned() } else { [*heading, reason].join(" ") })
            }
            Expectation::Returns(_, Model::Linearizable) if !self.has_bars() => (
                false,
                say!("Without bars, linearizability is not judged. Add “if sequential” or “if causal”.")
                    .to_owned(),
            ),
            Expectation::Returns(expected, model) => {
                let last = self
                    .answers
                    .last()
                    .ok_or_else(|| words.mistake(say!("no read has a `?` for its value")))?;
                let is_same = |values: &Vec<String>| {
                    values.iter().all(|value| expected.contains(value))
                        && expected.iter().all(|value| values.contains(value))
                };
                (
                    last.values[model as usize].as_ref().is_some_and(is_same),
                    wording::values_under(self, last, model),
                )
            }
        };
        let result = outline.add(words.number, words.text, Kind::Expectation(Announces::Nothing))?;
        result.verdict = if is_met { LineStatus::Holds } else { LineStatus::NotMet };
        result.sentences.push(sentence);
        Ok(())
    }
}

fn expectation(mut words: Words<'_>) -> Read<Expectation> {
    words.expect("expect")?;
    if words.eat("the read returns/the read can return") {
        let mut values = Vec::new();
        while values.is_empty() || words.peek().is_some_and(|word| word != "if") {
            let word = words.take(Some).ok_or_else(|| words.expected(say!("a value"), &[]))?;
            values.push(notation::value(word));
            words.eat("or");
        }
        let model = if words.eat("if") { model(&mut words)? } else { Model::Linearizable };
        return words.end().map(|()| Expectation::Returns(values, model));
    }
    let is_expected = !words.eat("not");
    let model = model(&mut words)?;
    words.end().map(|()| Expectation::Verdict(model, is_expected))
}

fn model(words: &mut Words<'_>) -> Read<Model> {
    let names = [
        ("linearizable", Model::Linearizable),
        ("sequential", Model::Sequential),
        ("causal", Model::Causal),
        ("linearisable", Model::Linearizable),
        ("sequentially consistent", Model::Sequential),
        ("causally consistent", Model::Causal),
    ];
    let choices = ["linearizable", "sequential", "causal", "the read returns"];
    words.find(&names).ok_or_else(|| words.expected(say!("a consistency model"), &choices))
}

const ROWS: [(&str, &str); 5] = [
    (
        "|--Wx1--| |--Rx1--|",
        word!("A client writes 1 to x, and then reads it. Bars that share a column overlap."),
    ),
    ("    |--Rx?--|", word!("Asks what this read can return.")),
    (
        "|--Wx2-----",
        word!("An operation that never finishes. It may take effect at any later time, or never."),
    ),
    (
        "|--cas(x,1,2) => ok--|",
        word!("Compare-and-set: if x is 1, it becomes 2. Write “=> false” if x was not 1."),
    ),
    ("set initial=0", word!("Every key starts with this value, instead of nil.")),
];

const EXPECTATIONS: [(&str, &str); 4] = [
    (
        "expect linearizable",
        word!("Some order of the operations explains all results and agrees with real time."),
    ),
    (
        "expect not sequential",
        word!("No order of the operations both explains all results and keeps each client's own order."),
    ),
    ("expect causal", word!("Each client sees every write after the writes that caused it.")),
    (
        "expect the read returns nil or 1",
        word!("The last “?” can return exactly these values in a linearizable history."),
    ),
];

pub(in crate::sequence::transcript) fn topics() -> [Vec<Topic>; 2] {
    let topic =
        |(example, help): &(&str, &'static str)| Topic { example: (*example).to_owned(), help: told(help) };
    [&ROWS[..], &EXPECTATIONS].map(|table| table.iter().map(topic).collect())
}

/// A row is drawn by hand, so only the other lines are completed.
pub(in crate::sequence::transcript) fn completions(text: &str, number: usize) -> Completions {
    let line = text.lines().nth(number - 1).unwrap_or_default();
    let verdicts =
        ["", "not "].into_iter().flat_map(|not| Model::ALL.map(|it| format!("expect {not}{}", it.name())));
    let others = ["expect the read returns", "set initial=", "show question"].map(str::to_owned);
    complete(line, &Vec::from_iter(verdicts.chain(others)), |before, _| before.is_empty() && !line.is_empty())
}
