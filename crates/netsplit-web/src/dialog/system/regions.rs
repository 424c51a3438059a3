//! Regions: presets, the outage experiment, round-trip times, and the placement of participants.

use std::rc::Rc;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::load_setup;
use netsplit_scenarios::edit::region_presets::{PRESETS, Preset, add_region};
use netsplit_sim::conditions::Condition;
use netsplit_sim::conditions::regions::Regions;
use netsplit_sim::extension::Target;
use netsplit_sim::id::NodeId;
use netsplit_sim::limits;
use netsplit_sim::time::SimDuration;
use netsplit_view::text::fault_rules;
use netsplit_words::{say, told};
use web_sys::HtmlInputElement;
use yew::prelude::{Event, Html, TargetCast, html};

use crate::state::msg::Msg;
use crate::state::session::Session;
use crate::widgets::button::{ButtonStyle, button, icon_button, toggle};
use crate::widgets::form::{Form, SOME_MILLIS, group, remark};
use crate::widgets::icon::Icon;

/// The round-trip time between a new region and the others.
const APART: SimDuration = SimDuration::from_millis(80);

pub(super) fn draw(form: &Form, session: &Session) -> Html {
    let (record, about) = (session.record(), session.run().about());
    let spread: fn(&mut RunRecord, Regions) =
        if about.functions.is_empty() { RunRecord::spread_over } else { load_setup::spread_with_load };
    let has_leader = fault_rules::targets(record, &session.run().facts()).contains(&Target::LeaderRegion);
    let regions = record.regions();
    let is_chosen = |preset: &Preset| regions.is_some_and(|regions| preset.is(regions));
    let none = form.does(|record| record.set_condition(Condition::Regions(Regions::default())));
    let preset = |preset: &'static Preset| {
        toggle(
            told(preset.title),
            is_chosen(preset),
            form.does(move |record| spread(record, preset.regions())),
        )
    };
    html! {
        <>
            <div class="toggles">{ toggle(say!("No regions"), regions.is_none(), none) }{ for PRESETS.iter().map(preset) }</div>
            if let Some(regions) = regions {
                if regions.0.len() > 1 { { outage(form, regions, has_leader) } }
                { round_trips(form, regions, PRESETS.iter().find(|preset| is_chosen(preset))) }
                { members(form, record, regions) }
            } else {
                { remark(say!("Choose a set of regions to start with. Servers and clients are spread across \
                               them; you can then change names, round-trip times and placement.")) }
            }
        </>
    }
}

fn change(record: &mut RunRecord, edit: impl FnOnce(&mut Regions)) {
    let mut regions = record.regions().cloned().unwrap_or_default();
    edit(&mut regions);
    record.set_condition(Condition::Regions(regions));
}

fn outage(form: &Form, regions: &Regions, has_leader: bool) -> Html {
    let buttons = regions.0.iter().enumerate().map(|(position, region)| {
        html! {
            <button type="button" class="button primary" onclick={form.app.sends(Msg::Outage(position))}>
                { say!("Cut off {region}", region = region.name) }
            </button>
        }
    });
    let leader = has_leader.then(|| {
        button(ButtonStyle::Primary, say!("The leader's region dies"), form.app.sends(Msg::LeaderOutage))
    });
    let how = remark(say!(
        "Runs for 30 s and shows what happened to the requests. From 10 s to 20 s, the region is behind a wall or, if it dies, its servers are down."
    ));
    group(
        say!("What if a region fails?"),
        vec![
            html! { <div class="toggles system-outage">{ for buttons }{ leader.unwrap_or_default() }</div> },
            how,
        ],
    )
}

fn round_trips(form: &Form, regions: &Regions, preset: Option<&Preset>) -> Html {
    let table = html! {
        <div class="system-table">
            <table>
                <tr><td />{ for regions.0.iter().map(|region| html! { <th scope="col" translate="no">{ &region.name }</th> }) }<td /></tr>
                { for (0..regions.0.len()).map(|position| row(form, regions, position)) }
            </table>
        </div>
    };
    let mut fields = vec![table];
    fields.extend(preset.map(|preset| html! {
        <p class="soft">
            { told(preset.source) }{ " " }{ say!("Within a region, 2 ms is assumed.") }{ " " }
            if !preset.address.is_empty() { <a href={preset.address} target="_blank" rel="noreferrer">{ say!("Source") }</a> }
        </p>
    }));
    if regions.0.len() < limits::REGIONS {
        fields.push(button(
            ButtonStyle::Framed,
            say!("Add a region"),
            form.does(|record| change(record, |all| add_region(all, APART))),
        ));
    }
    group(say!("Round trips, ms"), fields)
}

fn row(form: &Form, regions: &Regions, position: usize) -> Html {
    let region = &regions.0[position];
    let rename = form.sets(Rc::new(move |record, name: String| {
        change(record, |all| {
            all.0.get_mut(position).into_iter().for_each(|region| name.trim().clone_into(&mut region.name));
        });
    }));
    let onchange = rename.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().value());
    let cell = |other: usize| {
        let trip = region.round_trips.get(other)?;
        let label = say!("{one} to {other} and back, ms", one = region.name, other = regions.0[other].name);
        Some(form.number(
            &label,
            SOME_MILLIS,
            trip.0,
            Rc::new(move |record, nanos| {
                change(record, |all| {
                    all.0
                        .get_mut(position)
                        .into_iter()
                        .for_each(|region| region.round_trips[other].0 = nanos);
                });
            }),
        ))
    };
    html! {
        <tr>
            <td>
                <input class="field" aria-label={say!("Name of the region")} maxlength={limits::REGION_NAME.to_string()}
                    value={region.name.clone()} {onchange} />
            </td>
            { for (0..regions.0.len()).map(|other| html! { <td>{ cell(other) }</td> }) }
            <td>{ icon_button(Icon::Close, say!("Remove this region"), form.does(move |record| change(record, |all| all.remove(position)))) }</td>
        </tr>
    }
}

fn members(form: &Form, record: &RunRecord, regions: &Regions) -> Html {
    let mut fields: Vec<Html> = record
        .scenario
        .topology()
        .everyone()
        .map(|id| place(form, &format!("{id:#}"), id, regions))
        .collect();
    fields.push(remark(say!("You can also drag servers and clients into a region on the stage.")));
    group(say!("Placement"), fields)
}

/// The drop-down list that moves a participant to a region.
pub(super) fn place(form: &Form, label: &str, id: NodeId, regions: &Regions) -> Html {
    let names: Vec<String> = regions.0.iter().map(|region| region.name.clone()).collect();
    let list = form.choice(
        label,
        &names,
        regions.of(id),
        Rc::new(move |record, region| record.move_into(id, region as usize)),
    );
    html! { <span translate="no">{ list }</span> }
}
