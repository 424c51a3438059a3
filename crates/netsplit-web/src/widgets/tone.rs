//! The CSS class of each colour role; the colours are defined in `www/tokens.css`.

pub use netsplit_view::drawing::tone_class as class;
