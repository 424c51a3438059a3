//! What a browser needs to show a figure and to play it. `www/embed/player.js` is the other side.

use netsplit_scenarios::lesson::naming::key_of;
use netsplit_scenarios::sequence::{Draft, link};
use netsplit_sim::run::Status;
use netsplit_words::say;
use serde_json::{Value, json};

use super::layout::{Area, Layout, TARGET, WIDTHS};
use super::motion::{self, Clock};
use super::outcome::MOST_LETTERS;
use super::paint::{Paint, variables};
use super::shapes::{Layer, Shapes};
use super::state::State;
use super::{Figure, Moving, Outcome, buttons};
use crate::picture::markup::{Markup, Tag};
use crate::sequence::ReplayError;
use crate::sequence::anomalies::Check;
use crate::svg::ink::Theme;
use crate::svg::measure::{self, Weight};
use crate::svg::path_data::num;

/// The size of the sentence, and the distance of its lines.
pub(super) const SENTENCE: [f64; 2] = [13.0, 16.0];
/// The room on its left.
pub(super) const INDENT: f64 = 14.0;

/// Something that a reader can press.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    /// The number of the line that offers it.
    pub number: usize,
    /// What is drawn of it. Its target may be larger.
    pub area: Area,
    /// How it is drawn.
    pub look: Look,
    /// The words on it.
    pub label: String,
    /// What a screen reader calls it.
    pub name: String,
    /// The text of the figure once it has been pressed.
    pub text: String,
}

/// The kinds of control.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// A button.
    Button {
        /// The first invites the reader to begin.
        is_first: bool,
    },
    /// The handle of the wall in one gap.
    Wall {
        /// Whether the wall stands there.
        is_standing: bool,
    },
    /// One value of a switch.
    Choice {
        /// Whether the switch has it.
        is_chosen: bool,
    },
}

impl Control {
    /// Where a finger presses it.
    pub fn target(&self) -> Area {
        self.area.as_target()
    }

    fn json(&self) -> Value {
        let (kind, is_on) = match self.look {
            Look::Button { .. } => ("button", None),
            Look::Wall { is_standing } => ("wall", Some(is_standing)),
            Look::Choice { is_chosen } => ("choice", Some(is_chosen)),
        };
        let (target, corner) = (self.target(), self.target().corner());
        let area = [corner.x, corner.y, target.width, target.height].map(|length| length.round() as i64);
        json!({ "kind": kind, "isOn": is_on, "area": area, "name": self.name, "text": self.text })
    }
}

impl Outcome {
    fn json(&self) -> Value {
        json!({ "text": self.text, "isAlarm": self.is_alarm, "hasWhy": self.why.is_some() })
    }
}

/// The figure of a text after a tap. A reader is waiting for it, so it has only the frame that suits this width.
pub fn after_tap(text: &str, width: f64, check: Check<'_>) -> Result<Value, ReplayError> {
    let width = WIDTHS.into_iter().rfind(|own| *own <= width).unwrap_or(WIDTHS[0]);
    Ok(Figure::with(&Draft::new(text)?, Moving::LastTap, check)?.json_in(&[width]))
}

/// The text with which a figure opens. Each of its switches has one of its own values.
pub fn with_switches_set(mut draft: Draft) -> Result<Draft, ReplayError> {
    for _ in 0..draft.offers().switches.len() {
        let Some(text) = draft.with_unset_switch() else { break };
        draft = Draft::new(&text)?;
    }
    Ok(draft)
}

/// The item of a browser's storage that has a reader's edit of this text.
pub fn item_of_edit(original: &str) -> String {
    ["netsplit-figure ", &key_of(&[original])].concat()
}

