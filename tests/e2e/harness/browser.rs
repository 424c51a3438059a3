//! Starting and stopping a browser and its driver.

use std::env;
use std::future;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::panic::resume_unwind;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::{LazyLock, mpsc};
use std::thread;
use std::time::{Duration, Instant};

use fantoccini::wd::{Capabilities, WebDriverCompatibleCommand};
use fantoccini::{Client, ClientBuilder};
use hyper_util::client::legacy::connect::HttpConnector;
use serde_json::{Value, json};
use tokio::runtime::{Builder, Handle};

/// Number of attempts to start a driver or its browser before a test gives up. On a new or busy machine the
/// first attempt may fail, for instance because another driver has just taken the port.
const ATTEMPTS: u32 = 5;
/// Delay between attempts.
const PAUSE: Duration = Duration::from_secs(1);
/// Timeout for a driver to report its port.
const STARTS_WITHIN: Duration = Duration::from_secs(30);

/// Replaces the fonts of the machine.
const FONTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/e2e/harness/fonts.conf");

/// The browsers that end-to-end tests run in.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Browser {
    /// Uses the driver in `CHROMEDRIVER`. Most tests need features that only Chromium offers.
    Chromium,
    /// Uses the driver in `GECKODRIVER`.
    Firefox,
    /// Safari's engine, as WebKitGTK. Uses the driver in `WEBKITDRIVER`, and needs a display.
    WebKit,
}

impl Browser {
    /// Returns the browser whose driver is set in the environment, as wasm-bindgen's test runner does.
    pub(super) fn chosen() -> Self {
        let is_set = |browser: &Self| env::var_os(browser.driver()).is_some();
        [Self::WebKit, Self::Firefox].into_iter().find(is_set).unwrap_or(Self::Chromium)
    }

    fn driver(self) -> &'static str {
        match self {
            Self::Chromium => "CHROMEDRIVER",
            Self::Firefox => "GECKODRIVER",
            Self::WebKit => "WEBKITDRIVER",
        }
    }
}

/// A running browser with its own profile and driver.
pub(super) struct Session {
    client: Client,
    _driver: Driver,
}

impl Session {
    /// Starts a browser. Chromium gets these options, whose `args` are added to the usual ones.
    pub(super) async fn start(options: Value) -> Self {
        // A client talks to its driver in a task, which must outlive the runtime of the test that starts it.
        static RUNTIME: LazyLock<Handle> = LazyLock::new(|| {
            let runtime = Builder::new_current_thread().enable_all().build().expect("a runtime starts");
            let handle = runtime.handle().clone();
            thread::spawn(move || runtime.block_on(future::pending::<()>()));
            handle
        });
        let name = Browser::chosen().driver();
        let path = env::var_os(name).unwrap_or_else(|| panic!("{name} names the program"));
        let launch = if Browser::chosen() == Browser::WebKit { launch_on_free_port } else { launch };
        let (process, port) = launch(Path::new(&path));
        let driver = Driver { process, port };
        let client = RUNTIME.spawn(connect(port, options)).await;
        Self { client: client.unwrap_or_else(|panic| resume_unwind(panic.into_panic())), _driver: driver }
    }

    /// The WebDriver client that controls the browser.
    pub(super) fn client(&self) -> &Client {
        &self.client
    }

    /// Closes the browser.
    pub(super) async fn close(self) {
        // A hung browser exits with its driver.
        let _closed = self.client.close().await;
    }
}

/// A running driver, which is stopped on drop. ChromeDriver then stops its browser; others must already be closed.
struct Driver {
    process: Child,
    port: u16,
}

/// Asks the driver on this port to start its browser.
async fn connect(port: u16, options: Value) -> Client {
    let address = format!("http://127.0.0.1:{port}");
    let mut attempt = 1;
    loop {
        let mut builder = ClientBuilder::new(HttpConnector::new());
        match builder.capabilities(capabilities(options.clone())).connect(&address).await {
            Ok(client) => return client,
            Err(error) if attempt == ATTEMPTS => panic!("the browser did not start: {error}"),
            Err(_) => tokio::time::sleep(PAUSE).await,
        }
        attempt += 1;
    }
}

/// Starts a driver and returns it with its port. If no attempt reports a port, the test fails with the last
/// attempt's output.
fn launch(program: &Path) -> (Child, u16) {
    let mut said = String::new();
    for attempt in 0..ATTEMPTS {
        if attempt > 0 {
            thread::sleep(PAUSE);
        }
        match try_launch(program) {
            Ok(driver) => return driver,
            Err(instead) => said = instead,
        }
    }
    panic!("{} was started {ATTEMPTS} times and never said its port, but: {said}", program.display());
}

