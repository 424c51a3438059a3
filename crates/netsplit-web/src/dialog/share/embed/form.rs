//! The embed options that a teacher chooses, and the resulting URL and markup.

use netsplit_scenarios::link::percent;

use crate::files::markup::escaped;
use crate::state::msg::Panel;
use crate::state::options::choice::Named;
use crate::state::options::locks::LOCKS;
use crate::state::options::{Controls, Theme, VerdictTiming, parse_speed};
use crate::state::panel::Dock;

/// The chosen options. The page's defaults are omitted from the URL.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::dialog::share) struct Form {
    /// An iframe, or the custom element from embed.js.
    pub shape: Shape,
    /// The initial width.
    pub size: Size,
    /// The colour theme.
    pub theme: Theme,
    /// The controls to show.
    pub controls: Controls,
    /// When claims appear.
    pub verdict: VerdictTiming,
    /// Whether playback starts automatically.
    pub play: bool,
    /// The playback speed; empty for the scenario's own.
    pub speed: String,
    /// Whether to start at this moment rather than where the scenario opens.
    pub here: bool,
    /// Whether the link to the full page is hidden.
    pub alone: bool,
    /// Whether an iframe reports its height to the host platform. The custom element always does.
    pub tells_height: bool,
    /// Names of panels.
    pub panels: Vec<&'static str>,
    /// Names of locks.
    pub locks: Vec<&'static str>,
    /// Ranges of parameters, by name.
    pub ranges: Vec<Range>,
}

/// The allowed range of a parameter.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::dialog::share) struct Range {
    /// The parameter.
    pub name: &'static str,
    /// Whether the parameter is restricted at all.
    pub locked: bool,
    /// The minimum, as typed. If it is empty, the parameter is fixed.
    pub least: String,
    /// The maximum, as typed.
    pub most: String,
}

/// The embedding method.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::dialog::share) enum Shape {
    /// An iframe, which works on any page.
    #[default]
    Frame,
    /// `<netsplit-lab>`, which loads lazily, follows the host's theme and prints as a poster.
    Element,
}

/// The initial width of an iframe, which never exceeds the width of its page. Each height also suits
/// the column of a phone. Panels below the stage add to the height.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(in crate::dialog::share) enum Size {
    /// For a column.
    Small,
    /// For a page of text.
    #[default]
    Medium,
    /// For a wide page with panels.
    Large,
}

impl Named for Shape {
    const NAMES: &'static [(&'static str, Self)] =
        &[("iframe", Self::Frame), ("netsplit-lab", Self::Element)];
    const ALLOWED: &'static str = "";
}

impl Named for Size {
    const NAMES: &'static [(&'static str, Self)] =
        &[("480", Self::Small), ("720", Self::Medium), ("1080", Self::Large)];
    const ALLOWED: &'static str = "";
}

impl Size {
    /// Width and height in pixels; `below` is whether a panel is open below the stage.
    const fn pixels(self, below: bool) -> (&'static str, &'static str) {
        match (self, below) {
            (Self::Small, false) => ("480", "480"),
            (Self::Small, true) => ("480", "680"),
            (Self::Medium, false) => ("720", "480"),
            (Self::Medium, true) => ("720", "780"),
            (Self::Large, false) => ("1080", "675"),
            (Self::Large, true) => ("1080", "920"),
        }
    }

    /// Returns whether a panel goes below the stage rather than beside it. In narrow iframes, all panels do.
    fn has_below(self, panel: Panel) -> bool {
        self != Self::Large || panel.area() == Dock::Drawer
    }
}

/// The page and run to embed.
pub(in crate::dialog::share) struct Place<'a> {
    /// The page without query and fragment.
    pub page: &'a str,
    /// The title.
    pub title: &'a str,
    /// The fragment of this moment.
    pub moment: &'a str,
    /// The fragment of the run without a moment.
    pub start: &'a str,
}

impl Form {
    /// A form with an unlocked row for each of these parameters.
    pub(crate) fn with_params(names: impl Iterator<Item = &'static str>) -> Self {
        let free = |name| Range { name, locked: false, least: String::new(), most: String::new() };
        Self { here: true, ranges: names.map(free).collect(), ..Self::default() }
    }

