//! Properties that no flaw of this model can violate. The tests trigger them by giving the checker a false
//! previous state.

use std::rc::Rc;

use netsplit_sim::history::{Operation, Value};
use netsplit_sim::property::Properties;

use super::RegisterProperties;
use crate::register::about::ABOUT;
use crate::register::state::{State, Tagged};
use crate::register::tests::lab::{C1, Lab, n, plan};
use crate::register::types::Tag;

/// The violations found on n1 if the first key previously had a tag with this number.
fn found_after(lab: &Lab, number: u64) -> Vec<&'static str> {
    let world = lab.run.world();
    let mut watch = RegisterProperties::new(world.config(), world.topology());
    let before = State::Tagged(Tagged { tag: Tag { number, writer: None }, value: Value::Number(9) });
    Rc::make_mut(&mut watch.replicas[0].store).insert(0, before);
    let mut found = Vec::new();
    watch.after_step(world, Some(n(1)), &mut found);
    found.iter().map(|violation| ABOUT.properties[usize::from(violation.property)].name).collect()
}

#[test]
fn a_replica_that_goes_back_is_caught() {
    let mut lab = plan("cp", 3).start();
    lab.done(C1, n(1), Operation::write(0, 4));
    assert_eq!(found_after(&lab, 2), ["replicas-only-grow"]);
    assert!(found_after(&lab, 1).is_empty());
}
