//! Two runs side by side on the same clock: which runs they are, which is active, and where they diverge.
//!
//! One run is active: panels show it, the clock drives it, and changes apply to it first.
//! Activating the other run swaps the two, so code that acts on a run need not know about comparison.

use netsplit_parts::Missing;
use netsplit_scenarios::document::error::OpenError;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::alternatives::Alternative;
use netsplit_scenarios::edit::own_script;
use netsplit_scenarios::gallery::labs::Lab;
use netsplit_scenarios::input::needs;
use netsplit_scenarios::link::{self, Position};
use netsplit_sim::describe::ParamValue;
use netsplit_sim::run::Progress;
use netsplit_sim::time::SimTime;
use netsplit_view::causality::divergence::{self, Comparison, Named};
use netsplit_view::format;
use netsplit_words::say;

use crate::state::judging::LiveResults;
use crate::state::lab::turn_flaw;
use crate::state::model::{Address, Effects, Model};
use crate::state::msg::{Dialog, SystemPart};
use crate::state::playback::Drive;
use crate::state::session::{BranchId, Place, Session, side_by_side};
use crate::state::stage_contract::Side;

/// What to compare the current run with.
#[derive(Clone, Debug, PartialEq)]
pub enum CompareWith {
    /// A copy, to be set up differently.
    Copy,
    /// Another branch.
    Branch(BranchId),
    /// The same run with another seed.
    Seed(u64),
    /// The same run with another value for a parameter.
    Param(&'static str, ParamValue),
    /// The same run with a flaw switched on or off.
    Flaw(&'static str, bool),
    /// The same requests without one fault.
    Without(Box<RunRecord>),
    /// The same run with another protocol.
    Protocol(Alternative),
    /// A scenario of the gallery.
    Scenario(&'static str),
}

/// The inactive run, and the result of comparing the two.
pub struct Versus {
    pub(crate) session: Session,
    pub(crate) live: LiveResults,
    /// The side on which it is shown.
    pub(crate) side: Side,
    /// Whether actions apply only to the active run.
    pub(crate) only_here: bool,
    found: Option<Comparison>,
    /// The number of the run that it was compared with.
    of: u64,
}

/// Number of events that the other run simulates per batch.
const AT_ONCE: u32 = 2_048;

impl Versus {
    pub(crate) fn new(session: Session) -> Self {
        let side = Side::Second;
        Self { session, live: LiveResults::default(), side, only_here: false, found: None, of: 0 }
    }

    /// Returns whether actions apply only to the active run.
    pub fn only_here(&self) -> bool {
        self.only_here
    }

    /// Where the two runs diverge, as far as both are known.
    pub fn found(&self) -> Option<&Comparison> {
        self.found.as_ref()
    }

    /// Invalidates the comparison result.
    pub(crate) fn compare_anew(&mut self) {
        self.found = None;
    }

    /// Brings this run to the time of the active run, with no time budget.
    pub(crate) fn catch_up(&mut self, now: SimTime) {
        follow(&mut self.session, now, &|| true);
    }
}

impl Session {
    pub(crate) fn second(&self, with: CompareWith) -> Result<Session, OpenError> {
        let varied = |change: &dyn Fn(&mut RunRecord)| self.varied(change);
        match with {
            CompareWith::Branch(id) => match self.apart(id) {
                Some(session) => Ok(session),
                None => varied(&|_| {}),
            },
            CompareWith::Copy => varied(&|_| {}),
            CompareWith::Seed(seed) => varied(&|record| record.scenario.seed = seed),
            CompareWith::Param(name, value) => varied(&|record| {
                record.scenario.set_param(name, value.clone());
                own_script::describe(&mut record.scenario, &self.opened().scenario);
                // The title stays, so that the two runs are named by what differs.
                if let Some(lab) =
                    Lab::of(&record.scenario).and_then(|lab| lab.with_design_of(&record.scenario))
                {
                    record.scenario.summary = lab.scenario.summary;
                }
            }),
            CompareWith::Flaw(name, on) => varied(&|record| turn_flaw(&mut record.scenario, name, on)),
            CompareWith::Without(other) => varied(&|record| record.clone_from(&other)),
            CompareWith::Protocol(other) => {
                let first = other.instead(self.record())?;
                varied(&|record| *record = other.instead(record).unwrap_or_else(|_| first.clone()))
            }
            CompareWith::Scenario(path) => match netsplit_scenarios::gallery::find(path) {
                // The other design of a lab is compared under the same walls.
                Some(item)
                    if let Some(lab) = Lab::of(self.scenario()).filter(|lab| lab.paths.contains(&path))
                        && let Some((param, design)) =
                            lab.control(self.scenario()).design_param(&item.record()?.scenario) =>
                {
                    self.second(CompareWith::Param(param, design))
                }
                Some(item) => Session::alone(item.record()?),
                None => varied(&|_| {}),
            },
        }
    }
}

impl Model {
    /// The fragment that opens what is shown, the second run included.
    pub fn fragment(&self, position: &Position) -> String {
        if let Some(item) = self.shown_sites() {
            return ["#sites=", item].concat();
        }
        if let Some(sequence) = self.sequence() {
            return sequence.fragment(self, position);
        }
        let first = self.sides.side(Side::First);
        let (record, unknown) = (first.record(), first.unknown());
        let fragment = match &self.sides.versus {
            None => link::share(record, position, unknown),
            Some(_) => link::share_pair(record, self.sides.side(Side::Second).record(), position, unknown),
        };
        let mut fragment = self.with_lesson(fragment);
        if let Some(question) = self.ui.shown_question() {
            fragment.ask(question.to_string());
        }
        if let Some(draft) = &self.ui.draft {
            fragment.attach_draft(&draft.text);
        }
        fragment.to_string()
    }

    /// Makes this side's run active, at the same moment.
    pub(crate) fn take_up(&mut self, side: Side) -> Effects {
        let Some(versus) = self.sides.versus.as_mut().filter(|versus| versus.side == side) else {
            return Effects::default();
        };
        versus.catch_up(self.sides.active.run().now());
        std::mem::swap(&mut self.sides.active, &mut versus.session);
        std::mem::swap(&mut self.live, &mut versus.live);
        versus.side = side.other();
        let compared = versus.of == self.runs;
        self.runs += 1;
        versus.of = if compared { self.runs } else { versus.of };
        // Each run numbers its own steps, so a seek to a step is cancelled here.
        if matches!(
            self.playback.drive,
            Drive::NextMark(_) | Drive::NextTurn(_) | Drive::Go(Place::After(_) | Place::Within(..))
        ) {
            self.playback.go(Drive::Rest);
        }
        self.telling.tell_from_here(&self.sides.active);
        self.ui.forget_steps();
        self.revision += 1;
        Effects::default()
    }

    pub(crate) fn compare(&mut self, with: CompareWith) -> Result<Effects, Missing> {
        if matches!(with, CompareWith::Protocol(_) | CompareWith::Scenario(_)) {
            needs::all_protocols()?;
        }
        self.take_up(Side::First);
        let is_copy = with == CompareWith::Copy;
        Ok(match self.sides.active.second(with) {
            Ok(session) => {
                self.ui.dialog = None;
                // On a small screen, two stages need the space that the sheet takes.
                self.ui.sheet = None;
                let effects = self.put_beside(Some(Versus::new(session)));
                let [_, name] = self.sides.names();
                self.ui.tell(say!("Compared with {name}.", name));
                if is_copy {
                    self.keep_here(true);
                    self.take_up(Side::Second);
                    self.ui.dialog = Some(Dialog::System(SystemPart::Regions));
                }
                effects
            }
            Err(error) => {
                self.ui.warn(say!("{error}.", error = format::capital(&error.to_string())));
                Effects::default()
            }
        })
    }

    /// Shows the first run alone.
    pub(crate) fn end_comparison(&mut self) -> Effects {
        self.take_up(Side::First);
        self.put_beside(None)
    }

    fn put_beside(&mut self, versus: Option<Versus>) -> Effects {
        self.sides.versus = versus;
        self.ui.summary = None;
        self.revision += 1;
        Effects { link: true, address: Address::Replace, ..Effects::default() }
    }

    /// Brings the other run toward the time of the active one while `goes_on` returns true. Returns whether
    /// it is still catching up.
    pub(crate) fn keep_pace(&mut self, goes_on: &dyn Fn() -> bool) -> bool {
        let now = self.sides.active.run().now();
        let Some(versus) = &mut self.sides.versus else { return false };
        let before = (versus.session.run().now(), versus.session.run().step());
        let on_its_way = follow(&mut versus.session, now, goes_on);
        if before != (versus.session.run().now(), versus.session.run().step()) {
            self.revision += 1;
        }
        on_its_way
    }

    /// Finds where the two runs diverge, unless that is already known.
    pub(crate) fn find_parting(&mut self) {
        let Some(mut versus) = self.sides.versus.take() else { return };
        let known = versus.found.take().filter(|_| versus.of == self.runs);
        versus.of = self.runs;
        versus.found = Some(match known {
            Some(found) if found.event.is_some() => found,
            // The runs are identical up to where they were last compared.
            known => {
                let since = known.map_or(SimTime::ZERO, |found| found.compared_to);
                let (first, second) = match versus.side {
                    Side::First => (&versus.session, &self.sides.active),
                    Side::Second => (&self.sides.active, &versus.session),
                };
                let [one, other] = side_by_side(first, second);
                divergence::compare(named(first, &one), named(second, &other), since)
            }
        });
        self.sides.versus = Some(versus);
    }
}

fn named<'a>(session: &'a Session, name: &'a str) -> Named<'a> {
    Named { run: session.run(), name }
}

/// Moves a run toward this time. Returns whether it is still catching up.
fn follow(session: &mut Session, now: SimTime, goes_on: &dyn Fn() -> bool) -> bool {
    let run = session.run();
    // After an undo or an edit, an event may be due at this exact instant.
    if run.now() == now && run.next_at().is_none_or(|next| next > now) {
        return false;
    }
    let place = Place::At(now);
    let mut moved = session.approach(place).map(|()| Progress::Underway);
    while moved == Ok(Progress::Underway) {
        moved = session.run_towards(place, AT_ONCE);
        if moved == Ok(Progress::Underway) && !goes_on() {
            return true;
        }
    }
    // A run that cannot continue stays where it stopped; its own stage shows why.
    false
}
