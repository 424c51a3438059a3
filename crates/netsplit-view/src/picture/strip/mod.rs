//! A sequence as a strip of panels, like a figure in a paper. No meaning depends on colour.
//!
//! | step | module |
//! |---|---|
//! | what the servers hold after a line | `table` |
//! | which lines get a panel, and its text | `panels`, `votes` |
//! | the same for a question | `question` |
//! | paragraphs, signs and cells | `canvas` |
//! | a table's geometry | `grid` |
//! | rows of panels, the title and the legend | `sheet` |

mod canvas;
mod grid;
mod panels;
mod question;
mod sheet;
mod table;
mod votes;

use netsplit_scenarios::sequence::Draft;
use netsplit_words::say;

use super::caption::NAMESPACE;
use super::markup::{Markup, Tag, rect};
use super::{Role, Theme};
use crate::geometry::Point;
use canvas::{Canvas, Paragraph, TextStyle};
use panels::Panel;

/// More would fill many pages, and stall the one that shows them.
const MOST_PANELS: usize = 52;

/// How a strip is drawn.
#[derive(Clone, Copy, Debug)]
pub struct StripOptions<'a> {
    /// The colours.
    pub theme: Theme,
    /// The width at which panels wrap. It grows only if a name and a value do not fit side by side.
    pub width: f64,
    /// The page's address for the link, which may be empty. `None` omits the title and the link.
    pub page: Option<&'a str>,
}

/// Draws the lines that were played, and says why any others were not.
pub fn svg(draft: &Draft, options: StripOptions<'_>) -> String {
    let (panels, problems) = match panels::of(draft) {
        Ok(mut panels) => {
            let excess = (panels.len() > MOST_PANELS).then(|| {
                TextStyle::Alarm.of(say!(
                    "Only the first {most} panels are drawn. Choose others by captions.",
                    most = MOST_PANELS
                ))
            });
            panels.truncate(MOST_PANELS);
            (panels, problems(draft).into_iter().chain(excess).collect())
        }
        Err(error) => (Vec::new(), vec![TextStyle::Alarm.of(error.to_string())]),
    };
    let title = &draft.played().record.scenario.title;
    let title = netsplit_words::found(title).unwrap_or(title);
    // Without the settings, a reader would blame the protocol for a flaw.
    let settings = draft.settings().join(" · ");
    let heading =
        draft.title().map(|_| TextStyle::Title.of(title)).into_iter().chain([TextStyle::Note.of(settings)]);
    let head = Vec::from_iter(heading.filter(|_| options.page.is_some()).chain(problems));
    let width = options.width.max(sheet::least_width(&panels));
    let mut canvas = Canvas { markup: Markup::default(), theme: options.theme };
    let height = sheet::draw(&mut canvas, &head, &panels, width);
    let mut markup = Markup::default();
    markup.group(super::root(width, height), |markup| {
        markup.words(Tag::new("title"), title);
        if let Some(link) = options.page.and_then(|page| crate::sequence::link_to(draft, page)) {
            let run = Tag::new("run").set("xmlns", NAMESPACE).set("link", &link);
            markup.group(Tag::new("metadata"), |markup| markup.leaf(run));
        }
        markup.words(Tag::new("desc"), &description(&head, &panels));
        markup.leaf(rect(Point::default(), width, height).fill(options.theme.colour(Role::Stage)));
        markup.append(canvas.markup);
    });
    markup.finish()
}

fn problems(draft: &Draft) -> Vec<Paragraph> {
    crate::sequence::problems(draft).into_iter().map(|text| TextStyle::Alarm.of(text)).collect()
}

/// The text alternative, which has all that the picture shows.
fn description(head: &[Paragraph], panels: &[Panel]) -> String {
    let mut lines = Vec::from_iter(head.iter().map(|it| it.text.clone()));
    for panel in panels {
        lines.extend(panel.caption.iter().map(|it| it.text.clone()));
        lines.extend(panel.table.sentences());
        lines.extend(panel.notes.iter().map(|it| it.text.clone()));
    }
    lines.join("\n")
}
