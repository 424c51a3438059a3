//! The icons of the shell, as paths on a 16×16 grid.

use yew::prelude::{Html, html};

/// An icon. It is never the only label: its button always has a name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    /// A triangle.
    Play,
    /// Two bars.
    Pause,
    /// A bar, then a triangle.
    StepForward,
    /// A triangle, then a bar.
    StepBack,
    /// A triangle pointing at a bar.
    NextMark,
    /// A bar before a triangle.
    PreviousMark,
    /// An arrow in a circle.
    Reset,
    /// Three dots.
    More,
    /// A cross.
    Close,
    /// Sliders.
    Settings,
    /// A plus sign.
    ZoomIn,
    /// A minus sign.
    ZoomOut,
    /// A downward chevron.
    Down,
    /// A backward arrow.
    Undo,
    /// A forward arrow.
    Redo,
    /// Two arrows in opposite directions.
    Compare,
    /// The four corners of a frame.
    Fill,
    /// An arrow to the upper right.
    Leave,
}

impl Icon {
    const fn path(self) -> &'static str {
        match self {
            Self::Play => "M4 2l10 6-10 6z",
            Self::Pause => "M3.5 2h3v12h-3zM9.5 2h3v12h-3z",
            Self::StepForward => "M6 3v10l6-5zM3 3h2v10H3z",
            Self::StepBack => "M10 3v10L4 8zM11 3h2v10h-2z",
            Self::NextMark => "M12 2h2v12h-2zM2 2v12l9-6z",
            Self::PreviousMark => "M2 2h2v12H2zM14 2v12L5 8z",
            Self::Reset => "M8 2.5a5.5 5.5 0 1 1-5.3 4h1.6A4 4 0 1 0 8 4v2.6L3.8 3.3 8 0z",
            Self::More => "M1.5 6.7h2.6v2.6H1.5zM6.7 6.7h2.6v2.6H6.7zM11.9 6.7h2.6v2.6h-2.6z",
            Self::Close => {
                "M3.6 2.5 8 6.9l4.4-4.4 1.1 1.1L9.1 8l4.4 4.4-1.1 1.1L8 9.1l-4.4 4.4-1.1-1.1L6.9 8 2.5 3.6z"
            }
            Self::Settings => {
                "M2 4h6v1.5H2zM12 4h2v1.5h-2zM9 2.5h2V7H9zM2 10.5h2V12H2zM8 10.5h6V12H8zM5 9h2v4.5H5z"
            }
            Self::ZoomIn => "M7.2 3h1.6v4.2H13v1.6H8.8V13H7.2V8.8H3V7.2h4.2z",
            Self::ZoomOut => "M3 7.2h10v1.6H3z",
            Self::Undo => "M6.5 2.5v2.3H10a4.3 4.3 0 0 1 0 8.6H5v-1.6h5a2.7 2.7 0 0 0 0-5.4H6.5v2.3L2 5.6z",
            Self::Redo => "M9.5 2.5v2.3H6a4.3 4.3 0 0 0 0 8.6h5v-1.6H6a2.7 2.7 0 0 1 0-5.4h3.5v2.3L14 5.6z",
            Self::Compare => "M10.5 1.5 14 5l-3.5 3.5V5.8H2V4.2h8.5zM5.5 7.5v2.7H14v1.6H5.5v2.7L2 11z",
            Self::Fill => {
                "M2 2h5v1.6H3.6V7H2zM9 2h5v5h-1.6V3.6H9zM2 9h1.6v3.4H7V14H2zM12.4 9H14v5H9v-1.6h3.4z"
            }
            Self::Leave => "M5 3h8v8h-1.6V5.7L4 13.1 2.9 12l7.4-7.4H5z",
            Self::Down => "M3 5.5 8 10.5l5-5 1 1L8 12.6l-6-6z",
        }
    }

    /// Renders the icon.
    pub fn draw(self) -> Html {
        html! {
            <svg width="16" height="16" viewBox="0 0 16 16" fill="currentColor" aria-hidden="true">
                <path d={self.path()} />
            </svg>
        }
    }
}
