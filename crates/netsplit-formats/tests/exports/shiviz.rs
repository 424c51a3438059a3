//! What a ShiViz log says about clocks and messages.

use netsplit_sim::event::{Arrival, EventKind};

use super::common::run;
use crate::any_run::shiviz::{log_of, refused};

#[test]
fn a_log_that_shiviz_refuses_is_noticed() {
    let (_, run) = run("raft/first-election");
    let mut log = log_of(&*run);
    log.remove(3);
    assert!(refused(&log).is_some());
}

/// A receive increments the receiver's clock and merges the sender's.
#[test]
fn a_receive_knows_what_its_sender_knew() {
    let (_, run) = run("raft/minority-leader");
    let log = log_of(&*run);
    let mut receives = 0;
    for event in run.past() {
        let EventKind::Deliver { message, arrival: Arrival::Handled, .. } = event.kind else { continue };
        let Some(cause) = event.cause.filter(|cause| cause.0 > 0) else { continue };
        let (sender, receiver) = (&log[cause.0 as usize - 1], &log[event.step.0 as usize - 1]);
        assert_eq!(receiver.host, message.link.to.to_string());
        assert_eq!(sender.host, message.link.from.to_string());
        for (host, count) in &sender.clock {
            assert!(receiver.clock.get(host) >= Some(count), "{} after {}", receiver.text, sender.text);
        }
        receives += 1;
    }
    assert!(receives > 50);
}

#[test]
fn a_message_says_how_long_it_was_under_way() {
    let (_, run) = run("raft/first-election");
    let log = log_of(&*run);
    assert!(
        log.iter().any(|event| event.text.contains("[RequestVote") && event.text.ends_with("ms under way]"))
    );
}
