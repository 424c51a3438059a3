//! What other code needs to know of a protocol in order to decide something.

use super::evidence::Evidence;
use super::sequence_facts::SequenceFacts;
use crate::copies::Precedence;

/// What the entries of a protocol's [`About`](super::About) mean. That description is for display, so changing a
/// colour, a letter or a sentence there changes no run and no verdict.
///
/// ```
/// use netsplit_sim::describe::Facts;
///
/// const LEADER: u16 = 2;
/// let facts = Facts::default().with_leaders([LEADER]);
/// assert!(facts.has_leaders() && facts.is_leader(LEADER) && !facts.has_deletes());
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    leaders: Vec<u16>,
    candidates: Vec<u16>,
    liars: Vec<u16>,
    requests: Vec<u8>,
    refusals: Vec<u16>,
    liveness: Vec<u16>,
    unmet_claims: Vec<u16>,
    client_params: &'static [&'static str],
    role_field: Option<&'static str>,
    has_deletes: bool,
    has_phases: bool,
    shows_replicas: bool,
    precedence: Option<Precedence>,
    is_leaderless: bool,
    log: Option<LogKind>,
    sequences: SequenceFacts,
    evidence: Evidence,
}

/// How the servers' logs are related.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogKind {
    /// An index and an epoch identify an entry and all before it. To replace an entry is to drop all after it.
    Matching,
    /// Each index is decided by itself, and one entry may have been accepted in several epochs.
    Slots,
}

impl Facts {
    /// Sets the roles that lead. A fault for “the leader” strikes a server in one of them.
    #[must_use]
    pub fn with_leaders(self, roles: impl IntoIterator<Item = u16>) -> Self {
        Self { leaders: Vec::from_iter(roles), ..self }
    }

    /// Sets the roles that ask for votes.
    #[must_use]
    pub fn with_candidates(self, roles: impl IntoIterator<Item = u16>) -> Self {
        Self { candidates: Vec::from_iter(roles), ..self }
    }

    /// Sets the roles that do not follow the protocol.
    #[must_use]
    pub fn with_liars(self, roles: impl IntoIterator<Item = u16>) -> Self {
        Self { liars: Vec::from_iter(roles), ..self }
    }

    /// Sets the kinds of message that carry a client's request. A service time for requests applies to them.
    #[must_use]
    pub fn with_requests(self, kinds: impl IntoIterator<Item = u8>) -> Self {
        Self { requests: Vec::from_iter(kinds), ..self }
    }

    /// Sets the rules with which a server refuses an order.
    #[must_use]
    pub fn with_refusals(self, rules: impl IntoIterator<Item = u16>) -> Self {
        Self { refusals: Vec::from_iter(rules), ..self }
    }

    /// Sets the liveness properties. All others are safety properties.
    #[must_use]
    pub fn with_liveness(self, properties: impl IntoIterator<Item = u16>) -> Self {
        Self { liveness: Vec::from_iter(properties), ..self }
    }

    /// Sets the rules of violations whose sentence says what should be true, and not what has happened.
    #[must_use]
    pub fn with_unmet_claims(self, rules: impl IntoIterator<Item = u16>) -> Self {
        Self { unmet_claims: Vec::from_iter(rules), ..self }
    }

    /// Sets the field that holds a server's role, if properties read the role as a field.
    #[must_use]
    pub fn with_role_field(self, name: &'static str) -> Self {
        Self { role_field: Some(name), ..self }
    }

