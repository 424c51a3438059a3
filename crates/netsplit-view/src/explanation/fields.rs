//! The fields of a script's servers: which of their changes matter to a property, and the words for them.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::pausing::pause;
use netsplit_sim::describe::node_names::in_text_of_run;
use netsplit_sim::describe::{Field, NodeView, Panel, Violation, Window};
use netsplit_sim::event::EventKind;
use netsplit_sim::id::{NodeId, Step};
use netsplit_sim::run::{Status, Stopped};
use netsplit_words::say;

use super::case::Case;
use super::scene::Scene;
use crate::diagram::story::{Aspect, Cell, Change};

/// The changes of a script's fields are followed for so many steps.
const FOLLOWED: u64 = 5_000;
/// The most characters of a field's value in a sentence, and of a field in a box.
const LONGEST_VALUE: usize = 24;
const LONGEST_BOX: usize = 20;
/// The most fields of a sentence, and of a box.
const MOST_TOLD: usize = 3;
const MOST_IN_BOX: usize = 2;

/// The name of a field or of a map's entry, and its value.
pub(super) type Named = (String, String);

/// A step that has changed what a property reads at one server.
pub(super) struct FieldChange {
    pub(super) step: Step,
    pub(super) server: NodeId,
    fields: Vec<(&'static str, String)>,
    /// Whether it has brought a number or a name that the violation quotes.
    is_quoted: bool,
    /// Whether no other server had these values. Otherwise the server has probably just caught up.
    is_new: bool,
}

impl Case {
    /// The changes, by how much they matter: that of the last step, the last at each server that the violation names,
    /// those that it quotes, and then the latest news.
    pub(super) async fn field_changes(
        &mut self,
        Violation { property, note }: Violation,
        named: &BTreeSet<NodeId>,
    ) -> Result<Vec<FieldChange>, Stopped> {
        let first = Step(self.end.0.saturating_sub(FOLLOWED));
        self.go(first).await?;
        let read = |case: &Self, server| case.run.checks().fields_read(property, server);
        let mut values = BTreeMap::from_iter(self.run.topology().servers().map(|it| (it, read(self, it))));
        let mut changes = Vec::new();
        // The script has written these texts from the same values as its fields.
        let texts = Vec::from_iter(self.run.about().text_arguments(&note).map(|text| in_text_of_run(&text)));
        let quoted = texts.iter().flat_map(|text| words(text));
        let quoted = BTreeSet::from_iter(quoted.filter(|word| word.contains(|it: char| it.is_ascii_digit())));
        for step in (first.0 + 1..=self.end.0).map(Step) {
            self.go(step).await?;
            let event = self.tape.event(step);
            let Some(server) = event.node.filter(|node| !node.is_client()) else { continue };
            let now = read(self, server);
            let before = values.get(&server);
            let fields =
                Vec::from_iter(now.iter().filter(|it| before.is_none_or(|old| !old.contains(it))).cloned());
            if !fields.is_empty() {
                let is_new = values.values().all(|other| fields.iter().any(|field| !other.contains(field)));
                // What a restart loses is told with the restart.
                if step == self.end || !matches!(event.kind, Some(EventKind::Intervene { .. })) {
                    let is_quoted = fields.iter().any(|(name, value)| {
                        let old = before.into_iter().flatten().find(|(other, _)| other == name);
                        let is_old = |word| old.is_some_and(|(_, old)| words(old).any(|it| it == word));
                        words(value).any(|word| quoted.contains(word) && !is_old(word))
                    });
                    changes.push(FieldChange { step, server, fields, is_quoted, is_new });
                }
                values.insert(server, now);
            }
            pause().await;
        }
        let mut seen = BTreeSet::new();
        let ranked = changes.into_iter().rev().filter_map(|change| {
            let is_earlier = change.step < self.end;
            let is_last = is_earlier && seen.insert(change.server);
            let is_named = named.contains(&change.server);
            // An older change of another server would leave a box on its lane that is no longer true. And what a timer
            // does to such a server is rarely a cause.
            let is_reaction = named.is_empty() || self.tape.event(change.step).handles.is_some();
            let rank = (is_earlier, !(is_last && is_named), !change.is_quoted, !is_named && !change.is_new);
            (is_named || !is_earlier || (is_last || change.is_quoted) && is_reaction)
                .then_some((rank, change))
        });
        let mut ranked = Vec::from_iter(ranked);
        ranked.sort_by_key(|(rank, _)| *rank);
        Ok(ranked.into_iter().map(|(_, change)| change).collect())
    }

