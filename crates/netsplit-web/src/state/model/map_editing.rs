//! Editing a service map. Edits apply to the active run only, because a compared run may have another map.

use std::error::Error;
use std::rc::Rc;

use netsplit_map::{Field, Kind, Map, Part, Preset, Problem};
use netsplit_parts::Missing;
use netsplit_scenarios::document::run_record::{Entry, RunRecord};
use netsplit_scenarios::edit::service_map::settings_at;
use netsplit_sim::id::Step;
use netsplit_sim::time::SimTime;
use netsplit_view::format;
use netsplit_words::say;

use super::{Effects, Model, NoticeTone, Offer, setting_up};
use crate::state::msg::{MapCommand, Msg};
use crate::state::playback::Drive;
use crate::state::session::{Place, end_of_micro};

/// A run with at most this many steps is recomputed at once after an edit, so that it can go on playing.
const QUICK_STEPS: u64 = 50_000;

/// The state of edit mode. It holds only text, which keeps the map's code out of the main module.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MapEditing {
    /// The name of the selected part.
    pub part: Option<String>,
    /// If one of its calls is selected, the name that it calls.
    pub call: Option<String>,
    /// Whether settings change from the start even if the cursor is later.
    pub from_start: bool,
    /// Why the last edit was refused, after the path of its field; that is empty if it had none.
    pub refusal: Option<(String, String)>,
}

/// An action in edit mode. Those that name no part apply to the selection.
#[derive(Clone, Debug, PartialEq)]
pub enum MapAction {
    /// Turns edit mode on or off.
    Toggle,
    /// Selects a part, one of its calls, or nothing.
    Select(Option<String>, Option<String>),
    /// Sets [`MapEditing::from_start`].
    FromStart(bool),
    /// Shows another run of the map, as one step of undo.
    Replace(Box<RunRecord>),
    /// Adds a part beside the selected one, or within the selected call.
    Add(Kind),
    /// Adds a part beside this one.
    AddBeside(Kind, String),
    /// Adds a part within the call between these two.
    AddBetween(Kind, String, String),
    /// Adds a part at a place, without calls to it.
    AddAt(Kind, [u16; 2]),
    /// Puts a part at a place.
    Move(String, [u16; 2]),
    /// Returns to the automatic layout.
    ForgetPlaces,
    /// Lets the first part call the second.
    Connect(String, String),
    /// Swaps the call to this part with the one before it.
    CallEarlier(String),
    /// Renames the part.
    Rename(String),
    /// Gives the part another kind.
    Kind(Kind),
    /// Copies the part.
    Duplicate,
    /// Removes the part or the call.
    Delete,
    /// Changes a setting.
    Fill(Field, String),
    /// Gives the call a library's settings.
    Preset(Preset),
}

impl From<MapAction> for Msg {
    fn from(action: MapAction) -> Self {
        Self::Map(MapCommand(Rc::new(move |model: &mut Model| model.act_on_map(&action))))
    }
}

impl Model {
    /// Opens the starter map in edit mode.
    pub(crate) fn open_starter_map(&mut self) -> Result<Effects, Missing> {
        let map = Map::starter();
        let record = match RunRecord::from_map(say!("My architecture"), &map) {
            Ok(record) => record,
            Err(problem) => return Ok(self.ui.refuse(&problem.to_string())),
        };
        let effects = self.open_document(&record.to_json(), "")?;
        let part = map.parts.first().map(|users| users.name.clone());
        self.ui.map_editing = effects.link.then(|| MapEditing { part, ..MapEditing::default() });
        Ok(effects)
    }

    /// Whether the cursor has left the start. A seek to time 0 ends within the first microsecond.
    pub(crate) fn is_underway(&self) -> bool {
        self.bound_for() > end_of_micro(SimTime::ZERO)
    }

    /// The settings of a part that its form shows and changes.
    pub fn shown_settings(&self, map: &Map, name: &str) -> Option<Part> {
        if self.changes_at_cursor() {
            settings_at(map, self.sides.active.run(), name)
        } else {
            map.part(name).cloned()
        }
    }

