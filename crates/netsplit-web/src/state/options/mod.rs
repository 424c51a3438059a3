//! The URL's query string, which controls how the page is presented. The run itself is in the fragment.
//!
//! | option | values |
//! |---|---|
//! | `embed` | `0`, `1`: stage and permitted controls only; opens paused, never writes to the URL |
//! | `theme` | `auto`, `light`, `dark`, `contrast` |
//! | `lang` | `auto`, `en`, `de` |
//! | `play` | `0`, `1`: whether to autoplay |
//! | `speed` | virtual time per real time, from 0.001 to 100 |
//! | `controls` | `full`, `basic`, `none` |
//! | `panels` | `all`, `none`, or comma-separated panel names |
//! | `lock` | comma-separated names of settings that may not be changed, see [`locks`] |
//! | `motion` | `auto`, `reduce`, `full` |
//! | `verdict` | `show`, `after-prediction`: claims appear once a prediction has been made |
//! | `allowLinks` | `0`, `1`: whether an embedded page offers to open as a standalone page |
//! | `zoom` | from 0.5 to 2: the factor by which everything is enlarged |
//! | `edit` | `0`, `1`: an embedded sequence opens with its text |
//! | `present` | `0`, `1`: only the stage, its words and the task, large enough for a projector |
//! | `resize` | `0`, `1`: whether an embedded page reports its height to the host |

pub mod choice;
pub mod locks;
pub mod panels;

use netsplit_scenarios::document::Speed;
use netsplit_scenarios::link::percent;
use netsplit_words::{Pseudo, say, told, word};

use super::decimal;
use choice::Named;
pub use choice::{Controls, Lang, Motion, Theme, VerdictTiming};
pub use locks::{Lock, Locks};
pub use panels::Panels;

/// Presentation options from the URL.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    /// Whether only the stage and the permitted controls are shown.
    pub embed: bool,
    /// Whether the host is the start page of a SCORM package, which is about one lesson or exercise.
    pub scorm: bool,
    /// The colour theme.
    pub theme: Theme,
    /// The UI language.
    pub lang: Lang,
    /// Whether to autoplay; overrides the default for the kind of link.
    pub play: Option<bool>,
    /// The opening speed, instead of the scenario's own.
    pub speed: Option<Speed>,
    /// The set of controls shown.
    pub controls: Controls,
    /// The available panels, if the URL specifies them.
    pub panels: Option<Panels>,
    /// The locked settings.
    pub locks: Locks,
    /// Whether animation is allowed.
    pub motion: Motion,
    /// When claims about the run are shown.
    pub verdict: VerdictTiming,
    /// Whether an embedded page offers to open as a standalone page.
    pub allow_links: bool,
    /// The size of everything in percent, instead of the one that suits the window.
    pub zoom: Option<u32>,
    /// Whether the page opens as a presentation.
    pub present: bool,
    /// Whether a sequence opens with its text, where that is otherwise shown only on request.
    pub edit: bool,
    /// Whether an embedded page reports its height to the host.
    pub resize: bool,
    /// One message for each option that could not be parsed.
    pub warnings: Vec<String>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            embed: false,
            scorm: false,
            theme: Theme::Auto,
            lang: Lang::Auto,
            play: None,
            speed: None,
            controls: Controls::Full,
            panels: None,
            locks: Locks::default(),
            motion: Motion::Auto,
            verdict: VerdictTiming::Show,
            allow_links: true,
            zoom: None,
            present: false,
            edit: false,
            resize: false,
            warnings: Vec::new(),
        }
    }
}

impl Options {
    /// Parses `?theme=dark&speed=0.03`. A bad value keeps the default and adds a warning that names it.
    pub fn parse(query: &str) -> Self {
        let mut options = Self::default();
        for item in query.trim_start_matches('?').split('&').filter(|item| !item.is_empty()) {
            // A URL copied from HTML has `&amp;` between its items.
            let item = item.trim_start_matches("amp;");
            let (name, value) = item.split_once('=').unwrap_or((item, ""));
            let value = percent::decode(value);
            if let Some(allowed) = options.set(name, &value) {
                options.warnings.push(warning(name, &value, allowed));
            }
        }
        options
    }

    /// The available panels. An embedded page has none unless the URL names some.
    pub fn shown_panels(&self) -> Panels {
        let unnamed = if self.fills_window() { Panels::All } else { Panels::NONE };
        self.panels.clone().unwrap_or(unnamed)
    }

    /// Whether the page is laid out as a window of its own, and not as a figure in a text.
    pub(crate) fn fills_window(&self) -> bool {
        !self.embed || self.scorm
    }

    /// Sets one option. Returns the allowed values if `value` is invalid. Unknown option names are ignored.
    fn set(&mut self, name: &str, value: &str) -> Option<&'static str> {
        match name {
            "embed" => pick(&mut self.embed, value),
            "scorm" => pick(&mut self.scorm, value),
            "theme" => pick(&mut self.theme, value),
            // Pseudo-locales for tests; they are handled before the options are parsed.
            "lang" if Pseudo::of_code(value).is_some() => None,
            "lang" => pick(&mut self.lang, value),
            "play" => {
                let mut play = false;
                let refused = pick(&mut play, value);
                self.play = refused.is_none().then_some(play);
                refused
            }
            "speed" => {
                take(&mut self.speed, parse_speed(value).map(Some), word!("a number from 0.001 to 100"))
            }
            "controls" => pick(&mut self.controls, value),
            "panels" => take(&mut self.panels, Panels::parse(value).map(Some), panels::ALLOWED),
            "lock" => take(&mut self.locks, Locks::parse(value), locks::ALLOWED),
            "motion" => pick(&mut self.motion, value),
            "verdict" => pick(&mut self.verdict, value),
            "allowLinks" => pick(&mut self.allow_links, value),
            "zoom" => take(&mut self.zoom, parse_zoom(value).map(Some), word!("a number from 0.5 to 2")),
            "present" => pick(&mut self.present, value),
            "edit" => pick(&mut self.edit, value),
            "resize" => pick(&mut self.resize, value),
            _ => None,
        }
    }
}

