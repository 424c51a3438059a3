//! The diagram of a sequence or of an explanation as a file: its title, its lanes in one column or several, and its legend.

use std::ops::Range;

use netsplit_scenarios::open::open_read;
use netsplit_scenarios::sequence::Draft;
use netsplit_words::say;

use super::caption::NAMESPACE;
use super::markup::{Anchor, Markup, Tag, rect, text};
use super::written::Writer;
use super::{PRINT_WIDTH, Role, Theme};
use crate::diagram::layout::{self, FONT_SIZE, LINE_HEIGHT, MARGIN};
use crate::diagram::story::{Remark, TextStyle};
use crate::diagram::{Diagram, Story, draw};
use crate::explanation::Explanation;
use crate::geometry::Point;
use crate::sequence::Figure;
use crate::sequence::{ReplayError, anomalies, link_to, problems};
use crate::stage::layout::StageSize;
use crate::svg::element::element;

/// The room on an A4 page with margins of 15 mm.
const PAGE: StageSize = StageSize { width: PRINT_WIDTH, height: 1_009.0 };
/// A 16:9 slide. It is 190 mm high, so text that keeps its size in pixels has 14 points on it.
pub const SLIDE: StageSize = StageSize { width: 820.0, height: 461.0 };
/// The width of each of several columns, which have no room for the lines beside them.
const COLUMN_WIDTH: f64 = 400.0;
const MOST_COLUMNS: usize = 3;
const GUTTER: f64 = 16.0;

/// A diagram that is arranged for a file.
pub struct Sheet {
    title: String,
    link: Option<String>,
    description: String,
    head: Vec<Remark>,
    /// The paragraphs below the diagram, each as its lines.
    legend: Vec<Vec<Remark>>,
    diagram: Diagram,
    /// The heights of the diagram that each column shows.
    columns: Vec<Range<f64>>,
    /// The box that it is to fill.
    room: Option<StageSize>,
}

/// What a sheet arranges.
struct Drawn {
    diagram: Diagram,
    description: String,
    legend: Vec<Remark>,
}

impl Drawn {
    fn of_story(draft: &Draft, story: &Story, width: f64) -> Self {
        let legend = story.legend.iter().map(|legend| TextStyle::Note.of(legend)).collect();
        Self { diagram: Diagram::of(&story.for_file(draft), width), description: story.description(), legend }
    }

    fn of_figure(Figure { diagram, notes, description, .. }: Figure) -> Self {
        let lines = [description.as_str()].into_iter().chain(notes.iter().map(|note| note.text.as_str()));
        Self { diagram, description: Vec::from_iter(lines).join("\n"), legend: notes }
    }
}

impl Sheet {
    /// Arranges the lines that were played for a page, or else in as many columns as fill a box best.
    ///
    /// `page` is the address for the link, and may be empty. `None` omits the title and the link.
    pub fn of(draft: &Draft, room: Option<StageSize>, page: Option<&str>) -> Result<Self, ReplayError> {
        let (mut best, story) =
            Self::in_one_column(draft, room.map_or(PRINT_WIDTH, |room| room.width), room, page)?;
        let Some((story, room)) = story.zip(room) else { return Ok(best) };
        for count in 2..=MOST_COLUMNS {
            let drawn = Drawn::of_story(draft, &story, COLUMN_WIDTH.min(room.width / count as f64));
            let other = Self::arranged(draft, drawn, count, Some(room), page);
            // More columns are harder to follow, so they must be worth it.
            let gain = if best.scale() < 1.0 { 1.0 } else { 1.1 };
            if other.columns.len() == count && other.scale() > gain * best.scale() {
                best = other;
            }
        }
        Ok(best)
    }

    /// Arranges an explanation in a width. `link` reopens its run.
    pub fn of_explanation(explanation: &Explanation, width: f64, link: Option<String>) -> Self {
        let Explanation { title, story, .. } = explanation;
        let diagram = Diagram::of(story, width);
        let wrapped = |words: Remark| layout::wrapped(&[words], diagram.width - 2.0 * MARGIN);
        let notes = || explanation.afterword().chain(&story.legend);
        let description = [title.clone(), story.description()].into_iter().chain(notes().cloned());
        Self {
            title: title.clone(),
            link,
            description: Vec::from_iter(description).join("\n"),
            head: wrapped(TextStyle::Strong.of(title)),
            legend: notes().map(|note| wrapped(TextStyle::Note.of(note))).collect(),
            columns: columns(&diagram, 1),
            diagram,
            room: None,
        }
    }

