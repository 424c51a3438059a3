//! The walk-throughs for learners, teachers and engineers, followed step by step on the page.

use super::screenshot;
use crate::harness::files::{drag_files, saved_by};
use crate::harness::{Host, Page, Spot, Story, address, tell};
use crate::sharing::small_figures::SmallFigure;

const LEARNERS: &str = include_str!("../../../docs/for-learners.md");
const TEACHERS: &str = include_str!("../../../docs/for-teachers.md");
const ENGINEERS: &str = include_str!("../../../docs/for-engineers.md");
const LESSON: (&str, &str) = ("lesson.md", include_str!("../../../docs/examples/lesson.md"));
const SHOP: (&str, &str) = ("shop.mmd", include_str!("../../../docs/examples/shop.mmd"));

/// How far "just right of" a node is from its centre, in pixels.
const BESIDE: f64 = 70.0;

/// Uses only the buttons that a walk-through names in bold.
struct Reader {
    page: Page,
    text: &'static str,
}

impl Reader {
    async fn of(text: &'static str, story: &Story) -> Self {
        let page = story.fresh().await;
        page.resize(1100, 620).await;
        page.go("?theme=light").await;
        Self { page, text }
    }

    /// Waits for the button or verdict with this label, and returns the expression that finds it.
    async fn find(&self, label: &str) -> String {
        assert!(self.text.contains(&format!("**{label}**")), "the walk-through does not name “{label}”");
        let pattern = label.replace('(', r"\(").replace(')', r"\)");
        let button = format!("named('button, summary', /^(✗ )?{pattern}/, dialog(/./) ?? document)");
        self.page.until(label, &button).await;
        button
    }

    async fn press(&self, label: &str) {
        let button = self.find(label).await;
        self.page.look(&format!("{button}.scrollIntoView({{ block: 'nearest' }})")).await;
        self.page.click(&button).await;
    }

    async fn open_lab(&self, label: &str, title: &str) {
        self.press(label).await;
        self.page.until(title, &format!("crumb().textContent.includes('{title}')")).await;
    }

    async fn drop_wall(&self, node: &str, offset: f64) {
        let tool = self.page.spot(&self.find("wall").await).await;
        let node = self.page.spot(&format!("grip('node:{node}')")).await;
        self.page.drag(tool, Spot { x: node.x + offset, ..node }).await;
        self.page.let_go().await;
    }

    async fn close_dialog(&self) {
        self.page.keys(&["Escape"]).await;
        self.page.until("the dialog is closed", "!dialog(/./)").await;
    }
}

#[tokio::test]
async fn a_learner_partitions_three_systems() {
    tell("for-learners", async |story| {
        let reader = Reader::of(LEARNERS, story).await;
        cap_theorem(&reader).await;
        quorums(&reader).await;
        raft(&reader).await;
        reader.page.click("crumb()").await;
        reader.find("Start the course").await;
        reader.close_dialog().await;
        sequence(&reader).await;
        reader.find("Share").await;
    })
    .await;
}

async fn cap_theorem(reader @ Reader { page, .. }: &Reader) {
    reader.open_lab("CAP", "CAP lab").await;
    reader.drop_wall("n3", BESIDE).await;
    reader.find("Unavailable for Alice").await;
    reader.press("AP").await;
    reader.find("Not consistent").await;
    page.click("button(/^Take away the wall/)").await;
    let value = |node| format!("nameOf(grip('node:{node}')).split('x = ')[1].split(',')[0]");
    page.until("the sides agree", &format!("{} === {}", value("n3"), value("n2"))).await;
}

async fn quorums(reader @ Reader { page, .. }: &Reader) {
    reader.open_lab("Quorums", "Quorum lab").await;
    reader.drop_wall("n3", BESIDE).await;
    reader.find("Unavailable for Alice").await;
    page.look("named('select', /^R/).focus()").await;
    page.type_text("1").await;
    reader.find("Not consistent").await;
    page.pause().await;
    screenshot(page, "quorum-lab.png").await;
}

