//! An embedded page shows the run that its article names, or else only why it cannot.

use serde_json::json;

use crate::harness::{Host, address, dist, tell};

const TWO: &str = r#"{"protocol": "raft", "nodes": 2, "title": "Two"}"#;

#[tokio::test]
async fn a_lab_opens_a_file_of_its_article_and_never_shows_another_run() {
    tell("embedded-files", async |story| {
        // The browser logs the missing file.
        story.fails_on_purpose();
        let netsplit = address();
        let article = format!(
            "<!doctype html><script src=embed.js></script><netsplit-lab src=two.json></netsplit-lab>\
             <netsplit-lab s=z1.cut lock=all></netsplit-lab><netsplit-lab src=missing.json></netsplit-lab>\
             <netsplit-lab page={netsplit} src={netsplit}build.json></netsplit-lab>"
        );
        let site =
            Host::new().with_folder(&dist()).with_page("/two.json", TWO).with_page("/article.html", article);
        let page = story.cold().await;
        page.visit(&format!("{}article.html", site.open("localhost"))).await;
        let title = async |lab: usize| {
            let asked = format!("all('netsplit-lab')[{lab}].getState()");
            page.script_later(&format!(
                "{asked}.then(({{ state }}) => state.title, () => null).then(arguments[0]);"
            ))
            .await
        };
        assert_eq!(title(0).await, "Two");
        // The last file is on the site of the page, which the article could not read by itself.
        for (lab, words) in [(1, "link is truncated"), (2, "could not be fetched"), (3, "Fetch this file")] {
            assert_eq!(title(lab).await, json!(null));
            page.enter(&format!("all('netsplit-lab')[{lab}].frame")).await;
            page.until("it says why", &format!("document.body.innerText.includes('{words}')")).await;
            assert_eq!(page.look("all('.stage, .app button').length").await, 0, "{words}");
            page.leave().await;
        }
    })
    .await;
}
