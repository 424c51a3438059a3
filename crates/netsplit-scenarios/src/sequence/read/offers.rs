//! Reads the lines that begin with `offer`. The rest of such a line is read by the ordinary forms.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::run::Status;
use netsplit_words::{found, say};

use super::Reader;
use super::blanks::Filled;
use super::names::{NewRequest, position};
use super::system::System;
use super::words::{QUOTES, Read, Words};
use crate::document::Scenario;
use crate::sequence::forms::{Form, Kind, usual};
use crate::sequence::line::Arguments;
use crate::sequence::offers::{Button, HANDOVER, Switch, Wall};
use crate::sequence::{Correction, Mistake};

const OFFER: &str = "offer/offers";
const WALL: &str = "wall";
const NO_TIMEOUTS: &str = "no timeouts";
/// More do not fit on a phone.
const MOST_BUTTONS: usize = 8;
const MOST_SWITCHES: usize = 2;
const MOST_VALUES: usize = 5;
const LONGEST_LABEL: usize = 20;
/// Stands in for the value that a tap will write.
const ANY_VALUE: &str = "A ";

/// Whether a line is an offer. `offer` is no keyword, so it can also name a server, a client or a script's message.
pub(super) fn is_offer(words: &Words<'_>, servers: &[String]) -> bool {
    let mut rest = words.clone();
    words.peek().is_some_and(|first| position(servers, first).is_none())
        && rest.eat(OFFER)
        && !rest.clone().eat("writes/reads/deletes/gives up/gives-up/clock")
        && !(rest.has("from") && (rest.has("reaches") || rest.has("reach")))
}

/// What an offer offers: its words between `offer` and the label.
pub(super) fn offered<'a>(words: &Words<'a>) -> Words<'a> {
    let mut rest = words.clone();
    rest.eat(OFFER);
    let text = rest.unread().split(QUOTES).next().unwrap_or_default();
    Words::new(words.number, text.trim_end_matches([' ', ',']))
}

/// The beginnings of offers that are no ordinary lines.
pub(super) fn phrases() -> impl Iterator<Item = String> {
    [usual(OFFER), WALL, NO_TIMEOUTS].into_iter().map(str::to_owned)
}

fn label(words: &Words<'_>) -> Read<Option<String>> {
    let Some((_, quoted)) = words.text.split_once(QUOTES) else { return Ok(None) };
    let label =
        quoted.strip_suffix(QUOTES).map(str::trim).filter(|it| !it.is_empty() && !it.contains(QUOTES));
    match label {
        Some(label) if label.chars().count() <= LONGEST_LABEL => Ok(Some(label.to_owned())),
        Some(_) => {
            Err(words.mistake(&say!("a label has at most {most} characters; shorten it", most = LONGEST_LABEL)))
        }
        None => Err(words.mistake(say!(
            "a label stands between two quotes at the end of the line, as in `offer Bob reads at West \"Look\"`"
        ))),
    }
}

/// Where a write lacks its value.
fn gap_for_value(action: &Words<'_>) -> Option<usize> {
    let lacks_value = |pair: &[&str]| {
        // The other forms of the verb are mistakes, which can be corrected only in a whole line.
        ["writes", "write", "wrote", "="].iter().any(|it| pair[0].eq_ignore_ascii_case(it))
            && pair[1].eq_ignore_ascii_case("at")
    };
    let mut words = action.clone();
    words.position += action.rest().windows(2).position(lacks_value)? + 1;
    Some(action.text.len() - words.unread().len())
}

/// The action with a value, which its form needs.
fn completed(action: &Words<'_>) -> String {
    let mut line = action.text.to_owned();
    gap_for_value(action).into_iter().for_each(|gap| line.insert_str(gap, ANY_VALUE));
    line
}

