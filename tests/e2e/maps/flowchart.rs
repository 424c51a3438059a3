//! From a pasted Mermaid flowchart to its review.

use serde_json::json;

use crate::appearance::look::violations;
use crate::harness::tell;

const SHOP: &str = "flowchart LR\n Browser --> LB --> Checkout & Search\n Checkout --> Orders";

#[tokio::test]
async fn a_pasted_flowchart_is_corrected_reviewed_and_sized() {
    tell("flowchart-pasted", async |story| {
        let page = story.open("#scenario=raft/playground&step=60").await;
        let says = async |place: &str, words: &str| {
            page.until(words, &format!("all('{place}')[0]?.textContent.includes('{words}')")).await;
        };
        page.click("document.querySelector('.crumb')").await;
        page.click("button(/^Open a link or a file$/)").await;
        page.until("the form is shown", "!!document.querySelector('.paste textarea')").await;
        page.script(&format!("document.querySelector('.paste textarea').value = {};", json!(SHOP))).await;
        page.click("button(/^Open$/)").await;
        says(".map-import tbody tr", "is each one machine, several, or managed?").await;
        page.click("button(/^Confirm$/)").await;
        says(".map-import [role=status]", "Open questions: 2.").await;
        page.script("all('.map-choice select')[2].focus();").await;
        page.keys(&["d"]).await;
        says(".stage-svg", "Orders, database").await;
        assert_eq!(violations(&page).await, [""; 0]);

        page.click("named('dialog button', /^Review$/)").await;
        says(".review-answer", "The route Search fails with any one of: LB, Search.").await;
        page.click("field(/^Requests a second/)").await;
        page.keys(&["Control+a", "2", "0", "0", "0", "Enter"]).await;
        says(".review-size", "Checkout.instances 2, Search.instances 1").await;
        assert_eq!(violations(&page).await, [""; 0]);

        page.click("button(/^Orders crashes$/)").await;
        page.until("the stage has its rows", "all('.stage-foot')[0].offsetHeight === 32").await;
        says(".stage", "Unavailable: Checkout").await;
        page.click("button(/^Review$/)").await;
        says(".review-size", "Checkout.instances 2").await;
    })
    .await;
}
