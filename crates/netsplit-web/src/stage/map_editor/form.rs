//! The form of the selected part or call, beside the stage or below it.

use std::rc::Rc;

use netsplit_map::{Call, Kind, Map, Part, Preset};
use netsplit_words::say;
use web_sys::HtmlSelectElement;
use yew::prelude::{
    Callback, Html, MouseEvent, NodeRef, Properties, classes, component, html, use_memo, use_node_ref,
};

use super::fields::{fields, refusal, text};
use crate::state::model::map_editing::{MapAction, MapEditing};
use crate::state::msg::{Dialog, Msg, Panel, SystemPart};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::{list, tick};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct SheetProps {
    pub app: AppHandle,
    /// Increases whenever the cursor passes an event, which may change a setting.
    pub revision: u64,
    /// Increases whenever the map may have changed.
    pub runs: u64,
}

/// Reads the model for the form. That is a component of its own, because drawing it again while the run plays
/// would discard what is being typed.
#[component]
pub(super) fn Sheet(props: &SheetProps) -> Html {
    let app = &props.app;
    let map = use_memo(props.runs, |_| app.read(|model| model.session().scenario().map()?.ok().map(Rc::new)));
    app.read(|model| {
        let (Some(map), Some(editing)) = ((*map).clone(), model.ui().map_editing.clone()) else {
            return Html::default();
        };
        let part = editing.part.as_deref().and_then(|name| model.shown_settings(&map, name));
        let compared = model.sides().versus().map(|_| model.sides().name(model.sides().in_hand()));
        // The instructions of a lesson must stay in view.
        let floats = !model.ui().has_sheet() && matches!(model.ui().side, None | Some(Panel::Lesson));
        html! {
            <section class={classes!("map-form", floats.then_some("floats"))} aria-label={say!("Map editor")}>
                <Form app={app.clone()} {map} {editing} {part} {compared} is_underway={model.is_underway()} />
            </section>
        }
    })
}

#[derive(Clone, PartialEq, Properties)]
struct FormProps {
    app: AppHandle,
    map: Rc<Map>,
    editing: MapEditing,
    /// The selected part, with the settings to show.
    part: Option<Part>,
    /// The name of this run, if there is another.
    compared: Option<String>,
    is_underway: bool,
}

#[component]
fn Form(props: &FormProps) -> Html {
    let callee = use_node_ref();
    let app = props.app.clone();
    let act = Callback::from(move |action: MapAction| app.send(action.into()));
    let content = match &props.part {
        None => props.overview(),
        Some(part) => match part.calls.iter().find(|call| props.editing.call.as_ref() == Some(&call.to)) {
            Some(call) => props.call_form(part, call, &act),
            None => props.part_form(part, &callee, &act),
        },
    };
    let warnings = props.map.warnings();
    html! {
        <>
            { props.chooser(&act) }
            { refusal(&props.editing, "") }
            if let Some(name) = &props.compared {
                <p class="soft">{ say!("Changes here affect only this run: {name}.", name) }</p>
            }
            { content }
            if !warnings.is_empty() {
                <ul class="map-warnings" aria-label={say!("Still to connect")}>
                    { for warnings.iter().map(|warning| html! { <li>{ warning.to_string() }</li> }) }
                </ul>
            }
        </>
    }
}

impl FormProps {
    fn does(&self, action: MapAction) -> Callback<MouseEvent> {
        self.app.sends(action.into())
    }

    fn chooser(&self, act: &Callback<MapAction>) -> Html {
        let mut names = vec![say!("none selected").to_owned()];
        names.extend(self.map.parts.iter().map(|part| part.name.clone()));
        let selected =
            self.part.as_ref().and_then(|part| self.map.position(&part.name)).map_or(0, |at| at + 1);
        let all = names.clone();
        let choose =
            act.reform(move |at: usize| MapAction::Select(all.get(at).filter(|_| at > 0).cloned(), None));
        html! { <div class="map-field">{ list(say!("Part"), &names, selected, choose) }</div> }
    }

    fn overview(&self) -> Html {
        html! {
            <>
                <p class="soft">{ say!("Click a part or an arrow to change it. A part from the palette is called by the selected one. Drag from a round handle to connect two parts.") }</p>
                if self.map.parts.iter().any(|part| part.at.is_some()) {
                    <div class="map-actions">{ button(ButtonStyle::Framed, say!("Automatic layout"), self.does(MapAction::ForgetPlaces)) }</div>
                }
            </>
        }
    }

    /// Says when a changed setting takes effect.
    fn timing(&self, part: &Part, act: &Callback<MapAction>) -> Html {
        if !self.is_underway || part.kind == Kind::Users {
            return Html::default();
        }
        let from_start = self.editing.from_start;
        let words = if from_start {
            say!(
                "These are the settings at the start. Changes that were made later in the run still take effect."
            )
        } else {
            say!(
                "A changed setting takes effect at the cursor. The servers and calls of a part always change from the start."
            )
        };
        html! {
            <div class="map-field map-timing">
                { tick(say!("Apply from the start").to_owned(), from_start, act.reform(MapAction::FromStart)) }
                <small>{ words }</small>
            </div>
        }
    }

