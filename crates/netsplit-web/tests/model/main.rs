//! What messages do to the page's model: everything that somebody can do, without a browser. One program, since linking
//! takes longer than running.
#![cfg(not(target_arch = "wasm32"))]

mod asking;
mod both_runs;
mod code;
mod comparing;
mod diagram;
mod embed;
mod judging;
mod knobs;
mod lessons;
mod locking;
mod memory;
mod setting_up;
mod stories;
mod time_machine;
