//! The text of a host page acts on its figure.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::id::NodeId;
use netsplit_sim::run::Status;
use netsplit_web::embed::host_request::HostCommand;
use netsplit_web::embed::run_command::run_command;
use netsplit_web::state::model::Model;
use netsplit_web::state::msg::Selection;

use crate::layout::{LABS, open, viewport};

fn figure(query: &str, fragment: &str) -> Model {
    open(&format!("?embed=1{query}"), fragment, viewport(343, 480, true))
}

pub(crate) fn act(model: &mut Model, action: &str) -> Result<(), String> {
    run_command(model, HostCommand::Do(action.to_owned()), &|| 0.0).1.map(drop)
}

#[test]
fn the_host_cuts_heals_crashes_and_selects() {
    let mut model = figure("", LABS[0]);
    act(&mut model, "do:cut:n3,c1|n1,n2,c2").unwrap();
    assert!(model.session().run().walls().len() == 1 && model.playback().playing());
    for action in ["heal", "heal", "crash:n2", "select:n3"] {
        act(&mut model, action).unwrap();
    }
    let run = model.session().run();
    assert!(run.walls().is_empty() && run.status(NodeId::server(1)) == Status::Crashed);
    assert_eq!(model.ui().selection, Some(Selection::Node(NodeId::server(2))));
    act(&mut model, "reset").unwrap();
    assert!(model.session().record().script.is_empty() && model.ui().notices.is_empty());
    assert_eq!(model.session().run().now(), model.ui().opened_at);
    assert_eq!(run_command(&mut model, HostCommand::Reset, &|| 0.0).1.unwrap()["state"]["step"], 0);
}

#[test]
fn a_setting_of_a_labs_control_keeps_the_moment_and_the_wall() {
    let settings = [
        (LABS[0], "set:design=ap", "design", ParamValue::Name("ap".to_owned())),
        (LABS[1], "set:R=1", "r", ParamValue::Number(1)),
    ];
    for (lab, action, name, value) in settings {
        let mut model = figure("&play=0", lab);
        ["cut:n1|n2,n3", "go:600ms"].into_iter().try_for_each(|it| act(&mut model, it)).unwrap();
        let before = model.session().run().now();
        act(&mut model, action).unwrap();
        let run = model.session().run();
        assert_eq!((run.now(), run.walls().len()), (before, 1));
        assert_eq!(model.session().scenario().params.get(name), Some(&value));
    }
}

#[test]
fn what_is_locked_or_wrong_changes_nothing_and_says_why() {
    for (query, lab, action, reason) in [
        ("&lock=faults", LABS[0], "cut:n1|n2", "Faults are locked"),
        ("&lock=faults", LABS[0], "heal", "Faults are locked"),
        ("&lock=all", LABS[0], "crash:n1", "Faults are locked"),
        ("&lock=requests", LABS[0], "ask:c1:read:0", "operations are locked"),
        ("&lock=params", LABS[0], "set:design=ap", "design is locked"),
        ("&lock=r:2..3", LABS[1], "set:r=1", "between 2 and 3"),
        ("&lock=seed", LABS[2], "seed:9", "seed is locked"),
        ("", LABS[1], "set:r=9", "9"),
        ("", LABS[0], "set:colour=red", "no parameter colour"),
        ("", LABS[0], "crash:n77", "n77"),
        ("", LABS[0], "cut:n1|n77", "n77"),
        ("", LABS[0], "select:c9", "c9"),
        ("", LABS[0], "show:history", "no panel history"),
        ("", LABS[0], "dance", "expected one of"),
    ] {
        let mut model = figure(query, lab);
        let before = model.session().record().clone();
        let refused = act(&mut model, action).expect_err(action);
        assert!(refused.contains(reason), "{action}: {refused}");
        assert!(!query.is_empty() || model.ui().notices.is_empty(), "only the host is told of {action}");
        assert!(*model.session().record() == before, "{action}");
    }
}
