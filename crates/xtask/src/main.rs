//! The project's automation commands: `cargo xtask setup | build | serve | quick | test | accept | manual | essay |
//! courses | package | size | bench | figures | pictures | compare-etcd`.
//!
//! A clone only needs Rust: each command first installs any missing prerequisites, and reports what it
//! installs and why.

mod accept;
mod arguments;
mod background;
mod bench;
mod bindgen_programs;
mod browsers;
mod bundle;
mod cargo_tools;
mod command_line;
mod conda;
mod courses;
mod csp;
mod essay;
mod etcd;
mod files;
mod finish;
mod first_load;
mod html;
mod late_scripts;
mod manual;
mod npm;
mod npm_tools;
mod offline;
mod one_file;
mod package;
mod pictures;
mod program;
mod python;
mod release_tools;
mod rust;
mod search_worker;
mod serve;
mod setup;
mod shell;
mod size;
mod stories;
mod stylesheet;
mod suite;
mod system;
mod tables;
mod trunk;
mod wasm_opt;
mod workspace;

use std::process::ExitCode;

use anyhow::Result;

use arguments::{Command, Served};
use bundle::Build;
use workspace::Workspace;

fn main() -> ExitCode {
    match arguments::from_command_line().and_then(run) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("\nxtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(command: Command) -> Result<()> {
    let workspace = Workspace::find()?;
    match command {
        Command::Help => {
            print!("{}", arguments::HELP);
            Ok(())
        }
        Command::Setup => setup::ensure(&workspace, &setup::EVERYTHING, setup::Report::All),
        Command::Build { release } => {
            bundle::build(&workspace, if release { Build::Release } else { Build::Development })
        }
        Command::Serve { port, page: Served::Preview } => serve::preview(&workspace, port),
        Command::Serve { port, page: Served::Release } => serve::release(&workspace, port),
        Command::Serve { port, page: Served::Reloading } => trunk::serve(&workspace, port),
        Command::Quick { crates, story } => suite::quick::run(&workspace, &crates, story.as_deref()),
        Command::Test { only, long } => suite::run(&workspace, &only, long),
        Command::Figures { built } => bench::figures::run(&workspace, built),
        Command::Pictures { built } => pictures::take(&workspace, built),
        Command::Package { built, address } => package::make(&workspace, built, address.as_ref()),
        Command::Accept => accept::run(&workspace),
        Command::Manual => manual::write(&workspace, &workspace.dist()),
        Command::Essay => essay::write(&workspace, &workspace.dist(), Build::Release),
        Command::Courses => courses::build(&workspace),
        Command::CompareEtcd(arguments) => etcd::compare(&workspace, &arguments),
        Command::Size => size::print_and_check(&workspace),
        Command::Bench { only } => bench::run(&workspace, &only),
        Command::PreBuildHook => trunk::pre_build(&workspace),
        Command::PostBuildHook => trunk::post_build(&workspace),
    }
}
