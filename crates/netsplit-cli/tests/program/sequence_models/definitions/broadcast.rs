//! `broadcast` against the definitions of Hadzilacos and Toueg (1994).
//!
//! Each order gives a message a set of predecessors. A server must deliver it after them, and as soon as it
//! has arrived and they are delivered.

use std::collections::BTreeSet;

use super::super::network::{Audience, ServerId};
use super::super::random::Random;
use super::{Run, assert_share, on_seeds};

/// The server that numbers the messages for a total order.
const SEQUENCER: ServerId = ServerId(0);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Order {
    BestEffort,
    Reliable,
    Fifo,
    Causal,
    Total,
}

impl Order {
    fn name(self) -> &'static str {
        match self {
            Self::BestEffort => "best-effort",
            Self::Reliable => "reliable",
            Self::Fifo => "fifo",
            Self::Causal => "causal",
            Self::Total => "total",
        }
    }
}

/// A message's position in [`History::messages`].
type MessageId = usize;

fn word(message: MessageId) -> String {
    format!("m{}", message + 1)
}

struct Message {
    sender: ServerId,
    predecessors: BTreeSet<MessageId>,
}

struct History {
    order: Order,
    lines: Vec<String>,
    messages: Vec<Message>,
    /// The messages that have reached each server, in the order of their first arrival.
    arrivals: Vec<Vec<MessageId>>,
    /// Copies that are certainly withheld. Relays add more.
    withheld: Vec<(ServerId, MessageId)>,
    has_duplicate: bool,
    /// Whether a message has arrived before a predecessor from another sender.
    has_early_effect: bool,
}

impl History {
    fn random(order: Order, random: &mut Random) -> Self {
        let size = random.between(3, 5);
        let mut history = Self {
            order,
            lines: vec![format!("broadcast {size}"), format!("set order={}", order.name())],
            messages: Vec::new(),
            arrivals: vec![Vec::new(); size],
            withheld: Vec::new(),
            has_duplicate: false,
            has_early_effect: false,
        };
        for _ in 0..random.between(10, 30) {
            if history.withheld.is_empty() || random.chance(35) {
                history.broadcast(random);
            } else {
                history.receive(random);
            }
        }
        history
    }

    fn servers(&self) -> impl Iterator<Item = ServerId> + use<> {
        (0..self.arrivals.len()).map(ServerId)
    }

    fn broadcast(&mut self, random: &mut Random) {
        let sender = ServerId(random.below(self.arrivals.len()));
        let others = self.servers().filter(|&it| it != sender);
        let reaching = random.chance(80).then(|| random.subset(others, 45));
        let audience = Audience { reaching, answered_by: None };
        let message = self.messages.len();
        self.lines.push(format!("{sender} broadcasts {}{audience}", word(message)));
        self.messages.push(Message { sender, predecessors: self.predecessors_at(sender) });
        let hearers = Vec::from_iter(self.servers().filter(|&it| it == sender || audience.hears(it)));
        if self.order == Order::Total && !hearers.contains(&SEQUENCER) {
            self.withheld.push((SEQUENCER, message));
        } else {
            self.spread(message, &hearers);
        }
    }

    /// The predecessors of the next message of this sender.
    fn predecessors_at(&self, sender: ServerId) -> BTreeSet<MessageId> {
        let own = (0..self.messages.len()).filter(|&it| self.messages[it].sender == sender);
        match self.order {
            Order::BestEffort | Order::Reliable | Order::Total => BTreeSet::new(),
            Order::Fifo => own.collect(),
            // Happened-before is the transitive closure of "was broadcast or delivered by the sender before".
            Order::Causal => {
                let direct = own.chain(self.deliverable(sender));
                direct.flat_map(|it| self.messages[it].predecessors.iter().copied().chain([it])).collect()
            }
        }
    }

    /// The message goes out to all servers, and arrives at the hearers.
    fn spread(&mut self, message: MessageId, hearers: &[ServerId]) {
        if self.order == Order::Total {
            self.messages[message].predecessors = self.arrivals[SEQUENCER.0].iter().copied().collect();
        }
        // The ordered broadcasts are reliable broadcasts too, so each hearer relays.
        let copies = if self.order == Order::BestEffort { 1 } else { hearers.len() };
        for server in self.servers() {
            if hearers.contains(&server) {
                self.arrive(server, message);
            } else {
                self.withheld.extend(vec![(server, message); copies]);
            }
        }
    }

    fn receive(&mut self, random: &mut Random) {
        let (server, message) = self.withheld.swap_remove(random.below(self.withheld.len()));
        self.lines.push(format!("{server} receives {}", word(message)));
        if self.order == Order::Total && server == SEQUENCER && !self.arrivals[server.0].contains(&message) {
            // What a late message causes arrives only at its sender and its receiver.
            self.spread(message, &[SEQUENCER, self.messages[message].sender]);
        } else {
            self.arrive(server, message);
        }
    }

    fn arrive(&mut self, server: ServerId, message: MessageId) {
        let arrivals = &mut self.arrivals[server.0];
        let Message { sender, predecessors } = &self.messages[message];
        let mut missing = predecessors.iter().filter(|it| !arrivals.contains(it));
        self.has_early_effect |= missing.any(|&it| self.messages[it].sender != *sender);
        if arrivals.contains(&message) {
            self.has_duplicate = true;
        } else {
            arrivals.push(message);
        }
    }

