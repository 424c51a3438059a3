//! An exercise is made in the page, solved in fresh profiles, and graded on the command line.

use std::time::Duration;

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_scenarios::exercise::{Exercise, MOST_RUNS};
use netsplit_scenarios::link::{Position, share};
use serde_json::Value;

use crate::harness::{Page, address, tell};

const EDITOR: &str = "document.querySelector('script-editor')";
const SOLUTION: &str = "// Wake up: set this.awake.
fn start() { this.awake = false; after(100, \"alarm\"); }
fn on_alarm() {
    this.awake = me > 0;
}
fn finally_all_awake(nodes) { nodes.all(|node| node.awake) }
";

/// Opens the exercise, types an answer into the blank, and returns the link to hand in.
async fn solve(page: &Page, exercise: &str, answer: &str) -> String {
    page.follow(exercise).await;
    page.until("the task is shown", "/set this.awake/.test(all('.exercise-task')[0]?.textContent)").await;
    page.until("the checks are shown", "/finally_all_awake/.test(all('.exercise-checks')[0].textContent)")
        .await;
    page.until("the editor is there", &format!("{EDITOR}.shadowRoot")).await;
    assert_eq!(page.look(&format!("/me > 0|finally_/.test({EDITOR}.value)")).await, Value::Bool(false));
    page.tab_to(EDITOR).await;
    page.keys(&["Control+End", "ArrowLeft", "ArrowLeft"]).await;
    page.type_text(answer).await;
    page.until("it is typed", &format!("{EDITOR}.value.includes('{answer}}}')")).await;
    // This time the editor is loaded before the panel is drawn.
    page.open_panel("settings").await;
    page.open_panel("code").await;
    page.until(
        "task and answer are back",
        &format!("all('.exercise-task')[0] && {EDITOR}?.value.includes('{answer}')"),
    )
    .await;
    page.copy_link().await
}

#[tokio::test]
async fn an_exercise_made_in_the_page_is_solved_rightly_and_wrongly_and_graded_in_one_command() {
    tell("exercise", async |story| {
        let record = RunRecord::from_json(&code::document(SOLUTION, 3)).expect("it compiles");
        let teacher = story.open(&share(&record, &Position::default(), &[]).to_string()).await;
        teacher.click("button(/^Share$/)").await;
        teacher.click("document.getElementById('share-tab-exercise')").await;
        teacher.until_it_is_told("/^Nothing is blanked out/").await;
        let at = SOLUTION.find("me > 0").expect("it is the answer");
        teacher.look(&format!("field(/^Your solution$/).setSelectionRange({at}, {at} + 1)")).await;
        teacher.click("button(/^Blank out the selected lines$/)").await;
        teacher.click("field(/^Runs to pass$/)").await;
        teacher.keys(&["Control+a", "2", "0"]).await;
        let exercise = teacher.at_rest("field(/^Link to the exercise$/)?.value").await;
        let exercise = exercise.as_str().expect("a link is text");
let tried = "/reject the empty solution.*FIELD_TYPES = #{ awake/.test(all('.exercise-weaknesses')[0]?.textContent)";
teacher.until("mutants are tried, and a type is suggested", tried).await;
        teacher.picture("exercise-making").await;

        let right = solve(&story.fresh().await, exercise, "this.awake = true;").await;
        let student = story.fresh().await;
        let wrong = solve(&student, exercise, "this.awake = me > 1;").await;
        student.picture("exercise-solving").await;

        let (mut out, mut err) = (Vec::new(), Vec::new());
        netsplit_cli::run(
            ["netsplit", "check-solution", "--exercise", exercise, &right, &wrong],
            &mut out,
            &mut err,
        );
        let out = String::from_utf8_lossy(&out);
        let marks = Vec::from_iter(out.lines().skip(1));
        let is_story = String::from_utf8_lossy(&err).lines().all(|line| line.starts_with("  "));
        assert_eq!((marks.len(), is_story), (3, true), "{out}");
        assert!(marks[0].starts_with("✓ passes: Nothing found in 20 runs"), "{out}");
        assert!(marks[1].starts_with("✗ fails: “All awake in the end” is violated"), "{out}");
    })
    .await;
}

#[tokio::test]
async fn the_automatic_search_pauses_while_a_solution_is_checked() {
    tell("exercise-check-first", async |story| {
        // Busy servers and many runs keep both searches going until the story ends.
        let busy = SOLUTION.replace("after(", "every(");
        let marked = busy.replace(
            "    this.awake = me > 0;\n",
            "// BEGIN SOLUTION\nthis.awake = true;\n// END SOLUTION\n",
        );
        let record = RunRecord::from_json(&code::document(&marked, 3)).expect("it compiles");
        let exercise = Exercise::from_solution(&record, MOST_RUNS).expect("it has a blank");
        let page = &story.fresh().await;
        solve(page, &format!("{}{}", address(), exercise.fragment()), "this.awake = true;").await;
        let verdict = "all('.code-verdict')[0].textContent";
        page.until("the search counts its runs", &format!("/^Held in/.test({verdict})")).await;

        page.click("button(/^Check as a teacher does$/)").await;
        page.until("the check runs", "button(/^Stop$/)").await;
        let paused = page.look(verdict).await;
        tokio::time::sleep(Duration::from_millis(1_500)).await;
        assert_eq!(page.look(verdict).await, paused);

        page.click("button(/^Stop$/)").await;
        page.until("the search goes on", &format!("{verdict} !== {paused}")).await;
    })
    .await;
}
