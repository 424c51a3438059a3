//! Shows who votes in a cluster whose members change: a band behind each set of voters, and a key to the bands.

use netsplit_sim::id::NodeId;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::geometry::Point;
use crate::stage::band::band;
use crate::stage::board::Board;
use crate::stage::layout::Layout;
use crate::stage::words_place::LINE;
use crate::svg::element::{Content, element};
use crate::svg::path_data::{text_width, translate};
use crate::tokens;

/// The room for a band's colour before its line in the key.
const SWATCH: f64 = 18.0;
/// Larger sets are only counted.
const MOST_NAMES: usize = 7;

/// The sets of which a majority is needed. Empty while all servers have always voted.
#[derive(Default)]
pub(crate) struct Voters {
    sets: Vec<VoterSet>,
    /// The servers outside the cluster.
    pub(crate) spares: Vec<NodeId>,
}

struct VoterSet {
    servers: Vec<NodeId>,
    text: String,
    tone: &'static str,
    /// The bands differ in width, so that both show where they overlap.
    margin: f64,
}

impl Voters {
    pub(crate) fn of(run: &dyn Run) -> Self {
        let Some(all) = run.operator().membership().filter(|all| !all.is_fixed) else {
            return Self::default();
        };
        let set = |servers: Vec<NodeId>, name: &str, tone, margin| {
            let names = match servers.len() {
                ..=MOST_NAMES => Vec::from_iter(servers.iter().map(|id| format!("{id:#}"))).join(" "),
                count => count.to_string(),
            };
            VoterSet {
                text: say!("{name}: {needed} of {names}", name, needed = servers.len() / 2 + 1, names),
                servers,
                tone,
                margin,
            }
        };
        let sets = if all.outgoing.is_empty() {
            vec![set(all.voters, say!("majority"), "tone-assent", 20.0)]
        } else {
            vec![
                set(all.outgoing, say!("old majority"), "tone-contend", 32.0),
                set(all.voters, say!("new majority"), "tone-assent", 20.0),
            ]
        };
        Self { sets, spares: all.spares }
    }

    pub(crate) fn bands(&self, layout: &Layout, board: &Board) -> Vec<Content> {
        self.sets.iter().filter_map(|set| band(&set.servers, set.tone, set.margin, layout, board)).collect()
    }

    /// The width and height of the key, if there is one.
    pub(in crate::stage) fn key_size(&self) -> Option<(f64, f64)> {
        let width = self.sets.iter().map(|set| text_width(&set.text, tokens::LABEL)).reduce(f64::max)?;
        Some((SWATCH + width, LINE * self.sets.len() as f64))
    }

    /// The key, with its upper left corner at this point.
    pub(crate) fn key(&self, corner: Point) -> Content {
        let line = |(row, set): (usize, &VoterSet)| {
            let at = translate(corner + Point::new(0.0, LINE * (row as f64 + 0.5)));
            let swatch = element!("circle", "cx" = "6", "r" = "6");
            let words = element!("text", "x" = SWATCH, "y" = "4").words(set.text.clone());
            element!("g", "class" = [Some("voters-key"), Some(set.tone)], "transform" = at)
                .with(vec![swatch.into(), words.into()])
                .into()
        };
        Content::List(self.sets.iter().enumerate().map(line).collect())
    }
}
