//! Adding entries to the fault schedule without using the stage.

use netsplit_scenarios::document::run_record::Entry;
use netsplit_sim::history::Operation;
use netsplit_sim::id::{Link, NodeId, TimerName, Topology};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_view::panels::menu::SLOW_DISK;
use netsplit_view::stage::wall;
use netsplit_words::{say, told, word};
use web_sys::{Event, HtmlSelectElement};
use yew::prelude::{Callback, Html, TargetCast, html};

use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::state::session::ScriptEdit;
use crate::state::stage_contract::AppHandle;

/// Builds the default intervention for a new entry, targeting this node or link.
type Make = fn(&Model, NodeId, Link) -> Intervention;

/// The kinds of entries that can be added, with their names.
const KINDS: [(&str, Make); 16] = [
    (word!("Crash"), |_, node, _| Intervention::Crash(node, CrashKind::KeepWritten)),
    (word!("Crash, losing unsynced writes"), |_, node, _| Intervention::Crash(node, CrashKind::LoseUnsynced)),
    (word!("Crash, losing the disk"), |_, node, _| Intervention::Crash(node, CrashKind::LoseDisk)),
    (word!("Restart"), |_, node, _| Intervention::Restart(node)),
    (word!("Pause"), |_, node, _| Intervention::Pause(node)),
    (word!("Resume"), |_, node, _| Intervention::Resume(node)),
    (word!("Slow a disk down"), |_, node, _| Intervention::SetDisk(node, Some(SLOW_DISK))),
    (word!("Restore a disk"), |_, node, _| Intervention::SetDisk(node, None)),
    (word!("Shift a clock"), |_, node, _| Intervention::ClockOffset(node, 100_000_000)),
    (word!("Let a clock drift"), |_, node, _| Intervention::ClockDrift(node, 10_000)),
    (word!("Raise a wall"), |model, node, _| raise(model, node)),
    (word!("Remove a wall"), |model, _, _| last_wall(model)),
    (word!("Change a link"), |model, _, link| {
        Intervention::SetLink(link, model.session().run().link_model(link).clone())
    }),
    (word!("Restore a link"), |_, _, link| Intervention::ResetLink(link)),
    (word!("Fire a timer"), |_, node, _| Intervention::FireTimer(node, TimerName(0))),
    (word!("Client operation"), |_, _, _| Intervention::Request {
        client: NodeId::client(0),
        operation: Operation::read(0),
        via: None,
    }),
];

/// Renders the list of entries that can be added at the cursor.
pub(crate) fn add(app: &AppHandle) -> Html {
    let sent = app.clone();
    let onchange = Callback::from(move |event: Event| {
        let Some(select) = event.target_dyn_into::<HtmlSelectElement>() else { return };
        let chosen = usize::try_from(select.selected_index() - 1).ok();
        let entry = chosen.and_then(|kind| sent.read(|model| entry(model, kind)));
        select.set_selected_index(0);
        if let Some(entry) = entry {
            sent.send(Msg::Edit(ScriptEdit::Add(vec![entry])));
        }
    });
    let clients = app.read(|model| model.session().run().topology().clients);
    // A client operation needs a client.
    let kinds = KINDS.iter().filter(|(name, _)| clients > 0 || *name != word!("Client operation"));
    html! {
        <select class="field" aria-label={say!("Add to the fault schedule at the cursor")} {onchange}>
            <option selected=true>{ say!("Add at the cursor…") }</option>
            { for kinds.map(|(name, _)| html! { <option>{ told(name) }</option> }) }
        </select>
    }
}

/// An entry of this kind at the cursor, after all events at that instant.
fn entry(model: &Model, kind: usize) -> Option<Entry> {
    let session = model.session();
    let (_, make) = KINDS.get(kind)?;
    let topology = session.run().topology();
    let what = make(model, NodeId::server(0), first_link(topology)?);
    Some(Entry { at: session.run().now(), rank: u32::MAX, what, sketch: None, muted: false })
}

fn first_link(topology: Topology) -> Option<Link> {
    let mut others = topology.everyone().filter(|id| *id != NodeId::server(0));
    others.next().map(|other| Link::new(NodeId::server(0), other))
}

/// A wall around one node.
fn raise(model: &Model, node: NodeId) -> Intervention {
    let round = |link: &Link| link.from == node || link.to == node;
    let mut cuts = std::collections::BTreeSet::new();
    cuts.extend(wall::links(model.session().run().topology()).filter(round));
    Intervention::SetWall(model.sides().free_wall(), cuts)
}

/// Removes the most recently created wall.
fn last_wall(model: &Model) -> Intervention {
    let raised = model.session().record().script.iter().rev().find_map(|entry| match entry.what {
        Intervention::SetWall(wall, _) => Some(wall),
        _ => None,
    });
    Intervention::RemoveWall(raised.unwrap_or(model.sides().free_wall()))
}
