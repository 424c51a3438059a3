//! What a key means while the focus is on the stage.

use netsplit_sim::id::WallId;

use super::grip_name::GripName;
use super::roving::Arrow;

/// The action bound to a key.
#[derive(Clone, Debug, PartialEq)]
pub enum KeyAction {
    /// Moves the focus.
    Rove(Arrow),
    /// Does what a click does.
    Click,
    /// Grabs the focused item.
    Grab,
    /// Removes the wall.
    Remove(WallId),
    /// Runs the menu item with this shortcut.
    Shortcut(String),
    /// Moves the grabbed item.
    Move(Arrow),
    /// Rotates the grabbed wall, clockwise or counterclockwise.
    Turn(bool),
    /// Drops the grabbed item at its current position.
    Drop,
    /// Returns the grabbed item to its original position.
    PutBack,
}

/// The action for a key pressed on the focused item without Ctrl, Alt or Meta.
pub(crate) fn key_action(
    key: &str,
    shift: bool,
    focus: Option<GripName>,
    grabbed: bool,
) -> Option<KeyAction> {
    if grabbed {
        return while_grabbed(key, shift);
    }
    let focus = focus?;
    match (key, focus) {
        ("Enter", _) => Some(KeyAction::Click),
        ("Delete" | "Backspace", GripName::Wall(wall)) => Some(KeyAction::Remove(wall)),
        ("g" | "G", GripName::Wall(_) | GripName::Node(_)) => Some(KeyAction::Grab),
        _ => match Arrow::of_key(key) {
            Some(arrow) => Some(KeyAction::Rove(arrow)),
            None => is_letter(key).then(|| KeyAction::Shortcut(key.to_ascii_lowercase())),
        },
    }
}

fn while_grabbed(key: &str, shift: bool) -> Option<KeyAction> {
    match key {
        "Enter" | "g" | "G" => Some(KeyAction::Drop),
        "Escape" => Some(KeyAction::PutBack),
        "r" | "]" => Some(KeyAction::Turn(true)),
        "R" if shift => Some(KeyAction::Turn(true)),
        "[" => Some(KeyAction::Turn(false)),
        "}" => Some(KeyAction::Turn(true)),
        "{" => Some(KeyAction::Turn(false)),
        _ => Arrow::of_key(key).map(KeyAction::Move),
    }
}

/// Space, comma and period are reserved for the playback controls.
fn is_letter(key: &str) -> bool {
    key.len() == 1 && key.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

#[cfg(test)]
mod tests {
    use netsplit_sim::id::NodeId;

    use super::*;

    const NODE: Option<GripName> = Some(GripName::Node(NodeId::server(0)));
    const WALL: Option<GripName> = Some(GripName::Wall(WallId(2)));

    #[test]
    fn arrows_rove_until_something_is_grabbed() {
        assert_eq!(key_action("ArrowUp", false, NODE, false), Some(KeyAction::Rove(Arrow::Up)));
        assert_eq!(key_action("ArrowUp", false, WALL, true), Some(KeyAction::Move(Arrow::Up)));
    }

    #[test]
    fn the_transports_keys_pass_through() {
        for key in [" ", ",", ".", "Tab", "F5"] {
            assert_eq!(key_action(key, false, NODE, false), None, "{key}");
            assert_eq!(key_action(key, false, WALL, true), None, "{key}");
        }
    }

    #[test]
    fn delete_takes_a_wall_away_and_nothing_else() {
        assert_eq!(key_action("Delete", false, WALL, false), Some(KeyAction::Remove(WallId(2))));
        assert_eq!(key_action("Delete", false, NODE, false), None);
    }

    #[test]
    fn letters_are_the_menus_shortcuts() {
        assert_eq!(key_action("C", true, NODE, false), Some(KeyAction::Shortcut("c".to_owned())));
        assert_eq!(key_action("c", false, None, false), None);
    }

    #[test]
    fn a_grabbed_wall_turns_by_letter_and_by_brackets() {
        for key in ["r", "]", "}"] {
            assert_eq!(key_action(key, false, WALL, true), Some(KeyAction::Turn(true)), "{key}");
        }
        for key in ["[", "{"] {
            assert_eq!(key_action(key, false, WALL, true), Some(KeyAction::Turn(false)), "{key}");
        }
    }

    #[test]
    fn escape_leaves_even_without_focus() {
        assert_eq!(key_action("Escape", false, WALL, false), None, "the page handles it");
        assert_eq!(key_action("Escape", false, WALL, true), Some(KeyAction::PutBack));
    }
}
