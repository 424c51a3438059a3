//! Finding the browsers and their drivers.

use std::env;
use std::path::PathBuf;

use anyhow::{Context, Result};

use crate::shell;
use crate::workspace::Workspace;

/// Names to look up on PATH, then the install locations on macOS and Windows.
const CHROMIUM: [&str; 8] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
    r"C:\Program Files (x86)\Google\Chrome\Application\chrome.exe",
];
const FIREFOX: [&str; 4] = [
    "firefox",
    "firefox-esr",
    "/Applications/Firefox.app/Contents/MacOS/firefox",
    r"C:\Program Files\Mozilla Firefox\firefox.exe",
];

/// Both are required; chromedriver itself reports a mismatch in major version.
pub(crate) fn has_chromium_and_driver(workspace: &Workspace) -> bool {
    chromium(workspace).is_some() && chromedriver(workspace).is_ok()
}

/// Finds Chromium or Chrome.
pub(crate) fn chromium(workspace: &Workspace) -> Option<PathBuf> {
    CHROMIUM.iter().find_map(|name| shell::find(workspace, name))
}

/// Returns the driver specified in the environment, or else the one on PATH.
pub(crate) fn chromedriver(workspace: &Workspace) -> Result<PathBuf> {
    env::var_os("CHROMEDRIVER")
        .map(PathBuf::from)
        .or_else(|| shell::find(workspace, "chromedriver"))
        .context("there is no chromedriver on PATH: `cargo xtask setup` installs it")
}

pub(crate) fn has_firefox(workspace: &Workspace) -> bool {
    FIREFOX.iter().any(|name| shell::find(workspace, name).is_some())
}

/// Finds the driver of WebKitGTK, if the virtual display that it needs is installed too.
pub(crate) fn webkit_driver(workspace: &Workspace) -> Option<PathBuf> {
    let has_display = ["xvfb-run", "xauth"].iter().all(|name| shell::find(workspace, name).is_some());
    shell::find(workspace, "WebKitWebDriver").filter(|_| has_display)
}