    /// Sets the parameters that may differ between clients, instead of between servers.
    #[must_use]
    pub fn with_client_params(self, client_params: &'static [&'static str]) -> Self {
        Self { client_params, ..self }
    }

    /// Sets whether clients can [delete](crate::history::Operation::delete).
    #[must_use]
    pub fn with_deletes(self, has_deletes: bool) -> Self {
        Self { has_deletes, ..self }
    }

    /// Says that servers pass one value through several phases, so that a message's kind matters as much as its value.
    #[must_use]
    pub fn with_phases(self) -> Self {
        Self { has_phases: true, ..self }
    }

    /// Says that [`Describe::replicas`](super::Describe::replicas) lists every key that a running server holds.
    #[must_use]
    pub fn with_replicas(self) -> Self {
        Self { shows_replicas: true, ..self }
    }

    /// Says how the store decides between writes, if its writes are to be checked for losses. It must then list its
    /// [copies](super::Describe::copies), and report each value that a server [gives up](crate::context::Context::give_up).
    #[must_use]
    pub fn with_precedence(self, precedence: Option<Precedence>) -> Self {
        Self { precedence, ..self }
    }

    /// Says that the leading roles only coordinate single requests.
    #[must_use]
    pub fn leaderless(self) -> Self {
        Self { is_leaderless: true, ..self }
    }

    /// Says that each server's view has a replicated log. The stage then shows them as one table.
    #[must_use]
    pub fn with_log(self, kind: LogKind) -> Self {
        Self { log: Some(kind), ..self }
    }

    /// Sets what the lines of a sequence need.
    #[must_use]
    pub fn with_sequences(self, sequences: SequenceFacts) -> Self {
        Self { sequences, ..self }
    }

    /// Sets which events prove its violations and its decisions.
    #[must_use]
    pub fn with_evidence(self, evidence: Evidence) -> Self {
        Self { evidence, ..self }
    }

    /// Which events prove its violations and its decisions.
    pub fn evidence(&self) -> Evidence {
        self.evidence
    }

    /// What the lines of a sequence need.
    pub fn sequences(&self) -> &SequenceFacts {
        &self.sequences
    }

    /// The kind of its replicated log, if it has one.
    pub fn log(&self) -> Option<LogKind> {
        self.log
    }

    /// Whether any role leads.
    pub fn has_leaders(&self) -> bool {
        !self.leaders.is_empty()
    }

    /// Whether there is a server that people would call “the leader”.
    pub fn has_cluster_leader(&self) -> bool {
        self.has_leaders() && !self.is_leaderless
    }

    /// Whether a key that the replicas do not list is on no running server.
    pub fn shows_replicas(&self) -> bool {
        self.shows_replicas
    }

    /// How the store decides between writes; `None` if its copies cannot be followed.
    pub fn precedence(&self) -> Option<Precedence> {
        self.precedence
    }

    /// Whether any role asks for votes.
    pub fn has_candidates(&self) -> bool {
        !self.candidates.is_empty()
    }

    /// Whether this role leads.
    pub fn is_leader(&self, role: u16) -> bool {
        self.leaders.contains(&role)
    }

    /// Whether this role asks for votes.
    pub fn is_candidate(&self, role: u16) -> bool {
        self.candidates.contains(&role)
    }

    /// Whether a server in this role does not follow the protocol.
    pub fn is_liar(&self, role: u16) -> bool {
        self.liars.contains(&role)
    }

    /// The kinds of message that carry a client's request.
    pub fn requests(&self) -> &[u8] {
        &self.requests
    }

    /// Whether this rule's sentence is the reason why an order is not carried out.
    pub fn is_refusal(&self, rule: u16) -> bool {
        self.refusals.contains(&rule)
    }

    /// Whether this property is a liveness property.
    pub fn is_liveness(&self, property: u16) -> bool {
        self.liveness.contains(&property)
    }

    /// Whether this rule's sentence says [what should be true](Self::with_unmet_claims).
    pub fn is_unmet_claim(&self, rule: u16) -> bool {
        self.unmet_claims.contains(&rule)
    }

    /// Whether the field with this name holds a server's role.
    pub fn is_role_field(&self, name: &str) -> bool {
        self.role_field == Some(name)
    }

    /// Whether the parameter with this name belongs to clients.
    pub fn is_client_param(&self, name: &str) -> bool {
        self.client_params.contains(&name)
    }

    /// Whether servers pass one value through [several phases](Self::with_phases).
    pub fn has_phases(&self) -> bool {
        self.has_phases
    }

    /// Whether clients can delete.
    pub fn has_deletes(&self) -> bool {
        self.has_deletes
    }
}
