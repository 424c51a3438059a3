//! The colours of a file: those of one theme, or whichever the reader's system prefers.

use super::Theme;

/// A viewer that ignores the style sheet shows the light picture.
const FOLLOWS_READER: &str = "<style>@media (prefers-color-scheme: dark) { .netsplit-dark { display: inline } }</style>\
                              <g class=\"netsplit-dark\" display=\"none\">";

/// The colours of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Colours {
    /// Those of one theme.
    Of(Theme),
    /// Light or dark, as the reader's system says.
    Auto,
}

impl Colours {
    /// The file of a picture that can be drawn in any theme.
    pub fn draw(self, svg: impl Fn(Theme) -> String) -> String {
        match self {
            Self::Of(theme) => svg(theme),
            Self::Auto => covered(&svg(Theme::Light), &svg(Theme::Dark)),
        }
    }
}

/// Puts the dark picture on top of the light one. Each begins to paint with an opaque rectangle.
fn covered(light: &str, dark: &str) -> String {
    const END: &str = "</svg>\n";
    let [light, dark] = [light, dark].map(|svg| svg.trim_suffix(END));
    let paint = &dark[dark.find("<rect").unwrap_or(dark.len())..];
    [light, FOLLOWS_READER, paint, "</g>", END].concat()
}
