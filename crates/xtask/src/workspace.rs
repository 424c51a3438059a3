//! Paths: the repository's root and the folders that the commands share.

use std::env;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// The clone that this command works on.
pub(crate) struct Workspace {
    root: PathBuf,
}

impl Workspace {
    /// Finds the clone in which `cargo xtask` was invoked. Cargo provides the path at run time, so a moved
    /// clone still works.
    pub(crate) fn find() -> Result<Self> {
        let manifest_dir = env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
        let root = manifest_dir
            .ancestors()
            .nth(2)
            .context("crates/xtask is not two folders below a repository's root")?;
        Ok(Self { root: root.to_owned() })
    }

    pub(crate) fn root(&self) -> &Path {
        &self.root
    }

    /// A path given relative to the root, with forward slashes.
    pub(crate) fn path(&self, relative: &str) -> PathBuf {
        self.root.join(relative)
    }

    /// The folder of the finished page.
    pub(crate) fn dist(&self) -> PathBuf {
        self.path("dist")
    }

    /// Cargo's target directory, which the user may have overridden.
    pub(crate) fn cargo_target(&self) -> PathBuf {
        self.root.join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
    }

    /// The `--root` of `cargo install`: tools belong to the clone and never affect the user's own installations.
    pub(crate) fn tools(&self) -> PathBuf {
        self.path("target/tools")
    }
}
