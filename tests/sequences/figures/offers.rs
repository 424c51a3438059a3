//! The lines that begin with `offer`: their mistakes, their completions, and the texts in which that word is a name.

use expect_test::expect;
use netsplit_scenarios::sequence::completions;
use netsplit_view::figure::Figure;

use super::{AP, controls, draft};
use crate::sequences::{holds, play};

#[test]
fn a_wrong_offer_is_an_error_on_its_line_with_the_remedy() {
    let lines = [
        "offer",
        "offer Alice wirtes at S1",
        "offer Alice writes at S9",
        "offer Alice write at S1",
        "offer Alice writes",
        "offer S1 writes",
        "offer S1 reads",
        "offer S1 crashs",
        "offer S1, S2 crash",
        "offer S1 stands",
        "offer cut S1 | S2",
        "offer heal",
        "offer wait 1s",
        "offer walls",
        "offer wall S1",
        "offer expect S1 has A",
        "offer set r=1",
        "offer set r=1|9",
        "offer set rr=1|2",
        "offer Bob \"Look\" at S2",
        "offer Bob reads at S2 \"A label that is far too long\"",
        "Bob reads at S1",
        "\"A caption\"",
    ];
    let problem = |line| {
        let draft = draft(&format!("quorums 3; Alice writes A at S1; offer Bob reads at S3; {line}"));
        let mistake = draft.mistake().unwrap_or_else(|| panic!("{line} is taken"));
        assert_eq!(mistake.line, 4, "{line}");
        format!("{line}\n    {}\n", mistake.problem)
    };
    expect![[r#"
        offer
            expected something to offer, such as `wall`, `set r=1|2` or `Bob reads at S1`, but the line ends
        offer Alice wirtes at S1
            expected a word that can follow here, but found “wirtes”. Write one of: writes, reads, deletes, gives up, clock is
        offer Alice writes at S9
            there is no server “S9”; the first line names S1, S2, S3
        offer Alice write at S1
            expected a word that can follow here, but found “write”. Did you mean `offer Alice writes at S1`?
        offer Alice writes
            name a client and its server, as in `offer Alice writes at S1` or `offer Bob reads at S1`
        offer S1 writes
            name a client and its server, as in `offer Alice writes at S1` or `offer Bob reads at S1`
        offer S1 reads
            name a client and its server, as in `offer Alice writes at S1` or `offer Bob reads at S1`
        offer S1 crashs
            expected a word that can follow here, but found “crashs”. Did you mean `offer S1 crashes`?
        offer S1, S2 crash
            a button belongs to one server; write an offer for each
        offer S1 stands
            `quorums` has no leader and no log, and so no use for “stands for election”; any server can write and read
        offer cut S1 | S2
            write `offer wall`, which lets the reader cut and heal the network
        offer heal
            write `offer wall`, which lets the reader cut and heal the network
        offer wait 1s
            time passes by itself after each tap; remove this line
        offer walls
            expected something to offer, such as `wall`, `set r=1|2` or `Bob reads at S1`, but found “walls”. Did you mean `wall`?
        offer wall S1
            expected the end of the line, but found “S1”
        offer expect S1 has A
            only an action of a client or a server can be offered; move this line above the offers
        offer set r=1
            a switch has one setting and 2 to 5 different values, as in `offer set r=1|2|3`
        offer set r=1|9
            r (9) and w (2) must not exceed n (3): there are no more replicas
        offer set rr=1|2
            expected a parameter, but found “rr”. Write one of: preset, n, r, w, quorum, hinted_handoff, read_repair, anti_entropy, reconciliation, propagation, members, virtual_nodes, ring, sync_writes, failure_detector, replica_timeout, request_timeout, probe_interval, handoff_interval, anti_entropy_interval, client_timeout, gc_grace, read_level, write_level, speculative_retry, hint_window, region_n, skip_dead_coordinator, client_timestamps, read_timeout, down_after, relay_writes, round_robin
        offer Bob "Look" at S2
            a label stands between two quotes at the end of the line, as in `offer Bob reads at West "Look"`
        offer Bob reads at S2 "A label that is far too long"
            a label has at most 20 characters; shorten it
        Bob reads at S1
            the scene ends at line 3; move this line above it, or begin it with `offer`
        "A caption"
            a caption belongs to the scene; move it above line 3, the first offer
    "#]].assert_eq(&lines.map(problem).concat());
}

#[test]
fn a_correction_keeps_the_offer_and_its_label() {
    let corrected = draft("ap 2; offer S1 crashs \"Unplug\"").corrected();
    assert_eq!(corrected.unwrap().0, "ap 2\noffer S1 crashes \"Unplug\"");
    let corrected = draft("ap Oslo Lima; offer Mia writes at Olso").corrected();
    assert_eq!(corrected.unwrap().0, "ap Oslo Lima\noffer Mia writes at Oslo");
}

#[test]
fn case_bullets_comments_and_typographic_quotes_change_nothing() {
    let untidy = "AP East West; Alice writes A at East; - Offer alice WRITES at east “Save #1” # first; \
                  2. offer Bob reads at West.; offer a wall \"Cut at sea\"";
    let labels = Vec::from_iter(controls(&draft(untidy)).into_iter().map(|control| control.label));
    assert_eq!(labels, ["Save #1", "Read", "Cut at sea"]);
}

#[test]
fn stored_texts_may_use_the_word_as_a_name() {
    for text in
        ["ap Offer Other; Offer writes A; Offer crashes", "cp 2; Offer writes A at S1; Offer reads at S2"]
    {
        assert!(holds(&play(text)).history().iter().all(|row| row.returned.is_some()), "{text}");
        assert_eq!(draft(text).offers().first_line, None);
    }
}

#[test]
fn the_editor_completes_offers() {
    let after = |typed: &str| {
        let text = format!("ap East West\nAlice writes A at East\noffer wall\n{typed}");
        format!("{typed}: {}\n", completions(&text, 4).phrases.join(", "))
    };
    expect![[r#"
        : the reader plays, show diagram, show cluster, show logs, show lanes, show question, offer
        offer : East, West, Alice, set, wall, no timeouts
        offer Alice : writes, reads, clock is, gives up
        offer Alice writes : at
        offer Alice writes at : East, West
        offer East : crashes, restarts, pauses, resumes, loses power, loses its disk, clock is, retry timer fires, anti-entropy timer fires, heartbeat timer fires, failover timer fires, West
    "#]].assert_eq(
        &["", "offer ", "offer Alice ", "offer Alice writes ", "offer Alice writes at ", "offer East "]
            .map(after)
            .concat(),
    );
}

#[test]
fn other_pictures_questions_and_large_clusters_stay_as_they_are() {
    assert!(Figure::in_article(&draft(AP)).is_some());
    assert!(Figure::in_article(&draft("raft 5; S1 is elected; S1 writes A")).is_some());
    for text in [
        "raft 6; S1 is elected",
        "raft 3; S1 is elected; S1 writes A; S1 writes B; S1 writes C; S1 writes D; S1 writes E",
        "raft 3; show logs; S1 is elected",
        "ap 2; show diagram; offer wall",
        "ap 2; show question; S1 writes A; expect S2 has A; offer wall",
        "paxos 3; S1 prepares",
        "raft 3; S1 writes A",
        "ap 2; offer wal",
    ] {
        assert!(Figure::in_article(&draft(text)).is_none(), "{text}");
    }
}
