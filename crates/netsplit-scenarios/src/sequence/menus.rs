//! The lines that a menu offers, and the line for a wall that somebody has drawn.

use std::collections::BTreeSet;

use netsplit_sim::describe::notation::Names;
use netsplit_sim::event::Sent;
use netsplit_sim::id::{Link, MessageId, NodeId, Step};
use netsplit_sim::intervention::Intervention;
use netsplit_sim::run::{Run, Status};

use super::forms::{CLIENT_READ, CLIENT_WRITE, CUT, Clauses, DELIVERY, Form, Kind, Part, READ, WRITE};
use super::own_menus::{self, Sample};
use super::record::NEVER;
use super::{Draft, LineResult};
use crate::registry::sequence_names::is_word;
use crate::stepping;

/// So many late messages are among a server's usual offers.
const USUAL_LATE: usize = 2;

/// A line that could come next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The line, or its beginning if servers are still to be chosen.
    pub text: String,
    /// What it needs, or what it is about.
    pub kind: OfferKind,
    /// Whether a short menu has it.
    pub is_usual: bool,
}

/// What an offer needs, or what it is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OfferKind {
    /// It is complete.
    Whole,
    /// It crashes or restarts a server.
    Crash,
    /// It pauses or resumes a server.
    Pause,
    /// It needs the voters of this server.
    Voters(NodeId),
    /// It needs those who hear this server.
    Hearers(NodeId),
    /// It delivers a message that was lost.
    Late,
}

impl Offer {
    fn new(text: String, kind: OfferKind, is_usual: bool) -> Self {
        Self { text, kind, is_usual }
    }

    /// The server that others are to be chosen for.
    pub fn subject(&self) -> Option<NodeId> {
        match self.kind {
            OfferKind::Voters(server) | OfferKind::Hearers(server) => Some(server),
            OfferKind::Whole | OfferKind::Crash | OfferKind::Pause | OfferKind::Late => None,
        }
    }

    /// The whole line, once the servers are chosen.
    pub fn completed(&self, run: &dyn Run, chosen: &BTreeSet<NodeId>, is_answered: bool) -> String {
        match (chosen.is_empty(), is_answered) {
            (true, _) => format!("{} nobody", self.text),
            (false, true) => format!("{} {}", self.text, list(run, chosen)),
            (false, false) => format!("{} {}, unanswered", self.text, list(run, chosen)),
        }
    }
}

/// A server at the cursor, as far as its menu depends on it.
pub(super) struct Situation {
    pub(super) name: String,
    status: Status,
    leads: bool,
    pub(super) has_leaders: bool,
    pub(super) new_value: String,
    pub(super) last_index: u64,
    /// Its running timers, in a system where those are the only way to make a server act by itself.
    pub(super) timers: Vec<String>,
    pub(super) has_typed_logs: bool,
    pub(super) longest_typed_log: u64,
    /// Whether questions about entries have an answer.
    pub(super) has_plain_logs: bool,
}

impl Situation {
    fn of(draft: &Draft, run: &dyn Run, server: NodeId) -> Self {
        let facts = *run.facts().sequences();
        let is_offered = |timer| facts.consensus.is_none() && stepping::expiry(run, server, timer).is_some();
        let timers = facts.timers.iter().filter(|(_, timer)| is_offered(*timer));
        Self {
            name: name(run, server),
            status: run.status(server),
            leads: leads(run, server),
            has_leaders: facts.consensus.is_some(),
            new_value: new_value(run, &[]),
            last_index: run.node(server).logs().next().map_or(0, |log| log.last),
            timers: timers.map(|(name, _)| (*name).to_owned()).collect(),
            has_typed_logs: draft.first_step() > 0,
            longest_typed_log: draft.longest_typed_log() as u64,
            has_plain_logs: draft.answers_about_entries(),
        }
    }

    pub(super) fn may_stand(&self) -> bool {
        !self.leads && self.status != Status::Paused
    }

    /// Whether it takes requests.
    pub(super) fn serves(&self) -> bool {
        self.status == Status::Up && (self.leads || !self.has_leaders)
    }

