//! The decoder survives any input: it either opens a run or returns a one-sentence error.

use std::thread;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_scenarios::link::{Position, load, share};
use netsplit_scenarios::open::open;
use netsplit_seeds::scaled;
use netsplit_sim::random::{Draw, Purpose, Stream};
use rand::RngExt;
use rand::seq::IndexedRandom;

/// Snippets that a mutation inserts into a document.
const PIECES: [&str; 24] = [
    "0",
    "-1",
    "1.5",
    "1e400",
    "9007199254740993",
    "18446744073709551615",
    "null",
    "true",
    "\"\"",
    "\"n1\"",
    "\"n9\"",
    "\"c1\"",
    "[]",
    "{}",
    "[[[[[[",
    "\"\\u0000\"",
    "\"n1>n1\"",
    "\"n1>n2#4\"",
    "{\"constant\":0}",
    "{\"mixture\":[]}",
    "{\"empirical\":[[5,9],[5,9]]}",
    "{\"uniform\":{\"min\":9,\"max\":1}}",
    "\"n1,n2|n3\"",
    "\u{fffd}",
];

fn one_of<'a, T>(items: &'a [T], random: &mut Draw) -> &'a T {
    items.choose(random).expect("there are some")
}

/// Replaces, removes, duplicates or inserts a span of the text, at punctuation boundaries.
fn mutate(text: &str, random: &mut Draw) -> String {
    let joints: Vec<usize> =
        text.char_indices().filter(|(_, letter)| "{}[],:\"".contains(*letter)).map(|(at, _)| at).collect();
    if joints.is_empty() {
        return (*one_of(&PIECES, random)).to_owned();
    }
    let place = random.random_range(0..joints.len());
    let start = joints[place] + 1;
    let end = joints.get(place + 1 + random.random_range(0..4)).copied().unwrap_or(text.len()).max(start);
    let piece = *one_of(&PIECES, random);
    match random.random_range(0..4) {
        0 => format!("{}{piece}{}", &text[..start], &text[end..]),
        1 => format!("{}{}", &text[..start], &text[end..]),
        2 => format!("{}{}{}", &text[..end], &text[start..end], &text[end..]),
        _ => format!("{}{piece}{}", &text[..start], &text[start..]),
    }
}

fn random_bytes(random: &mut Draw) -> Vec<u8> {
    (0..random.random_range(0..200)).map(|_| random.random()).collect()
}

fn sealed(codec: char, bytes: &[u8]) -> String {
    let payload = data_encoding::BASE64URL_NOPAD.encode(bytes);
    format!("s={codec}1.{payload}.{:08x}", crc32fast::hash(payload.as_bytes()))
}

fn spoil_letters(link: &str, random: &mut Draw) -> String {
    let mut letters: Vec<char> = link.chars().collect();
    for _ in 0..=random.random_range(0..3) {
        let at = random.random_range(0..letters.len());
        match random.random_range(0..3) {
            0 => letters[at] = char::from(random.random_range(32..127)),
            1 if letters.len() > 1 => drop(letters.remove(at)),
            _ => letters.truncate(at.max(1)),
        }
    }
    letters.into_iter().collect()
}

/// A malicious link, or a valid one with a malicious second run.
fn hostile_pair(documents: &[String], links: &[String], random: &mut Draw) -> String {
    let link = hostile(documents, links, random);
    match (random.random_range(0..4), link.strip_prefix("s=").or(link.strip_prefix("#s="))) {
        (0, Some(second)) => format!("{}&vs={second}", one_of(links, random)),
        _ => link,
    }
}

/// A malicious link: noise, noise in a valid envelope, a corrupted link, or a corrupted document in a valid envelope.
fn hostile(documents: &[String], links: &[String], random: &mut Draw) -> String {
    match random.random_range(0..8) {
        0 => String::from_utf8_lossy(&random_bytes(random)).into_owned(),
        1 => sealed(*one_of(&['j', 'z'], random), &random_bytes(random)),
        2 | 3 => {
            let link = one_of(links, random);
            spoil_letters(link, random)
        }
        _ => {
            let mut text = one_of(documents, random).clone();
            for _ in 0..=random.random_range(0..3) {
                text = mutate(&text, random);
            }
            sealed('j', text.as_bytes())
        }
    }
}

/// An accepted record must not only open, but also run without bringing down the kernel.
fn run_a_little(record: &RunRecord) {
    if let Ok(mut run) = open(record) {
        let _ = run.run_until(run.until(), 100);
    }
}

/// Each part has its own random stream, so that the links do not depend on the number of cores.
const PARTS: u64 = 8;
const LINKS_IN_A_PART: u64 = 12_500;

#[test]
fn hostile_links_are_opened_or_refused_by_a_sentence() {
    let records: Vec<_> = gallery().iter().map(|item| item.record().expect(item.path)).collect();
    let documents: Vec<_> = records.iter().map(RunRecord::to_json).collect();
    let links: Vec<_> = records
        .into_iter()
        .map(|mut record| {
            record.scenario.title.push('!');
            share(&record, &Position::default(), &[]).to_string()
        })
        .collect();
    let let_in: u64 = thread::scope(|scope| {
        let part = |number| {
            let (documents, links) = (&documents, &links);
            move || let_in_of(documents, links, Draw::keyed(2_026, Stream::Profile, Purpose::Choice, number))
        };
        let parts: Vec<_> = (0..PARTS).map(|number| scope.spawn(part(number))).collect();
        parts.into_iter().map(|part| part.join().expect("no link stops anything")).sum()
    });
    let percent = 100 * let_in / (PARTS * scaled(LINKS_IN_A_PART));
    assert!((1..99).contains(&percent), "{percent} % let in: the mutations are too weak or too strong");
}

/// Counts the links in one part that open. The others must be rejected with a one-sentence error.
fn let_in_of(documents: &[String], links: &[String], mut random: Draw) -> u64 {
    let mut let_in = 0;
    for _ in 0..scaled(LINKS_IN_A_PART) {
        let link = hostile_pair(documents, links, &mut random);
        match parse_fragment(&link).and_then(|fragment| load(&fragment)) {
            Ok(opened) => {
                let_in += 1;
                run_a_little(&opened.record);
                opened.versus.iter().for_each(run_a_little);
            }
            Err(error) => {
                let sentence = error.to_string();
                assert!(!sentence.is_empty() && sentence.len() < 2_000, "{sentence}");
                assert!(!sentence.contains(['\n', '\0']), "{sentence}");
            }
        }
    }
    let_in
}
