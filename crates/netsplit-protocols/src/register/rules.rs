//! Every observable rule of the register, with the message that describes it.

use crate::kit::tables::rules;

/// Lynch and Shvartsman 1997, which states the algorithm.
const ABD: &str = "Lynch and Shvartsman 1997, §3";
/// Shapiro et al. 2011, which defines the convergent data types.
const CRDT: &str = "Shapiro et al. 2011, §3";
/// DeCandia et al. 2007, which describes version reconciliation.
const DYNAMO: &str = "Dynamo, §4.4";

rules! {
    routine START: "{node} starts with {n|key|keys} on its disk.";
    // Coordinators.
    notable QUERY (ABD): "{node} queries all replicas for {key} on behalf of {node}; it needs {n}.";
    routine QUERY_ANSWERED (ABD): "{node} receives {value} from {node} with tag number {n}.";
    routine QUERY_ANSWERED_PLAIN: "{node} receives {node}'s state for {key}.";
    notable CHOOSE_TAG [server, replies, client, tag] (ABD):
        "{node} has replies from {n|replica|replicas} and assigns {node}'s write the number {n}.";
    notable WRITE_BACK (ABD):
        "{node} has read {value} with tag number {n} and writes it back to a majority before answering {node}.";
    notable ANSWER_WITHOUT_WRITE_BACK: "{node} answers {node} with {value} without first writing it back to a majority.";
    routine STORE [server, value, key, tag] (ABD): "{node} stores {value} under {key} with tag number {n}.";
    routine STORE_KNOWN (ABD): "{node} already has {key} with the same or a higher tag number.";
    routine STORED_BY (ABD): "{node} learns that {node} has stored it: {n} of {n}.";
    commit ON_ENOUGH (ABD): "{node} sees {n|replica|replicas} ({n} needed) storing {node}'s update.";
    commit WRITE_BACK_DONE (ABD): "{node} sees {n|replica|replicas} ({n} needed) storing the value {node} reads.";
    routine ASK_AGAIN: "{node} asks the silent replicas again about {node}'s request.";
    fault REFUSE_TOO_FEW:
        "{node} has heard from only {n} of the replicas, needs {n}, and refuses {node}'s request.";
    fault CANNOT_TELL:
        "{node} has acknowledgements from only {n} of the replicas, needs {n}, and tells {node} that the outcome is unknown.";
    fault CALL_IT_FAILED:
        "{node} has acknowledgements from only {n} of the replicas, needs {n}, and tells {node} that the request failed.";
    notable REFUSE_UNSUPPORTED: "{node} refuses {node}'s request: the data type of {key} has no such operation.";
    notable REFUSE_CAS ("Herlihy 1991"):
        "{node} refuses {node}'s request: a compare-and-set on {key} needs consensus, which no register can provide.";
    routine KNOWN_REQUEST: "{node} has already accepted this request from {node} and ignores it.";
    // Available replicas.
    notable ANSWER_LOCALLY: "{node} answers {node} from its own store: {key} is {value}.";
    notable ANSWER_LOCALLY_COUNT: "{node} answers {node} from its own store: the count of {key} is {int}.";
    notable ANSWER_LOCALLY_MANY (DYNAMO): "{node} answers {node} from its own store: {key} has {n} values.";
    notable TAKE_LOCALLY: "{node} accepts {node}'s update of {key}: {value}. The others learn of it later.";
    notable TAKE_ADD [server, amount, key, client] (CRDT):
        "{node} adds {int} to {key} for {node}. The others learn of it later.";
    notable TAKE_REMOVE (CRDT): "{node} removes {int} from {key} for {node}. The others learn of it later.";
    notable DROP_OLDER_OWN:
        "{node} accepts {node}'s write of {value} but drops it immediately: by its clock, {key} already has a \
         later write.";
    routine TAKE_OVER: "{node} adopts {node}'s value: {key} is {value}.";
    routine JOIN_COUNTER (CRDT): "{node} merges in {node}'s state for {key}: the count is {int}.";
    routine JOIN_SET (CRDT): "{node} merges in {node}'s state for {key}: {n|element|elements}.";
    notable LAST_WRITER_WINS:
        "{node} compares its own value with {node}'s for {key} and keeps the one with the later timestamp: \
         {value} is dropped.";
    notable KEEP_SIBLINGS (DYNAMO):
        "{node} keeps {n} values of {key}: each was written without knowledge of the others.";
    routine NO_NEWS: "{node} learns nothing new from {node} about {key}.";
    routine COMPARE: "{node} compares its store with {node}'s.";
    routine SAME_STORE: "{node} has the same store as {node}.";
    notable DIFFERING_STORE: "{node} and {node} have different stores and exchange them.";
    // Primary and backups.
    notable FORWARD: "{node} is not the primary and forwards {node}'s request to {node}.";
    routine NOT_PRIMARY: "{node} is not the primary: it drops what {node} forwarded for {node}.";
    routine QUEUE: "{node} queues {node}'s request, with {n} ahead of it.";
    notable PRIMARY_WRITE: "{node} gives {node}'s write of {value} the number {n} and waits for all backups.";
    notable PRIMARY_READ: "{node} decides on its own and answers {node}: {key} is {value}.";
    notable PRIMARY_REFUSES: "{node} refuses {node}'s request: {key} is {value}, not the expected value.";
    commit ALL_STORED: "{node} knows that {n} of {n} servers have stored {node}'s write.";
    fault BLOCKED:
        "{node} still has no reply from {n|backup|backups}, cannot continue without them, and tells {node} that the \
         outcome is unknown.";
    fault DROP_BACKUP [server, backup]:
        "{node} hears nothing from {node}, assumes that it has crashed, and continues without it.";
    routine HEARTBEAT: "{node} announces to all others that it is primary of view {n}.";
    routine HEAR_PRIMARY: "{node} hears from {node}, the primary of view {n}, and remains a backup.";
    election TAKE_OVER_OFFICE [server, primary, silence, view]:
        "{node} has not heard from {node} for {ns}, assumes that it has crashed, and becomes primary of view {n}.";
    election STEP_DOWN: "{node} learns of view {n} and is no longer primary; {n} requests remain unanswered.";
    notable ENTER_VIEW: "{node} learns from {node} about view {n} and waits to be brought up to date.";
    routine REFUSE_OLD_VIEW: "{node} tells {node} that view {n} is over: the current view is {n}.";
    notable TRANSFER: "{node} brings {node} up to date, with all {n} keys of view {n}.";
    notable ADOPT_STORE: "{node} replaces its own store with {node}'s: {n|key|keys}.";
    notable BACKUP_BACK: "{node} counts {node} among its backups again.";
    notable TELL_BEHIND: "{node} was down or dropped, may have missed writes, and asks to be brought up to date.";
    routine HEAR_BEHIND: "{node} learns that {node} may also have missed writes.";
    // Clients.
    notable CLIENT_READ: "{node} asks {node} to read {key}.";
    notable CLIENT_WRITE: "{node} asks {node} to set {key} to {value}.";
    notable CLIENT_CAS: "{node} asks {node} to change {key} if it is {value}.";
    notable CLIENT_ADD: "{node} asks {node} to add {int} to {key}.";
    notable CLIENT_REMOVE: "{node} asks {node} to remove {int} from {key}.";
    client CLIENT_READ_DONE: "{node} receives {node}'s answer: {key} is {value}.";
    client CLIENT_READ_COUNT: "{node} gets {node}'s answer: the count of {key} is {int}.";
    client CLIENT_READ_MANY: "{node} gets {node}'s answer: {key} has {n} values.";
    client CLIENT_WRITE_DONE [client, server, key, value]: "{node} learns from {node} that {key} is now {value}.";
    client CLIENT_UPDATE_DONE: "{node} learns from {node} that its update of {key} was accepted.";
    client CLIENT_REFUSED: "{node}'s request is refused by {node}: {key} is unchanged.";
    client CLIENT_TOLD_FAILED: "{node} is told by {node} that its write of {key} failed, which may not be true.";
    client CLIENT_TOLD_UNKNOWN:
        "{node} is told by {node} that the outcome is unknown: the request may have taken effect, or may still do so.";
    client CLIENT_UNKNOWN: "{node} times out: its request may have taken effect, or may still do so.";
    // Properties.
    violation NOT_ON_MAJORITY (ABD):
        "{node} was answered with tag number {n} for {key}, but only {n|disk holds|disks hold} that tag or a higher one.";
    violation TWO_VALUES [first, second, key, tag] (ABD):
        "{node} and {node} hold different values of {key} with the same tag number {n}.";
    violation FAILED_BUT_STORED [client, key, server]:
        "{node} was told that its write of {key} failed, but {node} has stored it.";
    violation TWO_PRIMARIES [first, second]: "{node} and {node} both act as primary: split brain.";
    violation REPLICA_SHRANK: "{node} has lost its newest value of {key}.";
    violation INVENTED [server, key, author, denier]:
        "{node} knows of updates to {key} from {node} that {node} never made.";
    violation ACKNOWLEDGED_IS_GONE [server, client]:
        "{node} acts as primary, but lacks an update that was acknowledged to {node}.";
    // Flaws.
    routine SKIP_WRITE_BACK:
        "Because of its flaw, {node} skips the write-back. It should first store what it has read on a majority.";
    routine OMIT_WRITER:
        "Because of its flaw, {node} tags {node}'s write with the bare number {n}. It should add the writer, to tell equal numbers apart.";
    routine REPORT_FAILURE:
        "Because of its flaw, {node} reports the write as failed. It should say that the outcome is unknown.";
    routine ADD_COUNTS:
        "Because of its flaw, {node} adds {node}'s counts to its own. It should take the maximum of each.";
}
