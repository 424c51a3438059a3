//! Finds the equivalent of a message, wall or fault schedule entry in another run, or explains why there is none.

use netsplit_sim::id::MessageId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{FlightView, Run};
use netsplit_view::stage::wall;
use netsplit_words::say;

use super::{ScriptEdit, Session, Sketch};

/// An intervention, and how its wall is drawn.
type Drawn = (Intervention, Option<Sketch>);

impl Session {
    /// Translates an intervention at the cursor of `other` into its equivalent here, or explains why there is none.
    pub(crate) fn counterpart(
        &self,
        what: &Intervention,
        sketch: Option<&Sketch>,
        other: &Self,
    ) -> Result<Drawn, String> {
        let stands = |session: &Self, id| session.run().walls().iter().any(|(wall, _)| *wall == id);
        if let Intervention::SetWall(id, _) = what
            && stands(other, *id)
            && !stands(self, *id)
        {
            return Err(say!("that wall does not stand").to_owned());
        }
        if what.message().is_some_and(|id| kind_of(self.run(), id) != kind_of(other.run(), id)) {
            return Err(say!("that message is not under way").to_owned());
        }
        let drawn = self.fitted(what, sketch, other)?;
        match self.idle(&drawn.0) {
            Some(reason) => Err(reason),
            None => Ok(drawn),
        }
    }

    /// Translates an edit to the other run's fault schedule into its equivalent here, or explains why there is none.
    pub(crate) fn counterpart_of_edit(&self, edit: &ScriptEdit, other: &Self) -> Result<ScriptEdit, String> {
        let line = |index: &usize| {
            self.line_like(other, *index)
                .ok_or_else(|| say!("its fault schedule has no such line").to_owned())
        };
        Ok(match edit {
            ScriptEdit::Move(index, at) => ScriptEdit::Move(line(index)?, *at),
            ScriptEdit::Mute(index, muted) => ScriptEdit::Mute(line(index)?, *muted),
            ScriptEdit::Delete(index) => ScriptEdit::Delete(line(index)?),
            ScriptEdit::Duplicate(index) => ScriptEdit::Duplicate(line(index)?),
            ScriptEdit::Replace(index, what, sketch) => {
                let (what, sketch) = self.fitted(what, sketch.as_ref(), other)?;
                ScriptEdit::Replace(line(index)?, what, sketch)
            }
            ScriptEdit::Add(entries) => {
                let mut added = entries.clone();
                for entry in &mut added {
                    (entry.what, entry.sketch) = self.fitted(&entry.what, entry.sketch.as_ref(), other)?;
                }
                ScriptEdit::Add(added)
            }
        })
    }

    /// Adapts an intervention from the other run to this run's participants. A wall separates them along its
    /// drawn line.
    fn fitted(&self, what: &Intervention, sketch: Option<&Sketch>, other: &Self) -> Result<Drawn, String> {
        let (here, there) = (self.run(), other.run());
        let of_protocol =
            matches!(what, Intervention::FireTimer(..) | Intervention::Order(..) | Intervention::Tamper(..))
                || matches!(what, Intervention::ChangeLinks(change) if change.kind().is_some());
        if of_protocol && here.about().name != there.about().name {
            return Err(say!("it runs a different protocol").to_owned());
        }
        let what = match (what, sketch) {
            (Intervention::SetWall(id, _), Some(sketch)) if here.topology() != there.topology() => {
                Intervention::SetWall(*id, wall::cuts(sketch, self.layout(), here.topology()))
            }
            _ => what.clone(),
        };
        what.check(here.topology()).map_err(|bad| bad.to_string())?;
        Ok((what, sketch.cloned()))
    }

    /// The reason why an intervention would have no effect now, if any.
    fn idle(&self, what: &Intervention) -> Option<String> {
        let mut trial = self.run().fork();
        if let Err(bad) = trial.intervene(what.clone()) {
            return Some(bad.to_string());
        }
        let done = trial.outcome(trial.applied().checked_sub(1)?)?;
        done.refused.map(|reason| reason.to_string())
    }

    /// The entry in this fault schedule that matches the other's entry at `index`. Among identical entries,
    /// the nth matches the nth.
    fn line_like(&self, other: &Self, index: usize) -> Option<usize> {
        let theirs = &other.record().script;
        let wanted = theirs.get(index)?;
        let alike = |line: &&netsplit_scenarios::document::run_record::Entry| {
            (line.at, line.muted, &line.what) == (wanted.at, wanted.muted, &wanted.what)
        };
        let place = theirs[..index].iter().filter(alike).count();
        let mine = self.record().script.iter().enumerate();
        mine.filter(|(_, line)| alike(line)).map(|(index, _)| index).nth(place)
    }
}

/// The kind of a message, while it is in flight.
fn kind_of(run: &dyn Run, id: MessageId) -> Option<(&'static str, u8)> {
    let mut flights: Vec<FlightView> = Vec::new();
    run.flights(&mut flights);
    flights.iter().find(|flight| flight.id == id).map(|flight| (run.about().name, flight.kind))
}
