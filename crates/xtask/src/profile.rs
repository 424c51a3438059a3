//! What runs before all of the page is there: seen in browsers that open it, whenever its module is another.

use std::env;
use std::fs;
use std::net::SocketAddr;
use std::panic::resume_unwind;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use axum::body::Bytes;
use axum::extract::DefaultBodyLimit;
use axum::http::{StatusCode, header};
use axum::response::Html;
use axum::routing::{get, post};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};
use tokio::net::TcpListener;
use tokio::sync::mpsc;
use tokio::time::{sleep, timeout};

use crate::module_split::{self, Profile};
use crate::workspace::Workspace;
use crate::{browsers, release, serve};

/// Behind the script of wasm-bindgen: sends the notes when it is time.
const REPORTER: &str = include_str!("profile.js");
/// The profiles that were taken, each named after its module.
const KEPT: &str = "target/profile";
const PATIENCE: Duration = Duration::from_secs(120);

/// Somebody who opens the page.
struct Visit {
    /// Width and height of the page; what is drawn depends on them.
    size: (u32, u32),
    /// How many times slower than this machine theirs is; what runs also depends on when the frames come.
    times_slower: f64,
    /// The share of looks at a clock before which their machine stood still.
    stalls: f64,
    /// Sentences in other languages come from a file.
    language: &'static str,
    /// Whether their window changes its size all the time, as when a phone is turned.
    is_resized: bool,
}

const USUAL: Visit =
    Visit { size: (1440, 900), times_slower: 1.0, stalls: 0.0, language: "en", is_resized: false };

const VISITS: [Visit; 12] = [
    USUAL,
    Visit { size: (1280, 720), times_slower: 0.1, ..USUAL },
    Visit { size: (1920, 1080), times_slower: 0.3, language: "de", ..USUAL },
    Visit { size: (390, 844), times_slower: 4.0, ..USUAL },
    Visit { size: (320, 480), times_slower: 2.0, language: "de", ..USUAL },
    // This one sees half a minute of the run.
    Visit { size: (1024, 768), times_slower: 4.0, ..USUAL },
    Visit { size: (390, 844), stalls: 1.0, ..USUAL },
    Visit { stalls: 0.3, language: "de", ..USUAL },
    Visit { size: (412, 915), times_slower: 2.0, stalls: 0.6, ..USUAL },
    Visit { size: (844, 390), times_slower: 2.0, is_resized: true, ..USUAL },
    Visit { size: (360, 640), stalls: 0.3, language: "de", is_resized: true, ..USUAL },
    Visit { size: (390, 844), times_slower: 0.3, is_resized: true, ..USUAL },
];
/// So many come at once: they mostly wait.
const AT_ONCE: usize = 3;

/// What runs first of the module of this page.
pub(crate) fn of(workspace: &Workspace, page: &Path, module: &Path) -> Result<Profile> {
    let whole = fs::read(module).with_context(|| format!("could not read {}", module.display()))?;
    let folder = workspace.path(KEPT);
    // Another name for another module, and for visits of another kind.
    let taken_from =
        Sha256::new().chain_update(&whole).chain_update(REPORTER).chain_update(include_str!("profile.rs"));
    let kept = folder.join(format!("{}.txt", HEXLOWER.encode(&taken_from.finalize())));
    if let Ok(text) = fs::read_to_string(&kept) {
        return Profile::read(&text).with_context(|| format!("{} is no profile", kept.display()));
    }
    let browser =
        browsers::chromium(workspace).context("Chromium is missing: `cargo xtask setup` installs it")?;
    println!("seeing in {} what runs first, so that the rest can come later", browser.display());
    let profile = taken(&browser, page, module, &whole)?;
    fs::create_dir_all(&folder).with_context(|| format!("could not make {KEPT}"))?;
    fs::write(&kept, profile.written()).with_context(|| format!("could not write {}", kept.display()))?;
    Ok(profile)
}

fn taken(browser: &Path, page: &Path, module: &Path, whole: &[u8]) -> Result<Profile> {
    let script = release::script_of(module);
    let noting = Noting {
        page,
        module: (address_of(module)?, module_split::instrumented(whole)?.into()),
        script: address_of(&script)?,
        text: fs::read_to_string(&script).with_context(|| format!("could not read {}", script.display()))?,
    };
    let mut profile = Profile::default();
    for visits in VISITS.chunks(AT_ONCE) {
        let all = thread::scope(|scope| {
            let started: Vec<_> =
                visits.iter().map(|visit| scope.spawn(|| noting.hits(browser, visit))).collect();
            let ended =
                started.into_iter().map(|one| one.join().unwrap_or_else(|panic| resume_unwind(panic)));
            ended.collect::<Result<Vec<_>>>()
        })?;
        for hits in all {
            profile.add_hits(whole, &hits)?;
        }
    }
    Ok(profile)
}

