// Paxos (Lamport, "Paxos Made Simple", 2001): servers choose
// one value, although several propose and any may crash.

// The first so many servers accept. With 0, all do.
const ACCEPTORS = 0;
// Whether a proposer must adopt a value that it is told of.
const ADOPT = true;
const ON_DISK =
    ["promised", "accepted", "ballot", "highest", "proposed"];
const SHOW = #{
    inside: "promised",
    beside: ["accepted", "learned"],
    carries: ["ballot", "value", "last"],
};

fn first_boot() {
    // As an acceptor: the highest ballot that it has promised,
    // and the last [ballot, value] that it has accepted.
    this.promised = 0;
    this.accepted = [];
    // As a proposer: its current ballot, the rank of its highest,
    // and the value that it has proposed in each.
    this.ballot = 0;
    this.highest = 0;
    this.proposed = #{};
}

fn start() {
    if ACCEPTORS < 0 || ACCEPTORS > servers.len() {
        throw "acceptors must be from 1 to the number of servers";
    }
    this.role =
        if me in acceptors() { "acceptor" } else { "proposer" };
    this.forget_answers();
}

fn forget_answers() {
    this.promises = [];
    this.votes = [];
    // The highest proposal that the promises report.
    this.reported = [];
}

fn acceptors() {
    if ACCEPTORS == 0 { servers } else { servers.extract(0, ACCEPTORS) }
}

// Orders ballots. One such as 3.1 is round 3 of proposer 1.
fn rank(ballot) {
    try {
        if type_of(ballot) == "i64" { return ballot * 1000; }
        let parts = `${ballot ?? 0}.0`.split(".");
        let proposer = parse_int(parts[1]);
        if proposer in 0..1000 && parts.len() <= 3 {
            return parse_int(parts[0]) * 1000 + proposer;
        }
    } catch {}
    -1
}

fn is_majority(ids) { 2 * ids.len() > acceptors().len() }

// The first of the server's own numbers (§2.5) above all that it
// has used or promised.
fn next_ballot() {
    let past = max(this.highest, rank(this.promised)) / 1000;
    if past < me { return me; }
    me + ((past - me) / servers.len() + 1) * servers.len()
}

// Asks the acceptors to promise the server's next ballot.
fn act_prepares() {
    let ballot = this.next_ballot();
    this.prepare(ballot);
}

// Asks the acceptors to promise this ballot.
fn act_prepares(ballot) {
    if rank(ballot) !in 1000..1_000_000_000_000_000_000 {
        throw "a ballot is a number from 1 with up to 15 digits, such as 2 or 3.1";
    }
    this.prepare(ballot);
}

// The server leaves out its next ballot. It does so by itself if
// another server has used that one.
fn act_skips_a_ballot() {
    let ballot = this.next_ballot();
    this.highest = rank(ballot);
    say("{node} skips ballot {n}.", me, ballot);
}

fn prepare(ballot) {
    inspect(|memory| {
        let owner = memory.owners[`${rank(ballot)}`] ?? me;
        if owner != me {
            impossible("{node} has used ballot {text}, and no two proposers share one (§2.5).", owner, ballot);
        }
    });
    if ballot != this.ballot { this.forget_answers(); }
    this.ballot = ballot;
    this.highest = max(this.highest, rank(ballot));
    send(acceptors(), "prepare", #{ ballot: ballot });
}

fn on_prepare(from, m) {
    if rank(m.ballot) < rank(this.promised) {
        say("{node} has promised ballot {text}, and ignores ballot {text}.", me, this.promised, m.ballot);
        return;
    }
    this.promised = m.ballot;
    send(from, "promise", #{ ballot: m.ballot, last: this.accepted });
}

fn on_promise(from, m) {
    if m.ballot != this.ballot { return; }
    if rank(m.last.get(0)) > rank(this.reported.get(0)) {
        this.reported = m.last;
        say("{node} reports {text} from ballot {text}.", from, m.last[1], m.last[0]);
    }
    if from in this.promises { return; }
    let had_majority = is_majority(this.promises);
    this.promises.push(from);
    if is_majority(this.promises) && !had_majority {
        say("{node} has a majority of promises for ballot {text}.", me, this.ballot);
    }
}

// Asks the acceptors to accept a value in the current ballot.
fn act_proposes(value) {
    if value == () { throw "propose a word or a number"; }
    if !is_majority(this.promises) {
        impossible("{node} has promises from only {n} of {n} acceptors, and needs a majority (§2.2).", me, this.promises.len(), acceptors().len());
    }
    let earlier = this.proposed[`${rank(this.ballot)}`];
    if earlier != () && earlier != value {
        impossible("{node} has proposed {text} in ballot {text}, and a ballot has one value (§2.2).", me, earlier, this.ballot);
    }
    let required = this.reported.get(1) ?? value;
    if ADOPT && earlier == () && value != required {
        impossible("{node} must propose {text}, the value of the highest ballot that its promises report (§2.2).", me, required);
    }
    this.proposed[`${rank(this.ballot)}`] = value;
    send(acceptors(), "accept", #{ ballot: this.ballot, value: value });
}

fn on_accept(from, m) {
    if rank(m.ballot) < rank(this.promised) {
        say("{node} has promised ballot {text}, and ignores ballot {text}.", me, this.promised, m.ballot);
        return;
    }
    this.promised = m.ballot;
    this.accepted = [m.ballot, m.value];
    say("{node} accepts {text}.", me, m.value);
    send(from, "accepted", #{ ballot: m.ballot });
}

fn on_accepted(from, m) {
    if m.ballot != this.ballot || from in this.votes { return; }
    this.votes.push(from);
    let value = this.proposed[`${rank(m.ballot)}`];
    if is_majority(this.votes) && this.learned != value {
        this.learned = value;
        say("{node} learns that {text} is chosen.", me, value);
    }
}

// Who has used each ballot, who has ever accepted each
// proposal, and the values that are chosen.
fn remember(nodes) {
    if this.chosen == () {
        this = #{ owners: #{}, voters: #{}, chosen: [] };
    }
    for node in nodes {
        this.owners[`${rank(node.ballot)}`] = node.id;
        if node.accepted == [] { continue; }
        let voters = this.voters[`${node.accepted}`] ?? [];
        if node.id in voters { continue; }
        voters.push(node.id);
        this.voters[`${node.accepted}`] = voters;
        let value = node.accepted[1];
        if is_majority(voters) && value !in this.chosen {
            this.chosen.push(value);
        }
    }
}

// At most one value is chosen.
fn always_agreement(nodes) {
    if this.chosen.len() > 1 {
        fail("Both {text} and {text} are chosen.", this.chosen[0], this.chosen[1]);
    }
}

// A majority has accepted this value in one ballot, whether or
// not anybody knows that. “nothing” stands for no value.
fn expect_is_chosen(value) {
    if this.chosen == [] { say("Nothing is chosen."); }
    for chosen in this.chosen { say("{text} is chosen.", chosen); }
    if value == () { this.chosen == [] } else { value in this.chosen }
}
