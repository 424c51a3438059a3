//! Setting up regions, clients, load and system models with the pointer, and answering an engineer's question.

use crate::harness::{Page, tell};

const ANSWER: &str = "document.querySelector('.answers-sentence')?.textContent";

async fn fill(page: &Page, label: &str, text: &str) {
    page.click(&format!("field(/^{label}/)")).await;
    page.keys(&["Control+a"]).await;
    page.type_text(text).await;
    page.keys(&["Tab"]).await;
}

fn in_the_terminal(words: &[&str]) -> String {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    netsplit_cli::run([&["netsplit", "ask"], words].concat(), &mut out, &mut err);
    assert_eq!(String::from_utf8_lossy(&err), "");
    String::from_utf8_lossy(&out).lines().next().unwrap_or_default().to_owned()
}

#[tokio::test]
async fn three_clicks_answer_what_a_cut_off_region_does_to_writes_and_link_and_terminal_agree() {
    tell("region-question", async |story| {
        let page = story.open("").await;
        page.open_regions_and_load().await;
        page.click("button(/^Three regions, 80 ms apart$/)").await;
        page.click("button(/^Cut off Frankfurt$/)").await;
        let flags = "--nodes 5 --regions 3 --apart 80ms --rate 90 --until 30s --cut Frankfurt";
        let by_flags = in_the_terminal(&Vec::from_iter(flags.split(' ')));
        assert!(by_flags.starts_with("Writes while Frankfurt was cut off: "), "{by_flags}");
        page.until(
            "the page says the same",
            &format!("moment().time_ns >= 30e9 && {ANSWER} === {by_flags:?}"),
        )
        .await;

        page.click("named('.answers th button', /^Virginia$/)").await;
        page.until("it is about one region", &format!("/^Writes from Virginia while/.test({ANSWER})")).await;
        page.allow_the_clipboard().await;
        page.click("button(/^Copy with link/)").await;
        page.until("it is copied", "/link were copied/.test(document.body.textContent)").await;
        let copied = page.script_later("navigator.clipboard.readText().then(arguments[0]);").await;
        let lines = Vec::from_iter(copied.as_str().unwrap_or_default().lines());
        let [sentence, _outage, link] = lines[..] else { panic!("three lines: {lines:?}") };
        assert_eq!(in_the_terminal(&[link]), sentence);
        let other = story.fresh().await;
        other.follow(link).await;
        other.until("the link shows the answer", &format!("{ANSWER} === {sentence:?}")).await;
    })
    .await;
}

#[tokio::test]
async fn a_hundred_seeds_give_the_same_answer_as_in_the_terminal() {
    tell("answer-over-seeds", async |story| {
        let link = "#scenario=raft/leader-far-away@1&t=7000000&ask=writes.during";
        let page = story.open(link).await;
        page.until("it has arrived", "moment().time_ns >= 7e9").await;
        page.click("button(/^Over 100 seeds$/)").await;
        let expected = in_the_terminal(&[link, "--seeds", "0..100"]);
        assert!(expected.contains(", over 100 seeds: "), "{expected}");
        page.until("the page says the same", &format!("{ANSWER} === {expected:?}")).await;
        page.click("button(/^This run only$/)").await;
        page.until("it is about one run again", &format!("!/seeds/.test({ANSWER})")).await;
    })
    .await;
}

#[tokio::test]
async fn a_server_is_dragged_into_a_region_and_one_click_cuts_that_off() {
    tell("regions-on-the-stage", async |story| {
        let page = story.open("#scenario=raft/three-regions&t=2000000").await;
        let (from, to) = (page.spot("grip('node:n5')").await, page.spot("grip('node:n4')").await);
        page.drag(from, to).await;
        page.let_go().await;
        page.click("button(/^Virginia isolate/)").await;
        page.until("a wall stands round it", "named('[data-grip^=\"wall:\"]', /n3, n4, n5, c2/)").await;
        page.click("button(/^Virginia reconnect/)").await;
        page.until("it is gone", "walls().length === 0").await;
    })
    .await;
}