fn address_of(file: &Path) -> Result<String> {
    let name = file.file_name().and_then(|name| name.to_str()).context("a file of the page has no name")?;
    Ok(format!("/{name}"))
}

/// The page with a module that notes what runs, and a script that sends the notes.
struct Noting<'a> {
    page: &'a Path,
    module: (String, Bytes),
    script: String,
    text: String,
}

impl Noting<'_> {
    /// What the page notes during a visit.
    fn hits(&self, browser: &Path, visit: &Visit) -> Result<Vec<u8>> {
        serve::runtime()?.block_on(async {
            let listener = TcpListener::bind("127.0.0.1:0").await.context("could not serve the page")?;
            let address = listener.local_addr().context("the server has no address")?;
            let (note, mut noted) = mpsc::channel(1);
            let hear = move |hits: Bytes| async move {
                // Only the first notes count, so nobody may hear these.
                let _ = note.send(hits).await;
                StatusCode::NO_CONTENT
            };
            let module = self.module.1.clone();
            let Visit { times_slower, stalls, is_resized, .. } = visit;
            let machine =
                format!("const TIMES_SLOWER = {times_slower}, STALLS = {stalls}, IS_RESIZED = {is_resized};");
            let script = format!("{}\n{machine}\n{REPORTER}", self.text);
            let frame = frame(visit.size);
            let site = serve::files(self.page)
                .route(
                    &self.module.0,
                    get(|| async { ([(header::CONTENT_TYPE, "application/wasm")], module) }),
                )
                .route(&self.script, get(|| async { ([(header::CONTENT_TYPE, "text/javascript")], script) }))
                .route("/visit", get(|| async { Html(frame) }))
                .route("/hits", post(hear))
                .layer(DefaultBodyLimit::disable());
            tokio::spawn(axum::serve(listener, site).into_future());
            let mut browser = Browser::open(browser, address, visit)?;
            let hits = tokio::select! {
                hits = timeout(PATIENCE, noted.recv()) => hits.ok().flatten(),
                status = browser.failure() => bail!("the browser could not start or has crashed ({status})"),
            };
            let seconds = PATIENCE.as_secs();
            hits.map(Vec::from).with_context(|| format!("the page showed no run within {seconds} seconds"))
        })
    }
}

/// A page that shows ours in this size: windows cannot be as small as a phone.
fn frame((width, height): (u32, u32)) -> String {
    format!("<!doctype html><iframe src=\"./\" width=\"{width}\" height=\"{height}\"></iframe>")
}

/// A browser with a profile of its own, ended when it is dropped.
struct Browser {
    process: Child,
    profile: PathBuf,
}

impl Browser {
    fn open(program: &Path, address: SocketAddr, visit: &Visit) -> Result<Self> {
        let profile =
            env::temp_dir().join(format!("netsplit-profile-{}-{}", std::process::id(), address.port()));
        let process = Command::new(program)
            .args([
                "--headless=new",
                "--no-sandbox",
                "--disable-gpu",
                "--no-first-run",
                // Two pages of its own, for the address bar, which it would load beside ours.
                "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup",
                "--window-size=2000,1200",
            ])
            .arg(format!("--user-data-dir={}", profile.display()))
            .arg(format!("--accept-lang={}", visit.language))
            .arg(format!("http://{address}/visit"))
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .with_context(|| format!("could not start {}", program.display()))?;
        Ok(Self { process, profile })
    }

    /// Waits until it ends with an error. A launcher may end without one and leave the browser running.
    async fn failure(&mut self) -> ExitStatus {
        loop {
            match self.process.try_wait() {
                Ok(Some(status)) if !status.success() => return status,
                _ => sleep(Duration::from_millis(200)).await,
            }
        }
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // It may have ended by itself; what it leaves behind lies in a temporary folder.
        let _ = self.process.kill().and_then(|()| self.process.wait());
        let _ = fs::remove_dir_all(&self.profile);
    }
}