    pub(super) fn if_leading(&self, entries: Vec<Entry>) -> Vec<Entry> {
        if self.has_leaders && self.leads { entries } else { Vec::new() }
    }

    /// An entry for a fault if the server has one of these statuses, each with whether it is usual then.
    pub(super) fn if_status(&self, statuses: &[(Status, bool)]) -> Vec<Entry> {
        let current = statuses.iter().filter(|(status, _)| *status == self.status);
        current.map(|(_, is_usual)| Entry::whole([&self.name], *is_usual)).collect()
    }
}

/// How a form appears in a menu.
pub(super) struct Entry {
    blanks: Vec<String>,
    /// Whether the servers that it reaches are chosen next.
    has_audience: bool,
    is_usual: bool,
}

impl Entry {
    pub(super) fn whole<const N: usize>(blanks: [&String; N], is_usual: bool) -> Self {
        Self { blanks: blanks.into_iter().cloned().collect(), has_audience: false, is_usual }
    }

    pub(super) fn to_some<const N: usize>(blanks: [&String; N], is_usual: bool) -> Self {
        Self { has_audience: true, ..Self::whole(blanks, is_usual) }
    }

    fn offer(&self, form: &Form, server: NodeId, status: Status) -> Offer {
        let line = form.written(&self.blanks);
        let kind = match form.clauses {
            _ if !self.has_audience => return Offer::new(line, kind_of_whole(form, status), self.is_usual),
            Clauses::Voters => OfferKind::Voters(server),
            _ => OfferKind::Hearers(server),
        };
        Offer::new(line + form.clauses.opening().as_str(), kind, self.is_usual)
    }
}

/// What a complete line of this form does to a server with this status.
fn kind_of_whole(form: &Form, status: Status) -> OfferKind {
    match (form.kind, status, form.stops) {
        (Kind::Fault, _, Status::Paused) | (Kind::Fault, Status::Paused, Status::Up) => OfferKind::Pause,
        (Kind::Fault | Kind::LostDisk, ..) => OfferKind::Crash,
        _ => OfferKind::Whole,
    }
}

/// What a server can do at the cursor of a sequence's run, in groups.
pub fn of_server(draft: &Draft, run: &dyn Run, server: NodeId) -> Vec<Vec<Offer>> {
    let situation = Situation::of(draft, run, server);
    let group = |kinds: &[Kind]| {
        let forms = draft.plan().forms.iter().filter(|form| kinds.contains(&form.kind));
        let entries = |form: &Form| match form.own {
            Some(_) => own_entries(draft, run, form, server),
            None => (form.menu)(&situation),
        };
        let offers = |form: &&Form| {
            Vec::from_iter(entries(form).iter().map(|it| it.offer(form, server, situation.status)))
        };
        Vec::from_iter(forms.flat_map(offers))
    };
    let mut faults = group(&[Kind::Fault, Kind::LostDisk]);
    tiny_sort::stable::sort_by_key(&mut faults, |offer| !offer.is_usual);
    let mut late = late_messages(draft, run, |link| link.to == server);
    late.iter_mut().filter(|offer| offer.is_usual).skip(USUAL_LATE).for_each(|offer| offer.is_usual = false);
    let sent = late_messages(draft, run, |link| link.from == server);
    late.extend(sent.into_iter().map(|offer| Offer { is_usual: false, ..offer }));
    vec![group(&[Kind::Action, Kind::Request]), faults, late, group(&[Kind::Question, Kind::Wait])]
}

/// A short menu has the actions of a script that are possible.
fn own_entries(draft: &Draft, run: &dyn Run, form: &Form, server: NodeId) -> Vec<Entry> {
    let mut entries = Vec::new();
    for Sample { blanks, holds } in own_menus::samples(draft, run, form, server) {
        let is_usual = holds && run.status(server) == Status::Up;
        let is_for_all = !form.parts.contains(&Part::OwnServer);
        entries.push(Entry { blanks: blanks.clone(), has_audience: false, is_usual });
        entries.extend(holds.then_some(Entry {
            blanks,
            has_audience: true,
            is_usual: is_usual && is_for_all,
        }));
    }
    entries
}

