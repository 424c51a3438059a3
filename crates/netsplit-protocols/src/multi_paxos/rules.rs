//! The observable rules of Multi-Paxos, each with the sentence shown when it is applied.

use crate::kit::client::rules_with_clients;

rules_with_clients! {
    // Phase 1.
    notable PREPARE [server, round] ("§2.2, phase 1"):
        "{node} has not heard from a leader and asks all others to promise its ballot {n}.";
    notable PROMISE [server, proposer, round] ("§2.2, phase 1"):
        "{node} promises {node} to accept nothing below its ballot {n}.";
    notable REFUSE_PREPARE ("§2.2, phase 1"):
        "{node} refuses to give {node} a promise: it has promised {node} a higher ballot (round {n}).";
    notable TOLD_CHOSEN ("§2.3"): "{node} was missing {n|chosen entry|chosen entries} and catches up from {node}.";
    election LEAD ("§2.4"): "{node} has {n} of {n} promises and becomes leader with ballot {n}.";
    notable TAKE_OVER ("§2.2, phase 2"):
        "{node} re-proposes the value accepted for entry {n} in round {n}: it may already be chosen.";
    notable FILL_HOLE ("§3"): "{node} proposes a no-op for entry {n}: no promise reports a value for it.";
    // Phase 2.
    notable PROPOSE [server, client, index] ("§3"): "{node} proposes {node}'s request for entry {n}.";
    routine ACCEPT [server, leader, index] ("§2.2, phase 2"): "{node} accepts {node}'s proposal for entry {n}.";
    notable REFUSE_ACCEPT ("§2.2, phase 2"):
        "{node} refuses {node}'s proposal: it has promised {node} a higher ballot (round {n}).";
    routine PROPOSE_AGAIN ("§2.5"): "{node} resends its proposal for entry {n} to {n|server that has|servers that have} not answered.";
    commit CHOSEN [server, index, acceptors] ("§2.3"):
        "{node}: entry {n} is chosen, since {n} servers have accepted it.";
    notable STEP_DOWN ("§2.4"): "{node} learns of a higher ballot (round {n}) and steps down.";
    // Learning.
    routine LEARN ("§2.3"): "{node} knows that entry {n} is chosen.";
    routine ASK ("§2.3"): "{node} asks {node} for the chosen entries starting at {n}.";
    // Properties.
    violation CHOSEN_TWICE [index, server] ("§2.1"):
        "Two different values are chosen for entry {n}: {node} has accepted the second one.";
    violation LEARNED_UNCHOSEN [server, index] ("§2.1"):
        "{node} learned a value for entry {n} that has not been chosen.";
    violation BROKE_PROMISE [server, index, round] ("§2.2, phase 2"):
        "{node} accepted entry {n} in round {n}, though it had promised a higher ballot.";
    violation FORGOT_PROMISE [server, round] ("§2.5"): "{node} has forgotten its promise for round {n}.";
    violation TWO_PROPOSALS [server, index, round] ("§2.2"):
        "{node} proposed two different values for entry {n} in round {n}.";
    // Flaws.
    notable DISCARD_REPORTED ("§2.2, phase 2"):
        "Because of its flaw, {node} proposes a no-op for entry {n}, though a promise reports a value for it.";
    routine PREFER_LOWER ("§2.2, phase 2"):
        "Because of its flaw, {node} adopts the proposal with the lowest ballot for entry {n}. It should adopt the one with the highest.";
    routine IGNORE_PROMISE ("§2.2, phase 2"):
        "Because of its flaw, {node} accepts {node}'s proposal, though it has promised a higher ballot. It should refuse.";
    routine FORGET_PROMISE ("§2.5"):
        "Because of its flaw, {node} forgets its promise for round {n} when it restarts. It should keep the promise on its disk.";
    routine LEAD_WITH_TOO_FEW ("§2.2, phase 1"):
        "Because of its flaw, {node} leads with too few promises. It should wait for one more, to hear of every chosen value.";
}
