//! The image that index.html shows until the page has started: the default cluster at its first moment.
//! `cargo xtask accept` regenerates it.

use expect_test::expect_file;
use netsplit_view::picture::{Options, Role, Subject, Theme, What, svg};
use netsplit_view::stage::layout::StageSize;

use crate::state::model::cold_start;
use crate::state::options;

const TOKENS: &str = include_str!("../../../../www/tokens.css");

fn picture(theme: Theme) -> String {
    let model = cold_start("", options::Options::default(), false);
    let subject = Subject::new(model.session().record(), model.session().run());
    svg(
        &subject,
        What::Stage,
        &Options { size: StageSize { width: 600.0, height: 480.0 }, ..Options::thumbnail(theme) },
    )
}

/// Returns the CSS colour that has these dark and light values: a token, or the fill of the first leader.
fn colour(dark: &str, light: &str) -> String {
    if [Theme::Dark, Theme::Light].map(|theme| theme.mixed(Role::Lead, 0.48, Role::Stage)) == [dark, light] {
        return "color-mix(in srgb, var(--lead) 48%, var(--stage))".to_owned();
    }
    let declared = || TOKENS.lines().filter_map(|line| line.trim().strip_suffix(';')?.split_once(": "));
    let has = |token: &str, value: &str| declared().any(|declaration| declaration == (token, value));
    let found = declared().find(|(token, value)| *value == dark && has(token, light));
    let (token, _) =
        found.unwrap_or_else(|| panic!("no token is {dark} in the dark theme and {light} in the light one"));
    format!("var({token})")
}

/// One image serves all themes: where the dark and light versions differ, it refers to the page's CSS token.
#[test]
fn the_still_picture_shows_what_the_bare_page_begins_with() {
    let (dark, light) = (picture(Theme::Dark), picture(Theme::Light));
    let pieces = dark.split('"').zip(light.split('"'));
    let themed: Vec<String> = pieces
        .map(|(dark, light)| if dark == light { dark.to_owned() } else { colour(dark, light) })
        .collect();
    expect_file!["../../../../www/boot/still.svg"].assert_eq(&themed.join("\""));
}
