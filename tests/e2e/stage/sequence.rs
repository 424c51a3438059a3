//! Writing a sequence with the mouse and the keyboard.

use crate::harness::{Page, Spot, tell};

pub(super) const EDITOR: &str = "document.querySelector('sequence-editor')";

pub(super) async fn until_text(page: &Page, text: &str) {
    page.until(text, &format!("{EDITOR}?.value?.replace(/ +$/gm, '') === {text:?}")).await;
}

#[tokio::test]
async fn a_dropped_wall_a_choice_of_voters_and_a_mistake_all_reach_the_shared_link() {
    tell("sequence", async |story| {
        let page = story.open("").await;
        for name in ["Sequence", "New", "Raft with 3 servers"] {
            page.click(&format!("button(/^{name}$/)")).await;
        }
        until_text(&page, "raft 3\n").await;
        page.until("the editor has the focus", &format!("document.activeElement === {EDITOR}")).await;
        let server = page.spot("grip('node:n3')").await;
        page.drag(page.spot("button(/^Wall$/)").await, Spot { x: server.x + 70.0, ..server }).await;
        page.let_go().await;
        until_text(&page, "raft 3\ncut S1, S2 | S3\n").await;

        page.click("grip('node:n1')").await;
        page.click("button(/^S1 is elected by…$/)").await;
        page.keys(&["ArrowRight", "Enter"]).await;
        page.click("button(/^Add the line$/)").await;
        let pointed = "raft 3\ncut S1, S2 | S3\nS1 is elected by S2\n";
        until_text(&page, pointed).await;
        page.until("S1 leads", "document.querySelector('.node.tone-lead')").await;
        page.until("the focus is back on S1", "hasFocus(all('.node-face')[0])").await;

        page.look(&format!("{EDITOR}.focus()")).await;
        page.keys(&["ArrowDown"]).await;
        page.type_text("S1 cr").await;
        let offered =
            format!("{EDITOR}.shadowRoot.querySelector('[role=option]')?.textContent === 'crashes'");
        page.until("the verb is offered", &offered).await;
        page.keys(&["Control+z"]).await;
        until_text(&page, pointed).await;
        page.type_text("S1 flies").await;

        let link = page.copy_link().await;
        let moment = page.moment().await;
        let other = story.fresh().await;
        other.follow(&link).await;
        until_text(&other, &format!("{pointed}S1 flies")).await;
        assert_eq!(other.moment().await, moment);
        other
            .until("the mistake is marked", &format!("{EDITOR}.shadowRoot.querySelector('.result.fails')"))
            .await;
        other.click("button(/^Take away the wall/)").await;
        until_text(&other, &format!("{pointed}heal\nS1 flies")).await;

        page.look(&format!("{EDITOR}.focus()")).await;
        page.keys(&["Control+z"]).await;
        until_text(&page, pointed).await;
        page.type_text("kill S2").await;
        page.click(&format!("{EDITOR}.shadowRoot.querySelector('.result button')")).await;
        let example = "all('.line-topics button').find((it) => /^heal/.test(it.textContent))";
        page.look(&format!("{example}.scrollIntoView()")).await;
        page.click(example).await;
        until_text(&page, &format!("{pointed}S2 crashes\nheal")).await;

        other.visit(&link.replace('#', "?embed=1#")).await;
        other.until("the figure has its verdict", "all('.outcome').length").await;
        other.alter("addEventListener('click', (event) => event.preventDefault());").await;
        other.click("all('.way-out')[0]").await;
        assert_eq!(other.look("all('.way-out')[0].href").await, link);
    })
    .await;
}

#[tokio::test]
async fn a_script_leads_to_its_sequence_and_a_system_to_its_code() {
    tell("sequence-script", async |story| {
        let page = story.open("#scenario=script/new-protocol").await;
        page.until("the button is there", "button(/^Write a sequence$/)").await;
        page.look("button(/^Write a sequence$/).scrollIntoView()").await;
        page.click("button(/^Write a sequence$/)").await;
        page.until(
            "the script is below the lines",
            &format!("/^script[^]*code:[^]*fn start/.test({EDITOR}?.value)"),
        )
        .await;
        page.until("it is drawn", "all('.diagram-arrow').length").await;

        page.script("location.hash = '#sequence=paxos-duel';").await;
        page.until("Paxos is shown", &format!("{EDITOR}?.value?.startsWith('paxos')")).await;
        page.click("button(/^Code$/)").await;
        page.until(
            "its code is shown",
            &format!("{EDITOR}.shadowRoot.querySelector('.cm-line.code.shown, .cm-line.code.prose')"),
        )
        .await;
    })
    .await;
}
