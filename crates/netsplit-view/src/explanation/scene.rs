//! A sentence of an explanation, and what is drawn for it.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::history::OpRow;
use netsplit_sim::id::{NodeId, Step};

use super::StoppedMessage;
use crate::diagram::story::Change;
use crate::tape::MessageIndex;

/// An explanation before it is drawn.
#[derive(Default)]
pub(super) struct Outline {
    pub(super) title: String,
    /// In any order, except that the last is the conclusion.
    pub(super) scenes: Vec<Scene>,
    /// The key whose values the boxes show.
    pub(super) key: Option<u32>,
    /// Whether the conclusion is good news.
    pub(super) went_well: bool,
    /// Whether the cause may lie elsewhere.
    pub(super) is_partial: bool,
}

impl Outline {
    pub(super) fn add_before_conclusion(&mut self, scenes: Vec<Scene>) {
        let conclusion = self.scenes.len().saturating_sub(1);
        self.scenes.splice(conclusion..conclusion, scenes);
    }
}

#[derive(Default)]
pub(super) struct Scene {
    pub(super) sentences: Vec<String>,
    /// The step at which it is true. Scenes are in the order of these.
    pub(super) at: Step,
    /// The step of its first sentence, if later ones have been added.
    pub(super) begins: Option<Step>,
    /// The entries of the fault schedule that its sentences name.
    pub(super) named: Vec<usize>,
    /// The steps after which a server's state is shown.
    pub(super) steps: BTreeSet<Step>,
    /// The messages outside its rounds.
    pub(super) messages: BTreeSet<MessageIndex>,
    /// Those of them that it says have not arrived. If one does, that is drawn with a later scene.
    pub(super) missing: BTreeSet<MessageIndex>,
    /// What it says has kept each of those from its receiver.
    pub(super) stopped: Vec<StoppedMessage>,
    /// How many lost messages an arrow stands for, if that is more than one.
    pub(super) repeats: BTreeMap<MessageIndex, usize>,
    pub(super) rounds: Vec<Round>,
    /// The requests that have a bar.
    pub(super) requests: Vec<OpRow>,
    /// The request whose answer is wrong, by its invocation.
    pub(super) wrong: Option<Step>,
    /// Further boxes and words on the lanes.
    pub(super) marks: Vec<(Step, NodeId, Change)>,
}

/// The messages of one kind that a node had received when it decided, one from each sender.
pub(super) struct Round {
    pub(super) node: NodeId,
    pub(super) at: Step,
    pub(super) kind: u8,
    pub(super) answers: Vec<MessageIndex>,
    /// What the node had sent to get them.
    pub(super) questions: Vec<MessageIndex>,
}

impl Scene {
    pub(super) fn at(at: Step) -> Self {
        Self { at, ..Self::default() }
    }

    /// Adds a sentence, unless it has been said.
    pub(super) fn say(&mut self, sentence: String) {
        if !self.sentences.contains(&sentence) {
            self.sentences.push(sentence);
        }
    }

    pub(super) fn all_messages(&self) -> impl Iterator<Item = MessageIndex> {
        let of_rounds = self.rounds.iter().flat_map(|round| round.answers.iter().chain(&round.questions));
        self.messages.iter().chain(of_rounds).copied()
    }

    /// Continues it with a later scene.
    pub(super) fn append(&mut self, mut later: Self) {
        self.begins = if self.sentences.is_empty() { later.begins } else { self.begins.or(Some(self.at)) };
        later.sentences.into_iter().for_each(|sentence| self.say(sentence));
        self.at = self.at.max(later.at);
        self.named.append(&mut later.named);
        self.steps.append(&mut later.steps);
        self.messages.append(&mut later.messages);
        self.missing.append(&mut later.missing);
        self.stopped.append(&mut later.stopped);
        self.repeats.append(&mut later.repeats);
        self.rounds.append(&mut later.rounds);
        self.requests.append(&mut later.requests);
        self.wrong = self.wrong.or(later.wrong);
        self.marks.append(&mut later.marks);
    }
}
