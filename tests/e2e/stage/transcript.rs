//! Plain messages, typed histories and questions on the page.

use netsplit_scenarios::sequence::link;
use serde_json::json;

use super::sequence::EDITOR;
use crate::harness::{Host, dist, tell};
use crate::sharing::drawn_fences::in_picture;

const NOTES: &str = "all('.transcript-notes')[0]?.textContent";
const QUESTION: &str =
    "<!doctype html><meta name=viewport content='width=device-width'><script async src=embed.js></script>
<pre class=netsplit>history
show question
C1: |--Wx1--| |--Rxnil--|
expect not linearizable
\"It is stale.\"</pre>";

#[tokio::test]
async fn pointing_shows_the_past_of_an_event_and_typing_changes_a_verdict() {
    tell("transcripts", async |story| {
        let page = story.open("#sequence=vector-clocks").await;
        page.click("all('.event-target')[4]").await;
        let relations = page.until("it says what is related", "all('.event-relations')[0].innerText").await;
        for words in [
            "Before receive m2: a, send m1, send m2",
            "After receive m2: send m3",
            "Concurrent with receive m2: c",
        ] {
            assert!(relations.as_str().is_some_and(|all| all.contains(words)), "{relations}");
        }

        page.script(&format!("location.hash = {:?};", link::fragment("history\n|--Wx1--|\n", None))).await;
        page.until("one write is linearizable", &format!("{NOTES}?.includes('Linearizable.')")).await;
        page.look(&format!("{EDITOR}.focus()")).await;
        page.keys(&["Control+End"]).await;
        page.type_text("          |--Rxnil--|").await;
        page.until("the read is stale", &format!("{NOTES}.includes('Not linearizable.')")).await;
        page.type_text(&format!("{}|--Rx1--|", " ".repeat(80))).await;
        page.keys(&["Home", "End"]).await;
        page.type_text(" |-Wy2-|").await;
        page.until("End is the end of a long row", &format!("{EDITOR}.value.endsWith('Rx1--| |-Wy2-|')"))
            .await;
        assert_eq!(page.look("all('.stage-verdicts li').length").await, 0, "no run is judged");
    })
    .await;
}

#[tokio::test]
async fn a_fence_shows_its_answer_on_a_tap_and_prints_as_the_question() {
    tell("question", async |story| {
        let site = Host::new().with_folder(&dist()).with_page("/exam.html", QUESTION);
        let page = &story.cold().await;
        page.use_a_finger(375, 667).await;
        page.visit(&format!("{}exam.html", site.open("127.0.0.1"))).await;
        let [screen, paper] = [".screen svg", ".paper svg"].map(|part| in_picture(0, part));
        let question = page.until("the bars are drawn", &format!("{screen}?.outerHTML")).await;
        let is_question = |svg: &str| {
            ["R(x)nil", "Is this history linearizable"].iter().all(|it| svg.contains(it))
                && ["Not linearizable", "stale"].iter().all(|it| !svg.contains(it))
        };
        assert!(question.as_str().is_some_and(is_question), "{question}");
        page.script(&format!("{}.click();", in_picture(0, "button"))).await;
        page.until(
            "the answer is shown",
            &format!("/Not linearizable.*It is stale/s.test({screen}.textContent)"),
        )
        .await;

        page.script(&format!("{}.click();", in_picture(0, "button"))).await;
        page.enter_figure("document.querySelector('netsplit-lab')").await;
        page.until("a frame shows it too", &format!("/Not linearizable.*It is stale/s.test({NOTES})")).await;
        page.until("Edit has opened the editor", &format!("!!{EDITOR}")).await;
        page.tap("button(/^Done$/)").await;
        let edge = |part: &str, side: &str| format!("all('{part}')[0].getBoundingClientRect().{side}");
        let is_clear = format!("{} <= {}", edge(".stage-head", "bottom"), edge(".diagram-lanes", "top"));
        page.until("the title covers no row", &format!("!all('sequence-editor').length && {is_clear}")).await;
        page.leave().await;

        assert!(page.look(&format!("{paper}.outerHTML")).await.as_str().is_some_and(is_question));
        page.dev_tools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;
        let printed = format!(
            "[{paper}, document.querySelector('pre')].map((it) => it.getBoundingClientRect().height > 0)"
        );
        assert_eq!(page.look(&printed).await, json!([true, false]));
    })
    .await;
}

#[tokio::test]
async fn the_link_for_students_shows_the_settings_and_tells_no_answer() {
    tell("students-link", async |story| {
        let text = "quorums 3\nshow question\nset r=1, w=1\nS1 writes A, reaching nobody\nS3 reads\n\
                    expect the read returns nothing";
        let page = story.open(&link::fragment(text, None)).await;
        page.click("button(/^Show the answer$/)").await;
        page.click("button(/^Share$/)").await;
        let link = page.until("there is a link", "all('.share-link input')[0]?.value").await;
        let (_, fragment) = link.as_str().and_then(|link| link.split_once('#')).unwrap();

        let page = story.open(&format!("#{fragment}&step=5")).await;
        let all = "document.querySelector('.app').textContent";
        let words =
            page.until("the question is drawn", &format!("{all}.includes('S3 reads') && {all}")).await;
        let words = words.as_str().unwrap();
        assert!(words.contains("set r=1, w=1"), "{words}");
        assert!(
            !["nothing", "stale", "x = A", "Show the answer"].iter().any(|it| words.contains(it)),
            "{words}"
        );
    })
    .await;
}
