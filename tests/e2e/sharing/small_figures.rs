//! Small figures in an article, played with a finger and with the keyboard. What each tap leads to is tested natively,
//! in `tests/sequences/figures/`.

use std::{env, fs, process};

use netsplit_scenarios::sequence::link;
use netsplit_view::figure::frame::item_of_edit;
use serde_json::json;

use super::drawn_fences::{FRAMES, HEAD, article};
use crate::harness::{Host, Page, Spot, address, dist, tell};

const FIRST: &str = "ap East West\nAlice writes A at East\n\"Press Write.\"\noffer Alice writes at East\n\
                     offer Bob reads at West\noffer wall\n";
const RAFT: &str = "raft 3\nS1 is elected\noffer Alice writes at S1\noffer wall\n";

/// A `<netsplit-figure>` of a page.
pub(crate) struct SmallFigure<'a> {
    page: &'a Page,
    element: String,
}

impl<'a> SmallFigure<'a> {
    async fn at(page: &'a Page, element: String) -> Self {
        let figure = Self { page, element };
        page.until("the figure is drawn", &figure.part(".picture svg")).await;
        figure
    }

    pub(crate) async fn in_lab(page: &'a Page, lab: &str) -> Self {
        let picture = format!("{lab}?.shadowRoot.querySelector('netsplit-picture')");
        Self::at(page, format!("{picture}?.shadowRoot?.querySelector('netsplit-figure')")).await
    }

    pub(crate) async fn of_fence(page: &'a Page, number: usize) -> Self {
        Self::in_lab(page, &format!("all('[data-fence]')[{number}]")).await
    }

    /// One that a picture has brought with it, or that the page shows.
    pub(crate) async fn of_picture(page: &'a Page, number: usize) -> Self {
        Self::at(page, format!("all('netsplit-figure')[{number}]")).await
    }

    pub(crate) fn part(&self, selector: &str) -> String {
        format!("{}?.shadowRoot?.querySelector('{selector}')", self.element)
    }

    /// The button or link whose name matches.
    pub(crate) fn control(&self, pattern: &str) -> String {
        let all = format!("[...{}.shadowRoot.querySelectorAll('button, a')]", self.element);
        format!("{all}.find((it) => /{pattern}/.test(it.ariaLabel ?? it.textContent))")
    }

    pub(crate) async fn until_it_says(&self, words: &str) {
        self.page
            .until(words, &format!("{}?.textContent.includes({})", self.part("p span"), json!(words)))
            .await;
    }

    async fn tap(&self, pattern: &str, result: &str) {
        self.page.tap(&self.control(pattern)).await;
        self.until_it_says(result).await;
    }
}

fn fence(text: &str) -> String {
    format!("<pre class=netsplit>{text}</pre>")
}

/// The file that `netsplit picture` makes for a document with this fence.
fn picture_of(name: &str, text: &str) -> String {
    let folder = env::temp_dir().join(format!("netsplit-{}-{name}", process::id()));
    fs::create_dir_all(&folder).unwrap();
    let [source, copy] = ["source.md", "notes.md"].map(|file| folder.join(file).display().to_string());
    fs::write(&source, format!("```netsplit\n{text}```\n")).unwrap();
    netsplit_cli::run(
        ["netsplit", "picture", &source, "--out", &copy],
        &mut Vec::new(),
        &mut std::io::stderr(),
    );
    fs::read_to_string(folder.join("notes-1.svg")).unwrap()
}

