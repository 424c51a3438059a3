//! Helpers for invoking the program.

use std::fs;
use std::io::{ErrorKind, Write};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

/// The output and exit status of an invocation.
#[derive(Debug)]
pub(crate) struct Called {
    pub code: i32,
    pub out: String,
    pub err: String,
}

/// Runs the program with these arguments.
pub(crate) fn netsplit(words: &[&str]) -> Called {
    called(Command::new(env!("CARGO_BIN_EXE_netsplit")).args(words).output().expect("the program was built"))
}

/// Runs the program on this many threads.
pub(crate) fn netsplit_on_threads(words: &[&str], threads: usize) -> Called {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.args(words).env("RAYON_NUM_THREADS", threads.to_string());
    called(command.output().expect("the program was built"))
}

/// Runs the program with `input` on its standard input.
pub(crate) fn netsplit_reading(words: &[&str], input: &str) -> Called {
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command.args(words).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program was built");
    if let Err(error) = child.stdin.take().expect("it was asked for").write_all(input.as_bytes()) {
        // A program that refuses its arguments may end before its input is written.
        assert_eq!(error.kind(), ErrorKind::BrokenPipe, "{error}");
    }
    called(child.wait_with_output().expect("it ends"))
}

/// Runs a command line in a POSIX shell in `folder`, where `netsplit` is the program.
#[cfg(unix)]
pub(crate) fn shell_in(folder: &std::path::Path, line: &str) -> Called {
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("netsplit() {{ \"$0\" \"$@\"; }}; {line}"), env!("CARGO_BIN_EXE_netsplit")]);
    called(shell.current_dir(folder).output().expect("there is a shell"))
}

fn called(output: Output) -> Called {
    let text = |bytes| String::from_utf8(bytes).expect("it prints UTF-8");
    Called {
        code: output.status.code().expect("no signal ended it"),
        out: text(output.stdout),
        err: text(output.stderr),
    }
}

/// The path of a temporary file for this test. Each test has a folder, since tests that run at once may use one name.
pub(crate) fn file(name: &str) -> PathBuf {
    let test = std::thread::current().name().unwrap_or_default().replace("::", "-");
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(test);
    fs::create_dir_all(&folder).expect("target/ can be written to");
    folder.join(name)
}

/// Creates an empty folder for this test.
pub(crate) fn empty_folder(name: &str) -> PathBuf {
    let folder = file(name);
    if folder.exists() {
        fs::remove_dir_all(&folder).expect("target/ can be written to");
    }
    fs::create_dir_all(&folder).expect("target/ can be written to");
    folder
}

/// Creates a temporary file for this test that contains `text`.
pub(crate) fn file_with(name: &str, text: &str) -> String {
    let path = file(name);
    fs::write(&path, text).expect("target/ can be written to");
    path.to_str().expect("its path is plain").to_owned()
}