#[tokio::test]
async fn forms_change_clients_servers_and_links_and_say_what_they_cannot_take() {
    tell("system-forms", async |story| {
        let page = story.open("#scenario=raft/playground&t=3000000&ask=reads.c3").await;
        page.open_regions_and_load().await;
        page.click("named('dialog button', /^Clients$/)").await;
        page.click("button(/^Add a client$/)").await;
        fill(&page, "Reads, %", "140").await;
        page.until("it is refused", "/from 0 to 100, not “140”/.test(dialog(/^Regions/).textContent)").await;
        fill(&page, "Reads, %", "100").await;
        fill(&page, "Total requests", "3").await;
        page.until("the answer follows", &format!("/^Reads from c3: .*3 of 3 answered/.test({ANSWER})"))
            .await;

        page.click("named('dialog button', /^Servers$/)").await;
        page.click("field(/^Work takes time/)").await;
        page.until("each server shows its queue", "all('.stage-svg .queue').length === 5").await;

        page.click("named('dialog button', /^Links$/)").await;
        fill(&page, "Loss, %", "30").await;
        page.click("button(/^Apply$/)").await;
        page.until(
            "all links lose",
            "all('.link').filter((link) => /30/.test(nameOf(link))).length >= 10 && /30/.test(all('.link-note')[0]?.textContent)",
        )
        .await;
    })
    .await;
}

#[tokio::test]
async fn a_rate_and_a_repeating_fault_on_the_leader_are_set_by_pointer_and_the_link_replays_them() {
    tell("load-and-fault-rule", async |story| {
        let page = story.open("#scenario=raft/playground&t=4000000").await;
        page.open_regions_and_load().await;
        page.click("named('dialog button', /^Clients$/)").await;
        fill(&page, "Requests a second, in total", "40").await;
        page.until("the run is shorter", "field(/^Run duration/).value === '30'").await;
        page.keys(&["Escape"]).await;
        page.until("the stage shows users", "named('[data-grip]', /^c1, users, 20.s, /)").await;

        page.click("named('[role=tab]', /^Faults$/)").await;
        fill(&page, "at, s", "1").await;
        fill(&page, "every, s", "2").await;
        page.click("button(/^Add the rule$/)").await;
        let refused = "/must be shorter/.test(document.querySelector('.rule-refusal').textContent)";
        page.until(
            "it is refused, and the input stays",
            &format!("{refused} && field(/^every, s/).value === '2'"),
        )
        .await;
        fill(&page, "for, s", "0.5").await;
        page.click("button(/^Add the rule$/)").await;
        let rule = "button(/^Crash the leader at 1 s for 0.5 s, every 2 s$/)";
        page.until("the rule is listed", rule).await;
        page.until(
            "it has struck twice",
            "all('.fault-rules .line').length === 4 && moment().time_ns >= 4e9",
        )
        .await;

        let (link, moment) = (page.copy_link().await, page.moment().await);
        let other = story.fresh().await;
        other.follow(&link).await;
        assert_eq!(other.until_step(moment.step).await.digest, moment.digest);

        page.click(rule).await;
        page.click("button(/^Remove the rule$/)").await;
        page.until("it is gone", "all('.fault-rules details, .fault-rules .line').length === 0").await;
    })
    .await;
}

#[tokio::test]
async fn three_clicks_let_the_leaders_region_die() {
    tell("leader-region-dies", async |story| {
        let page = story.open("").await;
        page.open_regions_and_load().await;
        page.click("button(/^Three regions, 80 ms apart$/)").await;
        page.click("button(/^The leader.s region dies$/)").await;
        page.until("there is an answer", &format!("moment().time_ns >= 30e9 && {ANSWER}")).await;
        page.click("named('[role=tab]', /^Faults$/)").await;
        page.until("the rule is listed", "button(/^Crash the leader.s region at 10 s for 10 s$/)").await;
    })
    .await;
}

#[tokio::test]
async fn a_model_chosen_by_keys_says_what_is_promised() {
    tell("system-model", async |story| {
        let page = story.open("#scenario=raft/playground&step=100").await;
        page.click("named('[role=tab]', /^Settings$/)").await;
        page.click("document.querySelector('.system-model summary')").await;
        page.keys(&["Tab", "End"]).await;
        page.until(
            "progress is not promised",
            "/partially synchronous/.test(all('.promises [data-holds=false]')[0]?.textContent)",
        )
        .await;
    })
    .await;
}
