//! What each key does while the diagram has the focus.

use super::keyboard_focus::Direction;

/// The action bound to a key.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum KeyAction {
    /// Moves the focus.
    Rove(Direction),
    /// Selects the focused item.
    Select,
    /// Seeks to the focused item.
    Go,
    /// Zooms; a factor below one zooms in.
    Zoom(f64),
    /// Shows the whole run.
    Whole,
    /// Clears the highlighting.
    Escape,
}

/// The action for a key, with or without Shift.
pub(crate) fn key_action(key: &str, shift: bool) -> Option<KeyAction> {
    Some(match key {
        "ArrowLeft" => KeyAction::Rove(Direction::Left),
        "ArrowRight" => KeyAction::Rove(Direction::Right),
        "ArrowUp" => KeyAction::Rove(Direction::Up),
        "ArrowDown" => KeyAction::Rove(Direction::Down),
        "Home" => KeyAction::Rove(Direction::First),
        "End" => KeyAction::Rove(Direction::Last),
        "Enter" if shift => KeyAction::Go,
        "Enter" => KeyAction::Select,
        "+" | "=" => KeyAction::Zoom(0.5),
        "-" => KeyAction::Zoom(2.0),
        "0" => KeyAction::Whole,
        "Escape" => KeyAction::Escape,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_of_others_are_left_alone() {
        for key in ["Tab", " ", ",", ".", "a", "PageUp"] {
            assert_eq!(key_action(key, false), None, "{key}");
        }
    }

    #[test]
    fn shift_turns_selecting_into_going() {
        assert_eq!(
            (key_action("Enter", false), key_action("Enter", true)),
            (Some(KeyAction::Select), Some(KeyAction::Go))
        );
        assert_eq!(key_action("+", true), Some(KeyAction::Zoom(0.5)), "plus may need Shift");
    }
}
