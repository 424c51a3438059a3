//! `netsplit ask` and `netsplit queues`.

use crate::shell::netsplit;

pub(crate) fn ask(words: &str) -> crate::shell::Called {
    netsplit(&words.split(' ').collect::<Vec<_>>())
}

/// The `asked` and `unanswered` counts in the row for these clients and this phase.
fn counts(out: &str, clients: &str, when: &str) -> (u64, u64) {
    let row = out.lines().find(|line| line.starts_with(clients) && line.contains(when)).expect(out);
    // Two spaces separate the columns.
    let cells: Vec<&str> = row.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect();
    (cells[4].parse().expect(row), cells[5].parse().expect(row))
}

#[test]
fn a_region_that_is_cut_off_gets_no_answers_and_the_others_do() {
    let one = ask("ask --nodes 5 --regions 3 --apart 80ms --cut frankfurt");
    assert!(one.code == 0 && one.out.starts_with("Writes while Frankfurt was cut off: "), "{one:?}");
    assert!(one.out.contains(" %), all of them from Frankfurt; the answered ones had p50 "), "{}", one.out);
    let (asked, unanswered) = counts(&one.out, "Frankfurt", "during");
    assert!(asked > 5 && unanswered + 1 >= asked, "{}", one.out);
    assert_eq!(counts(&one.out, "Virginia", "during").1, 0);
    assert_eq!(ask("ask --preset even --cut Frankfurt").out, one.out);
}

#[test]
fn the_requests_of_many_seeds_add_up() {
    let of =
        |seeds| counts(&ask(&format!("ask --preset aws --cut Ireland --seeds {seeds}")).out, "All", "during");
    let (first, rest) = (of("0..1"), of("1..4"));
    assert_eq!(of("0..4"), (first.0 + rest.0, first.1 + rest.1));
    assert!(first.1 > 0);
}

#[test]
fn what_cannot_be_asked_is_refused_with_what_can() {
    for (words, remedy) in [
        ("ask --cut Frankfurt", "add --regions 3"),
        ("ask --regions 2 --cut Oregon", "the regions are Frankfurt, Virginia"),
        ("ask raft/leader-crash --fault 9", "this run has"),
        ("ask #scenario=raft/leader-crash&ask=wrotes", "ask=writes"),
        ("ask --preset aws --apart 500ms", "use --regions 3 instead"),
        ("ask --apart 500ms", "add --regions 3"),
        ("ask --regions 1 --apart 500ms", "at least two"),
        ("ask --regions 3 --cut Frankfurt --until 5s", "raise --until"),
        ("ask --pause leader --for 1s --every 9s --until 15s", "repeats at 19.000 s"),
        ("ask --pause leader --every 5s", "shorter --for"),
        ("ask --at 5s", "need a fault"),
        ("ask --crash leader-region", "add --regions 3"),
        ("ask --crash n9", "n9"),
        ("ask --crash n1 --pause n2", "cannot be used with"),
        ("ask --workers 2", "add --service-time"),
        ("ask --rate 0", "nothing to measure"),
        ("ask --until 1s --when after", "needs a fault"),
        ("ask --crash n1 --for ever --when after", "has not ended"),
        ("ask --require p99<50", "a time such as 50ms"),
        ("ask --csv --link", "cannot be used with"),
        ("queues --utilisation 1", "from 0.01 to 0.99"),
    ] {
        let refused = ask(words);
        assert!(refused.code == 2 && refused.err.contains(remedy), "{refused:?}");
    }
}

#[test]
fn formula_and_measurement_of_a_queue_stand_side_by_side() {
    let out = ask("queues --workers 2 --utilisation 0.8 --requests 10000").out;
    let row: Vec<&str> = out.lines().nth(1).expect("a row").split_whitespace().collect();
    assert_eq!(row[..3], ["M/M/2", "0.8", "0.711"]);
    assert!((row[3].parse::<f64>().expect("a number") - 0.711).abs() < 0.03, "{out}");
}
