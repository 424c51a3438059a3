//! Exports follow the rules of the tools that read them.

mod common;
mod mermaid;
mod shiviz;
mod trace;

#[test]
fn every_export_of_a_run_with_a_wall_is_valid() {
    const NAME: &str = "raft/minority-leader";
    let (record, mut run) = common::run(NAME);
    let checked = crate::any_run::check(NAME, &record, &mut *run);
    assert!(checked.operations > 0 && checked.is_diagram_shortened);
}
