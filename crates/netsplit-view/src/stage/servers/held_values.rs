//! Colours the replicas of a single key by the value that they hold. The value is also written in each.

use netsplit_sim::describe::Tone;
use netsplit_sim::history::{Function, Moment, OpRow, Operation, Outcome, Value};
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};

const CLASSES: [&str; 4] = ["holds-a", "holds-b", "holds-c", "holds-d"];
/// The colours of those classes.
const TONES: [Tone; 4] = [Tone::Contend, Tone::Lead, Tone::Assent, Tone::Client];
/// A store whose latest operations use several keys has no single value, and listing its contents may be slow.
const LOOKED_AT: usize = 16;

/// Colours are worked out over the last two blocks of this many operations, which bounds the cost of a frame.
const BLOCK: usize = 1_024;

/// The colour of each running replica that holds a value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct HeldValues {
    classes: Vec<(NodeId, &'static str)>,
    /// Whether a replica holds several values.
    pub has_siblings: bool,
}

impl HeldValues {
    pub(crate) fn of(run: &dyn Run) -> Self {
        let replicas = has_one_key(run).then(|| run.replicas()).filter(|keys| keys.len() == 1);
        let replicas = replicas.iter().flat_map(|keys| keys.values()).flatten();
        let running = replicas.filter(|(id, _)| run.status(**id) == Status::Up);
        let replicas: Vec<_> = running.map(|(id, held)| (*id, held.as_slice())).collect();
        if replicas.is_empty() {
            return Self::default();
        }
        let colours = ValueColours::of_run(run);
        let wanted = |value| colours.of(value);
        Self::coloured(&replicas, run.history().iter().rev().map(|row| row.operation), &wanted)
    }

    /// The oldest value chooses its colour first. If a newer value could take that colour, a replica that is cut off
    /// would seem to have received a write.
    fn coloured(
        replicas: &[(NodeId, &[i64])],
        newest_first: impl Iterator<Item = Operation>,
        wanted: &dyn Fn(i64) -> Option<usize>,
    ) -> Self {
        let (mut all, mut taken) = (Self::default(), [false; CLASSES.len()]);
        for held in oldest_first(replicas.iter().map(|(_, held)| *held), newest_first) {
            let Some(last) = held.last() else { continue };
            all.has_siblings |= held.len() > 1;
            // A value keeps its colour unless another has taken it. A fifth value gets none.
            let own = wanted(*last).unwrap_or(usize::from(*last as u8));
            let mut slots = (0..CLASSES.len()).map(|shift| (own + shift) % CLASSES.len());
            let Some(slot) = slots.find(|slot| !taken[*slot]) else { continue };
            taken[slot] = true;
            let holders = replicas.iter().filter(|(_, values)| *values == held);
            all.classes.extend(holders.map(|(id, _)| (*id, CLASSES[slot])));
        }
        all
    }

    /// The class of a server's colour.
    pub fn class(&self, id: NodeId) -> Option<&'static str> {
        self.classes.iter().find(|(server, _)| *server == id).map(|(_, class)| *class)
    }

    /// The number of a server's colour, from 0 to 3.
    pub(crate) fn colour(&self, id: NodeId) -> Option<usize> {
        CLASSES.iter().position(|class| Some(*class) == self.class(id))
    }
}

fn has_one_key(run: &dyn Run) -> bool {
    run.history().windows(2).rev().take(LOOKED_AT).all(|two| two[0].operation.key == two[1].operation.key)
}

/// The colours that values have unless older ones have taken them.
#[derive(Default)]
pub(crate) struct ValueColours(Vec<(Value, usize)>);

impl ValueColours {
    pub(crate) fn of_run(run: &dyn Run) -> Self {
        Self(coloured_writes(run).iter().map(|write| (write.row.operation.value, write.colour)).collect())
    }

    /// No colours unless the stage colours replicas by their value. A log is coloured by its epochs.
    pub(in crate::stage) fn of_single_key(run: &dyn Run) -> Self {
        let is_coloured = run.facts().log().is_none() && has_one_key(run);
        if is_coloured { Self::of_run(run) } else { Self(Vec::new()) }
    }

    /// The colour of a value that is among the latest.
    pub(in crate::stage) fn tone(&self, value: Value) -> Option<Tone> {
        let latest = self.0.iter().rev().take(LOOKED_AT).find(|(written, _)| *written == value);
        latest.map(|(_, colour)| TONES[*colour])
    }

    /// The number of a value's colour, from 0 to 3.
    pub(crate) fn of(&self, value: i64) -> Option<usize> {
        self.0.iter().rfind(|(written, _)| *written == Value::Number(value)).map(|(_, colour)| *colour)
    }
}

/// A write with the colour of its value.
struct ColouredWrite<'run> {
    row: &'run OpRow,
    colour: usize,
}