/// Starts a driver that neither chooses a port nor reports when it listens; [`connect`] retries until it does.
fn launch_on_free_port(program: &Path) -> (Child, u16) {
    let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
    let port = free.expect("a port of this machine is free").port();
    let mut command = Command::new(program);
    command.arg(format!("--port={port}")).env("FONTCONFIG_FILE", FONTS);
    let started = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    (started.unwrap_or_else(|error| panic!("{} did not start: {error}", program.display())), port)
}

/// Starts a driver and waits for its port; the error contains the driver's output.
fn try_launch(program: &Path) -> Result<(Child, u16), String> {
    let (output, input) = io::pipe().expect("a pipe can be made");
    let mut command = Command::new(program);
    command.arg("--port=0").env("FONTCONFIG_FILE", FONTS).stdin(Stdio::null());
    command.stdout(input.try_clone().expect("a pipe has two ends")).stderr(input);
    let started = command.spawn();
    // Dropping the command closes its ends of the pipe, so that the reader can reach end of file.
    drop(command);
    let mut process = started.map_err(|error| error.to_string())?;
    let (tell, told) = mpsc::channel();
    // Drain all output so that the driver never blocks on the pipe.
    thread::spawn(move || {
        let lines = BufReader::new(output).lines().map_while(Result::ok);
        // The receiver is dropped once the port is known.
        lines.for_each(|line| drop(tell.send(line)));
    });
    let deadline = Instant::now() + STARTS_WITHIN;
    let mut said = Vec::new();
    while let Ok(line) = told.recv_timeout(deadline.saturating_duration_since(Instant::now())) {
        if let Some(port) = port_in(&line) {
            return Ok((process, port));
        }
        said.push(line);
    }
    // The process may have exited already.
    let ended = process.kill().and_then(|()| process.wait());
    Err(format!("{} ({ended:?})", said.join("\n")))
}

impl Drop for Driver {
    fn drop(&mut self) {
        let asked = Browser::chosen() == Browser::Chromium;
        if asked {
            shut_down(self.port);
        }
        let deadline = Instant::now() + Duration::from_secs(5);
        while asked && matches!(self.process.try_wait(), Ok(None)) && Instant::now() < deadline {
            thread::sleep(Duration::from_millis(10));
        }
        // The process has already exited, unless it is hung.
        let _ended = self.process.kill().and_then(|()| self.process.wait());
    }
}

/// Asks the driver to stop its browsers and then exit; a signal would leave the browsers running.
fn shut_down(port: u16) {
    let Ok(mut stream) = TcpStream::connect(("127.0.0.1", port)) else { return };
    let request = format!("GET /shutdown HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: close\r\n\r\n");
    // If the driver does not respond, it is killed.
    if stream.write_all(request.as_bytes()).is_ok() {
        BufReader::new(stream).lines().map_while(Result::ok).for_each(drop);
    }
}

/// `ChromeDriver was started successfully on port 43121.`, or `… Listening on 127.0.0.1:43121`.
fn port_in(line: &str) -> Option<u16> {
    let port =
        line.split_once("successfully on port ").or_else(|| line.split_once("Listening on 127.0.0.1:"))?;
    port.1.trim_end_matches('.').parse().ok()
}

fn capabilities(options: Value) -> Capabilities {
    let mut wanted = match Browser::chosen() {
        Browser::Chromium => of_chromium(options),
        Browser::Firefox => of_firefox(),
        // The driver starts its own MiniBrowser.
        Browser::WebKit => json!({}),
    };
    wanted["timeouts"] = json!({ "script": 90_000, "pageLoad": 90_000 });
    let Value::Object(capabilities) = wanted else { unreachable!("it is written as an object") };
    capabilities
}

/// Firefox options: pages may read the clipboard without a prompt, and process prelaunch is disabled.
fn of_firefox() -> Value {
    let packages = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("node_modules");
    let preferences = json!({
        "dom.events.testing.asyncClipboard": true,
        "dom.ipc.processPrelaunch.enabled": false,
        // A page's process can read only the usual font folders, and would draw every letter as a box.
        "security.sandbox.content.read_path_whitelist":
            format!("{0}/dejavu-fonts-ttf/,{0}/@expo-google-fonts/", packages.display()),
    });
    json!({
        "moz:firefoxOptions": { "args": ["-headless"], "prefs": preferences },
    })
}

