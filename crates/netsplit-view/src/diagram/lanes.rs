//! The order of the lanes. Servers keep that of the first line, and each client stands on one side of them.
//! Only a snapshot's cut can change that.

use std::iter::repeat;

use netsplit_sim::id::{Link, NodeId};
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::story::{Change, Cut, Lane, Message, Story};

/// The lanes from left to right. Those that the author has ordered take each other's places.
pub(crate) fn arrange(run: &dyn Run, messages: &[Message], cuts: &[Cut], wanted: &[NodeId]) -> Vec<Lane> {
    let named = run.names().map_or(0, |names| names.clients.len());
    let is_named = |id: NodeId| !id.is_client() || usize::from(id.index()) < named;
    let takes_part = |id: &NodeId| {
        let mut links = messages.iter().map(|it| &it.id.link).chain(cuts.iter().flat_map(|cut| &cut.links));
        wanted.contains(id) || links.any(|link| link.from == *id || link.to == *id)
    };
    let clients = Vec::from_iter(run.topology().clients().filter(takes_part));
    let (mut left, mut right, mut undecided) = (Vec::new(), Vec::new(), Vec::new());
    for &client in &clients {
        match leaning(run, client, messages, cuts) {
            ..0 => left.insert(0, client),
            0 => undecided.push(client),
            _ => right.push(client),
        }
    }
    for client in undecided {
        if right.len() < left.len() { right.push(client) } else { left.insert(0, client) }
    }
    let mut order = Vec::from_iter(left.into_iter().chain(run.topology().servers()).chain(right));
    order.iter_mut().filter(|id| wanted.contains(id)).zip(wanted).for_each(|(place, id)| *place = *id);
    let unnamed = Vec::from_iter(clients.into_iter().filter(|id| !is_named(*id)));
    let name = |node| match unnamed.iter().position(|id| *id == node) {
        None => run.name_of(node),
        Some(_) if unnamed.len() == 1 => say!("client").to_owned(),
        Some(place) => say!("client {number}", number = place + 1),
    };
    order.into_iter().map(|node| Lane { node, name: name(node) }).collect()
}

/// Negative if a client belongs on the left. Its side of a partition counts first, and then the servers that it asks.
fn leaning(run: &dyn Run, client: NodeId, messages: &[Message], cuts: &[Cut]) -> i64 {
    let last = run.topology().servers.saturating_sub(1);
    let is_cut_from =
        |cut: &Cut, server| i64::from(cut.links.contains(&Link::new(client, NodeId::server(server))));
    let by_cuts = cuts.iter().map(|cut| is_cut_from(cut, 0) - is_cut_from(cut, last)).find(|side| *side != 0);
    let asked = messages.iter().filter(|message| message.id.link.from == client);
    by_cuts.unwrap_or_else(|| asked.map(|it| 2 * i64::from(it.id.link.to.index()) - i64::from(last)).sum())
}

/// Orders the servers by when they record their state, if a message that is not in transit would otherwise have to
/// cross a snapshot's cut. In that order the cut falls from left to right, and each arrow can stay on its own side.
pub(crate) fn follow_cut(story: &mut Story) {
    // Each event has its section and its position among all events.
    let mut recorded = vec![None; story.lanes.len()];
    let mut ends = vec![[None; 2]; story.messages.len()];
    let events =
        story.sections.iter().zip(0..).flat_map(|(it, section)| it.events.iter().zip(repeat(section)));
    for (position, (event, section)) in events.enumerate() {
        let at: Option<(usize, usize)> = Some((section, position));
        match &event.change {
            Change::Records => recorded[story.lane_of(event.node)] = at,
            Change::Sends(fan) => fan.iter().for_each(|message| ends[*message][0] = at),
            Change::Receives(message) => ends[*message][1] = at,
            _ => {}
        }
    }
    let must_cross = |(message, ends): (&Message, &[Option<(usize, usize)>; 2])| {
        let [from, to] = [message.id.link.from, message.id.link.to].map(|node| story.lane_of(node));
        let [Some(sent), Some(received)] = *ends else { return false };
        let mut passed = recorded[from.min(to)..from.max(to)].iter().skip(1).flatten();
        match [(from, sent), (to, received)]
            .map(|(lane, at)| recorded[lane].is_some_and(|record| record < at))
        {
            [false, false] => passed.any(|record| record.0 < sent.0),
            [true, true] => passed.any(|record| record.0 > received.0),
            _ => false,
        }
    };
    if story.messages.iter().zip(&ends).any(must_cross) {
        let mut lanes = Vec::from_iter(recorded.into_iter().zip(std::mem::take(&mut story.lanes)));
        tiny_sort::stable::sort_by_key(&mut lanes, |(record, _)| record.map_or(usize::MAX, |it| it.1));
        story.lanes = lanes.into_iter().map(|(_, lane)| lane).collect();
    }
}
