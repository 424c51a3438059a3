//! The data that the panel shows, read from the model in one pass.

use netsplit_checkers::history::{Row, Time};
use netsplit_checkers::model::Model as Objects;
use netsplit_checkers::verdict::Consistency;
use netsplit_checkers::words;
use netsplit_scenarios::assessment::Coverage;
use netsplit_sim::history::Moment;
use netsplit_sim::id::Step;
use netsplit_view::format;
use netsplit_view::history::claims::{self, Standing};
use netsplit_view::history::coverage;
use netsplit_view::history::states::{Around, around};
use netsplit_view::history::{Account, HistoryPicture, Look, picture};
use netsplit_view::panels::inspector::Selection;
use netsplit_view::summary::{Finding, Status};
use netsplit_words::say;

use crate::state::model::Model;
use crate::state::model::import::Import;
use crate::state::model::ui::diagram::Bounds;

/// The data that the panel shows.
pub struct HistoryPanelData {
    /// The history, with the information needed to describe it.
    pub account: Account,
    /// The view model.
    pub picture: HistoryPicture,
    /// The claims and their status, strongest first.
    pub claims: Vec<Claim>,
    /// The verdict on the selected claim, worded as on the command line.
    pub says: String,
    /// The same verdict with its status and its moment.
    pub verdict: Option<Finding>,
    /// The proof of a violation, one sentence per reason.
    pub proof: Vec<String>,
    /// What other readings of the file give.
    pub hints: Vec<String>,
    /// The operation that cannot be explained.
    pub stuck: Option<Row>,
    /// The operation that is selected.
    pub selected: Option<Row>,
    /// The name of the imported file; `None` for the run's own history.
    pub file: Option<String>,
    /// The model of the objects.
    pub objects: Objects,
    /// Whether this is only the first part of a history that is too long to keep.
    pub is_partial: bool,
    order: Vec<Row>,
}

/// A claim and its status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The consistency model.
    pub what: Consistency,
    /// The status of the part that is checked.
    pub status: Status,
    /// Whether that is only the first part.
    pub is_partial: bool,
    /// Whether the claim's order and proof are drawn.
    pub chosen: bool,
}

impl Claim {
    /// Its symbol and what that means.
    pub(crate) fn symbol_and_name(self) -> (char, &'static str) {
        match self.status {
            Status::Ok if self.is_partial => ('~', say!("no violation in the first part")),
            Status::Ok => (Status::Ok.sign(), say!("no violation so far")),
            Status::Failed => (Status::Failed.sign(), say!("violated")),
            Status::NotChecked => (Status::NotChecked.sign(), say!("unknown")),
            _ => (Status::Pending.sign(), say!("not checked yet")),
        }
    }
}

/// The source of a history, and the results known for it.
struct Source<'a> {
    account: Account,
    /// The part that is checked, unless it is the whole.
    part: Option<Coverage<'a>>,
    standings: Vec<(Consistency, Standing<'a>)>,
    window: (Time, Time),
    cursor: Option<Time>,
    selected: Option<Row>,
    file: Option<&'a Import>,
    objects: Objects,
}

impl HistoryPanelData {
    /// Reads the model for a drawing of this width; `None` if there is no history.
    pub fn read(model: &Model, width: f64) -> Option<Self> {
        let source = model.import().map(of_file).or_else(|| of_run(model))?;
        Some(Self::of(source, model.ui().looking.claim, width))
    }

    fn of(source: Source<'_>, wanted: Option<Consistency>, width: f64) -> Self {
        let Source { account, part, standings, window, cursor, selected, file, objects } = source;
        let chosen = standings.iter().find(|(what, _)| Some(*what) == wanted).or(standings.first()).copied();
        let mut look = Look { window, width, cursor, ..Look::default() };
        let mut proof = Vec::new();
        if let Some((what, Standing::Known(verdict))) = chosen {
            look = look.judged(what, verdict);
            let told = |witness| words::proof(&account, &account.history, witness);
            proof = verdict.witness().map(told).unwrap_or_default();
        }
        let doubt = |what| file?.doubt(what);
        let conclusion = chosen.and_then(|(what, _)| file?.conclusion(what));
        let verdict = chosen.map(|(what, standing)| {
            let mut finding = match &part {
                Some(part) => coverage::finding(part, &account, what, standing),
                None => claims::finding(&account, what, standing),
            };
            // Unlike a run, a file gets no further answers.
            if let Some(doubt) = doubt(what) {
                finding.title = format::capital(doubt.reason());
            }
            finding
        });
        let says = match chosen {
            Some((what, Standing::Known(known))) if part.is_none() || known.witness().is_some() => {
                format::capital(&words::verdict(&account, what, &account.history, known))
            }
            _ => verdict.as_ref().map_or_else(String::new, |finding| finding.title.clone()),
        };
        let claim = |(what, standing): &(Consistency, Standing<'_>)| Claim {
            what: *what,
            status: if doubt(*what).is_some() { Status::NotChecked } else { standing.status() },
            is_partial: part.is_some(),
            chosen: chosen.is_some_and(|(chosen, _)| chosen == *what),
        };
        Self {
            picture: picture(&account, &look),
            claims: standings.iter().map(claim).collect(),
            says,
            verdict,
            proof,
            hints: conclusion.map_or_else(Vec::new, |conclusion| conclusion.hints.clone()),
            stuck: look.stuck,
            is_partial: part.is_some(),
            order: look.order,
            account,
            selected,
            file: file.map(|import| import.name.clone()),
            objects,
        }
    }

    /// What a key held before and after an operation, in the order that is drawn.
    pub fn around(&self, row: Row) -> Option<Around> {
        around(&self.account, &self.order, self.objects, row)
    }

    /// The invocation event of an operation, if the operation belongs to the run.
    pub fn invoked(&self, row: Row) -> Option<Step> {
        self.account.moments.get(row).map(|(invoked, _)| invoked.step)
    }
}

fn of_file(import: &Import) -> Source<'_> {
    Source {
        account: import.account.clone(),
        part: None,
        standings: import.asked().iter().map(|what| (*what, import.standing(*what))).collect(),
        window: import.window,
        cursor: None,
        selected: None,
        file: Some(import),
        objects: import.model,
    }
}

fn of_run(model: &Model) -> Option<Source<'_>> {
    let (live, run) = (model.live(model.sides().in_hand()), model.session().run());
    let account = live.account(run)?;
    let window = model.ui().diagram.window(Bounds::of(model));
    let selected = |(invoked, _): &(Moment, Option<Moment>)| {
        model.ui().selection == Some(Selection::Operation(invoked.step))
    };
    Some(Source {
        part: Some(Coverage::of(run)).filter(|coverage| coverage.is_partial),
        standings: live.asked().iter().map(|what| (*what, live.standing(run, *what))).collect(),
        window: (Time(window.from.0), Time(window.to.0)),
        cursor: Some(Time(run.now().0)),
        selected: account.moments.iter().position(selected),
        file: None,
        objects: live.asked().first().and_then(|what| what.model()).unwrap_or(Objects::Register),
        account,
    })
}
