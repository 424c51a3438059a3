//! Scripts arrive in links and are untrusted. Any script must terminate quickly and use little memory.

use std::rc::Rc;

use netsplit_script::turn::Request;
use netsplit_script::{Data, Effect, Script, Turn, classics};
use netsplit_seeds::few;
use netsplit_sim::history::Operation;
use netsplit_sim::id::NodeId;
use netsplit_sim::random::{Draw, Purpose, Stream};

/// The number of scripts in a full run.
const TEXTS: u64 = 100_000;
/// Memory limit for any script, in bytes. A server with a legitimate script uses a few thousand.
const MOST: i64 = 64 << 20;

/// Snippets that are likely to cause trouble in the wrong place.
const PIECES: [&str; 24] = [
    "loop { }",
    "while true { }",
    "[]",
    "#{}",
    "this",
    "others",
    "9223372036854775807",
    "-1",
    "\"\"",
    "|x| x",
    "* 1000",
    "+=",
    "(",
    ")",
    "{",
    "}",
    "start()",
    "this.a = this;",
    "send(others, \"x\", this);",
    "for i in 0..1000000",
    "throw 1;",
    "let a = [0]; loop { a += a; }",
    "let s = \"x\"; loop { s += s; }",
    "range(0, 9999999)",
];

fn mutated(number: u64) -> String {
    let mut draw = Draw::keyed(number, Stream::Profile, Purpose::Choice, 0);
    let all: Vec<_> = classics::names().filter_map(classics::text).collect();
    let text = &all[draw.below(all.len() as u64) as usize];
    let mut words: Vec<String> = text.split_inclusive([' ', '\n', '(', ')']).map(str::to_owned).collect();
    let mut draw = Draw::keyed(number, Stream::Profile, Purpose::Choice, 1);
    for _ in 0..=draw.below(4) {
        let place = draw.below(words.len() as u64) as usize;
        let other = words[draw.below(words.len() as u64) as usize].clone();
        match draw.below(4) {
            0 => words[place] = PIECES[draw.below(PIECES.len() as u64) as usize].to_owned(),
            1 => words.insert(place, PIECES[draw.below(PIECES.len() as u64) as usize].to_owned()),
            2 => words[place] = other,
            _ => drop(words.remove(place)),
        }
    }
    words.concat()
}

/// Runs every handler of a script a few times, and returns how many calls finished without an error.
fn run(script: &Script) -> usize {
    let me = NodeId::server(0);
    let turn = |index| Turn {
        me,
        servers: 3,
        clients: 1,
        now: 100,
        under_way: 0,
        draw: Draw::keyed(1, Stream::Node(me), Purpose::Protocol(0), index),
    };
    let (mut state, mut ended) = (Data::map(), 0);
    let mut body = Rc::new(Data::map());
    let mut take = |done: Result<netsplit_script::script::Done, _>| {
        let Ok(done) = done else { return };
        ended += 1;
        if let Some(Effect::Send { body: sent, .. }) = done.effects.last() {
            body = Rc::clone(sent);
        }
    };
    take(script.start(&mut state, turn(0)));
    for round in 1..3 {
        for timer in 0..script.names().timers.len() as u8 {
            take(script.on_timer(timer, &mut state, turn(round)));
        }
        let request = Request { client: NodeId::client(0), number: 1, operation: Operation::write(0, 4) };
        take(script.on_request(request, &mut state, turn(round)));
    }
    for message in 0..script.names().messages.len() as u8 {
        let done = script.on_message((NodeId::server(1), message, &body), &mut state, turn(9));
        ended += usize::from(done.is_ok());
    }
    let nodes: Data = [state].into_iter().collect();
    ended
        + (0..script.names().properties.len())
            .filter(|place| script.holds(*place, nodes.clone()).is_ok())
            .count()
}

#[test]
fn no_text_takes_the_page_with_it() {
    let (mut understood, mut ended) = (0, 0);
    let texts = few(TEXTS);
    for number in 0..texts {
        let text = mutated(number);
        let held = allocation_counter::measure(|| {
            if let Ok(script) = Script::new(&text) {
                understood += 1;
                ended += run(&script);
            }
        });
        assert!(held.bytes_max < MOST as u64, "{} bytes held by {text}", held.bytes_max);
    }
    // Many mutants must still compile, or the test would cover little.
    assert!(
        understood > texts / 10 && ended > texts as usize,
        "{understood} understood, {ended} handlers ended"
    );
}
