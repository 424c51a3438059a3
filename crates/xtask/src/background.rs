//! A program that runs while this one does something else.

use std::fs::{self, File};
use std::io;
use std::panic::resume_unwind;
use std::path::PathBuf;
use std::process::{Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use shared_child::SharedChild;

use crate::shell;

/// A program that runs in the background. Its output is held until it is waited for; dropping this kills it.
pub(crate) struct Background {
    child: KillOnDrop,
    /// Notes when the program exits, which may be long before anything asks for its result.
    waiter: JoinHandle<io::Result<(ExitStatus, Duration)>>,
    line: String,
    log: PathBuf,
}

/// What a background program printed, and how long it ran.
pub(crate) struct Finished {
    pub(crate) output: String,
    pub(crate) time: Duration,
}

impl Background {
    /// Starts the program; `log` is the file that stores its output.
    pub(crate) fn start(command: &mut Command, log: PathBuf) -> Result<Self> {
        let line = shell::announce(command);
        let unwritable = || format!("could not write {}", log.display());
        let file = File::create(&log).with_context(unwritable)?;
        let errors = file.try_clone().with_context(unwritable)?;
        let start = Instant::now();
        let started = SharedChild::spawn(command.stdin(Stdio::null()).stdout(file).stderr(errors));
        let child = Arc::new(started.with_context(|| format!("could not start `{line}`"))?);
        let awaited = Arc::clone(&child);
        let waiter = thread::spawn(move || awaited.wait().map(|status| (status, start.elapsed())));
        Ok(Self { child: KillOnDrop(child), waiter, line, log })
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.waiter.is_finished()
    }

    /// Waits for the program to exit, then prints its output.
    pub(crate) fn finish(self) -> Result<Finished> {
        let Self { child: _child, waiter, line, log } = self;
        let ended = waiter.join().unwrap_or_else(|panic| resume_unwind(panic));
        let (status, time) = ended.with_context(|| format!("could not wait for `{line}`"))?;
        let output = fs::read(&log).with_context(|| format!("could not read {}", log.display()))?;
        let output = String::from_utf8_lossy_owned(output);
        print!("{output}");
        ensure!(status.success(), "`{line}` failed ({status})");
        Ok(Finished { output, time })
    }
}

struct KillOnDrop(Arc<SharedChild>);

impl Drop for KillOnDrop {
    fn drop(&mut self) {
        // Killing a program that has exited already is no error.
        if let Err(why) = self.0.kill().and_then(|()| self.0.wait()) {
            eprintln!("could not stop process {}: {why}", self.0.id());
        }
    }
}

#[cfg(test)]
mod tests {
    use std::process::{self, Command};
    use std::time::{Duration, Instant};
    use std::{env, fs, thread};

    use super::Background;

    #[test]
    fn the_time_is_how_long_the_program_ran_whenever_it_is_waited_for() {
        let log = env::temp_dir().join(format!("netsplit-background-{}.log", process::id()));
        let before = Instant::now();
        let program = Background::start(Command::new(env!("CARGO")).arg("--version"), log.clone()).unwrap();
        while !program.has_ended() {
            thread::yield_now();
        }
        let until_it_ended = before.elapsed();
        thread::sleep(Duration::from_millis(20));

        let finished = program.finish().unwrap();
        fs::remove_file(log).unwrap();
        assert!(finished.output.starts_with("cargo "), "{}", finished.output);
        assert!(Duration::ZERO < finished.time && finished.time <= until_it_ended, "{:?}", finished.time);
    }
}
