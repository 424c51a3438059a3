//! A script's part in a sequence: its own lines, and what the diagram shows of its servers and messages.

use netsplit_script::functions::index_of;
use netsplit_script::own_lines::Overview;
use netsplit_script::{Data, Effect, Turn, work};
use netsplit_sim::describe::notation::Names;
use netsplit_sim::describe::sequence_facts::{
    Clocks, FieldValue, OwnLine, ParameterKind, ScriptFacts, ScriptState, SequenceFacts, Trial,
};
use netsplit_sim::describe::state_facts::{Bar, LaneMarks, StateDetail};
use netsplit_sim::extension::sequence::Sequence;
use netsplit_sim::history::Operation;
use netsplit_sim::id::MessageId;
use netsplit_sim::random::{Draw, Purpose, Stream};

use super::about::{self, Declared, list, rules};
use super::properties::{self, explain};
use super::server::said;
use super::shown::ROLE;
use super::{Config, Message, OF_CLIENTS, Scripted, store};
use crate::kit::prelude::*;

/// A longer text is left out of a box or of the label of an arrow.
const LONGEST: usize = 28;

/// What the servers know of the sequence that they play.
#[derive(Debug)]
pub(super) struct InSequence {
    pub(super) names: Names,
    /// By the number of the order that stands for each.
    pub(super) calls: Vec<Call>,
}

/// An action with its arguments.
#[derive(Debug)]
pub(super) struct Call {
    pub(super) line: &'static OwnLine,
    pub(super) arguments: Vec<Data>,
}

impl InSequence {
    pub(super) fn new(sequence: &Sequence, facts: &SequenceFacts) -> Result<Self, BadSetting> {
        let lines = facts.script.map_or(&[][..], |script| script.lines);
        let call = |text: &String| {
            let words = Vec::from_iter(text.split(' ').map(str::to_owned));
            let fits = |it: &&OwnLine| {
                !it.is_expectation && it.name == words[0] && it.parameters.len() == words.len() - 1
            };
            let lacking = || {
                BadSetting::Combination(say!("the script has no action for the line “{line}”", line = text))
            };
            let line = lines.iter().find(fits).ok_or_else(lacking)?;
            Ok(Call { line, arguments: arguments(line, &words[1..], &sequence.names) })
        };
        let calls = sequence.calls.iter().flatten().map(call).collect::<Result<_, _>>()?;
        Ok(Self { names: sequence.names.clone(), calls })
    }
}

/// The values for the words of a line.
fn arguments(line: &OwnLine, words: &[String], names: &Names) -> Vec<Data> {
    let value = |word: &str| match word {
        "nothing" => Data::default(),
        _ if let Ok(number) = word.parse::<i64>() => Data::from(number),
        _ if let Ok(truth) = word.parse::<bool>() => Data::new(truth.into()).unwrap_or_default(),
        // A script sees what a client writes as a number.
        _ if let Some((number, _)) =
            names.values.iter().find(|(_, own)| line.is_expectation && own == word) =>
        {
            Data::from(*number)
        }
        _ => Data::from(word.to_owned()),
    };
    let argument = |(parameter, word): (&String, &String)| match line.kind_of(parameter) {
        ParameterKind::Server => {
            Data::from(names.servers.iter().position(|it| it == word).map_or(0, |it| it as i64 + 1))
        }
        ParameterKind::Word => value(word),
        ParameterKind::Words => word.split_whitespace().map(value).collect(),
    };
    line.parameters.iter().zip(words).map(argument).collect()
}

/// What the lines of a sequence need to know. It lives as long as the description.
pub(super) fn facts(declared: &Declared, about: &About, fields: &'static [&'static str]) -> SequenceFacts {
    let names = &declared.names;
    let timers = (about::OF_CLIENTS..=u8::MAX).zip(&about.timers[1..=names.timers.len()]);
    let messages = (OF_CLIENTS..=u8::MAX).zip(&about.messages[usize::from(OF_CLIENTS)..]);
    let quiet = (OF_CLIENTS..=u8::MAX).zip(&names.messages).filter(|(_, name)| declared.quiet.contains(name));
    let sentences = (rules::ALL.len() as u16..).take(names.sentences.len());
    SequenceFacts {
        timers: list(timers.map(|(number, timer)| (timer.name, TimerName(number)))),
        client_timers: &[about::CLIENT_TIMEOUT],
        messages: list(messages.map(|(kind, message)| (message.name, kind))),
        routine: list(quiet.map(|(kind, _)| kind)),
        noteworthy: list(sentences.chain([rules::PRINT, rules::FAILED])),
        clocks: Clocks::of_servers_if(declared.reads_clock),
        script: Some(ScriptFacts {
            lines: list(declared.lines.iter().cloned()),
            fields: list(
                fields.iter().copied().filter(|name| declared.server_fields.iter().any(|it| it == name)),
            ),
            has_ordered_channels: declared.has_ordered_channels,
        }),
        ..SequenceFacts::default()
    }
}

