//! The view of a server that runs a script: its state by field name, the first short field as its badge, and
//! its lists next to those of the other servers.

use std::rc::Rc;

use netsplit_script::Data;
use netsplit_script::show::Show;
use netsplit_sim::describe::display::{Annotations, Presentation};
use netsplit_sim::describe::node_names::in_text_of_run;
use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts, SideWords};
use netsplit_sim::describe::{Field, LogCell, LogPanel, Panel, TablePanel};
use netsplit_sim::note;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_sim::transitions::Transitions;

use super::about::{CLIENT, rules};
use super::properties::NO_MISTAKE;
use super::role::ScriptRole;
use super::transitions::ScriptTransitions;
use super::{Config, Machine, Message, Scripted, annotations, labels, sequences, store};
use crate::kit::prelude::*;

/// The field that holds a server's role.
pub(super) const ROLE: &str = "role";
/// The field that is shown beside a server, if it is not its badge.
const ROUND: &str = "round";
/// The field that holds the reason why a server has stopped.
pub(super) const MISTAKE: &str = "mistake";
/// Maximum length of a field's value. Longer values are shown only in a panel.
const FIELD: usize = 60;
/// Maximum number of characters in a badge.
pub(super) const BADGE: usize = 9;

impl Describe for Scripted {
    fn about() -> &'static About {
        Self::unwritten()
    }

    fn about_of(config: &Config) -> &'static About {
        &config.described.about
    }

    fn facts(config: &Config, _about: &About) -> Facts {
        let facts = super::about::facts(config.script.names()).with_sequences(config.described.sequences);
        if store::field(config).is_none() {
            return facts;
        }
        let precedence = if facts.has_leaders() { Precedence::Leader } else { Precedence::Timestamps };
        facts.with_replicas().with_precedence(Some(precedence))
    }

    fn replicas(world: &World<Self>) -> Replicas {
        store::replicas(world)
    }

    fn copies(world: &World<Self>, server: NodeId, _keys: &[u32]) -> Vec<StoredCopy> {
        store::copies(world, server)
    }

    fn message_content(config: &Config, message: &Message) -> Option<String> {
        sequences::content(config, message)
    }

    fn configure(settings: &Settings, _topology: Topology) -> Result<Config, BadSetting> {
        Config::of(settings)
    }

    fn fields_read(
        world: &World<Self>,
        _: &dyn Run,
        property: u16,
        server: NodeId,
    ) -> Vec<(&'static str, String)> {
        let (config, own) = (world.config(), usize::from(property).checked_sub(1));
        let Some((own, machine)) = own.zip(world.server(server)) else { return Vec::new() };
        let read = config.script.fields_read(&[own]);
        let names =
            config.described.fields.iter().filter(|name| read.as_ref().is_none_or(|it| it.contains(**name)));
        let value = |name| in_text_of_run(&machine.state.get(name).unwrap_or_default().to_string());
        names.map(|name| (*name, value(name))).collect()
    }

    fn transitions(world: &World<Self>, properties: &[u16]) -> Option<Box<dyn Transitions>> {
        Some(Box::new(ScriptTransitions::new(world, properties)))
    }

    fn server(
        config: &Config,
        _id: NodeId,
        up: Option<&Machine>,
        disk: Images<'_, Self>,
        window: Window,
    ) -> NodeView {
        let state = up.map_or_else(|| disk.live.state(&config.script), |machine| Data::clone(&machine.state));
        let names = &config.script.names().fields;
        let known =
            || names.iter().filter(|name| *name != ROLE).filter_map(|name| Some((name, state.get(name)?)));
        let short = || {
            // Formatting a long list only to discard it would take most of the time of a diagram.
            let may_fit = |value: &Data| !value.value().as_array_ref().is_ok_and(|items| items.len() > FIELD);
            let texts = known()
                .filter(move |(_, value)| may_fit(value))
                .map(|(name, value)| (name, value.to_string()));
            texts.filter(|(_, text)| text.chars().count() <= FIELD)
        };
        let mistake = up.filter(|machine| machine.stopped.is_some()).map(|machine| Field {
            name: MISTAKE,
            value: machine.why.to_string(),
            meaning: "Why it has stopped.",
        });
        // A true field is shown by its name, and a false one is not shown.
        let badge = short().flat_map(|(name, text)| match &*text {
            "true" => [name.clone(), String::new()],
            "false" => [String::new(), String::new()],
            _ => [format!("{name} {text}"), text],
        });
        NodeView {
            role: Self::role(config, up),
            badge: badge
                .into_iter()
                .find(|text| (1..=BADGE).contains(&text.chars().count()))
                .unwrap_or_default(),
            fields: mistake
                .into_iter()
                .chain(short().map(|(name, text)| field(config, name, &text)))
                .collect(),
            panels: known().filter_map(|(name, value)| panel(config, name, &value, window)).collect(),
        }
    }

    fn server_facts(
        config: &Config,
        id: NodeId,
        up: Option<&Machine>,
        _: &Self::Disk,
        view: &NodeView,
    ) -> ServerFacts {
        let role = usize::from(view.role - CLIENT).checked_sub(1);
        let role = role.and_then(|place| config.script.names().roles.get(place));
        let show = config.script.show();
        let chosen = show.and_then(|show| show.fields.as_ref());
        let badge = labels::badge(view, role.is_some(), chosen.map(|fields| &fields.inside[..]));
        let round = view.fields.iter().find(|field| field.name == ROUND && chosen.is_none());
        let progress = round.map(|field| format!("{ROUND} {}", field.value)).filter(|text| *text != badge);
        let only_value = up.and_then(|machine| store::only_value(config, &machine.state));
        // An arrow shows the field's server, which a sequence does not know by its number.
        let is_arrow =
            |name: &&String| config.sequence.is_some() && show.is_some_and(|it| it.arrows.contains(name));
        let follows = role.is_some_and(|role| ScriptRole::named(role) == ScriptRole::Other);
        ServerFacts {
            progress,
            error: up.filter(|machine| machine.stopped.is_some()).map(|machine| machine.why.to_string()),
            details: up.map(|machine| sequences::details(config, id, &machine.state)).unwrap_or_default(),
            marks: up.map(|machine| sequences::marks(config, &machine.state)).unwrap_or_default(),
            stage_badge: Some(badge),
            beside: chosen.map(|it| it.beside.iter().filter(|name| !is_arrow(name)).cloned().collect()),
            is_in_trouble: show.zip(role).is_some_and(|(show, role)| show.trouble.contains(role)),
            has_decided_against: role.is_some_and(|role| ScriptRole::named(role) == ScriptRole::Agreed)
                && up.is_some_and(|machine| labels::is_against(&machine.state)),
            has_evident_role: role.is_none_or(|role| labels::is_vague(role))
                || follows && only_value.is_some(),
            only_value,
            ..ServerFacts::of_view(id, view)
        }
    }

    fn role(config: &Config, server: Option<&Machine>) -> u16 {
        let names = &config.script.names().roles;
        // A crashed server is drawn as crashed regardless of its role.
        let Some(server) = server else { return CLIENT + 1 };
        let role = server.state.get(ROLE).and_then(|role| role.text());
        let place = role.and_then(|role| names.iter().position(|name| *name == role));
        CLIENT + 1 + place.unwrap_or(names.len()) as u16
    }

    fn presentation(config: &Config) -> Option<Rc<Presentation>> {
        config.presentation.clone()
    }

    fn annotations(world: &World<Self>, now: SimTime) -> Annotations {
        annotations::at(world, now)
    }

    fn client(_config: &Config, _id: NodeId, client: &Client) -> NodeView {
        client.view(CLIENT)
    }

    fn side(_config: &Config, topology: Topology, members: &BTreeSet<NodeId>) -> SideView {
        let count = members.iter().filter(|id| !id.is_client()).count();
        let servers = usize::from(topology.servers);
        SideView { text: say!("{count} of {servers} servers", count, servers), able: 2 * count > servers }
    }

    /// A script does not say whether a majority matters to it.
    fn side_facts(world: &World<Self>, members: &BTreeSet<NodeId>) -> SideFacts {
        let SideView { text, able } = Self::side(world.config(), world.topology(), members);
        SideFacts { words: SideWords::Size(text), able }
    }

    fn message_label(config: &Config, message: &Message) -> MessageLabel {
        match message {
            // A script's values may be counts, which have no letters.
            Message::Client(ClientMessage::Reply(_, crate::kit::client::Answer::Done(_))) => {
                MessageLabel::Kind
            }
            Message::Client(message) => message.label(),
            Message::Own(_, name, body) => {
                labels::of_message(name.name, body, config.script.show().unwrap_or(&Show::default()))
            }
        }
    }

    fn message(message: &Message) -> MessageView {
        let title = match message {
            Message::Client(message) => message.title(),
            Message::Own(_, name, body) if body.to_string() == "–" => name.name.to_owned(),
            Message::Own(_, name, body) => format!("{}: {}", name.name, in_text_of_run(&body.to_string())),
        };
        MessageView { kind: netsplit_sim::protocol::Message::kind(message), title, fields: Vec::new() }
    }
}