fn pick<T: Named>(slot: &mut T, value: &str) -> Option<&'static str> {
    let named = T::NAMES.iter().find(|(name, _)| *name == value).map(|(_, named)| *named);
    take(slot, named, T::ALLOWED)
}

/// Stores the parsed value, or returns the allowed values if parsing failed.
fn take<T>(slot: &mut T, read: Option<T>, allowed: &'static str) -> Option<&'static str> {
    match read {
        Some(value) => {
            *slot = value;
            None
        }
        None => Some(allowed),
    }
}

/// Parses `0.03` into parts per million, if it is within the slider's range.
pub(crate) fn parse_speed(text: &str) -> Option<Speed> {
    let speed = Speed(u32::try_from(decimal::parse(text, 6)?).ok()?);
    (SLOWEST..=FASTEST).contains(&speed).then_some(speed)
}

/// Parses `1.5` into a percentage.
fn parse_zoom(text: &str) -> Option<u32> {
    let percent = u32::try_from(decimal::parse(text, 2)?).ok()?;
    (50..=200).contains(&percent).then_some(percent)
}

/// The minimum of the speed slider.
pub const SLOWEST: Speed = Speed(1_000);
/// The maximum of the speed slider.
pub const FASTEST: Speed = Speed(100_000_000);

fn warning(name: &str, value: &str, allowed: &'static str) -> String {
    let value: String = value.chars().take(40).collect();
    say!("Ignored {name}={value} in the URL: {name} must be {allowed}.", name, value, allowed = told(allowed),)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::msg::Panel;

    #[test]
    fn options_are_read_in_any_order() {
        let options = Options::parse("?play=0&theme=dark&speed=0.03&embed=1&motion=reduce&lang=de");
        assert_eq!(options.theme, Theme::Dark);
        assert_eq!(options.speed, Some(Speed(30_000)));
        assert_eq!((options.play, options.embed, options.motion), (Some(false), true, Motion::Reduce));
        assert_eq!(options.lang, Lang::De);
        assert!(options.warnings.is_empty());
    }

    #[test]
    fn options_copied_out_of_html_are_read() {
        let options = Options::parse("?embed=1&amp;theme=dark&amp;play=0");
        assert_eq!((options.embed, options.theme, options.play), (true, Theme::Dark, Some(false)));
    }

    #[test]
    fn what_a_teacher_asks_for_is_read() {
        let query = "?embed=1&controls=basic&panels=events,log&lock=seed,R:1..3&verdict=after-prediction\
                     &allowLinks=0&zoom=1.5&resize=1&theme=contrast";
        let options = Options::parse(query);
        assert!(options.warnings.is_empty(), "{:?}", options.warnings);
        assert_eq!(options.shown_panels(), Panels::Only(vec![Panel::Events, Panel::Log]));
        assert!(options.locks.closes(Lock::Seed) && options.locks.of_param("R").is_some());
        assert_eq!((options.controls, options.verdict), (Controls::Basic, VerdictTiming::AfterPrediction));
        assert_eq!((options.allow_links, options.zoom, options.resize), (false, Some(150), true));
    }

    #[test]
    fn an_embedded_page_has_no_panels_unless_some_are_named() {
        assert_eq!(Options::parse("?embed=1").shown_panels(), Panels::NONE);
        assert_eq!(Options::parse("?embed=1&panels=all").shown_panels(), Panels::All);
        assert_eq!(Options::parse("").shown_panels(), Panels::All);
        assert_eq!(Options::parse("?panels=none").shown_panels(), Panels::NONE);
    }

    #[test]
    fn a_bad_value_leaves_the_default_and_is_named() {
        for (query, named) in [
            ("?theme=pink", "theme=pink"),
            ("?speed=fast", "speed=fast"),
            ("?speed=NaN", "speed=NaN"),
            ("?speed=1e99", "speed=1e99"),
            ("?embed", "embed="),
            ("?lang=tlh", "lang=tlh"),
            ("?play=yes", "play=yes"),
            ("?controls=some", "controls=some"),
            ("?panels=log,stocks", "panels=log,stocks"),
            ("?lock=R:1..", "lock=R:1.."),
            ("?verdict=hide", "verdict=hide"),
            ("?allowLinks=no", "allowLinks=no"),
            ("?zoom=3", "zoom=3"),
            ("?present=yes", "present=yes"),
            ("?resize=2", "resize=2"),
        ] {
            let options = Options::parse(query);
            assert_eq!(options.warnings.len(), 1, "{query}");
            assert!(options.warnings[0].contains(named), "{}", options.warnings[0]);
            assert_eq!(Options { warnings: Vec::new(), ..options }, Options::default());
        }
    }

    #[test]
    fn values_are_unescaped_once() {
        assert_eq!(Options::parse("?lock=seed%2CR%3A1..3"), Options::parse("?lock=seed,R:1..3"));
    }

    #[test]
    fn options_of_others_are_left_alone() {
        assert_eq!(Options::parse("?utm_source=mail&&x"), Options::default());
    }
}
