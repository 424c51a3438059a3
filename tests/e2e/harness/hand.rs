//! Input: real pointer and key events, as the browser receives them from a user.

use std::time::Duration;

use fantoccini::actions::{
    InputSource, KeyAction, KeyActions, MOUSE_BUTTON_LEFT, MouseActions, PointerAction,
};
use fantoccini::key::Key;
use serde_json::Value;

use super::page::Page;

/// A pixel of the page.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Spot {
    /// Distance from the left edge.
    pub x: f64,
    /// Distance from the top edge.
    pub y: f64,
}

impl Spot {
    /// Interpolates between this spot (0) and another (1).
    pub(crate) fn towards(self, to: Self, part: f64) -> Self {
        Self { x: self.x + (to.x - self.x) * part, y: self.y + (to.y - self.y) * part }
    }

    /// Parses a spot returned by a script.
    pub(crate) fn of(value: &Value) -> Self {
        let read = |name: &str| value[name].as_f64().expect("a spot has coordinates");
        Self { x: read("x"), y: read("y") }
    }
}

/// Number of intermediate pointer moves in a drag.
const DRAG_STEPS: u32 = 12;

impl Page {
    /// Returns a spot at which the pointer would hit an element, once the element has stopped moving.
    pub(crate) async fn spot(&self, element: &str) -> Spot {
        Spot::of(&self.at_rest(&format!("spot({element})")).await)
    }

    /// Clicks the element found by a `look.js` expression.
    pub(crate) async fn click(&self, element: &str) {
        let spot = self.spot(element).await;
        self.click_at(spot).await;
    }

    /// Clicks a spot.
    pub(crate) async fn click_at(&self, spot: Spot) {
        self.point([self.move_to(spot), press(), release()]).await;
    }

    /// Presses at the first spot and moves to the second; the button stays down.
    pub(crate) async fn drag(&self, from: Spot, to: Spot) {
        let on_the_way = (1..=DRAG_STEPS)
            .map(|step| self.move_to(from.towards(to, f64::from(step) / f64::from(DRAG_STEPS))));
        self.point([self.move_to(from), press()].into_iter().chain(on_the_way)).await;
    }

    /// Continues a drag while the button is down.
    pub(crate) async fn drag_on(&self, to: Spot) {
        self.point([self.move_to(to)]).await;
    }

    /// Releases the button.
    pub(crate) async fn let_go(&self) {
        self.point([release()]).await;
    }

    fn move_to(&self, spot: Spot) -> PointerAction {
        let Spot { x, y } = self.in_window(spot);
        PointerAction::MoveTo { duration: Some(Duration::from_millis(8)), x, y }
    }

    async fn point(&self, actions: impl IntoIterator<Item = PointerAction>) {
        let mouse = MouseActions::new("mouse".to_owned());
        let sequence = actions.into_iter().fold(mouse, MouseActions::then);
        self.client().perform_actions(sequence).await.expect("the pointer moves inside the page");
    }

    /// Presses keys in sequence. Each is a character or a key name, preceded by its modifiers: `"Alt+k"`,
    /// `"Enter"`, `"."`.
    pub(crate) async fn keys(&self, keys: &[&str]) {
        let pressed = keys.iter().flat_map(|chord| strokes(chord));
        let sequence = pressed.fold(KeyActions::new("keys".to_owned()), KeyActions::then);
        self.client().perform_actions(sequence).await.expect("keys can be pressed");
    }

    /// Types a string.
    pub(crate) async fn type_text(&self, text: &str) {
        let letters: Vec<String> = text.chars().map(String::from).collect();
        self.keys(&letters.iter().map(String::as_str).collect::<Vec<_>>()).await;
    }

    /// Presses Tab until the focus is on an element.
    pub(crate) async fn tab_to(&self, element: &str) {
        const MOST: u32 = 80;
        for _ in 0..MOST {
            if self.look(&format!("hasFocus({element})")).await == Value::Bool(true) {
                return;
            }
            self.keys(&["Tab"]).await;
        }
        let focus =
            self.look("document.activeElement && document.activeElement.outerHTML.slice(0, 200)").await;
        panic!("Tab does not lead to {element}; after {MOST} times the focus is on {focus}");
    }
}

fn strokes(chord: &str) -> Vec<KeyAction> {
    // A lone plus is a key, not a separator.
    let parts: Vec<&str> = if chord.len() == 1 { vec![chord] } else { chord.split('+').collect() };
    let values: Vec<char> = parts.into_iter().map(key).collect();
    let down = values.iter().map(|&value| KeyAction::Down { value });
    let up = values.iter().rev().map(|&value| KeyAction::Up { value });
    down.chain(up).collect()
}

fn key(name: &str) -> char {
    let key = match name {
        "Alt" => Key::Alt,
        "Control" => Key::Control,
        "Shift" => Key::Shift,
        "Enter" => Key::Enter,
        "Escape" => Key::Escape,
        "Tab" => Key::Tab,
        "Backspace" => Key::Backspace,
        "Delete" => Key::Delete,
        "Space" => return ' ',
        "Home" => Key::Home,
        "End" => Key::End,
        "ArrowLeft" => Key::Left,
        "ArrowRight" => Key::Right,
        "ArrowUp" => Key::Up,
        "PageDown" => Key::PageDown,
        "PageUp" => Key::PageUp,
        "ArrowDown" => Key::Down,
        _ => {
            let mut letters = name.chars();
            return match (letters.next(), letters.next()) {
                (Some(letter), None) => letter,
                _ => panic!("no key is called {name}"),
            };
        }
    };
    key.into()
}

fn press() -> PointerAction {
    PointerAction::Down { button: MOUSE_BUTTON_LEFT }
}

fn release() -> PointerAction {
    PointerAction::Up { button: MOUSE_BUTTON_LEFT }
}
