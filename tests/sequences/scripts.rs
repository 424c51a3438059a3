//! Any script plays a sequence, and can add lines of its own.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::sequence::LineStatus::{self, Holds, Impossible, NotMet, NotPlayed};
use netsplit_scenarios::sequence::help::topics;
use netsplit_scenarios::sequence::{self, Draft, Played, code, completions};
use netsplit_sim::describe::notation::{self, Names};

use super::finished;

const GIFTS: &str = r#"const LIMIT = 9;
const MOOD = "calm";
const ON_DISK = ["total"];
fn first_boot() { this.total = 10; }
fn start() { this.role = "idle"; this.mood = MOOD; this.from = []; this.book = #{ a: 1 }; after(50, "nap"); }
fn on_nap() { this.role = "asleep"; }
// Gives some of its total away.
fn act_offers(amount, server) {
    this.total -= amount;
    send(server, "gift", amount);
    if amount > LIMIT { impossible("{node} keeps at least one.", me); }
    inspect(|memory| { if state_of(server).total > 20 { impossible("{node} is rich.", server); } });
}
fn act_crashes() { say("{node} only pretends.", me); }
fn act_peeks() { this.total = 0; let seen = 0; inspect(|memory| { seen = state_of(2).total; }); this.total = seen; }
fn act_cheats() { this.total = state_of(2).total; }
fn on_gift(from, amount) { this.total += amount; this.from.push(from); send(from, "thanks"); send(others, "news", amount); }
fn on_thanks(from, m) { this.role = "thanked"; }
fn on_news(from, amount) { this.news = amount; }
fn remember(nodes) { for node in nodes { this.most = max(this.most ?? 0, node.total); } }
fn never_rich(nodes) { nodes.some(|node| node.total > 20) }
fn finally_nothing(nodes) { false }
fn expect_is_the_record(amount) { say("The record is {n}.", this.most); this.most == amount }
"#;

fn text(lines: &str, script: &str) -> String {
    code::appended(&format!("script Ann Ben Cy; {lines}").replace("; ", "\n"), script)
}

/// Checks that the last line has this verdict and says this, and that all others hold.
fn check(lines: &str, script: &str, verdict: LineStatus, words: &str) -> Played {
    let played = sequence::play(&text(lines, script)).unwrap_or_else(|mistake| panic!("{lines}: {mistake}"));
    let (last, others) = played.lines.split_last().unwrap();
    assert!(others.iter().all(|line| line.verdict == Holds), "{lines}: {others:#?}");
    assert!(last.verdict == verdict && last.sentences.join(" ").contains(words), "{lines}: {last:#?}");
    played
}

#[test]
fn lines_run_actions_and_look_at_fields() {
    for (lines, verdict, words) in [
        (
            "Ann offers 4 to Ben; expect Ben's total is 14; expect Ann is thanked; expect Cy's news is 4",
            Holds,
            "",
        ),
        ("Ann offers 4 Ben; expect Ben's total is not 14", NotMet, "At Ben, total is 14."),
        (
            "Ann offers 1 to Ben; Cy offers 1 to Ben; expect Ben's from is Ann, Cy; expect Ben's from is [1, 3]",
            Holds,
            "",
        ),
        (
            "expect Ben's from is nothing; expect Ben's book is not 1",
            NotPlayed,
            "no number, word or flat list",
        ),
        ("Ann offers 10 to Ben", Impossible, "Ann keeps at least one."),
        ("set limit=10, mood=wild; Ann offers 10 to Ben; expect Ann's mood is wild", Holds, ""),
        ("impossible: Ann offers 10 to Ben; expect Ann's total is 10; expect Ben's total is 10", Holds, ""),
        ("Ann offers 9 to Ben; Cy offers 2 to Ben", Holds, "This violates never-rich"),
        (
            "Ann offers 9 to Ben; Cy offers 2 to Ben; expect rich is violated; Cy offers 1 to Ben",
            Impossible,
            "Ben is rich.",
        ),
        (
            "Ann offers 4 to Ben; Ben offers 4 to Ann; expect 14 is the record; expect 14 is not the record",
            NotMet,
            "is 14",
        ),
        ("Ann crashes", Holds, "Ann only pretends."),
        (
            "Ann offers 4 to Ben; Ben fails; expect Ben's total is 14; Cy offers 1 to Ben",
            Holds,
            "Ben is down.",
        ),
        ("expect Ann is idle; wait 60ms; expect Ann is asleep", Holds, ""),
        ("Ann's nap timer fires; expect Ann is asleep; expect Ben is asleep", NotMet, "is “idle”"),
        ("wait 20s; expect finally-nothing is not violated", NotPlayed, "does not check"),
        ("Ann peeks; expect Ann's total is 0", Holds, ""),
        (
            "Ann cheats",
            NotPlayed,
            "only be used in inspect or in an expectation (line 16 of the script: `fn act_cheats",
        ),
    ] {
        let run = finished(&check(lines, GIFTS, verdict, words).record);
        assert!(run.violations().is_empty() || lines.contains("offers 9"), "{lines}");
        assert_eq!(run.operator().orders(), [], "an action is no operator's order");
    }
}

#[test]
fn a_line_reaches_no_further_than_it_says() {
    for (lines, verdict, words) in [
        ("Ann offers 4 to Ben, reaching Ben; expect Ann's news is 4; expect Cy's news is nothing", Holds, ""),
        (
            "Ann offers 4 to Ben, unanswered; expect Ann is idle; expect Cy's news is 4; Ann receives thanks; expect Ann is thanked",
            Holds,
            "",
        ),
        (
            "Ann offers 4 to Ben, reaching nobody; Ben receives 4; expect Ann is thanked; expect Cy's news is nothing",
            Holds,
            "",
        ),
        (
            "Ann offers 4 to Ben, reaching nobody; gift from Ann reaches Ben, unanswered; expect Ann is idle",
            Holds,
            "",
        ),
        (
            "Ann offers 1 to Ben, reaching nobody; Ann offers 2 to Ben, reaching nobody; Ben receives gift 2; expect Ben's total is 12",
            Holds,
            "",
        ),
        ("Ann offers 4 to Ben, reaching nobody; Ben receives gift from Cy", NotPlayed, "No such message"),
        ("Ann offers 4 to Ben, reaching nobody; Ben fails; Ben receives gift", Impossible, "Ben is down."),
    ] {
        check(lines, GIFTS, verdict, words);
    }
}

#[test]
fn on_an_ordered_channel_nothing_overtakes_even_during_a_wait() {
    let script = r#"const ORDERED_CHANNELS = true;
        fn start() { this.got = []; after(20, "late"); }
        fn act_says(word) { send(2, "note", word); }
        fn on_late() { if me == 1 { send(2, "note", "late"); } }
        fn on_note(from, word) { this.got.push(word); }"#;
    let first = "Ann says a, reaching nobody; Ann says b; Cy says c; wait 1s; expect Ben's got is c";
    check(&format!("{first}; Ben receives b"), script, Impossible, "Channels keep their order");
    check(
        &format!(
            "{first}; Ben receives a; Ben receives b; Ben receives late; expect Ben's got is c a b late"
        ),
        script,
        Holds,
        "",
    );
}

#[test]
fn a_script_that_never_ends_stops_its_line() {
    let pass = |handler: &str| {
        format!("fn act_starts() {{ send(2, \"token\", 1); }} fn on_token(from, n) {{ {handler} }}")
    };
    let ring = pass("this.n = n; send(me % 3 + 1, \"token\", n + 1);");
    check("Ann starts", &ring, Holds, "after 50 hops");
    check("Ann starts; expect Cy's n is 50; expect Ann's n is 48; Ann receives token", &ring, Holds, "");
    check("Ann starts", &pass("send(me, \"token\", n);"), Holds, "after 50 hops");
    check("Ann starts", &pass("send(others, \"token\", n);"), NotPlayed, "more than 2000 messages");
    check("Ann starts", &pass("loop {}"), NotPlayed, "exceeds the work limit");
    let slow = pass("for i in 0..100000 { n += 1; } send(me, \"token\", n);");
    check("Ann starts", &slow, NotPlayed, "used up the work");
    let eager =
        "fn start() { send(others, \"hello\"); } fn on_hello(from, m) { this.n = (this.n ?? 0) + 1; }";
    check("expect Ann's n is 2", eager, Holds, "");
}

#[test]
fn every_function_counts_towards_the_work_of_a_sequence() {
    const BURN: &str = "let n = 0; for i in 0..50000 { n += 1; }";
    for (line, script) in [
        ("Ann counts", format!("fn act_counts() {{ this.t += 1; {BURN} }}")),
        ("impossible: Ann counts", format!("fn act_counts() {{ {BURN} impossible(\"No.\"); }}")),
        ("expect it holds", format!("fn expect_it_holds() {{ {BURN} true }}")),
        (
            "Ann counts",
            format!("fn act_counts() {{ this.t += 1; }} fn always_up(nodes) {{ {BURN} nodes[0].t >= 0 }}"),
        ),
        (
            "Ann counts",
            format!(
                "fn act_counts() {{ this.t += 1; }} fn remember(nodes) {{ {BURN} this.t = nodes[0].t; }}"
            ),
        ),
    ] {
        let text = text(&[line; 100].join("; "), &format!("fn start() {{ this.t = 0; }} {script}"));
        let stopped_at = || {
            let lines = sequence::play(&text).unwrap().lines;
            let last = lines.into_iter().find(|line| line.verdict != Holds).expect(&script);
            assert!(last.verdict == NotPlayed && last.sentences[0].contains("used up the work"), "{last:#?}");
            last.number
        };
        let first = stopped_at();
        assert!(first > 10, "{script}");
        if script.contains("always_up") {
            assert_eq!(stopped_at(), first, "cached results count like the calls that they replace");
        }
    }
}

#[test]
fn a_handler_that_finds_its_request_impossible_changes_nothing() {
    let script = r#"fn on_request(r) { this.key = r.key; if me == 2 { impossible("Not here."); } reply(r, r.value); }"#;
    let played =
        check("Ann writes stock=7; expect Ann's key is stock; Ben writes 8", script, Impossible, "Not here.");
    let run = finished(&played.record);
    assert_eq!(run.node(netsplit_sim::id::NodeId::server(1)).fields, []);
    // The digest must not depend on the names that a page happens to be showing.
    let other = Names { keys: vec!["other".to_owned()], ..Names::default() };
    let saved = RunRecord::from_json(&played.record.to_json()).unwrap();
    assert_eq!(notation::with(Some(&other), || finished(&saved).digest()), run.digest());
    assert_eq!(run.node(netsplit_sim::id::NodeId::server(0)).fields[0].value, "stock");
}

#[test]
fn a_scripts_own_functions_keep_their_names() {
    let script = r#"fn impossible(why) { say("It is only a word."); } fn expect_more(n) { n + 1 }
        fn act_tries() { impossible("No."); this.n = expect_more(1); }"#;
    check("Ann tries; expect Ann's n is 2; Ann tries", script, Holds, "only a word");
    assert!(sequence::play(&text("expect 1 more", script)).is_err());
}

#[test]
fn a_mistake_names_its_line_and_keeps_the_servers() {
    for (text, line, words) in [
        (text("Ann waves", "fn start() {\n  let = 1;\n}"), 6, "(line 2 of the script: `let = 1;`)"),
        (text("Ann waves", "fn start() {\n\n  this.n += 1;\n}"), 7, "line 3 of the script"),
        (text("set limit=high", GIFTS), 2, "expected a number"),
        (text("set limt=3", GIFTS), 2, "Did you mean `set limit=3`?"),
        (text("Ann ofers 4 to Ben", GIFTS), 2, "Did you mean `Ann offers 4 to Ben`?"),
        (text("Ann writes 4", GIFTS), 2, "Its own lines are `<server> offers <amount> to <server>`"),
        (text("Ann waves", "fn waves() {}"), 2, "a function with `act_`"),
        (text("", "fn start() {}\nexpect Ann's n is 1"), 5, "move `expect Ann's n is 1` above it"),
        (text("expect Ann's most is nothing", GIFTS), 2, "no such line"),
        ("paxos 3\nS2 promises 1".to_owned(), 2, "handle “promise” by themselves"),
        ("paxos 3\nS1 prepares 1 to S2".to_owned(), 2, "Did you mean `S1 prepares 1, reaching S2`?"),
        ("lease-lock 3\nS3 acquires the lock".to_owned(), 2, "Did you mean `S3 acquires`?"),
        ("leader-follower 3\nS1 steps down".to_owned(), 2, "`<server> follows <server>`"),
        ("two-phase-commit 3\nS2 will vote yes".to_owned(), 2, "no such line"),
        ("ring-election 3".to_owned(), 1, "Did you mean `ring-election@3 3`?"),
        (text("expect Ann's totl is 4", GIFTS), 2, "Did you mean `expect Ann's total is 4`?"),
        ("script 3".to_owned(), 1, "below a line `code:`"),
        ("script my.rhai 3".to_owned(), 1, "only the command line can read “my.rhai”"),
        ("ring-election@9 3".to_owned(), 1, "there is no classic"),
        ("broadcast 3\nset order=casual".to_owned(), 2, "Did you mean `set order=causal`?"),
        ("paxos 3\nset acceptors=4\nS1 prepares".to_owned(), 2, "from 1 to the number of servers"),
    ] {
        let draft = Draft::new(&text).unwrap();
        let mistake = draft.mistake().expect(&text);
        assert!(mistake.line == line && mistake.problem.contains(words), "{mistake}\n{text}");
        assert_eq!((draft.text(), draft.played().record.scenario.nodes), (text.as_str(), 3));
    }
}

#[test]
fn own_lines_are_in_completion_and_help() {
    assert!(completions(&text("Ann o", GIFTS), 2).phrases.contains(&"offers".to_owned()));
    assert!(completions(&text("set li", GIFTS), 2).phrases.contains(&"limit=".to_owned()));
    assert_eq!(completions(&text("Ann o", GIFTS), 6).phrases, [""; 0]);
    let draft = Draft::new(&text("", GIFTS)).unwrap();
    let [(_, lines), ..] = topics(&draft, &*finished(&draft.played().record));
    assert_eq!(
        (lines[0].example.as_str(), lines[0].help),
        ("Ann offers 1 to Ben", "Gives some of its total away.")
    );
}

#[test]
fn a_pasted_text_is_a_script_only_if_its_whole_first_line_can_be_read() {
    for text in
        ["paxos 5", "Two phase commit C, P1, P2 # week 3", "script ../my.rhai A B", "ring-election@3 A B"]
    {
        assert!(sequence::is_sequence(text), "{text}");
    }
    for text in [
        "Paxos is hard",
        "snapshot",
        "Broadcast: 3 kinds",
        "script for 2 people",
        "paxos@3",
        "ann@example.org A",
    ] {
        assert!(!sequence::is_sequence(text), "{text}");
    }
    assert!(sequence::play("raft code other\ncode is elected").is_ok());
}
