// A blockchain (Nakamoto 2008): miners find blocks at random times, and each
// extends the longest chain that it knows. A payment is never final: a longer
// chain can undo it, though that gets less likely with each confirmation.

// Departures from the paper:
// - Nobody computes hashes. A timer stands for the proof of work, and a random
//   number for the hash. All blocks are equally hard to find.
// - A block holds one payment. There are no balances, signatures or rewards,
//   and an undone payment is not submitted again.
// - Only the latest blocks are kept, and the work below them is taken on trust.
//   A miner that falls further behind cannot tell which of its payments are
//   undone, and neither can the property that FINAL switches on.
// - Blocks come every second instead of every ten minutes, so on slow links
//   short forks are common even without faults.

const SAFE_DESPITE = [
    "crash", "restart", "halt", "pause", "wall", "loss", "duplication", "delay",
    "reordering", "timer", "power-loss", "clock",
];
const SHOW = #{
    names: ["Alice", "Bob", "Carol", "Dave", "Eve"],
    blocks: "blocks", tip: "tip", inside: "height",
};

// The mean time between two blocks of all miners together, in ms.
const INTERVAL = 1000;
// A payment is accepted with Z confirmations: its block and Z - 1 later ones.
const Z = 2;
// Whether to demand that an accepted payment is never undone.
const FINAL = false;
// The attacker's share of the mining power, in percent. It is the last server.
const Q = 0;
// The attacker gives up when it is this many blocks behind.
const GIVE_UP = 8;
// A miner forgets a block that is this far below its tip.
const KEPT = 16;
const ON_DISK = ["height", "tip", "chain", "blocks"];

fn first_boot() {
    this.height = 0;
    this.tip = "0";
    // The ids of the blocks that lead to the tip.
    this.chain = ["0"];
    // All known blocks, including those of abandoned branches.
    this.blocks = [#{ id: "0", height: 0, label: "genesis" }];
}

fn start() {
    this.role = if is_attacker() { "liar" } else { "miner" };
    // How often a longer chain has undone a payment with Z confirmations.
    this.reversals = 0;
    if is_attacker() {
        this.races = 0;
        this.rival = this.block(this.tip);
    }
    mine();
}

// Every hash has the same small chance, so mining is memoryless: a miner loses
// nothing by moving to another tip, and its timer keeps running.
fn mine() {
    let mean = if is_attacker() {
        INTERVAL * 100 / Q
    } else {
        let honest = servers.len() - min(Q, 1);
        INTERVAL * honest * 100 / (100 - Q)
    };
    let wait = max(1, exponential(mean));
    // A timer runs for at most a minute. Starting afresh then costs nothing.
    if wait <= 60000 { after(wait, "found"); } else { after(60000, "retry"); }
}

fn on_retry() {
    mine();
}

fn on_found() {
    mine();
    let to = if is_attacker() || others.is_empty() { me } else { any(others) };
    let block = #{
        id: random(0x10000000, 0x7fffffff).to_hex(),
        parent: this.tip,
        height: this.height + 1,
        by: me,
    };
    block += this.pending ?? payment(me, to);
    if is_attacker() {
        this.mine_secretly(block);
    } else {
        say("{node} finds block {n}, with the payment {text}.",
            me, block.height, block.label);
        this.receive([block]);
        send(others, "block", block);
    }
}

