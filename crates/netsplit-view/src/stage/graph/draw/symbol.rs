//! The symbols of cards, as strokes in a square of 16 pixels around the origin.

use netsplit_sim::describe::Tone;
use netsplit_sim::describe::graph::Symbol;

pub(super) const fn strokes(symbol: Symbol) -> &'static str {
    match symbol {
        Symbol::People => {
            "M.5-3.5a2.5 2.5 0 1 1-5 0 2.5 2.5 0 1 1 5 0M-7 6.5a5 4.5 0 0 1 10 0M3.2-5.8a2.5 2.5 0 0 1 0 4.6M4.6 2.2Q7 3.4 7 6.5"
        }
        Symbol::Fork => "M-7 0H7M-3 0C1 0 0-5.5 4-5.5H7M-3 0C1 0 0 5.5 4 5.5H7",
        Symbol::Signpost => "M0-1.5V1M0 5V7.5M-5-6H4.5L7-3.7 4.5-1.5H-5ZM5 1H-4.5L-7 3-4.5 5H5Z",
        Symbol::Waves => {
            "M1 0A1 1 0 1 1-1 0 1 1 0 1 1 1 0M3-3Q5.4 0 3 3M-3-3Q-5.4 0-3 3M5.2-5.5Q9.6 0 5.2 5.5M-5.2-5.5Q-9.6 0-5.2 5.5"
        }
        Symbol::Funnel => "M-7-6H7L1.8 .5V7L-1.8 5V.5Z",
        Symbol::Box => "M0-7 6.2-3.5V3.5L0 7-6.2 3.5V-3.5ZM-6.2-3.5 0 0 6.2-3.5M0 0V7",
        Symbol::Bolt => "M1.5-7.5-5.5 1.5H-.5L-1.5 7.5 5.5-1.5H.5Z",
        Symbol::Globe => "M7 0A7 7 0 1 1-7 0 7 7 0 1 1 7 0H-7M0-7C4-3 4 3 0 7-4 3-4-3 0-7",
        Symbol::Cylinder => {
            "M-6-4.7a6 2.3 0 1 0 12 0 6 2.3 0 1 0-12 0V4.7a6 2.3 0 0 0 12 0V-4.7M-6 0A6 2.3 0 0 0 6 0"
        }
        Symbol::Slots => "M-7.5-4.5H7V4.5H-7.5M-3.5-4.5V4.5M0-4.5V4.5M3.5-4.5V4.5",
        Symbol::Cog => {
            "M4.8 0A4.8 4.8 0 1 1-4.8 0 4.8 4.8 0 1 1 4.8 0H7M-4.8 0H-7M0 4.8V7M0-4.8V-7M3.4 3.4 5 5M-3.4 3.4-5 5M3.4-3.4 5-5M-3.4-3.4-5-5M1.4 0A1.4 1.4 0 1 1-1.4 0 1.4 1.4 0 1 1 1.4 0"
        }
        Symbol::Lines => "M-6.5-5.4H6.5M-6.5-1.8H6.5M-6.5 1.8H6.5M-6.5 5.4H1",
        Symbol::Table => "M-7-6H7V6H-7ZM-7-2H7M-7 2H7M-2.5-6V6",
    }
}

/// Related kinds share a color: those that route, those that work, those that hold, and those that store.
pub(super) const fn tone(symbol: Symbol) -> Tone {
    match symbol {
        Symbol::People => Tone::Client,
        Symbol::Fork | Symbol::Signpost | Symbol::Funnel | Symbol::Globe => Tone::Plain,
        Symbol::Box | Symbol::Cog => Tone::Contend,
        Symbol::Bolt | Symbol::Slots | Symbol::Waves => Tone::Lead,
        Symbol::Cylinder | Symbol::Lines | Symbol::Table => Tone::Assent,
    }
}
