//! The forms that any system has, if it meets their needs. Help and menus list them in this order.

use netsplit_sim::describe::sequence_facts::Clocks;
use netsplit_sim::id::{OrderName, TimerName};
use netsplit_sim::intervention::CrashKind;
use netsplit_sim::run::Status::{Crashed, Paused, Up};
use netsplit_words::{say, word};

use super::Part::{
    Client, ClockOffset, Index, Is, KeyToDelete, KeyToRead, Message, NewValue, Optional, Order, Phrase,
    Property, Receiver, Servers, Sides, Subject, Time, Timer, Value, Values,
};
use super::{ANSWERED, Announces, Asks, CLOCK_IS, Clauses, Form, Kind, Needs, Topic};
use crate::sequence::line::{Fault, UpTo};
use crate::sequence::menus::Entry;
use crate::sequence::offers::HANDOVER;

pub(super) const FORMS: &[Form] = &[
    Form {
        parts: &[Subject, Phrase("is elected/is elected leader/becomes leader/becomes the leader")],
        clauses: Clauses::Voters,
        needs: Needs::Leader,
        example: "CANDIDATE is elected",
        button: word!("Elect"),
        help: word!("The server asks for votes until it wins, or until it is clear that it cannot."),
        cues: "elect/wins/win/won/wins election/become leader/became leader/is leader/new leader/as leader/<vote/<promise/<grant/\
               takes over/gets majority/gets vote",
        menu: |it| vec![Entry::whole([&it.name], it.may_stand()), Entry::to_some([&it.name], it.may_stand())],
        play: |player, line| player.elect(&player.consensus()?, line.server, line.epoch, &line.audience),
        ..Form::PLAIN
    },
    Form {
        parts: &[Subject, Phrase("stands for election/stands/starts an election/times out")],
        clauses: Clauses::Hearers,
        needs: Needs::Leader,
        example: "CANDIDATE stands for election",
        button: word!("Stand"),
        help: word!("The server asks for votes once, whether or not it wins."),
        cues: "stand/candida/become candidate/campaign/start election/start new election/call election/begin election/request vote/\
               requestvote/asks for vote/timeout/time out/election timeout/runs for/prepare/lose election/lost election",
        menu: |it| vec![Entry::to_some([&it.name], it.may_stand())],
        play: |player, line| player.stand(&player.consensus()?, line.server, &line.audience),
        ..Form::PLAIN
    },
    WRITE,
    READ,
    Form {
        parts: &[Subject, Phrase("deletes"), KeyToDelete],
        needs: Needs::Deletes,
        example: "S1 deletes x",
        help: word!("A client asks this server to delete a key."),
        cues: "delet/remov/eras",
        ..REQUEST
    },
    CLIENT_WRITE,
    CLIENT_READ,
    Form {
        parts: &[Client, Phrase("deletes"), KeyToDelete, Phrase("at"), Subject],
        needs: Needs::Deletes,
        example: "Alice deletes x at S1",
        button: word!("Delete"),
        help: word!("A named client deletes a key."),
        cues: "delet/remov/eras",
        ..REQUEST
    },
    Form {
        parts: &[Client, Phrase("gives up/gives-up")],
        needs: Needs::Clients,
        example: "Alice gives up",
        button: word!("Give up"),
        help: word!("The client stops waiting for its answer."),
        cues: "give up/gave up/time out/abort/cancel",
        play: |player, line| line.client.map_or(Ok(()), |client| player.give_up(client)),
        ..Form::PLAIN
    },
    Form {
        parts: &[Subject, Phrase("replicates")],
        example: "S1 replicates",
        button: word!("Replicate"),
        help: word!("The leader brings its followers up to date."),
        cues: "replicat/appendentries/append entries/send entries/send log/sync/<sync with/<catch/<ack/\
               <acknowledg/propagat/broadcast",
        menu: |it| it.if_leading(vec![Entry::whole([&it.name], true), Entry::to_some([&it.name], true)]),
        play: |player, line| player.replicate(&player.consensus()?, line.server, None, &line.audience),
        ..REPLICATION
    },
    Form {
        parts: &[Subject, Phrase("replicates"), Value],
        example: "S1 replicates A to S2",
        help: word!("The leader sends its log up to this value."),
        cues: "replicat/send/forward/copies/copy/propagat/broadcast/<accept/<learn/<receiv/<get/<append/<store",
        play: |player, line| {
            let up_to = line.values.first().copied().map(UpTo::Value);
            player.replicate(&player.consensus()?, line.server, up_to, &line.audience)
        },
        ..REPLICATION
    },
    Form {
        parts: &[Subject, Phrase("replicates"), Phrase("up to entry"), Index],
        example: "S1 replicates up to entry 1",
        help: word!("The leader sends its log up to this entry."),
        cues: "replicat/send",
        // Questions about typed logs often turn on a leader that sends only some of its entries.
        menu: |it| {
            let entry = |index: u64| Entry::to_some([&it.name, &index.to_string()], false);
            it.if_leading((1..it.last_index.min(it.longest_typed_log)).map(entry).collect())
        },
        play: |player, line| {
            let up_to = Some(UpTo::Index(line.index.into()));
            player.replicate(&player.consensus()?, line.server, up_to, &line.audience)
        },
        ..REPLICATION
    },
    Form {
        parts: &[Servers, Phrase("crashes/crash/fails/fail")],
        kind: Kind::Fault,
        example: "S1 crashes",
        button: word!("Crash"),
        stops: Crashed,
        help: word!("The server stops, and keeps what it has written."),
        cues: "crash/down/die/dies/died/dead/kill/fail/stop/halt/offline/shut",
        menu: |it| it.if_status(&[(Up, true), (Paused, false)]),
        play: |player, line| player.strike_all(&line.servers, Fault::Crash(CrashKind::KeepWritten)),
        ..Form::PLAIN
    },
    Form {
        parts: &[Servers, Phrase("restarts/restart/recovers/recover")],
        kind: Kind::Fault,
        example: "S1 restarts",
        button: word!("Restart"),
        help: word!("The server starts again from its disk."),
        cues: "restart/step down/resign/back/is up/comes up/goes up/reboot/recover/reviv/online/start/boot",
        menu: |it| it.if_status(&[(Up, false), (Crashed, true)]),
        play: |player, line| player.strike_all(&line.servers, Fault::Restart),
        ..Form::PLAIN
    },
    Form {
        parts: &[Servers, Phrase("pauses/pause")],
        kind: Kind::Fault,
        example: "S1 pauses",
        button: word!("Pause"),
        stops: Paused,
        help: word!("The server does nothing until it resumes, and keeps its memory."),
        cues: "paus/freez/froze/hang/sleep/suspend/stall",
        menu: |it| it.if_status(&[(Up, false)]),
        play: |player, line| player.strike_all(&line.servers, Fault::Pause),
        ..Form::PLAIN
    },
    Form {
        parts: &[Servers, Phrase("resumes/resume")],
        kind: Kind::Fault,
        example: "S1 resumes",
        button: word!("Resume"),
        help: word!("The server goes on after a pause."),
        cues: "resum/wake/woke/unfreez/unpaus/continu",
        menu: |it| it.if_status(&[(Paused, true)]),
        play: |player, line| player.strike_all(&line.servers, Fault::Resume),
        ..Form::PLAIN
    },
    Form {
        parts: &[Servers, Phrase("loses power/lose power")],
        kind: Kind::Fault,
        example: "S1 loses power",
        button: word!("Cut power"),
        stops: Crashed,
        help: word!("The server crashes, and loses what it has not synced."),
        cues: "power",
        play: |player, line| player.strike_all(&line.servers, Fault::Crash(CrashKind::LoseUnsynced)),
        ..Form::PLAIN
    },
    Form {
        parts: &[Servers, Phrase("loses its disk/lose their disks")],
        kind: Kind::LostDisk,
        example: "S1 loses its disk",
        button: word!("Wipe disk"),
        stops: Crashed,
        help: word!("The server crashes, and loses all that it has stored."),
        cues: "disk/disk fail/wipe/amnesia/lose data/lose all/lose log/lose state/forget",
        menu: |it| it.if_status(&[(Up, false)]),
        play: |player, line| player.strike_all(&line.servers, Fault::Crash(CrashKind::LoseDisk)),
        ..Form::PLAIN
    },
    Form {
        parts: &[Subject, Phrase(CLOCK_IS), ClockOffset],
        needs: Needs::Clocks(Clocks::OfServers),
        example: "S2's clock is 5s behind",
        help: word!("The server's clock jumps, and stays this far “behind” or “ahead”."),
        play: |player, line| player.set_clock(line.server, line.clock_offset),
        ..Form::PLAIN
    },
    Form {
        parts: &[Client, Phrase(CLOCK_IS), ClockOffset],
        needs: Needs::Clocks(Clocks::OfClients),
        example: "Alice's clock is 5s behind",
        help: word!("The client's clock jumps, and stays this far “behind” or “ahead”."),
        play: |player, line| line.client.map_or(Ok(()), |client| player.set_clock(client, line.clock_offset)),
        ..Form::PLAIN
    },
    CUT,
    Form {
        parts: &[Phrase("heal")],
        kind: Kind::Heal,
        example: "heal",
        help: word!("All cuts end."),
        cues: "heal/reconnect/rejoin/restor/unpartition/merge/partition heal/partition is heal/partition ends/\
               partition is over/partition is resolv/remove partition/end partition/network recover/network is back/\
               network comes back/network is fixed/fix/repair",
        play: |player, _| player.heal(),
        ..Form::PLAIN
    },
    DELIVERY,
    Form {
        parts: &[Subject, Timer, Phrase("timer fires/timer expires")],
        clauses: Clauses::Hearers,
        needs: Needs::Timers,
        example: "S1's TIMER timer fires",
        help: word!("This timer expires now, if it is running."),
        cues: "timer/timer fire/election timer/heartbeat/anti-entropy/handoff/retry/sync/gossip",
        menu: |it| it.timers.iter().map(|timer| Entry::whole([&it.name, timer], false)).collect(),
        play: |player, line| player.fire(line.server, TimerName(line.choice as u8), &line.audience),
        ..Form::PLAIN
    },
    Form {
        parts: &[Phrase("order"), Order, Subject],
        clauses: Clauses::Hearers,
        kind: Kind::Order,
        needs: Needs::Orders,
        example: "order ORDER S2",
        help: word!("An operator's command, such as adding this server to the cluster."),
        cues: "order/add/remov/promot/demot/snapshot",
        play: |player, line| player.order(line.server, OrderName(line.choice), &line.audience),
        ..Form::PLAIN
    },
    Form {
        parts: &[Phrase("who can be elected")],
        kind: Kind::Question,
        needs: Needs::Leader,
        asks: Asks::Candidates,
        example: "who can be elected?",
        help: word!("Tries an election of each running server, and changes nothing."),
        cues: "who/which/who can/who could",
        menu: |_| vec![Entry::whole([], true)],
        play: |player, _| player.try_each_candidate(&player.consensus()?),
        ..Form::PLAIN
    },
    Form {
        parts: &[Phrase("wait"), Optional("for"), Time],
        kind: Kind::Wait,
        example: "wait 1s",
        help: word!("The protocol runs by itself, with its timeouts and retries."),
        cues: "wait/sleep/pass/later/tick/elaps/advanc",
        menu: |_| vec![Entry::whole([&"1s".to_owned()], false)],
        play: |player, line| player.wait(line.time),
        ..Form::PLAIN
    },
    Form {
        parts: &[Phrase(HANDOVER)],
        kind: Kind::Handover,
        example: HANDOVER,
        help: word!(
            "The lines below are a reader's taps. Each is possible, and the system runs by itself after it."
        ),
        play: |player, _| player.hand_over(),
        ..Form::PLAIN
    },
    Form {
        parts: &[Phrase("expect"), Subject, Phrase("leads/is leader/is the leader")],
        needs: Needs::Leaders,
        asks: Asks::Role,
        task: Some(whether_it_leads),
        example: "expect S1 leads",
        help: word!("The server believes that it leads."),
        cues: "lead",
        play: |player, line| player.expect_leading(line.server, true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Subject, Phrase("does not lead/is not leader/is not the leader")],
        needs: Needs::Leaders,
        asks: Asks::Role,
        task: Some(whether_it_leads),
        example: "expect S2 does not lead",
        help: word!("The server does not believe that it leads."),
        cues: "not lead/not be lead/no longer lead/is follower/be follower",
        play: |player, line| player.expect_leading(line.server, false),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Subject, Phrase("has"), Values],
        needs: Needs::Contents,
        asks: Asks::Contents,
        task: Some(|it| say!("What does {server} store now?", server = it.server)),
        example: "expect S2 has A",
        help: word!(
            "The server stores exactly these values. A log counts whole, and in its order. For none, write “nothing”."
        ),
        cues: "has/have/contain/holds/hold/log",
        play: |player, line| player.expect_contents(line.server, &line.values),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Value, Is, Phrase("committed")],
        needs: Needs::Leader,
        asks: Asks::Contents,
        task: Some(|it| say!("Has {value} been committed?", value = it.item)),
        example: "expect A is committed",
        help: word!("Some server has counted this value as committed, at any time."),
        cues: "commit/uncommitted/chosen/decid",
        play: |player, line| player.expect_committed(&line.values, line.is_true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Phrase("entry/index"), Index, Is, Phrase("committed")],
        needs: Needs::Leader,
        task: Some(|it| say!("Has entry {index} been committed?", index = it.item)),
        example: "expect entry 1 is committed",
        help: word!("Some server has counted an entry with this index as committed, at any time."),
        cues: "entry commit/index commit/commit entry/commit index/slot chosen",
        play: |player, line| player.expect_committed_entry(line.index, line.is_true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Subject, Phrase("knows"), Optional("that"), Value, Phrase("is committed")],
        needs: Needs::Leader,
        asks: Asks::Contents,
        task: Some(whether_it_knows),
        example: "expect S1 knows A is committed",
        help: word!("This server counts the value as committed now."),
        cues: "know commit/know chosen",
        play: |player, line| player.expect_known_commit(line.server, &line.values, true),
        ..EXPECTATION
    },
    Form {
        parts: &[
            Phrase("expect"),
            Subject,
            Phrase("does not know"),
            Optional("that"),
            Value,
            Phrase("is committed"),
        ],
        needs: Needs::Leader,
        asks: Asks::Contents,
        task: Some(whether_it_knows),
        example: "expect S2 does not know A is committed",
        help: word!("This server does not count the value as committed now."),
        cues: "not know commit/not know chosen",
        play: |player, line| player.expect_known_commit(line.server, &line.values, false),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Phrase("the read returns"), Values],
        kind: Kind::Expectation(Announces::ReadResult),
        needs: Needs::EarlierRead,
        asks: Asks::Read,
        task: Some(|_| say!("What does the last read return?").to_owned()),
        example: "expect the read returns A",
        help: word!("The last read has this answer."),
        cues: "return/read return/read gets/read gives/read sees/read is/sees/result",
        play: |player, line| player.expect_read_result(&line.values),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Phrase("the read"), Is, Phrase(ANSWERED)],
        needs: Needs::EarlierRead,
        asks: Asks::Read,
        task: Some(|_| say!("Has the last read succeeded?").to_owned()),
        example: "expect the read is answered",
        help: word!("The last read has succeeded."),
        cues: "read succe/read fail/read is success/read is refus/read is reject/read time out",
        play: |player, line| player.expect_answer(true, line.is_true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Phrase("the write"), Is, Phrase(ANSWERED)],
        needs: Needs::EarlierWrite,
        asks: Asks::Write,
        task: Some(|_| say!("Has the last write succeeded?").to_owned()),
        example: "expect the write is answered",
        help: word!("The last write has succeeded."),
        cues: "write succe/write fail/write is success/write is refus/write is reject/write time out",
        play: |player, line| player.expect_answer(false, line.is_true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Value, Is, Phrase("lost")],
        kind: Kind::Expectation(Announces::Loss),
        needs: Needs::Contents,
        asks: Asks::Contents,
        task: Some(|it| say!("Is {value} lost now?", value = it.item)),
        example: "expect A is not lost",
        help: word!(
            "A value is lost if no server has it or a write that overwrote it. A crashed server counts until a failover."
        ),
        play: |player, line| player.expect_loss(&line.values, line.is_true),
        ..EXPECTATION
    },
    Form {
        parts: &[Phrase("expect"), Property, Is, Phrase("violated")],
        kind: Kind::Expectation(Announces::Violation),
        task: Some(|it| say!("Has the property “{property}” held so far?", property = it.item)),
        example: "expect PROPERTY is not violated",
        help: word!("Checks a property of the protocol, from the start up to this line."),
        cues: "violat/broken",
        play: |player, line| player.expect_violation(line.choice, line.is_true),
        ..EXPECTATION
    },
];

