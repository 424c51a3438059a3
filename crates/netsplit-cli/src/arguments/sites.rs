//! Arguments of `netsplit sites`.

use std::path::PathBuf;

use anyhow::{Result, bail};
use clap::Args;
use netsplit_explore::levels::Level;
use netsplit_explore::sites::{Layout, System, level_named};
use netsplit_scenarios::link::fragment::parse_fragment;

use super::SeedArguments;

/// Selects the layout, and the output.
#[derive(Args, Debug)]
pub struct SitesArguments {
    /// The servers of each site, such as 3+2 or East:2+West:2+North:1, or the link of a table
    #[arg(value_name = "LAYOUT")]
    pub layout: String,
    /// What the servers run; defaults to etcd
    #[arg(long, value_name = "NAME", ignore_case = true, value_parser = ["etcd", "cassandra"])]
    pub system: Option<String>,
    /// Cassandra's consistency level for writes; defaults to QUORUM
    #[arg(long, value_name = "LEVEL", value_parser = level_named)]
    pub write_level: Option<Level>,
    /// Cassandra's consistency level for reads; defaults to QUORUM
    #[arg(long, value_name = "LEVEL", value_parser = level_named)]
    pub read_level: Option<Level>,
    /// Cassandra's replication factors, such as 3+2; each defaults to the site's servers, at most 3
    #[arg(long, value_name = "NUMBERS")]
    pub replicas: Option<String>,
    /// The round-trip time between any two sites; defaults to 80ms
    #[arg(long, value_name = "TIME")]
    pub apart: Option<String>,
    /// Exit with 1 unless the layout survives the loss of any one site
    #[arg(long, value_name = "WHAT", value_parser = ["survives"])]
    pub require: Option<String>,
    /// The seeds of each failure.
    #[command(flatten)]
    pub seeds: SeedArguments,
    /// Print Markdown; with --page, it links to the table
    #[arg(long, conflicts_with = "json")]
    pub markdown: bool,
    /// Print one JSON object, with a link to the run of each cell
    #[arg(long)]
    pub json: bool,
    /// The address of your copy of the page, for the links
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    pub page: String,
    /// Write to this file instead of standard output
    #[arg(short, long, value_name = "FILE")]
    pub out: Option<PathBuf>,
}

impl SitesArguments {
    /// The layout that was typed or linked, changed by the options.
    pub(crate) fn layout(&self) -> Result<Layout> {
        let item = match self.layout.split_once('#') {
            Some((_, fragment)) => {
                let mut fragment = parse_fragment(fragment)?;
                let sites = fragment.take_sites();
                if let Some((name, _)) = fragment.unknown.first().filter(|_| sites.is_some()) {
                    bail!(
                        "“{name}” is no part of a layout; a whole link is #sites=3+3,cassandra,w:ALL,r:ONE"
                    );
                }
                sites
            }
            None => Some(self.layout.clone()),
        };
        let Some(item) = item else {
            bail!("this link has no sites; give the servers of each site, such as 2+2+1")
        };
        if let Some(twice) = [",w:", ",r:", ",rf:"].iter().find(|setting| item.matches(**setting).count() > 1)
        {
            bail!("the layout sets “{}” twice; leave one out", &twice[1..]);
        }
        let mut layout = Layout::from_item(&item)?;
        let is_named =
            |system: &System| self.system.as_ref().is_some_and(|it| it.eq_ignore_ascii_case(system.name()));
        if !is_named(&layout.system) {
            layout.system = System::ALL.into_iter().find(is_named).unwrap_or(layout.system);
        }
        if let System::Cassandra { write, read } = &mut layout.system {
            (*write, *read) = (self.write_level.unwrap_or(*write), self.read_level.unwrap_or(*read));
        } else if self.write_level.or(self.read_level).is_some() || self.replicas.is_some() {
            bail!("etcd has no levels or replication factors; add --system cassandra");
        }
        if let Some(replicas) = &self.replicas {
            layout = layout.with_replicas(replicas)?;
        }
        if let Some(apart) = &self.apart {
            layout = layout.with_distance(apart)?;
        }
        Ok(layout)
    }
}

pub(super) const HELP: &str = "\
Loses each site, cuts each off, cuts each link between two sites, and loses a site with one more server. The table says
who can still read and write, after how long, and whether a read can be stale or an acknowledged write lost.

A layout survives if, after any one site is lost, every other site can read and write. If it does not, the smallest
change that survives is tried and offered. Each site has a client, which uses only the servers of that site.
Each failure is run with the seeds 0 to 19, and each cell shows the worst.

Examples:
  netsplit sites 3+2
  netsplit sites East:2+West:2+North:1 --apart 20ms --require survives
  netsplit sites 3+3 --system cassandra --write-level EACH_QUORUM --read-level LOCAL_QUORUM --markdown

Exit codes: 0 success, 1 the requirement is not met, 2 bad usage, 3 the runs cannot tell.";
