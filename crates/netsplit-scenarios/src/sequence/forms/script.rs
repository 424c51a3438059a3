//! The forms that every script adds.

use netsplit_words::{say, word};

use super::Part::{Carried, Field, Is, Optional, OwnWords, Phrase, Receiver, Role, Sender, Subject};
use super::common::EXPECTATION;
use super::{Clauses, Form, Kind};

pub(super) const FORMS: &[Form] = &[
    Form {
        parts: &[Receiver, Phrase("receives"), Optional("the"), Carried],
        example: "S2 receives MESSAGE",
        help: word!(
            "The oldest withheld message of this kind arrives. You can also name a value that it carries."
        ),
        cues: "receiv/gets",
        ..DELIVERY
    },
    Form {
        parts: &[Receiver, Phrase("receives"), Optional("the"), Carried, Phrase("from"), Sender],
        example: "S2 receives MESSAGE from S1",
        help: word!("The oldest such message from this sender arrives."),
        cues: "receiv/gets",
        ..DELIVERY
    },
    Form {
        parts: &[Optional("the"), Carried, Phrase("from"), Sender, Phrase("reaches/reach"), Receiver],
        example: "MESSAGE from S1 reaches S2",
        help: word!("Another way to say that a withheld message arrives."),
        cues: "arriv/reach",
        ..DELIVERY
    },
    Form {
        parts: &[Phrase("expect"), Subject, Is, Role],
        task: Some(|it| say!("In which role or state is {server} now?", server = it.server)),
        example: "expect S1 is ROLE",
        help: word!("The server has this role."),
        play: |player, line| player.expect_role(line.server, &line.words.concat(), line.is_true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Subject, Field, Is, OwnWords],
        task: Some(|it| say!("What is “{field}” at {server} now?", field = it.item, server = it.server)),
        example: "expect S1's FIELD is ITEMS",
        help: word!("Checks a variable of the server's script. “nothing” stands for none."),
        play: |player, line| {
            player.expect_field(line.server, line.choice, &line.words.concat(), line.is_true)
        },
        ..EXPECTATION
    },
];

const DELIVERY: Form = Form {
    clauses: Clauses::Answers,
    kind: Kind::Delivery,
    play: |player, line| player.receive(line.receiver, &line.wanted, &line.audience),
    ..Form::PLAIN
};
