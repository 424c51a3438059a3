//! The view model of a server: its current view, progress, log and store.

use netsplit_sim::describe::{Images, NodeView, Panel, Window};
use netsplit_words::{say, word};

use super::{field, log, shown_nodes};
use crate::kit::key_values;
use crate::pbft::Pbft;
use crate::pbft::about::role;
use crate::pbft::config::{Behaviour, Config};
use crate::pbft::server::{Role, Server};

/// Builds the complete view model of a server.
pub(in crate::pbft) fn view(
    config: &Config,
    server: Option<&Server>,
    disk: Images<'_, Pbft>,
    window: Window,
) -> NodeView {
    let live = disk.live;
    let mut fields = vec![
        field("view", live.view, word!("The view it is in or has requested; on disk, never decreases.")),
        field(
            "primary",
            live.view.primary(config.servers),
            word!("The primary of that view; the servers take turns."),
        ),
        field(
            "stable_checkpoint",
            live.checkpoint.number(),
            word!("A quorum has signed the state after this number; on disk."),
        ),
    ];
    let mut panels = vec![Panel::Log(log::panel(server, disk, window))];
    if let Some(server) = server {
        let waiting = shown_nodes(server.waiting.iter().map(|request| request.client));
        fields.extend([
            field(
                "last_executed",
                server.state.last_executed(),
                word!(
                    "The last sequence number it executed; restarts from the stable checkpoint after a crash."
                ),
            ),
            field("waits_for", waiting, word!("Clients whose requests it knows of but has not executed.")),
        ]);
        panels.push(Panel::Table(key_values::panel(server.state.values())));
    }
    NodeView { role: role(config, server), badge: say!("view {view}", view = live.view), fields, panels }
}

/// A server's role. A server that is down is shown as a backup, the role it would start in.
pub(in crate::pbft) fn role(config: &Config, server: Option<&Server>) -> u16 {
    let lies = config.behaviour != Behaviour::Honest;
    match server.map(|server| server.role) {
        Some(Role::Primary) if lies => role::LYING_PRIMARY,
        _ if lies => role::LIAR,
        Some(Role::Primary) => role::PRIMARY,
        Some(Role::Waiting) => role::WAITING,
        None | Some(Role::Backup) => role::BACKUP,
    }
}
