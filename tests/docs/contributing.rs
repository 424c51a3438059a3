//! The walk-through in `CONTRIBUTING.md` quotes code and names a scenario that exist.

use netsplit_scenarios::gallery;

const PAGE: &str = include_str!("../../CONTRIBUTING.md");

#[test]
fn the_quoted_code_is_in_the_sources() {
    let sources = [
        include_str!("../../crates/netsplit-protocols/src/gossip.rs"),
        include_str!("../../crates/netsplit-protocols/src/gossip/tests.rs"),
    ];
    let quotes = Vec::from_iter(PAGE.split("```").filter_map(|block| block.strip_prefix("rust\n")));
    assert_eq!(quotes.len(), sources.len());
    for (quote, source) in quotes.into_iter().zip(sources) {
        assert!(source.contains(quote), "the source no longer has:\n{quote}");
    }
}

#[test]
fn the_linked_scenario_is_in_the_gallery() {
    let (_, rest) = PAGE.split_once("#scenario=").expect("the page links to a scenario");
    let (name, _) = rest.split_once('>').expect("the link ends");
    gallery::find(name).expect("it is in the gallery");
}
