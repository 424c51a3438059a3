//! Static metadata for PBFT: names, shapes, timers and properties.

use netsplit_sim::describe::About;
use netsplit_sim::history::Function;

use super::cards::{DEPARTURES, INTOLERABLE, MODEL_CARD, RULE_CARD};
use super::config::{FLAWS, PARAMS, ROLLOUTS};
use super::message::{MESSAGES, kind};
use super::rules::RULES;
use crate::kit::tables::{properties, roles, timers};

/// The description of PBFT.
pub(super) static ABOUT: About = About {
    name: "pbft",
    title: "PBFT",
    summary: "Servers agree on the order of requests even if some of them lie: four servers tolerate one liar, \
              and seven tolerate two.",
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    functions: &[Function::Read, Function::Write, Function::Cas],
    params: PARAMS,
    rollouts: ROLLOUTS,
    flaws: FLAWS,
    properties: PROPERTIES,
    rule_card: || RULE_CARD,
    model_card: || MODEL_CARD,
    departures: || DEPARTURES,
    intolerable: INTOLERABLE,
    ..About::NOTHING
};

roles! {
    PRIMARY: "primary", 'P', Lead, Hexagon;
    BACKUP: "backup", 'B', Plain, Circle;
    // The server has left its view, and the next view has not started.
    WAITING: "between views", 'V', Contend, Diamond;
    LYING_PRIMARY: "lying primary", '!', Info, Hexagon;
    LIAR: "liar", '!', Info, Circle;
    CLIENT: "client", 'c', Client, Square;
}

timers! {
    // Runs while a server waits for a request, or for a view that a quorum has requested. When it fires, the
    // server requests the next view.
    VIEW_CHANGE: "view change timer", on_stage: true, reset_by: [kind::COMMIT, kind::NEW_VIEW];
    // Runs while a server waits for anything. When it fires, the server retransmits its requests.
    STATUS: "status timer", on_stage: false, reset_by: [kind::COMMIT, kind::NEW_VIEW];
    // Runs while a client waits. When it fires, the client sends its request to all servers.
    CLIENT_RETRY: "client retry timer", on_stage: false, reset_by: [kind::REPLY];
    // Starts with a request. When it fires, the client gives up.
    CLIENT_TIMEOUT: "client timeout", on_stage: true, reset_by: [kind::REPLY];
}

properties! {
    headline ONE_REQUEST ("§4.5.1"), "One request per number":
        "No two honest servers ever execute different requests with the same sequence number.";
    headline COMMITTED_STAYS ("§4.5.1"), "Commits are permanent":
        "Once an honest server knows that a request is committed, no honest server accepts a different request \
         with that sequence number in a later view.";
    headline TRUE_ANSWERS ("§4.1"), "Clients accept no lies":
        "A client accepts only answers that an honest server gave.";
    law ONE_PREPARED ("§4.2"), "One prepared request per view":
        "No two honest servers consider different requests prepared for the same sequence number and view.";
    law VIEWS_INCREASE ("§4.4"), "Views increase": "The view of an honest server never decreases.";
}