/// A client's reads and writes, at each server.
pub fn of_client(draft: &Draft, run: &dyn Run, client: NodeId) -> Vec<Vec<Offer>> {
    // A line with a mistake can name a client in a system that takes no requests.
    if draft.plan().forms.iter().all(|form| form.kind != Kind::Request) {
        return Vec::new();
    }
    let at_each = |[named, unnamed]: [&Form; 2], content: String| {
        let line = |server| match is_named(run, client) {
            true => named.written(&[name(run, client), content.clone(), name(run, server)]),
            false => unnamed.written(&[name(run, server), content.clone()]),
        };
        run.topology().servers().map(|server| Offer::new(line(server), OfferKind::Whole, true)).collect()
    };
    vec![at_each([&CLIENT_WRITE, &WRITE], new_value(run, &[])), at_each([&CLIENT_READ, &READ], String::new())]
}

/// The lost messages between two nodes, and the cut between them.
pub fn of_link(draft: &Draft, run: &dyn Run, link: Link) -> Vec<Vec<Offer>> {
    // The text may have lost a server since the link was chosen.
    if ![link.from, link.to].into_iter().all(|id| run.topology().contains(id)) {
        return Vec::new();
    }
    let both = BTreeSet::from([link, link.reversed()]);
    let cut = cut(run, &both).filter(|_| !both.iter().all(|link| run.is_cut(*link)));
    let cut = cut.map(|text| Offer::new(text, OfferKind::Whole, true));
    vec![late_messages(draft, run, |link| both.contains(&link)), Vec::from_iter(cut)]
}

/// The same for the link of a message, with the line that delivers this message first.
pub fn of_message(draft: &Draft, run: &dyn Run, id: MessageId) -> Vec<Vec<Offer>> {
    let mut groups = of_link(draft, run, id.link);
    let withheld = withheld(draft, run);
    let own = withheld.iter().position(|sent| sent.id == id).and_then(|place| {
        let sent = withheld[place];
        let is_alike = |other: &&&Sent| (other.id.link, other.kind) == (id.link, sent.kind);
        let older = Vec::from_iter(withheld[..place].iter().filter(is_alike).map(|other| other.id));
        late_message(run, sent, distinguishing_word(run, id, &older).as_deref())
    });
    if let Some((own, late)) = own.zip(groups.first_mut()) {
        late.retain(|other| other.text != own.text);
        late.insert(0, Offer { is_usual: true, ..own });
    }
    groups
}

/// A line delivers the oldest message of its kind, unless it names a word that only a later one of a script carries.
fn distinguishing_word(run: &dyn Run, id: MessageId, older: &[MessageId]) -> Option<String> {
    run.facts().sequences().script.filter(|_| !older.is_empty())?;
    // A message can be read only while it is in flight.
    let mut fork = run.fork();
    let mut words_in = |id: MessageId| {
        let sends = |step: &Step| run.sent(*step).iter().any(|sent| sent.id == id);
        fork.seek_step((1..=run.step().0).map(Step).find(sends)?).ok()?;
        Some(fork.checks().script()?.words_in(id))
    };
    let taken = Option::<Vec<_>>::from_iter(older.iter().map(|other| words_in(*other)))?.concat();
    let words = words_in(id)?.into_iter().filter(|word| is_word(word) && !taken.contains(word));
    words.min_by_key(|word| !word.starts_with(char::is_alphabetic))
}

/// A line for each kind of message that is withheld on one of these links, the latest first.
fn late_messages(draft: &Draft, run: &dyn Run, is_meant: impl Fn(Link) -> bool) -> Vec<Offer> {
    let mut offers = Vec::new();
    for sent in withheld(draft, run).into_iter().rev().filter(|sent| is_meant(sent.id.link)) {
        offers.extend(late_message(run, sent, None).filter(|offer| !offers.contains(offer)));
    }
    offers
}

fn late_message(run: &dyn Run, sent: &Sent, word: Option<&str>) -> Option<Offer> {
    let facts = *run.facts().sequences();
    let (kind, _) = facts.messages.iter().find(|(_, kind)| *kind == sent.kind)?;
    let what = Vec::from_iter([*kind].into_iter().chain(word)).join(" ");
    let Link { from, to } = sent.id.link;
    let can_arrive = run.status(to) == Status::Up && !run.is_cut(sent.id.link);
    let text = DELIVERY.written(&[what, name(run, from), name(run, to)]);
    Some(Offer::new(text, OfferKind::Late, can_arrive && !facts.routine.contains(&sent.kind)))
}

