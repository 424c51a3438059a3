//! Common imports for single-file protocols.

pub(crate) use std::collections::{BTreeMap, BTreeSet};

pub(crate) use netsplit_sim::context::ServerContext;
pub(crate) use netsplit_sim::copies::{Precedence, StoredCopy};
pub(crate) use netsplit_sim::describe::display::MessageLabel;
pub(crate) use netsplit_sim::describe::state_facts::{ServerFacts, SideFacts};
pub(crate) use netsplit_sim::describe::{
    About, Assumption, BadSetting, Describe, Facts, Images, MessageView, NodeView, Replicas, Settings,
    SideView, Violation, Window,
};
pub(crate) use netsplit_sim::encode::Encode;
pub(crate) use netsplit_sim::footprint::Footprint;
pub(crate) use netsplit_sim::history::Function;
pub(crate) use netsplit_sim::id::{NodeId, TimerName, Topology};
pub(crate) use netsplit_sim::note::{Note, node};
pub(crate) use netsplit_sim::property::{CheckStatus, Properties};
pub(crate) use netsplit_sim::protocol::{Protocol, Server};
pub(crate) use netsplit_sim::time::SimDuration;
pub(crate) use netsplit_sim::world::World;
pub(crate) use netsplit_words::say;

pub(crate) use super::boots::boots;
pub(crate) use super::client::{Client, ClientMessage, clients, rules_with_clients};
pub(crate) use super::findings::Findings;
pub(crate) use super::params::{MS, count, duration, flaws, params};
pub(crate) use super::shown::{each_answers, value_label};
pub(crate) use super::store::{Store, Update, replicas};
pub(crate) use super::tables::{messages, properties, roles, timers};
