//! Crashes a server during a broadcast, in each run that the user's actions affect.

use netsplit_scenarios::faults::crash_while_sending::{SEARCHED_STEPS, at_next_broadcast};
use netsplit_sim::id::NodeId;
use netsplit_sim::time::SimTime;
use netsplit_view::format;
use netsplit_words::say;

use super::{Effects, Model, NoticeTone, Offer};
use crate::state::session::{Place, ScriptEdit, Session};

impl Model {
    /// Adds the crash to the fault schedule. Compared runs send different messages, so each finds its own broadcast.
    pub(super) fn crash_while_sending(&mut self, server: NodeId) -> Effects {
        let wanted = self.sides.reached().map(|_| Ok(()));
        let now = self.sides.active.run().now();
        let here = schedule(&mut self.sides.active, server);
        let there = self.sides.change_beside(wanted, |session, ()| schedule(session, server).map(drop));
        if let (Err(reason), None | Some(Err(_))) = (&here, &there) {
            self.ui.warn(say!("{error}. The fault schedule is unchanged.", error = format::capital(reason)));
            return Effects::default();
        }
        if let Ok((at, _)) = here
            && at > now
        {
            let sentence = say!("{server} will crash at {at}, during its next broadcast.", server, at);
            self.ui.notify(NoticeTone::Told, sentence, &[Offer::Undo]);
        }
        let place = here.as_ref().ok().and_then(|(_, place)| *place);
        self.ui.line = None;
        self.changed_in(here.err(), there);
        self.changed(place)
    }
}

/// Returns the time of the crash, and the cursor position if it must be restored.
fn schedule(session: &mut Session, server: NodeId) -> Result<(SimTime, Option<Place>), String> {
    let entries = at_next_broadcast(session.run(), server).map_err(|error| error.to_string())?;
    let at = entries.first().map(|crash| crash.at).ok_or_else(|| no_broadcast(server))?;
    let (_, place) = session.edit(ScriptEdit::Add(entries)).map_err(|error| error.to_string())?;
    Ok((at, place))
}

fn no_broadcast(server: NodeId) -> String {
    say!(
        "there is no broadcast by {server} now or in the next {steps} events; go back to before one",
        server,
        steps = format::grouped(u64::from(SEARCHED_STEPS)),
    )
}
