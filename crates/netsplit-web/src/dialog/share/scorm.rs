//! The open lesson or exercise as a package for a learning platform.

use netsplit_words::say;
use yew::prelude::{Callback, Html, Properties, component, html, use_state};

use super::file::file_name;
use crate::browser::zip;
use crate::files::save;
use crate::files::scorm::Package;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    package: Package,
}

pub(crate) fn draw(app: &AppHandle) -> Html {
    match app.read(Package::of).filter(|_| zip::library().is_some()) {
        Some(package) => html! { <ScormSection app={app.clone()} {package} /> },
        None => {
            html! { <p>{ say!("The page that is one file cannot copy itself. Make the package on a hosted copy of Netsplit.") }</p> }
        }
    }
}

#[component]
fn ScormSection(props: &Props) -> Html {
    let status = use_state(|| "");
    let (given, setter) = (props.clone(), status.setter());
    let onclick = Callback::from(move |_| {
        let (Props { app, package }, status) = (given.clone(), setter.clone());
        status.set(say!("Making the package…"));
        wasm_bindgen_futures::spawn_local(async move {
            let Some(zip) = package.zip().await else {
                return status.set(say!(
                    "The package needs netsplit.html and the zip library from this site. Check the connection, and try again."
                ));
            };
            save::binary(&app, &file_name(&package.title).replace(".json", "-scorm.zip"), &zip);
            status.set(say!("Upload the zip as it is, without unpacking it."));
        });
    });
    html! {
        <>
            <p>{ say!("A SCORM 1.2 package puts “{title}” into a learning platform such as Moodle or Canvas. It \
                       reports each student’s score, keeps their work, and needs no other site.", title = &props.package.title) }</p>
            { button(ButtonStyle::Primary, say!("Save the package"), onclick) }
            <p role="status">{ *status }</p>
        </>
    }
}
