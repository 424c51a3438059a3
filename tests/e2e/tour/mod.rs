//! The images of the docs, as captured by `cargo xtask pictures`: screenshots, an animation and a one-minute tour.
//! They come from a real browser, so they reflect the current page.

mod film;
mod minute;
mod picture;
mod wall;
mod webm;

use std::path::PathBuf;
use std::{env, fs};

/// Saves an image or a video in the folder that xtask specifies.
fn keep(name: &str, bytes: &[u8]) {
    let folder = PathBuf::from(env::var_os("NETSPLIT_PICTURES").expect("NETSPLIT_PICTURES names a folder"));
    fs::create_dir_all(&folder)
        .and_then(|()| fs::write(folder.join(name), bytes))
        .expect("it can be written to");
}
