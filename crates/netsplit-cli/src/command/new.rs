//! `netsplit new`: creates a starter script for a protocol.

use std::fs::File;
use std::io::Write;
use std::path::PathBuf;

use anyhow::{Context, Result, bail};
use netsplit_scenarios::edit::code;

use crate::exit::Exit;

/// Writes the script, unless the file already exists.
pub(super) fn new(name: &str, out: &mut dyn Write) -> Result<Exit> {
    let path =
        PathBuf::from(if code::is_named_so(name) { name.to_owned() } else { [name, code::ENDING].concat() });
    let shown = path.display().to_string();
    if path.exists() {
        bail!("the file {shown} already exists; choose another name");
    }
    File::create_new(&path)
        .and_then(|mut file| file.write_all(code::START.as_bytes()))
        .context(shown.clone())?;
    writeln!(out, "Created {shown}. To run it on every save: netsplit run {shown} --watch")?;
    Ok(Exit::Fine)
}
