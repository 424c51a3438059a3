//! `netsplit sites`: whether a cluster survives the loss of a site.

use std::io::{self, Write};

use anyhow::Result;
use netsplit_explore::sites::{
    Failure, Latency, Layout, Report, Risk, Row, Service, System, Trouble, Witness,
};
use netsplit_scenarios::pausing::finish;
use netsplit_sim::time::SimDuration;
use serde_json::{Value, json};

use crate::arguments::SitesArguments;
use crate::exit::Exit;
use crate::{columns, driver};

pub(super) fn sites(arguments: &SitesArguments, out: &mut dyn Write, err: &mut dyn Write) -> Result<Exit> {
    let seeds = arguments.seeds.named().unwrap_or_default();
    let report = match finish(arguments.layout()?.report(&seeds, &driver::runner())) {
        Ok(report) => report,
        Err(reason) => {
            writeln!(err, "netsplit: {reason}")?;
            return Ok(Exit::NotAsExpected);
        }
    };
    match (arguments.json, arguments.markdown) {
        (true, _) => writeln!(out, "{:#}", Data { report: &report, page: &arguments.page }.json()?)?,
        (_, true) => write!(out, "{}", report.markdown(&arguments.page))?,
        _ => text(&report, &arguments.page, out)?,
    }
    match Exit::of(report.judgement()) {
        Exit::Violated if arguments.require.is_none() => Ok(Exit::Fine),
        Exit::Violated => {
            writeln!(err, "netsplit: {} does not survive the loss of a site", report.layout.counts())?;
            Ok(Exit::Violated)
        }
        exit => Ok(exit),
    }
}

fn text(report: &Report, page: &str, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "{}\nDoes it survive the loss of a site? {}",
        report.layout.description(),
        report.answer()
    )?;
    report.remedies.iter().try_for_each(|remedy| writeln!(out, "{}", report.offer(remedy)))?;
    let mut lines = vec![Vec::from(Report::headings().map(str::to_owned))];
    for row in &report.rows {
        // Each detail gets a line, which keeps the columns narrow.
        let cells = report.cells(row).map(|cell| {
            let clauses = cell.details.iter().map(|it| format!("  {it}"));
            Vec::from_iter([cell.text.clone()].into_iter().chain(clauses))
        });
        let cells = [&[vec![report.layout.heading(row.failure)]][..], &cells].concat();
        let height = cells.iter().map(Vec::len).max().unwrap_or(0);
        lines.extend(
            (0..height)
                .map(|line| cells.iter().map(|cell| cell.get(line).cloned().unwrap_or_default()).collect()),
        );
    }
    writeln!(out)?;
    columns::write(&lines, Report::headings().len(), out)?;
    writeln!(
        out,
        "\n{}\nThis table on the page: {page}{}",
        report.notes().join("\n"),
        report.layout.fragment()
    )
}

struct Data<'a> {
    report: &'a Report,
    page: &'a str,
}

impl Data<'_> {
    fn json(&self) -> Result<Value> {
        let report = self.report;
        let remedies = report.remedies.iter().map(|it| {
            json!({ "layout": self.layout(&it.layout), "latency": latency(it.latency), "recovery": seconds(it.recovery), "sentence": report.offer(it) })
        });
        Ok(json!({
            "layout": self.layout(&report.layout),
            "survives": report.judgement().is_pass(),
            "verdict": report.judgement().name(),
            "sentence": report.answer(),
            "latency": latency(report.latency),
            "remedies": Vec::from_iter(remedies),
            "rows": report.rows.iter().map(|row| self.row(row)).collect::<Result<Vec<_>>>()?,
            "notes": report.notes(),
        }))
    }

    fn layout(&self, layout: &Layout) -> Value {
        let levels =
            if let System::Cassandra { write, read } = layout.system { Some((write, read)) } else { None };
        let sites = layout.sites.iter().map(|site| {
            json!({ "name": site.name, "servers": site.servers, "replicas": levels.map(|_| site.factor()) })
        });
        json!({
            "system": layout.system.name().to_lowercase(),
            "write_level": levels.map(|(write, _)| write.name()),
            "read_level": levels.map(|(_, read)| read.name()),
            "apart": seconds(layout.apart),
            "sites": Vec::from_iter(sites),
            "link": format!("{}{}", self.page, layout.fragment()),
        })
    }

    fn row(&self, row: &Row) -> Result<Value> {
        let (failure, sites) = match row.failure {
            Failure::None => ("none", Vec::new()),
            Failure::Lost(site) => ("lost", vec![site]),
            Failure::CutOff(site) => ("cut_off", vec![site]),
            Failure::LinkCut(one, other) => ("link_cut", vec![one, other]),
            Failure::LostWithServer(site, other) => {
                ("lost_with_server", [site].into_iter().chain(other).collect())
            }
        };
        Ok(json!({
            "failure": failure,
            "sites": self.names(&sites),
            "runs": row.runs,
            "writes": self.service(&row.writes)?,
            "reads": self.service(&row.reads)?,
            "stale_reads": self.risk(row.stale)?,
            "lost_writes": self.risk(row.lost)?,
        }))
    }

    fn service(&self, service: &Service) -> Result<Value> {
        let sometimes = service.sometimes.iter().map(|(site, places)| {
            json!({ "site": self.report.layout.sites[*site].name, "unless_leader_in": self.names(places) })
        });
        Ok(json!({
            "served": self.names(&service.served),
            "sometimes": Vec::from_iter(sometimes),
            "after": (!service.served.is_empty()).then(|| seconds(service.trouble.recovery())),
            "partial": matches!(service.trouble, Trouble::Failures(_)),
            "failures": service.has_failures,
            "not_known": self.names(&service.unknown),
            "link": self.link(service.witness)?,
        }))
    }

    fn risk(&self, (risk, witness): (Risk, Witness)) -> Result<Value> {
        let (answer, seen) = match risk {
            Risk::Impossible => ("impossible", 0),
            Risk::NotSeen => ("not_seen", 0),
            Risk::Seen(runs) => ("seen", runs),
            Risk::NoWrites => ("no_writes", 0),
            Risk::NoReads => ("no_reads", 0),
        };
        Ok(json!({ "answer": answer, "seen_in": seen, "link": self.link(witness)? }))
    }

    fn names(&self, sites: &[usize]) -> Vec<&str> {
        sites.iter().map(|site| self.report.layout.sites[*site].name.as_str()).collect()
    }

    fn link(&self, witness: Witness) -> Result<String> {
        Ok(format!("{}{}", self.page, self.report.layout.link_to(witness)?))
    }
}

fn latency(Latency { writes, reads }: Latency) -> Value {
    let [writes, reads] = [writes, reads].map(|range| range.map(|ends| ends.map(seconds)));
    json!({ "writes": writes, "reads": reads })
}

fn seconds(time: SimDuration) -> f64 {
    time.0 as f64 / 1e9
}