/// The messages between servers that the author's lines have withheld, and not delivered yet. A new line goes on from
/// before an attempt or a line that has failed, so what those have done does not count.
pub(super) fn withheld<'run>(draft: &Draft, run: &'run dyn Run) -> Vec<&'run Sent> {
    let has_failed = |line: &&LineResult| line.verdict.ends_playing();
    let failure = draft.steps().last().filter(has_failed).map(|line| line.period[0]);
    let mut ids = BTreeSet::new();
    for (entry, kept) in run.fault_schedule()[..run.applied()].iter().zip(&draft.played().record.script) {
        if entry.at != kept.at || failure.is_some_and(|start| entry.at >= start) {
            break;
        }
        match entry.what {
            _ if draft.step_at_time(entry.at) <= draft.first_step() => continue,
            Intervention::Drop(id) | Intervention::Retime(id, NEVER) => ids.insert(id),
            Intervention::Retime(id, _) => ids.remove(&id),
            _ => continue,
        };
    }
    let sent = stepping::sent_from(run, Step(1));
    sent.filter(|sent| ids.contains(&sent.id) && !sent.id.link.from.is_client()).collect()
}

/// The `cut` of a wall. `None` if it only cuts off clients that have no name.
pub fn cut(run: &dyn Run, links: &BTreeSet<Link>) -> Option<String> {
    let named =
        Vec::from_iter(links.iter().filter(|link| is_named(run, link.from) && is_named(run, link.to)));
    let senders = BTreeSet::from_iter(named.iter().map(|link| link.from));
    if !links.contains(&named.first()?.reversed()) {
        let receivers = named.iter().map(|link| link.to).collect();
        return Some(CUT.written(&[format!("{} > {}", list(run, &senders), list(run, &receivers))]));
    }
    // Clients have no links to each other, so only the servers show on which side a node is.
    let is_cut = |from, to| links.contains(&Link::new(from, to));
    let are_together = |one, other| run.topology().servers().all(|to| is_cut(one, to) == is_cut(other, to));
    let (mut sides, mut rest) = (Vec::new(), senders);
    while let Some(&first) = rest.first() {
        let (side, others) = rest.into_iter().partition(|id| are_together(first, *id));
        sides.push(list(run, &side));
        rest = others;
    }
    Some(CUT.written(&[sides.join(" | ")]))
}

/// A value that is no name in the text yet: A to Z, and then A2 and so on.
pub(super) fn new_value(run: &dyn Run, used: &[String]) -> String {
    let Names { servers, clients, keys, values } = run.names().cloned().unwrap_or_default();
    let taken =
        [servers, clients, keys, used.to_vec(), values.into_iter().map(|(_, word)| word).collect()].concat();
    let numbered = (2_u32..).flat_map(|round| ('A'..='Z').map(move |letter| format!("{letter}{round}")));
    let mut all = ('A'..='Z').map(String::from).chain(numbered);
    all.find(|word| !taken.iter().any(|name| name.eq_ignore_ascii_case(word))).unwrap_or_default()
}

/// Whether a server runs and leads at the cursor.
pub(super) fn leads(run: &dyn Run, server: NodeId) -> bool {
    let role = run.roles(server).iter().rfind(|(since, _)| since.step <= run.step());
    run.status(server) == Status::Up && role.is_some_and(|(_, role)| run.facts().is_leader(*role))
}

fn is_named(run: &dyn Run, id: NodeId) -> bool {
    !id.is_client() || run.names().is_some_and(|names| usize::from(id.index()) < names.clients.len())
}

fn name(run: &dyn Run, id: NodeId) -> String {
    run.names().map_or_else(|| id.to_string(), |names| names.node(id))
}

fn list(run: &dyn Run, nodes: &BTreeSet<NodeId>) -> String {
    Vec::from_iter(nodes.iter().map(|id| name(run, *id))).join(", ")
}
