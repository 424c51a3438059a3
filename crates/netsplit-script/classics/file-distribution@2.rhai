// File distribution (Kumar and Ross 2006): the origin has a file that all peers
// want. If it sends every copy itself, its upload rate is the limit. If the
// peers pass chunks on, each of them adds its own upload rate.

// For F bytes and n peers, with upload rates u_s at the origin and u at the
// peers, and the lowest download rate d, no protocol is faster than
//     client-server:  F · max(n / u_s, 1 / d)
//     peer-to-peer:   F · max(1 / u_s, 1 / d, n / (u_s + Σu))
// The rates are those of the scenario's `access`; the script never sees them.
//
// The origin gives each chunk to one peer, which relays it to all others. With
// the upload that is left, it sends chunks to everybody itself.
//
// Departures from the paper: there the file is a fluid and all rates are known.
// Here the origin measures its rate, and a peer asks for a chunk whenever it
// can relay one. Lost chunks come from the origin at the end. BitTorrent,
// unlike this, can finish without its origin.

// What a search for failures may assume.
const SAFE_DESPITE = [
    "crash", "restart", "pause", "wall", "loss", "duplication", "reordering",
    "delay", "timer"
];

const SHOW = #{ names: ["Origin"], plot: "chunks", inside: "chunks" };

// With false, the peers only download: client-server.
const PEER_TO_PEER = true;
const CHUNKS = 64;
const CHUNK_BYTES = 4000;
const ORIGIN = 1;
// The origin measures its rate by sending this many copies at once.
const PROBES = 16;
// After this many ms of silence, a server assumes a loss. A chunk must take
// less than that to send.
const PATIENCE = 1000;
const ON_DISK = ["chunks", "held", "next"];

fn first_boot() {
    // How many chunks it has, and a 1 for each of them.
    this.chunks = if me == ORIGIN { CHUNKS } else { 0 };
    this.held = [];
    this.held.pad(CHUNKS, if me == ORIGIN { 1 } else { 0 });
    if me == ORIGIN {
        // The first chunk that it has not handed out.
        this.next = 0;
    }
}

fn start() {
    if me == ORIGIN {
        this.role = "holder";
        // The copies that it will send itself, as [peer, index].
        this.outbox = [];
        // How long a chunk takes on its uplink, and when that is free, in µs.
        this.chunk_time = 1000;
        this.free_at = 0;
        this.is_measuring = true;
        for probe in 0..PROBES {
            this.send_copy(probe);
        }
        after(PATIENCE, "measured");
    } else {
        this.role = if this.chunks == CHUNKS { "done" } else { "waiting" };
        after(PATIENCE, "stall");
    }
}

// The origin.

// The probes leave one after the other, so their acks are as far apart.
fn on_ack(from, m) {
    if !this.is_measuring {
        return;
    }
    this.first_ack = this.first_ack ?? #{ probe: m.probe, at: now };
    let probes = m.probe - this.first_ack.probe;
    if probes > 0 {
        // Too high a rate would build a queue, in which relays' chunks wait.
        let took = now - this.first_ack.at + if PEER_TO_PEER { 8 } else { 1 };
        this.chunk_time = took * 1000 / probes;
    }
    after(PATIENCE, "measured");
    if m.probe == PROBES - 1 {
        stop("measured");
        this.on_measured();
    }
}

fn on_measured() {
    this.is_measuring = false;
    if PEER_TO_PEER {
        for peer in others {
            this.on_ready(peer, ());
        }
    }
    this.on_uplink_free();
}

