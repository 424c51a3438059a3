// Raft 2, replication: commit the leader's log on every server.
//
// The election is given. Add sections 5.3 and 5.4 of the Raft paper. this.log
// is a list of #{ term, value }. It starts with a placeholder, so the first
// entry is this.log[1]. The checks append each value of a client to the
// leader's log and call on_heartbeat(). A server commits the entries up to the
// index this.commit. Committed entries must be the same on all servers, and
// every leader of a later term must have them.
//
// There are three to five servers. They crash, restart and pause, and timers
// fire early. Walls come and go, and messages are lost, duplicated and
// reordered. Fewer than half of the servers may stay down for good. Otherwise a
// message takes up to 25 ms. Three seconds after the last fault there must be a
// leader. If its last entry is from its own term, all running servers must have
// committed that entry. A follower may be 50 entries behind.
//
// In Events, the values 1 to 26 of clients appear as the letters A to Z.

const ON_DISK = ["term", "voted_for", "log"];

fn first_boot() {
    this.term = 0;
    this.log = [#{ term: 0 }];
}

fn start() {
    this.role = "follower";
    this.leader = ();
    this.commit = 0;
    wait_for_leader();
}

// Whether the candidate's log, which ends at m.last with an entry of
// m.last_term, is good enough for a vote.
fn is_up_to_date(m) {
    // BEGIN SOLUTION
    let mine = this.log[-1].term;
    if m.last_term != mine { return m.last_term > mine; }
    if m.last < this.log.len() - 1 { return false; }
    // END SOLUTION
    true
}

// Runs when this server has won an election.
fn take_office() {
    // BEGIN SOLUTION
    let length = this.log.len();
    this.next = servers.map(|| length);
    this.matched = servers.map(|| 0);
    // END SOLUTION
}

// Runs at the leader every 100 ms, and after each new entry.
fn on_heartbeat() {
    // BEGIN SOLUTION
    for peer in others { this.replicate(peer); }
    // END SOLUTION
}

// Your handlers go here. Each starts with this.see_term(m.term). A server that
// hears from its leader sets this.role and this.leader, and calls
// wait_for_leader().
// BEGIN SOLUTION
fn replicate(peer) {
    let prev = this.next[peer - 1] - 1;
    send(peer, "append", #{
        term: this.term, prev: prev, prev_term: this.log[prev].term,
        entries: this.log.extract(prev + 1), commit: this.commit,
    });
}

fn on_append(from, m) {
    this.see_term(m.term);
    let answer = #{ term: this.term, ok: false, index: m.prev };
    if m.term < this.term { return send(from, "appended", answer); }
    this.role = "follower";
    this.leader = from;
    wait_for_leader();
    if this.log.get(m.prev)?.term != m.prev_term {
        answer.index = min(m.prev, this.log.len());
        return send(from, "appended", answer);
    }
    let index = m.prev;
    for entry in m.entries {
        index += 1;
        // A late message must not cut off what a later one has brought.
        if this.log.get(index)?.term == entry.term { continue; }
        this.log.truncate(index);
        this.log.push(entry);
    }
    this.commit = max(this.commit, min(m.commit, index));
    send(from, "appended", #{ term: this.term, ok: true, index: index });
}

fn on_appended(from, m) {
    this.see_term(m.term);
    if this.role != "leader" || m.term != this.term { return; }
    let peer = from - 1;
    if !m.ok {
        let next = max(m.index, this.matched[peer] + 1);
        if next >= this.next[peer] { return; }
        this.next[peer] = next;
        return this.replicate(from);
    }
    if m.index <= this.matched[peer] { return; }
    this.matched[peer] = m.index;
    this.next[peer] = m.index + 1;
    this.matched[me - 1] = this.log.len() - 1;
    let stored = this.matched.order()[servers.len() - majority];
    // Figure 8: an entry of an earlier term can still be overwritten.
    if stored > this.commit && this.log[stored].term == this.term {
        this.commit = stored;
    }
}
// END SOLUTION

// The election.
fn wait_for_leader() {
    after(random(300, 600), "election");
}

// Every message carries a term, and a higher one ends whatever came before.
fn see_term(term) {
    if term <= this.term { return; }
    if this.role == "leader" {
        stop("heartbeat");
        wait_for_leader();
    }
    this.term = term;
    this.voted_for = ();
    this.role = "follower";
    this.leader = ();
}

fn on_election() {
    this.term += 1;
    this.role = "candidate";
    this.leader = ();
    this.voted_for = me;
    this.votes = [me];
    send(others, "request_vote", #{
        term: this.term, last: this.log.len() - 1, last_term: this.log[-1].term,
    });
    wait_for_leader();
}