/// A run at its cursor.
pub(super) struct State<'a> {
    pub(super) world: &'a World<Scripted>,
    pub(super) sequence: &'a InSequence,
    pub(super) memory: Data,
}

impl ScriptState for State<'_> {
    fn trial(&self, line: &OwnLine, me: NodeId, words: &[String]) -> Trial {
        let (script, topology) = (&self.world.config().script, self.world.topology());
        let states = topology.servers().map(|id| store::state_of(self.world, id)).collect();
        let turn = Turn {
            me,
            servers: topology.servers,
            clients: topology.clients,
            now: (self.world.now().0 / 1_000_000) as i64,
            under_way: 0,
            draw: Draw::keyed(0, Stream::Node(me), Purpose::Protocol(0), 0),
        };
        let overview = Overview { states, memory: self.memory.clone() };
        let (is_yes, done) =
            match script.try_line(line, &arguments(line, words, &self.sequence.names), overview, turn) {
                Ok(result) => result,
                Err(error) => return Trial::Error(error.to_string()),
            };
        let sentences = done.effects.iter().filter_map(|effect| match effect {
            Effect::Say { sentence, values } => Some(said(script, *sentence, *values)),
            _ => None,
        });
        let notes = sentences.chain(script.take_refusal().map(|reason| explain(script, 0, reason))).collect();
        if is_yes { Trial::Yes(notes) } else { Trial::No(notes) }
    }

    fn broken_property(&self) -> Option<Note> {
        properties::broken(self.world, self.memory.clone())
    }

    fn has_refused(&self, server: NodeId) -> bool {
        self.world.server(server).is_some_and(|machine| machine.has_refused)
    }

    fn field(&self, server: NodeId, name: &str) -> FieldValue {
        let value = store::state_of(self.world, server).get(name).filter(|value| !value.value().is_unit());
        let items = value.map(|value| value.items().unwrap_or_else(|| vec![value])).unwrap_or_default();
        if items.iter().any(Data::is_large) {
            return FieldValue::Nested;
        }
        FieldValue::Items(items.iter().map(Data::to_string).collect())
    }

    fn writes(&self, server: NodeId) -> Option<Vec<Operation>> {
        store::logged_writes(self.world.config(), &store::state_of(self.world, server))
    }

    fn is_answer(&self, id: MessageId) -> bool {
        matches!(self.world.message(id), Some(Message::Own(_, called, _)) if called.is_answer)
    }

    fn is_relayed(&self, id: MessageId) -> bool {
        let Some(Message::Own(name, ..)) = self.world.message(id) else { return false };
        let script = &self.world.config().script;
        script
            .show()
            .is_some_and(|show| show.marks.relays.contains(&script.names().messages[usize::from(*name)]))
    }

    fn vector_in(&self, id: MessageId) -> Option<String> {
        let Some(Message::Own(_, _, body)) = self.world.message(id) else { return None };
        let counts = body.get(self.world.config().script.show()?.marks.vector.as_ref()?)?.items()?;
        let counts = Vec::from_iter(counts.iter().map(Data::to_string)).join(",");
        (counts.chars().count() <= LONGEST).then(|| ["[", &counts, "]"].concat())
    }

    fn words_in(&self, id: MessageId) -> Vec<String> {
        let Some(Message::Own(_, _, body)) = self.world.message(id) else { return Vec::new() };
        if let Some((_, value)) = written_value(body, &self.sequence.names) {
            return vec![value];
        }
        let (mut words, mut pending) = (Vec::new(), carried(self.world.config(), body));
        if pending.is_empty() {
            pending.push(Data::clone(body));
        }
        while let Some(value) = pending.pop() {
            pending.extend(value.items().into_iter().flatten());
            pending.extend(value.names().iter().filter_map(|name| value.get(name)));
            words.extend((!value.is_large()).then(|| value.to_string()));
        }
        words
    }

    fn work(&self) -> u64 {
        work::done() + work::checked()
    }
}

/// The key of a message and the author's word for its value. Beside a key, a number is a client's value.
fn written_value(body: &Data, names: &Names) -> Option<(String, String)> {
    Some((body.get("key")?.text()?, names.value(body.get("value")?.value().as_int().ok()?)))
}

