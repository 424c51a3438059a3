//! The list `nodes` that properties get. Building it anew for each property would copy every server's state, so
//! one list is kept, and only the fields that have changed are copied into it.

use std::rc::Rc;

use rhai::{Array, Dynamic, INT};

use crate::data::{Data, equal};

#[derive(Default)]
pub(crate) struct NodeList {
    /// The states that `list` was made from; `None` for a server that is down.
    states: Vec<Option<Rc<Data>>>,
    /// A shared value, so that cloning it copies nothing.
    list: Dynamic,
}

impl NodeList {
    /// A reference to the list of these states, each with its `id`. The caller must not change it.
    pub(crate) fn lend(&mut self, states: &[Option<Rc<Data>>]) -> Dynamic {
        let are_up = |states: &[Option<Rc<Data>>]| Vec::from_iter(states.iter().map(Option::is_some));
        // The meter empties a variable that a closure has captured.
        if !self.list.is_array() || are_up(states) != are_up(&self.states) {
            let list: Array = states.iter().flatten().map(|_| Data::map().into_value()).collect();
            (self.list, self.states) = (Dynamic::from_array(list).into_shared(), vec![None; states.len()]);
        }
        if let Ok(mut list) = self.list.as_array_mut() {
            let up = (1..).zip(states.iter().zip(&mut self.states)).filter(|(_, (state, _))| state.is_some());
            for (node, (id, (state, before))) in list.iter_mut().zip(up) {
                if state.as_ref().map(Rc::as_ptr) != before.as_ref().map(Rc::as_ptr) {
                    state.iter().for_each(|state| update(node, state, id));
                    before.clone_from(state);
                }
            }
        }
        self.list.clone()
    }
}

fn update(node: &mut Dynamic, state: &Data, id: INT) {
    if !(node.is_map() && state.value().is_map()) {
        *node = state.value().clone();
    }
    node.set_tag(state.value().tag());
    let (Ok(mut fields), Ok(current)) = (node.as_map_mut(), state.value().as_map_ref()) else { return };
    fields.retain(|name, value| current.get(name).is_some_and(|now| equal(value, now)));
    if fields.len() < current.len() {
        for (name, value) in current.iter() {
            fields.entry(name.clone()).or_insert_with(|| value.clone());
        }
    }
    fields.insert("id".into(), id.into());
}
