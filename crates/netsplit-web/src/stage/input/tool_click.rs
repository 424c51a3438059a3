//! Click actions of the selected tool, as an alternative to dragging (WCAG 2.5.7).

use std::collections::BTreeSet;

use netsplit_sim::id::{Link, MessageId, NodeId, WallId};
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::latency::Delay;
use netsplit_sim::network::LinkModel;
use netsplit_sim::run::{Run, Status};
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::gesture::{Pen, PressTarget, WallDirection};
use crate::state::msg::{Selection, Tool};

/// The action that a click triggers.
#[derive(Clone, Debug, PartialEq)]
pub enum ClickAction {
    /// Selects the item and opens its menu.
    Menu(Selection),
    /// Clears the selection.
    Deselect,
    /// Moves a node to the other side of the wall being built.
    SwapSide(NodeId),
    /// Remembers the first of two nodes.
    First(NodeId),
    /// Applies these interventions.
    Do(Vec<Intervention>),
    /// Requests an operation from this client, or through this server.
    Request(NodeId),
}

/// Returns what a stroke draws with this tool.
pub const fn pen(tool: Tool) -> Pen {
    match tool {
        Tool::Hand => Pen::OnGround(WallDirection::Both),
        Tool::Wall => Pen::Anywhere(WallDirection::Both),
        Tool::OneWay => Pen::Anywhere(WallDirection::One),
        Tool::Crash | Tool::Pause | Tool::Slow | Tool::Lose | Tool::Request => Pen::None,
    }
}

/// Returns the action for a click on `grip`. `first` is the previously clicked node, for tools that take two.
pub fn action(
    tool: Tool,
    grip: PressTarget,
    first: Option<NodeId>,
    wall: WallId,
    run: &dyn Run,
) -> ClickAction {
    match grip {
        PressTarget::Ground | PressTarget::Palette(_) => ClickAction::Deselect,
        PressTarget::Wall(id) | PressTarget::Handle { wall: id, .. } => {
            ClickAction::Menu(Selection::Wall(id))
        }
        PressTarget::Message(id) if tool == Tool::Lose => ClickAction::Do(vec![Intervention::Drop(id)]),
        PressTarget::Message(id) => ClickAction::Menu(Selection::Message(id)),
        PressTarget::Link(link) => match on_link(tool, link, wall, run) {
            Some(done) => ClickAction::Do(done),
            None => ClickAction::Menu(Selection::Link(link)),
        },
        PressTarget::Node(id) => on_node(tool, id, first, wall, run),
    }
}

fn on_node(tool: Tool, id: NodeId, first: Option<NodeId>, wall: WallId, run: &dyn Run) -> ClickAction {
    match tool {
        Tool::Wall => ClickAction::SwapSide(id),
        Tool::OneWay | Tool::Slow | Tool::Lose => match first {
            Some(from) if from != id && !(from.is_client() && id.is_client()) => {
                ClickAction::Do(on_link(tool, Link::new(from, id), wall, run).unwrap_or_default())
            }
            _ => ClickAction::First(id),
        },
        Tool::Crash | Tool::Pause if !id.is_client() => {
            ClickAction::Do(vec![stop_or_go(tool, id, run.status(id))])
        }
        Tool::Request => ClickAction::Request(id),
        Tool::Hand | Tool::Crash | Tool::Pause => ClickAction::Menu(Selection::Node(id)),
    }
}

/// Stops a running node, or restarts or resumes a stopped one.
fn stop_or_go(tool: Tool, id: NodeId, status: Status) -> Intervention {
    match (tool, status) {
        (_, Status::Crashed) => Intervention::Restart(id),
        (Tool::Crash, _) => Intervention::Crash(id, CrashKind::KeepWritten),
        (_, Status::Paused) => Intervention::Resume(id),
        (_, Status::Up) => Intervention::Pause(id),
    }
}

fn on_link(tool: Tool, link: Link, wall: WallId, run: &dyn Run) -> Option<Vec<Intervention>> {
    let both = [link, link.reversed()];
    match tool {
        Tool::OneWay => Some(vec![cut(wall, &[link])]),
        Tool::Slow => Some(both.map(|link| toggled(link, run, slowed)).to_vec()),
        Tool::Lose => Some(both.map(|link| toggled(link, run, lossy)).to_vec()),
        _ => None,
    }
}

