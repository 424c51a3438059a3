//! Sections are shown with the paper that they are in.

use netsplit_scenarios::gallery::gallery;
use netsplit_sim::describe::Paper;

use super::stories::{beginning, of_gallery};

#[test]
fn a_section_is_cited_with_the_name_of_its_paper() {
    let papers = beginning().run.papers();
    let cited = ["§5.3", "dissertation §9.6", ""].map(|section| Paper::cite(papers, section).0);
    assert_eq!(cited, ["Raft paper, §5.3", "Raft dissertation, §9.6", ""]);
}

#[test]
fn every_section_of_a_rule_has_a_paper() {
    for item in gallery() {
        let run = of_gallery(item.path).run;
        for rule in run.about().rules.iter().filter(|rule| rule.section.contains('§')) {
            assert!(Paper::cite(run.papers(), rule.section).1.is_some(), "{}: {}", item.path, rule.section);
        }
    }
}
