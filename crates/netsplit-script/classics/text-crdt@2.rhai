// A text that several people edit at once (RGA, Roh and others 2011): every
// letter has an id, and an edit names a letter instead of a position. Servers
// that have applied the same edits show the same text, whatever their order.

// The replicated growable array is an operation-based CRDT (Shapiro and others
// 2011). Departures from the paper:
// - Its ids come from vector clocks, and edits arrive in causal order. Here ids
//   come from Lamport clocks, and an edit waits only for the letter it names.
// - It purges tombstones that no edit can name any more. Here they stay, and
//   the state is bounded because the typists finish.
// - Its update operation is left out.

const SAFE_DESPITE = [
    "crash", "restart", "halt", "pause", "wall", "loss", "duplication", "delay",
    "reordering", "timer", "clock", "power-loss",
];
const LIVE_DESPITE = SAFE_DESPITE;
const SHOW = #{
    names: ["Alice", "Bob", "Carol"], label: "text",
    inside: [], carries: "key", quiet: "confirm",
};

// If true, edits are applied at their position in the sender's text.
const BY_INDEX = false;
const START = "the cat sat";
// For each typist, the number of letters before the cursor, and the keys that
// are pressed. "<" is backspace.
const CURSORS = [4, 11, 0];
const KEYS = ["big ", "<<<ran", ""];
// After those, each typist presses this many random keys at random places.
const RANDOM_KEYS = 2;
const KEYSTROKE = 10;
const RESEND = 80;
const TOMBSTONE = "†";
const ON_DISK = [
    "clock", "letters", "ids", "edits", "cursor", "pressed", "outbox",
];

fn first_boot() {
    this.clock = 0;
    // A deleted letter leaves a tombstone, because edits may still name it.
    this.letters = START.to_chars().map(|| this.to_string());
    // The id of each letter. Id 0 stands for the beginning of the text.
    this.ids = this.letters.map(|letter, i| i + 1);
    // The edits that have been applied here, by id.
    this.edits = #{};
    // The id of the letter before the cursor.
    this.cursor = CURSORS.get(me - 1) ?? 0;
    this.pressed = 0;
    // For each server, the ids of own edits that it has not confirmed.
    this.outbox = servers.map(|| []);
}

fn start() {
    this.role = "editor";
    // Edits that name a letter that has not arrived yet.
    this.held = [];
    this.render();
    if me <= KEYS.len() {
        after(100, "key");
    }
    this.resend_after(RESEND);
}

fn on_key() {
    let keys = KEYS[me - 1];
    if this.pressed < keys.len() {
        this.press(keys.sub_string(this.pressed, 1));
    } else if this.pressed < keys.len() + RANDOM_KEYS {
        this.cursor = any([0] + this.ids);
        this.press(any(["<", "x", "y", "z"]));
    } else {
        return;
    }
    this.pressed += 1;
    after(KEYSTROKE, "key");
}

fn press(key) {
    let left = this.visible(this.place_after(this.cursor));
    if key == "<" && left.is_empty() {
        return;
    }
    // Ids are ordered by Lamport time first, and then by server.
    let edit = #{
        id: (this.clock + 1) * 1000 + me, key: key, by: me,
        target: left.get(-1) ?? 0, index: left.len(),
    };
    this.apply(edit);
    this.cursor = if key == "<" { edit.target } else { edit.id };
    for server in others {
        this.outbox[server - 1].push(edit.id);
    }
    send(others, "edit", edit);
    this.resend_after(RESEND);
}

fn apply(edit) {
    this.clock = max(this.clock, edit.id / 1000);
    this.edits[edit.id.to_string()] = edit;
    let target = if BY_INDEX { this.id_at(edit.index) } else { edit.target };
    let i = this.place_after(target);
    if edit.key != "<" {
        // Of the letters typed at one place, the one with the higher id comes
        // first. Those typed after that one have still higher ids.
        while i < this.ids.len() && this.ids[i] > edit.id {
            i += 1;
        }
        this.ids.insert(i, edit.id);
        this.letters.insert(i, edit.key);
        say("{node} inserts “{text}”.", me, edit.key);
    } else if i > 0 {
        say("{node} deletes “{text}”.", me, this.letters[i - 1]);
        this.letters[i - 1] = TOMBSTONE;
    }
    this.render();
}

