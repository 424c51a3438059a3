//! Starts the page.

/// Smaller than the standard library's allocator. The whole allocator is part of the initial download.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {
    netsplit_web::start();
}
