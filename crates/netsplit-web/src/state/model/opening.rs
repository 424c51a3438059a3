//! Opening a fragment or a document as a run. On failure, a notice is shown and the current run is unchanged.

use std::rc::Rc;

use netsplit_parts::Missing;
use netsplit_scenarios::document::error::{LinkError, OpenError};
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::is_exercise;
use netsplit_scenarios::gallery;
use netsplit_scenarios::gallery::labs::Lab;
use netsplit_scenarios::input::{needs, warnings};
use netsplit_scenarios::lesson::own::is_lesson;
use netsplit_scenarios::link::fingerprint::Departure;
use netsplit_scenarios::link::fragment::{Fragment, Source, parse_fragment};
use netsplit_scenarios::link::{self, Opened, Position};
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::Stopped;
use netsplit_view::format;
use netsplit_words::say;

use super::ui::LinkedFile;
use super::{Address, Effects, Model, NoticeTone, Offer, Ui, Versus};
use crate::browser::language;
use crate::parts::{ANALYSIS, CONTROLS, LESSONS, SEQUENCES};
use crate::state::judging::LiveResults;
use crate::state::msg::{Dialog, Frame, Msg, Origin, Panel};
use crate::state::options::{Motion, Options};
use crate::state::playback::{Drive, Playback};
use crate::state::session::{Act, Session};
use crate::state::stage_contract::Side;

/// The actions offered when a link cannot be opened.
pub(super) const WAYS_OUT: &[Offer] = &[Offer::Paste, Offer::Gallery, Offer::StartEmpty];

/// Builds the model that the URL asks for. A bad link gives a scenario of the gallery, paused at its start, with an
/// error notice; it never silently opens something else. An embedded page shows only the notice.
pub fn cold_start(fragment: &str, options: Options, still: bool) -> Model {
    let still = match options.motion {
        Motion::Auto => still,
        Motion::Reduce => true,
        Motion::Full => false,
    };
    let placeholder = needs::placeholder().expect("the page is mounted only after `needs_to_start`");
    let session = link::load(&placeholder).and_then(|opened| Ok(Session::new(opened, Vec::new())?));
    let session = session.expect("a test opens every scenario of the gallery");
    let mut model = Model {
        playback: Playback::new(session.scenario().speed, still),
        sides: super::Sides { active: session, versus: None, act: Act::default() },
        live: LiveResults::default(),
        import: None,
        lesson: None,
        lesson_draft: None,
        sequence: None,
        left_labs: Vec::new(),
        met: Vec::new(),
        keeping: Default::default(),
        storing: Default::default(),
        solutions: Vec::new(),
        ui: Ui::opened(&options),
        options,
        telling: super::announcements::Announcer::default(),
        ran_lines: super::ran_lines::RanLines::default(),
        revision: 0,
        runs: 0,
        is_judging: true,
    };
    for warning in model.options.warnings.clone() {
        model.ui.warn(warning);
    }
    if let Err(part) = model.open(fragment, Origin::Start) {
        model.ui.postpone(part, Msg::Open(fragment.to_owned(), Origin::Start));
    }
    model
}

/// Checks which part must be loaded for [`cold_start`].
pub(crate) fn needs_to_start(fragment: &str, document: Option<&str>) -> Result<(), Missing> {
    needs_to_open(fragment, document)?;
    if document.is_some() && fragment.len() <= 1 {
        // The bare address opens before the document does.
        needs_to_open("", None)?;
    }
    needs::placeholder().map(drop)
}

/// Checks which part must be loaded to open a fragment or, without a fragment, the document.
pub fn needs_to_open(fragment: &str, document: Option<&str>) -> Result<(), Missing> {
    match document.filter(|_| fragment.len() <= 1) {
        Some(document) => CONTROLS.get().and(needs::of_document(document)),
        None => parse_fragment(fragment).map_or(Ok(()), |fragment| needs_of(&fragment)),
    }
}

fn needs_of(fragment: &Fragment) -> Result<(), Missing> {
    if let Some(item) = fragment.clone().take_sequence() {
        return (SEQUENCES.get()?.needs)(&item);
    }
    if let Some(place) = &fragment.lesson {
        (LESSONS.get()?.needs)(place, fragment)?;
    }
    needs::of_fragment(fragment)
}

impl Model {
    /// Opens what a fragment names.
    pub(super) fn open(&mut self, text: &str, origin: Origin) -> Result<Effects, Missing> {
        let notices = self.ui.next_notice;
        let effects = self.open_fragment(text, origin)?;
        if !effects.link && self.ui.next_notice != notices {
            self.ui.note_refused_link(text);
        }
        self.storing.may_have_branches = effects.link && matches!(origin, Origin::Start | Origin::Address);
        Ok(effects)
    }