#[tokio::test]
async fn a_reader_gets_a_stale_value_and_asks_why() {
    tell("small-figure", async |story| {
        let strict = "default-src 'none'; script-src 'self'; frame-src 'self'; img-src data:";
        let site = Host::new().with_folder(&dist()).open("127.0.0.1");
        let html = format!("{HEAD}{}<p id=below>Text</p>", fence(FIRST))
            .replace("embed.js", &format!("{site}embed.js"));
        let host = Host::new()
            .with_page("/", html)
            .with_header("Content-Security-Policy", &strict.replace("'self'", &site));
        let page = &story.cold().await;
        page.use_a_finger(390, 664).await;
        page.visit(&host.open("localhost")).await;
        let reserved = page.look("below.offsetTop").await;
        let figure = SmallFigure::of_fence(page, 0).await;
        figure.until_it_says("Press Write.").await;

        page.tap(&figure.control("^Write")).await;
        page.until("a message flies", &figure.part("animateMotion")).await;
        figure.until_it_says("Both servers have B.").await;
        figure.tap("^wall", "No message crosses the wall.").await;
        page.tap(&figure.control("^Write")).await;
        figure.tap("^Read", "Bob read B, but Alice had written C.").await;
        assert_eq!(
            page.look(&format!("!{}", figure.part("animate"))).await,
            true,
            "at rest, nothing is animated"
        );
        let announced = page.look(&format!("{}.textContent", figure.part("[role=status]"))).await;
        assert!(
            announced.as_str().is_some_and(|it| it.contains("had written C. East: C. West: B.")),
            "{announced}"
        );
        assert_eq!(page.look("below.offsetTop").await, reserved, "the article does not jump");
        assert_eq!(page.look(FRAMES).await, 1, "only the engine has a frame");

        page.tap(&figure.control("^Why")).await;
        let explains = format!("{}?.textContent.includes('Why Bob read B')", figure.part(".explanation svg"));
        page.until("the explanation unfolds", &explains).await;
        let is_clear = format!(
            "{}.getBoundingClientRect().bottom <= below.getBoundingClientRect().top",
            figure.part(".explanation")
        );
        page.until("the text makes room", &is_clear).await;
        page.picture("small-figure-why").await;

        let address = page.look(&format!("{}.href", figure.control("^Open"))).await;
        figure.tap("^Start again", "Press Write.").await;
        page.follow(address.as_str().unwrap()).await;
        page.until("the page shows the last tap", r"/stale.*6\/6/s.test(document.body.innerText)").await;
    })
    .await;
}

#[tokio::test]
async fn a_wall_is_dragged_a_swipe_scrolls_and_keys_press() {
    tell("small-figure-gestures", async |story| {
        let body = format!("<p style='height: 150px'></p>{}<p style='height: 3000px'></p>", fence(RAFT));
        let page = &article(story, Host::new(), &body).await;
        let figure = SmallFigure::of_fence(page, 0).await;
        let [left, right] = ["S1 and S2", "S2 and S3"].map(|gap| figure.control(gap));
        let [from, to] = [page.spot(&left).await, page.spot(&right).await];
        page.touch(from, to).await;
        figure.until_it_says("S3 stands for election in vain.").await;
        assert_eq!(
            page.look(&format!("[{left}.ariaPressed, {right}.ariaPressed]")).await,
            json!(["false", "true"])
        );

        page.touch(from, Spot { y: from.y - 90.0, ..from }).await;
        page.until("a swipe from a handle scrolls", "scrollY > 30").await;
        assert_eq!(page.look(&format!("{left}.ariaPressed")).await, "false");

        page.script(&format!("{}.focus();", figure.control("^Write"))).await;
        for value in ["A", "B"] {
            page.keys(&["Enter"]).await;
            figure.until_it_says(&format!("{value} is committed, and is on S1 and S2.")).await;
        }
    })
    .await;
}

