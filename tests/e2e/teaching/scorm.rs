//! A package is saved from the page, unpacked, and used in a learning platform, which `tests/scorm/platform.js` plays.

use std::fs;
use std::path::Path;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::lesson::naming::key_of;
use serde_json::{Value, json};

use super::student::{ANSWER, answer, link, meet_first_goal, predict, press, until_warned};
use crate::harness::files::saved_by;
use crate::harness::{Host, Page, Story, tell};

/// Each tab of the student is a frame with an API of its own.
const PLATFORM: &str = "<!doctype html><script src=/scorm12.js></script><script src=/moodle.js></script>
    <body style=margin:0><script>
    var platform = new TestPlatform(Scorm12API), kept = () => platform.latest('ada&co');
    function launch(how) {
      const tab = document.createElement('iframe');
      tab.style = 'border:0;width:1100px;height:600px;position:fixed';
      tab.srcdoc = `<body style=margin:0><script>var API = parent.platform.launch('ada&co', '${how}')<\\/script>
        <iframe src=/index.html style=border:0;width:1100px;height:600px;display:block></iframe>`;
      document.body.append(tab);
    }
    </script>";
const EDITOR: &str = "document.querySelector('script-editor')";
const LAST_TAB: &str = "[...document.querySelectorAll('iframe')].pop()";

fn from_npm(file: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../node_modules").join(file)).expect(file)
}

/// Saves the package of a link, and returns a student's browser on the platform that has it.
async fn upload(story: &Story, link: &str, has_storage: bool) -> Page {
    let teacher = story.open(link).await;
    teacher.click("button(/^Share$/)").await;
    teacher.click("document.getElementById('share-tab-scorm')").await;
    assert_eq!(teacher.look("'zip' in netsplit").await, false);
    saved_by(&teacher, "button(/^Save the package$/)").await;
    teacher.alter(&from_npm("fflate/umd/index.js")).await;
    let unzip = "saved[0].blob.bytes().then((zip) => arguments[0](Object.fromEntries(
        Object.entries(fflate.unzipSync(zip)).map(([name, bytes]) => [name, fflate.strFromU8(bytes)]))));";
    let files = teacher.script_later(unzip).await;
    let text = |name: &str| files[name].as_str().unwrap_or_else(|| panic!("the zip lacks {name}"));
    let manifest = roxmltree::Document::parse(text("imsmanifest.xml")).expect("the manifest is XML");
    let mut host = Host::new()
        .with_page("/", PLATFORM)
        .with_page("/moodle.js", include_str!("../../scorm/platform.js"))
        .with_page("/scorm12.js", from_npm("scorm-again/dist/scorm12.min.js"));
    for name in
        manifest.descendants().filter(|it| it.has_tag_name("file")).filter_map(|it| it.attribute("href"))
    {
        host = host.with_page(format!("/{name}").leak(), text(name));
    }
    let cookies = if has_storage { 1 } else { 2 };
    let page = story
        .fresh_with(json!({ "profile": { "default_content_setting_values": { "cookies": cookies } } }))
        .await;
    page.visit(&host.open("localhost")).await;
    page
}

async fn launch(page: &Page) {
    page.look("launch('enter')").await;
    let start_page = format!("{LAST_TAB}.contentWindow.frames[0]?.document.querySelector('iframe')?.src");
    page.until("the start page has run", &start_page).await;
    enter_last_tab(page).await;
    page.until("the page has loaded", "all('[data-loaded]').length").await;
}

async fn enter_last_tab(page: &Page) {
    for _ in 0..3 {
        page.enter(LAST_TAB).await;
    }
}

async fn leave_tab(page: &Page) {
    page.at_rest("true").await;
    for _ in 0..3 {
        page.leave().await;
    }
}

/// Closes the tab in front, and returns the platform's score and status.
async fn close(page: &Page) -> Value {
    leave_tab(page).await;
    page.look(&format!("{LAST_TAB}.remove()")).await;
    assert_eq!(page.look("platform.faults").await, json!([]));
    page.look("`${kept()['cmi.core.score.raw'] ?? 'none'} ${kept()['cmi.core.lesson_status']}`").await
}

#[tokio::test]
async fn a_lesson_reports_its_score_resumes_and_says_what_it_cannot_keep() {
    tell("scorm-lesson", async |story| {
        let page = upload(story, &link(), false).await;
        launch(&page).await;
        predict(&page, "One").await;
        meet_first_goal(&page).await;
        answer(&page, "Mine.").await;
        assert_eq!(close(&page).await, "50 incomplete");

        launch(&page).await;
        page.until("the work is back", &format!("{ANSWER}?.value === 'Mine.' && all('.goal.met').length"))
            .await;
        assert_eq!(page.look("all('.work-warning').length").await, 0);
        assert_eq!(close(&page).await, "50 incomplete");

        launch(&page).await;
        press(&page, ANSWER).await;
        let essay = String::from_iter((0..1_000).map(|word| key_of(&[&word.to_string()]) + " "));
        page.look(&format!("document.execCommand('insertText', false, '{essay}')")).await;
        until_warned(&page, "no room for your text or link in step 2").await;
        page.crash_by_menu("n2").await;
        press(&page, "button(/^Crash n5$/)").await;
        page.until("both goals are met", "all('.goal.met').length === 2").await;
        page.picture("scorm-lesson").await;
        assert_eq!(close(&page).await, "100 completed");

        let responses =
            "[0, 1, 2, 3].map((it) => kept()[`cmi.interactions.${it}.student_response`].slice(0, 8))";
        assert_eq!(
            page.look(responses).await,
            json!(["One", "Goal met", "Goal met", format!("Mine.{}", &essay[..3])])
        );

        launch(&page).await;
        page.until("both goals are back", "all('.goal.met').length === 2").await;
        until_warned(&page, "attempt is finished").await;
        let before = page.look("JSON.stringify(top.kept())").await;
        answer(&page, "Too late.").await;
        close(&page).await;
        assert_eq!(page.look("JSON.stringify(kept())").await, before);
    })
    .await;
}