/// The latest writes, each with the colour that it got when it was made. That depends only on what came before, so it
/// never changes.
fn coloured_writes(run: &dyn Run) -> Vec<ColouredWrite<'_>> {
    let rows = &run.history()[(run.history().len() / BLOCK).saturating_sub(1) * BLOCK..];
    let is_wall_or_crash =
        |what: &Intervention| matches!(what, Intervention::SetWall(..) | Intervention::Crash(..));
    let mut faults =
        run.fault_schedule()[..run.applied()].iter().filter(|it| is_wall_or_crash(&it.what)).peekable();
    let (mut writes, mut before_fault) = (Vec::<ColouredWrite<'_>>::new(), 0);
    for row in rows.iter().filter(|row| row.operation.function == Function::Write) {
        while faults.next_if(|fault| fault.at < row.invoked.time).is_some() {
            before_fault = writes.len();
        }
        let next = writes.last().map_or(0, |write| write.colour + 1);
        let mut free = Vec::from_iter((0..CLASSES.len()).map(|shift| (next + shift) % CLASSES.len()));
        let stranded = writes[..before_fault].iter().rev().take(2).map(|write| write.colour);
        for taken in likely_held(&writes[before_fault..], row.invoked).into_iter().chain(stranded) {
            if free.len() > 1 {
                free.retain(|colour| *colour != taken);
            }
        }
        writes.push(ColouredWrite { row, colour: free[0] });
    }
    writes
}

/// The colours of the values that replicas probably hold at this moment, the latest first: for each client, those back
/// to a write that has had time to spread.
fn likely_held(writes: &[ColouredWrite<'_>], now: Moment) -> Vec<usize> {
    let (mut colours, mut settled) = (Vec::new(), Vec::new());
    for ColouredWrite { row, colour } in writes.iter().rev().take(LOOKED_AT) {
        match row.returned_by(now.step) {
            _ if settled.contains(&row.client) => continue,
            Some((_, Outcome::Fail | Outcome::Info)) => continue,
            Some((end, _)) if now.time.since(end.time) > end.time.since(row.invoked.time) => {
                settled.push(row.client);
            }
            _ => {}
        }
        colours.push(*colour);
    }
    colours
}

/// Orders the distinct contents of replicas by their latest writes. Where that does not decide, as for counters and
/// sets, fewer values come first, and then lower ones.
fn oldest_first<'a>(
    contents: impl Iterator<Item = &'a [i64]>,
    newest_first: impl Iterator<Item = Operation>,
) -> Vec<&'a [i64]> {
    let (mut older, mut newer) = (Vec::<&[i64]>::new(), Vec::new());
    for held in contents.filter(|held| !held.is_empty()) {
        if let Err(index) = older.binary_search_by_key(&(held.len(), held), |other| (other.len(), other)) {
            older.insert(index, held);
        }
    }
    for operation in newest_first {
        // The one that remains is the oldest, however far back its write is.
        if older.len() < 2 || matches!(operation.function, Function::Add | Function::Remove) {
            break;
        }
        let Value::Number(written) = operation.value else { continue };
        while let Some(index) = older.iter().rposition(|held| held.contains(&written)) {
            newer.insert(0, older.remove(index));
        }
    }
    older.append(&mut newer);
    older
}

#[cfg(test)]
mod tests {
    use super::{HeldValues, NodeId, Operation, oldest_first};

    #[test]
    fn a_stale_replica_keeps_its_colour_while_another_receives_lower_and_higher_values() {
        let (fresh, stale) = (NodeId::server(0), NodeId::server(1));
        let colours = |value| {
            let newest_first = [Operation::read(0), Operation::write(0, value), Operation::write(0, 6)];
            HeldValues::coloured(&[(fresh, &[value]), (stale, &[6])], newest_first.into_iter(), &|_| None)
        };
        let before = colours(6).class(stale).expect("it holds a value");
        for value in (-3..6).chain(7..15) {
            assert_eq!(colours(value).class(stale), Some(before), "{value}");
            assert!(colours(value).class(fresh).is_some_and(|class| class != before), "{value}");
        }
    }

    #[test]
    fn a_replica_keeps_its_colour_when_another_gains_a_sibling() {
        let (changed, same) = (NodeId::server(0), NodeId::server(1));
        for writes in [[5, 101], [101, 5]] {
            let writes = writes.map(|value| Operation::write(0, value));
            let colours =
                |held| HeldValues::coloured(&[(changed, held), (same, &[5])], writes.into_iter(), &|_| None);
            let (before, after) = (colours(&[5]), colours(&[5, 101]));
            assert_eq!(after.class(same), before.class(same));
            assert_ne!(after.class(changed), before.class(changed));
        }
    }

    #[test]
    fn a_value_is_as_old_as_its_latest_write() {
        let writes = [2, 7, 9, 5, 2].map(|value| Operation::write(0, value));
        assert_eq!(oldest_first([9, 2, 5, 9].chunks(1), writes.into_iter()).concat(), [5, 9, 2]);
    }

    #[test]
    fn an_increment_is_no_write_of_its_amount() {
        assert_eq!(oldest_first([5, 1].chunks(1), [Operation::add(0, 1)].into_iter()).concat(), [1, 5]);
    }
}