/// The first error in a handler or a property up to the cursor, with its line and column.
pub fn error_in(run: &dyn Run) -> Option<String> {
    let mut violations = run.violations().iter().filter(|_| run.about().name == super::NAME);
    let (_, error) = violations.find(|(_, violation)| violation.property == NO_MISTAKE)?;
    // The error of a handler follows the name of its server.
    Some(note::text_of(error.note.args[usize::from(error.note.rule == rules::MISTAKE)]))
}

/// The field name as a string that lives as long as the description.
fn named(config: &Config, name: &str) -> &'static str {
    config.described.fields.iter().find(|known| **known == name).copied().unwrap_or("")
}

fn field(config: &Config, name: &str, value: &str) -> Field {
    let meaning =
        if config.script.names().on_disk.iter().any(|kept| kept == name) { say!("On its disk.") } else { "" };
    Field { name: named(config, name), value: in_text_of_run(value), meaning }
}

fn panel(config: &Config, name: &str, value: &Data, window: Window) -> Option<Panel> {
    if let Some(items) = value.items() {
        let last = items.len() as u64;
        let cell = |index: u64| {
            let title = items[index as usize - 1].to_string();
            let label = title.chars().take(3).collect();
            LogCell { index, label, title, epoch: 0, settled: true, durable: true }
        };
        let entries = window.indices(last).map(cell).collect();
        return Some(Panel::Log(LogPanel::list(name, entries, last)));
    }
    let rows = value.names().into_iter().filter_map(|key| {
        let held = value.get(&key)?.to_string();
        Some(vec![in_text_of_run(&key), in_text_of_run(&held)])
    });
    let table = TablePanel { title: named(config, name), columns: vec!["", ""], rows: rows.collect() };
    value.is_large().then_some(Panel::Table(table))
}
