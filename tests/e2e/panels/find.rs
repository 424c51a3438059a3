//! The search finds a bug in pasted code, and confirms its fix.

use serde_json::json;

use crate::harness::{Page, tell};
use crate::sharing::command_line::digest_in_the_terminal;

const ELECTION: &str = include_str!("forgetful_election.rhai");
const EDITOR: &str = "document.querySelector('script-editor')";
const LAST_LINE: &str = "all('.story li button').at(-1)";

/// Replaces all the code in the editor.
async fn paste(page: &Page, text: &str) {
    page.until("the editor is there", &format!("{EDITOR}?.shadowRoot?.querySelector('.cm-content')")).await;
    page.script(&format!("{EDITOR}.focus();")).await;
    page.keys(&["Control+a"]).await;
    page.script(&format!(
        "const clipboardData = new DataTransfer();
         clipboardData.setData('text/plain', {text});
         {EDITOR}.shadowRoot.querySelector('.cm-content')
           .dispatchEvent(new ClipboardEvent('paste', {{ clipboardData, bubbles: true, cancelable: true }}));",
        text = json!(text)
    ))
    .await;
}

#[tokio::test]
async fn a_pasted_election_fails_by_itself_is_shared_and_holds_once_it_is_fixed() {
    tell("find-in-code", async |story| {
        let page = story.open("#scenario=script/new-protocol&t=500000").await;
        page.until("nothing is searched before an edit", "button(/^Test it with faults$/)").await;
        paste(&page, ELECTION).await;
        page.click("button(/^The search found a failing run: show me$/)").await;
        page.until("the story ends in the failure", "/is violated/.test(all('.story h3')[0]?.textContent)")
            .await;
        page.until(
            "so does the run",
            "document.querySelector('.stage-verdicts .correctness > [data-status=failed]')",
        )
        .await;
        let failure = page.moment().await;
        page.picture("find-in-code").await;

        page.click("document.querySelector('.story button')").await;
        page.until("the first fault is shown", &format!("moment().step < {}", failure.step)).await;
        page.script(&format!("{LAST_LINE}.scrollIntoView({{ block: 'nearest' }});")).await;
        page.click(LAST_LINE).await;
        page.until_step(failure.step).await;
        let link = page.copy_link().await;

        paste(&page, &ELECTION.replace(r#"["term"]"#, r#"["term", "voted"]"#)).await;
        let verdict = "document.querySelector('.code-verdict').textContent";
        page.until("it holds", &format!("/^Held in [\\d,]+ runs with faults/.test({verdict})")).await;
        let unrun = format!("all('.unrun', {EDITOR}.shadowRoot)");
        page.until(
            "dead code is marked",
            &format!("{unrun}.some((line) => /confused/.test(line.textContent))"),
        )
        .await;
        // The search would compete with the next page for the cores.
        page.go("#scenario=raft/playground&step=0").await;

        let elsewhere = story.fresh().await;
        elsewhere.follow(&link).await;
        assert_eq!(elsewhere.until_step(failure.step).await.digest, failure.digest);
        assert_eq!(digest_in_the_terminal(&link), failure.digest);
    })
    .await;
}

#[tokio::test]
async fn a_green_verdict_leads_to_a_search_that_can_be_cancelled_and_finds_another_goal() {
    tell("find-a-run", async |story| {
        let page = story.open("#scenario=raft/playground&step=60").await;
        page.choose_in_menu("/^Find a run$/").await;
        page.click("button(/^Search$/)").await;
        let progress = "document.querySelector('.find-progress')?.textContent";
        page.until("runs are counted", &format!("/^[1-9].* a second$/.test({progress})")).await;
        page.click("button(/^Cancel$/)").await;
        page.until_it_is_told("/^Nothing found in/").await;

        page.script("field(/^Find a run where/).focus();").await;
        page.type_text("two").await;
        page.click("button(/^Search$/)").await;
        page.until("two servers lead", &format!("/both lead/.test({LAST_LINE}?.textContent)")).await;
        page.picture("find-a-run").await;
        let first = page.moment().await.digest;
        page.click("button(/^Show me another$/)").await;
        page.until("another run is shown", &format!("moment().digest !== '{first}' && {LAST_LINE}")).await;
    })
    .await;
}

#[tokio::test]
async fn a_paxos_that_forgets_its_promise_fails_and_holds_in_every_schedule_once_it_is_fixed() {
    tell("find-exhaustive", async |story| {
        let paxos = include_str!("../../search/students/paxos.rhai");
        let shows = |pattern| format!("{pattern}.test(document.body.textContent)");
        let page = story.open("#scenario=script/new-protocol&t=500000").await;
        paste(&page, &paxos.replace(r#""promised", "#, "")).await;
        page.click("button(/^The search found a failing run: show me$/)").await;
        page.until("the story gives the cause", &shows("/no longer has [^.]*promised = /")).await;

        paste(&page, paxos).await;
        page.until("the fix runs", &shows(r"/Held in [\d,]+ runs/")).await;
        page.choose_in_menu("/^Find a run$/").await;
        page.click("field(/^Try every schedule/)").await;
        page.click("button(/^Search$/)").await;
        // On a busy machine, the whole search takes longer than one wait.
        let states = r"Number(document.body.textContent.match(/([\d,]+) states/)?.[1].replaceAll(',', ''))";
        page.until("it makes progress", &format!("{states} > 100000")).await;
        // The rest takes half a minute. Native tests take smaller searches to their end.
        if !netsplit_seeds::is_full() {
            return;
        }
        for passed in (300_000..4_900_000).step_by(300_000) {
            page.until("it makes progress", &format!("{states} > {passed}")).await;
        }
        page.until(
            "it holds",
            &shows("/No violation of safety in any schedule .*1 restart, 2 timer firings/"),
        )
        .await;
        page.picture("find-exhaustive").await;
    })
    .await;
}