    /// Arranges the lines for a column of an article, at their own size.
    pub fn in_width(draft: &Draft, width: f64, page: Option<&str>) -> Result<Self, ReplayError> {
        Self::in_one_column(draft, width, None, page).map(|(sheet, _)| sheet)
    }

    /// Also returns the story, which a transcript does not have.
    fn in_one_column(
        draft: &Draft,
        width: f64,
        room: Option<StageSize>,
        page: Option<&str>,
    ) -> Result<(Self, Option<Story>), ReplayError> {
        let width = width.min(PRINT_WIDTH);
        if let Some(figure) = Figure::of(draft, width) {
            return Ok((Self::arranged(draft, Drawn::of_figure(figure), 1, room, page), None));
        }
        let mut end = open_read(&draft.played().record)?;
        end.seek(end.until())?;
        let story = Story::of(draft, &anomalies::find(draft, &*end))?;
        Ok((Self::arranged(draft, Drawn::of_story(draft, &story, width), 1, room, page), Some(story)))
    }

    fn arranged(
        draft: &Draft,
        drawn: Drawn,
        count: usize,
        room: Option<StageSize>,
        page: Option<&str>,
    ) -> Self {
        let Drawn { diagram, description, legend } = drawn;
        let columns = columns(&diagram, count);
        let line_width = (diagram.width + GUTTER) * columns.len() as f64 - GUTTER - 2.0 * MARGIN;
        let title = draft.title().map(|title| netsplit_words::found(title).unwrap_or(title));
        let mut settings = draft.settings();
        // The picture of a transcript shows all that its settings say, and its question must not.
        settings.truncate(if draft.transcript().is_some() { 1 } else { settings.len() });
        let settings = settings.join(" · ");
        let note = draft.transcript().is_none().then(|| TextStyle::Note.of(&settings));
        let heading = title.map(|title| TextStyle::Strong.of(title)).into_iter().chain(note);
        let problems = problems(draft).into_iter().map(|problem| TextStyle::Alarm.of(problem));
        let head = Vec::from_iter(heading.filter(|_| page.is_some()).chain(problems));
        let description = head.iter().map(|remark| remark.text.clone()).chain([description]);
        Self {
            title: title.map_or(settings, str::to_owned),
            link: page.and_then(|page| link_to(draft, page)),
            description: Vec::from_iter(description).join("\n"),
            head: layout::wrapped(&head, line_width),
            legend: paragraphs(&legend).map(|paragraph| layout::wrapped(paragraph, line_width)).collect(),
            diagram,
            columns,
            room,
        }
    }

    /// Its size before it is fitted into its box.
    pub fn size(&self) -> StageSize {
        let lanes = self.columns.iter().map(|column| column.end - column.start).fold(0.0, f64::max);
        let words = LINE_HEIGHT * self.head.len() as f64 + self.legend_height();
        let width = (self.diagram.width + GUTTER) * self.columns.len() as f64 - GUTTER;
        StageSize { width, height: words + self.diagram.head_height() + lanes + 2.0 * MARGIN }
    }

    fn legend_height(&self) -> f64 {
        let gaps = self.legend.len().saturating_sub(1) as f64;
        LINE_HEIGHT * self.legend.iter().map(Vec::len).sum::<usize>() as f64 + MARGIN * gaps
    }

    /// By how much it can be enlarged in its box, or on a page.
    fn scale(&self) -> f64 {
        let (size, room) = (self.size(), self.room.unwrap_or(PAGE));
        (room.width / size.width).min(room.height / size.height)
    }

    /// What its reader must be told if its text would be too small.
    pub fn warning(&self) -> Option<String> {
        let pixels = FONT_SIZE * self.scale();
        let is_wide = self.size().width > self.room.unwrap_or(PAGE).width;
        (pixels < FONT_SIZE).then(|| {
            say!(
                "The diagram is drawn whole, but is too large to be legible {has_box, select, true {at this size} \
                 other {on one page}}: its text shrinks to {percent}%. Use {is_wide, select, \
                 true {fewer servers and clients, or shorter names and values} other {fewer lines}}.",
                has_box = self.room.is_some(),
                percent = (100.0 * self.scale()) as u32,
                is_wide
            )
        })
    }