fn cut(wall: WallId, links: &[Link]) -> Intervention {
    let mut cuts = BTreeSet::new();
    cuts.extend(links.iter().copied());
    Intervention::SetWall(wall, cuts)
}

/// Changes a link that still has the scenario's settings; resets any other link.
fn toggled(link: Link, run: &dyn Run, change: impl Fn(&LinkModel) -> LinkModel) -> Intervention {
    if run.link_is_original(link) {
        Intervention::SetLink(link, change(run.link_model(link)))
    } else {
        Intervention::ResetLink(link)
    }
}

/// Factor by which the slow tool increases a link's delay.
const SLOWER: u64 = 10;
/// Loss rate that the lose tool sets on a link, in parts per million.
const LOSS: u32 = 300_000;

/// Makes a link ten times as slow, with uniform jitter of a fifth so that messages do not move in lockstep.
pub fn slowed(model: &LinkModel) -> LinkModel {
    let middle = model.delay.median().0.max(1).saturating_mul(SLOWER).min(60_000_000_000);
    let spread = middle / 5;
    let delay = Delay::Uniform { min: SimDuration(middle - spread), max: SimDuration(middle + spread) };
    LinkModel { delay, ..model.clone() }
}

fn lossy(model: &LinkModel) -> LinkModel {
    LinkModel { loss_ppm: LOSS, ..model.clone() }
}

/// Returns whether the tool can act on messages.
pub(crate) const fn takes_messages(tool: Tool) -> bool {
    matches!(tool, Tool::Hand | Tool::Lose)
}

/// Returns the hint for the selected tool's next step.
pub fn hint(tool: Tool, first: Option<NodeId>, chosen: usize) -> Option<String> {
    let text = match (tool, first) {
        (Tool::Hand, _) => return None,
        (Tool::Wall, _) if chosen == 0 => {
            say!("Draw across the stage or around some nodes. Or click the nodes on one side.")
        }
        (Tool::Wall, _) => say!("A wall between A and B."),
        (Tool::OneWay, None) => {
            say!(
                "Draw a wall that stops one direction only. Or click the node whose messages should no \
                  longer arrive."
            )
        }
        (Tool::OneWay, Some(from)) => {
            return Some(say!(
                "{from}: now click the node that should no longer receive its messages.",
                from
            ));
        }
        (Tool::Crash, _) => say!("Click a server to crash it, again to restart it."),
        (Tool::Pause, _) => say!("Click a server to pause it, again to resume it."),
        (Tool::Slow, None) => say!(
            "Click a link, or its two ends one after the other, to make it ten times slower. Click again to undo."
        ),
        (Tool::Slow, Some(from)) => return Some(say!("From {from}: now click the other end.", from)),
        (Tool::Lose, None) => say!(
            "Click a link, or its two ends one after the other, to make it lose 30 % of its messages. Click \
             again to undo. Or click a message in flight to drop it."
        ),
        (Tool::Lose, Some(from)) => {
            return Some(say!("From {from}: now click the other end. Or click a message in flight.", from));
        }
        (Tool::Request, _) => say!(
            "Click the client that should send a request, or the server that should \
                                    receive one."
        ),
    };
    Some(text.to_owned())
}

/// Returns the grip of the message under the pointer if the tool acts on messages, and the ground otherwise.
pub(crate) fn grip_of_message(tool: Tool, found: Option<MessageId>) -> PressTarget {
    found.filter(|_| takes_messages(tool)).map_or(PressTarget::Ground, PressTarget::Message)
}

#[cfg(test)]
mod tests {
    use netsplit_scenarios::gallery::gallery;

    use super::*;

    const WALL: WallId = WallId(9);
    const N1: NodeId = NodeId::server(0);
    const N2: NodeId = NodeId::server(1);

    fn run() -> Box<dyn Run> {
        let record = gallery()[0].record().expect("the gallery is valid");
        netsplit_scenarios::open::open(&record).expect("the gallery opens")
    }

