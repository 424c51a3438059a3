//! Sentences about a run's messages, walls and outages, for use in explanations.

use netsplit_words::say;

use crate::event::{Arrival, Loss};
use crate::history::Moment;
use crate::id::{Link, NodeId, Step};
use crate::intervention::Intervention;
use crate::journey::{Ending, Journey};
use crate::run::{Run, Status};

use super::{Sentence, Target};

impl Sentence {
    /// Appends a message's name: `heartbeat #31`. It links to the message while that is in flight, and
    /// afterwards to the event that ended it.
    #[must_use]
    pub fn journey(self, run: &dyn Run, journey: &Journey) -> Self {
        let name = run.about().messages[usize::from(journey.kind)].name;
        match journey.ending {
            Ending::UnderWay | Ending::Held(_) => self.message(name, journey.id),
            Ending::Arrived(moment, _) | Ending::Lost(_, moment) => {
                self.event(format_args!("{name} #{}", journey.id.index), moment)
            }
        }
    }

    /// Describes the fate of a message, with `message` as the subject: `heartbeat #31 was lost at the wall at 1.284 s.`
    #[must_use]
    pub fn fate(run: &dyn Run, journey: &Journey, message: Self) -> Self {
        let to = journey.id.link.to;
        let wall = |at: Moment| Self::cut(run, journey.id.link, at.step);
        match journey.ending {
            Ending::UnderWay => {
                let at = journey.arrives;
                crate::sentence!("{message} is in flight and will arrive at {at}.", message, at)
            }
            Ending::Held(at) => crate::sentence!("{message} is held at {wall}.", message, wall = wall(at)),
            Ending::Arrived(at, Arrival::Handled) => {
                crate::sentence!("{message} arrived at {at}.", message, at)
            }
            Ending::Arrived(since, Arrival::Waits) => crate::sentence!(
                "{message} has been waiting at {to}, which is paused, since {since}.",
                message,
                to,
                since
            ),
            Ending::Arrived(at, Arrival::NobodyThere) => {
                crate::sentence!("{message} arrived at {at}, but {to} had crashed.", message, to, at)
            }
            Ending::Arrived(since, Arrival::Queued) => {
                crate::sentence!(
                    "{message} arrived at {since}, and {to} has not finished processing it.",
                    message,
                    to,
                    since
                )
            }
            Ending::Arrived(at, Arrival::QueueFull) => {
                crate::sentence!("{message} arrived at {at}, but {to}'s queue was full.", message, to, at)
            }
            Ending::Lost(Loss::Random, at) => {
                crate::sentence!("{message} was sent at {at} and lost in the network.", message, at)
            }
            Ending::Lost(Loss::Dropped, at) => {
                crate::sentence!("{message} was dropped manually at {at}.", message, at)
            }
            Ending::Lost(Loss::Cut, at) => {
                crate::sentence!("{message} was lost at {wall} at {at}.", message, wall = wall(at), at)
            }
        }
    }

    /// Names the wall or walls that cut a link just after a step: `the wall`. The phrase links to the wall
    /// while that is active, and afterwards to the moment it was raised.
    #[must_use]
    pub fn cut(run: &dyn Run, link: Link, step: Step) -> Self {
        let cutting = run.cutting(link, step);
        let Some((wall, raised)) = cutting.last().copied() else { return crate::sentence!("a wall") };
        let stands = run.cutting(link, run.step()).iter().any(|(other, _)| *other == wall);
        let target = if stands { Target::Wall(wall) } else { Target::Moment(raised) };
        let words = if cutting.len() == 1 { say!("the wall") } else { say!("several walls") };
        Self::default().pointing(words, target)
    }
}

impl dyn Run + '_ {
    /// A server's status just after a step, and the moment at which it entered that status.
    pub fn status_at(&self, id: NodeId, step: Step) -> (Status, Moment) {
        let mut status = (Status::Up, Moment::default());
        for (index, line) in self.fault_schedule().iter().enumerate() {
            let Some(applied) = self.outcome(index).filter(|applied| applied.moment.step <= step) else {
                break;
            };
            let becomes = match line.what {
                Intervention::Crash(node, _) if node == id => Status::Crashed,
                Intervention::Pause(node) if node == id => Status::Paused,
                Intervention::Restart(node) | Intervention::Resume(node) if node == id => Status::Up,
                _ => continue,
            };
            if applied.refused.is_none() {
                status = (becomes, applied.moment);
            }
        }
        status
    }
}
