//! Rasterises SVG using the browser.

use js_sys::Promise;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, CanvasRenderingContext2d, HtmlCanvasElement, HtmlImageElement};

use crate::browser;

/// A canvas on which images are drawn one after another.
pub struct PictureCanvas {
    /// The canvas element.
    pub canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    image: HtmlImageElement,
    /// Width and height in pixels are multiples of this.
    grain: f64,
}

impl PictureCanvas {
    /// An off-screen canvas.
    pub fn new() -> Result<Self, JsValue> {
        let document = browser::document().ok_or(JsValue::NULL)?;
        let canvas: HtmlCanvasElement = document.create_element("canvas")?.unchecked_into();
        let context = canvas.get_context("2d")?.ok_or(JsValue::NULL)?.dyn_into()?;
        Ok(Self { canvas, context, image: HtmlImageElement::new()?, grain: 1.0 })
    }

    /// A canvas for video frames; common codecs require even dimensions.
    pub(crate) fn for_films() -> Result<Self, JsValue> {
        Ok(Self { grain: 2.0, ..Self::new()? })
    }

    /// Draws an image at `scale` times its declared size, and resizes the canvas to match.
    pub async fn draw(&self, svg: &str, scale: f64) -> Result<(), JsValue> {
        self.image.set_src(&address(svg));
        JsFuture::from(self.image.decode()).await?;
        let grains = |length: u32| (f64::from(length) * scale / self.grain).round();
        let pixels = |length: u32| (grains(length) * self.grain).clamp(self.grain, 16_384.0);
        let (width, height) = (pixels(self.image.natural_width()), pixels(self.image.natural_height()));
        let (columns, rows) = (width as u32, height as u32);
        // Setting the size clears the canvas, and makes a recorder lose what it is recording.
        if (self.canvas.width(), self.canvas.height()) != (columns, rows) {
            self.canvas.set_width(columns);
            self.canvas.set_height(rows);
        }
        self.context.draw_image_with_html_image_element_and_dw_and_dh(&self.image, 0.0, 0.0, width, height)
    }

    /// The canvas contents as a PNG.
    pub async fn png(&self) -> Result<Blob, JsValue> {
        let canvas = self.canvas.clone();
        let promise = Promise::new(&mut |resolve, reject| {
            let done = Closure::once_into_js(move |blob: JsValue| {
                // A canvas that is too large produces no blob.
                let _answer = resolve.call1(&JsValue::NULL, &blob);
            });
            if let Err(refused) = canvas.to_blob(done.unchecked_ref()) {
                let _answer = reject.call1(&JsValue::NULL, &refused);
            }
        });
        JsFuture::from(promise).await?.dyn_into()
    }
}

/// Renders an image as a PNG at `scale` times its declared size.
pub async fn png(svg: &str, scale: f64) -> Result<Blob, JsValue> {
    let canvas = PictureCanvas::new()?;
    canvas.draw(svg, scale).await?;
    canvas.png().await
}

/// Encodes an image as a data URL.
pub fn address(svg: &str) -> String {
    ["data:image/svg+xml;charset=utf-8,", &String::from(js_sys::encode_uri_component(svg))].concat()
}
