//! A sequence that is being written. It plays as far as it can be read, in the reader's language.
//!
//! A *step* counts the lines that have been played, so step 0 is the system before its first line.

use netsplit_sim::extension::sequence::MOST_CHARACTERS;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use super::code::{self, Code};
use super::forms::{Kind, Part};
use super::line::{Action, Line, Plan, TypedLogs};
use super::play::play;
use super::read::{clean, is_transcript, read, settings, stand_in};
use super::transcript::{Outline, TRANSCRIBER, Transcript};
use super::{Correction, LineResult, LineStatus, Mistake, Picture, Played, Show, TypedRow, question, record};
use crate::document::run_record::RunRecord;
use crate::registry::log_tables::{self, Reach};
use crate::registry::textbooks::IDLE_SYSTEM;

/// A text with its results.
pub struct Draft {
    text: String,
    plan: Plan,
    played: Played,
    mistake: Option<Mistake>,
    show: Show,
    has_system: bool,
    has_settings: bool,
    transcript: Option<Transcript>,
    is_question: bool,
}

impl Draft {
    /// Plays a text whose [protocol is loaded](super::needs). It fails only if the simulator cannot start.
    pub fn new(text: &str) -> Result<Self, Mistake> {
        if is_transcript(text) {
            return Self::of_transcript(text);
        }
        let whole = read(text);
        let has_settings = whole.is_ok();
        let (plan, mistake) = match whole {
            Ok((plan, mistake)) => (Some(plan), mistake),
            Err(mistake) => (plan_above(text, mistake.line), Some(mistake)),
        };
        let (mut plan, has_system) = match plan {
            Some(plan) => (plan, true),
            None => {
                let (other, has_system) = stand_in(text);
                (read(&other)?.0, has_system)
            }
        };
        plan.text = text.chars().take(MOST_CHARACTERS).collect();
        let show = Show::of_text(code::split(&clean(&plan.text)).0, &plan.names);
        Ok(Self {
            text: text.to_owned(),
            played: play(&plan)?,
            plan,
            mistake,
            show,
            has_system,
            has_settings,
            transcript: None,
            is_question: false,
        })
    }

    fn of_transcript(text: &str) -> Result<Self, Mistake> {
        let absent = |_| Mistake::new(1, say!("this part of the page has not loaded yet").to_owned());
        let cleaned = clean(text);
        let (outline, transcript) = (TRANSCRIBER.get().map_err(absent)?.read)(&cleaned);
        let Outline { has_system, title, show, system_end, lines, results, mistake } = outline;
        let (mut plan, _) = read(IDLE_SYSTEM)?;
        title.into_iter().for_each(|title| plan.scenario.title = title);
        let plan = Plan { text: cleaned.chars().take(MOST_CHARACTERS).collect(), system_end, lines, ..plan };
        Ok(Self {
            text: text.to_owned(),
            played: record::idle(&plan, results),
            plan,
            mistake,
            show,
            has_system,
            has_settings: has_system,
            transcript: has_system.then_some(transcript),
            is_question: false,
        })
    }

    /// The same figure without its answers. Its [text](Self::text) has none either, so students may be given that.
    ///
    /// It fails, and names a line, if the answers cannot be hidden.
    pub fn question(&self) -> Result<Self, Mistake> {
        let mut draft = Self { is_question: true, ..Self::new(&question::text(self)?)? };
        question::check(&draft)?;
        let results = (1..).zip(&draft.played.lines);
        draft.played.lines =
            results.map(|(step, it)| question::result(it, draft.shows_outcome(step))).collect();
        draft.played.record.scenario.forget_moments();
        draft.transcript = draft.transcript.map(question::transcript);
        Ok(draft)
    }

    /// Whether a picture may show what the protocol does in a step, and not only what its line says.
    pub fn shows_outcome(&self, step: usize) -> bool {
        let is_above = |(line, about): (&Line, usize)| line.number < about;
        !self.is_question || self.line(step).zip(self.show.about_line).is_some_and(is_above)
    }

