//! The view of a client.

use netsplit_sim::describe::{NodeView, Panel, TablePanel, shown_key};
use netsplit_words::{say, word};

use super::{field, shown_object, shown_operation, shown_vector};
use crate::quorum_replication::about::role;
use crate::quorum_replication::client::Client;
use crate::quorum_replication::config::Config;

/// Builds the full view of a client.
pub(in crate::quorum_replication) fn view(config: &Config, client: &Client) -> NodeView {
    let mut fields = vec![
        field(
            "home",
            client.home,
            word!("The server it sends requests to, unless an operation names another."),
        ),
        field("serial", client.serial, word!("How many operations it has issued.")),
    ];
    if config.is_cassandra() {
        fields.push(field(
            "write_level",
            config.write_level.name(),
            word!("Which replicas must acknowledge its writes."),
        ));
        fields.push(field(
            "read_level",
            config.read_level.name(),
            word!("Which replicas must answer its reads."),
        ));
    }
    let badge = match &client.pending {
        None => String::new(),
        Some(pending) => {
            fields.push(field("asked", pending.asked, word!("The server it waits for.")));
            let process = pending.ticket.process.0;
            fields.push(field("process", process, word!("Its session; a new one after an unknown outcome.")));
            shown_operation(&pending.operation)
        }
    };
    let seen = client.seen.iter();
    let rows = seen
        .map(|(key, object)| vec![shown_key(*key), shown_object(object), shown_vector(&object.context())]);
    let context = TablePanel {
        title: say!("context of its next writes"),
        columns: vec![say!("key"), say!("has read"), say!("context")],
        rows: rows.collect(),
    };
    NodeView { role: role::CLIENT, badge, fields, panels: vec![Panel::Table(context)] }
}