// A chunk for a relay goes first: it is worth a copy to every peer.
fn on_ready(from, m) {
    if this.next < CHUNKS {
        this.upload(from, #{ index: this.next, relay: true });
        this.next += 1;
    }
}

fn on_uplink_free() {
    while this.free_at < (now + 1) * 1000 {
        if !this.send_copy(()) {
            return;
        }
    }
    after(this.free_at / 1000 - now, "uplink_free");
}

// Returns false if nothing is left to send.
fn send_copy(probe) {
    if this.outbox.is_empty() && this.next < CHUNKS {
        let index = this.next;
        this.outbox = others.map(|peer| [peer, index]);
        this.next += 1;
    }
    let copy = this.outbox.shift();
    if copy != () {
        this.upload(copy[0], #{ index: copy[1], relay: false, probe: probe });
    }
    copy != ()
}

fn upload(peer, chunk) {
    // Only the size of the data matters, so it is blank.
    let data = "";
    data.pad(CHUNK_BYTES, " ");
    send(peer, "chunk", chunk + #{ data: data });
    this.free_at = max(this.free_at, now * 1000) + this.chunk_time;
    // A fault may have spoiled the measurement.
    this.free_at = min(this.free_at, (now + PATIENCE) * 1000);
}

fn on_missing(from, m) {
    if this.next == CHUNKS && this.outbox.is_empty() && !this.is_measuring {
        this.outbox = m.indices.map(|index| [from, index]);
        this.on_uplink_free();
    }
}

// The peers.

fn on_chunk(from, m) {
    if m.probe != () {
        send(ORIGIN, "ack", #{ probe: m.probe });
    }
    if this.held[m.index] == 1 {
        return;
    }
    this.held[m.index] = 1;
    this.chunks += 1;
    after(PATIENCE, "stall");
    if m.relay {
        m.relay = false;
        let peers = servers.filter(|| this != ORIGIN && this != me);
        peers.shuffle();
        // The request queues behind half of the copies, so the next chunk
        // arrives at about the time when the uplink is free.
        let half = peers.len() / 2;
        send(peers.extract(0, half), "chunk", m);
        send(ORIGIN, "ready");
        send(peers.extract(half), "chunk", m);
    }
    if this.chunks == CHUNKS {
        say("{node} has the whole file after {n} ms.", me, now);
        this.role = "done";
        stop("stall");
    } else if this.chunks == 1 || this.chunks % (CHUNKS / 4 + 1) == 0 {
        say("{node} has {n} of {n} chunks.", me, this.chunks, CHUNKS);
    }
}

fn on_stall() {
    if this.chunks < CHUNKS {
        let indices = [];
        for index in 0..CHUNKS {
            if this.held[index] == 0 {
                indices.push(index);
            }
        }
        send(ORIGIN, "missing", #{ indices: indices });
        after(PATIENCE, "stall");
    }
}

// The properties.

// For each server, a mark for each chunk that has reached it.
fn remember(nodes) {
    if this.received == () {
        let marks = "";
        marks.pad(CHUNKS, "-");
        this.received = servers.map(|| marks);
    }
    let peer = event.server - 1;
    if event.name == "chunk" && this.received[peer][event.body.index] == '-' {
        this.received[peer][event.body.index] = '+';
        this.progress_at = now;
    }
}

// A peer is done only when every chunk has reached it.
fn always_whole_file(nodes) {
    if event.name != "chunk" && event.kind != "start" {
        return;
    }
    let lacking = this.received[event.server - 1].index_of('-');
    let server = event.server;
    if lacking >= 0 && nodes.some(|| this.id == server && this.role == "done") {
        fail("{node} is done without chunk {n}.", server, lacking);
    }
}

// A peer sends only chunks that have reached it, and all chunks have full size.
fn always_real_chunks(nodes) {
    for message in event.sent {
        if message.name != "chunk" {
            continue;
        }
        let index = message.body.index;
        let is_known = event.server == ORIGIN
            || this.received[event.server - 1][index] == '+';
        if !is_known || message.body.data.bytes() != CHUNK_BYTES {
            fail("{node} sends something else as chunk {n}.",
                event.server, index);
        }
    }
}

// A peer passes on only what comes from the origin, so no upload is wasted.
fn never_relayed_twice(nodes) {
    if event.name == "chunk" && event.from != ORIGIN {
        if event.sent.some(|| this.name == "chunk") {
            fail("{node} relays chunk {n}, which {node} has already relayed.",
                event.server, event.body.index, event.from);
        }
    }
}

// New chunks keep arriving until every running peer has the file.
fn finally_complete(nodes) {
    if this.progress_at == () || now - this.progress_at > PATIENCE {
        let peer = nodes.find(|| this.chunks != CHUNKS);
        if peer != () {
            fail("{node} is stuck at {n} of {n} chunks.",
                peer.id, peer.chunks, CHUNKS);
        }
    }
}
