// Bug: a participant that restarts with a decision stays silent, even if its "no" never arrived.

fn start() {
    if me == 1 {
        this.yes = [];
        this.count_vote(me, this.vote);
    } else if this.decision == () {
        // Whoever votes no knows the outcome already.
        if !this.vote { this.decision = "abort"; }
        this.on_resend();
        every(100, "resend");
    }
}

// A participant repeats its vote until the coordinator answers.
fn on_resend() {
    send(1, "vote", #{ yes: this.vote });
}

fn count_vote(from, yes) {
    if this.decision != () { return; }
    if !yes {
        this.decision = "abort";
    } else if !(from in this.yes) {
        this.yes.push(from);
        if this.yes.len() == servers.len() { this.decision = "commit"; }
    }
}

fn on_vote(from, m) {
    this.count_vote(from, m.yes);
    if this.decision != () { send(from, "outcome", #{ decision: this.decision }); }
}

fn on_outcome(from, m) {
    if this.decision == () { this.decision = m.decision; }
    stop("resend");
}
