//! What the share dialog hands out of an exam question.

use netsplit_scenarios::sequence::link;

use crate::harness::files::saved_by;
use crate::harness::tell;

#[tokio::test]
async fn the_file_of_a_question_has_its_answers_only_on_request_and_under_another_name() {
    tell("question-file", async |story| {
        let text = "raft 3\nshow question\nwho can be elected? # Secret.\nexpect S1 does not lead";
        let page = story.open(&link::fragment(text, None)).await;
        page.click("button(/^Share$/)").await;
        page.click("document.getElementById('share-tab-file')").await;
        let copy = saved_by(&page, "button(/^Download as a file$/)").await;
        let has_answers = copy.text.contains("Secret") || copy.text.contains("expect");
        assert!(copy.text.contains("show question only") && !has_answers, "{}", copy.text);
        page.click("field(/^With the answers$/)").await;
        let own = saved_by(&page, "button(/^Download as a file$/)").await;
        assert_eq!((own.text.trim_end(), own.name.ends_with("-with-answers.netsplit")), (text, true));
    })
    .await;
}