    /// Whether its picture follows the lines one by one. That of a history does not, nor the strip of a question.
    pub fn has_steps(&self) -> bool {
        let is_strip = self.is_question && self.picture() == Some(Picture::Logs);
        !is_strip && !matches!(self.transcript, Some(Transcript::History(_)))
    }

    /// Its typed logs, if it has any.
    pub fn typed_rows(&self) -> Vec<TypedRow> {
        question::typed_rows(&self.plan)
    }

    /// Whether its answers are [hidden](Self::question).
    pub fn is_question(&self) -> bool {
        self.is_question
    }

    /// What it states, if no protocol plays it.
    pub fn transcript(&self) -> Option<&Transcript> {
        self.transcript.as_ref()
    }

    /// The text, with any mistake.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// The run and the results of the lines above the mistake.
    pub fn played(&self) -> &Played {
        &self.played
    }

    pub(super) fn plan(&self) -> &Plan {
        &self.plan
    }

    pub(super) fn into_results(self) -> (Played, Option<Mistake>) {
        (self.played, self.mistake)
    }

    /// The first mistake.
    pub fn mistake(&self) -> Option<&Mistake> {
        self.mistake.as_ref()
    }

    /// The number of the line at which it stops early, and the reason.
    pub fn obstacle(&self) -> Option<(usize, String)> {
        let unplayed = || {
            self.steps().iter().find_map(|line| {
                let heading = line.verdict.heading().filter(|_| line.verdict.ends_playing())?;
                Some((line.number, format!("{}: {heading} {}", line.text, line.sentences.join(" "))))
            })
        };
        self.mistake().map(|mistake| (mistake.line, mistake.problem.clone())).or_else(unplayed)
    }

    /// What its `show` lines say.
    pub fn show(&self) -> &Show {
        &self.show
    }

    /// The picture that the text asks for, if any. Only the diagram has lanes to order.
    pub fn picture(&self) -> Option<Picture> {
        let implied = self.implies_diagram().then_some(Picture::Diagram);
        let has_table = self.plan.typed_logs().is_some();
        match self.show.picture.filter(|_| self.transcript.is_none()).map(|(picture, _)| picture) {
            chosen if !self.is_question => chosen.or(implied),
            Some(Picture::Diagram) => Some(Picture::Diagram),
            Some(Picture::Logs) if self.shows_outcome(1) => Some(Picture::Logs),
            // The cluster can hide nothing, and a strip without a table would be only text.
            _ => Some(if has_table { Picture::Logs } else { Picture::Diagram }),
        }
    }

    fn implies_diagram(&self) -> bool {
        self.show.lanes.is_some()
            || self.show.is_question
            || self.plan.code.is_some() && self.plan.offers.first_line.is_none()
            || self.transcript.is_some()
    }

    /// The number of the line `code:`, below which the text has a script.
    pub fn code_line(&self) -> Option<usize> {
        code::split(&clean(&self.text)).1?.heading
    }

    /// Whether it names a script whose code is not in the text.
    pub fn has_hidden_code(&self) -> bool {
        self.has_settings && self.plan.code.as_ref().is_some_and(|code| code.heading.is_none())
    }

    /// The text with that code below its lines, and the number of the code's first line.
    pub fn with_code(&self) -> Option<(String, usize)> {
        let Code { text: code, .. } =
            Code::named_in(&clean(&self.text)).filter(|_| self.has_hidden_code())?;
        let text = code::appended(&clean(&self.text), &code);
        let heading = code::split(&text).1?.heading?;
        Some((text, heading + 1))
    }

    /// The number of the line at which it opens, unless a link names one.
    pub fn opening_line(&self) -> usize {
        let usual = self.plan.offers.first_line.unwrap_or_else(|| self.line_of(self.first_step()));
        self.show.opening_line.unwrap_or(usual)
    }

