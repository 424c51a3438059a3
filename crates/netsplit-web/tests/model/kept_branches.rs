//! The branches of a run outlive a reload of their tab.

use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_sim::time::SimTime;
use netsplit_web::browser::Storage;
use netsplit_web::state::model::Model;
use netsplit_web::state::msg::{Msg, Origin};
use netsplit_web::state::session::BranchId;

use crate::browser::Browser;
use crate::lessons::{opened, settle};

const RUN: &str = "#scenario=raft/playground";

fn send(page: &mut Model, tab: &Browser, msg: Msg) {
    page.update(msg);
    settle(page);
    page.keep_branches(tab);
}

fn rewind_and_crash(page: &mut Model, tab: &Browser, server: u16) {
    for millis in [900, 300 + 100 * u64::from(server)] {
        send(page, tab, Msg::Seek(SimTime::from_millis(millis)));
    }
    let what = Intervention::Crash(NodeId::server(server), CrashKind::KeepWritten);
    send(page, tab, Msg::Intervene { what, sketch: None });
}

fn reloaded(page: &Model, tab: &Browser) -> Model {
    let mut page = opened(&page.fragment(&page.sides().position()), "", true);
    page.keep_branches(tab);
    page
}

/// What the user sees of the branches.
fn branches(page: &Model) -> Vec<String> {
    let session = page.session();
    let lines = session.branches().iter().map(|branch| {
        let is_shown = branch.id == session.branch().id;
        let (fork, faults) = (session.fork_of(branch), &branch.record().script);
        format!("{} {is_shown} {fork:?} {:?} {faults:?}", branch.name, branch.horizon())
    });
    lines.collect()
}

#[test]
fn a_reload_has_every_branch_whichever_is_shown() {
    for link in [RUN, "#lesson=first-cut/2"] {
        let (tab, mut page) = (Browser::default(), opened(link, "", true));
        rewind_and_crash(&mut page, &tab, 0);
        rewind_and_crash(&mut page, &tab, 1);
        let last = page.session().branch().id;
        send(&mut page, &tab, Msg::RenameBranch(last, "Mine".to_owned()));
        for shown in [last, BranchId(0)] {
            send(&mut page, &tab, Msg::ShowBranch(shown));
            let after = reloaded(&page, &tab);
            assert_eq!((branches(&after), branches(&page).len()), (branches(&page), 3), "{link}");
            assert_eq!(branches(&reloaded(&after, &tab)), branches(&page), "{link}");
            assert_eq!(
                (&after.session().opened().script, tab.keys().len()),
                (&page.session().opened().script, 1)
            );
        }
    }
}

#[test]
fn restored_branches_can_be_shown_forked_and_deleted() {
    let (tab, mut page) = (Browser::default(), opened(RUN, "", true));
    rewind_and_crash(&mut page, &tab, 0);
    let mut page = reloaded(&page, &tab);
    let crashed = page.session().branch().id;
    send(&mut page, &tab, Msg::Reset);
    assert_eq!(page.session().branch().name, "Original");
    rewind_and_crash(&mut page, &tab, 1);
    assert_eq!(reloaded(&page, &tab).session().branches().len(), 3);
    send(&mut page, &tab, Msg::Undo);
    send(&mut page, &tab, Msg::DeleteBranch(crashed));
    assert_eq!((reloaded(&page, &tab).session().branches().len(), tab.keys().len()), (1, 0));
}

#[test]
fn the_back_button_returns_to_the_branches_and_the_gallery_starts_afresh() {
    let (tab, mut page) = (Browser::default(), opened(RUN, "", true));
    rewind_and_crash(&mut page, &tab, 0);
    send(&mut page, &tab, Msg::ShowBranch(BranchId(0)));
    for (origin, count) in [(Origin::Inside, 1), (Origin::Address, 2)] {
        send(&mut page, &tab, Msg::Open(RUN.to_owned(), origin));
        assert_eq!(page.session().branches().len(), count);
    }
}
