//! System setup: regions, clients, servers and links. A change takes effect immediately and is included in
//! the shared link.

mod clients;
mod links;
mod load;
mod regions;
mod servers;
mod workload;

use std::mem::discriminant;

use netsplit_words::say;
use yew::prelude::{Html, Properties, component, html, use_state_eq};

use crate::state::model::reach;
use crate::state::msg::{Dialog, Msg, SystemPart};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::toggle;
use crate::widgets::form::Form;

/// The properties of the dialog.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SystemProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// The visible section.
    pub part: SystemPart,
    /// Increases whenever the run is replaced.
    pub runs: u64,
}

#[component]
pub(super) fn System(props: &SystemProps) -> Html {
    let app = &props.app;
    let form = Form { app: app.clone(), refusal: use_state_eq(|| None), chosen: use_state_eq(|| None) };
    let parts = [
        (SystemPart::Regions, say!("Regions")),
        (SystemPart::Clients(None), say!("Clients")),
        (SystemPart::Servers, say!("Servers")),
        (SystemPart::Links(None), say!("Links")),
    ];
    let parts = parts.map(|(part, words)| {
        toggle(
            words,
            discriminant(&part) == discriminant(&props.part),
            app.sends(Msg::OpenDialog(Dialog::System(part))),
        )
    });
    app.read(|model| {
        let session = model.session();
        let content = match props.part {
            SystemPart::Regions => regions::draw(&form, session),
            SystemPart::Clients(first) => clients::draw(&form, session, first),
            SystemPart::Servers => servers::draw(&form, session),
            SystemPart::Links(wall) => html! { <links::Links form={form.clone()} {wall} /> },
        };
        html! {
            <>
                <div class="toggles system-parts">{ for parts }</div>
                if let Some(versus) = model.sides().versus() {
                    <p class="soft">
                        if versus.only_here() {
                            { say!("Changes here affect only this run: {name}.", name = model.sides().name(model.sides().in_hand())) }
                        } else {
                            { reach(false) }
                        }
                    </p>
                }
                <div class="system-part">{ content }</div>
                <p class="system-refusal" role="alert">{ (*form.refusal).clone() }</p>
            </>
        }
    })
}