async fn raft(reader @ Reader { page, .. }: &Reader) {
    reader.open_lab("Raft", "Raft lab").await;
    let old = page.leader().await;
    reader.drop_wall("n2", -BESIDE).await;
    page.leader_after(old.term(), &["n2"]).await;
    reader.find("Unavailable for Bob").await;
    page.pause().await;
    assert!(page.person("n2").await.leads());
    screenshot(page, "raft-lab.png").await;
    page.play().await;
    page.click("button(/^Take away the wall/)").await;
    page.until("n2 steps down", "/follower/.test(nameOf(grip('node:n2')))").await;
}

async fn sequence(reader @ Reader { page, .. }: &Reader) {
    for label in ["Sequence", "Next", "Next", "Next", "Next"] {
        reader.press(label).await;
    }
    page.until("S5 is refused", "/5\\.4\\.1/.test(all('.line-say')[0].textContent)").await;
    screenshot(page, "sequence.png").await;
    page.click("grip('node:n4')").await;
    reader.press("who can be elected?").await;
    page.until("two servers can", "/S2 and S3 can/.test(all('.line-say')[0].textContent)").await;
}

/// The first code block in this language of the teacher's walk-through.
fn teachers_block(language: &str) -> &'static str {
    let (_, rest) = TEACHERS.split_once(&format!("```{language}\n")).expect("there is such a block");
    rest.split_once("```").expect("the block ends").0
}

#[tokio::test]
async fn a_teacher_puts_a_figure_into_notes() {
    tell("for-teachers-figure", async |story| {
        let script = teachers_block("html").replace("http://127.0.0.1:8080/", address());
        let notes =
            format!("<!doctype html>{script}<pre class=netsplit>{}</pre>", teachers_block("netsplit"));
        let reader @ Reader { page, .. } = &Reader { page: story.cold().await, text: TEACHERS };
        page.visit(&Host::new().with_page("/", notes).open("localhost")).await;
        let figure = SmallFigure::of_fence(page, 0).await;
        assert!(reader.text.contains("**Play**"));
        page.click(&figure.control("^Play")).await;
        figure.until_it_says("S1 leads term 1").await;
        figure.until_it_says("denies S3 its vote").await;
    })
    .await;
}

#[tokio::test]
async fn a_teacher_takes_grades_and_copies_a_lesson() {
    tell("for-teachers", async |story| {
        let reader @ Reader { page, .. } = &Reader::of(TEACHERS, story).await;
        drag_files(page, "drop", &[LESSON]).await;
        page.click("field(/^Each student gets their own run/)").await;
        page.type_text("Ada").await;
        reader.press("Begin").await;
        page.click("all('.choice label')[1]").await;
        screenshot(page, "lesson.png").await;
        reader.press("Run it").await;
        page.until("the answer is shown", "all('.choice.right').length").await;
        for label in ["Next", "Hint", "Crash the leader", "Continue"] {
            reader.press(label).await;
        }
        page.until("the goal is met", "all('.goal.met').length").await;
        page.pause().await;
        reader.press("Answer sheet…").await;
        let sheet = saved_by(page, &reader.find("Save the answer sheet").await).await;

        reader.close_dialog().await;
        page.click("button(/^More$/)").await;
        reader.press("Grade a class").await;
        drag_files(page, "drop", &[(&sheet.name, &sheet.text)]).await;
        drag_files(page, "drop", &[LESSON]).await;
        let marks = saved_by(page, &reader.find("Save the marks").await).await.text;
        assert!(marks.contains("Ada,Ada,,1,1,"), "{marks}");
        screenshot(page, "grading.png").await;

        reader.close_dialog().await;
        reader.press("All steps, answers, and more").await;
        reader.press("Edit a copy").await;
        reader.find("Copy the link for students").await;
    })
    .await;
}

#[tokio::test]
async fn an_engineer_reviews_a_flowchart() {
    tell("for-engineers", async |story| {
        let reader @ Reader { page, .. } = &Reader::of(ENGINEERS, story).await;
        drag_files(page, "drop", &[SHOP]).await;
        page.until("the reading is shown", "dialog(/^How the diagram was read/)").await;
        reader.press("Review").await;
        reader.press("Postgres primary (1 of 2) crashes").await;
        reader.find("“No order is lost” violated").await;
        reader.find("Edit map").await;
        screenshot(page, "service-map.png").await;
    })
    .await;
}
