//! Checks that many stories share: everything important is visible, and axe-core finds no violations.

use std::fs;

use serde_json::Value;

use crate::harness::Page;

pub(crate) const SIZES: [(u32, u32); 3] = [(1366, 650), (1024, 768), (390, 664)];

/// The sizes at which a theme is looked at. A theme changes only colours, so the two share the sizes between them.
pub(crate) fn sizes(theme: &str) -> impl Iterator<Item = (u32, u32)> {
    let [wide, medium, narrow] = SIZES;
    let all = netsplit_seeds::combinations([wide, narrow, medium], &["light", "dark"]);
    all.into_iter().filter_map(move |(size, its_theme)| (its_theme == theme).then_some(size))
}

/// Reports which of the stage, the play button and the timeline are not visible, and whether the page scrolls.
pub(crate) async fn out_of_sight(page: &Page) -> Vec<String> {
    let found = page
        .script(
            "const wanted = {
               stage: document.querySelector('main'),
               'play button': button(/^(Play|Abspielen)$/),
               timeline: field(/^(Time|Zeit)$/),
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

pub(super) fn texts(list: &Value) -> Vec<String> {
    let texts = list.as_array().expect("a list").iter();
    texts.map(|text| text.as_str().expect("of texts").to_owned()).collect()
}
