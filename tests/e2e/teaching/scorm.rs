//! A package is saved from the page, unpacked, and used in a learning platform, which scorm-again plays.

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

/// Only what was committed reaches the next visit. scorm-again accepts more than 4,096 characters and calls after the
/// end of a session, so this page notes both.
const PLATFORM: &str = "<!doctype html><script src=/scorm12.js></script><body style=margin:0><script>
    var kept = { core: { student_id: 'ada&co', score: {} } }, faults = [], finishes = 0;
    function launch() {
      const api = window.API = new Scorm12API({ logLevel: 5 }), before = finishes;
      api.loadFromJSON(kept, 'cmi');
      api.on('LMSSetValue', (name, value) => {
        if (value.length > 4096 || finishes > before || api.lastErrorCode != '0') faults.push(name);
      });
      api.on('LMSCommit', () => {
        const { suspend_data, core } = JSON.parse(JSON.stringify(api.cmi));
        const { student_id, lesson_status, score: { raw } } = core;
        if (core.exit === 'suspend') kept = { suspend_data, core: { student_id, lesson_status, score: { raw } } };
      });
      api.on('LMSFinish', () => finishes++);
      document.body.innerHTML = '<iframe src=/index.html style=border:0;width:1100px;height:600px></iframe>';
    }
    </script>";

fn from_npm(file: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../node_modules").join(file)).expect(file)
}

/// Saves the package of a link, and returns a student's browser, without storage, on the platform that has it.
async fn upload(story: &Story, link: &str) -> Page {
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
        .with_page("/scorm12.js", from_npm("scorm-again/dist/scorm12.min.js"));
    for name in
        manifest.descendants().filter(|it| it.has_tag_name("file")).filter_map(|it| it.attribute("href"))
    {
        host = host.with_page(format!("/{name}").leak(), text(name));
    }
    let page =
        story.fresh_with(json!({ "profile": { "default_content_setting_values": { "cookies": 2 } } })).await;
    page.visit(&host.open("localhost")).await;
    page
}

async fn launch(page: &Page) {
    page.look("launch()").await;
    page.until("the start page has run", "frames[0].document.querySelector('iframe')?.src").await;
    for _ in 0..2 {
        page.enter("document.querySelector('iframe')").await;
    }
    page.until("the page has loaded", "all('[data-loaded]').length").await;
}

/// Closes the package, and returns the platform's score and status.
async fn close(page: &Page) -> Value {
    page.at_rest("true").await;
    page.leave().await;
    page.leave().await;
    let before = page.script("frames[0].location = 'about:blank'; return finishes;").await;
    page.until("the session has ended", &format!("finishes > {before}")).await;
    assert_eq!(page.look("faults").await, json!([]));
    let result = page.look("`${kept.core.score.raw} ${kept.core.lesson_status}`").await;
    println!("the platform has {result}, and {} characters", page.look("kept.suspend_data.length").await);
    result
}

#[tokio::test]
async fn a_lesson_reports_its_score_resumes_and_says_what_it_cannot_keep() {
    tell("scorm-lesson", async |story| {
        let page = upload(story, &link()).await;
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

        launch(&page).await;
        page.until("both goals are back", "all('.goal.met').length === 2").await;
        press(&page, "all('.lesson-more summary')[0]").await;
        press(&page, "button(/^Start the lesson again/)").await;
        page.click("button(/^Delete and start again$/)").await;
        page.until("the prediction stays", "/first attempt: One/.test(all('.predict')[0]?.textContent)")
            .await;
        page.script("top.commit = top.API.LMSCommit; top.API.LMSCommit = () => 'false';").await;
        page.click("button(/^Next$/)").await;
        until_warned(&page, "does not keep your work").await;
        page.script("top.API.LMSCommit = top.commit;").await;
        assert_eq!(close(&page).await, "100 completed");
    })
    .await;
}

#[tokio::test]
async fn an_exercise_scores_nothing_until_it_is_solved() {
    const EDITOR: &str = "document.querySelector('script-editor')";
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
        let page = upload(story, &exercise.fragment().to_string()).await;
        for (kept, typed, verdict, result) in [
            ("", "this.awake = me > 1;", '✗', "0 incomplete"),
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
