//! A teacher's short lesson, and what a student does in it.

use netsplit_scenarios::lesson::own::MARKDOWN;

use crate::harness::Page;

pub(super) const ANSWER: &str = "document.querySelector('.question-block textarea')";

/// The manual's example, with a second goal and a question.
pub(super) fn lesson() -> String {
    let more = r#"
```goal
name = "two-faults"
say = "[Crash n5](do:crash:n5) too."
expect = { none = [{ faults = { at_most = 1 } }] }
solution = ["1s crash:n1", "1s crash:n5"]
```

```question
ask = "Why?"
```
"#;
    [include_str!("../../../tests/lessons/same-for-all.md"), more].concat()
}

pub(super) fn link() -> String {
    MARKDOWN.get().expect("it is built in").lesson(&lesson()).expect("it parses").fragment().to_string()
}

/// Clicks something that may be below the visible part of the panel.
pub(super) async fn press(page: &Page, element: &str) {
    page.until(element, element).await;
    page.look(&format!("{element}.scrollIntoView({{ block: 'center' }})")).await;
    page.click(element).await;
}

/// Predicts, and goes on to the goals. “Two” is right.
pub(super) async fn predict(page: &Page, choice: &str) {
    press(page, &format!("all('.choice label').find((it) => it.textContent === '{choice}')")).await;
    press(page, "button(/^Run it$/)").await;
    press(page, "button(/^Skip to the answer$/)").await;
    page.until("the answer is shown", "all('.choice.right').length").await;
    page.click("button(/^Next$/)").await;
}

pub(super) async fn meet_first_goal(page: &Page) {
    press(page, "all('.goal summary')[0]").await;
    press(page, "button(/^Crash the leader$/)").await;
    press(page, "button(/^Continue$/)").await;
    page.until("it is met", "all('.goal.met').length").await;
    page.pause().await;
}

pub(super) async fn answer(page: &Page, text: &str) {
    press(page, ANSWER).await;
    page.type_text(text).await;
}

pub(super) async fn until_warned(page: &Page, words: &str) {
    page.until(words, &format!("all('.work-warning')[0]?.textContent.includes({words:?})")).await;
}