    fn open_fragment(&mut self, text: &str, origin: Origin) -> Result<Effects, Missing> {
        let mut fragment = match parse_fragment(text) {
            Ok(fragment) => fragment,
            Err(error) => return Ok(self.ui.refuse(&error.to_string())),
        };
        if let Source::Address(address) = fragment.source {
            let fragment = text.to_owned();
            if self.options.embed {
                self.ui.linked_file = Some(LinkedFile::Named { address, fragment });
            } else {
                self.ui.dialog = Some(Dialog::Fetch { address, fragment });
            }
            return Ok(Effects::default());
        }
        if let Some(item) = fragment.take_sites() {
            return Ok(self.open_sites(item.into(), origin));
        }
        needs_of(&fragment)?;
        let is_of_cell = self.shown_sites().is_some() && origin == Origin::Inside;
        let question = fragment.take_question();
        let draft = fragment.take_draft();
        let sequence = fragment.take_sequence();
        let remarks = fragment.remarks();
        let effects = match (fragment.lesson.clone(), sequence) {
            (Some(place), _) => (LESSONS.get()?.open)(self, &place, fragment, origin),
            (None, Some(item)) => (SEQUENCES.get()?.open)(self, &item, fragment.step, origin),
            (None, None) => self.open_run(fragment, origin),
        };
        // A link that was refused leaves the previous run, to which the draft does not belong.
        if let Some(draft) = draft.filter(|_| effects.link) {
            self.open_draft(draft);
        }
        if let Some(question) = question {
            self.show_answer(&question);
        }
        for remark in remarks {
            self.ui.notify(NoticeTone::Told, remark, &[]);
        }
        Ok(if is_of_cell && effects.link { self.watch_cell(effects) } else { effects })
    }

    /// Notes that the linked file is on its way.
    pub(crate) fn request_linked_file(&mut self) {
        self.ui.linked_file = Some(LinkedFile::Requested);
    }

    /// Notes that the request has ended. A file that was named since is still to be opened.
    pub(crate) fn settle_linked_file(&mut self) {
        self.ui.linked_file.take_if(|file| *file == LinkedFile::Requested);
    }

    fn open_draft(&mut self, draft: Result<String, LinkError>) {
        match draft {
            // Sent as a message, which waits for the part that checks scripts. It has no effects.
            Ok(text) => {
                self.apply(Msg::RestoreDraft(text));
            }
            Err(error) => self.ui.warn(say!("The run was opened without its draft: {error}.", error)),
        }
    }

    /// Opens the run that a fragment names.
    pub(super) fn open_run(&mut self, mut fragment: Fragment, origin: Origin) -> Effects {
        // A bare link with a seed or a position is about the run that the bare address had when it was made.
        let is_bare = fragment.source == Source::Bare && fragment.seed.is_none() && plays_at_once(&fragment);
        if is_bare {
            fragment.source = Source::Gallery { path: gallery::labs::OPENING.to_owned(), revision: None };
        }
        let opened = match link::load(&fragment) {
            Ok(opened) => opened,
            Err(error) => return self.ui.refuse(&error.to_string()),
        };
        // A summary could give away the answer to a prediction, and an embed stands in its host's text.
        let is_introduced = plays_at_once(&fragment) && opened.versus.is_none() && !self.options.embed;
        let plays = self.options.play.unwrap_or(plays_at_once(&fragment) && !self.options.embed);
        let effects = self.take(opened, fragment.unknown, plays, origin);
        if is_bare && !self.options.embed {
            self.ui.greets = true;
        } else if is_introduced && !self.keeps_verdict() && self.lab().is_none() {
            self.ui.introduce(&self.sides.active);
        }
        effects
    }

    /// Opens a document at the position given by the fragment that named it. It never autoplays, because its
    /// author is untrusted.
    pub(super) fn open_document(&mut self, text: &str, fragment: &str) -> Result<Effects, Missing> {
        if is_lesson(text) {
            return (LESSONS.get()?.open_text)(self, text, fragment);
        }
        if text.trim_start().starts_with(|first| !"{/".contains(first))
            && let Some(effects) = (SEQUENCES.get()?.open_file)(self, text, fragment)?
        {
            return Ok(effects);
        }
        let runs = self.runs;
        let effects = self.open_json(text, fragment)?;
        if self.runs != runs {
            self.ui.list(warnings::of_file(text, self.sides.active.record()).join("\n"));
        }
        Ok(effects)
    }

    fn open_json(&mut self, text: &str, fragment: &str) -> Result<Effects, Missing> {
        let fragment = parse_fragment(fragment);
        needs::of_document(text)?;
        if is_exercise(text) {
            return (ANALYSIS.get()?.open_exercise)(self, text);
        }
        fragment.iter().try_for_each(needs::of_second_run)?;
        let opened = fragment.and_then(|fragment| Ok((link::load_text(&fragment, text)?, fragment.unknown)));
        Ok(match opened {
            Ok((opened, unknown)) => self.take(opened, unknown, false, Origin::Inside),
            Err(error) => self.ui.refuse(&error.to_string()),
        })
    }