pub(in crate::sequence) const WRITE: Form = Form {
    parts: &[Subject, Phrase("writes"), NewValue],
    example: "S1 writes NEW",
    help: word!("A client sends one write to this server. To name a key, write x=7."),
    cues: WRITE_CUES,
    menu: |it| {
        let blanks = [&it.name, &it.new_value];
        vec![Entry::whole(blanks, it.serves()), Entry::to_some(blanks, it.serves())]
    },
    ..REQUEST
};

pub(in crate::sequence) const READ: Form = Form {
    parts: &[Subject, Phrase("reads"), KeyToRead],
    example: "S1 reads",
    help: word!("A client sends one read to this server. It reads the first key unless you name one."),
    cues: READ_CUES,
    menu: |it| {
        vec![
            Entry::whole([&it.name], it.serves()),
            Entry::to_some([&it.name], it.serves() && !it.has_leaders),
        ]
    },
    ..REQUEST
};

pub(in crate::sequence) const CLIENT_WRITE: Form = Form {
    parts: &[Client, Phrase("writes"), NewValue, Phrase("at"), Subject],
    example: "Alice writes NEW at S1",
    button: word!("Write"),
    help: word!("A named client writes. It stops waiting for any earlier answer."),
    cues: WRITE_CUES,
    ..REQUEST
};

