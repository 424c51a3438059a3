//! A script with an error travels in the link, beside the run of the last working script.

use netsplit_scenarios::link::fragment::parse_fragment;
use netsplit_web::state::model::{Address, Model, cold_start};
use netsplit_web::state::msg::{Msg, Origin};
use netsplit_web::state::options::Options;

const STARTER: &str = "#scenario=script/new-protocol&t=500000";
const UNFINISHED: &str = "// Größe & 100 %\nfn start() {";

fn page(fragment: &str) -> Model {
    cold_start(fragment, Options::default(), false)
}

fn draft(model: &Model) -> Option<&str> {
    model.ui().draft.as_ref().map(|draft| draft.text.as_str())
}

fn with_draft(fragment: &str, text: &str) -> String {
    let mut fragment = parse_fragment(fragment).expect("it is a fragment");
    fragment.attach_draft(text);
    fragment.to_string()
}

#[test]
fn a_draft_survives_a_reload_and_is_shared() {
    for opened in [STARTER, "#lesson=agreement"] {
        let mut model = page(opened);
        let effects = model.update(Msg::Code(UNFINISHED.to_owned()));
        assert_eq!((effects.link, effects.address), (true, Address::Replace));
        for link in [model.fragment(&model.sides().position()), model.shared()] {
            let reopened = page(&link);
            assert_eq!(draft(&reopened), Some(UNFINISHED));
            assert_eq!(reopened.ui().draft, model.ui().draft, "the error is the same");
            assert_eq!(reopened.session().run().digest(), model.session().run().digest());
            assert!(reopened.ui().notices.is_empty(), "{:?}", reopened.ui().notices);
        }
    }
}

#[test]
fn a_draft_leaves_the_link_once_it_is_fixed() {
    let mut model = page(&with_draft(STARTER, UNFINISHED));
    model.update(Msg::Code([UNFINISHED, "}"].concat()));
    assert_eq!(draft(&page(&model.shared())), None);
}

#[test]
fn a_draft_without_an_error_does_not_change_the_run_of_its_link() {
    let model = page(&with_draft(STARTER, "fn start() {}"));
    assert_eq!(draft(&model), Some("fn start() {}"));
    assert_eq!(model.session().record(), page(STARTER).session().record());
}

#[test]
fn a_truncated_draft_is_reported_and_the_run_opens() {
    let link = with_draft(STARTER, UNFINISHED);
    let model = page(&link[..link.len() - 12]);
    assert_eq!((draft(&model), model.session().record()), (None, page(STARTER).session().record()));
    assert!(model.ui().notices.iter().any(|notice| notice.text.contains("without its draft")));
}

#[test]
fn the_draft_of_a_refused_link_is_not_shown() {
    let mut model = page(STARTER);
    model.update(Msg::Open(with_draft("#scenario=script/no-such-thing", UNFINISHED), Origin::Inside));
    assert_eq!(draft(&model), None);
}

#[test]
fn a_draft_that_would_make_the_link_too_long_is_left_out() {
    let incompressible: Vec<String> =
        (0..40_000_u32).map(|n| n.wrapping_mul(2_654_435_761).to_string()).collect();
    assert_eq!(with_draft(STARTER, &incompressible.concat()), STARTER);
}