#[tokio::test]
async fn a_picture_is_a_figure_at_once_and_keeps_a_tap_until_the_engine_is_there() {
    tell("small-figure-beforehand", async |story| {
        story.fails_on_purpose();
        let image = "<body style='background: #111'><p><img src=notes-1.svg alt=Figure title=Netsplit></p>";
        let host = || Host::new().with_page("/notes-1.svg", picture_of("beforehand", FIRST));
        let page = &article(story, host().withholding(".wasm"), image).await;
        let figure = SmallFigure::of_picture(page, 0).await;
        assert_eq!(
            page.look("[all('netsplit-figure')[0].getAttribute('theme'), all('img')[0].offsetHeight]").await,
            json!(["dark", 0])
        );
        figure.tap("^Write", "Loading the simulator").await;

        let page = &article(story, host().with_page("/engine/index.html", "<p>Not found"), image).await;
        let figure = SmallFigure::of_picture(page, 0).await;
        figure.until_it_says("did not load").await;

        let page = &article(story, host(), image).await;
        let figure = SmallFigure::of_picture(page, 0).await;
        page.script(
            &["^wall", "^Write", "^Read"].map(|name| format!("{}.click();", figure.control(name))).concat(),
        )
        .await;
        figure.until_it_says("Bob read A, but Alice had written B.").await;
    })
    .await;
}

#[tokio::test]
async fn a_forged_picture_brings_no_script_into_the_article() {
    tell("small-figure-forged", async |story| {
        story.fails_on_purpose();
        let forged = picture_of("forged", FIRST).replace("&lt;circle", "&lt;image onerror='window.ran=1' href='x'");
        let listen = "<script>addEventListener('netsplit-error', ({ detail }) => { window.refusal = detail.text; })</script>";
        let body = format!("{listen}<img src=notes-1.svg alt=Figure title=Netsplit>");
        let page = &article(story, Host::new().with_page("/notes-1.svg", forged), &body).await;
        page.until("it is refused", "window.refusal?.includes('not one of Netsplit')").await;
        assert_eq!(page.look("[all('netsplit-figure').length, window.ran ?? 0]").await, json!([0, 0]));
    })
    .await;
}

#[tokio::test]
async fn a_figure_speaks_the_language_of_its_article_and_gives_way_to_a_stored_edit() {
    tell("small-figure-edit", async |story| {
        let body = format!("<script>document.documentElement.lang = 'de'</script>{}", fence(FIRST));
        let page = &article(story, Host::new(), &body).await;
        SmallFigure::of_fence(page, 0).await.tap("^Lesen", "Bob las A.").await;

        let [item, edit] =
            [item_of_edit(FIRST), "ap North South\nZoe writes Z at North".to_owned()].map(|it| json!(it));
        page.script(&format!("localStorage.setItem({item}, {edit});")).await;
        let address = page.look("location.href").await;
        page.visit(address.as_str().unwrap()).await;
        page.enter_figure("all('[data-fence]')[0]").await;
        page.until("the reader's version is shown", "document.body.innerText.includes('North')").await;
    })
    .await;
}

#[tokio::test]
async fn an_author_tries_the_offers_on_the_page() {
    tell("small-figure-on-the-page", async |story| {
        let page = &story.open(&link::fragment(FIRST, None)).await;
        let figure = SmallFigure::of_picture(page, 0).await;
        page.click(&figure.control("^Read")).await;
        figure.until_it_says("Bob read A.").await;
        page.picture("small-figure-on-the-page").await;
    })
    .await;
}

#[tokio::test]
async fn a_text_that_is_too_large_shows_its_reader_the_cluster_and_its_author_the_limit() {
    tell("small-figure-too-large", async |story| {
        let fragment = link::fragment(&RAFT.replace("raft 3", "raft 7"), None);
        let page = &story.cold().await;
        page.visit(&format!("{}?embed=1{fragment}", address())).await;
        page.until("the frame is ready", "button(/^Edit$/)").await;
        page.click("button(/^Edit$/)").await;
        page.until("the limit is named", "/at most 5 servers/.test(all('.small-figure')[0]?.textContent)")
            .await;
        page.picture("small-figure-too-large").await;
        page.click("button(/^Done$/)").await;
        page.until("the cluster is shown", "getComputedStyle(all('.stage-svg')[0]).visibility === 'visible'")
            .await;
    })
    .await;
}
