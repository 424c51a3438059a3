//! Two themes at three sizes: everything important is visible, and axe-core finds no violations.

use std::fs;

use serde_json::{Value, json};

use crate::harness::{Page, tell};

pub(crate) const SIZES: [(u32, u32); 3] = [(1366, 650), (1024, 768), (390, 664)];
/// A moment with an active wall, two leaders, and messages in flight.
const MOMENT: &str = "#scenario=raft/minority-leader@1&step=300";

/// The sizes at which a theme is looked at. A theme changes only colours, so the two share the sizes between them.
pub(crate) fn sizes(theme: &str) -> impl Iterator<Item = (u32, u32)> {
    let [wide, medium, narrow] = SIZES;
    let all = netsplit_seeds::combinations([wide, narrow, medium], &["light", "dark"]);
    all.into_iter().filter_map(move |(size, its_theme)| (its_theme == theme).then_some(size))
}

#[tokio::test]
async fn the_light_page_shows_what_matters_at_three_sizes_and_is_accessible() {
    tell("look-light", async |story| look_at(&story.fresh().await, "light").await).await;
}

#[tokio::test]
async fn the_dark_page_shows_what_matters_at_three_sizes_and_is_accessible() {
    tell("look-dark", async |story| look_at(&story.fresh().await, "dark").await).await;
}

#[tokio::test]
async fn a_phone_held_sideways_has_a_stage_and_scrolls_to_the_rest() {
    tell("look-sideways", async |story| {
        let page = story.open(MOMENT).await;
        for (width, height) in [(640, 300), (844, 390)] {
            page.resize(width, height).await;
            let stage = page.at_rest("document.querySelector('main').clientHeight").await;
            assert!(stage.as_u64() >= Some(200), "at {width} × {height} the stage is {stage} pixels high");
            let wheel = json!({ "type": "mouseWheel", "x": 20, "y": 20, "deltaX": 0, "deltaY": 600 });
            page.dev_tools("Input.dispatchMouseEvent", wheel).await;
            let end = "document.querySelector('.app').getBoundingClientRect().bottom";
            page.until("the end of the page is in sight", &format!("{end} <= innerHeight")).await;
            page.script("scrollTo(0, 0);").await;
        }
    })
    .await;
}

/// Saves a screenshot at each size for review, and reports all failures together.
async fn look_at(page: &Page, theme: &str) {
    let mut complaints = Vec::new();
    for (width, height) in sizes(theme) {
        let size = format!("{width}x{height}");
        page.resize(width, height).await;
        page.go(&format!("?theme={theme}{MOMENT}")).await;
        page.until("the theme is on", &format!("document.documentElement.dataset.theme === '{theme}'")).await;
        page.until(
            "everybody is on the stage",
            "people().length === 7 && people().every((one) => one.y > 60)",
        )
        .await;
        page.picture(&format!("look-{theme}-{size}")).await;
        let found = out_of_sight(page).await.into_iter().chain(violations(page).await);
        complaints.extend(found.map(|complaint| format!("{size}: {complaint}")));
    }
    assert!(complaints.is_empty(), "{complaints:#?}");
}

/// Reports which of the stage, the play button and the timeline are not visible, and whether the page scrolls.
pub(crate) async fn out_of_sight(page: &Page) -> Vec<String> {
    let found = page
        .script(
            "const wanted = {
               stage: document.querySelector('main'),
               'play button': button(/^Play$/),
               timeline: field(/^Time$/),
             };
             const isInSight = (element) => {
               const { left, top, right, bottom } = element.getBoundingClientRect();
               const isInside = left > -1 && top > -1 && right < innerWidth + 1 && bottom < innerHeight + 1;
               return isInside && right - left >= 24 && bottom - top >= 24;
             };
             const missing = Object.keys(wanted).filter((name) => !wanted[name] || !isInSight(wanted[name]));
             const { scrollWidth, scrollHeight } = document.scrollingElement;
             const scrolls = scrollWidth > innerWidth || scrollHeight > innerHeight;
             return missing.map((name) => `${name} is not in sight`).concat(scrolls ? ['the page scrolls'] : []);",
        )
        .await;
    texts(&found)
}

/// Returns the violations that axe-core finds.
pub(crate) async fn violations(page: &Page) -> Vec<String> {
    axe(page, "{}").await
}

/// Finishes all colour transitions immediately.
const END_FADES: &str = "document.getAnimations()
    .filter((animation) => animation instanceof CSSTransition)
    .forEach((transition) => transition.finish());";

/// Returns the violations in three themes. They differ only in colour, so the full rule set runs only on the first.
pub(crate) async fn violations_in_any_theme(page: &Page) -> Vec<String> {
    violations_in_themes(page, &["dark", "contrast"]).await
}

/// The same for the light theme and these others.
pub(crate) async fn violations_in_themes(page: &Page, others: &[&str]) -> Vec<String> {
    const CONTRAST: &str = "{ runOnly: ['color-contrast'] }";
    let mut found = Vec::new();
    for (theme, options) in [("light", "{}")].into_iter().chain(others.iter().map(|theme| (*theme, CONTRAST)))
    {
        page.script(&format!("document.documentElement.dataset.theme = '{theme}'; {END_FADES}")).await;
        found.extend(axe(page, options).await.into_iter().map(|violation| format!("{theme}: {violation}")));
    }
    found
}

async fn axe(page: &Page, options: &str) -> Vec<String> {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../node_modules/axe-core/axe.min.js");
    let axe =
        fs::read_to_string(path).unwrap_or_else(|error| panic!("{path}: {error}; `npm ci` installs it"));
    if page.look("'axe' in window").await == false {
        page.script(&axe).await;
    }
    let found = page
        .script_later(&format!(
            "const done = arguments[0];
             const short = ({{ id, help, nodes }}) =>
               `${{id}}: ${{help}}: ${{nodes.slice(0, 3).map((node) => node.html.slice(0, 240)).join(' | ')}}`;
             // Describing every element that passes would take longer than checking it.
             axe.run({{ ...{options}, resultTypes: ['violations'] }})
               .then(({{ violations }}) => done(violations.map(short)), (error) => done([String(error)]));"
        ))
        .await;
    texts(&found)
}

fn texts(list: &Value) -> Vec<String> {
    let texts = list.as_array().expect("a list").iter();
    texts.map(|text| text.as_str().expect("of texts").to_owned()).collect()
}
