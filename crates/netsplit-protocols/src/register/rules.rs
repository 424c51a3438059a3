//! Every observable rule of the register, with the message that describes it.

use crate::kit::tables::rules;

/// Lynch and Shvartsman 1997, which states the algorithm.
const ABD: &str = "Lynch and Shvartsman 1997, §3";
/// Shapiro et al. 2011, which defines the convergent data types.
const CRDT: &str = "Shapiro and others 2011, §3";
/// DeCandia et al. 2007, which describes version reconciliation.
const DYNAMO: &str = "Dynamo, §4.4";

rules! {
    routine START: "{node} starts with {n} keys on its disk.";
    // Coordinators.
    notable QUERY (ABD): "{node} asks all replicas what they have under {key}, for {node}; it needs {n}.";
    routine QUERY_ANSWERED (ABD): "{node} is told {value} by {node} under tag number {n}.";
    routine QUERY_ANSWERED_PLAIN: "{node} is told by {node} what it has under {key}.";
    notable CHOOSE_TAG (ABD): "{node} knows what {n} replicas have and gives {node}'s write the number {n}.";
    notable WRITE_BACK (ABD):
        "{node} has read {value} under number {n} and has a majority store it, before it answers {node}.";
    notable ANSWER_WITHOUT_WRITE_BACK: "{node} answers {node} with {value}, without having a majority store it first.";
    routine STORE (ABD): "{node} stores {value} under {key} with the number {n}.";
    routine STORE_KNOWN (ABD): "{node} has {key} under the same number or a higher one already.";
    routine STORED_BY (ABD): "{node} learns that {node} has stored it: {n} of {n}.";
    commit ON_ENOUGH (ABD): "{node} has {n} replicas of {n} that store {node}'s update.";
    commit WRITE_BACK_DONE (ABD): "{node} has {n} replicas of {n} that store what {node} reads.";
    routine ASK_AGAIN: "{node} asks the silent replicas again about {node}'s request.";
    fault REFUSE_TOO_FEW:
        "{node} has heard from only {n} replicas, needs {n}, and refuses the request of {node}: nothing was stored.";
    fault CANNOT_TELL:
        "{node} knows of only {n} replicas that store the value, needs {n}, and tells {node} that the outcome is unknown.";
    fault CALL_IT_FAILED:
        "{node} knows of only {n} replicas that store the value, needs {n}, and tells {node} that the request failed.";
    notable REFUSE_UNSUPPORTED: "{node} refuses the request of {node}: {key} does not support this operation.";
    notable REFUSE_CAS ("Herlihy 1991"):
        "{node} refuses {node}: a compare-and-set on {key} needs consensus, which no register can give.";
    routine KNOWN_REQUEST: "{node} has taken this request of {node} before and does nothing.";
    // Available replicas.
    notable ANSWER_LOCALLY: "{node} answers {node} from its own store: {key} is {value}.";
    notable ANSWER_LOCALLY_COUNT: "{node} answers {node} from its own store: the count of {key} is {int}.";
    notable ANSWER_LOCALLY_MANY (DYNAMO): "{node} answers {node} from its own store: {key} has {n} values.";
    notable TAKE_LOCALLY: "{node} takes {node}'s update of {key}: {value}. The others hear of it later.";
    notable TAKE_ADD (CRDT): "{node} adds {int} to {key} for {node}. The others hear of it later.";
    notable TAKE_REMOVE (CRDT): "{node} removes {int} from {key} for {node}. The others hear of it later.";
    notable DROP_OLDER_OWN:
        "{node} takes {node}'s write of {value} and drops it at once: by its clock {key} was written later.";
    routine TAKE_OVER: "{node} takes over from {node}: {key} is {value}.";
    routine JOIN_COUNTER (CRDT): "{node} merges in what {node} has under {key}: the count is {int}.";
    routine JOIN_SET (CRDT): "{node} merges in what {node} has under {key}: {n} elements.";
    notable LAST_WRITER_WINS:
        "{node} compares its own value with the one that {node} has under {key}, and keeps the one with the later timestamp: {value} is dropped.";
    notable KEEP_SIBLINGS (DYNAMO):
        "{node} keeps {n} values of {key}: each was written without knowledge of the others.";
    routine NO_NEWS: "{node} learns nothing new from {node} about {key}.";
    routine COMPARE: "{node} compares its store with {node}'s.";
    routine SAME_STORE: "{node} has the same store as {node}.";
    notable DIFFERING_STORE: "{node} and {node} have different stores and exchange them.";
    // Primary and backups.
    notable FORWARD: "{node} is not the primary and forwards {node}'s request to {node}.";
    routine NOT_PRIMARY: "{node} is not the primary: it drops what {node} forwarded for {node}.";
    routine QUEUE: "{node} lets {node}'s request wait: {n} are before it.";
    notable PRIMARY_WRITE: "{node} numbers {node}'s write of {value} {n} and waits for every backup.";
    notable PRIMARY_READ: "{node} decides alone, and answers {node}: {key} is {value}.";
    notable PRIMARY_REFUSES: "{node} refuses {node}: {key} is {value}, not what was expected.";
    commit ALL_STORED: "{node} knows that {n} of {n} servers store {node}'s write.";
    fault BLOCKED:
        "{node} still has no answer from {n} backups, cannot go on without them, and tells {node} that the outcome is unknown.";
    fault DROP_BACKUP: "{node} hears nothing from {node}, assumes that it has crashed, and goes on without it.";
    routine HEARTBEAT: "{node} tells all others that it is primary of view {n}.";
    routine HEAR_PRIMARY: "{node} hears from {node}, the primary of view {n}, and remains a backup.";
    election TAKE_OVER_OFFICE:
        "{node} has not heard from {node} for {ns}, assumes that it has crashed, and becomes primary of view {n}.";
    election STEP_DOWN: "{node} hears of view {n} and is no longer primary; {n} requests stay without an answer.";
    notable ENTER_VIEW: "{node} hears from {node} of view {n} and waits to be brought up to date.";
    routine REFUSE_OLD_VIEW: "{node} tells {node} that view {n} is over: it is view {n}.";
    notable TRANSFER: "{node} brings {node} up to date, with all {n} keys of view {n}.";
    notable ADOPT_STORE: "{node} replaces its own store with that of {node}: {n} keys.";
    notable BACKUP_BACK: "{node} counts {node} among its backups again.";
    notable TELL_BEHIND: "{node} was down or dropped, may have missed writes, and asks to be brought up to date.";
    routine HEAR_BEHIND: "{node} hears that {node} may have missed writes, too.";
    // Clients.
    notable CLIENT_READ: "{node} asks {node} to read {key}.";
    notable CLIENT_WRITE: "{node} asks {node} to set {key} to {value}.";
    notable CLIENT_CAS: "{node} asks {node} to change {key} if it is {value}.";
    notable CLIENT_ADD: "{node} asks {node} to add {int} to {key}.";
    notable CLIENT_REMOVE: "{node} asks {node} to remove {int} from {key}.";
    client CLIENT_READ_DONE: "{node} gets {node}'s answer: {key} is {value}.";
    client CLIENT_READ_COUNT: "{node} gets {node}'s answer: the count of {key} is {int}.";
    client CLIENT_READ_MANY: "{node} gets {node}'s answer: {key} has {n} values.";
    client CLIENT_WRITE_DONE: "{node} is told by {node} that {key} is {value} now.";
    client CLIENT_UPDATE_DONE: "{node} is told by {node} that its update of {key} is accepted.";
    client CLIENT_REFUSED: "{node} is refused by {node}: nothing happened to {key}.";
    client CLIENT_TOLD_FAILED: "{node} is told by {node} that its write of {key} failed, which may not be true.";
    client CLIENT_TOLD_UNKNOWN:
        "{node} is told by {node} that the outcome is unknown: the request may have taken effect, or may still do so.";
    client CLIENT_UNKNOWN: "{node} gives up waiting: its request may have taken effect, or may still do so.";
    // Properties.
    violation NOT_ON_MAJORITY (ABD):
        "{node} was answered with number {n} of {key}, and only {n} disks hold that or a higher one.";
    violation TWO_VALUES (ABD): "{node} and {node} hold different values of {key} under the same number {n}.";
    violation FAILED_BUT_STORED: "{node} was told that its write of {key} failed, and {node} has stored it.";
    violation TWO_PRIMARIES: "{node} and {node} both act as primary: split brain.";
    violation REPLICA_SHRANK: "{node} replaced what it had under {key} by something older.";
    violation INVENTED: "{node} knows of updates of {key} through {node} that {node} never made.";
    violation ACKNOWLEDGED_IS_GONE: "{node} acts as primary, but lacks an update that was acknowledged to {node}.";
}