    /// Opens a document that the page has made from a map. It contains no script, so it may play at once.
    pub(super) fn open_imported(
        &mut self,
        document: &str,
        remarks: String,
        flowchart: Option<Rc<str>>,
    ) -> Result<Effects, Missing> {
        let runs = self.runs;
        let effects = self.open_json(document, "#")?;
        if self.runs == runs {
            return Ok(effects);
        }
        self.ui.list(remarks);
        self.ui.dialog = flowchart.map(Dialog::Import);
        Ok(self.begin(true, Origin::Inside))
    }

    pub(super) fn take(
        &mut self,
        opened: Opened,
        unknown: Vec<(String, Option<String>)>,
        plays: bool,
        origin: Origin,
    ) -> Effects {
        let position = opened.position.clone();
        let (mut session, versus) = match open_pair(opened, unknown) {
            Ok(pair) => pair,
            Err(error) => return self.ui.refuse(&error.to_string()),
        };
        let found = go_to(&mut session, &position);
        self.replace_run(session, versus, found);
        self.begin(plays, origin)
    }

    pub(super) fn open_lab(&mut self, lab: Lab) -> Result<Effects, Missing> {
        let left = self.left_labs.iter().position(|(own, _)| *own == lab).filter(|_| self.lab() != Some(lab));
        let Some(place) = left else {
            return self.open(&["#scenario=", lab.paths[0]].concat(), Origin::Inside);
        };
        let (_, mut session) = self.left_labs.swap_remove(place);
        session.take_up();
        self.replace_run(session, None, Ok(()));
        Ok(self.begin(true, Origin::Inside))
    }

    /// `found` says whether the new run is at the position that was asked for.
    fn replace_run(&mut self, session: Session, versus: Option<Versus>, found: Result<(), String>) {
        let left_lab = self.lab().filter(|_| self.sides.active.can_undo());
        let speed = self.options.speed.unwrap_or(session.scenario().speed);
        let skip_quiet = self.playback.skip_quiet;
        self.playback = Playback::new(speed, self.playback.still);
        self.playback.skip_quiet = skip_quiet;
        self.take_up(Side::First);
        let mut before = std::mem::replace(&mut self.sides.active, session);
        let new_lab = Lab::of(self.sides.active.scenario());
        self.left_labs.retain(|(lab, _)| Some(*lab) != new_lab);
        if let Some(lab) = left_lab.filter(|lab| Some(*lab) != new_lab) {
            before.put_away();
            self.left_labs.push((lab, before));
        } else if let Ok(lessons) = LESSONS.get() {
            (lessons.leave_run)(self, before);
        }
        self.sides.versus = versus;
        self.storing.may_have_draft = true;
        self.runs += 1;
        self.telling = super::announcements::Announcer::default();
        self.ui.forget_run(self.sides.active.record());
        self.ui.swap_log_and_traces(&self.sides.active);
        self.show_text();
        self.ui.opened_at = self.sides.active.run().now();
        self.ui.notices.retain(|notice| notice.offers.is_empty());
        self.ui.tell_of_opening(&self.sides.active, &self.options, found);
    }

    /// Shows a script of the user's own beside the stage, and for any script the event list if it has no logs.
    fn show_text(&mut self) {
        let is_text = self.shown_panels().has(Panel::Code);
        let scenario = self.sides.active.scenario();
        // A classic is there to be watched, and its tab leads to the code.
        let is_classic = code::is_unedited_classic(scenario)
            && scenario.origin().is_some_and(|item| item.path != code::NEW);
        let shows_code = is_text && (!is_classic || self.options.panels.is_some());
        self.ui.side = match self.ui.side {
            Some(panel) if shows_code && panel != Panel::Lesson => Some(Panel::Code),
            Some(Panel::Code) if !is_text => Some(Panel::Inspector),
            side => side,
        };
        // A phone shows no panel by itself, but a new protocol is nothing without its editor.
        let is_new = scenario.is_from(code::NEW);
        let is_wanted = self.ui.frame == Frame::Beside || (is_new && self.ui.has_sheet());
        if shows_code && is_wanted && self.options.fills_window() && !self.ui.is_presenting {
            self.ui.sheet = Some(Panel::Code);
        }
        let keeps_nothing = || self.sides.active.run().node(NodeId::server(0)).panels.is_empty();
        if is_text && self.ui.drawer == Some(Panel::Log) && keeps_nothing() {
            self.ui.drawer = Some(Panel::Events);
        }
    }