    fn part_form(&self, part: &Part, callee: &NodeRef, act: &Callback<MapAction>) -> Html {
        let opens = |section| self.app.sends(Msg::OpenDialog(Dialog::System(section)));
        let client = self.map.position(&part.name).and_then(|at| self.map.nodes(at).first().copied());
        html! {
            <>
                <div class="map-field">
                    { text(say!("Name"), part.name.clone(), "", act.reform(MapAction::Rename)) }
                    { refusal(&self.editing, "name") }
                </div>
                { self.kind(part, act) }
                { self.timing(part, act) }
                { fields(&part.fields(), &self.editing, act) }
                if part.kind == Kind::Users {
                    <div class="map-actions">
                        { button(ButtonStyle::Framed, say!("Load and retries…"), opens(SystemPart::Clients(client))) }
                        { button(ButtonStyle::Framed, say!("Regions…"), opens(SystemPart::Regions)) }
                    </div>
                }
                if !matches!(part.kind, Kind::Database | Kind::View) {
                    { self.calls(part, callee) }
                }
                <div class="map-actions">
                    { button(ButtonStyle::Framed, say!("Duplicate"), self.does(MapAction::Duplicate)) }
                    { button(ButtonStyle::Framed, say!("Delete"), self.does(MapAction::Delete)) }
                </div>
            </>
        }
    }

    fn kind(&self, part: &Part, act: &Callback<MapAction>) -> Html {
        let (titles, choose) =
            (Kind::ALL.map(|kind| kind.title().to_owned()), act.reform(|at| MapAction::Kind(Kind::ALL[at])));
        let chosen = Kind::ALL.iter().position(|kind| *kind == part.kind).unwrap_or_default();
        html! {
            // A list keeps showing a refused choice unless it is recreated.
            <div class="map-field" key={self.editing.refusal_at("kind").unwrap_or_default()}>
                { list(say!("Kind of part"), &titles, chosen, choose) }
                { refusal(&self.editing, "kind") }
            </div>
        }
    }

    fn calls(&self, part: &Part, callee: &NodeRef) -> Html {
        let row = |(at, call): (usize, &Call)| {
            let name = &call.to;
            let (select, earlier) = (
                MapAction::Select(Some(part.name.clone()), Some(name.clone())),
                say!("Call {name} earlier", name),
            );
            html! {
                <li>
                    <button type="button" class="button framed" onclick={self.does(select)}>{ say!("Call to {name}", name) }</button>
                    if at > 0 {
                        <button type="button" class="button icon" aria-label={earlier.clone()} title={earlier.clone()}
                            onclick={self.does(MapAction::CallEarlier(name.clone()))}>{ "↑" }</button>
                    }
                </li>
            }
        };
        let is_free = |other: &&Part| {
            other.kind != Kind::Users
                && other.name != part.name
                && part.calls.iter().all(|call| call.to != other.name)
        };
        let others = Vec::from_iter(self.map.parts.iter().filter(is_free).map(|other| other.name.clone()));
        let (app, from, select) = (self.app.clone(), part.name.clone(), callee.clone());
        let connect = Callback::from(move |_: MouseEvent| {
            if let Some(select) = select.cast::<HtmlSelectElement>() {
                app.send(MapAction::Connect(from.clone(), select.value()).into());
            }
        });
        html! {
            <>
                <h3>{ say!("Calls") }</h3>
                <ol class="map-calls">{ for part.calls.iter().enumerate().map(row) }</ol>
                if !others.is_empty() {
                    <div class="map-field map-connect">
                        <label>
                            <span>{ say!("Add a call to") }</span>
                            <select ref={callee.clone()}>
                                { for others.iter().enumerate().map(|(at, name)| html! {
                                    <option key={name.clone()} value={name.clone()} selected={at == 0}>{ name }</option>
                                }) }
                            </select>
                        </label>
                        { button(ButtonStyle::Framed, say!("Connect"), connect) }
                    </div>
                }
            </>
        }
    }

    fn call_form(&self, part: &Part, call: &Call, act: &Callback<MapAction>) -> Html {
        let back = MapAction::Select(Some(part.name.clone()), None);
        html! {
            <>
                <h3>{ say!("Call to {name}", name = call.to) }</h3>
                { self.timing(part, act) }
                { preset(part.kind, call, act) }
                { fields(&part.fields_of(call), &self.editing, act) }
                <div class="map-actions">
                    { button(ButtonStyle::Framed, say!("Back to the part"), self.does(back)) }
                    { button(ButtonStyle::Framed, say!("Delete"), self.does(MapAction::Delete)) }
                </div>
            </>
        }
    }
}

fn preset(kind: Kind, call: &Call, act: &Callback<MapAction>) -> Html {
    let presets = Preset::of_kind(kind);
    if presets.is_empty() {
        return Html::default();
    }
    let current = presets.iter().position(|preset| preset.applied_to(call) == *call);
    let mut names = Vec::from_iter(presets.iter().map(|preset| preset.title().to_owned()));
    // This entry only describes the call, so it is absent while a preset does.
    names.extend(current.is_none().then(|| say!("own settings").to_owned()));
    let act = act.clone();
    let choose = Callback::from(move |at: usize| {
        if let Some(preset) = presets.get(at) {
            act.emit(MapAction::Preset(*preset));
        }
    });
    html! {
        <div class="map-field">
            { list(say!("Preset"), &names, current.unwrap_or(presets.len()), choose) }
            <small>{ current.map_or(say!("Fills in the settings of a well-known library."), |at| presets[at].remark()) }</small>
        </div>
    }
}