    /// The scene of a change. Of a long list or a map, it tells only what is new.
    pub(super) async fn changing(&mut self, change: &FieldChange) -> Result<Scene, Stopped> {
        let FieldChange { step, server: node, ref fields, .. } = *change;
        self.go(Step(step.0.saturating_sub(1))).await?;
        let before = self.run.node_in(node, Window::ALL);
        self.go(step).await?;
        let after = self.run.node_in(node, Window::ALL);
        let (mut sentences, mut short, mut long) = (Vec::new(), Vec::new(), Vec::new());
        for (field, value) in fields {
            let (old, mut new) = (entries(&before, field), entries(&after, field));
            new.retain(|entry| is_short(&entry.1) && !old.contains(entry));
            let added = items(&after, field).strip_prefix(&items(&before, field)[..]).map(|it| it.join(", "));
            if self.run.facts().is_role_field(field) {
                sentences.extend(self.new_role(step));
            } else if !new.is_empty() {
                short.append(&mut new);
            } else if is_short(value) {
                short.push(((*field).to_owned(), value.clone()));
            } else if let Some(items) = added.filter(|added| is_short(added)) {
                sentences.push(say!("{node} adds {items} to {field}.", node, items, field));
            } else {
                long.push(*field);
            }
        }
        sentences.extend(listing(&short).map(|fields| say!("{node} now has {fields}.", node, fields)));
        if sentences.is_empty() && !long.is_empty() {
            sentences.push(say!("{node} changes {fields}.", node, fields = long.join(", ")));
        }
        let mut scene = self.decision(step);
        if self.noted(step).is_none() {
            sentences.into_iter().for_each(|sentence| scene.say(sentence));
        }
        scene.marks.extend(self.field_box(step, node, &short));
        self.add_timeout(&mut scene);
        Ok(scene)
    }

    /// A box of the first fields that fit in one. A role has its own box.
    pub(super) fn field_box(
        &self,
        step: Step,
        server: NodeId,
        fields: &[Named],
    ) -> Option<(Step, NodeId, Change)> {
        let facts = self.run.facts();
        let labels = fields.iter().filter(|(name, _)| !facts.is_role_field(name));
        let labels = labels.map(|(name, value)| format!("{name} {value}"));
        let labels = labels.filter(|label| label.chars().count() <= LONGEST_BOX).take(MOST_IN_BOX);
        let cells = Vec::from_iter(labels.map(|label| Cell { label, ..Cell::default() }));
        (!cells.is_empty()).then_some((step, server, Change::Shows(Aspect::Details, cells)))
    }

    /// The fields of a server after a step that are short enough for a sentence.
    pub(super) async fn fields_after(&mut self, step: Step, server: NodeId) -> Result<Vec<Named>, Stopped> {
        self.go(step).await?;
        let view = self.run.node(server);
        let mut all = Vec::new();
        for Field { name, value, .. } in &view.fields {
            let entries = entries(&view, name);
            all.extend(if entries.is_empty() { vec![((*name).to_owned(), value.clone())] } else { entries });
        }
        all.retain(|(_, value)| is_short(value));
        Ok(all)
    }

    /// Those of them that the step has changed, whether a property reads them or not.
    pub(super) async fn fields_set(&mut self, step: Step, server: NodeId) -> Result<Vec<Named>, Stopped> {
        let before = self.fields_after(Step(step.0.saturating_sub(1)), server).await?;
        let mut after = self.fields_after(step, server).await?;
        after.retain(|field| !before.contains(field));
        Ok(after)
    }

    /// The faults of these servers, with what each has forgotten in its restart.
    pub(super) async fn forgetting(&mut self, servers: &BTreeSet<NodeId>) -> Result<Vec<Scene>, Stopped> {
        let mut scenes = self.outages(servers, self.tape.first()..=self.end);
        for scene in &mut scenes {
            let Some((server, crash, restart)) = self.restart_in(scene) else { continue };
            let mut lost = self.fields_after(Step(crash.0.saturating_sub(1)), server).await?;
            let kept = self.fields_after(restart, server).await?;
            lost.retain(|field| !kept.contains(field));
            scene
                .sentences
                .extend(listing(&lost).map(|value| say!("{server} no longer has {value}.", server, value)));
        }
        Ok(scenes)
    }

    /// The server of an outage that has ended, with the first and the last step of the outage.
    pub(super) fn restart_in(&self, outage: &Scene) -> Option<(NodeId, Step, Step)> {
        let (start, end) = (*outage.steps.first()?, *outage.steps.last()?);
        let server = self.tape.event(end).node?;
        (self.run.status_at(server, start).0 == Status::Crashed && start < end)
            .then_some((server, start, end))
    }
}

/// `term = 2; voted_for = 3`. A value may have commas of its own.
pub(super) fn listing(fields: &[Named]) -> Option<String> {
    let told = fields.iter().take(MOST_TOLD).map(|(name, value)| format!("{name} = {value}"));
    (!fields.is_empty()).then(|| Vec::from_iter(told).join("; "))
}

fn is_short(value: &str) -> bool {
    (1..=LONGEST_VALUE).contains(&value.chars().count())
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_alphanumeric())
}

/// The entries of a field, if it is a map.
fn entries(view: &NodeView, field: &str) -> Vec<Named> {
    let rows = view.panels.iter().flat_map(|panel| match panel {
        Panel::Table(table) if table.title == field => &table.rows[..],
        _ => &[],
    });
    rows.filter_map(|row| Some((format!("{field}[{}]", row.first()?), row.get(1)?.clone()))).collect()
}

/// The items of a field, if it is a list.
fn items<'a>(view: &'a NodeView, field: &str) -> Vec<&'a str> {
    let list = view.logs().filter(|list| list.list_name() == Some(field));
    list.flat_map(|list| &list.entries).map(|item| &*item.title).collect()
}