    /// The lines that name the system, its settings and its flaws, and the sizes of quorums that they leave unsaid.
    pub fn settings(&self) -> Vec<String> {
        let mut all = if self.has_system { settings(&self.plan) } else { Vec::new() };
        if self.is_question {
            all.extend(question::unsaid_constants(&self.plan, &all));
            all.extend(question::premise(&self.plan));
        }
        all
    }

    /// The title, if the author has given one.
    pub fn title(&self) -> Option<&str> {
        Some(self.plan.scenario.title.as_str()).filter(|title| *title != record::UNTITLED)
    }

    /// Whether the text names a system. If not, its run is only a stand-in.
    pub fn has_system(&self) -> bool {
        self.has_system
    }

    /// Whether the system, its settings and its typed logs are right. If not, there is no place for a new line.
    pub fn has_settings(&self) -> bool {
        self.has_settings
            && self.plan.typed_logs().is_none_or(|_| self.played.lines[0].verdict == LineStatus::Holds)
    }

    /// The number of entries in the longest row of its typed logs.
    pub fn longest_typed_log(&self) -> usize {
        self.plan.typed_logs().and_then(|typed| typed.logs.iter().map(Vec::len).max()).unwrap_or(0)
    }

    pub(super) fn answers_about_entries(&self) -> bool {
        log_tables::unmet_assumption(&self.plan.scenario).is_none()
            && !self.plan.lines.iter().any(Line::changes_members_or_disks)
    }

    /// The step at which the author's own lines begin: after the typed logs, if there are any.
    pub fn first_step(&self) -> usize {
        self.plan.typed_logs().map_or(0, |_| 1)
    }

    /// The entries that make the typed logs impossible: each one's line, and how many numbers follow it there.
    pub fn marks(&self) -> Vec<[usize; 2]> {
        let Some(TypedLogs { rows, logs, reach: Reach::Never(obstacle), .. }) = self.plan.typed_logs() else {
            return Vec::new();
        };
        log_tables::places(obstacle)
            .iter()
            .map(|it| [rows[it.server][0], rows[it.server][1] + logs[it.server].len() - it.index])
            .collect()
    }

    /// The text with a step's [`how`](LineResult::how) written out, and the number of the first such line. Typed logs
    /// become a comment.
    pub fn unfolded(&self, step: usize) -> Option<(String, usize)> {
        let result = self.result(step).filter(|result| !result.how.is_empty())?;
        if step > self.first_step() {
            let (text, last) = self.with_lines_after(step, &result.how);
            return Some((text, last + 1 - result.how.len()));
        }
        let (mut lines, end) = (self.lines(), self.plan.lines[0].end);
        let system = format!("{} {}", log_tables::PROTOCOL, self.plan.names.servers.join(" "));
        lines[result.number - 1..end].iter_mut().for_each(|line| line.insert_str(0, "# "));
        let caption = result.caption.iter().map(|caption| format!("\"{caption}\""));
        lines.splice(end..end, result.how.iter().cloned().chain(caption));
        let Some(start) = self.plan.system_start else {
            return Some(([system, lines.join("\n")].join("\n"), end + 2));
        };
        let comment = lines[start - 1].find('#').map(|at| format!(" {}", &lines[start - 1][at..]));
        lines[start - 1] = system + comment.as_deref().unwrap_or_default();
        Some((lines.join("\n"), end + 1))
    }

    /// The results of the lines that were played or attempted.
    pub fn steps(&self) -> &[LineResult] {
        let lines = &self.played.lines;
        &lines[..lines.partition_point(|line| line.verdict != LineStatus::NotReached)]
    }

    /// The result of the line that ends a step.
    pub fn result(&self, step: usize) -> Option<&LineResult> {
        self.steps().get(step.checked_sub(1)?)
    }

