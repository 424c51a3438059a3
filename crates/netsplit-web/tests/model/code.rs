//! Editing the source code of a scripted protocol.

use netsplit_scenarios::edit::code;
use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;
use netsplit_web::state::layout::Viewport;
use netsplit_web::state::model::{CompareWith, Model, cold_start};
use netsplit_web::state::msg::{Msg, Origin, Panel};
use netsplit_web::state::options::Options;

fn page(fragment: &str) -> Model {
    let mut model = cold_start(fragment, Options::default(), false);
    if model.ui().side != Some(Panel::Code) {
        model.update(Msg::Panel(Panel::Code));
    }
    model.update(Msg::Pause);
    model.update(Msg::Seek(SimTime::from_millis(2_600)));
    while model.tick(16.0, &|| 0.0).frames {}
    model
}

fn text(model: &Model) -> String {
    code::text(model.session().scenario()).expect("it is a text").into_owned()
}

fn leader(model: &Model) -> String {
    let view = model.session().run().node(NodeId::server(0));
    view.fields.iter().find(|field| field.name == "leader").expect("it is remembered").value.clone()
}

#[test]
fn another_text_runs_with_the_same_seed_and_faults_up_to_the_same_moment() {
    let mut model = page("#scenario=script/bully-election@1&t=0");
    assert_eq!(model.ui().side, Some(Panel::Code));
    let (before, original) = (model.session().run().now(), text(&model));
    assert_eq!(leader(&model), "4", "n5 has crashed");
    // The server with the lowest number becomes the leader.
    let changed = original.replace("other > me", "other < me").replace("from < me", "from > me");
    model.update(Msg::Code(changed.clone()));
    assert_eq!((leader(&model), model.session().run().now()), ("1".to_owned(), before));
    assert_eq!(model.session().run().fault_schedule().len(), 3);
    assert_eq!(text(&model), changed);
    let link = model.fragment(&model.sides().position());
    let reopened = cold_start(&link, Options::default(), false);
    assert_eq!(reopened.ui().side, Some(Panel::Code), "it is the user's own code now");
    assert_eq!(
        reopened.session().run().digest(),
        model.session().run().digest(),
        "the link carries the text"
    );
    model.update(Msg::Code(original));
    assert_eq!(leader(&model), "4");
}

#[test]
fn a_text_with_a_mistake_waits_and_the_last_one_goes_on() {
    let mut model = page("#scenario=script/new-protocol&t=0");
    let digest = model.session().run().digest();
    model.update(Msg::Code("fn start() {".to_owned()));
    let draft = model.ui().draft.clone().expect("it waits");
    assert_eq!(draft.text, "fn start() {");
    assert!(draft.mistake.starts_with("line 1, column "), "{}", draft.mistake);
    assert_eq!(model.session().run().digest(), digest);
    model.update(Msg::Code(text(&model)));
    assert_eq!(model.ui().draft, None);
}

#[test]
fn an_event_lights_the_lines_that_it_has_run() {
    let mut model = page("#scenario=script/bully-election@1&t=0");
    let text = text(&model);
    let line_of =
        |words: &str| text.lines().position(|line| line.contains(words)).expect("it stands there") + 1;
    // n4 has won the election.
    model.update(Msg::Seek(SimTime::from_millis(2_500)));
    model.update(Msg::ChooseLine(line_of("this.leader = me;")));
    while model.tick(16.0, &|| 0.0).frames {}
    let (line, moments) = model.chosen_line().expect("it was looked for");
    let led: Vec<_> = moments.iter().map(|moment| moment.step).collect();
    assert_eq!(line, line_of("this.leader = me;"));
    assert!(led.len() >= 2, "n5 has led, then n4: {led:?}");
    model.update(Msg::SeekStep(led[0]));
    while model.tick(16.0, &|| 0.0).frames {}
    let lit = model.lit_lines().expect("the run rests");
    assert!(lit.contains(&line) && !lit.contains(&line_of("on_silence")), "{lit:?}");
}

#[test]
fn a_changed_text_runs_beside_the_one_that_it_came_from() {
    let mut model = page("#scenario=script/bully-election@1&t=0");
    let original = text(&model);
    let value = ParamValue::Name(original.clone());
    model.update(Msg::Code(original.replace("BEATS = 60", "BEATS = 90")));
    model.update(Msg::Compare(CompareWith::Param("code", value)));
    assert_eq!(model.sides().names(), ["BEATS = 90", "BEATS = 60"]);
}