    /// The messages that have arrived with all their predecessors, in the order of arrival.
    fn deliverable(&self, server: ServerId) -> Vec<MessageId> {
        let arrivals = &self.arrivals[server.0];
        let is_complete =
            |it: &MessageId| self.messages[*it].predecessors.iter().all(|it| arrivals.contains(it));
        arrivals.iter().copied().filter(is_complete).collect()
    }

    /// Whether each of these messages comes after all its predecessors.
    fn obeys_order(&self, delivered: &[MessageId]) -> bool {
        let is_in_place = |(position, &message): (usize, &MessageId)| {
            self.messages[message].predecessors.iter().all(|it| delivered[..position].contains(it))
        };
        delivered.iter().enumerate().all(is_in_place)
    }

    fn has_reordering(&self) -> bool {
        self.arrivals.iter().any(|arrivals| !arrivals.is_sorted())
    }

    /// Whether some server delivers a message that has had to wait.
    fn has_delayed_delivery(&self) -> bool {
        self.servers().any(|server| !self.obeys_order(&self.deliverable(server)))
    }

    /// What the program says that a server has delivered, in order.
    fn reported_deliveries(&self, run: &Run, server: ServerId) -> Vec<MessageId> {
        let prefix = format!("{server} delivers ");
        let words = run.sentences().filter_map(|it| it.strip_circumfix(&prefix, '.'));
        let id = |text: &str| (0..self.messages.len()).find(|&it| text == word(it));
        words.map(|text| id(text).unwrap_or_else(|| panic!("{text} is invented in:\n{}", run.text))).collect()
    }

    /// An `expect` line for a server at which no message has had to wait, so that only one order is right.
    fn expectation(&self, server: ServerId) -> Option<String> {
        let expected = self.deliverable(server);
        let words = Vec::from_iter(expected.iter().copied().map(word)).join(" ");
        let words = if expected.is_empty() { "nothing" } else { &words };
        self.obeys_order(&expected).then(|| format!("expect {server} has {words}"))
    }

    fn check(&self) {
        let expectations = self.servers().filter_map(|server| self.expectation(server));
        let run = Run::new(&Vec::from_iter(self.lines.iter().cloned().chain(expectations)));
        for server in self.servers() {
            let mut delivered = self.reported_deliveries(&run, server);
            assert!(self.obeys_order(&delivered), "{server} breaks the order in:\n{}", run.text);
            // The definitions leave the order open among messages that become deliverable together.
            let mut expected = self.deliverable(server);
            expected.sort_unstable();
            delivered.sort_unstable();
            assert_eq!(delivered, expected, "what {server} delivers, counted from 0, in:\n{}", run.text);
        }
    }
}

fn checked_histories(order: Order) -> Vec<History> {
    on_seeds(2_000, |random| {
        let history = History::random(order, random);
        history.check();
        history
    })
}

#[test]
fn best_effort_broadcast_delivers_in_the_order_of_arrival() {
    let histories = checked_histories(Order::BestEffort);
    assert_share(&histories, 50, "best-effort sequences reorder messages", History::has_reordering);
}

#[test]
fn reliable_broadcast_delivers_a_relayed_message_once() {
    let histories = checked_histories(Order::Reliable);
    assert_share(&histories, 50, "reliable sequences receive a second copy late", |it| it.has_duplicate);
}

/// Agreement: what one correct server delivers, all do, although no copy from the sender has reached them.
#[test]
fn every_broadcast_but_the_best_effort_reaches_all_servers_by_way_of_one() {
    on_seeds(2_000, |random| {
        let size = random.between(3, 6);
        let orders = [Order::BestEffort, Order::Reliable, Order::Fifo, Order::Causal, Order::Total];
        let order = random.pick(orders).expect("there are orders");
        let sender = if order == Order::Total { SEQUENCER } else { ServerId(random.below(size)) };
        let others = Vec::from_iter((0..size).map(ServerId).filter(|&it| it != sender));
        let hearer = *random.pick(&others).expect("there are three servers");
        let mut lines = vec![format!("broadcast {size}"), format!("set order={}", order.name())];
        lines.extend(others.iter().filter(|&&it| it != hearer).map(|it| format!("cut {sender} | {it}")));
        let words = Vec::from_iter((0..random.between(1, 4)).map(word));
        lines.extend(words.iter().map(|word| format!("{sender} broadcasts {word}")));
        for server in others {
            let is_reached = order != Order::BestEffort || server == hearer;
            let delivered = if is_reached { words.join(" ") } else { "nothing".to_owned() };
            lines.push(format!("expect {server} has {delivered}"));
        }
        Run::new(&lines);
    });
}

#[test]
fn fifo_broadcast_delivers_in_the_order_of_each_sender() {
    let histories = checked_histories(Order::Fifo);
    assert_share(&histories, 30, "fifo sequences delay a delivery", History::has_delayed_delivery);
}

#[test]
fn causal_broadcast_delivers_a_message_after_all_that_happened_before_it() {
    let histories = checked_histories(Order::Causal);
    assert_share(&histories, 30, "causal sequences delay a delivery", History::has_delayed_delivery);
    assert_share(&histories, 30, "causal sequences need more than fifo", |it| it.has_early_effect);
}

#[test]
fn total_order_broadcast_delivers_in_the_order_of_the_first_server() {
    let histories = checked_histories(Order::Total);
    assert_share(&histories, 30, "total sequences delay a delivery", History::has_delayed_delivery);
    assert_share(&histories, 30, "total sequences need more than fifo", |it| it.has_early_effect);
}
