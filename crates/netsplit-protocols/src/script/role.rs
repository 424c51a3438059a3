//! The meaning of the names that a script gives its roles.

/// What the name of a script's role means. The script language has no other way to say it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ScriptRole {
    Leader,
    Candidate,
    /// It has reached the protocol's goal.
    Agreed,
    Liar,
    Other,
}

impl ScriptRole {
    pub(super) fn named(name: &str) -> Self {
        match name {
            "leader" | "commander" | "coordinator" | "primary" | "head" | "holder" | "elected" => {
                Self::Leader
            }
            "candidate" | "asking" | "waiting" | "voting" | "prepared" => Self::Candidate,
            "committed" | "done" | "knows" | "informed" => Self::Agreed,
            "traitor" | "liar" => Self::Liar,
            _ => Self::Other,
        }
    }
}
