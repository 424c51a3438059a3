// Bug: a follower commits up to its own log end, although a batch of 4 has checked only a part.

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

fn is_up_to_date(m) {
    let last_term = this.log[-1].term;
    m.last_term > last_term || (m.last_term == last_term && m.last >= this.log.len() - 1)
}

fn take_office() {
    this.next = #{};
    this.matched = #{};
    for peer in others {
        this.next[peer.to_string()] = this.log.len();
        this.matched[peer.to_string()] = 0;
    }
}

fn on_heartbeat() {
    for peer in others { this.replicate(peer); }
}

fn replicate(peer) {
    let prev = this.next[peer.to_string()] - 1;
    send(peer, "append", #{
        term: this.term, prev: prev, prev_term: this.log[prev].term,
        entries: this.log.extract(prev + 1, 4), commit: this.commit,
    });
}

fn on_append(from, m) {
    this.see_term(m.term);
    if m.term < this.term {
        send(from, "append_reply", #{ term: this.term, asked: m.term, ok: false, index: 0 });
        return;
    }
    this.role = "follower";
    this.leader = from;
    wait_for_leader();
    if m.prev >= this.log.len() || this.log[m.prev].term != m.prev_term {
        // What is committed here certainly matches.
        send(from, "append_reply", #{
            term: this.term, asked: m.term, ok: false, index: this.commit,
        });
        return;
    }
    let index = m.prev;
    for entry in m.entries {
        index += 1;
        if index < this.log.len() && this.log[index].term != entry.term {
            this.log.truncate(index);
        }
        if index == this.log.len() { this.log.push(entry); }
    }
    this.commit = max(this.commit, min(m.commit, this.log.len() - 1));
    send(from, "append_reply", #{ term: this.term, asked: m.term, ok: true, index: index });
}

fn on_append_reply(from, m) {
    this.see_term(m.term);
    if this.role != "leader" || m.term != this.term || m.asked != this.term { return; }
    let key = from.to_string();
    if !m.ok {
        this.next[key] = min(this.next[key], m.index + 1);
        return;
    }
    let is_news = m.index >= this.next[key];
    this.next[key] = max(this.next[key], m.index + 1);
    this.matched[key] = max(this.matched[key], m.index);
    this.advance_commit();
    if is_news && this.next[key] < this.log.len() { this.replicate(from); }
}

fn advance_commit() {
    let index = this.log.len() - 1;
    while index > this.commit && this.log[index].term == this.term {
        let copies = 1;
        for matched in this.matched.values() {
            if matched >= index { copies += 1; }
        }
        if copies >= majority { this.commit = index; }
        index -= 1;
    }
}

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
