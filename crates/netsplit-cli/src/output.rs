//! `--out`: a file in place of standard output.

use std::fs::File;
use std::io::{self, BufWriter, Write};
use std::path::Path;

use anyhow::Result;

use crate::files;

/// Runs a command that writes to the file if there is one, and otherwise to `out`.
pub(crate) fn redirected<T>(
    path: Option<&Path>,
    out: &mut dyn Write,
    command: impl FnOnce(&mut dyn Write) -> Result<T>,
) -> Result<T> {
    let Some(path) = path else { return command(out) };
    let mut file = LateFile { path, file: None };
    let result = command(&mut file)?;
    file.flush()?;
    Ok(result)
}

/// It is created by the first write, so that a command which refuses its input leaves an earlier file as it is.
struct LateFile<'a> {
    path: &'a Path,
    file: Option<BufWriter<File>>,
}

impl LateFile<'_> {
    fn with<T>(&mut self, action: impl FnOnce(&mut BufWriter<File>) -> io::Result<T>) -> io::Result<T> {
        let file = match self.file.take() {
            Some(file) => file,
            None => BufWriter::new(files::create(self.path).map_err(io::Error::other)?),
        };
        action(self.file.insert(file))
            .map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", self.path.display())))
    }
}

impl Write for LateFile<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.with(|file| file.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.with(Write::flush)
    }
}
