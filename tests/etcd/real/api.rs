//! One member's JSON gateway. This client follows no redirect and uses no proxy, so a request goes nowhere else.

use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use axum::body::{Body, to_bytes};
use data_encoding::BASE64;
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use netsplit_sim::history::{Operation, Value};
use serde_json::{Value as Json, json};
use tokio::time::timeout;

use crate::comparison::outcome::Ending;

const MOST_BYTES: usize = 1 << 20;
/// How long a member may take for what needs no quorum.
const STATUS_TIMEOUT: Duration = Duration::from_millis(500);

#[derive(Clone)]
pub(super) struct Api {
    pub(super) address: SocketAddr,
    client: Client<HttpConnector, Body>,
}

pub(super) struct Status {
    pub(super) id: Json,
    /// Its term, if it is the leader.
    pub(super) leads: Option<u64>,
}

impl Api {
    pub(super) fn new(address: SocketAddr) -> Self {
        Self { address, client: Client::builder(TokioExecutor::new()).build_http() }
    }

    async fn send(&self, method: &str, path: &str, body: String) -> Result<String> {
        let request = http::Request::builder().method(method).uri(format!("http://{}/{path}", self.address));
        let (head, body) = self.client.request(request.body(body.into())?).await?.into_parts();
        let text = String::from_utf8(to_bytes(Body::new(body), MOST_BYTES).await?.into())?;
        ensure!(head.status.is_success(), "{text}");
        Ok(text)
    }

    pub(super) async fn call(&self, path: &str, body: Json) -> Result<Json> {
        Ok(serde_json::from_str(&self.send("POST", &format!("v3/{path}"), body.to_string()).await?)?)
    }

    /// `None` if the member does not answer.
    pub(super) async fn status(&self) -> Option<Status> {
        let status = timeout(STATUS_TIMEOUT, self.call("maintenance/status", json!({}))).await.ok()?.ok()?;
        let (id, term) = (status["header"]["member_id"].clone(), status["raftTerm"].as_str()?.parse().ok());
        Some(Status { leads: term.filter(|_| status["leader"] == id), id })
    }

    /// `None` if the member does not answer.
    pub(super) async fn bytes_to_peers(&self) -> Option<f64> {
        let metrics = timeout(STATUS_TIMEOUT, self.send("GET", "metrics", String::new())).await.ok()?.ok()?;
        let lines = metrics.lines().filter(|line| line.starts_with("etcd_network_peer_sent_bytes_total"));
        lines.map(|line| line.rsplit(' ').next()?.parse::<f64>().ok()).sum()
    }

    pub(super) async fn perform(&self, operation: Operation, is_serializable: bool) -> Ending {
        match self.value_after(operation, is_serializable).await {
            Ok(value) => Ending::Served(value),
            Err(error) if error.to_string().contains("not supported for learner") => Ending::Refused,
            Err(_) => Ending::Unanswered,
        }
    }

    async fn value_after(&self, operation: Operation, is_serializable: bool) -> Result<Value> {
        let encoded = |number: i64| BASE64.encode(number.to_string().as_bytes());
        let key = encoded(operation.key.into());
        if let Value::Number(number) = operation.value {
            self.call("kv/put", json!({ "key": key, "value": encoded(number) })).await?;
            return Ok(operation.value);
        }
        let found = self.call("kv/range", json!({ "key": key, "serializable": is_serializable })).await?;
        let Some(value) = found["kvs"][0]["value"].as_str() else { return Ok(Value::Absent) };
        String::from_utf8(BASE64.decode(value.as_bytes()).map_err(anyhow::Error::msg)?)?
            .parse()
            .map(Value::Number)
            .context("no number")
    }
}