// The place that follows this letter, or 0 for the beginning of the text.
fn place_after(id) {
    this.ids.index_of(id) + 1
}

// The ids of the letters in the first `count` places, without tombstones.
fn visible(count) {
    let letters = this.letters;
    this.ids.extract(0, count).filter(|id, i| letters[i] != TOMBSTONE)
}

fn id_at(index) {
    this.visible(this.ids.len()).extract(0, index).get(-1) ?? 0
}

fn render() {
    let text = "";
    for letter in this.letters {
        text += letter;
    }
    text.remove(TOMBSTONE);
    this.text = text;
}

fn on_edit(from, edit) {
    if edit.id.to_string() in this.edits {
        send(from, "confirm", #{ id: edit.id });
    } else if !(edit in this.held) {
        this.held.push(edit);
        this.apply_ready();
    }
}

// One letter may release several edits that have waited for it.
fn apply_ready() {
    while !this.held.is_empty() {
        let known = [0] + this.ids;
        let i = this.held.index_of(|| this.target in known);
        if i < 0 {
            break;
        }
        let edit = this.held.remove(i);
        this.apply(edit);
        send(edit.by, "confirm", #{ id: edit.id });
    }
}

fn on_confirm(from, m) {
    this.outbox[from - 1].retain(|id| id != m.id);
}

fn resend_after(wait) {
    this.wait = wait;
    after(wait, "resend");
}

fn on_resend() {
    for server in others {
        // A handler may send only so many messages.
        for id in this.outbox[server - 1].extract(0, 400 / others.len()) {
            send(server, "edit", this.edits[id.to_string()]);
        }
    }
    if this.outbox.some(|| !this.is_empty()) {
        this.resend_after(min(2 * this.wait, 1000));
    }
}

// `editor` is the server whose text or edits have changed in this event.
fn remember(nodes) {
    this.latest = this.latest ?? servers.map(|| ());
    this.editor = ();
    if event.name != "edit" && event.name != "key" {
        return;
    }
    let i = nodes.index_of(|| this.id == event.server);
    let state = [nodes[i].text, nodes[i].edits.len()];
    if state != this.latest[event.server - 1] {
        this.latest[event.server - 1] = state;
        this.editor = i;
    }
}

// Servers that have applied the same edits show the same text.
fn always_same_edits_same_text(nodes) {
    if this.editor == () {
        return;
    }
    let ids = nodes[this.editor].edits.keys();
    let text = nodes[this.editor].text;
    let other = nodes.find(|| this.text != text && this.edits.keys() == ids);
    if other != () {
        fail("After the same edits, {node} has “{text}” and {node} “{text}”.",
            event.server, text, other.id, other.text);
    }
}

// A text has as many letters as were typed and not deleted.
fn always_the_right_length(nodes) {
    if this.editor == () {
        return;
    }
    let length = START.len();
    let deleted = [];
    for edit in nodes[this.editor].edits.values() {
        if edit.key != "<" {
            length += 1;
        } else if !(edit.target in deleted) {
            deleted.push(edit.target);
        }
    }
    let text = nodes[this.editor].text;
    if text.len() != length - deleted.len() {
        fail("{node} has “{text}”, but should have {n} letters.",
            event.server, text, length - deleted.len());
    }
}

// A letter appears where its typist put it.
fn always_typed_in_place(nodes) {
    if this.editor == () || event.name != "key" || event.sent.is_empty() {
        return;
    }
    let edit = event.sent[0].body;
    let shown = nodes[this.editor].text.sub_string(edit.index, 1);
    if edit.key != "<" && shown != edit.key {
        fail("{node} types “{text}”, but it appears elsewhere.",
            event.server, edit.key);
    }
}

// While all servers are up, every edit reaches all of them.
fn finally_all_edits_everywhere(nodes) {
    if nodes.len() < servers.len() {
        not_checked("A server is down.");
    }
    let count = nodes[0].edits.len();
    let i = nodes.index_of(|| this.edits.len() != count);
    if i >= 0 {
        fail("{node} and {node} still have different edits.",
            nodes[0].id, nodes[i].id);
    }
}

// Every running typist gets to press all of its keys.
fn finally_typed(nodes) {
    let i = nodes.index_of(|| this.pressed < KEYS.get(this.id - 1)?.len());
    if i >= 0 {
        fail("{node} has not finished typing.", nodes[i].id);
    }
}
