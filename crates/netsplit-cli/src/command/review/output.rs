//! A review as text, Markdown and JSON.

use std::io::{self, Write};

use netsplit_explore::markdown::escaped;
use netsplit_explore::review::{Impact, Recommendation, Report, Review};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::link::{self, Position};
use netsplit_scenarios::measure::Recovery;
use netsplit_sim::time::SimDuration;
use serde_json::{Value, json};

use crate::columns;
use crate::requirement::Checked;

pub(super) struct Output<'a> {
    pub(super) review: &'a Review,
    pub(super) report: &'a Report,
    pub(super) size: Option<&'a Recommendation>,
    pub(super) page: &'a str,
}

impl Output<'_> {
    fn sentences(&self) -> impl Iterator<Item = &String> {
        self.report.conclusions.iter().chain(&self.report.details).chain(self.size.map(|size| &size.sentence))
    }

    fn link(&self, record: &RunRecord) -> String {
        format!("{}{}", self.page, link::share(record, &Position::default(), &[]))
    }

    pub(super) fn text(&self, out: &mut dyn Write) -> io::Result<()> {
        self.sentences().try_for_each(|sentence| writeln!(out, "{sentence}"))?;
        let rows = [Impact::headings().map(str::to_owned)]
            .into_iter()
            .chain(self.report.impacts.iter().map(Impact::cells));
        // The longest cell comes last, where it needs no padding.
        let rows = Vec::from_iter(
            rows.map(|[case, meanwhile, afterwards, damage]| vec![case, damage, afterwards, meanwhile]),
        );
        if !self.report.impacts.is_empty() {
            writeln!(out)?;
            columns::write(&rows, 4, out)?;
            writeln!(out, "\n{}\n--markdown and --json have a link to each run.", self.report.method)?;
        }
        writeln!(out, "\nAssumed, not given:")?;
        self.report.assumptions.iter().try_for_each(|line| writeln!(out, "  {line}"))
    }

    pub(super) fn markdown(&self, out: &mut dyn Write) -> io::Result<()> {
        self.sentences().try_for_each(|sentence| writeln!(out, "- {}", escaped(sentence)))?;
        if !self.report.impacts.is_empty() {
            writeln!(out, "\n| {} |\n|---|---|---|---|", Impact::headings().join(" | "))?;
        }
        for (number, impact) in (1..).zip(&self.report.impacts) {
            let [case, others @ ..] = impact.cells().map(|cell| escaped(&cell));
            writeln!(out, "| [{case}][run-{number}] | {} |", others.join(" | "))?;
        }
        writeln!(out, "\n{}\n\nAssumed, not given:\n", self.report.method)?;
        self.report.assumptions.iter().try_for_each(|line| writeln!(out, "- {}", escaped(line)))?;
        writeln!(out)?;
        for (number, impact) in (1..).zip(&self.report.impacts) {
            writeln!(out, "[run-{number}]: <{}>", self.link(&self.review.record(&impact.case)))?;
        }
        Ok(())
    }

    /// `checked` has each requirement with its verdict.
    pub(super) fn json(&self, checked: &[(&str, Checked)]) -> Value {
        let report = self.report;
        let size = self.size.map(|Recommendation { candidate, is_enough, .. }| {
            let settings = Value::from_iter(candidate.settings.iter().cloned());
            json!({ "suffices": is_enough, "settings": settings, "link": self.link(&candidate.record) })
        });
        let bottleneck = report.capacity().map(|it| {
            json!({
                "part": it.bottleneck.name,
                "pool": it.bottleneck.pool,
                "rate": it.rate,
                "carried": it.carried,
                "too_much": it.too_much,
            })
        });
        let remedies = report
            .remedies()
            .iter()
            .map(|it| json!({ "part": it.name, "changes": it.changes, "link": self.link(&it.record) }));
        let requirements =
            checked.iter().map(|(text, Checked { judgement, .. })| json!({ "require": text, "met": judgement.is_pass(), "verdict": judgement.name() }));
        json!({
            "rate": self.review.rate(),
            "seeds": report.seeds(),
            "ignored": report.ignored,
            "healthy": report.is_healthy,
            "conclusive": report.is_conclusive,
            "single_points": report.single_points,
            "bottleneck": bottleneck,
            "remedies": Vec::from_iter(remedies),
            "size": size,
            "sentences": Vec::from_iter(self.sentences()),
            "assumed": report.assumptions,
            "requirements": Vec::from_iter(requirements),
            "rows": Vec::from_iter(report.impacts.iter().map(|impact| self.row(impact))),
        })
    }

    fn row(&self, impact: &Impact) -> Value {
        let (case, seconds) = (&impact.case, |time: SimDuration| time.0 as f64 / 1e9);
        let routes = impact.routes.iter().map(|route| {
            json!({
                "route": route.name,
                "failed": route.failed,
                "seconds": route.seconds,
                "throughout": route.persists,
                "p99": route.p99.map(seconds),
                "outage": route.outage.map_or(0.0, seconds),
            })
        });
        let recovery = match impact.recovery {
            Recovery::After(time) | Recovery::Slower(time) => json!(seconds(time)),
            Recovery::Never => json!("inf"),
            _ => Value::Null,
        };
        json!({
            "fault": case.fault,
            "seed": case.seed,
            "target": case.name,
            "scope": if case.is_single() { "server" } else { case.part.map_or("region", |_| "part") },
            "failed": impact.during.pooled.failed_share(),
            "routes": Vec::from_iter(routes),
            "recovery": recovery,
            "violated": impact.violated,
            "jobs": impact.jobs,
            "problem": impact.problem,
            "link": self.link(&self.review.record(case)),
        })
    }
}
