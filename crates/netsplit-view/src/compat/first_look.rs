//! A hint for newcomers: what the cluster is for and, after a cut, which clients are affected.

use netsplit_sim::id::Link;
use netsplit_sim::run::Run;
use netsplit_words::say;

use crate::format::names;
use crate::stage::groups::components;
use crate::stage::wall_picture::side_view;

/// One or two sentences for the walls that are active at the cursor.
#[deprecated(note = "the page shows one sentence above the stage instead")]
pub fn first_look(run: &dyn Run) -> String {
    let whole = say!(
        "These servers store the same data. Cut the network between them: which clients still get answers?"
    );
    if run.walls().is_empty() {
        return whole.to_owned();
    }
    let open = |link: Link| !run.is_cut(link) && !run.is_cut(link.reversed());
    let parts = components(run.topology().servers(), open);
    if parts.len() < 2 {
        return whole.to_owned();
    }
    let able: Vec<_> = parts.iter().filter(|part| side_view(run, part).able).collect();
    let is_served =
        |client| able.iter().any(|part| part.iter().any(|&server| open(Link::new(client, server))));
    let mut stuck = run.topology().clients().filter(|&client| !is_served(client)).peekable();
    if stuck.peek().is_none() {
        return say!("Every client can still reach enough servers. Move the wall until one cannot.")
            .to_owned();
    }
    say!(
        "Now watch {clients}: there will be no answer, because too few servers are reachable.",
        clients = names(stuck)
    )
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use netsplit_scenarios::gallery;
    use netsplit_scenarios::open::open;
    use netsplit_sim::id::{NodeId, WallId};
    use netsplit_sim::intervention::Intervention;
    use netsplit_sim::time::SimTime;

    use super::*;
    use crate::stage::groups::sketch_for_groups;
    use crate::stage::layout::Layout;

    /// The hint after a cut that separates these servers and clients from all others.
    fn told(servers: &[u16], clients: &[u16]) -> String {
        let record = gallery::find(gallery::FIRST).expect("it is there").record().expect("it opens");
        let mut run = open(&record).expect("it runs");
        run.seek(SimTime::from_millis(600)).expect("it goes on");
        let (topology, homes) = (run.topology(), vec![None; run.topology().clients.into()]);
        let here = |id: NodeId| if id.is_client() { clients } else { servers }.contains(&id.index());
        let groups: BTreeMap<_, _> = topology.everyone().map(|id| (id, usize::from(here(id)))).collect();
        let cuts = sketch_for_groups(&groups, &Layout::new(topology, &homes)).cuts;
        run.intervene(Intervention::SetWall(WallId(0), cuts)).expect("it stands");
        first_look(&*run)
    }

    #[test]
    fn after_a_cut_it_names_the_clients_that_get_no_answer() {
        assert!(told(&[], &[]).starts_with("These servers"));
        assert!(told(&[0, 4], &[0]).starts_with("Now watch c1:"));
        assert!(told(&[0, 1, 4], &[0]).starts_with("Now watch c2:"));
        assert!(told(&[0, 4], &[0, 1]).starts_with("Now watch c1, c2:"));
        assert!(told(&[0, 4], &[]).starts_with("Every client"));
    }
}