impl Reader {
    pub(super) fn add_offer(&mut self, words: &Words<'_>) -> Read<()> {
        let (number, label) = (words.number, label(words)?);
        let mut action = offered(words);
        let what = || say!("something to offer, such as `wall`, `set r=1|2` or `Bob reads at S1`");
        let is_named = |word| self.node(word).is_some();
        if action.peek().is_none() {
            return Err(action.expected(what(), &[]));
        } else if action.eat(NO_TIMEOUTS) {
            action.end()?;
            self.offers.lacks_timeouts = true;
        } else if action.eat("set") {
            let switch = self.switch(action, label)?;
            self.offers.switches.push(switch);
        } else if !is_named(WALL) && action.eat("wall/a wall/the wall") {
            action.end()?;
            if self.glossary.names.servers.len() == 1 {
                return Err(
                    words.mistake(say!("a wall stands between servers; name a second one in the first line"))
                );
            }
            self.offers.wall = Some(Wall { number, label });
        } else if action.peek().is_some_and(|first| !is_named(first))
            && self.form_of(&action).is_err()
            && !is_bare_write(&action)
        {
            let names = &self.glossary.names;
            let names = names.servers.iter().chain(&names.clients).map(String::as_str);
            let choices = Vec::from_iter([WALL, "set", NO_TIMEOUTS].into_iter().chain(names));
            return Err(action.expected(what(), &choices));
        } else {
            let button = self.button(words, &action, label)?;
            self.offers.buttons.push(button);
        }
        self.offers.first_line.get_or_insert(number);
        Ok(())
    }

    /// A scene that went on below an offer would look like something that the reader can do.
    pub(super) fn check_place(&self, words: &Words<'_>) -> Read<()> {
        let has_handed_over = self.lines.iter().any(|line| line.kind() == Some(Kind::Handover));
        let Some(first) = self.offers.first_line.filter(|_| !has_handed_over && !words.clone().eat(HANDOVER))
        else {
            return Ok(());
        };
        Err(words.mistake(&match words.caption()? {
            Some(_) => {
                say!("a caption belongs to the scene; move it above line {first}, the first offer", first)
            }
            None => say!(
                "the scene ends at line {first}; move this line above it, or begin it with `offer`",
                first
            ),
        }))
    }

    /// Whether a line that is being typed can become an offer.
    pub(super) fn can_offer(&self, words: &Words<'_>) -> bool {
        let action = offered(words);
        let mut rest = action.clone();
        if rest.eat("set") || rest.eat("wall/no timeouts") || rest.peek().is_none() {
            return rest.peek().is_none();
        }
        let line = completed(&action);
        let action = Words::new(words.number, &line);
        match self.form_of(&action) {
            Ok((form, Filled { arguments, .. })) => unsuitable(form, &arguments).is_none(),
            Err(misses) => {
                action.peek().is_some_and(|first| self.node(first).is_some())
                    && misses.position == action.rest().len()
                    && misses.problem().is_none()
                    && !(is_bare_write(&action)
                        && action.peek().is_some_and(|it| self.glossary.find_server(it).is_some()))
            }
        }
    }

    fn switch(&self, mut words: Words<'_>, label: Option<String>) -> Read<Switch> {
        let name = words.take(Some).filter(|_| words.eat("="));
        let values = Vec::from_iter(words.rest().split(|word| *word == "|").map(<[&str]>::concat));
        let is_new = |(place, value): (usize, &String)| !value.is_empty() && !values[..place].contains(value);
        let is_list = (2..=MOST_VALUES).contains(&values.len()) && values.iter().enumerate().all(is_new);
        let Some(name) = name.filter(|_| is_list && !words.has("=")) else {
            return Err(words.mistake(&say!(
                "a switch has one setting and 2 to {most} different values, as in `offer set r=1|2|3`",
                most = MOST_VALUES
            )));
        };
        let others = &self.offers.switches;
        if others.len() == MOST_SWITCHES || others.iter().any(|other| other.name.eq_ignore_ascii_case(name)) {
            return Err(words.mistake(&say!(
                "a figure has at most {most} switches, each for another setting; remove this one",
                most = MOST_SWITCHES
            )));
        }
        Ok(Switch { number: words.number, label, name: name.to_owned(), values, chosen: None })
    }

