//! A scripted protocol: edited with the keyboard, broken by a wall, and shared through its link.

use serde_json::Value;

use crate::harness::{Page, Spot, tell};
use crate::sharing::command_line::digest_in_the_terminal;

const EDITOR: &str = "document.querySelector('script-editor')";

/// Clicks to place the cursor before this text.
async fn click_before(page: &Page, words: &str) {
    let place = format!(
        "(() => {{
            const lines = {EDITOR}.shadowRoot?.querySelector('.cm-content');
            const letters = lines && document.createTreeWalker(lines, NodeFilter.SHOW_TEXT);
            while (letters?.nextNode()) {{
                const at = letters.currentNode.data.indexOf({words:?});
                if (at < 0) continue;
                const range = document.createRange();
                range.setStart(letters.currentNode, at);
                letters.currentNode.parentElement.scrollIntoView({{ block: 'center' }});
                const {{ x, y, height }} = range.getBoundingClientRect();
                return {{ x: Math.round(x), y: Math.round(y + height / 2) }};
            }}
            return null;
        }})()"
    );
    let spot = Spot::of(&page.at_rest(&place).await);
    page.click_at(spot).await;
    page.until("the text has the focus", &format!("hasFocus({EDITOR})")).await;
}

#[tokio::test]
async fn one_comparison_changed_by_keys_makes_two_leaders_behind_a_wall_and_the_link_carries_the_text() {
    tell("code", async |story| {
        let page = story.open("#scenario=script/bully-election@1&t=5600000").await;
        page.open_panel("code").await;
        let leads = |id: &str| {
            format!("people().some((one) => one.id === '{id}' && /leader/.test(one.label.split(',')[1]))")
        };
        page.until("the higher numbers lead", &format!("{} && {}", leads("n2"), leads("n4"))).await;

        // Each server now contacts the lower-numbered servers instead.
        click_before(&page, "> me").await;
        page.keys(&["Delete", "<"]).await;
        page.until("it runs", "all('.code-mistake').every((said) => !tidy(said.textContent))").await;
        page.until("the lower numbers lead", &format!("{} && {}", leads("n1"), leads("n3"))).await;

        // The explanation of the verdict leads to the moment of the violation.
        page.click("all('.outcome').find((verdict) => /[Tt]wo leaders” violated/.test(verdict.textContent))")
            .await;
        page.until("it is explained", "all('.explanation button').length").await;
        page.script("all('.explanation-step button').at(-1).scrollIntoView({ block: 'center' });").await;
        page.click("all('.explanation-step button').at(-1)").await;
        page.until("the moment is there", "moment().time_ns < 5600000000").await;
        let (there, link) = (page.moment().await, page.copy_link().await);
        page.click("button(/^Close the explanation$/)").await;
        page.until("the code is back", &format!("{EDITOR}?.value")).await;
        let text = page.look(&format!("{EDITOR}.value")).await;

        let elsewhere = story.fresh().await;
        elsewhere.follow(&link).await;
        elsewhere.until_step(there.step).await;
        assert_eq!(elsewhere.moment().await, there);
        elsewhere.until("the editor is there", &format!("{EDITOR}.shadowRoot")).await;
        assert_eq!(elsewhere.look(&format!("{EDITOR}.value")).await, text);
        assert_eq!(digest_in_the_terminal(&link), there.digest);
    })
    .await;
}

#[tokio::test]
async fn a_mistake_is_told_in_its_place_and_the_original_is_one_click_away() {
    tell("code-mistake", async |story| {
        let page = story.open("#scenario=script/new-protocol&t=500000").await;
        let before = page.moment().await;
        let wrong = format!("{EDITOR}.shadowRoot.querySelector('.wrong')");
        page.until("the editor is there", &format!("{EDITOR}.shadowRoot")).await;
        page.tab_to(EDITOR).await;
        page.keys(&["Control+Home"]).await;
        page.type_text("fn (").await;
        page.until(
            "it is told",
            "/^Line 1, column /.test(tidy(document.querySelector('.code-mistake').textContent))",
        )
        .await;
        page.until("its place is marked", &wrong).await;
        assert_eq!(page.moment().await, before, "the last text that works goes on");
        // Tab indents, so leaving the editor needs another key. The first Escape closes any open suggestions.
        page.keys(&["Escape", "Escape", "Tab"]).await;
        page.until("the focus has left", &format!("!hasFocus({EDITOR})")).await;
        page.click("button(/^Back to the original$/)").await;
        page.until("nothing is wrong", &format!("!{wrong}")).await;
        assert_eq!(page.moment().await, before);
        page.picture("code").await;
    })
    .await;
}

#[tokio::test]
async fn the_lines_that_an_event_ran_are_lit_and_a_line_leads_to_its_events() {
    tell("code-lines", async |story| {
        let page = story.open("#scenario=script/bully-election@1&t=3000000").await;
        page.open_panel("code").await;
        let lit = format!("all('.lit', {EDITOR}.shadowRoot).map((line) => line.textContent).join()");
        page.until("lines are lit", &format!("{EDITOR}.shadowRoot && {lit}")).await;

        click_before(&page, ".leader != from").await;
        page.until(
            "its events are counted",
            "/^\\d+ events ran line 48\\./.test(tidy(document.querySelector('.code-ran').textContent))",
        )
        .await;
        page.until("they are marked in time", "all('.track-ran line').length > 1").await;
        page.click("button(/^The previous event that ran this line$/)").await;
        page.until("the event is there", "moment().time_ns < 3000000000").await;
        page.until("and ran the line", &format!("{lit}.includes('if this.leader != from')")).await;

        // An edited script can be compared side by side with the original.
        click_before(&page, "BEATS = ").await;
        page.keys(&["End", "ArrowLeft"]).await;
        page.type_text("0").await;
        page.click("button(/^Compare with the original$/)").await;
        page.until("both run", "all('[data-grip=\"node:n1\"][aria-label]').length === 2").await;
        assert_eq!(page.look(&format!("{EDITOR}.value.includes('BEATS = 600;')")).await, Value::Bool(true));
    })
    .await;
}

#[tokio::test]
async fn typed_code_outlives_another_tab_a_reload_and_another_scenario() {
    tell("code-kept", async |story| {
        let page = story.open("#scenario=script/new-protocol&t=500000").await;
        let ends_with = |end: &str| format!("{EDITOR}?.value?.endsWith({end:?})");
        page.until("the editor is there", &format!("{EDITOR}.shadowRoot")).await;
        page.tab_to(EDITOR).await;
        page.keys(&["Control+End", "{", "Enter", "1", "+", ";", "Enter", "}", "-"]).await;
        let unfinished = ends_with("\n{\n    1+;\n}-");
        page.until("there is one closing brace", &unfinished).await;

        for tab in ["settings", "code", "code"] {
            page.click(&format!("document.getElementById('tab-{tab}')")).await;
        }
        page.tab_to(EDITOR).await;
        page.keys(&["Control+z"]).await;
        page.until("the edit is undone", &format!("!{unfinished}")).await;
        page.keys(&["Control+y"]).await;
        page.until("and redone", &unfinished).await;

        page.script("location.hash = '#scenario=raft/playground&t=0';").await;
        page.until("the other scenario is open", &format!("!{EDITOR}")).await;
        page.click("crumb()").await;
        page.click("document.querySelector('.own-protocol .card')").await;
        page.until("the address has the draft", "location.hash.includes('&draft=')").await;
        page.client().refresh().await.expect("the page reloads");
        page.until("the draft is back", &unfinished).await;
    })
    .await;
}
