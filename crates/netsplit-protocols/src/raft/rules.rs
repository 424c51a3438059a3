//! Every observable rule of Raft, with the message that describes it.

use crate::kit::tables::rules;

rules! {
    routine START ("§5.1"): "{node} starts as a follower in term {n}, with {n|entry|entries} on its disk.";
    // Elections.
    notable START_ELECTION [server, silence, term] ("§5.2"):
        "{node} has not heard from a leader for {ns} and asks all others for their votes in term {n}.";
    notable START_PRE_VOTE ("dissertation §9.6"):
        "{node} has not heard from a leader for {ns} and asks all others whether they would vote for it in term {n}.";
    notable PRE_VOTE_WON [server, term] ("dissertation §9.6"):
        "{node} could win, and asks all others for their votes in term {n}.";
    routine PRE_VOTE_GRANT ("dissertation §9.6"): "{node} would vote for {node} in term {n}.";
    notable PRE_VOTE_REFUSE_LEADER ("dissertation §9.6"):
        "{node} believes that there still is a leader and would not vote for {node}.";
    notable PRE_VOTE_REFUSE_LOG ("dissertation §9.6"):
        "{node} would not vote for {node}, whose log is less up-to-date than its own.";
    notable DISREGARD_REQUEST_VOTE ("§6"):
        "{node} believes that there still is a leader and ignores {node}'s RequestVote.";
    notable GRANT_VOTE [server, candidate, term] ("§5.2"): "{node} votes for {node} in term {n}.";
    notable REFUSE_VOTE_GIVEN ("§5.2"): "{node} denies {node} its vote: in term {n} it already voted for {node}.";
    notable REFUSE_VOTE_LOG ("§5.4.1"):
        "{node} denies {node} its vote in term {n}: the candidate's log is less up-to-date than its own.";
    routine COUNT_VOTE [server, votes, needed, term] ("§5.2"): "{node} has {n} of the {n} votes it needs in term {n}.";
    routine IGNORE_STALE_REPLY ("§5.1"): "{node} ignores a stale reply that {node} sent in term {n}.";
    election BECOME_LEADER [server, votes, voters, term] ("§5.2"):
        "{node} has {n} of {n} votes, a majority, and becomes leader of term {n}.";
    // Terms and roles.
    routine ADOPT_TERM [server, sender, term, before] ("§5.1"):
        "{node} learns from {node} that term {n} has started, and leaves term {n}.";
    notable REFUSE_STALE_TERM ("§5.1"): "{node} rejects {node}'s request for term {n}: it is already in term {n}.";
    notable STEP_DOWN ("§5.1"): "{node} steps down as leader of term {n}; the outcome of {n|request|requests} is unknown to it.";
    notable GIVE_UP_CANDIDACY ("§5.2"): "{node} gives up its candidacy for term {n}.";
    notable CHECK_QUORUM ("dissertation §6.2"):
        "{node} leads term {n}, but no majority has answered its heartbeats within an election timeout.";
    // Log replication.
    routine BROADCAST ("§5.2"): "{node} announces that it is the leader of term {n}.";
    routine HEAR_LEADER ("§5.2"): "{node} hears from {node}, the leader of term {n}, and remains a follower.";
    notable APPEND [server, leader, before, index] ("§5.3"):
        "{node} appends entries from {node}: its log grows from index {n} to index {n}.";
    notable DELETE_CONFLICT ("§5.3"):
        "{node} deletes its entries from index {n} on: they conflict with those from {node}, the leader of term {n}.";
    notable REFUSE_APPEND ("§5.3"):
        "{node} rejects {node}'s AppendEntries: its log lacks the preceding entry, from term {n} at index {n}.";
    notable BACKTRACK ("§5.3"): "{node} will retry {node} with the entries starting at index {n}.";
    routine ACKNOWLEDGED [server, follower, index] ("§5.3"): "{node} learns that {node}'s log matches up to index {n}.";
    routine OWN_LOG_DURABLE ("§5.3"): "{node} has written its own log to disk up to index {n}.";
    // Commitment.
    commit COMMIT [server, index, term] ("§5.3"):
        "{node} commits up to index {n}: an entry from its own term {n} is on a majority.";
    commit COMMIT_OLD_TERM [server, index, term] ("§5.4.2"):
        "{node} commits up to index {n} by counting replicas, though that entry is from the older term {n}.";
    notable OLDER_TERM_NOT_COMMITTED ("§5.4.2"):
        "{node} does not commit index {n}, though a majority has it: the entry's term {n} is older than term {n}.";
    routine LEARN_COMMIT ("§5.3"): "{node} learns from {node} that the log is committed up to index {n}.";
    routine APPLY_WRITE ("§5.3"): "{node} applies index {n}: {key} is now {value}.";
    routine APPLY_READ ("§8"): "{node} applies index {n}: a read of {key} returns {value}.";
    routine APPLY_REFUSED ("§5.3"): "{node} applies index {n}: {key} is {value}, not the expected value.";
    routine APPLY_NOOP ("§8"): "{node} applies index {n}, which is a no-op.";
    notable APPLY_REPEATED [server, index] ("§8"):
        "{node} applies index {n}, finds a command it has applied before, and does nothing.";
    // Client interaction: servers.
    notable TAKE_REQUEST [server, client, index] ("§8"): "{node} appends {node}'s request to its log at index {n}.";
    routine REQUEST_KNOWN ("§8"): "{node} is already processing this request from {node}.";
    routine REPEAT_ANSWER ("§8"): "{node} has already applied this request from {node} and resends the answer.";
    notable REDIRECT ("§8"): "{node} is not the leader and redirects {node} to {node}.";
    notable REDIRECT_UNKNOWN ("§8"): "{node} is not the leader and cannot tell {node} which server is.";
    notable READ_CONFIRM ("§8"):
        "{node} asks all others to confirm that it is still the leader before it answers {node}'s read.";
    notable READ_CONFIRMED ("§8"):
        "{node} has confirmed that it was still the leader after {node}'s read arrived, and answers: {key} is {value}.";
    notable READ_LEASE ("dissertation §6.4.1"): "{node} answers {node} under its lease: {key} is {value}.";
    notable READ_LOCAL ("§8"): "{node} answers {node} without asking other servers: {key} is {value}.";
    // Client interaction: clients.
    notable CLIENT_READ ("§8"): "{node} asks {node} to read {key}.";
    notable CLIENT_WRITE ("§8"): "{node} asks {node} to set {key} to {value}.";
    notable CLIENT_CAS ("§8"): "{node} asks {node} to change {key} if it is {value}.";
    notable CLIENT_OTHER ("§8"): "{node} asks {node} for an operation on {key} that this store does not support.";
    routine CLIENT_FOLLOW ("§8"): "{node} is redirected by {node} and tries {node}.";
    routine CLIENT_WAIT ("§8"):
        "{node} learns that {node} does not know the leader, and waits before trying the next server.";
    notable CLIENT_RETRY ("§8"): "{node} got no answer from {node} and tries {node}.";
    client CLIENT_READ_DONE ("§8"): "{node} receives {node}'s answer: {key} is {value}.";
    client CLIENT_WRITE_DONE ("§8"): "{node} learns from {node} that {key} is now {value}.";
    client CLIENT_REFUSED ("§8"):
        "{node} learns from {node} that {key} did not have the expected value, so nothing changed.";
    client CLIENT_UNKNOWN ("§8"): "{node} times out: its request may have taken effect, or may still do so.";
    // Properties.
    violation TWO_LEADERS [first, second, term] ("§5.2"): "{node} and {node} both lead term {n}.";
    violation LEADER_REWROTE [server, term, index] ("§5.3"):
        "{node}, leader of term {n}, changed its own log at or before index {n}.";
    violation LOGS_DIFFER [first, second, term, index] ("§5.3"):
        "{node} and {node} both have an entry from term {n} at index {n}, but their logs differ up to that index.";
    violation LEADER_INCOMPLETE [server, term, index, committed_in] ("§5.4"):
        "{node} leads term {n} without the entry at index {n} that was committed in term {n}.";
    violation APPLIED_DIFFERENTLY [server, index] ("§5.4.3"):
        "{node} applied a different entry at index {n} from the one applied there before.";
    violation TERM_FELL [server, before, after] ("§5.1"): "{node} went back from term {n} to term {n}.";
    violation VOTED_TWICE [server, first, second, term] ("§5.2"):
        "{node} voted for both {node} and {node} in term {n}.";
    violation COMMIT_FELL ("§5.3"): "The commit index of {node} fell from {n} to {n}.";
    violation TOOK_FOR_COMMITTED [server, index] ("§5.4.2"):
        "{node} believes that index {n} is committed, but no leader has put an entry of its own term, at this index or later, on a majority of disks.";
    // Orders.
    notable ACCEPT_ORDER: "{node} accepts the order about {node}.";
    refusal REFUSE_ORDER_NO_LEADER: "There is no leader to take the order.";
    refusal REFUSE_ORDER_BUSY: "The leader is still busy with another order.";
    refusal REFUSE_ORDER_UNCOMMITTED ("dissertation §4.1"): "The previous change is not committed yet.";
    refusal REFUSE_ORDER_JOINT ("§6"): "The configuration is still joint.";
    refusal REFUSE_ORDER_NOT_JOINT: "The configuration is not joint.";
    refusal REFUSE_ORDER_MEMBER: "{node} is already a member.";
    refusal REFUSE_ORDER_NOT_MEMBER: "{node} is not a member.";
    refusal REFUSE_ORDER_NOT_VOTER: "{node} is not a voter.";
    refusal REFUSE_ORDER_NOT_LEARNER: "{node} is not a learner.";
    refusal REFUSE_ORDER_LAST_VOTER: "Without {node}, no voter would remain.";
    refusal REFUSE_ORDER_LEADS: "{node} is already the leader.";
    refusal REFUSE_ORDER_NOT_LEADER: "{node} is not the leader.";
    refusal REFUSE_ORDER_NOTHING_APPLIED: "{node} has applied no new entry.";
    // Membership changes.
    notable CHANGE_WAITS ("dissertation §4.1"): "{node} has to commit an entry of its own term before it changes the configuration.";
    notable PROMOTION_WAITS ("dissertation §4.2.1"): "{node} checks that {node} has caught up before it gives it a vote.";
    fault ABANDON_ORDER_PROMOTION ("dissertation §4.2.1"):
        "{node} gives up the change: {node} has not caught up within an election timeout.";
    notable APPEND_CONFIGURATION ("§6"): "{node} appends a configuration at index {n} and uses it at once: the voters are {text}.";
    notable APPEND_JOINT ("§6"): "{node} appends a joint configuration at index {n}: decisions need both majorities of {text}.";
    notable ADD_LEARNER ("dissertation §4.2.1"): "{node} starts to send its log to {node}, a new learner.";
    notable COMMIT_CONFIGURATION ("§6"): "{node} has committed the configuration with the voters {text}.";
    routine APPLY_CONFIGURATION ("§6"): "{node} applies index {n}, a configuration that is already in effect.";
    notable OLD_MAJORITY ("§6"): "{node} also has {n} of the {n} votes of the old configuration.";
    notable BECOME_VOTER ("§6"): "{node} learns that it is a voter.";
    notable BECOME_LEARNER ("dissertation §4.2.1"): "{node} learns that it is a learner: it gets the log, but has no vote.";
    notable BECOME_SPARE ("dissertation §4.2.2"): "{node} learns that it is no longer a member.";
    // Leadership transfer.
    notable START_TRANSFER ("dissertation §3.10"): "{node} takes no more commands, so that it can hand over to {node}.";
    notable TRANSFER_DROPS_REQUEST ("dissertation §3.10"): "{node} is handing over and ignores {node}'s request.";
    notable SEND_TIMEOUT_NOW ("dissertation §3.10"): "{node} tells {node}, which has its whole log, to start an election now.";
    notable TAKE_OVER ("dissertation §3.10"): "{node} is told by {node} to take over, and asks for votes in term {n}.";
    fault ABANDON_ORDER_TRANSFER ("dissertation §3.10"):
        "{node} takes commands again: {node} has not taken over within an election timeout.";
    // Snapshots.
    notable TAKE_SNAPSHOT ("§7"): "{node} takes a snapshot up to index {n}; its log now starts at index {n}.";
    notable SEND_SNAPSHOT ("§7"): "{node} has discarded entries that {node} needs, and sends its snapshot up to index {n}.";
    notable INSTALL_SNAPSHOT [server, leader, index] ("§7"):
        "{node} replaces its log and its state with {node}'s snapshot up to index {n}.";
    violation EXECUTED_TWICE [first, second, index, culprit] ("§8"):
        "{node} and {node} have applied the same entries up to index {n}, but {node} has executed a command twice.";
    // Reads at followers.
    notable ASK_READ_INDEX ("dissertation §6.4"): "{node} asks {node} for its commit index before it answers {node}'s read.";
    routine SEND_READ_INDEX ("dissertation §6.4"): "{node} is still the leader, and tells {node} to apply up to index {n}.";
    notable READ_AT_FOLLOWER ("dissertation §6.4"):
        "{node} has applied all that was committed before {node}'s read, and answers: {key} is {value}.";
    // As in etcd.
    notable FORWARD: "{node} forwards {node}'s request to the leader, {node}.";
    notable HOLD_REQUEST: "{node} knows no leader, and holds {node}'s request until it does.";
    notable REFUSE_AS_LEARNER: "{node} is a learner, and refuses {node}'s request.";
    notable IGNORE_AS_SPARE: "{node} is not a member, and does not answer {node}.";
    client CLIENT_READ_REFUSED: "{node}'s read is refused by {node}.";
    fault STAY_OUT: "{node} has lost its disk, and takes no part until it has been removed and added again.";
    refusal REFUSE_ORDER_UNHEALTHY: "The cluster is unhealthy: not every voter has been connected for the last 5 s.";
    refusal REFUSE_ORDER_QUORUM: "Too few voters have been connected for the last 5 s to do without {node}.";
    refusal REFUSE_ORDER_BEHIND: "{node} has less than nine tenths of the leader's log.";
    refusal REFUSE_ORDER_SECOND_LEARNER: "The cluster has a learner already.";
    refusal REFUSE_ORDER_NO_LARGER_QUORUM: "Too few voters have been connected for the last 5 s to be a majority with {node} added.";
    notable START_FIRST_ELECTION: "{node} is meant to lead first, and asks all others for their votes in term {n}.";
    notable STOP_PRE_VOTE ("dissertation §9.6"): "{node} stops asking for pre-votes.";
    // Flaws.
    notable COUNT_STALE_VOTE ("§5.1"): "Because of its flaw, {node} counts the vote that {node} gave in term {n} for term {n}.";
    routine COUNT_OLD_REPLICAS ("§5.4.2"):
        "Because of its flaw, {node} counts the replicas of an entry from term {n}. It should wait until an entry of its own term {n} is on a majority.";
    routine FORGET_VOTE ("§5.2"):
        "Because of its flaw, {node} forgets its vote in term {n} when it restarts. It should keep the vote on its disk.";
    routine RESET_VOTE ("§5.2"):
        "Because of its flaw, {node} forgets its vote in term {n} when it hears from the leader. It should keep the vote for the whole term.";
    routine REPLY_EARLY ("§5.3"):
        "Because of its flaw, {node} replies to {node} before its disk has the data. It should wait for the sync.";
    routine COUNT_LIVE_ONLY ("§5.2"):
        "Because of its flaw, {node} counts only the servers that it hears from. It should wait for a majority of all {n}.";
    routine COMMIT_UNCONFIRMED ("§5.3"):
        "Because of its flaw, {node} treats its own entries up to index {n} as committed. It should stop at index {n}, the last that the leader has confirmed.";
    routine SWITCH_DIRECTLY ("§6"):
        "Because of its flaw, {node} changes several voters at once. It should go through a joint configuration.";
    routine CHANGE_EARLY ("dissertation §4.1"):
        "Because of its flaw, {node} changes the configuration at once. It should first commit an entry of its own term.";
    routine FORGET_SESSIONS ("§7"):
        "Because of its flaw, {node} leaves the sessions of its clients out of its snapshot. It should keep them, to recognise a repeated command.";
    routine KEEP_LEASE ("dissertation §6.4.1"):
        "Because of its flaw, {node} still uses its lease after it has handed over. It should ask a majority first.";
    routine VOTE_FOR_OLDER_LOG ("§5.4.1"):
        "Because of its flaw, {node} votes for {node}, whose log is less up-to-date than its own. It should deny the vote.";
    routine TRUNCATE_NEEDLESSLY ("§5.3"):
        "Because of its flaw, {node} deletes its entries from index {n} on. It should keep them, since they conflict with nothing.";
}