    fn button(&mut self, offer: &Words<'_>, action: &Words<'_>, label: Option<String>) -> Read<Button> {
        if self.offers.buttons.len() == MOST_BUTTONS {
            return Err(offer.mistake(&say!(
                "a figure has at most {most} buttons; make a second figure",
                most = MOST_BUTTONS
            )));
        }
        if is_bare_write(action) {
            return Err(offer.mistake(needs_client()));
        }
        let line = completed(action);
        let words = Words::new(offer.number, &line);
        let (form, Filled { arguments, request }) = match self.form_of(&words) {
            Ok(found) => found,
            Err(misses) => return Err(self.mistake(&words, &misses, &|it| as_offer(it, offer, action))),
        };
        if let Some(problem) = unsuitable(form, &arguments) {
            return Err(offer.mistake(problem));
        }
        if let Some(own) = arguments.own {
            self.check_arguments(own, &arguments).map_err(|problem| offer.mistake(&problem))?;
        }
        // The figure reserves a row for each key.
        if let Some(NewRequest::Write(key, _) | NewRequest::Read(key) | NewRequest::Delete(key)) = request {
            self.glossary.operation(NewRequest::Read(key));
        }
        let server = arguments.servers.first().copied().unwrap_or(arguments.server);
        Ok(Button {
            number: offer.number,
            actor: arguments.client.unwrap_or(server),
            server,
            is_request: form.kind == Kind::Request,
            has_audience: arguments.audience.reached.is_some() || arguments.audience.answering.is_some(),
            label,
            verb: verb(form, action),
            line: action.text.to_owned(),
            gap_for_value: gap_for_value(action),
            stops: Some(form.stops).filter(|status| *status != Status::Up),
        })
    }
}

/// A correction of an action as one of its offer. The word `offer` and the label stay, and no value is added.
fn as_offer(correction: Correction, offer: &Words<'_>, action: &Words<'_>) -> Correction {
    let stand_in = [ANY_VALUE, "at "].concat();
    let whole = |new: &String| {
        let new =
            if gap_for_value(action).is_some() { new.replacen(&stand_in, "at ", 1) } else { new.clone() };
        offer.text.replacen(action.text, &new, 1)
    };
    offer.correction(correction.new.iter().map(whole).collect())
}

/// `S1 writes`.
fn is_bare_write(action: &Words<'_>) -> bool {
    matches!(action.rest(), [_, verb] if verb.eq_ignore_ascii_case("writes"))
}

fn needs_client() -> &'static str {
    say!("name a client and its server, as in `offer Alice writes at S1` or `offer Bob reads at S1`")
}

/// Why a line cannot be a button, if it cannot.
fn unsuitable(form: &Form, arguments: &Arguments) -> Option<&'static str> {
    Some(match form.kind {
        Kind::Request if arguments.client.is_none() => needs_client(),
        Kind::Cut | Kind::Heal => say!("write `offer wall`, which lets the reader cut and heal the network"),
        Kind::Wait => say!("time passes by itself after each tap; remove this line"),
        Kind::Question | Kind::Expectation(_) | Kind::Delivery | Kind::Handover => {
            say!("only an action of a client or a server can be offered; move this line above the offers")
        }
        _ if arguments.servers.len() > 1 => say!("a button belongs to one server; write an offer for each"),
        _ => return None,
    })
}

/// A form without a word for its button gets the words after the line's subject.
fn verb(form: &Form, action: &Words<'_>) -> String {
    if !form.button.is_empty() {
        return found(form.button).unwrap_or(form.button).to_owned();
    }
    let mut rest = action.clone();
    rest.take(Some);
    rest.unread().split(',').next().unwrap_or_default().to_owned()
}

/// Checks that the system starts with each value of a switch, and finds the one that it has.
pub(super) fn try_switch(switch: &mut Switch, system: &System, scenario: &Scenario) -> Read<()> {
    for (place, value) in switch.values.iter().enumerate() {
        let mut other = system.clone();
        let line = switch.line(value);
        let started = other.extend(Words::new(switch.number, &line)).and_then(|_| other.start());
        let (changed, _) = started.map_err(|it| Mistake::new(switch.number, it.problem))?;
        let has_value = |(name, value): (&String, &ParamValue)| {
            let default =
                || system.about.params.iter().find(|it| it.name == name).map(|it| it.kind.default());
            scenario.params.get(name).cloned().or_else(default).as_ref() == Some(value)
        };
        if changed.params.iter().all(has_value) {
            switch.chosen = Some(place);
        }
    }
    Ok(())
}
