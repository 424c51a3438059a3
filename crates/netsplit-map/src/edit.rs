//! Edits of a map. They keep its `changes` in step, and leave it to [`Map::check`] to judge the result.

use netsplit_words::say;

use crate::{Call, Kind, Map, Part, Problem};

/// A copy's name keeps this many characters, which leaves room for its number.
const STEM: usize = 35;

impl Map {
    /// The map that a drawing begins with.
    pub fn starter() -> Self {
        let users = Part { calls: vec![Call::new("api")], ..Part::new("users", Kind::Users) };
        Self { parts: vec![users, Part::new("api", Kind::Service)], changes: Vec::new() }
    }

    /// Adds a part, and returns its name. It comes last, so that the other parts keep their servers.
    ///
    /// `beside` calls it; but a database, view or cache-aside leaves that to its own caller. A part that passes
    /// requests on goes between users and the one part that they call. New users call what the first ones call.
    pub fn add(&mut self, kind: Kind, beside: Option<&str>) -> Result<String, Problem> {
        let mut part = Part::new(&self.fresh_name(usual_name(kind)), kind);
        let name = part.name.clone();
        let caller = beside.map(|beside| self.caller_beside(beside)).transpose()?;
        let passes_on = kind.balances() || matches!(kind, Kind::Limiter | Kind::Cdn | Kind::Cache);
        match caller {
            _ if kind == Kind::Users => {
                let first = self.parts.iter().find(|part| part.kind == Kind::Users);
                part.calls = first.map(|users| users.calls.clone()).unwrap_or_default();
            }
            Some(users) if passes_on && users.kind == Kind::Users && users.calls.len() == 1 => {
                return self.insert(kind, &users.name, &users.calls[0].to);
            }
            Some(caller) => self.connect(&caller.name, &name)?,
            None => {}
        }
        self.parts.push(part);
        Ok(name)
    }

    /// Adds a part in the middle of a call, and returns its name. The caller keeps the call's settings.
    pub fn insert(&mut self, kind: Kind, from: &str, to: &str) -> Result<String, Problem> {
        let name = self.fresh_name(usual_name(kind));
        self.change_calls(from, |calls| redirect(calls, to, &name))?;
        self.parts.push(Part { calls: vec![Call::new(to)], ..Part::new(&name, kind) });
        Ok(name)
    }

    /// Lets one part call another, after its other calls.
    pub fn connect(&mut self, from: &str, to: &str) -> Result<(), Problem> {
        self.change_calls(from, |calls| calls.push(Call::new(to)))
    }

    /// Removes a call.
    pub fn disconnect(&mut self, from: &str, to: &str) -> Result<(), Problem> {
        self.change_calls(from, |calls| calls.retain(|call| call.to != to))
    }

    /// Swaps a call with the one before it.
    pub fn call_earlier(&mut self, from: &str, to: &str) -> Result<(), Problem> {
        self.change_calls(from, |calls| {
            if let Some(at @ 1..) = calls.iter().position(|call| call.to == to) {
                calls.swap(at - 1, at);
            }
        })
    }

    /// Renames a part, also in the calls to it.
    pub fn rename(&mut self, old: &str, new: &str) -> Result<(), Problem> {
        self.part_mut(old)?;
        if old != new && self.part(new).is_some() {
            return Err(Problem::of_part(new, say!("two parts have this name; rename one")));
        }
        for part in self.versions() {
            if part.name == old {
                new.clone_into(&mut part.name);
            }
            redirect(&mut part.calls, old, new);
        }
        Ok(())
    }

    /// Copies a part with its calls and its callers, and returns the copy's name.
    pub fn duplicate(&mut self, name: &str) -> Result<String, Problem> {
        let original = self.part_mut(name)?.clone();
        let numbered = name.rsplit_once(' ').filter(|(_, number)| number.parse::<u16>().is_ok());
        let stem: String = numbered.map_or(name, |(stem, _)| stem).chars().take(STEM).collect();
        let copy = self.fresh_name(&stem);
        for part in self.versions() {
            let call = part.calls.iter().find(|call| call.to == name).cloned();
            part.calls.extend(call.map(|call| Call { to: copy.clone(), ..call }));
        }
        self.parts.push(Part { name: copy.clone(), at: None, ..original });
        Ok(copy)
    }

    /// Removes a part and the calls to it. Its `changes` stay, because orders refer to them by position.
    pub fn delete(&mut self, name: &str) -> Result<(), Problem> {
        self.part_mut(name)?;
        self.parts.retain(|part| part.name != name);
        self.versions().for_each(|part| part.calls.retain(|call| call.to != name));
        Ok(())
    }

    /// Puts a part at a place, in thousandths of the stage's width and height.
    pub fn move_to(&mut self, name: &str, at: [u16; 2]) -> Result<(), Problem> {
        self.part_mut(name)?.at = Some(at.map(|share| share.min(1_000)));
        Ok(())
    }

    /// Leaves all places to the automatic layout.
    pub fn forget_places(&mut self) {
        self.versions().for_each(|part| part.at = None);
    }

