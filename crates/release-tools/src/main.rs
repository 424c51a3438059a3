//! The steps of a release that need large libraries. xtask builds this program when it needs one of them, so
//! `cargo xtask serve` does not wait for those libraries. Each command writes its result to standard output.

mod archive;
mod unused_parts;

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::path::Path;
use std::{env, fs};

use anyhow::{Context, Result, anyhow, bail};
use brotli::enc::BrotliEncoderParams;
use wasm_split_cli_support::{Options, transform};

const USAGE: &str = "usage: release-tools brotli FILE | split LINKED MAIN SCRIPT LOADER | zip FOLDER FILE...";

fn main() -> Result<()> {
    let arguments: Vec<_> = env::args().skip(1).collect();
    let result = match arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["brotli", file] => brotli(&read(file)?)?,
        ["split", linked, main, script, loader] => split(&read(linked)?, Path::new(main), script, loader)?,
        ["zip", folder, ref files @ ..] => {
            let files = files.iter().map(|&name| Ok((name.to_owned(), read(name)?)));
            archive::zip(&files.collect::<Result<_>>()?, folder)?
        }
        _ => bail!(USAGE),
    };
    let mut out = io::stdout();
    out.write_all(&result).and_then(|()| out.flush()).context("could not write the result")
}

fn read(file: &str) -> Result<Vec<u8>> {
    fs::read(file).with_context(|| format!("could not read {file}"))
}

/// Compresses bytes as a good static host would.
fn brotli(mut bytes: &[u8]) -> Result<Vec<u8>> {
    let parameters =
        BrotliEncoderParams { quality: 11, lgwin: 22, size_hint: bytes.len(), ..Default::default() };
    let mut compressed = Vec::new();
    brotli::BrotliCompress(&mut bytes, &mut compressed, &parameters)?;
    Ok(compressed)
}

/// Writes the main module, and beside it the other modules and their `loader`, which imports `script`. Returns
/// the file stems of each part, as JSON.
fn split(linked: &[u8], main: &Path, script: &str, loader: &str) -> Result<Vec<u8>> {
    let linked = unused_parts::remove(linked)?;
    let mut options = Options::new(&linked);
    options.output_dir = main.parent().context("the main module needs a folder")?;
    (options.main_out_path, options.main_module, options.link_name) = (main, script, loader);
    let split = transform(options).map_err(|error| anyhow!("wasm-split failed: {error:#}"))?;
    Ok(serde_json::to_vec(&BTreeMap::from_iter(split.prefetch_map))?)
}