/// A client's write, with its key if there are several.
fn write_label(write: &Data, names: &Names) -> Option<String> {
    let (key, value) = written_value(write, names)?;
    Some(if names.keys.len() > 1 { [key, value].join("=") } else { value })
}

/// The values of the fields that `SHOW` names for the marks on a lane.
pub(super) fn marks(config: &Config, state: &Data) -> LaneMarks {
    let Some((show, sequence)) = config.script.show().zip(config.sequence.as_ref()) else {
        return LaneMarks::default();
    };
    let value = |field: &String| state.get(field).filter(|value| !value.value().is_unit());
    let bar =
        |(name, field): &(String, String)| Some(Bar { name: name.clone(), value: value(field)?.to_string() });
    let discarded = show.marks.discarded.as_ref().and_then(|field| value(field)?.items()).unwrap_or_default();
    let label = |write: &Data| write_label(write, &sequence.names).unwrap_or_else(|| write.to_string());
    LaneMarks {
        is_past_cut: show.marks.cut.as_ref().and_then(value).is_some(),
        bar: show.marks.bar.as_ref().and_then(bar),
        discarded: discarded.iter().map(label).collect(),
    }
}

/// The fields of a message that `SHOW.carries` names, unless they are empty.
fn carried(config: &Config, body: &Data) -> Vec<Data> {
    let names = config.script.show().into_iter().flat_map(|show| &show.carries);
    names
        .filter_map(|name| body.get(name))
        .filter(|it| !it.value().is_unit() && it.items() != Some(Vec::new()))
        .collect()
}

/// What a diagram writes after the name of a message, if that is more than the one field which the stage shows.
pub(super) fn content(config: &Config, message: &Message) -> Option<String> {
    let (Message::Own(_, _, body), Some(sequence)) = (message, &config.sequence) else { return None };
    if let Some(write) = write_label(body, &sequence.names) {
        return Some(write);
    }
    let text = match &Vec::from_iter(carried(config, body).iter().map(Data::to_string))[..] {
        [] if body.names().len() > 1 && Scripted::message_label(config, message) == MessageLabel::Kind => {
            body.to_string()
        }
        [] => return None,
        [_] if Scripted::message_label(config, message) != MessageLabel::Kind => return None,
        [only] => only.clone(),
        [first, rest @ ..] => [first, ": ", &rest.join(", ")].concat(),
    };
    // The author's own words may be of any length that a line allows.
    (text.chars().count() <= 2 * LONGEST).then_some(text)
}

/// Each short field with its value, or only those that `SHOW` chooses.
pub(super) fn details(config: &Config, id: NodeId, state: &Data) -> Vec<StateDetail> {
    let Some(sequence) = &config.sequence else { return Vec::new() };
    let show = config.script.show();
    let chosen = show.and_then(|show| show.fields.as_ref());
    let is_shown = |name: &&String| {
        *name != ROLE
            && Some(*name) != store::field(config)
            && chosen.is_none_or(|it| it.inside.contains(name) || it.beside.contains(name))
    };
    let detail = |name: &String| {
        let (value, words) = (state.get(name).unwrap_or_default(), name.replace('_', " "));
        let is_server = show.is_some_and(|show| show.arrows.contains(name));
        let server = value.value().as_int().ok().and_then(index_of).filter(|_| is_server);
        // Neither says anything: a server that points to itself, and a list that is empty.
        if server == Some(id.index()) || value.items().is_some_and(|items| items.is_empty()) {
            return None;
        }
        let server = server.and_then(|index| sequence.names.servers.get(usize::from(index))).cloned();
        let text = server.unwrap_or_else(|| without_brackets(&value));
        match text.as_str() {
            "true" => Some(StateDetail::new(words)),
            _ if value.value().is_unit() => {
                Some(StateDetail { text: say!("no {field}", field = words), is_unset: true })
            }
            _ => (text.chars().count() <= LONGEST).then(|| StateDetail::new([words, text].join(" "))),
        }
    };
    config.script.server_fields().iter().filter(is_shown).filter_map(detail).collect()
}

/// A list that is too long keeps its end, which is what has changed.
fn without_brackets(value: &Data) -> String {
    let Some(items) = value.items() else { return value.to_string() };
    let whole = Vec::from_iter(items.iter().map(Data::to_string)).join(", ");
    match items.last().filter(|_| items.len() > 1 && whole.chars().count() > LONGEST) {
        Some(last) => format!("… {last}"),
        None => whole,
    }
}
