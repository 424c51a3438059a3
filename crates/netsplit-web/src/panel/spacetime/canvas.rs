//! A canvas with one pixel per device pixel.

use wasm_bindgen::JsCast;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

use crate::browser::window::pixel_ratio;

/// A canvas and its drawing context.
pub struct Canvas {
    element: HtmlCanvasElement,
    /// The drawing context.
    pub context: CanvasRenderingContext2d,
}

impl Canvas {
    /// Wraps a canvas; `None` if the browser provides no drawing context.
    pub fn new(element: HtmlCanvasElement) -> Option<Self> {
        let context = element.get_context("2d").ok().flatten()?.dyn_into().ok()?;
        Some(Self { element, context })
    }

    /// Resizes and clears the canvas.
    pub fn clear(&self, width: f64, height: f64) {
        let ratio = pixel_ratio();
        let pixels = |length: f64| (length * ratio).round().clamp(1.0, 8_192.0) as u32;
        let (wide, high) = (pixels(width), pixels(height));
        if self.element.width() != wide || self.element.height() != high {
            self.element.set_width(wide);
            self.element.set_height(high);
        }
        // This cannot fail with finite numbers.
        let _ = self.context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
        self.context.clear_rect(0.0, 0.0, width, height);
    }
}