fn on_request_vote(from, m) {
    this.see_term(m.term);
    let is_free = this.voted_for == () || this.voted_for == from;
    let granted = m.term == this.term && is_free && this.is_up_to_date(m);
    if granted {
        this.voted_for = from;
        wait_for_leader();
    }
    send(from, "vote", #{ term: this.term, granted: granted });
}

fn on_vote(from, m) {
    this.see_term(m.term);
    if this.role != "candidate" || !m.granted { return; }
    if m.term != this.term || from in this.votes { return; }
    this.votes.push(from);
    if this.votes.len() < majority { return; }
    this.role = "leader";
    this.leader = me;
    say("{node} leads term {n}.", me, this.term);
    stop("election");
    every(100, "heartbeat");
    this.take_office();
    this.on_heartbeat();
}

// CHECKS

const SAFE_DESPITE = [
    "crash", "restart", "halt", "pause", "wall", "loss", "duplication", "delay",
    "reordering", "timer",
];
const FINALLY_WITHIN = 3000;
const CONSISTENCY = "none";
const FIELD_TYPES = #{ term: "number", log: "list", commit: "number" };

fn on_request(r) {
    if this.role == "leader" && r.op == "write" {
        this.log.push(#{ term: this.term, value: r.value });
        reply(r, r.value);
        this.on_heartbeat();
    } else if this.leader != () && r.op == "write" {
        redirect(r, this.leader);
    } else {
        refuse(r);
    }
}

// The first leader of each term, and each entry with who committed it first.
fn remember(nodes) {
    if this.leaders == () {
        this.leaders = #{};
        this.entries = [#{ term: 0 }];
        this.commits = [#{ id: 1, term: 0 }];
    }
    for node in nodes {
        if node.role == "leader" && `${node.term}` !in this.leaders {
            this.leaders[`${node.term}`] = node.id;
        }
        for index in this.entries.len()..min(node.commit + 1, node.log.len()) {
            this.entries.push(node.log[index]);
            this.commits.push(#{ id: node.id, term: node.term });
        }
    }
}

// No term has two leaders, not even one after the other.
fn always_one_leader_per_term(nodes) {
    for node in nodes {
        if node.role != "leader" { continue; }
        let first = this.leaders[`${node.term}`];
        if first != node.id {
            fail("{node} leads term {n}, which {node} has won.",
                node.id, node.term, first);
        }
    }
}

// A leader keeps the entry of a client.
fn always_appended(nodes) {
    if event.kind != "request" || event.replies.is_empty() { return; }
    let server = event.server;
    let node = nodes.find(|| this.id == server);
    if node.log.get(-1) != #{ term: node.term, value: event.body.value } {
        fail("{node} has dropped or changed the entry of a client.", server);
    }
}

// Committed entries are the same everywhere, and later leaders have them.
fn always_committed_entries_stay(nodes) {
    for node in nodes {
        if node.commit >= node.log.len() {
            fail("{node} has committed entry {n}, but does not have it.",
                node.id, node.commit);
        }
        let count = node.commit + 1;
        while node.role == "leader" && count < this.commits.len()
            && this.commits[count].term <= node.term { count += 1; }
        if node.log.extract(0, count) == this.entries.extract(0, count) {
            continue;
        }
        let index = 0;
        while node.log.get(index) == this.entries[index] { index += 1; }
        let first = this.commits[index];
        fail("{node} lacks entry {n}, which {node} committed in term {n}.",
            node.id, index, first.id, first.term);
    }
}

// There is a leader, and all running servers commit the entries of its term.
fn finally_committed(nodes) {
    if nodes.len() < majority { return; }
    let leader = nodes.find(|| this.role == "leader");
    if leader == () { fail("No server leads."); }
    let last = leader.log.len() - 1;
    for node in nodes {
        if node.leader != leader.id || node.term != leader.term {
            fail("{node} does not follow {node}.", node.id, leader.id);
        }
        if leader.log[last].term == leader.term && node.commit < last {
            fail("{node} has not committed entry {n}.", node.id, last);
        }
    }
}
