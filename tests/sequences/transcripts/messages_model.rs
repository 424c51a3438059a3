//! Random executions are written as text, and all answers are compared with a search of their graph of events.

use std::fmt::Write;

use netsplit_scenarios::sequence::LineStatus;
use netsplit_seeds::few;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use super::{draft, execution, holding};
use crate::runs::availability::generated::Dice;

struct Event {
    process: usize,
    /// How a line refers to it.
    name: String,
    /// The send of the message that it receives.
    send: Option<usize>,
}

#[derive(Default)]
pub(super) struct Model {
    pub(super) text: String,
    processes: usize,
    events: Vec<Event>,
    /// Each process with a send whose message it has, in the order of arrival.
    deliveries: Vec<(usize, usize)>,
    /// The same for those that a later line must receive.
    held: Vec<(usize, usize)>,
}

impl Model {
    pub(super) fn random(dice: &mut Dice, lines: usize) -> Self {
        let processes = 2 + dice.below(3);
        let names = Vec::from_iter((0..processes).map(|process| format!("P{process}"))).join(" ");
        let mut model =
            Self { text: format!("messages {names}\nset clocks=vector\n"), processes, ..Self::default() };
        for _ in 0..lines {
            let process = dice.below(processes);
            match dice.below(5) {
                0 => {
                    let name = format!("e{}", model.events.len());
                    writeln!(model.text, "P{process} does {name}").unwrap();
                    model.events.push(Event { process, name, send: None });
                }
                1 | 2 if !model.held.is_empty() => model.receive_held(dice),
                _ => model.send(dice, process),
            }
        }
        while !model.held.is_empty() {
            model.receive_held(dice);
        }
        model
    }

    fn send(&mut self, dice: &mut Dice, process: usize) {
        let (send, is_broadcast) = (self.events.len(), dice.below(3) == 0);
        let first = dice.below(self.processes);
        let to = Vec::from_iter(
            (0..self.processes).filter(|it| is_broadcast || *it == first || dice.below(4) == 0),
        );
        let is_lost = !is_broadcast && dice.below(8) == 0;
        let receivers = Vec::from_iter(to.iter().map(|it| format!("P{it}"))).join(", ");
        let verb = if is_broadcast {
            format!("broadcasts m{send}")
        } else {
            format!("sends m{send} to {receivers}")
        };
        writeln!(self.text, "P{process} {verb}{}", if is_lost { ", reaching nobody" } else { "" }).unwrap();
        self.events.push(Event { process, name: format!("send m{send}"), send: None });
        for receiver in to.into_iter().filter(|_| !is_lost) {
            match dice.below(3) {
                0 => self.held.push((receiver, send)),
                _ if is_broadcast && receiver == process => self.deliveries.push((receiver, send)),
                _ => self.receive(receiver, send),
            }
        }
    }

    fn receive_held(&mut self, dice: &mut Dice) {
        let (process, send) = self.held.remove(dice.below(self.held.len()));
        writeln!(self.text, "P{process} receives m{send}").unwrap();
        self.receive(process, send);
    }

    fn receive(&mut self, process: usize, send: usize) {
        self.deliveries.push((process, send));
        self.events.push(Event { process, name: format!("receive m{send} at P{process}"), send: Some(send) });
    }

    /// The events from which an edge leads to this one.
    fn parents(&self, id: usize) -> impl Iterator<Item = usize> {
        let event = &self.events[id];
        (0..id).rfind(|other| self.events[*other].process == event.process).into_iter().chain(event.send)
    }

    /// For each event, whether a path leads to it from each other event.
    fn paths(&self) -> Vec<Vec<bool>> {
        let past = |id: usize| {
            let (mut found, mut open) = (vec![false; self.events.len()], vec![id]);
            while let Some(next) = open.pop() {
                open.extend(
                    self.parents(next).filter(|parent| !std::mem::replace(&mut found[*parent], true)),
                );
            }
            found
        };
        (0..self.events.len()).map(past).collect()
    }

    /// Whether some process receives two messages in the reverse of an order that a rule requires.
    fn violates(&self, must_precede: impl Fn(usize, usize) -> bool) -> bool {
        self.deliveries.iter().enumerate().any(|(place, (process, late))| {
            self.deliveries[..place]
                .iter()
                .any(|(other, early)| other == process && must_precede(*late, *early))
        })
    }