#[test]
fn other_protocols_have_no_text() {
    let mut model = page("#scenario=script/new-protocol");
    assert!(model.shown_panels().has(Panel::Code));
    model.update(Msg::Open("#scenario=raft/playground".to_owned(), netsplit_web::state::msg::Origin::Inside));
    assert!(!model.shown_panels().has(Panel::Code));
    assert_eq!(model.ui().side, Some(Panel::Inspector));
}

#[test]
fn a_reset_takes_faults_away_and_keeps_the_text() {
    let mut model = page("#scenario=script/new-protocol&t=0");
    let mine = text(&model).replace("this.greeted += 1", "this.greeted += 2");
    model.update(Msg::Code(mine.clone()));
    model.update(Msg::Servers(5));
    assert_eq!(model.session().run().topology().servers, 5);
    model.update(Msg::Reset);
    assert_eq!((text(&model), model.session().run().topology().servers), (mine, 3));
}

const TOKEN_RING: &str = "// Token ring: one server
// at a time holds the token.
fn start() { this.passes = 0; }";

fn description(model: &Model) -> (&str, &str) {
    let scenario = model.session().scenario();
    (scenario.title.as_str(), scenario.summary.as_str())
}

#[test]
fn an_own_protocol_has_its_own_title_and_summary_until_the_original_is_back() {
    let mut model = page("#scenario=script/new-protocol&t=0");
    let (original, opened) = (text(&model), model.session().scenario().clone());
    model.update(Msg::Code(original.replace("+= 1", "+= 2")));
    assert_eq!(description(&model).1, "A protocol of your own: servers greet each other.");
    model.update(Msg::Code(TOKEN_RING.to_owned()));
    model.update(Msg::Reset);
    assert_eq!(description(&model), ("Token ring", "Token ring: one server at a time holds the token."));

    let mut reloaded = page(&model.shared());
    reloaded.update(Msg::Code("fn start() {}".to_owned()));
    assert_eq!(description(&reloaded), ("Your protocol", ""));
    reloaded.update(Msg::Code(format!("// {}\nfn start() {{}}", "très long ".repeat(100))));
    assert!(description(&page(&reloaded.shared())).0.starts_with("très long"), "the link still opens");

    model.update(Msg::Code(original));
    assert_eq!(model.session().scenario(), &opened);
}

#[test]
fn an_experiment_with_a_classic_keeps_its_story() {
    let fragment = "#scenario=script/bully-election&t=0";
    let mut model = page(fragment);
    model.update(Msg::Code(text(&model) + "\nconst SPARE = 1;"));
    assert_eq!(description(&model), description(&page(fragment)));
}

#[test]
fn an_assignment_keeps_the_title_that_its_author_chose() {
    let mut model = page("#scenario=script/new-protocol&t=0");
    let mut assignment = model.session().record().clone();
    assignment.scenario.title = "Homework 3".to_owned();
    model.update(Msg::OpenDocument { text: assignment.to_json(), fragment: String::new() });
    model.update(Msg::Code(TOKEN_RING.to_owned()));
    assert_eq!(description(&model), ("Homework 3", assignment.scenario.summary.as_str()));
}

#[test]
fn branches_are_named_after_what_was_edited_in_them() {
    let mut model = page("#scenario=script/new-protocol&t=0");
    let mine = text(&model) + "fn twice(n) {\n    let sum = n;\n    sum += n;\n    sum\n}\n";
    model.update(Msg::Code(mine.clone()));
    model.update(Msg::Seek(SimTime::from_millis(1_000)));
    while model.tick(16.0, &|| 0.0).frames {}
    model.update(Msg::Intervene { what: Intervention::Pause(NodeId::server(0)), sketch: None });
    model.update(Msg::Code(mine + "const WAIT = 5;"));
    let names: Vec<&str> = model.session().branches().iter().map(|branch| branch.name.as_str()).collect();
    assert_eq!(names, ["edited twice", "const WAIT = 5"]);
}

#[test]
fn on_a_phone_a_new_protocol_opens_with_its_editor_and_a_classic_does_not() {
    for (scenario, sheet) in [(code::NEW, Some(Panel::Code)), ("script/chord", None)] {
        let mut model = cold_start("", Options::default(), false);
        model.update(Msg::Viewport(Viewport::new(390.0, 664.0)));
        model.update(Msg::Open(format!("#scenario={scenario}"), Origin::Inside));
        assert_eq!(model.ui().shown_beside(), sheet, "{scenario}");
    }
}