    fn changes_at_cursor(&self) -> bool {
        self.is_underway() && self.ui.map_editing.as_ref().is_some_and(|editing| !editing.from_start)
    }

    fn act_on_map(&mut self, action: &MapAction) -> Effects {
        self.revision += 1;
        let before = MapEditing { refusal: None, ..self.ui.map_editing.clone().unwrap_or_default() };
        let mut effects = Effects::default();
        self.ui.map_editing = match action {
            MapAction::Toggle => self.ui.map_editing.is_none().then_some(before),
            MapAction::Select(part, call) => {
                Some(MapEditing { part: part.clone(), call: call.clone(), ..before })
            }
            MapAction::FromStart(from_start) => Some(MapEditing { from_start: *from_start, ..before }),
            MapAction::Replace(record) => {
                effects = self
                    .run_edited(record, SimTime::ZERO)
                    .unwrap_or_else(|error| self.ui.refuse(&error.to_string()));
                None
            }
            edit => {
                let mut after = before.clone();
                match self.edit_map(edit, &mut after) {
                    Ok(changed) => effects = changed,
                    Err(error) => {
                        after = MapEditing { refusal: Some((field_of(edit), error.to_string())), ..before }
                    }
                }
                Some(after)
            }
        };
        effects
    }

    fn edit_map(&mut self, action: &MapAction, editing: &mut MapEditing) -> Result<Effects, Box<dyn Error>> {
        let Some(mut map) = self.sides.active.scenario().map().transpose()? else {
            return Ok(Effects::default());
        };
        // Undo may have removed what was selected.
        let selected = editing.part.as_deref().and_then(|name| map.part(name));
        editing.call.take_if(|to| selected.is_none_or(|part| part.calls.iter().all(|call| call.to != *to)));
        editing.part = selected.map(|part| part.name.clone());

        let (mut record, at) = (self.sides.active.record().clone(), self.bound_for());
        if let Some((before, after)) = self.change_at_cursor(&map, action, editing)? {
            if before != after {
                for order in record.add_change(&before, &after)? {
                    record.insert(Entry::new(at, order));
                }
            }
        } else {
            let (old, unedited) = (editing.part.clone(), map.clone());
            apply(&mut map, action, editing)?;
            if map == unedited {
                return Ok(Effects::default());
            }
            let renamed = old.as_deref().zip(editing.part.as_deref());
            record.set_map(&map, renamed.filter(|_| matches!(action, MapAction::Rename(_))).as_slice())?;
        }
        self.run_edited(&record, at)
    }

    /// The settings before and after an action, if it is an event of the run.
    fn change_at_cursor(
        &mut self,
        map: &Map,
        action: &MapAction,
        editing: &MapEditing,
    ) -> Result<Option<(Part, Part)>, Box<dyn Error>> {
        if !self.changes_at_cursor() || !matches!(action, MapAction::Fill(..) | MapAction::Preset(_)) {
            return Ok(None);
        }
        // The previous edit may still be replaying, and this one builds on it.
        if self.sides.active.run().now() < self.bound_for() {
            let place = Place::At(self.bound_for());
            self.sides.active.seek(place).map_err(|stopped| stopped.to_string())?;
        }
        let Some(before) = editing.part.as_deref().and_then(|name| self.shown_settings(map, name)) else {
            return Ok(None);
        };
        let mut after = before.clone();
        set(&mut after, action, editing.call.as_deref())?;
        Ok(before.can_change_to(&after).then_some((before, after)))
    }