/// Somebody changes the answer after the session has ended, and the student logs in again.
async fn refuse_what_another_has_typed(page: &Page) {
    page.look("top.platform.connection = 'expired'").await;
    answer(page, " Not mine.").await;
    until_warned(page, "has not reached the course").await;
    page.leave().await;
    page.script("top.platform.connection = 'up'; dispatchEvent(new Event('online'));").await;
    page.until("the student is asked", "/Not mine/.test(all('dialog[open]')[0]?.textContent)").await;
    page.picture("scorm-question").await;
    page.click("button(/^Keep the stored version$/)").await;
    page.enter(LAST_TAB).await;
    page.until("the stored answer is back", &format!("{ANSWER}.value === 'Mine.'")).await;
}

#[tokio::test]
async fn two_tabs_share_their_work_and_a_failed_commit_is_made_up_for() {
    tell("scorm-tabs", async |story| {
        let page = upload(story, &link(), true).await;
        launch(&page).await;
        leave_tab(&page).await;
        launch(&page).await;
        predict(&page, "One").await;
        page.look("top.platform.connection = 'expired'").await;
        answer(&page, "Mine.").await;
        // The warning moves the buttons below it, so none is pressed while it may appear.
        until_warned(&page, "has not reached the course").await;
        meet_first_goal(&page).await;
        page.picture("scorm-delayed").await;
        assert_eq!(close(&page).await, "none incomplete");

        page.look("platform.connection = 'up'").await;
        enter_last_tab(&page).await;
        page.click("button(/^Next$/)").await;
        page.until(
            "the work is here too",
            &format!("{ANSWER}?.value === 'Mine.' && all('.goal.met').length"),
        )
        .await;
        page.until("it has arrived", "top.kept()['cmi.core.score.raw'] === '50'").await;
        assert_eq!(page.look("all('.work-warning').length").await, 0);
        refuse_what_another_has_typed(&page).await;
        assert_eq!(close(&page).await, "50 incomplete");
    })
    .await;
}

/// Replaces a passing solution with a draft, and gets it back.
async fn draft_and_return(page: &Page) {
    let reported = |index: u8| format!("top.kept()['cmi.interactions.{index}.student_response']");
    let solution = page.look(&format!("{EDITOR}.value")).await;
    press(page, EDITOR).await;
    page.keys(&["Control+a", "Delete"]).await;
    page.type_text("// Draft").await;
    page.until("the draft has arrived", &format!("{} === '// Draft'", reported(1))).await;
    assert_eq!(page.look(&format!("{}.includes('awake = true')", reported(0))).await, true);
    press(page, "button(/^Back to my passing solution$/)").await;
    page.until("the solution is back", &format!("{EDITOR}.value === {solution}")).await;
}

#[tokio::test]
async fn an_exercise_scores_nothing_until_it_is_solved() {
    const SOLUTION: &str = "// Wake up: set this.awake.
fn start() {
    this.awake = false;
    // BEGIN SOLUTION
    this.awake = true;
    // END SOLUTION
}
fn finally_all_awake(nodes) { nodes.all(|node| node.awake) }
";
    tell("scorm-exercise", async |story| {
        let record = RunRecord::from_json(&code::document(SOLUTION, 3)).expect("it compiles");
        let exercise = Exercise::from_solution(&record, 20).expect("it has a blank");
        let page = upload(story, &exercise.fragment().to_string(), true).await;
        for (kept, typed, verdict, result) in [
            ("", "this.awake = me > 1;", '✗', "none incomplete"),
            ("me > 1", "this.awake = true;", '✓', "100 completed"),
        ] {
            launch(&page).await;
            page.until("the code is there", &format!("{EDITOR}?.value?.includes('{kept}')")).await;
            page.click(EDITOR).await;
            page.keys(&["Control+End", "ArrowLeft", "ArrowLeft"]).await;
            page.type_text(typed).await;
            page.until("it is taken", &format!("{EDITOR}.getAttribute('text').includes('{typed}')")).await;
            press(&page, "button(/^Check for the point$/)").await;
            page.until(
                "it is judged",
                &format!("all('.exercise-score p')[0].textContent[0] === '{verdict}'"),
            )
            .await;
            if verdict == '✓' {
                draft_and_return(&page).await;
            }
            page.picture("scorm-exercise").await;
            assert_eq!(close(&page).await, result);
        }
    })
    .await;
}

#[tokio::test]
async fn a_failed_download_of_the_zip_library_is_told_in_its_tab_and_can_be_tried_again() {
    tell("scorm-without-zip", async |story| {
        // The console reports the download.
        story.fails_on_purpose();
        let page = story.cold().await;
        // Otherwise the service worker would have the library.
        page.dev_tools("Network.enable", json!({})).await;
        page.dev_tools("Network.setBypassServiceWorker", json!({ "bypass": true })).await;
        page.go("#lesson=clocks").await;
        page.dev_tools("Network.setBlockedURLs", json!({ "urls": ["*/zip-*"] })).await;
        page.click("button(/^Share$/)").await;
        page.click("document.getElementById('share-tab-scorm')").await;
        page.click("button(/^Save the package$/)").await;
        page.until("the tab says what is missing", "/zip library/.test(dialog(/Share/).textContent)").await;
        assert_eq!(page.look("all('.failure').length").await, 0);
        page.dev_tools("Network.setBlockedURLs", json!({ "urls": [] })).await;
        saved_by(&page, "button(/^Save the package$/)").await;
    })
    .await;
}