fn of_chromium(mut options: Value) -> Value {
    let args = [
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--disable-quic",
        // Disable the address bar's internal pages, and do not start a new process for each opened page.
        // These cost more than most of a test's own work.
        "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,WebUIReloadButton,\
         SpareRendererForSitePerProcess,BackForwardCache,RenderDocument",
        "--process-per-site",
        "--kiosk",
        "--disable-extensions",
        "--disable-component-extensions-with-background-pages",
        // Make sizes the same on every machine.
        "--hide-scrollbars",
        "--force-device-scale-factor=1",
    ];
    let own = options["args"].as_array().into_iter().flatten().cloned();
    options["args"] = args.map(Value::from).into_iter().chain(own).collect();
    json!({
        "goog:chromeOptions": options,
        "goog:loggingPrefs": { "browser": "ALL" },
    })
}

/// Chromium-specific commands beyond standard WebDriver.
#[derive(Debug)]
enum Extra {
    /// Fetches the console messages since the last call.
    Console,
    /// A command of the Chrome DevTools protocol.
    DevTools { command: &'static str, given: Value },
}

impl WebDriverCompatibleCommand for Extra {
    fn endpoint(&self, base: &url::Url, session: Option<&str>) -> Result<url::Url, url::ParseError> {
        let command = match self {
            Self::Console => "se/log",
            Self::DevTools { .. } => "goog/cdp/execute",
        };
        base.join(&format!("session/{}/{command}", session.unwrap_or_default()))
    }

    fn method_and_body(&self, _url: &url::Url) -> (http::Method, Option<String>) {
        let body = match self {
            Self::Console => json!({ "type": "browser" }),
            Self::DevTools { command, given } => json!({ "cmd": command, "params": given }),
        };
        (http::Method::POST, Some(body.to_string()))
    }
}

/// Returns the console errors since the last call, including content security policy violations. Only Chromium
/// reports them to its driver.
pub(super) async fn console_errors(client: &Client) -> Vec<String> {
    if Browser::chosen() != Browser::Chromium {
        return Vec::new();
    }
    let log = client.issue_cmd(Extra::Console).await.expect("the console can be read");
    let entries = log.as_array().expect("the console is a list");
    let errors = entries.iter().filter(|entry| entry["level"] == "SEVERE");
    // Leaving a page aborts the parts that it is loading, which the loader of wasm-split logs. An aborted manifest
    // is logged as an empty one.
    let is_abort = |message: &str| {
        message.contains("/page.js ")
            && ["loading was aborted", "Failed to fetch"].iter().any(|why| message.contains(why))
            || message.ends_with("/manifest.webmanifest 0 Manifest: Line: 1, column: 1, Syntax error.")
    };
    errors
        .filter_map(|entry| entry["message"].as_str())
        .filter(|message| !is_abort(message))
        .map(str::to_owned)
        .collect()
}

/// Sends a command of the Chrome DevTools protocol.
pub(super) async fn dev_tools(client: &Client, command: &'static str, given: Value) -> Value {
    let sent = client.issue_cmd(Extra::DevTools { command, given }).await;
    sent.unwrap_or_else(|error| panic!("{command}: {error}"))
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt;
    use std::panic::catch_unwind;
    use std::path::PathBuf;

    use super::launch;

    /// Creates a fake driver for this test.
    fn driver(name: &str, script: &str) -> PathBuf {
        let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
        fs::write(&path, format!("#!/bin/sh\n{script}\n")).expect("target/ can be written to");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).expect("the file is ours");
        path
    }

    #[test]
    fn a_driver_that_fails_at_first_is_started_again() {
        let script = "[ -e \"$0.tried\" ] || { touch \"$0.tried\"; echo 'bind() failed' >&2; exit 1; }
            echo 'ChromeDriver was started successfully on port 4321.'; exec sleep 60";
        let program = driver("driver-at-second-try", script);
        // The file from an earlier run may not exist.
        let _gone = fs::remove_file(program.with_extension("tried"));
        let (mut process, port) = launch(&program);
        process.kill().and_then(|()| process.wait()).expect("it runs");
        assert_eq!(port, 4321);
    }

    #[test]
    fn a_driver_that_never_starts_is_quoted() {
        let program = driver("driver-that-fails", "echo 'bind() failed' >&2; exit 1");
        let panic = catch_unwind(|| launch(&program)).expect_err("there is no port");
        let said = panic.downcast_ref::<String>().expect("it panics with a sentence");
        assert!(said.contains("bind() failed"), "{said}");
    }
}
