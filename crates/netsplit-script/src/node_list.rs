//! The list `nodes` that properties get. Building it anew for each property would copy every server's state, so
//! one list is kept, and only the fields that have changed are copied into it.

use std::rc::Rc;

use rhai::{Array, Dynamic, INT};

use crate::data::{Data, equal};
use crate::meter::Meter;

#[derive(Default)]
pub(crate) struct NodeList {
    /// The states that `list` was made from; `None` for a server that is down.
    states: Vec<Option<Rc<Data>>>,
    /// A shared value, so that cloning it copies nothing.
    list: Dynamic,
    /// If set, the fields are shared too, so that a loop over the list copies no log.
    meter: Option<Rc<Meter>>,
    /// Whether a closure has ever captured the list, after which the meter empties it.
    is_captured: bool,
}

impl NodeList {
    /// A list for callers that do not change its fields, not even in a copy of an item.
    pub(crate) fn with_shared_fields(meter: Rc<Meter>) -> Self {
        Self { meter: Some(meter), ..Self::default() }
    }

    /// A reference to the list of these states, each with its `id`. The caller must not change it.
    pub(crate) fn lend(&mut self, states: &[Option<Rc<Data>>]) -> Dynamic {
        let are_up = |states: &[Option<Rc<Data>>]| Vec::from_iter(states.iter().map(Option::is_some));
        self.is_captured |= self.list.is_shared() && !self.list.is_array();
        if !self.list.is_array() || are_up(states) != are_up(&self.states) {
            self.meter.iter().for_each(|meter| meter.unshare_all());
            let list: Array = states.iter().flatten().map(|_| Data::map().into_value()).collect();
            (self.list, self.states) = (Dynamic::from_array(list).into_shared(), vec![None; states.len()]);
        }
        if let Ok(mut list) = self.list.as_array_mut() {
            let up = (1..).zip(states.iter().zip(&mut self.states)).filter(|(_, (state, _))| state.is_some());
            for (node, (id, (state, before))) in list.iter_mut().zip(up) {
                if state.as_ref().map(Rc::as_ptr) != before.as_ref().map(Rc::as_ptr) {
                    state.iter().for_each(|state| update(node, state, id, self.meter.as_deref()));
                    before.clone_from(state);
                }
            }
        }
        if self.is_captured && self.meter.is_some() { self.list.flatten_clone() } else { self.list.clone() }
    }
}

fn update(node: &mut Dynamic, state: &Data, id: INT, meter: Option<&Meter>) {
    if !(node.is_map() && state.value().is_map()) {
        *node = state.value().clone();
    }
    node.set_tag(state.value().tag());
    let (Ok(mut fields), Ok(current)) = (node.as_map_mut(), state.value().as_map_ref()) else { return };
    fields.retain(|name, value| {
        let is_current = current.get(name).is_some_and(|now| equal(value, now));
        if !is_current && let Some(meter) = meter {
            meter.unshare(value);
        }
        is_current
    });
    if fields.len() < current.len() {
        for (name, value) in current.iter() {
            let meter = meter.filter(|_| name != "id");
            fields
                .entry(name.clone())
                .or_insert_with(|| meter.map_or_else(|| value.clone(), |it| it.share(value.clone())));
        }
    }
    fields.insert("id".into(), id.into());
}
