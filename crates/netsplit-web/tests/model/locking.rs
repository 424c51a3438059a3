//! An action that would be rejected is disabled and shows the reason.

use netsplit_sim::id::NodeId;
use netsplit_view::panels::menu::Item;
use netsplit_view::stage::layout::StageSize;
use netsplit_web::state::model::{MenuAction, Model, cold_start};
use netsplit_web::state::msg::{Msg, Selection, Tool};
use netsplit_web::state::options::Options;
use netsplit_web::state::stage_contract::Side;

fn page(query: &str, scenario: &str) -> Model {
    cold_start(&format!("#scenario={scenario}"), Options::parse(query), true)
}

/// The items of a server's menu.
fn items(model: &Model, server: u16) -> Vec<Item<MenuAction>> {
    let scene = model.session().scene(StageSize::default());
    let menu = model
        .menu(Side::First, &scene, Selection::Node(NodeId::server(server)))
        .expect("the server is there");
    menu.groups.into_iter().flatten().collect()
}

/// Returns the reason why the named item is disabled.
fn reason(model: &Model, name: &str) -> Option<String> {
    let item = items(model, 0).into_iter().find(|item| item.label == name);
    item.unwrap_or_else(|| panic!("no item says {name}")).disabled
}

#[test]
fn a_locked_item_of_a_menu_says_who_locked_it_and_looking_stays_possible() {
    let model = page("?lock=faults", "raft/playground");
    assert!(reason(&model, "Crash").is_some_and(|reason| reason.starts_with("Faults are locked")));
    assert!(reason(&model, "Set its clock…").is_some_and(|reason| reason.starts_with("Faults are locked")));
    assert_eq!(reason(&model, "Crash while sending"), reason(&model, "Crash"));
    assert_eq!(reason(&model, "Inspect"), None);
    assert_eq!(reason(&model, "Send a client operation to n1…"), None);
    let model = page("?lock=requests", "raft/playground");
    assert!(reason(&model, "Send a client operation to n1…").is_some());
    assert_eq!(reason(&model, "Crash"), None);
    assert_eq!(reason(&model, "Crash while sending"), None);
}

#[test]
fn an_order_that_a_server_has_carried_out_already_is_disabled() {
    let model = page("", "quorum-replication/playground");
    assert_eq!(reason(&model, "Join").as_deref(), Some("it changes nothing"));
    assert_eq!(reason(&model, "Leave"), None);
}

#[test]
fn without_clients_nothing_can_be_requested() {
    let with_clients = page("", "raft/playground");
    assert_eq!(with_clients.locked(&Msg::Tool(Tool::Request)), None);
    let without = page("", "raft/first-election");
    assert_eq!(without.session().run().topology().clients, 0);
    assert!(without.locked(&Msg::Tool(Tool::Request)).is_some_and(|reason| reason.contains("no client")));
}
