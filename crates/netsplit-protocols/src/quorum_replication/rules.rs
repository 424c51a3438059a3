//! Every observable rule, with the message that describes it. Section numbers refer to DeCandia et al. 2007
//! unless stated otherwise.

use crate::kit::tables::rules;

rules! {
    routine START ("§4.1"): "{node} starts; keys on its disk: {n}, hints for others: {n}.";
    // Coordinators.
    notable COORDINATE_WRITE ("§4.5"): "{node} sends {key} to {n|server|servers}, and answers once {n|of them has|of them have} it.";
    notable COORDINATE_READ ("§4.5"):
        "{node} requests {key} from {n|server|servers}, and answers its client once {n|of them has|of them have} replied.";
    notable REFUSE ("§4.5"):
        "{node} refuses: of the servers for {key}, it believes {n} to be up, and needs {n}.";
    notable REFUSE_TOO_MANY ("§4.3"):
        "{node} rejects the request: the client wants {n} replicas to answer for {key}, which has only {n}.";
    routine ACK ("§4.5"): "{node} has {n} of {n} acknowledgements for {key}.";
    commit WRITE_DONE ("§4.5"): "{node} has its {n|acknowledgement|acknowledgements} for {key} and tells {node} that the write succeeded.";
    routine LATE_ACK ("§4.5"):
        "{node} learns from {node} that {key} is stored there too; the client already has its answer.";
    routine READ_REPLY ("§4.5"): "{node} has {n} of {n} replies for {key}.";
    notable READ_DONE [server, replies, key, value] ("§4.5"):
        "{node} has its {n|reply|replies} for {key} and picks the newest: {value}.";
    notable READ_DONE_SIBLINGS ("§4.4"):
        "{node} has its {n|reply|replies} for {key}, with {n} concurrent versions. It returns them all.";
    notable GIVE_UP_WRITE ("§4.5"):
        "{node} has only {n} of {n} acknowledgements for {key} and times out: the outcome of the write is unknown.";
    notable GIVE_UP_READ ("§4.5"): "{node} has only {n} of {n} replies for {key} and times out: the read fails.";
    notable READ_REPAIR ("§5"):
        "{node} sends the newest version of {key} to {node}, which replied with an older one.";
    // Failures.
    notable SUSPECT ("§4.8.3"): "{node} has waited {ns} for {node} and assumes that it is down.";
    notable HEAR_AGAIN ("§4.8.3"): "{node} hears from {node}, and knows that it is up again.";
    routine PROBE ("§4.8.3"): "{node} probes the servers that it believes are down; servers: {n}.";
    notable STAND_IN ("§4.6"): "{node} falls back to {node} as a stand-in for {node} for {key}.";
    // Replicas.
    notable STORE [server, key, sender, value] ("§4.5"): "{node} stores {key} as sent by {node}: {value}.";
    notable STORE_BESIDE ("§4.4"):
        "{node} stores {node}'s version alongside its own and now has {key} in {n} concurrent versions.";
    routine STORE_KNOWN ("§4.4"): "{node} keeps its version of {key}, which is at least as new as the one from {node}.";
    notable STORE_OLDER_CLOCK ("§4.4"):
        "{node} does not store {3 value}, a write through {2 node}: its timestamp is older than that of the stored value, {value}.";
    notable STORE_OVERWRITE ("§5"): "{node} overwrites {key} with {node}'s version without comparing them.";
    notable STORE_HINT [server, key, home] ("§4.6"): "{node} stores {key} for {node} until it can hand it over.";
    routine TELL ("§4.5"): "{node} sends {node} its versions of {key}.";
    // Hinted handoff and movement.
    notable HANDOFF ("§4.6"): "{node} tries to hand off its hints to {node}; keys: {n}.";
    commit HANDOFF_DONE ("§4.6"):
        "{node} learns that {node} has received its hints, and deletes them; keys: {n}.";
    notable MOVE ("§4.9"): "{node} sends {node} the keys that are moving there; keys: {n}.";
    notable MOVE_DONE ("§4.9"): "{node} learns that {node} has the moved keys, and drops them; keys: {n}.";
    notable TAKE_OVER ("§4.9"): "{node} accepts a handoff from {node}; keys: {n}.";
    // The ring.
    election JOIN ("§4.8.1"): "{node} joins the ring with {n|virtual node|virtual nodes}.";
    election LEAVE ("§4.8.1"): "{node} leaves the ring.";
    routine ORDER_IDLE ("§4.8.1"): "{node} ignores an order it has already carried out.";
    notable LEARN_RING ("§4.8.1"): "{node} learns from {node} that the ring has changed; members: {n}.";
    routine GOSSIP ("§4.8.1"): "{node} announces the ring membership; members: {n}.";
    // Anti-entropy.
    routine COMPARE ("§4.7"): "{node} compares the root of its Merkle tree with {node}'s.";
    routine TREES_EQUAL ("§4.7"): "{node} finds that its Merkle tree matches {node}'s.";
    notable TREES_DIFFER ("§4.7"):
        "{node} finds that {n} nodes at level {n} of its Merkle tree differ from {node}'s, and moves down the tree.";
    notable EXCHANGE ("§4.7"): "{node} sends {node} its data for the ranges that differ; ranges: {n}, keys: {n}.";
    // Clients.
    notable CLIENT_READ ("§4.1"): "{node} asks {node} to read {key}.";
    notable CLIENT_WRITE ("§4.1"): "{node} asks {node} to set {key} to {value}.";
    notable CLIENT_RESOLVE ("§4.4"):
        "{node} asks {node} to set {key} to {value}, replacing all the versions that it has read.";
    notable CLIENT_OTHER ("§4.1"): "{node} requests an operation on {key} that this store does not support.";
    client CLIENT_READ_DONE ("§4.1"): "{node} receives {node}'s answer: {key} is {value}.";
    client CLIENT_READ_SIBLINGS ("§4.4"): "{node} gets {node}'s answer: {key} has {n} concurrent versions.";
    client CLIENT_WRITE_DONE ("§4.1"): "{node} learns from {node} that {key} was set to {value}.";
    client CLIENT_FAILED ("§4.1"): "{node} learns from {node} that its request for {key} had no effect.";
    client CLIENT_UNSURE ("§4.1"):
        "{node} learns from {node} that the outcome is unknown: {key} may have been written, or may be written later.";
    client CLIENT_UNKNOWN ("§4.1"): "{node} times out: its request may have taken effect, or may still do so.";
    // Properties.
    violation VERSION_LOST [server, key, value] ("§4.4"):
        "{node} has lost a version of {key}, {value}, though it has none that descends from it.";
    violation SIBLING_FOLLOWS ("§4.4"):
        "{node} stores two versions of {key} as siblings, but one descends from the other.";
    violation ACKNOWLEDGED_MISSING ("§4.5"):
        "{node} reports that {key} is written, but only {n|disk has|disks have} it, not {n}.";
    violation SAME_NAME [first, second, key] ("§4.4"):
        "{node} and {node} have two values of {key} under the same name.";
    violation HINT_LOST [server, key, home] ("§4.6"):
        "{node} has lost {key}, which it held for {node}, although that server has not stored it yet.";
    violation RESURRECTED [server, key, value]:
        "At {node}, the deleted {key} is {value} again: a replica missed the delete, and the tombstone is gone.";
    violation READ_WENT_BACK [server, key, value, newer]:
        "{node} answers a quorum read of {key} with {value}, although an earlier one returned the newer {value}.";
    // Levels.
    notable WRITE_AT_LEVEL: "{node} sends {key} to all replicas that seem up; at level {text}, it waits for {n}.";
    notable READ_AT_LEVEL: "{node} reads {key} at level {text}, and asks only the nearest replicas: {n}.";
    notable UNAVAILABLE: "{node} refuses at once: level {text} is unavailable. Replicas needed: {n}; believed up: {n}.";
    notable NOT_ON_RING: "{node} refuses the request: it is not on the ring.";
    notable SPECULATE: "{node} is still waiting, and also asks {node} for {key}.";
    notable BLOCKING_REPAIR: "{node} finds that {node} has an old version of {key}, and repairs it before it answers.";
    client CLIENT_READ_TIMEOUT: "{node} learns from {node} that its read of {key} has timed out.";
    // Deletes, hints and repair.
    notable CLIENT_DELETE: "{node} asks {node} to delete {key}.";
    client CLIENT_DELETE_DONE: "{node} learns from {node} that {key} is deleted.";
    notable STORE_TOMBSTONE [server, key, sender]: "{node} stores a tombstone for {key}, as sent by {node}.";
    notable PURGE [server, key]: "{node} drops its tombstone for {key}: the grace period is over.";
    notable HINT_WINDOW_OVER: "{node} stores no hint: {node} has been down for longer than the hint window.";
    notable HINT_EXPIRED: "{node} drops its hint of {key} for {node}: it is older than the grace period.";
    notable HINT_ORPHANED: "{node} drops its hint of {key} for {node}, which has been removed.";
    notable START_REPAIR: "{node} starts a repair: it compares its data with all other members.";
    // Gradual ring changes and removal.
    election START_JOIN: "{node} starts to join: it takes writes, but serves no reads until it has the old data.";
    election START_LEAVE: "{node} starts to leave: it serves reads until the new homes of its keys have them.";
    election REMOVE: "{node} removes {node} from the ring; the remaining replicas copy its keys.";
    notable SWITCH_READS: "{node} finds that all keys are copied for the change of {node}: reads now use the new ring.";
    notable SETTLE_RING: "{node} completes the change of {node}: former homes get no more writes.";
    notable CLEAN_UP: "{node} drops the keys for which it is no longer a home; keys: {n}.";
    refusal REFUSE_ORDER_CHANGING: "The ring is still changing.";
    refusal REFUSE_ORDER_TOO_FEW: "Fewer members than replicas would remain.";
    refusal REFUSE_ORDER_RUNNING: "{node} is running and can leave by itself.";
    refusal REFUSE_ORDER_NOT_MEMBER: "{node} is not a member.";
    refusal REFUSE_ORDER_CLEAN: "{node} holds only its own keys.";
    // Drivers.
    routine CLIENT_SKIP: "{node} has no connection to {node}, and turns to the next server.";
    client CLIENT_NO_COORDINATOR: "{node} has no connection to {node} or any other server of its region, so its request fails.";
    notable CLIENT_TRIES_NEXT: "{node} is told by {node} that too few replicas are up, and tries the next server.";
    routine RELAY: "{node} passes the write of {key} on to {node}, in its own region.";
    // Timers.
    routine NOTHING_OVERDUE: "{node} checks its requests, and none is overdue.";
    // Flaws.
    routine REPAIR_BLINDLY ("§5"):
        "Because of its flaw, {node} takes the repair from {node} unseen. It should compare the versions, and keep the newer.";
    routine DROP_HINTS ("§4.6"):
        "Because of its flaw, {node} drops its hints when it restarts. It should keep them on its disk.";
    routine REUSE_NAMES ("§4.4"):
        "Because of its flaw, {node} numbers its writes from 1 again. It should never use a number twice.";
    routine ACKNOWLEDGE_EARLY ("§4.5"):
        "Because of its flaw, {node} acknowledges the write to {node} before its disk has it. It should wait for the sync.";
    notable GIVE_UP_UNSYNCED ("§4.5"):
        "{node} has enough acknowledgements for {key}, but times out before its own disk has recorded the request.";
    notable REPAIR_OWN_COPY ("§5"): "{node} repairs its own copy of {key}, which is older than another reply.";
}