    /// The options that are not the page's defaults, in the order of the documentation.
    pub(crate) fn options(&self) -> Vec<(&'static str, String)> {
        let mut options = Vec::new();
        let mut put = |name, chosen: bool, value: String| {
            if chosen {
                options.push((name, value));
            }
        };
        put("theme", self.theme != Theme::Auto, self.theme.name().to_owned());
        put("play", self.play, "1".to_owned());
        put("speed", parse_speed(&self.speed).is_some(), self.speed.trim().to_owned());
        put("controls", self.controls != Controls::Full, self.controls.name().to_owned());
        let panels = Panel::ALL.iter().map(|panel| panel.name()).filter(|name| self.panels.contains(name));
        put("panels", !self.panels.is_empty(), panels.collect::<Vec<_>>().join(","));
        let locks = self.locks();
        put("lock", !locks.is_empty(), locks);
        put("verdict", self.verdict != VerdictTiming::Show, self.verdict.name().to_owned());
        put("allowLinks", self.alone, "0".to_owned());
        put("resize", self.tells_height && self.shape == Shape::Frame, "1".to_owned());
        options
    }

    fn locks(&self) -> String {
        let closed = LOCKS.iter().map(|(name, _)| *name).filter(|name| self.locks.contains(name));
        let ranges = self.ranges.iter().filter(|range| range.locked).map(Range::lock);
        closed.map(str::to_owned).chain(ranges).collect::<Vec<_>>().join(",")
    }

    fn fragment<'a>(&self, place: &Place<'a>) -> &'a str {
        if self.here { place.moment } else { place.start }
    }

    /// The URL of the embedded page.
    pub(crate) fn address(&self, place: &Place<'_>) -> String {
        let options = self.options();
        let query = options.iter().map(|(name, value)| ["&", name, "=", &percent::encode(value)].concat());
        [place.page, "?embed=1", &query.collect::<String>(), self.fragment(place)].concat()
    }

    /// A width and height that fit the stage and the initially open panels.
    fn pixels(&self, place: &Place<'_>) -> (&'static str, &'static str) {
        let mut chosen = Panel::ALL.iter().copied().filter(|panel| self.panels.contains(&panel.name()));
        let (width, height) = self.size.pixels(chosen.any(|panel| self.size.has_below(panel)));
        // A lesson opens its own panel, unless other panels were chosen. A phone has it above the stage.
        let has_task = ["lesson=", "exercise="].iter().any(|item| self.fragment(place).contains(item));
        (width, if has_task && self.panels.is_empty() { "640" } else { height })
    }

    /// The markup to paste into the course page.
    pub(crate) fn markup(&self, place: &Place<'_>) -> String {
        match self.shape {
            Shape::Frame => self.frame(place),
            Shape::Element => self.element(place),
        }
    }

    fn frame(&self, place: &Place<'_>) -> String {
        let (width, height) = self.pixels(place);
        let (src, title) = (escaped(&self.address(place)), escaped(place.title));
        [
            "<iframe src=\"",
            &src,
            "\" title=\"",
            &title,
            "\" width=\"",
            width,
            "\" height=\"",
            height,
            "\" loading=\"lazy\" allow=\"clipboard-write; fullscreen\" style=\"max-width:100%;border:0\"></iframe>",
        ]
        .concat()
    }

    fn element(&self, place: &Place<'_>) -> String {
        let run = self.fragment(place).trim_start_matches('#').split('&').filter(|item| !item.is_empty());
        let run = run.map(|item| attribute(item.split_once('=').unwrap_or((item, ""))));
        let options = self.options();
        let look = options.iter().map(|(name, value)| attribute((name, value)));
        // The element takes the height that its content needs.
        let (width, _) = self.pixels(place);
        [
            "<script async src=\"",
            &escaped(place.page.rsplit_once('/').map_or("", |(folder, _)| folder)),
            "/embed.js\"></script>\n<netsplit-lab",
            &run.chain(look).collect::<String>(),
            " title=\"",
            &escaped(place.title),
            "\" style=\"max-width:",
            width,
            "px\"></netsplit-lab>",
        ]
        .concat()
    }
}

impl Range {
    /// Formats the range for the URL: `R` or `R:1..3`.
    fn lock(&self) -> String {
        let (least, most) = (self.least.trim(), self.most.trim());
        if least.is_empty() || most.is_empty() {
            return self.name.to_owned();
        }
        [self.name, ":", least, "..", most].concat()
    }
}

