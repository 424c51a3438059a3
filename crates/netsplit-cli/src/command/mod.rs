//! The commands.

mod ask;
mod check;
mod check_figures;
mod check_lesson;
mod check_solution;
mod export;
mod find;
mod generate;
mod grade;
mod levels;
mod list;
mod new;
mod pbs;
mod picture;
mod picture_document;
mod queues;
mod replay;
mod review;
mod run;
mod sites;
mod study;
mod sweep;
mod totals;

use std::io::Write;

use anyhow::Result;
use netsplit_sim::describe::node_names;

use crate::arguments::Command;
use crate::diagnostics;
use crate::exit::Exit;
use crate::output::redirected;

/// Runs a command. Results go to `out`, and diagnostics to `err`.
pub(crate) fn run(command: Command, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    node_names::write_for_people(match &command {
        Command::Run(arguments) => !arguments.json,
        other => matches!(other, Command::Picture(_)),
    });
    match command {
        Command::Run(arguments) => {
            redirected(arguments.out.as_deref(), out, |out| run::run(&arguments, out, err))
        }
        Command::Replay { trace } => replay::replay(&trace, out),
        Command::Check(arguments) => {
            redirected(arguments.out.as_deref(), out, |out| check::check(&arguments, out, err))
        }
        Command::CheckFigures { files } => check_figures::check_figures(&files, out, err),
        Command::CheckLesson(arguments) => check_lesson::check_lesson(&arguments, out, err),
        Command::CheckSolution(arguments) => check_solution::check_solution(&arguments, out, err),
        Command::Export(arguments) => {
            redirected(arguments.out.as_deref(), out, |out| export::export(&arguments, out, err))
        }
        Command::Picture(arguments) => picture::picture(&arguments, out, err),
        Command::Sweep(arguments) => {
            diagnostics::remarks(&arguments.system.overrides(&arguments.set), err)?;
            let varied = Vec::from_iter(arguments.vary.iter().filter_map(|it| it.split('=').next()));
            diagnostics::remarks(&arguments.set.replaced_by("--vary", &varied), err)?;
            diagnostics::remarks(&arguments.system.replaced_by_sweep(&varied), err)?;
            sweep::run(&arguments, out, err)
        }
        Command::Find(arguments) => find::find(&arguments, out, err),
        Command::Ask(arguments) => {
            diagnostics::remarks(&arguments.system.overrides(&arguments.set), err)?;
            redirected(arguments.out.as_deref(), out, |out| ask::ask(&arguments, out, err))
        }
        Command::Review(arguments) => {
            redirected(arguments.out.as_deref(), out, |out| review::review(&arguments, out, err))
        }
        Command::Sites(arguments) => {
            redirected(arguments.out.as_deref(), out, |out| sites::sites(&arguments, out, err))
        }
        Command::Queues(arguments) => queues::queues(&arguments, out),
        Command::Levels => levels::levels(out),
        Command::Pbs(arguments) => pbs::run(&arguments, out),
        Command::New { name } => new::new(&name, out),
        Command::Gallery => list::list(out),
        Command::Completions { shell } => generate::completions(shell, out),
        Command::Man { command } => generate::man(command.as_deref(), out),
    }
}