    /// The step that is reached at the line with this number.
    pub fn step_at_line(&self, number: usize) -> usize {
        self.steps().partition_point(|line| line.number <= number)
    }

    /// The step that is under way or has just ended at this time.
    pub fn step_at_time(&self, time: SimTime) -> usize {
        self.steps().partition_point(|line| line.period[0] <= time)
    }

    /// The number of the line that ends a step.
    pub fn line_of(&self, step: usize) -> usize {
        let last_row =
            self.plan.typed_logs().filter(|_| step == 1).and_then(|typed| Some(typed.rows.last()?[0]));
        last_row.or(self.result(step).map(|line| line.number)).unwrap_or(self.plan.system_end)
    }

    /// Whether a step begins with `impossible:`, and so leaves no trace in the run.
    pub fn is_attempt(&self, step: usize) -> bool {
        self.result(step).is_some() && self.plan.lines[step - 1].is_denied
    }

    /// Whether a step begins with `expect`.
    pub fn is_expectation(&self, step: usize) -> bool {
        matches!(self.kind_of(step), Some(Kind::Expectation(_)))
    }

    /// Whether a step asks a question.
    pub fn asks(&self, step: usize) -> bool {
        self.kind_of(step) == Some(Kind::Question)
    }

    /// Whether in a step a server or a client does something of its own accord.
    pub fn acts(&self, step: usize) -> bool {
        matches!(self.kind_of(step), Some(Kind::Action | Kind::Heal | Kind::Request))
    }

    /// Whether a step runs an action of a script with a value, as `A starts with 600` does.
    pub fn passes_value(&self, step: usize) -> bool {
        let Some(Action::Form(form, _)) = self.line(step).map(|line| &line.action) else { return false };
        form.own.is_some() && form.parts.iter().any(|part| part.is_value())
    }

    /// Whether a step names a withheld message, which then arrives.
    pub fn delivers(&self, step: usize) -> bool {
        self.kind_of(step) == Some(Kind::Delivery)
    }

    /// Whether a step fires a timer by its name.
    pub fn fires_timer(&self, step: usize) -> bool {
        let action = self.line(step).map(|line| &line.action);
        matches!(action, Some(Action::Form(form, _)) if form.parts.contains(&Part::Timer))
    }

    fn line(&self, step: usize) -> Option<&Line> {
        self.plan.lines.get(step.checked_sub(1)?)
    }

    pub(super) fn kind_of(&self, step: usize) -> Option<Kind> {
        self.line(step)?.kind()
    }

    /// If a step begins with `impossible:`, the run that ends with its attempt.
    pub fn attempt(&self, step: usize) -> Option<Result<Played, Mistake>> {
        let mut plan = self.is_attempt(step).then(|| self.plan_up_to(step))?;
        plan.lines[step - 1].is_denied = false;
        Some(play(&plan))
    }

    /// An ordinary run that opens after a step, with its timers running from there on.
    pub fn released_after(&self, step: usize) -> Result<RunRecord, Mistake> {
        play(&self.plan_up_to(step)).map(record::released)
    }

    pub(super) fn plan_up_to(&self, step: usize) -> Plan {
        let mut plan = self.plan.clone();
        plan.lines.truncate(step);
        plan
    }

    /// The text with new lines after a step, and the number of the last of them. A step that would end the sequence
    /// becomes an `impossible:` line or a comment, so that they are played.
    pub fn with_lines_after(&self, step: usize, new: &[String]) -> (String, usize) {
        let (mut lines, step) = (self.lines(), step.max(self.first_step()));
        let end = self.result(step).map_or(self.plan.system_end, |_| self.plan.lines[step - 1].end);
        match self.result(step) {
            Some(LineResult { verdict: LineStatus::Impossible, number, text, .. }) => {
                lines[number - 1] = lines[number - 1].replacen(text, &format!("impossible: {text}"), 1);
            }
            Some(LineResult { verdict: LineStatus::NotPlayed, number, .. }) => {
                lines[number - 1..end].iter_mut().for_each(|line| line.insert_str(0, "# "));
            }
            _ => {}
        }
        lines.splice(end..end, new.iter().cloned());
        (lines.join("\n"), end + new.len())
    }