    /// The claims that a line can make, each as the words before and after `is` or `are`, and whether it is true.
    fn claims(&self, dice: &mut Dice) -> Vec<(String, String, bool)> {
        let (paths, count) = (self.paths(), self.events.len());
        let mut claims = Vec::new();
        for _ in 0..6 {
            let [one, other] = [(); 2].map(|()| dice.below(count));
            let [first, second] = [one, other].map(|id| &self.events[id].name);
            claims.push((format!("{first} is"), format!("before {second}"), paths[other][one]));
            let are_concurrent = one != other && !paths[other][one] && !paths[one][other];
            claims.push((format!("{first} and {second} are"), "concurrent".to_owned(), are_concurrent));
        }
        for _ in 0..3 {
            let mut last = Vec::from_iter((0..=self.processes).map(|_| dice.below(count)));
            last.sort_by_key(|id| self.events[*id].process);
            last.dedup_by_key(|id| self.events[*id].process);
            let is_inside = |id: usize| {
                last.iter().any(|it| self.events[*it].process == self.events[id].process && id <= *it)
            };
            let is_closed = (0..count)
                .all(|id| !is_inside(id) || (0..count).all(|other| !paths[id][other] || is_inside(other)));
            let names = Vec::from_iter(last.iter().map(|id| self.events[*id].name.as_str())).join(", ");
            claims.push((format!("the cut after {names} is"), "consistent".to_owned(), is_closed));
        }
        let place = |process, send| self.deliveries.iter().position(|it| *it == (process, send));
        let has_in_order =
            |process, one, other| place(process, one).zip(place(process, other)).is_some_and(|(a, b)| a < b);
        let orders = [
            (
                "fifo",
                self.violates(|one, other| {
                    one < other && self.events[one].process == self.events[other].process
                }),
            ),
            ("causal", self.violates(|one, other| paths[other][one])),
            (
                "total",
                self.violates(|one, other| {
                    (0..self.processes).any(|process| has_in_order(process, one, other))
                }),
            ),
        ];
        claims.extend(
            orders.map(|(order, is_violated)| {
                (format!("{order} order is"), "violated".to_owned(), is_violated)
            }),
        );
        claims
    }
}

#[test]
fn clocks_happened_before_cuts_and_orders_agree_with_the_graph_of_events() {
    let trues = (0..few(10_000)).into_par_iter().map(|seed| {
        let dice = &mut Dice::new(seed, 0);
        let lines = 2 + dice.below(12);
        let model = Model::random(dice, lines);
        let claims = model.claims(dice);
        let expecting = |is_right: bool| {
            let line = |(subject, predicate, is_true): &(String, String, bool)| {
                format!("expect {subject} {}{predicate}\n", if *is_true == is_right { "" } else { "not " })
            };
            model.text.clone() + String::from_iter(claims.iter().map(line)).as_str()
        };
        let right = holding(&expecting(true));
        let unmet =
            draft(&expecting(false)).steps().iter().filter(|line| line.verdict == LineStatus::NotMet).count();
        assert_eq!(unmet, claims.len(), "{}", expecting(false));

        let (paths, events) = (model.paths(), &execution(&right).events);
        assert_eq!(events.len(), model.events.len(), "{}", model.text);
        let mut longest_path: Vec<u32> = Vec::new();
        for (id, event) in events.iter().enumerate() {
            longest_path.push(1 + model.parents(id).map(|parent| longest_path[parent]).max().unwrap_or(0));
            let known = |process| {
                (0..=id)
                    .filter(|it| model.events[*it].process == process && (*it == id || paths[id][*it]))
                    .count()
            };
            let vector = Vec::from_iter((0..model.processes).map(|process| known(process) as u32));
            assert_eq!((event.lamport, &event.vector), (longest_path[id], &vector), "{}", model.text);
        }
        Vec::from_iter(claims.iter().rev().take(4).map(|(.., is_true)| usize::from(*is_true)))
    });
    let trues = trues.collect::<Vec<_>>();
    let [total, causal, fifo, cut] =
        [0, 1, 2, 3].map(|claim| trues.iter().map(|it| it[claim]).sum::<usize>());
    println!(
        "{} executions: {fifo} violate FIFO, {causal} causal and {total} total order; {cut} last cuts are consistent",
        trues.len()
    );
    assert!([total, causal, fifo, cut].iter().all(|count| (1..trues.len()).contains(count)));
}

#[test]
fn each_step_of_a_chain_is_on_one_process_or_along_one_message() {
    for seed in 0..few(2_000) {
        let dice = &mut Dice::new(seed, 1);
        let model = Model::random(dice, 12);
        let last = model.events.len() - 1;
        let Some(first) = model.paths()[last].iter().position(|is_before| *is_before) else { continue };
        let asked = holding(&format!(
            "{}is {} before {}?",
            model.text, model.events[first].name, model.events[last].name
        ));
        let answer = &asked.steps().last().unwrap().sentences[0];
        let id = |name: &str| (0..=last).find(|id| execution(&asked).name(*id) == name).unwrap();
        let chain =
            Vec::from_iter(answer.split_once(": ").unwrap().1.trim_end_matches('.').split(" → ").map(id));
        let is_step = |two: &[usize]| {
            let (one, next) = (&model.events[two[0]], &model.events[two[1]]);
            next.send == Some(two[0]) || one.process == next.process && two[0] < two[1]
        };
        assert!(
            chain.starts_with(&[first]) && chain.ends_with(&[last]) && chain.windows(2).all(is_step),
            "{answer}\n{}",
            model.text
        );
    }
}