fn attribute((name, value): (&str, &str)) -> String {
    [" ", name, "=\"", &escaped(&percent::decode(value)), "\""].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::options::Options;

    const PLACE: Place<'_> = Place {
        page: "https://example.org/netsplit/",
        title: "R + W > N & \"more\"",
        moment: "#scenario=a/b@1&step=12",
        start: "#scenario=a/b@1",
    };

    fn form() -> Form {
        Form::with_params(["R", "W"].into_iter())
    }

    #[test]
    fn what_is_not_chosen_is_not_in_the_address() {
        assert_eq!(form().address(&PLACE), "https://example.org/netsplit/?embed=1#scenario=a/b@1&step=12");
    }

    #[test]
    fn the_page_reads_every_choice_as_it_was_meant() {
        let mut form = form();
        (form.theme, form.controls, form.verdict) =
            (Theme::Contrast, Controls::Basic, VerdictTiming::AfterPrediction);
        (form.play, form.alone, form.here) = (true, true, false);
        form.speed = "0.05".to_owned();
        form.panels = vec!["events", "log"];
        form.locks = vec!["faults", "seed"];
        form.ranges[0] = Range { name: "R", locked: true, least: "1".to_owned(), most: " 3".to_owned() };
        form.ranges[1].locked = true;
        let address = form.address(&PLACE);
        assert!(address.ends_with("#scenario=a/b@1"), "{address}");
        let query = address.split(['?', '#']).nth(1).expect("it has a query");
        let wanted = "embed=1&theme=contrast&play=1&speed=0.05&controls=basic&panels=log,events\
                      &lock=seed,faults,R:1..3,W&verdict=after-prediction&allowLinks=0";
        assert_eq!(query, wanted);
        let read = Options::parse(query);
        assert!(read.warnings.is_empty(), "{:?}", read.warnings);
        assert!(read.locks.of_param("W").is_some() && !read.allow_links);
    }

    #[test]
    fn a_frame_is_as_high_as_what_it_shows() {
        let height = |form: &Form, place: &Place<'_>| {
            let markup = form.markup(place);
            let (_, rest) = markup.split_once("height=\"").expect("a frame has a height");
            rest.split('"').next().map(str::to_owned)
        };
        let lesson = Place { moment: "#lesson=cap/2", ..PLACE };
        assert_eq!(height(&form(), &PLACE).as_deref(), Some("480"));
        assert_eq!(height(&form(), &lesson).as_deref(), Some("640"), "a phone has the beat above the stage");
        let log = Form { panels: vec!["log"], ..form() };
        assert_eq!(height(&log, &PLACE).as_deref(), Some("780"));
        let beside = Form { panels: vec!["inspector"], size: Size::Large, ..form() };
        assert_eq!(height(&beside, &PLACE).as_deref(), Some("675"), "a wide frame has it beside the stage");
        let element = |form: Form| Form { shape: Shape::Element, ..form }.markup(&PLACE);
        assert!(element(form()).contains("style=\"max-width:720px\""));
        assert!(element(log).contains("style=\"max-width:720px\""), "it takes the height that it needs");
    }

    #[test]
    fn a_speed_that_the_page_would_refuse_is_left_out() {
        let form = Form { speed: "fast".to_owned(), ..form() };
        assert!(!form.address(&PLACE).contains("speed"));
    }

    #[test]
    fn a_frame_tells_its_height_if_asked_to_and_the_element_does_it_unasked() {
        assert!(!form().markup(&PLACE).contains("resize"), "most pages would not listen");
        let told = Form { tells_height: true, ..form() };
        let address = told.address(&PLACE);
        assert!(
            Options::parse(address.split(['?', '#']).nth(1).expect("it has a query")).resize,
            "{address}"
        );
        assert!(!Form { shape: Shape::Element, ..told }.markup(&PLACE).contains("resize"));
    }

    #[test]
    fn markup_says_what_it_is_and_is_not_broken_by_a_title() {
        let frame = form().markup(&PLACE);
        assert!(frame.contains("title=\"R + W > N &amp; &quot;more&quot;\""), "{frame}");
        assert!(frame.contains("step=12\""), "{frame}");
        let element = Form { shape: Shape::Element, ..form() }.markup(&PLACE);
        assert!(element.contains("src=\"https://example.org/netsplit/embed.js\""), "{element}");
        assert!(element.contains("<netsplit-lab scenario=\"a/b@1\" step=\"12\" title="), "{element}");
    }
}
