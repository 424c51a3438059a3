//! The dialog for defining a partition by ticking nodes instead of drawing a line.

use netsplit_sim::id::{NodeId, WallId};
use netsplit_sim::intervention::Intervention;
use netsplit_view::stage::groups::Partition;
use netsplit_words::say;
use yew::prelude::{Callback, Html, Properties, SubmitEvent, UseStateHandle, component, html, use_state};

use super::partition_plan::{self, CutDirection, GROUPS, Plan};
use crate::state::msg::Msg;
use crate::state::session::ScriptEdit;
use crate::state::stage_contract::AppHandle;

/// The properties of the dialog.
#[derive(Clone, PartialEq, Properties)]
pub struct PartitionProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The wall to edit.
    pub wanted: EditedWall,
}

/// The wall that the dialog edits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditedWall {
    /// A new wall.
    New,
    /// An active wall.
    Standing(WallId),
    /// The wall that a fault schedule entry creates.
    Line(usize),
}

impl EditedWall {
    const fn standing(self) -> Option<WallId> {
        match self {
            Self::Standing(wall) => Some(wall),
            Self::New | Self::Line(_) => None,
        }
    }
}

/// The dialog's current choices.
type Ticked = UseStateHandle<Plan>;

/// The content of the dialog.
#[component]
pub fn PartitionDialog(props: &PartitionProps) -> Html {
    let (app, wanted) = (&props.app, props.wanted);
    let ticked = use_state(|| opening(app, wanted));
    let (partition, sides) = app.read(|model| {
        let partition = ticked.partition(model.session().layout());
        let sides = partition_plan::sides(model.session().run(), &partition.cuts, wanted.standing());
        (partition, sides)
    });
    let empty = partition.cuts.is_empty();
    let verb = if wanted == EditedWall::New { say!("Raise the wall") } else { say!("Move the wall") };
    let name = partition.name.clone();
    let onsubmit = {
        let app = app.clone();
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if !empty {
                raise(&app, wanted, &partition);
            }
        })
    };
    html! {
        <form class="partition" {onsubmit}>
            <p>{ say!("Links between different groups are cut. A node in no group keeps all its links.") }</p>
            { table(&ticked) }
            { ways(&ticked) }
            <ul class="sides" aria-label={say!("What each side can do")}>
                { for sides.iter().map(|(names, text)| html! { <li><b>{ names }</b>{ text }</li> }) }
            </ul>
            <footer>
                <span role="status">{ if empty { say!("No link is cut yet: move a node to another group.").to_owned() } else { name } }</span>
                <button type="button" onclick={app.sends(Msg::CloseDialog)}>{ say!("Cancel") }</button>
                <button type="submit" class="is-main" aria-disabled={empty.then_some("true")}>{ verb }</button>
            </footer>
        </form>
    }
}

fn opening(app: &AppHandle, wanted: EditedWall) -> Plan {
    app.read(|model| {
        let session = model.session();
        let scene = session.scene(netsplit_view::stage::layout::StageSize::default());
        let drawn = match wanted {
            EditedWall::New => None,
            EditedWall::Standing(wall) => scene.sketches.get(&wall).cloned(),
            EditedWall::Line(line) => {
                session.record().script.get(line).and_then(|entry| entry.sketch.clone())
            }
        };
        Plan::new(session.run().topology(), drawn.as_ref().map(|sketch| (sketch, &scene.layout)))
    })
}

fn raise(app: &AppHandle, wanted: EditedWall, partition: &Partition) {
    let (cuts, sketch) = (partition.cuts.clone(), partition.sketch.clone());
    let msg = app.read(|model| {
        let script = &model.session().record().script;
        let raised = |line: usize| match script.get(line)?.what {
            Intervention::SetWall(wall, _) => Some(wall),
            _ => None,
        };
        match wanted {
            EditedWall::Line(line) => raised(line)
                .map(|wall| Msg::Edit(ScriptEdit::Replace(line, Intervention::SetWall(wall, cuts), sketch))),
            EditedWall::New | EditedWall::Standing(_) => {
                let wall = wanted.standing().unwrap_or_else(|| model.sides().free_wall());
                Some(Msg::Intervene { what: Intervention::SetWall(wall, cuts), sketch })
            }
        }
    });
    if let Some(msg) = msg {
        app.send(msg);
    }
    app.send(Msg::CloseDialog);
}

fn table(ticked: &Ticked) -> Html {
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ say!("who") }</th>
                    { for GROUPS.iter().map(|name| html! { <th scope="col">{ name }</th> }) }
                    <th scope="col">{ say!("none") }</th>
                </tr>
            </thead>
            <tbody>{ for ticked.everyone.iter().map(|&id| row(ticked, id, &format!("{id:#}"))) }</tbody>
        </table>
    }
}

fn row(ticked: &Ticked, id: NodeId, name: &str) -> Html {
    let columns = (0..GROUPS.len()).map(Some).chain([None]);
    html! {
        <tr key={id.to_string()}>
            <th scope="row">{ name }</th>
            { for columns.map(|group| cell(ticked, id, name, group)) }
        </tr>
    }
}

fn cell(ticked: &Ticked, id: NodeId, node: &str, group: Option<usize>) -> Html {
    let onchange = {
        let ticked = ticked.clone();
        Callback::from(move |_| {
            let mut next = (*ticked).clone();
            next.put(id, group);
            ticked.set(next);
        })
    };
    let name = match group {
        Some(group) => say!("{node} in {group}", node, group = GROUPS[group]),
        None => say!("{node} in no group", node),
    };
    html! {
        <td>
            <label>
                <input type="radio" name={format!("group-{id}")} aria-label={name}
                    checked={ticked.groups.get(&id).copied() == group} {onchange} />
            </label>
        </td>
    }
}

fn ways(ticked: &Ticked) -> Html {
    let usable = ticked.has_direction();
    let option = |ways: CutDirection, text: &'static str| {
        let ticked_now = ticked.ways == ways;
        let ticked = ticked.clone();
        let onchange = Callback::from(move |_| ticked.set(Plan { ways, ..(*ticked).clone() }));
        html! {
            <label>
                <input type="radio" name="ways" checked={ticked_now} disabled={!usable && ways != CutDirection::Both} {onchange} />
                { text }
            </label>
        }
    };
    html! {
        <fieldset class="ways">
            <legend>{ say!("What is cut") }</legend>
            { option(CutDirection::Both, say!("both ways")) }
            { option(CutDirection::FromA, say!("messages from A to B")) }
            { option(CutDirection::FromB, say!("messages from B to A")) }
        </fieldset>
    }
}