fn on_block(from, m) {
    if this.block(m.parent) != () {
        this.receive([m]);
    } else if m.height > (this.rival?.height ?? this.height) {
        send(from, "get_chain", #{});
    }
}

fn on_get_chain(from, m) {
    if this.race == () {
        send(from, "chain", #{ blocks: this.branch(this.tip) });
    }
}

fn on_chain(from, m) {
    this.receive(m.blocks);
}

// Section 5: the longest chain wins. Of two equally long ones, the first stays.
fn receive(blocks) {
    for block in blocks {
        if this.block(block.id) == () {
            this.blocks.push(block);
            if block.label == this.pending?.label {
                this.pending = ();
            }
        }
    }
    let last = blocks[-1];
    if is_attacker() {
        this.watch(blocks);
    }
    if last.height > this.height && this.race == () {
        this.adopt(last);
    }
}

fn adopt(tip) {
    let accepted = confirmed(this.chain);
    if tip.parent == this.tip {
        this.chain.push(tip.id);
    } else {
        let branch = this.branch(tip.id);
        this.undo(branch);
        this.chain = branch.map(|| this.id);
    }
    this.chain.chop(KEPT);
    this.blocks.retain(|| this.height > tip.height - KEPT);
    this.tip = tip.id;
    this.height = tip.height;
    for id in confirmed(this.chain) {
        if !(id in accepted) && this.block(id).to == me && !is_attacker() {
            say("{node} accepts the payment {text}.", me, this.block(id).label);
        }
    }
}

// The payments that are not on the new branch have never happened.
fn undo(branch) {
    if branch[0].height > this.height && branch[0].parent != this.tip {
        say("{node} is too far behind to tell which payments are undone.", me);
    }
    let deepest = 0;
    for block in this.branch(this.tip) {
        if block.height >= branch[0].height && !(block in branch) {
            let depth = this.height - block.height + 1;
            deepest = max(deepest, depth);
            say(
                "{node} switches chains: {text} is undone. Confirmations: {n}.",
                me, block.label, depth
            );
        }
    }
    if deepest >= Z {
        this.reversals += 1;
    }
}

fn block(id) {
    this.blocks.find(|| this.id == id)
}

// A block and its known ancestors, oldest first.
fn branch(id) {
    let branch = [];
    let block = this.block(id);
    while block != () {
        branch.insert(0, block);
        block = this.block(block.parent);
    }
    branch
}

fn confirmed(chain) {
    chain.extract(0, chain.len() - Z + 1)
}

fn payment(from, to) {
    #{ to: to, label: `${name(from)}→${name(to)}` }
}

fn name(server) {
    SHOW.names.get(server - 1) ?? `n${server}`
}

// Von Neumann's method (1951), which needs no logarithm: a uniform number is
// accepted if it begins a falling sequence of odd length.
fn exponential(mean) {
    let wait = 0;
    loop {
        let first = random(0, 999999);
        let last = first;
        let next = random(0, 999999);
        let length = 1;
        while next < last {
            last = next;
            next = random(0, 999999);
            length += 1;
        }
        if length % 2 == 1 {
            return wait + first * mean / 1000000;
        }
        wait += mean;
    }
}

// The double spend. The attacker finds a block in which it pays a coin to
// itself, keeps it secret, and pays the same coin to n1. Once n1 has accepted
// that payment, the attacker publishes its chain if it is longer.
// This is Rosenfeld's race (2014). In section 11 of the paper, the attacker has
// no block in advance, but only has to draw level.
fn is_attacker() {
    Q > 0 && me == servers.len()
}

fn mine_secretly(block) {
    if this.race == () {
        say("{node} pays {node}, and secretly spends the coin again.", me, 1);
        this.race = #{ from: block.height };
        send(others, "pay", payment(me, 1));
    }
    this.blocks.push(block);
    this.adopt(block);
    this.judge_race();
}

fn on_pay(from, m) {
    this.pending = m;
}

// `rival` is the tip of the honest miners, as far as the attacker knows.
fn watch(blocks) {
    if blocks[-1].height > this.rival.height {
        this.rival = blocks[-1];
    }
    if this.race == () {
        return;
    }
    for block in blocks {
        let is_new = block.height >= this.race.from && block.by != me;
        if is_new && block.label == payment(me, 1).label {
            this.race.paid = block.height;
        }
    }
    this.judge_race();
}

fn judge_race() {
    let lead = this.height - this.rival.height;
    let paid = this.race.paid;
    if lead > 0 && paid != () && this.rival.height - paid + 1 >= Z {
        say("{node} publishes its longer chain.", me);
        send(others, "chain", #{ blocks: this.branch(this.tip) });
        this.rival = this.block(this.tip);
    } else if -lead >= GIVE_UP {
        say("{node} is {n} blocks behind and gives up.", me, -lead);
        this.adopt(this.rival);
    } else {
        return;
    }
    this.race = ();
    this.races += 1;
}

// `step` has the current miner's chain before and after the event, and `found`
// the latest blocks of the honest miners.
fn remember(nodes) {
    this.found = this.found ?? [];
    this.latest = this.latest ?? servers.map(|| ());
    this.step = ();
    if event.kind == "none" {
        return;
    }
    let at = nodes.index_of(|| this.id == event.server);
    if at < 0 || nodes[at].role == "liar" {
        return;
    }
    let state = #{ height: nodes[at].height, chain: nodes[at].chain };
    let before = this.latest[event.server - 1];
    // A crash may undo changes that were not yet on disk.
    if before != () && event.kind != "start" {
        this.step = #{ at: at, before: before, after: state };
    }
    if event.kind == "start" || state.height != before?.height {
        this.grown_at = now;
    }
    this.latest[event.server - 1] = state;
    if event.name == "found" {
        this.found.push(#{ at: now, height: state.height });
        this.found.chop(KEPT);
    }
}

// A miner follows the longest chain that it has received, and leaves its tip
// only for a longer one.
fn always_longest_chain(nodes) {
    if this.step == () {
        return;
    }
    let before = this.step.before;
    let after = this.step.after;
    if after.chain != before.chain && after.height <= before.height {
        fail("{node} switches to a chain that is not longer.", event.server);
    }
    let offered = event.body?.blocks?[-1];
    if event.name == "block" && event.body.parent in before.chain {
        offered = event.body;
    }
    if offered != () && offered.height > after.height {
        fail("{node} ignores a chain of height {n}.",
            event.server, offered.height);
    }
}

// A miner's chain has no gaps: each block names the previous one as its parent.
fn always_linked(nodes) {
    if this.step == () || this.step.after == this.step.before {
        return;
    }
    let chain = this.step.after.chain;
    let height = this.step.after.height;
    if chain.len() < min(KEPT, height + 1) {
        fail("{node} has a gap below block {n}.",
            event.server, height - chain.len() + 1);
    }
    // The links below the previous tip have been checked.
    while chain.len() > 1 && chain[-1] != this.step.before.chain[-1] {
        let id = chain.pop();
        let block = nodes[this.step.at].blocks.find(|| this.id == id);
        if block?.parent != chain[-1] || block?.height != height {
            fail("{node} has a gap below block {n}.", event.server, height);
        }
        height -= 1;
    }
}

// If FINAL is true, no payment with Z confirmations is ever undone. A
// blockchain can only make that unlikely, so by default it is not demanded.
fn always_final_if_demanded(nodes) {
    if !FINAL || this.step == () {
        return;
    }
    let before = this.step.before;
    let after = this.step.after;
    let height = before.height - Z + 1;
    // How far the latest accepted block is below the new tip.
    let depth = after.height - height + 1;
    if height > 0 && depth > after.chain.len() {
        not_checked("A miner has fallen too far behind to compare its chains.");
    }
    let is_kept = Z <= before.chain.len() && depth in 1..=after.chain.len();
    if is_kept && after.chain[-depth] != before.chain[-Z] {
        fail("{node} abandons block {n}, whose payment was confirmed.",
            event.server, height);
    }
}

// Once the faults have ended, every new block brings all honest miners up to
// its height within two seconds, even those that have missed its parents.
fn finally_caught_up(nodes) {
    let height = 0;
    for found in this.found {
        if (now - found.at) in 2000..4000 {
            height = max(height, found.height);
        }
    }
    let at = nodes.index_of(|| this.role != "liar" && this.height < height);
    if at >= 0 {
        fail("{node} has not caught up with block {n}.", nodes[at].id, height);
    }
}

// The chain keeps growing. Mining has no deadline, but a wait of twenty times
// the mean is implausible.
fn finally_growing(nodes) {
    let miners = nodes.map(|| this.role).filter(|| this != "liar").len();
    if miners == 0 {
        not_checked("Too few servers are running.");
    }
    let mean = INTERVAL * servers.len() * 100 / (100 - Q) / miners;
    if now - (this.grown_at ?? 0) > 20 * mean {
        fail("No miner finds a block.");
    }
    if this.found.is_empty() {
        not_checked("No block has been found yet.");
    }
}
