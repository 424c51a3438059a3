//! Measures the elements that a diagram draws: text against lines, boxes and other text. Nothing here uses the layout's
//! own areas, or its test for overlaps. `NETSPLIT_PICTURES=folder` also saves the pictures.

use std::path::Path;
use std::{env, fs};

use netsplit_scenarios::sequence::Draft;
use netsplit_scenarios::sequence::examples::EXAMPLES;
use netsplit_view::diagram::{Diagram, Story, draw};
use netsplit_view::explanation::Explanation;
use netsplit_view::geometry::{Point, inside, intersection};
use netsplit_view::picture::sequence::Sheet;
use netsplit_view::picture::{Colours, PRINT_WIDTH};
use netsplit_view::sequence::{Figure, anomalies};
use netsplit_view::svg::element::{Content, Element};
use netsplit_view::svg::measure::{self, Weight};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::finished;

/// The column of an article on a phone of 390 px.
pub(crate) const PHONE: f64 = 358.0;
/// So many lanes must fit it.
const MOST_LANES: usize = 5;

/// Sequences that are harder to draw than the examples.
const CROWDED: [&str; 19] = [
    "snapshot A B C; A starts a snapshot; B pays 1 to C",
    "snapshot A B; A pays 5 to B, reaching nobody; A starts a snapshot, reaching nobody; B receives payment; B receives marker",
    "snapshot A B C; A pays 5 to C, reaching nobody; B starts a snapshot, reaching nobody; C receives payment; A receives marker; C receives marker from B",
    "snapshot A B C; B starts a snapshot, reaching nobody; A pays 5 to C; A receives marker; C receives marker from B",
    "snapshot A B C; A pays 10 to C, reaching nobody; C starts a snapshot; C receives payment",
    "snapshot A B C D E; B pays 10 to E, reaching nobody; C starts a snapshot; E receives payment",
    "quorums 3; Alice writes old at S1; S2's clock is 5s behind; Bob writes new at S2; Alice reads at S3",
    "ap 3; S2's clock is 5s behind; cut S1 | S2, S3; Al writes tea at S1; Bo writes coffee at S2; heal; wait 2s",
    "raft 5; S3 stands, unanswered; S3 pauses; S3 resumes; vote from S1 reaches S3; vote from S5 reaches S3",
    "two-phase-commit Coordinator Inventory Payments Shipping Accounts; Coordinator prepares; Coordinator commits",
    "lease-lock L S C1 C2 C3; C1 acquires; L pauses; L resumes; cut L, S | C1, C2, C3; wait 1s; heal; C2 acquires",
    "messages A B C D E; set clocks=vector; A sends m1 to E; C sends m2 to B; E sends m3 to A; B sends m4 to D",
    "messages A B C D E; set clocks=lamport; A does a; A sends request to C; C does c; C sends reply to A; D crashes",
    r#"messages A B C; set clocks=vector; A does "writes the first draft"; A sends draft to C"#,
    r#"messages A B C D E; set clocks=vector; A does "x = 5" as a; E does "read balance" as e"#,
    "messages Client Gateway Orders Payments Database; set clocks=vector; Client sends m to Gateway as request",
    "messages A B C D; set clocks=vector; A sends m to B as a; B does b; is the cut after a, b consistent?",
    "messages A B C; A sends m to C as a; C does c; B does b; is the cut after a, c consistent?",
    r#"messages A B C D E; A sends "prepare the order" to B; B does "checks the stock"; B sends ok to E; D crashes"#,
];

type Outline = [Point; 4];

struct Words {
    text: String,
    outline: Outline,
    /// The box that they are in.
    frame: Option<usize>,
    is_sentence: bool,
}

/// What a part of a diagram draws.
#[derive(Default)]
struct Ink {
    words: Vec<Words>,
    frames: Vec<Outline>,
    /// The straight parts of each line, with its first class.
    lines: Vec<(String, [Point; 2])>,
}

fn numbers(text: &str) -> Vec<f64> {
    let parts = text.split(|letter: char| !letter.is_ascii_digit() && !"-.".contains(letter));
    parts.filter(|part| !part.is_empty()).map(|part| part.parse().unwrap()).collect()
}

fn rectangle(left: f64, top: f64, right: f64, bottom: f64) -> Outline {
    [(left, top), (right, top), (right, bottom), (left, bottom)].map(|(x, y)| Point::new(x, y))
}

