//! The `netsplit` executable.

use std::env;
use std::io;
use std::process::ExitCode;

/// Scripts and overloaded runs spend a tenth of their time in the system's allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    netsplit_cli::run(env::args_os(), &mut io::stdout().lock(), &mut io::stderr()).into()
}