    /// Applies a click's action to the run and returns the action.
    fn click(run: &mut dyn Run, tool: Tool, grip: PressTarget, first: Option<NodeId>) -> ClickAction {
        let action = action(tool, grip, first, WALL, run);
        if let ClickAction::Do(done) = &action {
            for what in done {
                run.intervene(what.clone()).expect("everybody named is in the run");
            }
        }
        action
    }

    #[test]
    fn the_crash_tool_restarts_what_it_crashed() {
        let mut run = run();
        click(&mut *run, Tool::Crash, PressTarget::Node(N1), None);
        assert_eq!(run.status(N1), Status::Crashed);
        click(&mut *run, Tool::Crash, PressTarget::Node(N1), None);
        assert_eq!(run.status(N1), Status::Up);
    }

    #[test]
    fn the_pause_tool_resumes_what_it_paused_and_restarts_what_crashed() {
        let mut run = run();
        click(&mut *run, Tool::Pause, PressTarget::Node(N1), None);
        assert_eq!(run.status(N1), Status::Paused);
        click(&mut *run, Tool::Pause, PressTarget::Node(N1), None);
        assert_eq!(run.status(N1), Status::Up);
        click(&mut *run, Tool::Crash, PressTarget::Node(N1), None);
        click(&mut *run, Tool::Pause, PressTarget::Node(N1), None);
        assert_eq!(run.status(N1), Status::Up);
    }

    #[test]
    fn source_then_target_cuts_one_way_only() {
        let mut run = run();
        assert_eq!(click(&mut *run, Tool::OneWay, PressTarget::Node(N1), None), ClickAction::First(N1));
        click(&mut *run, Tool::OneWay, PressTarget::Node(N2), Some(N1));
        assert!(run.is_cut(Link::new(N1, N2)));
        assert!(!run.is_cut(Link::new(N2, N1)));
    }

    #[test]
    fn the_slow_tool_slows_both_directions_and_a_second_click_undoes_it() {
        let mut run = run();
        let link = Link::new(N1, N2);
        let before = run.link_model(link).delay.median();
        click(&mut *run, Tool::Slow, PressTarget::Link(link), None);
        for link in [link, link.reversed()] {
            assert_eq!(run.link_model(link).delay.median().0 / before.0, SLOWER, "{link}");
        }
        click(&mut *run, Tool::Slow, PressTarget::Node(N2), Some(N1));
        assert!(run.link_is_original(link) && run.link_is_original(link.reversed()));
    }

    #[test]
    fn the_same_node_twice_names_no_link() {
        let mut run = run();
        assert_eq!(click(&mut *run, Tool::Lose, PressTarget::Node(N1), Some(N1)), ClickAction::First(N1));
    }

    #[test]
    fn the_lose_tool_drops_the_message_clicked() {
        let mut run = run();
        let mut flights = Vec::new();
        while flights.is_empty() {
            run.step_forward().expect("the gallery runs");
            run.flights(&mut flights);
        }
        let id = flights[0].id;
        let action = click(&mut *run, Tool::Lose, PressTarget::Message(id), None);
        assert_eq!(action, ClickAction::Do(vec![Intervention::Drop(id)]));
    }

    #[test]
    fn without_a_tool_a_click_opens_the_menu_of_what_it_is_on() {
        let mut run = run();
        let link = Link::new(N1, N2);
        assert_eq!(
            click(&mut *run, Tool::Hand, PressTarget::Node(N1), None),
            ClickAction::Menu(Selection::Node(N1))
        );
        assert_eq!(
            click(&mut *run, Tool::Hand, PressTarget::Link(link), None),
            ClickAction::Menu(Selection::Link(link))
        );
        assert_eq!(
            click(&mut *run, Tool::Hand, PressTarget::Wall(WALL), None),
            ClickAction::Menu(Selection::Wall(WALL))
        );
        assert_eq!(click(&mut *run, Tool::Hand, PressTarget::Ground, None), ClickAction::Deselect);
    }

    #[test]
    fn every_armed_tool_says_what_it_expects() {
        let tools =
            [Tool::Wall, Tool::OneWay, Tool::Crash, Tool::Pause, Tool::Slow, Tool::Lose, Tool::Request];
        assert!(tools.into_iter().all(|tool| hint(tool, None, 0).is_some()));
        assert_eq!(hint(Tool::Hand, None, 0), None);
    }
}