impl Ink {
    fn of(content: &[Content]) -> Self {
        let mut ink = Self::default();
        ink.add(content, None);
        ink
    }

    fn add(&mut self, content: &[Content], frame: Option<usize>) {
        for part in content {
            match part {
                Content::List(list) => self.add(list, frame),
                Content::Element(element) => self.add_element(element, frame),
                Content::Words(_) | Content::Nothing => {}
            }
        }
    }

    fn add_element(&mut self, element: &Element, frame: Option<usize>) {
        let number = |name| numbers(element.get(name).unwrap())[0];
        let class = element.get("class").and_then(|all| all.split(' ').next()).unwrap_or_default();
        match (element.name, &element.content[..]) {
            ("g", content) => self.add(content, Some(self.frames.len())),
            ("rect", _) if frame.is_some() => {
                let [x, y, width, height] = ["x", "y", "width", "height"].map(number);
                self.frames.push(rectangle(x, y, x + width, y + height));
            }
            ("path", _) => {
                for stroke in element.get("d").unwrap().split('M') {
                    let corners =
                        Vec::from_iter(numbers(stroke).chunks(2).map(|it| Point::new(it[0], it[1])));
                    self.lines.extend(corners.windows(2).map(|ends| (class.to_owned(), [ends[0], ends[1]])));
                }
            }
            ("text", [Content::Words(text)]) => self.words.push(Words {
                text: text.to_string(),
                outline: letters(element, class, text),
                frame,
                is_sentence: element.get("text-anchor") == Some("start"),
            }),
            _ => {}
        }
    }

    fn faults(&self, width: f64, height: f64) -> Vec<String> {
        let mut faults = Vec::new();
        for (place, Words { text, outline, frame, is_sentence }) in self.words.iter().enumerate() {
            if outline.iter().any(|at| !(0.0..=width).contains(&at.x) || !(0.0..=height).contains(&at.y)) {
                faults.push(format!("“{text}” leaves the picture"));
            }
            // A subscript is as close to its value as the value's own letters are.
            let others = self.words[..place].iter().filter(|other| frame.is_none() || other.frame != *frame);
            let covered = others.filter(|other| overlap(outline, &other.outline));
            faults.extend(covered.map(|other| format!("“{text}” overlaps “{}”", other.text)));
            let is_foreign = |(place, other)| *frame != Some(place) && overlap(outline, other);
            if self.frames.iter().enumerate().any(is_foreign) {
                faults.push(format!("“{text}” overlaps a box"));
            }
            let must_avoid = |class: &str| match class {
                // Words hide the lanes and the rules behind them.
                "diagram-lane" | "diagram-rule" | "diagram-down" | "diagram-paused" | "diagram-ground" => {
                    false
                }
                // The label of a message that a wall stops may be longer than its arrow.
                "diagram-wall" | "diagram-hatch" | "diagram-fence" => *is_sentence,
                // Boxes stand on these bars, and numbered points on those.
                "diagram-lasting" | "diagram-bar" => frame.is_none(),
                "diagram-operation" => text.parse::<u32>().is_err(),
                _ => true,
            };
            let through = self.lines.iter().find(|(class, ends)| meets(outline, *ends) && must_avoid(class));
            faults.extend(through.map(|(class, _)| format!("a {class} runs through “{text}”")));
        }
        for (class, ends) in &self.lines {
            let is_followed = matches!(&**class, "diagram-arrow" | "diagram-snapshot");
            if is_followed && self.frames.iter().any(|frame| meets(frame, *ends)) {
                faults.push(format!("a {class} passes behind a box from {:?}", ends[0]));
            }
        }
        faults
    }
}

/// From the top of the capitals to the bottom of the descenders.
fn letters(text: &Element, class: &str, words: &str) -> Outline {
    let usual = if class == "diagram-subscript" { 9.0 } else { 12.0 };
    let size = text.get("font-size").map_or(usual, |size| numbers(size)[0]);
    assert!(size >= 9.0, "“{words}” is too small");
    let is_bold = matches!(class, "diagram-strong" | "diagram-alarm");
    let width = measure::width(words, size, if is_bold { Weight::Strong } else { Weight::Plain });
    let [x, baseline] = ["x", "y"].map(|name| numbers(text.get(name).unwrap())[0]);
    let left = match text.get("text-anchor") {
        Some("middle") => x - width / 2.0,
        Some("end") => x - width,
        _ => x,
    };
    let upright = rectangle(left, baseline - 0.72 * size, left + width, baseline + 0.18 * size);
    match text.get("transform").map(numbers).as_deref() {
        Some(&[degrees, x, y]) => upright.map(|corner| corner.turned(Point::new(x, y), degrees.to_radians())),
        _ => upright,
    }
}

