// Raft: leader election and log replication, as in Figure 2 of the paper.
// Indexes count from 1. Reads go through the log too. A new leader adds no no-op entry.
const ON_DISK = ["term", "voted_for", "log"];

fn first_boot() { this.term = 0; this.log = []; }

fn start() {
    this.role = "follower";
    this.leader = ();
    this.votes = [];
    this.commit = 0;
    this.applied = 0;
    this.store = #{};
    this.sessions = #{};
    this.waiting = #{};
    this.next = #{};
    this.matched = #{};
    for s in others { this.next[s.to_string()] = 1; this.matched[s.to_string()] = 0; }
    this.reset_election();
}

fn reset_election() { after(random(300, 600), "election"); }
fn term_at(i) { if i == 0 { 0 } else { this.log[i - 1].term } }

fn see_term(term) {
    if term <= this.term { return; }
    if this.role == "leader" { stop("heartbeat"); this.reset_election(); }
    this.term = term;
    this.voted_for = ();
    this.leader = ();
    this.waiting = #{};
    this.role = "follower";
}

fn on_election() {
    this.term += 1;
    this.role = "candidate";
    this.leader = ();
    this.voted_for = me;
    this.votes = [me];
    this.reset_election();
    let last = this.log.len();
    send(others, "request_vote", #{ term: this.term, last: last, last_term: this.term_at(last) });
}

fn on_request_vote(from, m) {
    this.see_term(m.term);
    let last = this.log.len();
    let up_to_date = m.last_term > this.term_at(last) || (m.last_term == this.term_at(last) && m.last >= last);
    let granted = m.term == this.term && up_to_date && (this.voted_for == () || this.voted_for == from);
    if granted { this.voted_for = from; this.reset_election(); }
    send(from, "vote", #{ term: this.term, granted: granted });
}

fn on_vote(from, m) {
    this.see_term(m.term);
    if this.role != "candidate" || m.term != this.term || !m.granted { return; }
    if !(from in this.votes) { this.votes.push(from); }
    if this.votes.len() < majority { return; }
    this.role = "leader";
    this.leader = me;
    say("{node} leads in term {n}.", me, this.term);
    for s in others {
        this.next[s.to_string()] = this.log.len() + 1;
        this.matched[s.to_string()] = 0;
    }
    stop("election");
    every(100, "heartbeat");
    for s in others { this.replicate(s); }
}

fn on_heartbeat() { for s in others { this.replicate(s); } }

fn replicate(to) {
    let prev = this.next[to.to_string()] - 1;
    send(to, "append", #{ term: this.term, prev: prev, prev_term: this.term_at(prev), entries: this.log.extract(prev), commit: this.commit });
}

fn on_request(r) {
    if this.role != "leader" {
        if this.leader == () { redirect(r, any(others)); } else { redirect(r, this.leader); }
        return;
    }
    this.log.push(#{ term: this.term, id: `${r.client}/${r.number}`, op: r.op, key: r.key, value: r.value });
    let index = this.log.len();
    this.waiting[index.to_string()] = r;
    for s in others { this.replicate(s); }
}

fn on_append(from, m) {
    this.see_term(m.term);
    if m.term < this.term { send(from, "appended", #{ term: this.term, ok: false, index: this.log.len() }); return; }
    this.role = "follower";
    this.leader = from;
    this.reset_election();
    if m.prev > this.log.len() || this.term_at(m.prev) != m.prev_term {
        send(from, "appended", #{ term: this.term, ok: false, index: min(m.prev - 1, this.log.len()) });
        return;
    }
    let i = m.prev;
    for entry in m.entries {
        if i < this.log.len() && this.log[i].term != entry.term { this.log.truncate(i); }
        if i == this.log.len() { this.log.push(entry); }
        i += 1;
    }
    this.commit = max(this.commit, min(m.commit, i));
    this.apply();
    send(from, "appended", #{ term: this.term, ok: true, index: i });
}

fn on_appended(from, m) {
    this.see_term(m.term);
    if this.role != "leader" || m.term != this.term { return; }
    let f = from.to_string();
    if m.ok {
        this.matched[f] = max(this.matched[f], m.index);
        this.next[f] = max(this.next[f], m.index + 1);
        this.advance_commit();
    } else if m.index + 1 < this.next[f] {
        this.next[f] = m.index + 1;
        this.replicate(from);
    }
}

fn advance_commit() {
    let n = this.log.len();
    while n > this.commit {
        let copies = 1;
        for s in others { if this.matched[s.to_string()] >= n { copies += 1; } }
        if copies >= majority && this.term_at(n) == this.term { this.commit = n; }
        n -= 1;
    }
    this.apply();
}

// A request that is in the log twice takes effect once.
fn apply() {
    while this.applied < this.commit {
        let entry = this.log[this.applied];
        this.applied += 1;
        let key = entry.key.to_string();
        if entry.op == "write" && !(entry.id in this.sessions) {
            this.sessions[entry.id] = true;
            this.store[key] = entry.value;
        }
        let r = this.waiting.remove(this.applied.to_string());
        if r != () { reply(r, if entry.op == "write" { entry.value } else { this.store[key] }); }
    }
}

// The first leader of each term, and every committed entry with the term in which it was committed.
fn remember(nodes) {
    if this.leaders == () { this.leaders = #{}; this.committed = []; this.committed_in = []; }
    for node in nodes {
        let term = node.term.to_string();
        if node.role == "leader" && !(term in this.leaders) { this.leaders[term] = node.id; }
        while this.committed.len() < min(node.commit, node.log.len()) {
            let entry = node.log[this.committed.len()];
            this.committed.push(entry);
            this.committed_in.push(node.term);
        }
    }
}

// No term ever has two leaders.
fn always_one_leader_per_term(nodes) {
    for node in nodes {
        if node.role != "leader" { continue; }
        let first = this.leaders[node.term.to_string()];
        if first != node.id { fail("{node} and {node} both led in term {n}.", first, node.id, node.term); }
    }
}

// What a server has committed stays in its log, and is what all others committed there.
fn always_committed_entries_agree(nodes) {
    for node in nodes {
        if node.id != event.server { continue; }
        if node.commit > node.log.len() { fail("{node} lost its committed entry {n}.", node.id, node.commit); }
        for i in 0..node.commit {
            if node.log[i] != this.committed[i] { fail("{node} committed a different entry at index {n}.", node.id, i + 1); }
        }
    }
}

// A leader has every entry that was committed in its term or before.
fn always_leader_completeness(nodes) {
    for node in nodes {
        if node.role != "leader" { continue; }
        for i in 0..this.committed.len() {
            if this.committed_in[i] <= node.term && (i >= node.log.len() || node.log[i] != this.committed[i]) {
                fail("{node} leads in term {n} without the committed entry {n}.", node.id, node.term, i + 1);
            }
        }
    }
}
