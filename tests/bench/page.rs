//! Benchmarks the kernel in a browser: a page calls `measure` for each part.

#[cfg(target_arch = "wasm32")]
mod page {
    use netsplit_tests::bench;
    use wasm_bindgen::prelude::wasm_bindgen;

    /// The same allocator as in the page.
    #[global_allocator]
    static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

    #[wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(js_namespace = performance)]
        fn now() -> f64;
    }

    /// Returns the rows of one part as JSON; `place` identifies the build of the module.
    #[wasm_bindgen]
    pub fn measure(part: &str, place: &str) -> String {
        let rows = bench::measure(part, || now());
        serde_json::Value::from_iter(rows.iter().map(|row| row.written(place))).to_string()
    }
}

/// A module has nothing to do until its page calls it.
fn main() {}
