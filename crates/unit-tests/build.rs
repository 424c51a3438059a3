//! Copies the tables that `netsplit-scenarios` generates, since its code includes them from `OUT_DIR`.

use std::path::PathBuf;
use std::{env, fs, io};

fn main() -> io::Result<()> {
    // Cargo also runs this again whenever the script of that crate has run.
    println!("cargo::rerun-if-changed=build.rs");
    let folder = |variable| PathBuf::from(env::var_os(variable).expect("cargo sets it"));
    for table in fs::read_dir(folder("DEP_NETSPLIT_SCENARIOS_TABLES"))? {
        let table = table?;
        fs::copy(table.path(), folder("OUT_DIR").join(table.file_name()))?;
    }
    Ok(())
}