    /// The file.
    pub fn svg(&self, theme: Theme) -> String {
        let size = self.size();
        let scale = self.room.map_or(1.0, |_| self.scale());
        let mut markup = Markup::default();
        markup.group(super::scaled_root(size, scale), |markup| {
            markup.words(Tag::new("title"), &self.title);
            if let Some(link) = &self.link {
                let run = Tag::new("run").set("xmlns", NAMESPACE).set("link", link);
                markup.group(Tag::new("metadata"), |markup| markup.leaf(run));
            }
            let description = [self.description.clone()].into_iter().chain(self.warning());
            markup.words(Tag::new("desc"), &Vec::from_iter(description).join("\n"));
            markup.leaf(rect(Point::default(), size.width, size.height).fill(theme.colour(Role::Stage)));
            write(markup, theme, &self.head, MARGIN);
            self.write_columns(markup, theme, MARGIN + LINE_HEIGHT * self.head.len() as f64);
            let mut top = size.height - MARGIN / 2.0 - self.legend_height();
            for lines in &self.legend {
                write(markup, theme, lines, top);
                top += LINE_HEIGHT * lines.len() as f64 + MARGIN;
            }
        });
        markup.finish()
    }

    fn write_columns(&self, markup: &mut Markup, theme: Theme, top: f64) {
        let writer = Writer::new(theme, "");
        for (heights, number) in self.columns.iter().zip(0..) {
            let left = (self.diagram.width + GUTTER) * f64::from(number);
            let body = draw::body(&self.diagram, heights.clone());
            for (y, content) in
                [(top, draw::head(&self.diagram)), (top + self.diagram.head_height() - heights.start, body)]
            {
                let shift = crate::svg::path_data::translate(Point::new(left, y));
                writer
                    .write(markup, &element!("g", "class" = draw::CLASS, "transform" = shift).with(content));
            }
        }
    }
}

/// Plain text belongs to the heading above it.
fn paragraphs(remarks: &[Remark]) -> impl Iterator<Item = &[Remark]> {
    remarks.chunk_by(|_, next| matches!(next.style, TextStyle::Label | TextStyle::Caption))
}

fn write(markup: &mut Markup, theme: Theme, lines: &[Remark], top: f64) {
    for (line, number) in lines.iter().zip(1..) {
        let role = match line.style {
            TextStyle::Alarm => Role::BadText,
            TextStyle::Note => Role::Soft,
            _ => Role::Ink,
        };
        let tag = text(Point::new(MARGIN, top + LINE_HEIGHT * f64::from(number) - 4.0), Anchor::Start);
        markup.words(tag.font(FONT_SIZE, line.style.weight()).fill(theme.colour(role)), &line.text);
    }
}

/// Divides the diagram into at most so many parts of similar height, between lines and where neither an arrow nor a cut
/// passes.
fn columns(diagram: &Diagram, count: usize) -> Vec<Range<f64>> {
    let lines = diagram.arrows.iter().map(|arrow| [arrow.from, arrow.to]).chain(diagram.cut.iter().copied());
    let mut crossing = vec![false; diagram.bands.len()];
    for [one, other] in lines {
        let first = diagram.bands.partition_point(|[top, _]| *top < one.y.min(other.y));
        let end = diagram.bands.partition_point(|[top, _]| *top <= one.y.max(other.y));
        crossing[first..end].fill(true);
    }
    let free =
        diagram.bands.iter().zip(crossing).filter(|([top, bottom], is_crossed)| top < bottom && !is_crossed);
    let free = Vec::from_iter(free.map(|([top, _], _)| *top));
    let mut columns = Vec::new();
    let mut top = 0.0;
    for left in (2..=count).rev() {
        let ideal = top + (diagram.height - top) / left as f64;
        let breaks = free.iter().copied().filter(|y| *y > top);
        let Some(bottom) = breaks.min_by_key(|y| (y - ideal).abs() as u64) else { break };
        columns.push(top..bottom);
        top = bottom;
    }
    columns.push(top..diagram.height);
    columns
}
