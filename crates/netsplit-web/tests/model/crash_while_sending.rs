//! A crash while sending is added, described and edited as one fault.

use netsplit_scenarios::edit::code;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;
use netsplit_sim::time::SimTime;
use netsplit_view::text::script::script;
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;
use netsplit_web::state::session::ScriptEdit;

const N1: NodeId = NodeId::server(0);
const BROADCAST: &str = r#"
fn start() { if me == 1 { after(100, "go"); } }
fn on_go() { send(others, "news"); }
fn on_news(from, m) { this.got = 1; }"#;

fn send(model: &mut Model, msg: Msg) {
    model.update(msg);
    while model.tick(16.0, &|| 0.0).frames {}
}

/// Four servers, of which n1 broadcasts at 100 ms, with the cursor at this time.
fn page(millis: u64) -> Model {
    let mut model = cold_start("", Options::default(), true);
    model.update(Msg::OpenDocument { text: code::document(BROADCAST, 4), fragment: String::new() });
    model.update(Msg::Pause);
    send(&mut model, Msg::Seek(SimTime::from_millis(millis)));
    model
}

fn has_notice(model: &Model, part: &str) -> bool {
    model.ui().notices.iter().any(|notice| notice.text.contains(part))
}

#[test]
fn a_broadcast_in_flight_is_interrupted_at_once_and_one_undo_takes_it_back() {
    let mut model = page(100);
    send(&mut model, Msg::CrashWhileSending(N1));
    assert_eq!(model.session().run().status(N1), Status::Crashed);
    let lines = script(model.session().run());
    assert_eq!(lines[0].text, "n1 crashes while sending. Its last messages do not reach n3, n4.");
    assert_eq!(lines[1].text, "n1 crashed before its message to n3 left.");
    send(&mut model, Msg::Undo);
    assert!(model.session().record().script.is_empty());
}

#[test]
fn without_a_broadcast_in_flight_the_page_says_when_the_next_is_or_that_there_is_none() {
    let mut model = page(50);
    send(&mut model, Msg::CrashWhileSending(N1));
    assert_eq!(model.session().run().status(N1), Status::Up);
    assert!(has_notice(&model, "n1 will crash at"));
    let mut model = page(2_000);
    send(&mut model, Msg::CrashWhileSending(N1));
    assert!(has_notice(&model, "no broadcast by n1") && model.session().record().script.is_empty());
}

#[test]
fn the_crash_and_its_unsent_messages_are_edited_together() {
    let mut model = page(50);
    send(&mut model, Msg::CrashWhileSending(N1));
    let later = SimTime::from_millis(101);
    let mut after = |edit| {
        send(&mut model, Msg::Edit(edit));
        model.session().record().script.iter().map(|entry| (entry.at, entry.muted)).collect::<Vec<_>>()
    };
    assert_eq!(after(ScriptEdit::Move(0, later)), [(later, false); 3]);
    assert_eq!(after(ScriptEdit::Mute(0, true)), [(later, true); 3]);
    assert_eq!(after(ScriptEdit::Duplicate(0)), [(later, true); 6]);
    assert_eq!(after(ScriptEdit::Delete(3)), [(later, true); 3]);
}