pub(in crate::sequence) const CLIENT_READ: Form = Form {
    parts: &[Client, Phrase("reads"), KeyToRead, Phrase("at"), Subject],
    example: "Alice reads at S1",
    button: word!("Read"),
    help: word!("A named client reads. It stops waiting for any earlier answer."),
    cues: READ_CUES,
    ..REQUEST
};

pub(in crate::sequence) const CUT: Form = Form {
    parts: &[Phrase("cut/partition"), Sides],
    kind: Kind::Cut,
    example: "cut S1 | OTHERS",
    help: word!("Splits the network at each “|”. Write “>” instead to stop only one direction."),
    cues: "cut/partition/isolat/split/disconnect/separat/unreachable/cannot reach/can't reach/can't talk/cannot talk/\
           can't see/can't hear/link down/link fail/link break/lose connection/drop messages/lose messages/drop packets/\
           messages lost/messages drop/block",
    play: |player, line| player.cut(&line.links),
    ..Form::PLAIN
};

pub(in crate::sequence) const DELIVERY: Form = Form {
    parts: &[Optional("the"), Message, Phrase("from"), Subject, Phrase("reaches/reach"), Receiver],
    clauses: Clauses::Answers,
    kind: Kind::Delivery,
    example: "MESSAGE from S1 reaches S2",
    help: word!("The oldest withheld message of this kind arrives, and its direct answer goes back."),
    cues: "arriv/deliver/reach/<receiv/<get",
    play: |player, line| player.deliver(line.link(), line.choice as u8, &line.audience),
    ..Form::PLAIN
};

const WRITE_CUES: &str = "writ/wrote/put/puts/set/sets/store/propos/append/updat/receiv/send/submit";
const READ_CUES: &str = "read/read repair/get/quer/fetch";

const REQUEST: Form = Form {
    clauses: Clauses::Hearers,
    kind: Kind::Request,
    needs: Needs::Clients,
    play: |player, line| player.request(line.client, line.server, line.operation, &line.audience),
    ..Form::PLAIN
};
const REPLICATION: Form = Form { clauses: Clauses::Followers, needs: Needs::Leader, ..Form::PLAIN };
pub(super) const EXPECTATION: Form = Form { kind: Kind::Expectation(Announces::Nothing), ..Form::PLAIN };

fn whether_it_leads(topic: &Topic) -> String {
    say!("Does {server} now believe that it leads?", server = topic.server)
}

fn whether_it_knows(topic: &Topic) -> String {
    say!("Does {server} now count {value} as committed?", server = topic.server, value = topic.item)
}