impl Figure<'_> {
    pub(super) fn layout(&self, width: f64) -> Layout {
        Layout::of(&self.cast, Some(self.draft), width)
    }

    /// What can be pressed, in the order of the keyboard: buttons, the wall, and switches.
    pub fn controls(&self, width: f64) -> Vec<Control> {
        self.controls_in(&self.layout(width))
    }

    pub(super) fn controls_in(&self, layout: &Layout) -> Vec<Control> {
        let (draft, state) = (self.draft, self.state());
        let mut all = Vec::new();
        for (button, &area) in draft.offers().buttons.iter().zip(&layout.buttons) {
            let status =
                state.cards.get(usize::from(button.server.index())).map_or(Status::Up, |it| it.status);
            let press = draft.press(button, status);
            let (look, name) =
                (Look::Button { is_first: all.is_empty() }, format!("{}: {}", press.label, press.line));
            all.push(Control {
                number: button.number,
                area,
                look,
                label: press.label,
                name,
                text: draft.with_tap(&press.line),
            });
        }
        for ((gap, &area), wall) in layout.handles.iter().enumerate().zip(draft.offers().wall.iter().cycle())
        {
            let label = buttons::wall_label(wall);
            let is_standing = state.has_wall(gap);
            let line = if is_standing { "heal".to_owned() } else { draft.wall_after(gap + 1) };
            let [left, right] = [gap, gap + 1].map(|place| &self.cast.servers[place]);
            let name = say!("{label} between {left} and {right}", label, left, right);
            all.push(Control {
                number: wall.number,
                area,
                look: Look::Wall { is_standing },
                label,
                name,
                text: draft.with_tap(&line),
            });
        }
        for (switch, areas) in draft.offers().switches.iter().zip(&layout.switches) {
            for (place, (value, &area)) in switch.values.iter().zip(&areas.values).enumerate() {
                let look = Look::Choice { is_chosen: switch.chosen == Some(place) };
                let name = format!("{}: {value}", buttons::switch_label(switch));
                all.push(Control {
                    number: switch.number,
                    area,
                    look,
                    label: value.clone(),
                    name,
                    text: draft.with_switch(switch, value),
                });
            }
        }
        all
    }

    pub(super) fn shapes(
        &self,
        layout: &Layout,
        paint: Paint,
        state: &State,
        controls: &[Control],
    ) -> Vec<(Layer, Markup)> {
        let mut shapes = Shapes::of(&self.cast, layout, paint, state);
        shapes.controls(
            controls,
            &Vec::from_iter(self.draft.offers().switches.iter().map(buttons::switch_label)),
        );
        shapes.all
    }

    /// The state in words.
    pub fn description(&self) -> String {
        let (cast, state) = (&self.cast, self.state());
        let cards = cast
            .servers
            .iter()
            .zip(&state.cards)
            .map(|(name, card)| format!("{name}: {}.", card.description()));
        let wall = |gap: usize| {
            say!(
                "A wall stands between {left} and {right}.",
                left = cast.servers[gap],
                right = cast.servers[gap + 1]
            )
        };
        Vec::from_iter(cards.chain((0..cast.has_wall.len()).filter(|gap| state.has_wall(*gap)).map(wall)))
            .join(" ")
    }

    /// The height of the figure with its sentence. No tap changes it.
    pub fn height(&self, width: f64) -> f64 {
        self.layout(width).height + self.foot(width)
    }

    /// The height below the picture, for the longest sentence and two buttons beside it.
    pub(super) fn foot(&self, width: f64) -> f64 {
        let room = width - INDENT - 2.0 * TARGET;
        let lines = |text: &str| {
            measure::lines(text, room, &|it| measure::width(it, SENTENCE[0], Weight::Plain)).len()
        };
        let steps = &self.draft.steps()[..self.draft.scene_steps()];
        let captions = steps.iter().filter_map(|line| line.caption.as_deref()).chain(self.draft.title());
        let is_story = self.draft.offers().first_line.is_none();
        let of_story = self.replay.film.cues.iter().filter(|_| is_story).map(|(_, cue)| cue.text.as_str());
        let written = captions.chain(of_story).map(lines).fold(0, usize::max);

        let of_results = if is_story { 0.0 } else { (MOST_LETTERS as f64 * 7.0 / room).ceil() };
        // A result seldom fills its last line, but a caption that is measured does, and so needs a margin.
        (SENTENCE[1] * written as f64 + 8.0).max(SENTENCE[1] * of_results + 1.0).max(TARGET + 4.0)
    }

    fn svg(&self, layout: &Layout, draw: impl FnOnce(&mut Markup)) -> String {
        let view = format!("0 0 {} {}", num(layout.width), num(layout.height));
        let root = Tag::new("svg").set("xmlns", "http://www.w3.org/2000/svg").set("viewBox", &view);
        let mut markup = Markup::default();
        markup.group(root.set("font-family", measure::IN_FILES), draw);
        markup.finish()
    }

    fn frame(&self, width: f64) -> Value {
        let (layout, paint, film) = (self.layout(width), Paint::Variables, &self.replay.film);
        let controls = self.controls_in(&layout);
        let shapes = |state| Shapes::of(&self.cast, &layout, paint, state).all;
        let at_rest = self.shapes(&layout, paint, self.state(), &controls);
        let clock = Clock { duration: film.duration, is_loop: false };
        let moving = |markup: &mut Markup| {
            clock.shapes(markup, &Vec::from_iter(film.states.iter().map(|(at, state)| (*at, shapes(state)))));
            motion::still(
                markup,
                &at_rest[at_rest.partition_point(|(layer, _)| *layer != Layer::Controls)..],
            );
            clock.flights(markup, film, &self.cast, &layout, paint);
        };
        json!({
            "width": width as u32,
            "height": layout.height.round() as u32,
            "foot": self.foot(width) as u32,
            "still": self.svg(&layout, |markup| motion::still(markup, &at_rest)),
            "moving": (film.duration > 0).then(|| self.svg(&layout, moving)),
            "controls": Value::from_iter(controls.iter().map(Control::json)),
        })
    }

    /// The type `Figure` of `www/embed/player.js`, with a frame for each width.
    pub fn json(&self) -> Value {
        self.json_in(&WIDTHS)
    }

    fn json_in(&self, widths: &[f64]) -> Value {
        let (draft, film) = (self.draft, &self.replay.film);
        let cue = |(at, cue): &(u32, Outcome)| json!({ "at": at, "text": cue.text, "isAlarm": cue.is_alarm });
        json!({
            "text": draft.text(),
            "title": draft.title(),
            "link": link::fragment(draft.text(), draft.steps().last().filter(|_| draft.ends_with_tap()).map(|it| it.number)),
            "isStory": draft.offers().first_line.is_none(),
            "isFull": draft.is_full(),
            "description": self.description(),
            "outcome": self.outcome().json(),
            "duration": film.duration,
            "cues": Value::from_iter(film.cues.iter().map(cue)),
            "frames": Value::from_iter(widths.iter().map(|width| self.frame(*width))),
            "colours": { "light": variables(Theme::Light), "dark": variables(Theme::Dark) },
            "words": words(),
        })
    }
}

fn words() -> Value {
    json!({
        "figure": say!("Figure"),
        "play": say!("Play"),
        "pause": say!("Pause"),
        "again": say!("Start again"),
        "open": say!("Open in Netsplit"),
        "why": say!("Why?"),
        "loading": say!("Loading the simulator…"),
        "failed": say!("The simulator did not load. Check the connection, and press again."),
        "full": say!("This figure has no room for more. Press ↺ to start again."),
    })
}
