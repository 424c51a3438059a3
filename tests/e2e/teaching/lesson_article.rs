//! A lesson as an article with figures. `netsplit-web/tests/model/lesson_guidance.rs` checks what each beat shows.

use serde_json::json;

use crate::harness::tell;
use crate::sharing::small_figures::SmallFigure;

/// The names of the controls in view, without those that are part of the drawing.
const CONTROLS: &str = "[document, ...all('netsplit-figure').map((it) => it.shadowRoot)]
    .flatMap((root) => all('button, a[href], select, input, summary, [role=slider]', root))
    .filter((it) => it.checkVisibility() && !it.closest('svg, .unseen, .wall-label') && it.getBoundingClientRect().top < innerHeight)
    .map(nameOf)";

#[tokio::test]
async fn on_a_phone_a_figure_is_played_and_stays_when_the_reader_goes_on() {
    tell("lesson-article", async |story| {
        let page = &story.cold().await;
        page.use_a_finger(390, 664).await;
        page.go("#lesson=what-is-a-distributed-system").await;
        let room = page.until("the figure has its room", "all('.lesson-figure')[0]?.offsetHeight").await;
        let figure = SmallFigure::of_picture(page, 0).await;
        let heights = "[all('.lesson-figure')[0].offsetHeight, all('.area-stage')[0].offsetHeight]";
        assert_eq!(page.look(heights).await, json!([room, 0]));
        page.tap(&figure.control("^Write")).await;
        figure.until_it_says("Both servers have B.").await;

        page.tap("button(/^Next$/)").await;
        page.until("the stage is back", "all('.area-stage')[0].offsetHeight > 200").await;
        let is_at_top = "Math.abs(all('.lesson-beat')[0].getBoundingClientRect().top - all('#panel-lesson')[0].getBoundingClientRect().top) < 40";
        page.until("the new beat is in view", is_at_top).await;
        page.until("it has the focus", "document.activeElement.className === 'lesson-beat'").await;
        assert_eq!(page.look("all('.lesson-earlier netsplit-figure').length").await, 1);
        figure.until_it_says("Both servers have B.").await;
    })
    .await;
}

#[tokio::test]
async fn a_lesson_opens_with_few_controls_and_a_goal_has_its_settings() {
    tell("lesson-calm", async |story| {
        let page = &story.cold().await;
        page.resize(1366, 650).await;
        page.go("#lesson=quorums").await;
        page.until("the lesson and its verdicts are there", "all('.lesson-beat')[0] && all('.outcome')[0]")
            .await;
        let controls = page.look(CONTROLS).await;
        assert!(controls.as_array().is_some_and(|all| all.len() <= 12), "{controls}");

        for earlier in 1..=3 {
            page.click("button(/^Next$/)").await;
            page.until("the beat has turned", &format!("all('.lesson-earlier').length === {earlier}")).await;
        }
        page.until("R and W are in the goal", "all('.goal input').length === 2").await;
        for number in 0..2 {
            page.script(&format!(
                "all('.goal input')[{number}].select(); all('.goal input')[{number}].focus();"
            ))
            .await;
            page.type_text("2").await;
            page.keys(&["Enter"]).await;
        }
        page.until("the goal offers to go on", "named('.goal button', /^Continue$/)").await;
        page.click("named('.goal button', /^Continue$/)").await;
        page.until("the goal is met", "all('.goal.met')[0]").await;
    })
    .await;
}
