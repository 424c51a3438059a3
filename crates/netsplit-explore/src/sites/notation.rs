//! A layout as people type it, `East:3+West:2`, and in a link: `#sites=3+3,cassandra,w:ALL,r:ONE,rf:3+2,20ms`.

use netsplit_scenarios::link::percent;
use netsplit_sim::time::SimDuration;
use netsplit_words::say;

use super::layout::{APART, BadLayout, LEVELS, Layout, MOST_SITES, Site, System};
use crate::levels::Level;

/// A consistency level, in any case.
pub fn level_named(name: &str) -> Result<Level, BadLayout> {
    let found = LEVELS.into_iter().find(|level| level.name().eq_ignore_ascii_case(&name.replace('-', "_")));
    found.ok_or_else(|| {
        let known = LEVELS.map(Level::name).join(", ");
        BadLayout(say!("“{name}” is no consistency level; use one of {known}", name = clipped(name), known))
    })
}

fn clipped(text: &str) -> String {
    text.chars().filter(|letter| !letter.is_control()).take(40).collect()
}

/// A number that is too large is still one, so that the error names the limit.
fn count(text: &str) -> Option<u8> {
    let text = text.trim();
    (!text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()))
        .then(|| text.parse().unwrap_or(u8::MAX))
}

impl Layout {
    /// With the sites that were typed, such as `2+2+1` or `East:3+West:2`. A site without a name keeps its old one.
    pub fn with_sites(&self, typed: &str) -> Result<Self, BadLayout> {
        let mut layout = Self { sites: Vec::new(), ..self.clone() };
        for item in typed.split('+').take(MOST_SITES + 1) {
            let (name, servers) = item.rsplit_once([':', '=']).unwrap_or(("", item));
            let servers = count(servers).ok_or_else(|| {
                BadLayout(say!(
                    "“{typed}” is no layout; give the servers of each site, such as 2+2+1 or East:3+West:2",
                    typed = clipped(typed)
                ))
            })?;
            layout.sites.push(Site { name: name.trim().to_owned(), servers, replicas: None });
        }
        for place in 0..layout.sites.len() {
            let old = self.sites.get(place);
            let is_free = |name: &String| layout.sites.iter().all(|it| !it.name.eq_ignore_ascii_case(name));
            let name =
                old.map(|old| old.name.clone()).filter(is_free).unwrap_or_else(|| layout.free_name(place));
            let site = &mut layout.sites[place];
            site.replicas = old.and_then(|old| old.replicas).filter(|replicas| *replicas <= site.servers);
            if site.name.is_empty() {
                site.name = name;
            }
        }
        layout.checked()
    }

    /// With the replication factors that were typed: one for each site, or one for all.
    pub fn with_replicas(&self, typed: &str) -> Result<Self, BadLayout> {
        let counts: Option<Vec<u8>> = typed.split('+').map(count).collect();
        let counts = counts.filter(|all| [1, self.sites.len()].contains(&all.len())).ok_or_else(|| {
            BadLayout(say!("give one replication factor for each site, such as 3+2 for two sites").to_owned())
        })?;
        let mut layout = self.clone();
        layout.sites.iter_mut().zip(counts.iter().cycle()).for_each(|(site, it)| site.replicas = Some(*it));
        layout.checked()
    }

    /// With the round trip that was typed. A bare number is in milliseconds.
    pub fn with_distance(&self, typed: &str) -> Result<Self, BadLayout> {
        let typed = typed.replace(',', ".").replace(' ', "");
        let apart = format!("{typed}ms").parse().or_else(|_| typed.parse()).unwrap_or(SimDuration::ZERO);
        Self { apart, ..self.clone() }.checked()
    }

    /// Itself, unless [`check`](Self::check) fails.
    pub fn checked(self) -> Result<Self, BadLayout> {
        self.check().map(|()| self)
    }

    /// Reads the value of a link's item `sites`.
    pub fn from_item(item: &str) -> Result<Self, BadLayout> {
        let item = percent::decode(item);
        let mut parts = item.split(',');
        let mut layout = Self::default().with_sites(parts.next().unwrap_or_default())?;
        for part in parts {
            let system = System::ALL.into_iter().find(|system| system.name().eq_ignore_ascii_case(part));
            match (part.split_once(':'), &mut layout.system) {
                (None, own) if let Some(system) = system => *own = system,
                (None, _) if part.starts_with(|it: char| it.is_ascii_digit()) && part.ends_with('s') => {
                    layout = layout.with_distance(part)?;
                }
                (Some(("w", level)), System::Cassandra { write, .. }) => *write = level_named(level)?,
                (Some(("r", level)), System::Cassandra { read, .. }) => *read = level_named(level)?,
                (Some(("rf", factors)), System::Cassandra { .. }) => {
                    layout = layout.with_replicas(factors)?;
                }
                _ => {
                    return Err(BadLayout(say!(
                        "“{part}” is no setting of this layout; a whole one is 3+3,cassandra,w:ALL,r:ONE,rf:3+2,20ms",
                        part = clipped(part)
                    )));
                }
            }
        }
        Ok(layout)
    }

    /// The value of a link's item `sites`, without what goes without saying.
    pub fn item(&self) -> String {
        let mut parts = vec![self.named_counts(percent::encode)];
        if let System::Cassandra { write, read } = self.system {
            parts.push(self.system.name().to_lowercase());
            let levels = [("w", write), ("r", read)].into_iter().filter(|(_, level)| *level != Level::Quorum);
            parts.extend(levels.map(|(kind, level)| format!("{kind}:{}", level.name())));
            let has_own = self.sites.iter().any(|site| site.replicas.is_some());
            parts.extend(has_own.then(|| format!("rf:{}", self.factors_text())));
        }
        parts.extend((self.apart != APART).then(|| format!("{}ms", self.milliseconds())));
        parts.join(",")
    }

    /// The fragment that opens its table.
    pub fn fragment(&self) -> String {
        format!("#sites={}", self.item())
    }

    /// `3+2`.
    pub fn counts(&self) -> String {
        self.listed(|site| site.servers.to_string())
    }

    /// `East:3+West:2`, or `3+2` if the sites have no names of their own.
    pub(super) fn named_counts(&self, written: fn(&str) -> String) -> String {
        let is_unnamed =
            self.sites.iter().enumerate().all(|(place, site)| site.name.as_bytes() == [b'A' + place as u8]);
        let named = |site: &Site| format!("{}:{}", written(&site.name), site.servers);
        if is_unnamed { self.counts() } else { self.listed(named) }
    }

    /// The round trip.
    pub fn milliseconds(&self) -> f64 {
        self.apart.0 as f64 / 1e6
    }

    pub(super) fn factors_text(&self) -> String {
        self.listed(|site| site.factor().to_string())
    }

    fn listed(&self, text: impl Fn(&Site) -> String) -> String {
        Vec::from_iter(self.sites.iter().map(text)).join("+")
    }
}
