//! What can be pointed at in the diagram, and what marks the current line. All of it lies over or under the drawing.

use netsplit_sim::id::NodeId;
use netsplit_view::diagram::Diagram;
use netsplit_view::diagram::layout::{Arrow, HEAD_HEIGHT, PlacedLane, Span, SpanKind};
use netsplit_view::diagram::story::Fate;
use netsplit_view::geometry::Point;
use netsplit_view::svg::path_data::{num, path};
use netsplit_words::say;
use web_sys::{Element, KeyboardEvent, MouseEvent};
use yew::prelude::{Callback, Html, TargetCast, UseStateHandle, html};

use super::ViewProps;
use super::wall::{self, Placing};
use crate::browser::window;
use crate::stage::dom;
use crate::stage::input::grip_name::GripName;
use crate::state::model::Model;
use crate::state::model::sequence::SequenceChange;
use crate::state::msg::{Msg, Selection};

/// The width within which a click means a lane or a wall.
const REACH: f64 = 24.0;

pub(super) struct Targets<'a> {
    pub(super) props: &'a ViewProps,
    pub(super) diagram: &'a Diagram,
    /// How many lines have been played at the cursor.
    pub(super) step: usize,
    pub(super) placing: &'a UseStateHandle<Placing>,
}

/// A rectangle between two corners, which may do something when it is clicked.
fn area(class: &'static str, [from, to]: [Point; 2], onclick: Option<Callback<MouseEvent>>) -> Html {
    html! { <rect {class} x={num(from.x)} y={num(from.y)} width={num(to.x - from.x)} height={num(to.y - from.y)} {onclick} /> }
}

fn column(x: f64, width: f64, [top, bottom]: [f64; 2]) -> [Point; 2] {
    [Point::new(x - width / 2.0, top), Point::new(x + width / 2.0, bottom)]
}