    /// The text with its mistake's correction, and the number of the last corrected line.
    pub fn corrected(&self) -> Option<(String, usize)> {
        let mistake = self.mistake.as_ref()?;
        let Correction { line, old, new } = mistake.correction.as_ref()?;
        let mut lines = self.lines();
        if *line != mistake.line {
            lines.remove(mistake.line - 1);
        }
        lines[line - 1] = lines[line - 1].replacen(old, &new.join("\n"), 1);
        Some((lines.join("\n"), line + new.len() - 1))
    }

    /// If a step raises a wall, the text with another `cut` in its place.
    pub fn with_other_cut(&self, step: usize, cut: &str) -> Option<String> {
        let line = self.line(step)?;
        (line.kind() == Some(Kind::Cut) && !line.is_denied).then(|| {
            let mut lines = self.lines();
            lines[line.number - 1] = lines[line.number - 1].replacen(&line.text, cut, 1);
            lines.join("\n")
        })
    }

    /// The text with a flaw's own line added or removed, and the number of the line that then ends a step.
    pub fn with_flaw(&self, name: &str, is_on: bool, step: usize) -> (String, usize) {
        let (mut lines, flaw) = (self.lines(), format!("flaw {name}"));
        let rest = lines.split_off(self.plan.system_end);
        lines.retain(|line| line.trim() != flaw);
        lines.extend(is_on.then_some(flaw));
        let cursor = self.line_of(step) + lines.len() - self.plan.system_end;
        ([lines, rest].concat().join("\n"), cursor)
    }

    /// The text with a `show` line for this picture, and the new number of a line. The usual one needs no such line.
    pub fn with_picture(&self, picture: Picture, line: usize) -> (String, usize) {
        let mut lines = self.lines();
        let Some((_, number)) = self.show.picture else {
            let place = self.plan.system_end;
            lines.insert(place, picture.line());
            return (lines.join("\n"), line + usize::from(line >= place));
        };
        let opening = self.show.opening_line.map(|number| format!(" at line {number}"));
        let comment = lines[number - 1].find('#').map(|start| format!(" {}", &lines[number - 1][start..]));
        let rest = String::from_iter(opening.into_iter().chain(comment));
        if picture == Picture::Cluster && rest.is_empty() && !self.implies_diagram() {
            lines.remove(number - 1);
            return (lines.join("\n"), line - usize::from(line >= number));
        }
        lines[number - 1] = picture.line() + rest.as_str();
        (lines.join("\n"), line)
    }

    /// The lines as the reader counts them.
    pub(super) fn lines(&self) -> Vec<String> {
        clean(&self.text).split('\n').map(str::to_owned).collect()
    }
}

/// The plan of the lines above a mistake that leaves none. Settings may be valid only together, so those above it can
/// have a mistake of their own.
fn plan_above(text: &str, mut mistake: usize) -> Option<Plan> {
    let text = clean(text);
    let (lines, code) = code::split(&text);
    if code.as_ref().is_some_and(|code| code.heading <= Some(mistake)) {
        return None;
    }
    while mistake > 1 {
        let above = String::from_iter(lines.split_inclusive('\n').take(mistake - 1));
        match read(&code.as_ref().map_or_else(|| above.clone(), |code| code::appended(&above, &code.text))) {
            Ok((mut plan, _)) => {
                // A verdict on the upper rows of a table would pass for one on all of it.
                plan.lines.pop_if(|line| matches!(line.action, Action::Logs(_)));
                return Some(plan);
            }
            Err(earlier) => mistake = earlier.line.min(mistake - 1),
        }
    }
    None
}