    /// Starts playback if this link autoplays and motion is not reduced.
    fn begin(&mut self, plays: bool, origin: Origin) -> Effects {
        if plays && !self.playback.still {
            self.playback.go(Drive::Play);
        }
        let address = match origin {
            Origin::Inside => Address::Push,
            Origin::Host => Address::Replace,
            Origin::Start | Origin::Address => Address::Keep,
        };
        Effects { frames: self.playback.playing(), link: true, address, theme: false }
    }
}

impl Ui {
    /// The initial UI state.
    fn opened(options: &Options) -> Self {
        let panels = options.shown_panels();
        Self {
            theme: options.theme,
            is_presenting: options.present,
            is_blank: options.embed,
            drawer: panels.first_like(Panel::Log),
            side: panels.first_like(Panel::Inspector),
            ..Self::default()
        }
    }

    /// Shows the remarks about a file, one on each line.
    fn list(&mut self, remarks: String) {
        if !remarks.is_empty() {
            self.notify(NoticeTone::Listed, remarks, &[]);
        }
    }

    pub(super) fn refuse(&mut self, sentence: &str) -> Effects {
        let error = format::capital(sentence);
        let text = if self.is_blank {
            say!("{error}.", error)
        } else {
            say!("{error}. The run on the page is unchanged.", error)
        };
        self.notify(NoticeTone::Bad, text, WAYS_OUT);
        Effects::default()
    }

    /// The log and the traces share a place, and a run has only one of them.
    pub(super) fn swap_log_and_traces(&mut self, session: &Session) {
        let there = if session.run().map().is_some() { Panel::Traces } else { Panel::Log };
        for place in [&mut self.drawer, &mut self.sheet] {
            if matches!(place, Some(Panel::Log | Panel::Traces)) {
                *place = Some(there);
            }
        }
    }

    fn tell_of_opening(&mut self, session: &Session, options: &Options, found: Result<(), String>) {
        if let Some(badge) = session.badge() {
            self.notify(NoticeTone::Told, badge.sentence(), &[]);
        }
        if let Err(sentence) = found {
            self.warn(sentence);
        }
        self.tell_of_idle_locks(session, options);
        let title = language::of_document(&session.scenario().title);
        let title = if title.is_empty() { session.run().about().title } else { title };
        self.tell(say!("Opened: {title}.", title));
    }

    /// Warns about locks that match nothing, since they are errors in the link.
    fn tell_of_idle_locks(&mut self, session: &Session, options: &Options) {
        let about = session.run().about();
        for name in options.locks.idle(about.params) {
            let protocol = about.title;
            self.warn(say!(
                "The URL locks {name}, but {protocol} has no parameter with that name.",
                name,
                protocol
            ));
        }
    }
}

/// The run that a link names, and the comparison run if there is one.
fn open_pair(
    mut opened: Opened,
    unknown: Vec<(String, Option<String>)>,
) -> Result<(Session, Option<Versus>), OpenError> {
    let second = opened.versus.take();
    let session = Session::new(opened, unknown)?;
    let versus = second.map(Session::of_read).transpose()?.map(Versus::new);
    Ok((session, versus))
}

/// The page without a link and a scenario without a position autoplay; complete runs open paused at their position.
fn plays_at_once(fragment: &Fragment) -> bool {
    let positioned = fragment.t.is_some() || fragment.step.is_some();
    matches!(fragment.source, Source::Bare | Source::Gallery { .. }) && !positioned
}

/// Moves the cursor to the link's position, and compares the run with what the link's author saw. A run that
/// is flagged as possibly different need not have the same steps.
fn go_to(session: &mut Session, position: &Position) -> Result<(), String> {
    let found = session.go_to(position);
    if matches!(found, Err(Stopped::NoSuchStep { .. })) && session.badge().is_some() {
        return go_to(session, &position.by_time());
    }
    found
        .and_then(|()| departure(session, position))
        .map_err(|stopped| say!("{error}.", error = format::capital(&stopped.to_string())))?
        .map_or(Ok(()), Err)
}

/// Describes where this replay diverges from what the link's author saw, if it does.
fn departure(session: &Session, position: &Position) -> Result<Option<String>, Stopped> {
    let Some((step, saw)) = position.step.map(Step).zip(position.fingerprint) else { return Ok(None) };
    let replayed = session.fingerprint(step)?;
    Ok(saw.departure(&replayed, step).map(|departure| departed(&departure)))
}

fn departed(departure: &Departure) -> String {
    let Some(agreed) = departure.agreed else {
        return say!(
            "This run is not the one that the author of the link saw: the two differ from the start."
        )
        .to_owned();
    };
    say!(
        "This run is not the one that the author of the link saw: the two diverge between steps {agreed} \
         and {differs}.",
        agreed = agreed.0,
        differs = departure.differs.0,
    )
}
