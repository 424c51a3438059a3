//! Delay, loss and bandwidth of many links at once, from the cursor on.

use netsplit_sim::id::WallId;
use netsplit_sim::intervention::Intervention;
use netsplit_sim::limits;
use netsplit_sim::network::{LinkChange, LinkGroup};
use netsplit_view::panels::no_effect::in_vain;
use netsplit_view::stage::wall;
use netsplit_view::text::intervention_text::link_group;
use netsplit_words::say;
use yew::prelude::{Callback, Html, MouseEvent, Properties, component, html, use_state};

use crate::state::msg::Msg;
use crate::state::session::Session;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::list;
use crate::widgets::form::{Form, MILLIS, PERCENT, Unit, delay, group, remark, typical};

/// The properties of the form.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct LinksProps {
    pub form: Form,
    /// The wall whose links are to be changed instead of cut.
    pub wall: Option<WallId>,
}

/// The form. It is a component because the input is held until the user applies it.
#[component]
pub(super) fn Links(props: &LinksProps) -> Html {
    let form = &props.form;
    let of_wall = form.app.read(|model| across(model.session(), props.wall?));
    let draft = use_state(|| LinkChange { group: of_wall.clone(), ..LinkChange::default() });
    let groups = form.app.read(|model| groups(model.session(), of_wall.clone()));
    let names: Vec<String> = form
        .app
        .read(|model| groups.iter().map(|group| link_group(group.as_ref(), model.session().run())).collect());
    let selected = groups.iter().position(|group| *group == draft.group).unwrap_or(0);
    let choose = {
        let draft = draft.clone();
        Callback::from(move |index: usize| {
            draft.set(LinkChange { group: groups[index].clone(), ..(*draft).clone() });
        })
    };
    let number = |label, unit, value, set: fn(&mut LinkChange, Option<u64>)| {
        let draft = draft.clone();
        let set = Callback::from(move |value| {
            let mut next = (*draft).clone();
            set(&mut next, value);
            draft.set(next);
        });
        form.optional(label, unit, value, say!("unchanged"), set)
    };
    let fields = vec![
        html! { <div class="system-wide">{ list(say!("Which"), &names, selected, choose) }</div> },
        number(say!("One-way delay, ms"), MILLIS, draft.delay.as_ref().map(typical), |it, nanos| {
            it.delay = nanos.map(|nanos| delay(nanos, false));
        }),
        number(say!("Loss, %"), PERCENT, draft.loss_ppm.map(u64::from), |it, ppm| {
            it.loss_ppm = ppm.map(|ppm| ppm as u32);
        }),
        number(say!("Bandwidth, kB/s"), Unit(3, 1..=limits::BANDWIDTH), draft.bandwidth, |it, bytes| {
            it.bandwidth = bytes;
        }),
        remark(say!(
            "For any other group, draw a line or a loop around it on the stage, and choose “Slow these links” in \
             that wall's menu."
        )),
    ];
    let wall = props.wall.filter(|_| draft.group == of_wall);
    let restore = LinkChange { group: draft.group.clone(), ..LinkChange::default() };
    html! {
        <>
            { group(say!("Change links from the cursor on"), fields) }
            <div class="row">
                { button(ButtonStyle::Framed, say!("Restore them"), applies(form, restore, None)) }
                { button(ButtonStyle::Primary, say!("Apply"), applies(form, (*draft).clone(), wall)) }
            </div>
        </>
    }
}

/// The links across the line of a wall.
fn across(session: &Session, wall: WallId) -> Option<LinkGroup> {
    let scene = session.scene(netsplit_view::stage::layout::StageSize::default());
    let (one, other) = wall::sides(scene.sketches.get(&wall)?, &scene.layout);
    Some(LinkGroup::Around(if one.len() <= other.len() { one } else { other }))
}

fn groups(session: &Session, of_wall: Option<LinkGroup>) -> Vec<Option<LinkGroup>> {
    let topology = session.run().topology();
    let mut groups: Vec<LinkGroup> = of_wall.into_iter().collect();
    if let Some(regions) = session.record().regions() {
        let members = (0..regions.0.len())
            .map(|region| regions.members(region, topology))
            .filter(|all| !all.is_empty());
        groups.extend(members.flat_map(|all| [LinkGroup::Around(all.clone()), LinkGroup::Among(all)]));
    }
    groups.extend(topology.everyone().map(|id| LinkGroup::Around([id].into())));
    groups.extend((0..=u8::MAX).take(session.run().about().messages.len()).map(LinkGroup::Kind));
    [None].into_iter().chain(groups.into_iter().map(Some)).collect()
}

fn applies(form: &Form, change: LinkChange, instead_of: Option<WallId>) -> Callback<MouseEvent> {
    let (form, what) = (form.clone(), Intervention::ChangeLinks(Box::new(change)));
    Callback::from(move |_| {
        if let Some(reason) = form.app.read(|model| in_vain(model.session().run(), &what)) {
            return form.refusal.set(Some(say!("No effect: {reason}.", reason)));
        }
        for what in instead_of.map(Intervention::RemoveWall).into_iter().chain([what.clone()]) {
            form.app.send(Msg::Intervene { what, sketch: None });
        }
        form.app.send(Msg::CloseDialog);
    })
}
