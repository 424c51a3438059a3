//! The classics that draw what they mean: a blockchain, clocks with their uncertainty, two stores, and a ring.

use serde_json::json;

use crate::appearance::look::{SIZES, out_of_sight, violations};
use crate::harness::{Page, tell};

async fn play_until(page: &Page, what: &str, expression: &str) {
    page.play().await;
    page.until(what, expression).await;
    page.pause().await;
}

/// Whether the last lines under *Events* have this sentence.
fn has_event(pattern: &str) -> String {
    format!("all('.event-text').some((line) => {pattern}.test(line.textContent))")
}

#[tokio::test]
async fn a_wall_forks_the_blockchain_and_healing_it_undoes_a_payment() {
    tell("blockchain", async |story| {
        let page = story.open("#scenario=script/blockchain&t=2500000").await;
        page.until("there is one chain", "all('.block').length === 3 && all('.block-tip').length === 1")
            .await;
        page.click("named('[role=tab]', /^Events$/)").await;
        let (from, to) = page.stroke_round(&["n1"]).await;
        page.drag(from, to).await;
        page.let_go().await;
        page.until("a wall stands", "walls().length === 1").await;

        play_until(&page, "both sides have found blocks", "moment().time_ns > 5.3e9").await;
        let alone = "all('.block-tip').some((tip) => tidy(tip.textContent) === 'Alice')";
        page.until("Alice has a branch of her own", &format!("{alone} && !all('.block.abandoned').length"))
            .await;
        page.picture("blockchain-forked").await;

        page.drag_wall_away().await;
        play_until(
            &page,
            "her payment is undone",
            &has_event(r"/Alice switches chains: Alice→\w+ is undone/"),
        )
        .await;
        page.until(
            "its block is grey",
            "all('.block.abandoned').some((it) => /Alice→/.test(it.textContent))",
        )
        .await;
        page.picture("blockchain-healed").await;
    })
    .await;
}

#[tokio::test]
async fn without_commit_wait_a_later_transaction_gets_an_earlier_time() {
    tell("commit-wait", async |story| {
        let page = story.open("#scenario=script/truetime-no-wait&t=1759000").await;
        page.until("two clocks have their bands", "all('.figure-band').length === 2").await;
        let says = |pattern| format!("{pattern}.test(all('.stage-verdicts')[0].textContent)");
        assert_eq!(page.look(&says("/violated at/")).await, false);
        page.play().await;
        page.until("the order is wrong", &says("/gives a later transaction an earlier time/")).await;
        page.until("a read is stale", "all('.client-last').some((it) => /stale/.test(it.textContent))").await;
        page.click("all('.outcome[data-why]')[0]").await;
        page.until("the clients see it", "/Not linearizable/.test(all('.findings')[0]?.textContent)").await;
        page.picture("commit-wait").await;
    })
    .await;
}

#[tokio::test]
async fn a_reply_appears_before_its_question_in_the_eventual_store_and_not_in_the_causal_one() {
    tell("causal-store", async |story| {
        let page = story.open("#scenario=script/eventual-store&t=110000").await;
        page.choose_in_menu("/^Compare$/").await;
        page.click("named('dialog button', /^A causal store: the reply waits/)").await;
        page.until("two stages stand side by side", "all('.stage-svg').length === 2").await;
        let labels =
            |pane| format!("all('.pane.{pane} .server-label').map((label) => tidy(label.textContent))");
        let (eventual, causal) = (labels("first"), labels("second"));

        play_until(&page, "Carol has both posts", "moment().time_ns > 0.3e9").await;
        page.until("the first verdict names her", "/Carol shows/.test(all('.pane-verdicts')[0].textContent)")
            .await;
        assert_eq!(page.look(&eventual).await, json!(["Pizza? Yes!", "Pizza? Yes!", "Yes! Pizza?"]));
        assert_eq!(page.look(&causal).await, json!(vec!["Pizza? Yes!"; 3]));
        let is_bad =
            "all('.pane').map((pane) => Boolean(pane.querySelector('.pane-verdicts .correctness > [data-status=failed]'))).join()";
        page.until("only the eventual store is at fault", &format!("{is_bad} === 'true,false'")).await;
        page.picture("causal-store").await;
    })
    .await;
}

#[tokio::test]
async fn a_ring_and_a_figure_fit_three_sizes_and_are_accessible() {
    tell("display-look", async |story| {
        let page = story.fresh().await;
        let mut complaints = Vec::new();
        for (scenario, drawn) in [("chord&t=3000000", ".pointer"), ("blockchain-fork&t=12500000", ".block")] {
            for ((width, height), theme) in netsplit_seeds::combinations(SIZES, &["light", "dark"]) {
                page.resize(width, height).await;
                page.go(&format!("?theme={theme}#scenario=script/{scenario}")).await;
                page.until("it is drawn", &format!("all('{drawn}').length >= 3")).await;
                let found = out_of_sight(&page).await.into_iter().chain(violations(&page).await);
                complaints.extend(found.map(|complaint| format!("{scenario} at {width}: {complaint}")));
            }
        }
        assert!(complaints.is_empty(), "{complaints:#?}");
    })
    .await;
}
