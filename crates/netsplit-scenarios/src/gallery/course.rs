//! The course order of lessons and scenarios, and a path through the course for beginners.

use netsplit_words::word;

/// The chapters, each with the topics that lessons and scenarios name.
pub const ALL_CHAPTERS: &[(&str, &[&str])] = &[
    (word!("Basics"), &["Start here", "Basics", "Fallacies"]),
    (word!("Faults and partitions"), &["Partitions", "One-way walls", "Faults", "Failure detection"]),
    (word!("Time and order"), &["Clocks", "Physical time", "Broadcast"]),
    (word!("Leaders and locks"), &["Elections", "Locks"]),
    (word!("Replication"), &["Replication"]),
    (word!("Quorums"), &["Quorums", "Cassandra"]),
    (word!("Consistency and CAP"), &["CAP", "PACELC", "Reads", "Causality"]),
    (word!("Consensus"), &["Raft", "The commit rule", "Operating Raft", "Consensus"]),
    (word!("Byzantine faults"), &["Liars"]),
    (word!("Transactions and retries"), &["Transactions", "Clients", "Exactly once"]),
    (word!("Regions and load"), &["Regions", "Load"]),
    (
        word!("Services under load"),
        &["Services", "Scaling", "Overload", "Queues and storage", "Caches and latency"],
    ),
    (word!("Peers and batch jobs"), &["Peers", "Blockchains", "Batch jobs"]),
    (word!("Real incidents"), &["Incidents"]),
    (word!("Write your own"), &["Write your own"]),
];

/// How many of the first lessons are offered to readers who are new to the field.
pub const FOR_BEGINNERS: usize = 6;

/// The scenarios whose pictures open the gallery, chosen across the subjects.
pub const FEATURED: [&str; 12] = [
    "register/ap-last-writer-wins",
    "quorum-replication/stale-read",
    "raft/minority-leader",
    "raft/leader-region-dies",
    "script/two-phase-commit",
    "script/paxos-duel",
    "pbft/lying-primary",
    "script/chord",
    "script/rumor",
    "script/blockchain-fork",
    "services/retry-storm",
    "services/shop",
];

/// The title of the chapter that a topic belongs to.
pub fn chapter(topic: &str) -> Option<&'static str> {
    ALL_CHAPTERS.iter().find(|(_, topics)| topics.contains(&topic)).map(|(title, _)| *title)
}

/// A one-sentence description of a scenario, for scenarios whose summary is longer.
pub fn card(path: &str) -> Option<&'static str> {
    include_str!("../../gallery/cards.txt")
        .lines()
        .find_map(|line| line.strip_prefix(path)?.strip_prefix(" = "))
}

/// Whether the gallery's lists have this lesson or scenario. Its search finds the others too.
pub fn is_listed(name: &str) -> bool {
    !unlisted().any(|path| path == name)
}

fn unlisted() -> impl Iterator<Item = &'static str> {
    entries(include_str!("../../gallery/unlisted.txt"))
}

fn entries(table: &'static str) -> impl Iterator<Item = &'static str> {
    table.lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

fn families() -> impl Iterator<Item = &'static str> {
    entries(include_str!("../../gallery/variants.txt"))
}

/// If a scenario has variants: the name that they share, and its place among them.
pub fn family(path: &str) -> Option<(&'static str, usize)> {
    families().find_map(|line| Some((line, line.split(' ').position(|start| path.starts_with(start))?)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gallery::course_plan::{self, Item, Kind};
    use crate::gallery::labs;
    use crate::{gallery, lesson};

    #[test]
    fn every_topic_has_a_chapter_and_every_chapter_something_in_it() {
        let lessons = lesson::all().iter().map(|item| item.topic);
        let topics: Vec<_> = lessons.chain(gallery::gallery().iter().map(|item| item.topic)).collect();
        for topic in &topics {
            assert!(chapter(topic).is_some(), "add “{topic}” to one of the chapters");
        }
        for topic in ALL_CHAPTERS.iter().flat_map(|(_, topics)| *topics) {
            assert!(topics.contains(topic), "nothing is about “{topic}”");
        }
    }

    #[test]
    fn every_scenario_has_one_sentence_for_its_card() {
        for item in gallery::gallery() {
            let sentence = card(item.path).unwrap_or(item.summary());
            assert!(!sentence.contains(". "), "gallery/cards.txt needs one sentence for {}", item.path);
        }
    }

    #[test]
    fn every_family_of_variants_has_all_that_it_names_and_at_least_two() {
        for line in families() {
            let all = gallery::gallery().iter().filter_map(|item| family(item.path));
            let places = Vec::from_iter(all.filter(|(name, _)| *name == line).map(|(_, place)| place));
            assert!(
                places.len() > 1 && (0..line.split(' ').count()).all(|place| places.contains(&place)),
                "{line}"
            );
        }
    }

    #[test]
    fn the_lists_keep_every_topic_every_week_and_two_thirds_of_the_scenarios() {
        for path in unlisted() {
            assert!(gallery::find(path).is_some(), "{path}");
        }
        let all = Vec::from_iter(gallery::gallery().iter().filter(|item| !labs::is_superseded(item.path)));
        let listed = Vec::from_iter(all.iter().filter(|item| is_listed(item.path)));
        assert!(3 * listed.len() >= 2 * all.len());
        for item in &all {
            assert!(listed.iter().any(|other| other.topic == item.topic), "{}", item.topic);
        }
        for week in course_plan::weeks() {
            let is_shown = |item: &Item| item.kind == Kind::Scenario && is_listed(item.name);
            assert!(week.items.iter().any(is_shown), "{}", week.title);
        }
        assert!(FEATURED.into_iter().all(is_listed));
    }

    #[test]
    fn the_path_is_made_of_lessons_that_need_no_paper() {
        for item in &lesson::all()[..FOR_BEGINNERS] {
            assert!(item.level < 3, "{}", item.name);
        }
    }
}
