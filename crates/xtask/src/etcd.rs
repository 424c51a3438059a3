//! `cargo xtask compare-etcd`. The tool is in tests/etcd, because it links the simulator.

use std::ffi::OsString;

use anyhow::Result;

use crate::shell;
use crate::workspace::Workspace;

pub(crate) fn compare(workspace: &Workspace, arguments: &[OsString]) -> Result<()> {
    shell::run(shell::cargo(workspace, "test --features netsplit-tests/long --test etcd --")?.args(arguments))
}
