//! The first lines: the system, its servers, its settings and its flaws.

use netsplit_sim::describe::{About, ParamKind, ParamValue};
use netsplit_sim::run::Run;
use netsplit_words::{in_english, say};

use super::names::{new_name, position};
use super::table::{self, Table};
use super::words::{self, Read, Words};
use super::{constants, offers};
use crate::document::error::clip;
use crate::document::run_record::RunRecord;
use crate::document::{Scenario, limits};
use crate::open::open;
use crate::registry::sequence_scripts::{self, error_in};
use crate::registry::textbooks::{self, TEXTBOOKS, Textbook};
use crate::registry::{self, log_tables, presets};
use crate::sequence::code::{self, Code};
use crate::sequence::offers::HANDOVER;
use crate::sequence::{Correction, Mistake, record};
use crate::warnings;

const MOST_SERVERS: usize = 25;

#[derive(Clone)]
pub(super) struct System {
    pub(super) textbook: &'static Textbook,
    pub(super) servers: Vec<String>,
    record: RunRecord,
    pub(super) about: &'static About,
    pub(super) table: Option<Table>,
    pub(super) code: Option<Code>,
    /// Whether its first line names it. Typed logs imply it.
    pub(super) is_named: bool,
    pub(super) first_line: usize,
    pub(super) last_line: usize,
    /// Each with the number of its line.
    settings: Vec<(usize, (&'static str, ParamValue))>,
    /// The number of each line that sets a constant, with the script as it was before.
    earlier_codes: Vec<(usize, Code)>,
}

fn textbook(words: &mut Words<'_>) -> Read<&'static Textbook> {
    let names = TEXTBOOKS.map(|textbook| textbook.name);
    let unknown = || {
        let what = say!("a system and its servers, such as `raft 3`");
        latest_classic(words).map_or_else(
            || words.expected(what, &names),
            |it| words.expected_offering(what, &names, Some(it)),
        )
    };
    let (textbook, rest) = textbooks::at_start_of(words.text).ok_or_else(unknown)?;
    words.skip_to(if textbook.name == sequence_scripts::PROTOCOL {
        textbooks::script_file(rest).1
    } else {
        rest
    });
    Ok(textbook)
}

/// A first line with the latest revision of the classic that it begins with.
fn latest_classic(words: &Words<'_>) -> Option<Correction> {
    let name = words.peek()?;
    let latest = (sequence_scripts::texts()?.latest_of)(name)?;
    Some(words.correction(vec![words.text.replacen(name, &latest, 1)]))
}

/// The system and the servers of a first line.
pub(super) fn named_by(mut words: Words<'_>) -> Read<(&'static Textbook, Vec<String>)> {
    let textbook = textbook(&mut words)?;
    let awaits_table = textbook.protocol == log_tables::PROTOCOL && words.peek().is_none();
    Ok((textbook, if awaits_table { Vec::new() } else { servers(&mut words)? }))
}

impl System {
    pub(super) fn read(words: Words<'_>) -> Read<Self> {
        let (textbook, servers) = named_by(words.clone())?;
        let mut record =
            record::blank(textbook.protocol).map_err(|error| words.mistake(&error.to_string()))?;
        record.scenario.nodes = servers.len() as u16;
        let about = registry::about(textbook.protocol).expect("its record has opened");
        Ok(Self {
            textbook,
            servers,
            record,
            about,
            table: None,
            code: None,
            is_named: true,
            first_line: words.number,
            last_line: words.number,
            settings: Vec::new(),
            earlier_codes: Vec::new(),
        })
    }

    /// Gives a script its code: what stands below the lines, or else that of its name.
    pub(super) fn take_code(&mut self, text: &str, below: Option<Code>) -> Read<()> {
        let Some(name) = textbooks::script_name(text) else { return Ok(()) };
        self.code = below.or_else(|| Code::named_in(text));
        let problem = match code::file_named_in(text) {
            _ if self.code.is_some() => return Ok(()),
            Some(file) => say!(
                "only the command line can read “{file}”, and only for a sequence in a file of its own; put the script below a line `code:`",
                file = clip(file)
            ),
            None if name.contains('@') => say!(
                "there is no classic “{name}”; the manual lists their names and revisions",
                name
            ),
            None => say!("put the script at the end, below a line `code:`; a file is named with its ending, as in `script my.rhai 3`").to_owned(),
        };
        let latest = words::lines(text).next().and_then(|first| latest_classic(&first));
        Err(latest.into_iter().fold(Mistake::new(self.first_line, problem), Mistake::offering))
    }

    /// The system that is meant by a text which begins with this row of typed logs.
    pub(super) fn of_typed_logs(row: &Words<'_>) -> Read<Self> {
        let system = Self::read(Words::new(row.number, log_tables::PROTOCOL))?;
        Ok(Self { is_named: false, last_line: row.number - 1, ..system })
    }

    /// Takes the typed logs from the start of these lines. Their rows name the servers.
    pub(super) fn take_table(&mut self, lines: &mut Vec<Words<'_>>) -> Read<()> {
        self.table = table::take(lines, self.servers.is_empty())?;
        let problem = match &self.table {
            None if self.servers.is_empty() => {
                say!(
                    "give the number of servers, their names, or rows of logs such as `S1: 1 1 2` below this line"
                )
            }
            None => return Ok(()),
            Some(table) if self.servers.is_empty() || self.servers == table.names => {
                self.servers.clone_from(&table.names);
                self.record.scenario.nodes = table.names.len() as u16;
                return Ok(());
            }
            Some(_) => {
                say!("the rows of the logs name other servers than this line; leave the servers out here")
            }
        };
        Err(Mistake::new(self.first_line, problem.to_owned()))
    }

    /// Reads a line of settings or flaws, or a title. Returns false for any other line.
    pub(super) fn extend(&mut self, mut words: Words<'_>) -> Read<bool> {
        if let Some(title) = words.caption()? {
            if title.chars().count() > limits::TITLE {
                return Err(
                    words.mistake(&say!("a title has at most {most} characters", most = limits::TITLE))
                );
            }
            title.clone_into(&mut self.record.scenario.title);
            return Ok(true);
        }
        let read = if words.eat("set") {
            Self::setting
        } else if words.eat("flaw") {
            Self::flaw
        } else {
            return Ok(false);
        };
        read(self, &mut words)?;
        while words.peek().is_some() {
            read(self, &mut words)?;
        }
        Ok(true)
    }

    fn flaw(&mut self, words: &mut Words<'_>) -> Read<()> {
        let flaw = one_of(words, say!("a flaw"), self.about.flaws.iter().map(|flaw| flaw.name))?;
        self.record.scenario.flaws.insert(flaw.to_owned());
        Ok(())
    }

    fn setting(&mut self, words: &mut Words<'_>) -> Read<()> {
        let (protocol, params) = (self.textbook.protocol, self.about.params);
        if let Some(code) = &mut self.code {
            let before = code.clone();
            if constants::set(code, params, words)? {
                // Only a built-in system is sure to fail because of a constant, and not of its code.
                self.earlier_codes.extend(before.is_system.then_some((words.number, before)));
                return Ok(());
            }
        }
        let preset = presets::is_shorthand(protocol).then_some(presets::PARAMETER);
        let timeout = presets::has_election_timeout(protocol).then_some(presets::ELECTION_TIMEOUT);
        let name = one_of(
            words,
            say!("a parameter"),
            params.iter().map(|param| param.name).chain(preset).chain(timeout),
        )?;
        if name == presets::FIRST_LEADER {
            return Err(words.mistake(&say!(
                "instead of “{name}”, write the line `{server} is elected`",
                name,
                server = self.servers.first().map_or("S1", String::as_str)
            )));
        }
        words.expect("=")?;
        let value = match params.iter().find(|param| param.name == name).map(|param| &param.kind) {
            _ if name == presets::PARAMETER => {
                one_of(words, say!("a preset"), presets::all_names(protocol).iter().copied())?
            }
            Some(ParamKind::Choice { options }) => {
                one_of(words, say!("a value"), options.iter().map(|(option, _)| *option))?
            }
            Some(ParamKind::Switch { .. }) => one_of(words, say!("a value"), ["true", "false"].into_iter())?,
            _ => words.take(Some).ok_or_else(|| words.expected(say!("a value"), &[]))?,
        };
        self.settings.push((words.number, (name, presets::parse(value))));
        Ok(())
    }

    /// A preset may take timestamps from the clients' clocks, but an author who sets only servers' clocks means those.
    pub(super) fn choose_clocks(&mut self, lines: &[Words<'_>]) {
        let is_server = |words: &Words<'_>| match words.rest() {
            [owner, clock, ..] if clock.eq_ignore_ascii_case("clock") => {
                Some(position(&self.servers, owner).is_some())
            }
            _ => None,
        };
        let owners = Vec::from_iter(lines.iter().filter_map(is_server));
        let mut scenario = self.record.scenario.clone();
        self.textbook.configure(&mut scenario, &self.settings_named(|name| name == presets::PARAMETER));
        let is_on = scenario.params.get(presets::CLIENT_TIMESTAMPS) == Some(&ParamValue::Switch(true));
        if is_on && !owners.is_empty() && !owners.contains(&false) {
            // The author's own setting comes later, and wins.
            self.settings
                .insert(0, (self.first_line, (presets::CLIENT_TIMESTAMPS, ParamValue::Switch(false))));
        }
    }

    /// A reader cannot see whom a server suspects, so in a figure each request is tried afresh, unless the author's
    /// settings or switches speak of failure detection.
    pub(super) fn choose_detector(&mut self, lines: &[Words<'_>]) {
        let offers = Vec::from_iter(lines.iter().filter(|words| offers::is_offer(words, &self.servers)));
        let is_figure = !offers.is_empty() || lines.iter().any(|words| words.clone().eat(HANDOVER));
        let is_named =
            |name: &&str| self.line_of(name).is_some() || offers.iter().any(|words| words.has(name));
        if is_figure
            && self.about.params.iter().any(|param| param.name == textbooks::FAILURE_DETECTOR)
            && !textbooks::WITH_FAILURE_DETECTOR.iter().any(is_named)
        {
            // The author's own setting comes later, and wins.
            self.settings
                .insert(0, (self.first_line, (textbooks::FAILURE_DETECTOR, ParamValue::Switch(false))));
        }
    }

    /// The scenario, and a run of it that describes the protocol with these settings.
    pub(super) fn start(&self) -> Read<(Scenario, Box<dyn Run>)> {
        self.check_replicas()?;
        // The English check decides. It is repeated only to word its problem in the reader's language.
        in_english(|| self.open_with(|_| true)).map_err(|english| {
            let problem = self.open_with(|_| true).err().unwrap_or_else(|| english.clone());
            let is_about = |name: &str| english.split(' ').next() == Some(name);
            let replaced = self
                .textbook
                .replaced
                .iter()
                .find(|(name, _)| is_about(name) && self.line_of(presets::PARAMETER).is_some());
            if let Some((line, (name, other))) = replaced.and_then(|it| Some((self.line_of(it.0)?, it))) {
                let problem = say!(
                    "{name} has no effect with this preset; set a level instead, as in `set {other}=QUORUM`",
                    name,
                    other
                );
                return Mistake::new(line, problem);
            }
            match &self.code {
                Some(code) if code.is_system && sequence_scripts::place_in(&problem).is_some() => {
                    Mistake::new(self.constant_at_fault(&english), code::thrown(&problem))
                }
                Some(code) if self.settings.is_empty() || sequence_scripts::place_in(&problem).is_some() => {
                    code.mistake(&problem, self.last_line)
                }
                _ => Mistake::new(self.line_at_fault(), problem),
            }
        })
    }

    /// The textbook stores each key on all servers, which can be more than the protocol allows.
    fn check_replicas(&self) -> Read<()> {
        let Some((replicas, _)) = self.textbook.quorums else { return Ok(()) };
        let is_set = self.settings.iter().any(|(_, (name, _))| [replicas, presets::PARAMETER].contains(name));
        match self.about.params.iter().find(|param| param.name == replicas).map(|param| &param.kind) {
            Some(ParamKind::Count { max, .. }) if !is_set && self.servers.len() as u64 > *max => {
                Err(Mistake::new(
                    self.first_line,
                    say!(
                        "each key is stored on all servers, but can have at most {max} replicas; use fewer servers, or add \
                     a line such as `set {replicas}=3` below this one",
                        max,
                        replicas
                    ),
                ))
            }
            _ => Ok(()),
        }
    }

    fn settings_named(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<(&'static str, ParamValue)> {
        self.settings.iter().map(|(_, setting)| setting.clone()).filter(|(name, _)| is_wanted(name)).collect()
    }

    fn line_of(&self, setting: &str) -> Option<usize> {
        self.settings.iter().rfind(|(_, (name, _))| *name == setting).map(|(line, _)| *line)
    }

    /// The last line before which the script has not had this problem. Without one, the servers are at fault.
    fn constant_at_fault(&self, problem: &str) -> usize {
        let has_problem = |code: &Code| {
            let earlier = Self { code: Some(code.clone()), ..self.clone() };
            in_english(|| earlier.open_with(|_| true)).is_err_and(|other| other == problem)
        };
        self.earlier_codes
            .iter()
            .rfind(|(_, code)| !has_problem(code))
            .map_or(self.first_line, |(line, _)| *line)
    }

    /// Opens the system with those of the author's settings whose name is wanted.
    fn open_with(&self, is_wanted: impl Fn(&str) -> bool) -> Result<(Scenario, Box<dyn Run>), String> {
        let settings = self.settings_named(is_wanted);
        let mut record = self.record.clone();
        self.textbook.configure(&mut record.scenario, &settings);
        if let Some(code) = &self.code {
            record.scenario.set_param(sequence_scripts::CODE, ParamValue::Name(code.text.clone()));
            record::mark_as_sequence(&mut record.scenario, &self.servers);
        }
        let run =
            open(&record).map_err(|error| error.to_string().trim_start_matches("params: ").to_owned())?;
        let flaws = record.scenario.flaws.iter().map(String::as_str);
        let names = Vec::from_iter(settings.iter().map(|(name, _)| *name).chain(flaws));
        let warning = error_in(&*run).or(warnings::of_settings(&names, &record.scenario).into_iter().next());
        warning.map_or(Ok((record.scenario, run)), Err)
    }

    /// The line of the setting that the problem depends on: the last one without which there is none, or else the
    /// last one without which there is another.
    fn line_at_fault(&self) -> usize {
        let problem_without = |name: &str| in_english(|| self.open_with(|other| other != name).err());
        let mut tried: Vec<(usize, &str, Option<String>)> = Vec::new();
        for (line, (name, _)) in self.settings.iter().rev() {
            if tried.iter().all(|(_, other, _)| other != name) {
                tried.push((*line, name, problem_without(name)));
            }
        }
        let problem = problem_without("");
        let at_fault = tried.iter().find(|(.., left)| left.is_none());
        let at_fault = at_fault.or_else(|| tried.iter().find(|(.., left)| *left != problem));
        at_fault.or(tried.first()).map_or(self.first_line, |(line, ..)| *line)
    }
}

fn one_of(
    words: &mut Words<'_>,
    what: &str,
    names: impl Iterator<Item = &'static str>,
) -> Read<&'static str> {
    words.choose(what, &Vec::from_iter(names.map(|name| (name, name))))
}

pub(in crate::sequence) fn servers(words: &mut Words<'_>) -> Read<Vec<String>> {
    if words.has("=") {
        return Err(
            words.mistake(say!("settings have a line of their own below this one, such as `set r=1, w=1`"))
        );
    }
    if let [count, _] = words.rest()
        && count.parse::<usize>().is_ok()
        && let Some((line, _)) = words.text.rsplit_once(char::is_whitespace)
    {
        let correction = words.correction(vec![line.trim_end().to_owned()]);
        return Err(words.mistake(say!("nothing follows the number of servers")).offering(correction));
    }
    let number = if let [only] = words.rest() { only.parse::<usize>().ok() } else { None };
    let count = number.unwrap_or(words.rest().len());
    if !(1..=MOST_SERVERS).contains(&count) {
        return Err(words.mistake(&say!(
            "a sequence has 1 to {most} servers, not {count}; give their number, or their names",
            most = MOST_SERVERS,
            count
        )));
    }
    if number.is_some() {
        return Ok((1..=count).map(|number| format!("S{number}")).collect());
    }
    let mut servers = Vec::new();
    while words.peek().is_some() {
        let name = new_name(words)?;
        if position(&servers, name).is_some() {
            return Err(words.mistake(&say!("two servers are called “{name}”", name)));
        }
        servers.push(name.to_owned());
    }
    Ok(servers)
}