    /// The part with this name, as it is at the start of a run.
    pub fn part_mut(&mut self, name: &str) -> Result<&mut Part, Problem> {
        self.parts.iter_mut().find(|part| part.name == name).ok_or_else(|| unknown(name))
    }

    fn versions(&mut self) -> impl Iterator<Item = &mut Part> {
        self.parts.iter_mut().chain(&mut self.changes)
    }

    fn change_calls(&mut self, name: &str, change: impl Fn(&mut Vec<Call>)) -> Result<(), Problem> {
        self.part_mut(name)?;
        self.versions().filter(|part| part.name == name).for_each(|part| change(&mut part.calls));
        Ok(())
    }

    fn caller_beside(&self, name: &str) -> Result<Part, Problem> {
        let part = self.part(name).ok_or_else(|| unknown(name))?;
        let is_leaf = matches!(part.kind, Kind::Database | Kind::View) || part.is_cache_aside();
        let above = self.callers(name).next().filter(|_| is_leaf);
        Ok(above.map_or(part, |at| &self.parts[at]).clone())
    }

    fn fresh_name(&self, stem: &str) -> String {
        let (mut name, mut number) = (stem.to_owned(), 1);
        while self.part(&name).is_some() {
            number += 1;
            name = format!("{stem} {number}");
        }
        name
    }
}

fn unknown(name: &str) -> Problem {
    Problem::of_part(name, say!("no part has this name; add it, or correct the call"))
}

fn redirect(calls: &mut [Call], old: &str, new: &str) {
    calls.iter_mut().filter(|call| call.to == old).for_each(|call| new.clone_into(&mut call.to));
}

/// Names are data, so they do not depend on the reader's language.
const fn usual_name(kind: Kind) -> &'static str {
    match kind {
        Kind::Users => "users",
        Kind::Balancer => "balancer",
        Kind::Gateway => "gateway",
        Kind::Limiter => "limiter",
        Kind::Service => "service",
        Kind::Cache => "cache",
        Kind::Cdn => "cdn",
        Kind::Database => "database",
        Kind::Queue => "queue",
        Kind::Topic => "topic",
        Kind::Worker => "worker",
        Kind::Log => "log",
        Kind::View => "view",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn arrows(map: &Map) -> String {
        map.check().unwrap();
        let of =
            |part: &Part| Vec::from_iter(part.calls.iter().map(|call| format!("{}>{}", part.name, call.to)));
        Vec::from_iter(map.parts.iter().flat_map(of)).join(", ")
    }

    fn shop() -> Map {
        let mut map = Map::starter();
        map.add(Kind::Balancer, Some("users")).unwrap();
        let mut last = "api".to_owned();
        for kind in [Kind::Cache, Kind::Database, Kind::Queue, Kind::Worker] {
            last = map.add(kind, Some(&last)).unwrap();
        }
        map
    }

    #[test]
    fn adding_each_part_beside_the_last_one_builds_a_shop() {
        let map = shop();
        assert_eq!(
            arrows(&map),
            "users>balancer, api>cache, api>database, api>queue, balancer>api, queue>worker"
        );
        assert_eq!(map.warnings(), []);
    }

    #[test]
    fn a_copy_has_the_calls_and_callers_of_its_original_and_the_next_free_number() {
        let mut map = Map::starter();
        map.add(Kind::Database, Some("api")).unwrap();
        assert_eq!(map.duplicate("api").unwrap(), "api 2");
        assert_eq!(arrows(&map), "users>api, users>api 2, api>database, api 2>database");
        assert_eq!(map.duplicate("api 2").unwrap(), "api 3");
        let longest = "ä".repeat(40);
        map.rename("api", &longest).unwrap();
        map.duplicate(&longest).unwrap();
        map.check().unwrap();
    }

    #[test]
    fn later_settings_of_a_part_follow_its_edits() {
        let mut map = shop();
        map.changes.push(Part { workers: 99, ..map.part("api").unwrap().clone() });
        map.rename("api", "shop").unwrap();
        map.rename("database", "db").unwrap();
        map.call_earlier("shop", "queue").unwrap();
        map.call_earlier("shop", "cache").unwrap();
        map.delete("cache").unwrap();
        map.insert(Kind::Limiter, "shop", "db").unwrap();
        map.disconnect("queue", "worker").unwrap();
        assert_eq!(arrows(&map), "users>balancer, shop>queue, shop>limiter, balancer>shop, limiter>db");
        assert_eq!(map.changes[0].workers, 99);
    }

    #[test]
    fn a_name_that_is_taken_or_unknown_changes_nothing() {
        let mut map = shop();
        assert!(map.rename("api", "cache").is_err());
        assert!(map.add(Kind::Cache, Some("nobody")).is_err());
        assert!(map.delete("nobody").is_err());
        assert_eq!(map, shop());
    }

    #[test]
    fn places_stay_on_the_stage_and_can_be_forgotten() {
        let mut map = shop();
        map.move_to("api", [5_000, 20]).unwrap();
        assert_eq!(map.part("api").unwrap().at, Some([1_000, 20]));
        map.forget_places();
        assert_eq!(map, shop());
    }
}