    /// Replaces the record as one step of undo, and returns to the same moment.
    fn run_edited(&mut self, record: &RunRecord, at: SimTime) -> Result<Effects, Box<dyn Error>> {
        if record == self.sides.active.record() {
            return Ok(Effects::default());
        }
        let place = if self.is_underway() { Place::At(end_of_micro(at)) } else { Place::After(Step(0)) };
        let plays_on = self.playback.playing() && self.sides.active.run().step().0 <= QUICK_STEPS;
        let lost = self.sides.active.record().script.len().saturating_sub(record.script.len());
        setting_up::change(&mut self.sides.active, &|old| old.clone_from(record))?;
        self.changed_in(None, None);
        self.ui.forget_steps();
        self.playback.go(Drive::Rest);
        if lost > 0 {
            let text = say!("Faults and changes that no longer fit the map were removed from the run.");
            self.ui.notify(NoticeTone::Told, text.to_owned(), &[Offer::Undo]);
        }
        if !plays_on {
            return Ok(self.changed(Some(place)));
        }
        match self.sides.active.seek(place) {
            Ok(()) => self.playback.go(Drive::Play),
            Err(stopped) => self.ui.tell_stopped(&stopped),
        }
        Ok(Effects { frames: true, ..self.changed(None) })
    }
}

impl MapEditing {
    /// Why the last edit was refused, as a sentence, if it was made in this field.
    pub fn refusal_at(&self, path: &str) -> Option<String> {
        let (_, error) = self.refusal.as_ref().filter(|(field, _)| field == path)?;
        // An error that begins with a part's name keeps its spelling.
        let error = if error.contains(": ") { error.clone() } else { format::capital(error) };
        Some(say!("{error}.", error))
    }
}

fn field_of(action: &MapAction) -> String {
    match action {
        MapAction::Fill(field, _) => field.path(),
        MapAction::Kind(_) => "kind".to_owned(),
        MapAction::Rename(_) => "name".to_owned(),
        _ => String::new(),
    }
}

/// Edits the map as it is at the start, and selects what is new.
fn apply(map: &mut Map, action: &MapAction, editing: &mut MapEditing) -> Result<(), Problem> {
    let (part, call) = (editing.part.clone(), editing.call.clone());
    let selected = match (action, part.as_deref(), call.as_deref()) {
        (MapAction::Add(kind), Some(from), Some(to)) => Some(map.insert(*kind, from, to)?),
        (MapAction::Add(kind), beside, _) => Some(map.add(*kind, beside)?),
        (MapAction::AddBeside(kind, beside), ..) => Some(map.add(*kind, Some(beside))?),
        (MapAction::AddBetween(kind, from, to), ..) => Some(map.insert(*kind, from, to)?),
        (MapAction::AddAt(kind, at), ..) => {
            let name = map.add(*kind, None)?;
            map.move_to(&name, *at)?;
            Some(name)
        }
        (MapAction::Move(name, at), ..) => return map.move_to(name, *at),
        (MapAction::ForgetPlaces, ..) => {
            map.forget_places();
            return Ok(());
        }
        (MapAction::Connect(from, to), ..) => {
            map.connect(from, to)?;
            Some(from.clone())
        }
        (MapAction::CallEarlier(to), Some(from), _) => return map.call_earlier(from, to),
        (MapAction::Rename(new), Some(old), _) => {
            map.rename(old, new.trim())?;
            Some(new.trim().to_owned())
        }
        (MapAction::Duplicate, Some(name), _) => Some(map.duplicate(name)?),
        (MapAction::Delete, Some(from), Some(to)) => {
            map.disconnect(from, to)?;
            Some(from.to_owned())
        }
        (MapAction::Delete, Some(name), None) => {
            map.delete(name)?;
            None
        }
        (_, Some(name), call) => return set(map.part_mut(name)?, action, call),
        (_, None, _) => None,
    };
    (editing.part, editing.call) = (selected, None);
    Ok(())
}

/// Changes the settings of a part, if the action is about them.
fn set(part: &mut Part, action: &MapAction, call: Option<&str>) -> Result<(), Problem> {
    match (action, call) {
        (MapAction::Fill(field, text), _) => {
            let before = part.clone();
            part.fill(field, text).map(|()| part.complete_edit(&before))
        }
        (MapAction::Kind(kind), _) => part.as_kind(*kind).map(|changed| *part = changed),
        (MapAction::Preset(preset), Some(to)) => {
            part.call_mut(to).map(|call| *call = preset.applied_to(call))
        }
        _ => Ok(()),
    }
}
