//! The client history as a standalone image: the verdict, then the operations as intervals with their proof.

use netsplit_checkers::history::Time;
use netsplit_checkers::search::Budget;
use netsplit_checkers::verdict::Consistency;
use netsplit_scenarios::assessment::Coverage;
use netsplit_words::say;

use crate::drawing::history as drawn;
use crate::finding::{Finding, Status};
use crate::geometry::Point;
use crate::history::bars::BarPicture;
use crate::history::claims;
use crate::history::coverage;
use crate::history::lanes::Lane;
use crate::history::{self, HistoryPicture, Look};
use crate::stage::layout::StageSize;
use crate::svg::element::element;

use super::markup::{Anchor, Markup, Tag, rect, text};
use super::written::Writer;
use super::{Options, Role, Subject, Theme};
use crate::history::checked::CheckedHistory;
use crate::svg::measure::Weight;

/// Space for the process names on the left.
const GUTTER: f64 = 64.0;
/// Space for the verdict.
const HEAD: f64 = 34.0;
/// Space for the time axis.
const AXIS: f64 = 26.0;
/// The right margin.
const MARGIN: f64 = 18.0;

/// A history, ready to be drawn.
pub(super) struct Drawn {
    says: String,
    broken: bool,
    picture: HistoryPicture,
}

impl Drawn {
    /// Checks and lays out the client history up to the cursor.
    pub(super) fn of(subject: &Subject<'_>, options: &Options) -> Self {
        let Some(judged) = CheckedHistory::of(subject.run, &subject.record.scenario, Budget::USUAL) else {
            let says = say!("There is no history to check.").to_owned();
            return Self { says, broken: false, picture: HistoryPicture::default() };
        };
        let window = subject.whole(options);
        let look = Look {
            window: (Time(window.from.0), Time(window.to.0)),
            width: options.size.width - GUTTER - MARGIN,
            cursor: Some(Time(subject.run.now().0)),
            ..Look::default()
        };
        let look = match &judged.verdict {
            Some(verdict) => look.judged(judged.what, verdict),
            None => look,
        };
        let Finding { title, status, .. } =
            coverage::finding(&Coverage::of(subject.run), &judged.account, judged.what, judged.standing());
        let broken = status == Status::Failed;
        Self { says: says(&judged, title), broken, picture: history::picture(&judged.account, &look) }
    }

    /// The text alternative: the verdict, and each operation.
    pub(super) fn description(&self) -> String {
        let operations = self.picture.bars.iter().map(|bar| bar.spoken.as_str());
        Vec::from_iter([self.says.as_str()].into_iter().chain(operations)).join("\n")
    }

    /// The size of the image.
    pub(super) fn size(&self, options: &Options) -> StageSize {
        StageSize { width: options.size.width, height: (HEAD + self.picture.height + AXIS).round() }
    }

    /// Draws the history.
    pub(super) fn draw(&self, markup: &mut Markup, options: &Options) {
        let (theme, size) = (options.theme, self.size(options));
        let width = size.width - GUTTER - MARGIN;
        markup.leaf(rect(Point::default(), size.width, size.height).fill(theme.colour(Role::Panel)));
        let head = text(Point::new(18.0, 22.0), Anchor::Start).font(13.0, Weight::Strong);
        let colour = theme.colour(if self.broken { Role::BadText } else { Role::Ink });
        markup.words(head.fill(colour), &self.says);
        markup.group(Tag::new("g").at(Point::new(0.0, HEAD)), |markup| {
            self.picture.lanes.iter().for_each(|lane| name(markup, theme, lane));
        });
        let inner = Tag::new("svg").num("x", GUTTER).num("y", HEAD).num("width", width);
        let inner = inner.num("height", self.picture.height + AXIS);
        markup.group(inner, |markup| within(markup, theme, &self.picture, width));
    }
}

/// The verdict as the terminal words it; a violation includes its start time.
fn says(judged: &CheckedHistory, title: String) -> String {
    match judged.what {
        Consistency::Linearizable(_) | Consistency::Regular(_) => title,
        _ => claims::not(judged.what).to_owned(),
    }
}

fn name(markup: &mut Markup, theme: Theme, lane: &Lane) {
    let tag = text(Point::new(18.0, lane.y + 4.0), Anchor::Start).font(13.0, Weight::Plain);
    markup.words(tag.fill(theme.colour(Role::Ink)), &lane.name);
}

/// Draws the faults in the background, then lanes, cursor, operations, linearization points and time labels.
fn within(markup: &mut Markup, theme: Theme, picture: &HistoryPicture, width: f64) {
    let writer = Writer::new(theme, "history-svg");
    let operation = |bar: &BarPicture| {
        let [standing, part] = drawn::state(bar);
        element!("g", "class" = [Some("history-op"), standing, part]).with(drawn::interval(bar)).into()
    };
    writer.write(markup, &element!("g").with(drawn::ground(picture, width)));
    writer.write(markup, &element!("g").with(picture.bars.iter().map(operation).collect()));
    writer.write(markup, &element!("g", "class" = "history-over").with(drawn::over(picture)));
    for tick in picture.ticks.iter().filter(|tick| (14.0..=width - 24.0).contains(&tick.x)) {
        let at = Point::new(tick.x, picture.height + 16.0);
        let tag = text(at, Anchor::Middle).font(12.0, Weight::Plain);
        markup.words(tag.fill(theme.colour(Role::Soft)), &tick.label);
    }
}
