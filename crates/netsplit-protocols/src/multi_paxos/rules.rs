//! The observable rules of Multi-Paxos, each with the sentence shown when it is applied.

use crate::kit::client::rules_with_clients;

rules_with_clients! {
    // Phase 1.
    notable PREPARE ("§2.2, phase 1"): "{node} hears from no leader and asks all others to promise its ballot {n}.";
    notable PROMISE ("§2.2, phase 1"): "{node} promises {node} to accept nothing below its ballot {n}.";
    notable REFUSE_PREPARE ("§2.2, phase 1"):
        "{node} refuses {node} its promise: it has promised {node} a higher ballot, of round {n}.";
    notable TOLD_CHOSEN ("§2.3"): "{node} lacked {n} chosen entries and learns them from {node}.";
    election LEAD ("§2.4"): "{node} has {n} of {n} promises and leads, with ballot {n}.";
    notable TAKE_OVER ("§2.2, phase 2"):
        "{node} proposes again what was accepted for entry {n} in round {n}: it may be chosen already.";
    notable FILL_HOLE ("§3"): "{node} proposes nothing for entry {n}: no promise tells of a value there.";
    // Phase 2.
    notable PROPOSE ("§3"): "{node} proposes the request of {node} for entry {n}.";
    routine ACCEPT ("§2.2, phase 2"): "{node} accepts what {node} proposes for entry {n}.";
    notable REFUSE_ACCEPT ("§2.2, phase 2"):
        "{node} refuses what {node} proposes for entry {n}: it has promised a higher ballot, of round {n}.";
    routine PROPOSE_AGAIN ("§2.5"): "{node} proposes entry {n} again to {n} servers that have not answered.";
    commit CHOSEN ("§2.3"): "{node}: entry {n} is chosen, since {n} servers have accepted it.";
    notable STEP_DOWN ("§2.4"): "{node} hears of a higher ballot, of round {n}, and no longer leads.";
    // Learning.
    routine LEARN ("§2.3"): "{node} knows that entry {n} is chosen.";
    routine ASK ("§2.3"): "{node} asks {node} for the chosen entries from {n} on.";
    // Properties.
    violation CHOSEN_TWICE ("§2.1"): "Two different values are chosen for entry {n}: {node} has accepted the second one.";
    violation LEARNED_UNCHOSEN ("§2.1"): "{node} takes a value of entry {n} for chosen that is not.";
    violation BROKE_PROMISE ("§2.2, phase 2"):
        "{node} accepted entry {n} in round {n}, though it had promised a higher ballot.";
    violation FORGOT_PROMISE ("§2.5"): "{node} has forgotten its promise of round {n}.";
    violation TWO_PROPOSALS ("§2.2"): "{node} proposed two different values for entry {n} in round {n}.";
}
