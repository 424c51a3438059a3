//! Every observable rule, with the message that describes it. Section numbers refer to DeCandia et al. 2007
//! unless stated otherwise.

use crate::kit::tables::rules;

rules! {
    routine START ("§4.1"): "{node} starts; keys on its disk: {n}, hints for others: {n}.";
    // Coordinators.
    notable COORDINATE_WRITE ("§4.5"): "{node} sends {key} to {n} servers, and answers once {n} of them have it.";
    notable COORDINATE_READ ("§4.5"):
        "{node} requests {key} from {n} servers, and answers its client once {n} of them have replied.";
    notable REFUSE ("§4.5"):
        "{node} refuses: of the servers that could hold {key} it believes {n} to be up, and it needs {n}. Nothing was stored.";
    notable REFUSE_TOO_MANY ("§4.3"):
        "{node} refuses: the client wants {n} replicas to answer about {key}, which has only {n}.";
    routine ACK ("§4.5"): "{node} has {n} of {n} acknowledgements for {key}.";
    commit WRITE_DONE ("§4.5"): "{node} has its {n} acknowledgements for {key} and tells {node} that it is written.";
    routine LATE_ACK ("§4.5"):
        "{node} learns from {node} that {key} is stored there too; the client already has its answer.";
    routine READ_REPLY ("§4.5"): "{node} has {n} of {n} answers about {key}.";
    notable READ_DONE ("§4.5"): "{node} has its {n} answers about {key} and takes the newest: {value}.";
    notable READ_DONE_SIBLINGS ("§4.4"):
        "{node} has its {n} answers about {key}: {n} versions, none of which follows another. It returns them all.";
    notable GIVE_UP_WRITE ("§4.5"):
        "{node} has only {n} of {n} acknowledgements for {key} and gives up: whether it is written, it does not know.";
    notable GIVE_UP_READ ("§4.5"): "{node} has only {n} of {n} answers about {key} and gives up: it cannot read.";
    notable READ_REPAIR ("§5"):
        "{node} sends the newest version of {key} to {node}, which has answered with an older one.";
    // Failures.
    notable SUSPECT ("§4.8.3"): "{node} has waited {ns} for {node} and assumes that it is down.";
    notable HEAR_AGAIN ("§4.8.3"): "{node} hears from {node}, and knows that it is up again.";
    routine PROBE ("§4.8.3"): "{node} checks whether the servers that it believes to be down are back: {n}.";
    notable STAND_IN ("§4.6"): "{node} turns to {node}, which stands in for {node} with {key}.";
    // Replicas.
    notable STORE ("§4.5"): "{node} stores {key} as {node} has sent it: {value}.";
    notable STORE_BESIDE ("§4.4"):
        "{node} stores what {node} sends beside what it has of {key}: {n} versions, none of which follows another.";
    routine STORE_KNOWN ("§4.4"): "{node} has {key} at least as new as the version {node} sends, and keeps it.";
    notable STORE_OLDER_CLOCK ("§4.4"):
        "{node} drops what {node} sends, {value}: its timestamp is older than that of the stored value, {value}.";
    notable STORE_OVERWRITE ("§5"): "{node} overwrites {key} with what {node} sends, without comparing.";
    notable STORE_HINT ("§4.6"): "{node} keeps {key} for {node}, until that server is back.";
    routine TELL ("§4.5"): "{node} tells {node} what it has of {key}.";
    // Hinted handoff and movement.
    notable HANDOFF ("§4.6"): "{node} tries to hand over to {node} what it kept for it; keys: {n}.";
    commit HANDOFF_DONE ("§4.6"):
        "{node} knows that the hints for {node} have arrived there, and deletes them; keys: {n}.";
    notable MOVE ("§4.9"): "{node} sends {node} the keys that it has to store from now on: {n}.";
    notable MOVE_DONE ("§4.9"): "{node} knows that {node} has them, and forgets keys that left it: {n}.";
    notable TAKE_OVER ("§4.9"): "{node} takes what {node} hands over; keys: {n}.";
    // The ring.
    election JOIN ("§4.8.1"): "{node} joins the ring with {n} virtual nodes.";
    election LEAVE ("§4.8.1"): "{node} leaves the ring.";
    routine ORDER_IDLE ("§4.8.1"): "{node} is told to do what it has done already.";
    notable LEARN_RING ("§4.8.1"): "{node} learns from {node} that the ring has other members now: {n}.";
    routine GOSSIP ("§4.8.1"): "{node} tells others who is on the ring: {n}.";
    // Anti-entropy.
    routine COMPARE ("§4.7"): "{node} compares the root of its Merkle tree with {node}.";
    routine TREES_EQUAL ("§4.7"): "{node} finds its Merkle tree equal to that of {node}.";
    notable TREES_DIFFER ("§4.7"):
        "{node} finds that {n} nodes at level {n} of its Merkle tree differ from those of {node}, and descends.";
    notable EXCHANGE ("§4.7"): "{node} sends {node} what it has in the ranges that differ; ranges: {n}, keys: {n}.";
    // Clients.
    notable CLIENT_READ ("§4.1"): "{node} asks {node} to read {key}.";
    notable CLIENT_WRITE ("§4.1"): "{node} asks {node} to set {key} to {value}.";
    notable CLIENT_RESOLVE ("§4.4"):
        "{node} asks {node} to set {key} to {value}, in place of all the versions that it has read.";
    notable CLIENT_OTHER ("§4.1"): "{node} asks for a change of {key} that this store does not know.";
    client CLIENT_READ_DONE ("§4.1"): "{node} gets {node}'s answer: {key} is {value}.";
    client CLIENT_READ_SIBLINGS ("§4.4"): "{node} gets {node}'s answer: {key} has {n} versions side by side.";
    client CLIENT_WRITE_DONE ("§4.1"): "{node} is told by {node} that {key} is written: {value}.";
    client CLIENT_FAILED ("§4.1"): "{node} is told by {node} that nothing was done about {key}.";
    client CLIENT_UNSURE ("§4.1"):
        "{node} is told by {node} that the outcome is unknown: {key} may have been written, or may still be.";
    client CLIENT_UNKNOWN ("§4.1"): "{node} gives up waiting: its request may have taken effect, or may still do so.";
    // Properties.
    violation VERSION_LOST ("§4.4"): "{node} has lost a version of {key}, {value}, though it has none that follows it.";
    violation SIBLING_FOLLOWS ("§4.4"):
        "{node} keeps two versions of {key} side by side of which one follows the other.";
    violation ACKNOWLEDGED_MISSING ("§4.5"):
        "{node} reports that {key} is written, but only {n} disks have it, not {n}.";
    violation SAME_NAME ("§4.4"): "{node} and {node} have two values of {key} under the same name.";
    violation HINT_LOST ("§4.6"):
        "{node} has forgotten {key}, which it kept for {node}, although that server has not stored it yet.";
}
