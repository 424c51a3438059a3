//! The view model of a client.

use netsplit_sim::describe::NodeView;
use netsplit_words::{say, word};

use super::{field, shown_nodes, shown_operation};
use crate::pbft::about::role;
use crate::pbft::client::Client;
use crate::pbft::config::Config;

/// Builds the complete view model of a client.
pub(in crate::pbft) fn view(config: &Config, client: &Client) -> NodeView {
    let mut fields = vec![
        field("primary", client.primary, word!("The server it tries first: the last known primary.")),
        field("timestamp", client.timestamp.0, word!("How many requests it has made.")),
    ];
    let badge = client.pending.map_or_else(String::new, |request| shown_operation(&request.operation));
    if client.pending.is_some() {
        let replies = shown_nodes(client.replies.keys().copied());
        let needed = config.equal_replies();
        let told = say!("{replies}, needs {needed} equal ones", replies, needed);
        fields.push(field(
            "replies",
            told,
            word!("The servers that have replied; some of them may be lying."),
        ));
    }
    NodeView { role: role::CLIENT, badge, fields, panels: Vec::new() }
}
