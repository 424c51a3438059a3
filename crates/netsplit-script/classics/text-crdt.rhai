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
const SHOW = #{ names: ["Alice", "Bob", "Carol"], label: "text" };

// If true, edits are applied at their position in the sender's text.
const BY_INDEX = false;
const START = "the cat sat";
// For each typist, the number of letters before the cursor, and the keys that
// are pressed. "<" is backspace.
const CURSORS = [4, 11, 0];
const KEYS = ["big ", "<<<ran", ""];
// After those, each typist presses this many random keys at random places.
const RANDOM_KEYS = 4;
const KEYSTROKE = 10;
const RESEND = 80;
const ON_DISK = [
    "clock", "letters", "text", "edits", "cursor", "pressed", "outbox",
];

fn first_boot() {
    this.clock = 0;
    this.text = START;
    // The letters that have been deleted, but are kept to hold their place.
    this.tombstones = [];
    // All letters in order. Id 0 stands for the beginning of the text.
    this.letters = [];
    for (letter, i) in START {
        this.letters.push(#{ id: i + 1, letter: `${letter}`, deleted: false });
    }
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
    after(RESEND, "resend");
}

fn on_key() {
    let keys = KEYS[me - 1];
    if this.pressed < keys.len() {
        this.press(keys.sub_string(this.pressed, 1));
    } else if this.pressed < keys.len() + RANDOM_KEYS {
        this.cursor = any([0] + this.visible().map(|| this.id));
        this.press(any(["<", "x", "y", "z"]));
    } else {
        return;
    }
    this.pressed += 1;
    after(KEYSTROKE, "key");
}

fn press(key) {
    let left = this.letters.extract(0, this.place_after(this.cursor));
    left.retain(|| !this.deleted);
    if key == "<" && left.is_empty() {
        return;
    }
    // Ids are ordered by Lamport time first, and then by server.
    let edit = #{
        id: (this.clock + 1) * 1000 + me, key: key, by: me,
        target: left.get(-1)?.id ?? 0, index: left.len(),
    };
    this.apply(edit);
    this.cursor = if key == "<" { edit.target } else { edit.id };
    for server in others {
        this.outbox[server - 1].push(edit.id);
    }
    send(others, "edit", edit);
    after(RESEND, "resend");
}

fn apply(edit) {
    this.clock = max(this.clock, edit.id / 1000);
    this.edits[edit.id.to_string()] = edit;
    let target = if BY_INDEX { this.id_at(edit.index) } else { edit.target };
    let i = this.place_after(target);
    if edit.key != "<" {
        // Of the letters typed at one place, the one with the higher id comes
        // first. Those typed after that one have still higher ids.
        while i < this.letters.len() && this.letters[i].id > edit.id {
            i += 1;
        }
        let letter = #{ id: edit.id, letter: edit.key, deleted: false };
        this.letters.insert(i, letter);
    } else if i > 0 {
        this.letters[i - 1].deleted = true;
    }
    this.render();
    say("{node} now reads “{text}”.", me, this.text);
}

// The place that follows this letter, or 0 if there is no such letter.
fn place_after(id) {
    this.letters.index_of(|| this.id == id) + 1
}

fn id_at(index) {
    this.visible().extract(0, index).get(-1)?.id ?? 0
}

fn visible() {
    this.letters.filter(|| !this.deleted)
}

fn render() {
    this.text = this.visible().reduce(|text, it| text + it.letter, "");
    this.tombstones = this.letters.filter(|| this.deleted).map(|| this.letter);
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
    loop {
        let known = [0] + this.letters.map(|| this.id);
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

fn on_resend() {
    for server in others {
        // A handler may send only so many messages.
        for id in this.outbox[server - 1].extract(0, 400 / others.len()) {
            send(server, "edit", this.edits[id.to_string()]);
        }
    }
    if this.outbox.some(|| !this.is_empty()) {
        after(RESEND, "resend");
    }
}

// The server that may have applied an edit in this event, if any.
fn editor(nodes) {
    if event.name == "edit" || event.name == "key" {
        nodes.find(|| this.id == event.server)
    }
}

// Servers that have applied the same edits show the same text.
fn always_same_edits_same_text(nodes) {
    let node = editor(nodes);
    if node == () {
        return;
    }
    let ids = node.edits.keys();
    let text = node.text;
    let other = nodes.find(|| this.text != text && this.edits.keys() == ids);
    if other != () {
        fail("After the same edits, {node} has “{text}” and {node} “{text}”.",
            node.id, text, other.id, other.text);
    }
}

// A text has exactly the letters that were typed and not deleted.
fn always_the_right_letters(nodes) {
    let node = editor(nodes);
    if node == () {
        return;
    }
    let edits = node.edits.values();
    let deleted = edits.filter(|| this.key == "<").map(|| this.target);
    let expected = edits.filter(|| this.key != "<").map(|| this.id);
    for id in 1..=START.len() {
        expected.push(id);
    }
    expected.retain(|id| !(id in deleted));
    expected.sort();
    let shown = node.letters.filter(|| !this.deleted).map(|| this.id);
    shown.sort();
    if shown != expected {
        fail("{node} has the wrong letters in “{text}”.", node.id, node.text);
    }
}

// A letter appears where its typist put it.
fn always_typed_in_place(nodes) {
    let edit = event.sent.find(|| this.name == "edit")?.body;
    if event.name != "key" || edit == () || edit.key == "<" {
        return;
    }
    let node = editor(nodes);
    if node.letters.filter(|| !this.deleted).get(edit.index)?.id != edit.id {
        fail("{node} types “{text}”, but it appears elsewhere.",
            node.id, edit.key);
    }
}

// While all servers are up, every edit reaches all of them.
fn finally_all_edits_everywhere(nodes) {
    if nodes.len() < servers.len() {
        return;
    }
    let counts = nodes.map(|| this.edits.len());
    let most = counts.reduce(|most, count| max(most, count), 0);
    let i = counts.index_of(|count| count < most);
    if i >= 0 {
        fail("{node} still lacks an edit.", nodes[i].id);
    }
}
