//! End-to-end tests of the page in a browser, driven by real pointer and key input.
//!
//! `cargo xtask test --only e2e` builds the page and runs all of them; `cargo xtask quick --story NAME` runs
//! a subset. To run them manually, run `npm ci`, set `NETSPLIT_DIST` to the folder of the built page, and set
//! `CHROMEDRIVER` (or `GECKODRIVER` or `WEBKITDRIVER` for the few that run in Firefox and WebKit).

mod appearance;
mod harness;
mod loading;
mod maps;
mod panels;
mod sharing;
mod stage;
mod teaching;
mod tour;

#[cfg(feature = "bench")]
mod bench;
