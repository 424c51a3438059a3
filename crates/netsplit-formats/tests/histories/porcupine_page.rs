//! A history's page is self-contained and matches the data exported for Porcupine.

use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge};
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::read;
use netsplit_formats::porcupine;

fn page(text: &str, title: &str) -> String {
    let imported = read(text).expect("it is a history");
    let verdict = judge(Consistency::Linearizable(Model::CasRegister), &imported.history, Budget::USUAL);
    let mut out = Vec::new();
    porcupine::write_page(&imported.told(Model::CasRegister), verdict.order(), title, "✓ <fine>", &mut out)
        .expect("memory takes a page");
    String::from_utf8(out).expect("a page is UTF-8")
}

fn bars(page: &str, class: &str) -> usize {
    page.matches(&format!("<g class=\"{class}\">")).count()
}

#[test]
fn every_operation_that_may_have_happened_is_a_bar() {
    let page = page(include_str!("../data/cas-register.edn"), "cas <register>");
    assert!(page.contains("<h1>cas &lt;register&gt;</h1>\n<p class=\"verdict\">✓ &lt;fine&gt;</p>"));
    let failed = include_str!("../data/cas-register.edn").matches(":type :fail").count();
    let open = bars(&page, "explained open") + bars(&page, " open");
    assert_eq!((bars(&page, "explained") + open, open), (90 - failed, 5));
    assert_eq!((bars(&page, "unexplained"), bars(&page, "band")), (0, 2));
    assert!(!page.contains("<script") && !page.contains("http"), "it needs nothing else");
}

#[test]
fn what_no_order_explains_stands_out() {
    let page = page(include_str!("../data/cas-register-stale.edn"), "stale");
    assert!(bars(&page, "unexplained") > 0);
}

#[test]
fn each_key_has_a_drawing_of_its_own() {
    let page = page(include_str!("../data/independent.edn"), "keys");
    assert_eq!(page.matches("<svg").count(), 3);
    assert!(page.contains("<h2>:x</h2>") && page.contains("<h2>7</h2>"));
}

#[test]
fn words_fit_into_their_bars() {
    let page = page(include_str!("../data/cas-register.edn"), "words");
    for bar in page.lines().filter(|line| line.contains("<g class=\"explained\">")) {
        let after = |text: &str| bar.split_once(text).expect("it is there").1.to_owned();
        let width: usize =
            after("width=\"").split('"').next().and_then(|it| it.parse().ok()).expect("a number");
        let words = after("<text").split_once('>').expect("a text").1.split('<').next().map(str::len);
        assert!(words.is_some_and(|words| words * 7 <= width), "{bar}");
    }
}