fn meets(outline: &Outline, [from, to]: [Point; 2]) -> bool {
    let [top, bottom] = [from.y.min(to.y), from.y.max(to.y)];
    if outline.iter().all(|corner| corner.y < top) || outline.iter().all(|corner| corner.y > bottom) {
        return false;
    }
    let crosses = |side: usize| intersection(from, to, outline[side], outline[(side + 1) % 4]).is_some();
    inside(outline, from) || (0..4).any(crosses)
}

fn overlap(one: &Outline, other: &Outline) -> bool {
    let is_near = (one[0].y - other[0].y).abs() < one[0].distance(one[2]) + other[0].distance(other[2]);
    is_near && (inside(other, one[0]) || (0..4).any(|side| meets(one, [other[side], other[(side + 1) % 4]])))
}

/// All that makes a diagram hard to read, if it was laid out for this width.
pub(super) fn faults(diagram: &Diagram, width: f64) -> Vec<String> {
    let mut faults = Ink::of(&draw::head(diagram)).faults(diagram.width, diagram.head_height());
    faults.extend(Ink::of(&draw::body(diagram, 0.0..diagram.height)).faults(diagram.width, diagram.height));
    if diagram.lanes.len() <= MOST_LANES && diagram.width > width {
        faults.push(format!("it is {} px wide", diagram.width));
    }
    faults
}

/// The straight parts of the lines of a class.
pub(super) fn lines(diagram: &Diagram, class: &str) -> Vec<[Point; 2]> {
    let ink = Ink::of(&draw::body(diagram, 0.0..diagram.height));
    ink.lines.into_iter().filter(|(own, _)| own == class).map(|(_, ends)| ends).collect()
}

/// A line for each width in which a picture has faults.
fn report(name: &str, diagram: impl Fn(f64) -> Diagram, sheet: impl Fn(f64) -> Sheet) -> Vec<String> {
    let in_width = |width: f64| {
        if let Ok(folder) = env::var("NETSPLIT_PICTURES") {
            let (file, sheet) = (format!("{}-{width}.svg", name.replace('/', "_")), sheet(width));
            fs::write(Path::new(&folder).join(file), Colours::Auto.draw(|theme| sheet.svg(theme))).unwrap();
        }
        let faults = faults(&diagram(width), width);
        (!faults.is_empty()).then(|| format!("{name} at {width} px: {}", faults.join("; ")))
    };
    [PHONE, PRINT_WIDTH].into_iter().filter_map(in_width).collect()
}

fn of_sequence((name, text): (String, String)) -> Vec<String> {
    let draft = Draft::new(&text).unwrap();
    assert_eq!(draft.mistake(), None, "{text}");
    let sheet = |width| Sheet::in_width(&draft, width, Some("")).unwrap();
    if draft.transcript().is_some() {
        return report(&name, |width| Figure::of(&draft, width).unwrap().diagram, sheet);
    }
    let story = Story::of(&draft, &anomalies::find(&draft, &*finished(&draft.played().record))).unwrap();
    report(&name, |width| Diagram::of(&story, width), sheet)
}

/// The faults of an explanation's picture, on a phone and on paper.
pub(crate) fn of_explanation(name: &str, explanation: &Explanation) -> Vec<String> {
    let sheet = |width| Sheet::of_explanation(explanation, width, None);
    report(name, |width| Diagram::of(&explanation.story, width), sheet)
}

#[test]
fn every_example_is_legible_on_a_phone_and_on_paper() {
    let examples = EXAMPLES.iter().map(|example| (example.name.to_owned(), example.text().to_string()));
    let crowded =
        CROWDED.iter().zip(1..).map(|(lines, it)| (format!("crowded-{it}"), lines.replace("; ", "\n")));
    let reports: Vec<_> = Vec::from_iter(examples.chain(crowded)).into_par_iter().map(of_sequence).collect();
    let failing = reports.concat();
    assert!(
        failing.is_empty(),
        "{} of {} pictures:\n{}",
        failing.len(),
        2 * reports.len(),
        failing.join("\n")
    );
}
