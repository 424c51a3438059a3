//! The stage as text.

use expect_test::expect_file;
use netsplit_sim::describe::Mark;
use netsplit_sim::id::NodeId;
use netsplit_sim::intervention::{CrashKind, Intervention};
use netsplit_view::geometry::Point;
use netsplit_view::panels::describe_state::{describe_state, narration};
use netsplit_view::panels::inspector;
use netsplit_view::stage::node_picture::StorePicture;
use netsplit_view::stage::{StagePicture, stage, wall, wall_picture};
use netsplit_view::summary::Summary;
use netsplit_view::text::sentence::headline;

use super::stories::{self, Story};

fn picture(story: &Story) -> StagePicture {
    stage(&*story.run, &story.scene)
}

fn summary(story: &Story) -> Summary {
    Summary::of(&*story.run, &story.record)
}

/// The stage as lines of text, with positions rounded.
fn shown(story: &Story) -> String {
    let picture = picture(story);
    let mut lines = Vec::new();
    if let Some(said) = headline(&*story.run) {
        lines.push(format!("{} {} [{}]", said.text, said.detail, said.section));
    }
    lines.extend(summary(story).answers().map(|answer| answer.verdict.line()));
    for node in &picture.nodes {
        let timer = node.timer.map_or(0.0, |timer| timer.left(story.run.now()));
        lines.push(format!(
            "{} at {} {} {:.2} {}",
            node.name,
            at(node.at),
            node.role.letter,
            timer,
            store(&node.store)
        ));
    }
    for client in &picture.clients {
        lines.push(format!("{} at {} {}", client.name, at(client.at), client.operation));
    }
    for wall in &picture.walls {
        lines.push(format!(
            "{}: {} ({} points, label at {})",
            wall.label,
            wall.name,
            wall.path.len(),
            at(wall.label_at)
        ));
    }
    for side in &picture.sides {
        lines.push(format!("side at {}: {} {}", at(side.at), side.text, side.able));
    }
    lines.push(String::new());
    let text = describe_state(&*story.run, &picture);
    lines.push(text.heading);
    lines.extend(text.nodes.into_iter().map(|(_, words)| words));
    lines.extend(text.links);
    lines.extend(text.walls.into_iter().map(|(_, words)| words));
    lines.extend(text.sides);
    lines.extend(text.messages.into_iter().map(|message| message.text));
    lines.join("\n") + "\n"
}

fn at(p: Point) -> String {
    format!("{:.0},{:.0}", p.x, p.y)
}

fn store(store: &StorePicture) -> String {
    match store {
        StorePicture::Nothing => "-".to_owned(),
        StorePicture::Log { earlier, cells } => {
            let cell = |cell: &netsplit_view::stage::node_picture::CellPicture| {
                let (open, close) = if cell.settled { ('[', ']') } else { ('(', ')') };
                format!("{open}{}{}{close}", cell.label, cell.epoch)
            };
            format!("+{earlier} {}", cells.iter().map(cell).collect::<String>())
        }
        StorePicture::Rows { rows, more } => format!("{} +{more}", rows.join("; ")),
    }
}

#[test]
fn the_first_election() {
    expect_file!["snapshots/first-election.txt"].assert_eq(&shown(&stories::first(Mark::Election)));
}

#[test]
fn the_leader_walled_off() {
    let mut story = stories::walled_off();
    story.write(0, 4, None);
    story.pass(30);
    expect_file!["snapshots/walled-off.txt"].assert_eq(&shown(&story));
}

#[test]
fn a_preview_shows_what_the_raised_wall_then_shows() {
    let mut story = stories::first(Mark::Election);
    let sketch = wall::palette(Point::new(560.0, 500.0), false);
    let preview = wall_picture::preview(&*story.run, &story.scene, &sketch, None);
    story.raise(sketch, preview.cuts.clone());
    let picture = picture(&story);
    assert_eq!(picture.sides, preview.sides);
    assert_eq!(picture.walls[0].path, preview.path);
    assert_eq!(picture.walls[0].name, preview.name);
    assert!(!picture.walls[0].stale);
}

#[test]
fn moving_a_node_never_changes_what_is_cut() {
    let mut story = stories::walled_off();
    let before = picture(&story);
    let moved = before.walls[0].name.clone();
    story.scene.layout = story.scene.layout.with_moved(story.leader(), Point::new(500.0, 470.0));
    let after = picture(&story);
    assert_eq!(after.walls[0].name, moved);
    assert_eq!(after.walls[0].cuts, before.walls[0].cuts);
}

#[test]
fn a_crashed_server_counts_on_no_side() {
    let mut story = stories::walled_off();
    let before = picture(&story);
    let member = before.sides[0].members[0];
    story.does(Intervention::Crash(member, CrashKind::KeepWritten));
    let after = picture(&story);
    assert_ne!(after.sides[0].text, before.sides[0].text);
    assert!(after.nodes[usize::from(member.index())].accessible.contains("crashed"));
}

#[test]
fn a_disk_lost_is_told_beside_every_verdict() {
    let mut story = stories::first(Mark::Election);
    assert_eq!(summary(&story).caveats, None);
    story.does(Intervention::Crash(NodeId::server(1), CrashKind::LoseDisk));
    let told = summary(&story).caveats.expect("there is a caveat").verdict;
    assert_eq!(told.title, "Assumption violated (n2's disk)");
    assert!(!told.detail.is_empty());
}

#[test]
fn narration_speaks_once_of_each_thing() {
    let story = stories::first(Mark::Election);
    let step = story.run.step();
    let earlier = netsplit_sim::id::Step(step.0 - 1);
    assert!(narration(&*story.run, earlier).is_some_and(|said| !said.urgent));
    assert_eq!(narration(&*story.run, step), None);
}

#[test]
fn the_inspector_underlines_what_the_last_event_changed() {
    let mut story = stories::beginning();
    story.go_to(Mark::Election, 1);
    let leader = story.leader();
    let after = story.run.node(leader);
    let step = story.run.step();
    story.run.seek_step(netsplit_sim::id::Step(step.0 - 1)).expect("it was there");
    let before = story.run.node(leader);
    story.run.seek_step(step).expect("it was there");
    let changed = inspector::changed_fields(&before, &after);
    assert!(!changed.is_empty());
    let selected = Some(inspector::Selection::Node(leader));
    let shown = inspector::inspect(&*story.run, &story.scene, selected, Some(&before));
    let underlined: Vec<_> =
        shown.fields.iter().filter(|field| field.changed).map(|field| &*field.name).collect();
    assert_eq!(underlined.len(), changed.len());
}
