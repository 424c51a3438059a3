//! The form for a fault schedule entry's action and target; every part is editable.

use netsplit_sim::conditions::Condition;
use netsplit_sim::id::{Link, NodeId, OrderName, TamperName, Topology};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_words::{say, told, word};
use yew::prelude::{Callback, Html, Properties, UseStateHandle, component, html, use_state};

use super::what_typed::Typed;
use crate::stage::forms::request_form::RequestOptions;
use crate::state::msg::{Dialog, Msg, Panel, SystemPart};
use crate::state::session::ScriptEdit;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::choice;

/// The entry being edited.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct WhatProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Its index in the fault schedule.
    pub index: usize,
    /// Its intervention.
    pub what: Intervention,
}

/// The kinds of crashes.
const CRASHES: [(CrashKind, &str); 3] = [
    (CrashKind::KeepWritten, word!("keeps what it wrote")),
    (CrashKind::LoseUnsynced, word!("loses unsynced writes")),
    (CrashKind::LoseDisk, word!("loses its disk")),
];

/// The form for an entry's intervention. It is a component because typed input is applied only on request.
#[component]
pub(super) fn WhatForm(props: &WhatProps) -> Html {
    let typed = use_state(|| {
        Typed::of(&props.what, props.app.read(|model| RequestOptions::of(model.session().run())))
    });
    html! {
        <div class="what-form">
            { targets(props) }
            { numbers(props, &typed) }
        </div>
    }
}

impl WhatProps {
    /// Replaces the entry's intervention.
    fn replace(&self, what: Intervention) {
        self.app.send(Msg::Edit(ScriptEdit::Replace(self.index, what, None)));
    }

    fn topology(&self) -> Topology {
        self.app.read(|model| model.session().run().topology())
    }

    /// A drop-down list for one field of the intervention.
    fn choose<T: PartialEq + Copy + 'static>(
        &self,
        label: &'static str,
        all: Vec<(T, String)>,
        now: T,
        become_with: impl Fn(T) -> Intervention + 'static,
    ) -> Html {
        let names: Vec<String> = all.iter().map(|(_, name)| name.clone()).collect();
        let selected = all.iter().position(|(value, _)| *value == now).unwrap_or_default();
        let props = self.clone();
        let chosen = Callback::from(move |index: usize| {
            if let Some((value, _)) = all.get(index) {
                props.replace(become_with(*value));
            }
        });
        choice(label, &names, selected, chosen)
    }

    fn server(&self, now: NodeId, become_with: impl Fn(NodeId) -> Intervention + 'static) -> Html {
        self.choose(word!("server"), self.named(self.topology().servers()), now, become_with)
    }

    fn anyone(&self, now: NodeId, become_with: impl Fn(NodeId) -> Intervention + 'static) -> Html {
        self.choose(word!("node"), self.named(self.topology().everyone()), now, become_with)
    }

    /// Drop-down lists for the sender and the receiver.
    fn ends(&self, link: Link, become_with: impl Fn(Link) -> Intervention + Clone + 'static) -> Html {
        let topology = self.topology();
        let linked = move |from: NodeId, to: NodeId| from != to && !(from.is_client() && to.is_client());
        let senders = self.named(topology.everyone().filter(|from| linked(*from, link.to)));
        let receivers = self.named(topology.everyone().filter(|to| linked(link.from, *to)));
        let other = become_with.clone();
        html! {
            <>
                { self.choose(word!("from"), senders, link.from, move |from| become_with(Link::new(from, link.to))) }
                { self.choose(word!("to"), receivers, link.to, move |to| other(Link::new(link.from, to))) }
            </>
        }
    }

    fn named(&self, nodes: impl Iterator<Item = NodeId>) -> Vec<(NodeId, String)> {
        nodes.map(|id| (id, format!("{id:#}"))).collect()
    }
}

