//! Histories from other tools are parsed, or rejected with a line and a reason.

mod edn;
mod exported;
mod forms;
mod found;
mod hostile;
mod judged;
mod maelstrom;
mod malformed;
mod nemesis;
mod porcupine;
mod porcupine_page;
mod random;
