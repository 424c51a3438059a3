//! The stage of a sequence that begins with logs.

use netsplit_scenarios::sequence;
use netsplit_sim::time::SimTime;

use super::stories::of_record;

#[test]
fn the_writes_that_lead_to_the_logs_are_shown_only_on_the_way_there() {
    let played = sequence::play("raft\nA: 1 1\nB:\nC:\nA is elected\nA writes X").expect("it is well-formed");
    let mut story = of_record(&played.record);
    let mut with_results = |time| {
        story.run.seek(time).expect("time passes");
        let clients = story.content().picture.clients.clone();
        Vec::from_iter(clients.into_iter().filter(|it| !it.operation.is_empty()).map(|it| it.name))
    };
    let logs = &played.lines[0];
    assert_eq!(with_results(SimTime(logs.period[1].0 - 1)), ["c1"]);
    assert_eq!(with_results(logs.at_rest()), [""; 0]);
    assert_eq!(with_results(played.lines[2].at_rest()), ["c2"]);
}