impl Targets<'_> {
    fn row(&self, heights: [f64; 2]) -> [Point; 2] {
        column(self.diagram.width / 2.0, self.diagram.width, heights)
    }

    fn band(&self) -> Option<[f64; 2]> {
        self.diagram.bands.get(self.step.checked_sub(1)?).copied()
    }

    fn takes_lines(&self) -> bool {
        self.props.app.read(Model::invites_lines)
    }

    /// A bar beside the current line.
    pub(super) fn current_line(&self) -> Option<Html> {
        Some(area("diagram-current", column(1.5, 3.0, self.band()?), None))
    }

    /// A button for each name. While a wall is being placed, there is one for each gap instead.
    pub(super) fn names(&self) -> Html {
        let lanes = &self.diagram.lanes;
        if **self.placing == Placing::Choosing {
            let gap = |(place, two): (usize, &[PlacedLane])| {
                let name = say!("Cut between {left} and {right}", left = two[0].name, right = two[1].name);
                self.button(
                    "diagram-gap",
                    self.in_head(two[0].x.midpoint(two[1].x)),
                    name,
                    None,
                    self.cuts_after(place),
                )
            };
            return lanes.windows(2).enumerate().map(gap).collect();
        }
        let name = |&PlacedLane { node, ref name, x }| {
            self.button("diagram-name", self.in_head(x), name.clone(), Some(node), self.picks(node))
        };
        lanes.iter().filter(|_| self.takes_lines()).map(name).collect()
    }

    /// The place of a button in the row of names.
    fn in_head(&self, x: f64) -> [Point; 2] {
        column(x, self.diagram.pitch.min(2.0 * x.min(self.diagram.width - x)) - 4.0, [0.0, HEAD_HEIGHT])
    }

    fn button(
        &self,
        class: &'static str,
        [from, to]: [Point; 2],
        name: String,
        node: Option<NodeId>,
        act: Callback<Point>,
    ) -> Html {
        let stage = self.props.stage.clone();
        let onclick = self.at_pointer(act.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if let ("Enter" | " ", Some(stage)) = (event.key().as_str(), stage.cast::<Element>()) {
                event.prevent_default();
                event.stop_propagation();
                let own = event.target_unchecked_into::<Element>().get_bounding_client_rect();
                let outer = stage.get_bounding_client_rect();
                let at = Point::new(
                    own.left() - outer.left(),
                    own.top().max(outer.top()) + HEAD_HEIGHT - outer.top(),
                );
                act.emit(at * (1.0 / window::scale()));
            }
        });
        let chosen = |model: &Model| Some(model.sequence()?.choosing()?.chosen.contains(&node?));
        let pressed = self.props.app.read(chosen).map(|is_chosen| is_chosen.to_string());
        html! {
            <rect {class} x={num(from.x)} y={num(from.y)} width={num(to.x - from.x)} height={num(to.y - from.y)} rx="6"
                role="button" tabindex="0" aria-label={name} aria-pressed={pressed} {onclick} {onkeydown}
                data-grip={node.map(|node| GripName::Node(node).to_string())} />
        }
    }

    /// From back to front: the veil over later lines, the lines, the lanes, the walls and the arrows.
    pub(super) fn in_lanes(&self) -> Html {
        let diagram = self.diagram;
        let whole = [0.0, diagram.height];
        let later =
            self.band().map(|[_, bottom]| area("diagram-later", self.row([bottom, diagram.height]), None));
        let mut all = Vec::from_iter(later);
        let lines = diagram.bands.iter().zip(1..);
        all.extend(
            lines.map(|(band, step)| area("diagram-target", self.row(*band), Some(self.goes_to(step)))),
        );
        if self.takes_lines() {
            let lane = |lane: &PlacedLane| {
                let onclick = self.at_pointer(self.picks(lane.node));
                // A new line follows the current one, so a later part of a lane only leads to its own line.
                let played = [0.0, self.band().map_or(0.0, |[_, bottom]| bottom)];
                area("diagram-target is-lane", column(lane.x, REACH, played), Some(onclick))
            };
            all.extend(
                diagram.lanes.iter().map(lane).chain(diagram.spans.iter().filter_map(|it| self.wall(it))),
            );
        }
        all.extend(diagram.arrows.iter().filter_map(|arrow| self.arrow(arrow)));
        for (place, two) in diagram.lanes.windows(2).enumerate() {
            let x = two[0].x.midpoint(two[1].x);
            all.extend(match **self.placing {
                Placing::Choosing => Some(area(
                    "diagram-gap",
                    column(x, REACH, whole),
                    Some(self.at_pointer(self.cuts_after(place))),
                )),
                Placing::Over { gap, step } if gap == place => {
                    let band = step.checked_sub(1).and_then(|place| diagram.bands.get(place));
                    let from_here = [band.map_or(0.0, |[_, bottom]| bottom - REACH), diagram.height];
                    Some(area("diagram-gap", column(x, REACH, from_here), None))
                }
                _ => None,
            });
        }
        all.into_iter().collect()
    }

    /// Only a wall that stands at the cursor can be healed there.
    fn wall(&self, span: &Span) -> Option<Html> {
        let (SpanKind::Wall(id) | SpanKind::Fence(id)) = span.kind else { return None };
        let [_, now] = self.band()?;
        let place = column(span.x, REACH, [span.top, span.bottom]);
        let target = || {
            self.button(
                "diagram-target",
                place,
                say!("Heal this wall").to_owned(),
                None,
                self.opens_menu(Selection::Wall(id)),
            )
        };
        (span.top < now && now <= span.bottom).then(target)
    }

    /// A late arrow leads to the line that sends it, and a withheld one offers to arrive after the current line.
    fn arrow(&self, arrow: &Arrow) -> Option<Html> {
        let step = arrow.section + 1;
        let (class, onclick) = match arrow.fate {
            Fate::Withheld | Fate::InFlight if self.takes_lines() => {
                let menu = self.at_pointer(self.opens_menu(Selection::Message(arrow.id)));
                let line = self.goes_to(step.max(self.step));
                let onclick =
                    move |event: MouseEvent| [&line, &menu].iter().for_each(|it| it.emit(event.clone()));
                ("diagram-target is-withheld", Callback::from(onclick))
            }
            Fate::Late => ("diagram-target is-late", self.goes_to(step)),
            _ => return None,
        };
        // The arrows of a fan differ only towards their ends.
        let start = if arrow.fate == Fate::Late { arrow.from } else { arrow.from.towards(arrow.to, 0.6) };
        let corners = Vec::from_iter([start].into_iter().chain(arrow.parts().map(|[_, end]| end)));
        Some(html! { <path {class} d={path(&corners, false)} {onclick} /> })
    }

    fn goes_to(&self, step: usize) -> Callback<MouseEvent> {
        let (app, placing) = (self.props.app.clone(), self.placing.clone());
        Callback::from(move |_| {
            placing.set(Placing::No);
            super::go_to(&app, step);
        })
    }

    fn picks(&self, node: NodeId) -> Callback<Point> {
        let app = self.props.app.clone();
        match app.read(|model| model.sequence().is_some_and(|it| it.choosing().is_some())) {
            true => app.sends(Msg::Sequence(SequenceChange::Choose(node))),
            false => self.opens_menu(Selection::Node(node)),
        }
    }

    fn opens_menu(&self, selection: Selection) -> Callback<Point> {
        self.props.on_menu.reform(move |at| (selection, at))
    }

    fn cuts_after(&self, lane: usize) -> Callback<Point> {
        let (app, placing) = (self.props.app.clone(), self.placing.clone());
        let nodes = Vec::from_iter(self.diagram.lanes.iter().map(|lane| lane.node));
        Callback::from(move |_| {
            placing.set(Placing::No);
            wall::cut(&app, &nodes, lane);
        })
    }

    fn at_pointer(&self, act: Callback<Point>) -> Callback<MouseEvent> {
        let stage = self.props.stage.clone();
        Callback::from(move |event: MouseEvent| act.emit(dom::pixel(&stage, &event).unwrap_or_default()))
    }
}
