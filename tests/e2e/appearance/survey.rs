//! The survey of all views. It opens each once, and checks it in several windows: no text covers another or is clipped,
//! axe-core finds nothing in any theme, a finger can hit every control, and nothing has to be scrolled sideways.

use netsplit_seeds::{combinations, is_full};

use super::look::{out_of_sight, texts, violations, violations_in_themes};
use super::views::{EMBEDS, LOOK, MOMENT, VARIANTS, VIEWS, View, open};
use crate::harness::{Page, tell};
use Fault::{Axe, AxeInThemes, Misfits, OutOfSight, Overflow, Overlaps, SmallTargets};

/// A window's width and height.
type Size = (u32, u32);

/// What to look for, and in which window.
pub(super) type Check = (Fault, Size);

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Fault {
    /// Text covers other text or a node in this font, or is clipped.
    Overlaps(&'static str),
    /// axe-core finds a violation in the theme that is on.
    Axe,
    /// It does so in the light theme or another one.
    AxeInThemes,
    SmallTargets,
    Overflow,
    /// A label does not fit its control.
    Misfits,
    OutOfSight,
}

const LARGE: Size = (1920, 950);
const DESKTOP: Size = (1440, 900);
const LAPTOP: Size = (1366, 650);
const TABLET: Size = (1024, 768);
const PHONE: Size = (390, 664);
const TALL_PHONE: Size = (390, 844);
const NARROWEST: Size = (320, 640);
/// What [`DESKTOP`] shows at a zoom of 200 %.
const ZOOMED: Size = (720, 450);
/// Frames in other pages.
const FRAMES: [Size; 6] = [(960, 600), (720, 480), (640, 400), (480, 320), (400, 300), (320, 180)];

// Each of these lists begins with the one before it, so the order in `STAGE` matters.
pub(super) const AXE: &[Check] = WAY_IN.split_at(1).0;
pub(super) const FINGERS: &[Check] = WAY_IN.split_at(3).0;
pub(super) const WAY_IN: &[Check] = STAGE.split_at(5).0;
pub(super) const STAGE: &[Check] = &[
    (AxeInThemes, DESKTOP),
    (SmallTargets, DESKTOP),
    (SmallTargets, TALL_PHONE),
    (Overflow, NARROWEST),
    (Overflow, ZOOMED),
    (OutOfSight, LAPTOP),
    (Misfits, LAPTOP),
    (Axe, LAPTOP),
    (OutOfSight, TABLET),
    (Misfits, TABLET),
    (Axe, TABLET),
    (OutOfSight, PHONE),
    (Misfits, PHONE),
    (Axe, PHONE),
];

/// The fonts in harness/fonts.conf: the default, which is wide, and one with much taller lines.
const WIDE: &str = "DejaVu Sans";
const HIGH: &str = "Noto Sans";

const ENGLISH: &str = "en&theme=light";
const GERMAN: &str = "de&theme=dark";

#[tokio::test]
async fn the_first_views_look_right_in_english() {
    survey_half("survey-en-1", ENGLISH, 0).await;
}

#[tokio::test]
async fn the_other_views_look_right_in_english() {
    survey_half("survey-en-2", ENGLISH, 1).await;
}

#[tokio::test]
async fn the_first_views_look_right_in_german() {
    survey_half("survey-de-1", GERMAN, 0).await;
}

#[tokio::test]
async fn the_other_views_look_right_in_german() {
    survey_half("survey-de-2", GERMAN, 1).await;
}

#[tokio::test]
async fn the_variants_of_views_look_right() {
    // German has the longer words.
    let visit =
        |view: &'static View| Visit::of(view, if view.needs_english() { ENGLISH } else { GERMAN }, &[], &[]);
    survey("survey-variants", VARIANTS.iter().map(visit).collect()).await;
}

#[tokio::test]
async fn no_text_of_an_embedded_page_lies_over_another() {
    let visits = combinations(["de&theme=light", "en&theme=dark"], &[WIDE, HIGH]).into_iter().flat_map(
        |(language, font)| EMBEDS.iter().map(move |view| Visit::of(view, language, &FRAMES, &[font])),
    );
    survey("survey-embeds", visits.collect()).await;
}

#[tokio::test]
async fn the_page_has_the_fonts_of_the_stories_and_not_those_of_the_machine() {
    tell("overlaps-fonts", async |story| {
        let page = story.open(MOMENT).await;
        let ascent = async |family: &str| {
            let pen = "const pen = document.createElement('canvas').getContext('2d');";
            let measure = "Math.round(pen.measureText('N').fontBoundingBoxAscent)";
            page.script(&format!("{pen} pen.font = '100px ' + {family}; return {measure};")).await
        };
        // The ascents declared in the two font files.
        assert_eq!(ascent("getComputedStyle(document.body).fontFamily").await, 93, "{WIDE}");
        assert_eq!(ascent(&format!("'{HIGH}'")).await, 107, "{HIGH}");
    })
    .await;
}

/// One opening of a view.
struct Visit {
    view: &'static View,
    language: &'static str,
    checks: Vec<Check>,
}

impl Visit {
    /// Looks for overlaps in these windows and fonts, and then makes the view's own checks.
    fn of(view: &'static View, language: &'static str, sizes: &[Size], fonts: &[&'static str]) -> Self {
        let overlaps = sizes.iter().flat_map(|size| fonts.iter().map(|font| (Overlaps(font), *size)));
        Self { view, language, checks: overlaps.chain(view.checks.iter().copied()).collect() }
    }
}

/// Surveys half of the views, so that two cores can share the work. Except in the long tier, a view gets one language,
/// and a language one font.
async fn survey_half(name: &'static str, language: &'static str, half: usize) {
    let views = VIEWS.chunks(VIEWS.len().div_ceil(2)).nth(half).expect("there are two");
    let fonts: &[&str] = match language {
        _ if is_full() => &[WIDE, HIGH],
        GERMAN => &[WIDE],
        _ => &[HIGH],
    };
    let mut visits = Vec::from_iter(
        combinations(views, &[GERMAN, ENGLISH])
            .into_iter()
            .filter(|(view, turn)| language == if view.needs_english() { ENGLISH } else { *turn })
            .map(|(view, _)| Visit::of(view, language, &[LARGE, LAPTOP, TABLET, PHONE], fonts)),
    );
    visits.dedup_by_key(|visit| visit.view.name);
    survey(name, visits).await;
}

/// Reports all failures together.
async fn survey(name: &'static str, visits: Vec<Visit>) {
    tell(name, async move |story| {
        let page = story.fresh().await;
        let mut complaints = Vec::new();
        // Beside the light theme, the views that axe-core checks alternate between the others.
        let with_axe = visits.iter().filter(|visit| !visit.view.checks.is_empty());
        let themes = combinations(with_axe.map(|visit| visit.view.name), &["dark", "contrast"]);
        for visit in &visits {
            let own = themes.iter().filter(|(view, _)| *view == visit.view.name).map(|(_, theme)| *theme);
            complaints.extend(inspect(&page, visit, &Vec::from_iter(own)).await);
        }
        assert!(complaints.is_empty(), "{} complaints: {complaints:#?}", complaints.len());
    })
    .await;
}

async fn inspect(page: &Page, Visit { view, language, checks }: &Visit, themes: &[&str]) -> Vec<String> {
    let mut complaints = Vec::new();
    for (index, &(fault, size @ (width, height))) in checks.iter().enumerate() {
        page.resize(width, height).await;
        // What a click opens depends on the window at that time.
        let is_stale = matches!(fault, SmallTargets | Overflow) && size != DESKTOP && !view.steps.is_empty();
        if index == 0 || is_stale {
            assert!(
                open(page, view, &format!("{language}&motion=reduce")).await,
                "{} does not open",
                view.name
            );
        }
        let found = find(page, fault, themes).await;
        if !found.is_empty() {
            page.picture(&format!("survey-{}-{width}", view.name.replace(' ', "-"))).await;
        }
        complaints
            .extend(found.into_iter().map(|found| format!("{} at {width}, {fault:?}: {found}", view.name)));
    }
    complaints
}

async fn find(page: &Page, fault: Fault, themes: &[&str]) -> Vec<String> {
    let font = if let Overlaps(font) = fault { font } else { WIDE };
    // The stage is redrawn one frame after it learns its size.
    page.script_later(&format!(
        "document.documentElement.style.setProperty('--font', '{font}');
         const next = (left) => left ? requestAnimationFrame(() => next(left - 1)) : arguments[0]();
         next(4);"
    ))
    .await;
    match fault {
        Overlaps(_) => texts(&page.script(concat!(include_str!("overlaps.js"), "return overlaps();")).await),
        Axe => violations(page).await,
        AxeInThemes => violations_in_themes(page, themes).await,
        SmallTargets => texts(&page.look("small_targets()").await),
        Overflow => texts(&page.look("overflowing()").await),
        Misfits => texts(&page.script(&format!("{LOOK}\nreturn misfits();")).await),
        OutOfSight => out_of_sight(page).await,
    }
}