/// The controls for the intervention's target and variant.
fn targets(props: &WhatProps) -> Html {
    match props.what.clone() {
        Intervention::Crash(id, kind) => {
            let kinds = CRASHES.iter().map(|(kind, name)| (*kind, told(name).to_owned())).collect();
            html! {
                <>
                    { props.server(id, move |id| Intervention::Crash(id, kind)) }
                    { props.choose(word!("and"), kinds, kind, move |kind| Intervention::Crash(id, kind)) }
                </>
            }
        }
        Intervention::Restart(id) => props.server(id, Intervention::Restart),
        Intervention::Pause(id) => props.server(id, Intervention::Pause),
        Intervention::Resume(id) => props.server(id, Intervention::Resume),
        // A map's change has its own servers, and is edited on the map.
        Intervention::Order(..) if props.app.read(|model| model.session().scenario().has_map()) => {
            Html::default()
        }
        Intervention::Order(id, order) => {
            let orders = props.app.read(|model| model.session().run().about().orders);
            let orders = (0..).map(OrderName).zip(orders.iter().map(|order| order.name.to_owned()));
            html! {
                <>
                    { props.server(id, move |id| Intervention::Order(id, order)) }
                    { props.choose(word!("is told to"), orders.collect(), order, move |order| Intervention::Order(id, order)) }
                </>
            }
        }
        Intervention::Tamper(id, how) => {
            let tampers = props.app.read(|model| model.session().run().about().tampers);
            let tampers = (0..).map(TamperName).zip(tampers.iter().map(|known| known.name.to_owned()));
            props.choose(word!("tampering"), tampers.collect(), how, move |how| Intervention::Tamper(id, how))
        }
        Intervention::ClockOffset(id, by) => props.anyone(id, move |id| Intervention::ClockOffset(id, by)),
        Intervention::ClockDrift(id, by) => props.anyone(id, move |id| Intervention::ClockDrift(id, by)),
        Intervention::FireTimer(id, timer) => {
            let kinds = props.app.read(|model| model.session().run().about().timers);
            let timers =
                (0..).map(netsplit_sim::id::TimerName).zip(kinds.iter().map(|kind| kind.name.to_owned()));
            html! {
                <>
                    { props.anyone(id, move |id| Intervention::FireTimer(id, timer)) }
                    { props.choose(word!("timer"), timers.collect(), timer, move |timer| Intervention::FireTimer(id, timer)) }
                </>
            }
        }
        Intervention::SetLink(link, model) => {
            props.ends(link, move |link| Intervention::SetLink(link, model.clone()))
        }
        Intervention::ResetLink(link) => props.ends(link, Intervention::ResetLink),
        Intervention::SetWall(..) => button(
            ButtonStyle::Framed,
            say!("Choose which node is on which side…"),
            props.app.sends(Msg::OpenDialog(Dialog::WallOfLine(props.index))),
        ),
        Intervention::SetDisk(id, delay) => {
            props.server(id, move |id| Intervention::SetDisk(id, delay.clone()))
        }
        Intervention::Set(condition) => {
            let part = |part| Msg::OpenDialog(Dialog::System(part));
            let opens = match *condition {
                Condition::Regions(_) => part(SystemPart::Regions),
                Condition::Retries(_) => part(SystemPart::Clients(None)),
                Condition::Capacity(_) => part(SystemPart::Servers),
                Condition::Model(_) => Msg::Panel(Panel::Settings),
            };
            button(ButtonStyle::Framed, say!("Change…"), props.app.sends(opens))
        }
        Intervention::RemoveWall(_)
        | Intervention::ChangeLinks(_)
        | Intervention::Drop(_)
        | Intervention::Duplicate(_)
        | Intervention::DeliverNow(_)
        | Intervention::Retime(..)
        | Intervention::Request { .. } => Html::default(),
    }
}

/// The text fields, which are applied once the input is complete.
fn numbers(props: &WhatProps, typed: &UseStateHandle<Typed>) -> Html {
    let put = {
        let typed = typed.clone();
        Callback::from(move |next| typed.set(next))
    };
    let Some(fields) = typed.fields(&put) else { return Html::default() };
    let apply = {
        let (props, typed) = (props.clone(), typed.clone());
        Callback::from(move |_| match typed.done(&props.what) {
            Ok(what) => props.replace(what),
            Err(sentence) => props.app.send(Msg::Warn(sentence)),
        })
    };
    html! { <>{ fields }{ button(ButtonStyle::Framed, say!("Apply"), apply) }</> }
}
