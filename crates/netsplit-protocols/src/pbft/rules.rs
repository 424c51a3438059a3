//! The observable rules of PBFT, each with the sentence shown when it is applied.

use crate::kit::tables::rules;

rules! {
    // Agreement on a sequence number.
    notable PRE_PREPARE ("§4.2"): "{node} assigns {node}'s request number {n} in view {n} and notifies the others.";
    routine PREPARE ("§4.2"): "{node} accepts {node}'s request as number {n} in view {n} and notifies the others.";
    notable REFUSE_SECOND ("§4.2"):
        "{node} rejects {node}'s request as number {n} in view {n}: it has already accepted a different one.";
    notable PREPARED [server, client, number, view] ("§4.2"):
        "{node} has prepared {node}'s request as number {n} in view {n}: a quorum has accepted it.";
    commit COMMIT [server, client, number, view] ("§4.2"):
        "{node} commits {node}'s request as number {n}: a quorum has prepared it in view {n}.";
    // Execution.
    routine PASS_ON ("§4.2"): "{node} forwards {node}'s request to {node}, the primary.";
    notable EXECUTE_WRITE ("§4.2"): "{node} executes number {n}: {key} is now {value}.";
    notable EXECUTE_READ ("§4.2"): "{node} executes number {n}: a read of {key} returns {value}.";
    notable EXECUTE_REFUSED ("§4.2"): "{node} executes number {n}: {key} is {value}, not the expected value.";
    routine EXECUTE_NULL ("§4.4"): "{node} executes number {n}, which is a no-op.";
    notable EXECUTE_REPEATED ("§4.2"):
        "{node} executes number {n}, finds that it has already executed this request from {node}, and does nothing.";
    // Checkpoints, and catching up.
    routine STABLE ("§4.3"): "{node} has a stable checkpoint after number {n}, and drops the messages before it.";
    notable SKIP ("§4.3"): "{node} adopts the state that a quorum had after number {n}, skipping {n|sequence number|sequence numbers}.";
    notable CATCH_UP: "{node} learns from {node} what it missed and advances from number {n} to number {n}.";
    // View changes.
    notable WAIT_TOO_LONG ("§4.4"): "{node} has waited {ns} for a request that has not been executed in view {n}.";
    notable ASK_FOR_VIEW ("§4.4"): "{node} asks for view {n}, in which {node} is the primary.";
    notable REFUSE_VIEW_CHANGE ("§4.4"):
        "{node} rejects {node}'s VIEW-CHANGE for view {n}: its claims are not signed by a quorum.";
    election BEGIN_VIEW [server, view, askers] ("§4.4"):
        "{node} is the primary of view {n}: {n} servers have asked for it.";
    notable ENTER_VIEW ("§4.4"): "{node} enters view {n}, in which {node} is the primary.";
    notable REFUSE_NEW_VIEW ("§4.4"):
        "{node} rejects {node}'s NEW-VIEW for view {n}: it does not follow from what a quorum reported.";
    // Lies.
    notable EQUIVOCATE [server, client, number, view]:
        "{node} lies: it tells only half of the servers that {node}'s request has number {n} in view {n}.";
    notable LIE_TO_CLIENT [server, client]: "{node} lies to {node}: it sends a wrong answer.";
    // Clients.
    notable CLIENT_READ ("§4.1"): "{node} asks {node} to read {key}.";
    notable CLIENT_WRITE ("§4.1"): "{node} asks {node} to set {key} to {value}.";
    notable CLIENT_CAS ("§4.1"): "{node} asks {node} to change {key} if it is {value}.";
    notable CLIENT_REPLY ("§4.1"): "{node} gets a reply from {node} and has {n} of {n} matching replies.";
    notable CLIENT_RETRY ("§4.1"): "{node} does not have enough matching replies yet and resends to every server.";
    client CLIENT_READ_DONE ("§4.1"): "{node} has enough matching replies: {key} is {value}.";
    client CLIENT_WRITE_DONE ("§4.1"): "{node} has enough matching replies: {key} is now {value}.";
    client CLIENT_REFUSED ("§4.1"): "{node} has enough matching replies: {key} did not have the expected value, so nothing changed.";
    client CLIENT_UNKNOWN ("§4.1"):
        "{node} times out: its request may have taken effect, or may still do so.";
    // Properties.
    violation EXECUTED_DIFFERENTLY [first, second, number] ("§4.5.1"):
        "{node} and {node}, both honest, have committed different requests as number {n}.";
    violation COMMITTED_LOST [server, number, view] ("§4.5.1"):
        "{node} accepts a request as number {n} in view {n} that differs from the committed one.";
    violation PREPARED_DIFFERENTLY [server, number, view] ("§4.2"):
        "{node} has prepared a request as number {n} in view {n} that differs from one an honest server prepared \
         earlier.";
    violation BELIEVED_A_LIE [client] ("§4.1"): "{node} accepts an answer that no honest server gave.";
    violation VIEW_FELL ("§4.4"): "{node} went back from view {n} to view {n}.";
    // Flaws.
    routine PREPARE_WITH_TOO_FEW ("§4.2"):
        "Because of its flaw, {node} takes {n} servers for a quorum. It should wait for more than two thirds of them.";
    routine ACCEPT_SECOND ("§4.2"):
        "Because of its flaw, {node} accepts a second request as number {n} in view {n}. It should reject it.";
    routine TRUST_VIEW_CHANGE ("§4.4"):
        "Because of its flaw, {node} believes {node}'s VIEW-CHANGE. It should reject claims that no quorum has signed.";
    routine TRUST_NEW_VIEW ("§4.4"):
        "Because of its flaw, {node} believes {node}'s NEW-VIEW. It should check it against what a quorum reported.";
    routine TRUST_FIRST_REPLY ("§4.1"):
        "Because of its flaw, {node} believes the first reply. It should wait for {n} matching ones.";
}
