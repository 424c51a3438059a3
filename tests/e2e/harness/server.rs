//! A static server for the built page. It serves the page from a subfolder, since the page must work under any path.

use std::net::TcpListener;
use std::path::PathBuf;
use std::sync::OnceLock;
use std::{env, thread};

use axum::Router;
use axum::routing::get;
use http::HeaderValue;
use http::header::{CACHE_CONTROL, CONTENT_TYPE};
use tokio::runtime::Builder;
use tower_http::services::ServeDir;
use tower_http::set_header::SetResponseHeaderLayer;

/// Paths outside this folder are not found, which exposes any absolute URL in the page.
const FOLDER: &str = "/any/folder/";
const WORKER: &str = "offline.js";

/// Returns the page's URL, with a trailing slash. The first call starts the server, which lives as long as
/// the process. `NETSPLIT_ADDRESS` selects another server, such as `trunk serve`.
pub(crate) fn address() -> &'static str {
    static ADDRESS: OnceLock<String> = OnceLock::new();
    ADDRESS.get_or_init(|| env::var("NETSPLIT_ADDRESS").unwrap_or_else(|_| start()))
}

fn start() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port of this machine is free");
    let address = listener.local_addr().expect("it listens to an address");
    // Each test has its own runtime, which ends with the test.
    thread::spawn(move || serve(listener));
    format!("http://{address}{FOLDER}")
}

fn serve(listener: TcpListener) {
    let runtime = Builder::new_current_thread().enable_all().build().expect("a runtime starts");
    runtime.block_on(async {
        listener.set_nonblocking(true).expect("a listener can be waited for");
        let listener = tokio::net::TcpListener::from_std(listener).expect("it is no blocking one");
        // A browser compiles cached files a second time for its code cache, which makes each page load 50 % slower.
        let unkept = SetResponseHeaderLayer::overriding(CACHE_CONTROL, HeaderValue::from_static("no-store"));
        // The real service worker would download the whole page again in every test. `Site` serves it.
        let idle_worker = get(async || [(CONTENT_TYPE, content_type(WORKER))]);
        let files = ServeDir::new(dist()).with_buf_chunk_size(1 << 20);
        let site = Router::new()
            .route(&format!("{FOLDER}{WORKER}"), idle_worker)
            .nest_service(FOLDER, files)
            .layer(unkept);
        axum::serve(listener, site).await.expect("it serves for ever");
    });
}

/// The folder of the built page.
pub(crate) fn dist() -> PathBuf {
    let dist = PathBuf::from(
        env::var_os("NETSPLIT_DIST").expect("NETSPLIT_DIST names the folder of the built page"),
    );
    assert!(dist.join("index.html").is_file(), "{} holds no built page", dist.display());
    dist
}

/// Returns the content type for a file name.
pub(super) fn content_type(name: &str) -> &'static str {
    match name.rsplit('.').next() {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("json" | "webmanifest") => "application/json",
        _ => "application/octet-stream",
    }
}
