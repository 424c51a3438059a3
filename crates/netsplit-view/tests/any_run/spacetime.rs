//! Invariants of the space-time diagram in any window.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_scenarios::document::run_record::Entry;
use netsplit_seeds::spread;
use netsplit_sim::event::{EventKind, Fate};
use netsplit_sim::history::Moment;
use netsplit_sim::id::{MessageId, NodeId, Step};
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_view::spacetime::course::End;
use netsplit_view::spacetime::{Reach, SpaceTime, Spacing, View, space_time};
use netsplit_view::stage::layout::Layout;
use netsplit_view::timeline::Window;

/// For every message: when it was sent; when it first arrived, was lost immediately, or would arrive; and whether it
/// arrived.
type Journeys = BTreeMap<MessageId, (SimTime, SimTime, bool)>;

pub(crate) fn check(name: &str, run: &dyn Run, layout: &Layout, script: &[Entry]) {
    let draw = |view: &View| space_time(run, view, layout, script);
    let journeys = journeys(run);
    for window in windows(run) {
        for spacing in [Spacing::Even, Spacing::Quiet, Spacing::Causal] {
            let picture = draw(&View { spacing, ..View::new(window) });
            let name = format!("{name} {window:?} {spacing:?}");
            check_arrows(&name, run, &picture);
            check_scale(&name, window, &picture);
            if spacing == View::new(window).spacing {
                check_messages(&name, window, &picture, &journeys);
            }
            if spacing == Spacing::Causal {
                check_causes(&name, window, &picture);
            }
        }
    }
    check_counts(name, run, draw);
    check_reach(name, run, draw);
}

/// Both wide and narrow windows: a message may be in flight for the whole of a narrow one.
pub(crate) fn windows(run: &dyn Run) -> impl Iterator<Item = Window> + use<> {
    let starts = spread((0..run.until().0 / 1_000_000).step_by(370));
    let spans = starts.into_iter().flat_map(|from| [(from, from + 260), (from + 113, from + 118)]);
    spans.map(|(from, to)| Window { from: SimTime::from_millis(from), to: SimTime::from_millis(to) })
}

fn journeys(run: &dyn Run) -> Journeys {
    let mut journeys = BTreeMap::new();
    for step in (0..=run.known().step.0).map(Step) {
        let time = run.event(step).map_or(SimTime::ZERO, |event| event.time);
        for row in run.sent(step) {
            journeys.insert(row.id, (time, row.deliver_at, false));
        }
        for row in run.changed(step).iter().filter(|row| row.fate != Fate::Held) {
            let journey = journeys.get_mut(&row.id).expect("it was sent before");
            journey.1 = journey.1.max(row.deliver_at);
        }
        if let Some(EventKind::Deliver { message, .. }) = run.event(step).map(|event| event.kind) {
            let journey = journeys.get_mut(&message).expect("it was sent before");
            if !journey.2 {
                *journey = (journey.0, time, true);
            }
        }
    }
    journeys
}

/// Every message of a window is drawn exactly once.
fn check_messages(name: &str, window: Window, picture: &SpaceTime, journeys: &Journeys) {
    let drawn: BTreeSet<MessageId> = picture.arrows.iter().map(|arrow| arrow.id).collect();
    assert_eq!(drawn.len(), picture.arrows.len(), "{name}: one is drawn twice");
    for (id, &(sent, ended, arrived)) in journeys {
        let meets = sent <= window.to && ended >= window.from;
        assert!(meets || !drawn.contains(id), "{name}: {id} is not under way");
        // A lost message may have ended before the window.
        let must = meets && (arrived || sent >= window.from);
        assert!(!must || drawn.contains(id), "{name}: {id} is missing");
    }
}

/// Arrows begin and end where their events lie.
fn check_arrows(name: &str, run: &dyn Run, picture: &SpaceTime) {
    let lane =
        |id: NodeId| picture.lanes.iter().position(|lane| lane.id == id).expect("nobody is hidden") as f64;
    for arrow in &picture.arrows {
        let (from, to) = (lane(arrow.id.link.from), lane(arrow.id.link.to));
        if arrow.id.copy < 2 {
            assert!((arrow.from.y - from).abs() < 1e-9, "{name} {}", arrow.id);
            assert!((arrow.from.x - picture.scale.x_of(arrow.sent)).abs() < 1e-6, "{name} {}", arrow.id);
        }
        let has_arrived =
            matches!(arrow.end, End::Arrived | End::Waited | End::NobodyThere | End::Queued | End::QueueFull);
        let is_to_itself = arrow.id.link.from == arrow.id.link.to;
        assert_eq!(has_arrived || is_to_itself, (arrow.to.y - to).abs() < 1e-9, "{name} {}", arrow.id);
        assert!(arrow.to.x >= arrow.from.x, "{name} {} goes back", arrow.id);
        let points = [arrow.from].into_iter().chain(arrow.bends.iter().copied()).chain([arrow.to]);
        let way: Vec<f64> = points.map(|point| (point.y - from) * (to - from)).collect();
        assert!(way.is_sorted(), "{name} {} turns back: {way:?}", arrow.id);
        if let Some(step) = arrow.arrived {
            let time = run.event(step).expect("it is kept").time;
            let x = picture.scale.x_of(Moment { step, time });
            assert!((arrow.to.x - x).abs() < 1e-6, "{name} {}", arrow.id);
        }
    }
}

/// What is earlier never lies farther right.
fn check_scale(name: &str, window: Window, picture: &SpaceTime) {
    let times = (0..=400).map(|k| SimTime((window.from.0 * (400 - k) + window.to.0 * k) / 400));
    let places: Vec<f64> = times.map(|time| picture.scale.x(time)).collect();
    assert!(places.is_sorted(), "{name}");
    assert!(places[0] > -1e-6 && places[400] < 1_000.0 + 1e-6, "{name}");
}

/// Causes lie left of what they lead to.
fn check_causes(name: &str, window: Window, picture: &SpaceTime) {
    let arrived = picture.arrows.iter().filter(|arrow| arrow.arrived.is_some() && arrow.to.x < 1_000.0);
    let mut arrived = arrived.filter(|arrow| arrow.sent.time >= window.from);
    assert!(arrived.all(|arrow| arrow.from.x < arrow.to.x), "{name}");
}

/// What is drawn together is counted.
fn check_counts(name: &str, run: &dyn Run, draw: impl Fn(&View) -> SpaceTime) {
    let view = View::new(Window::whole(run));
    let total = |view: &View| -> (u32, u32, usize) {
        let picture = draw(view);
        let arrows = picture.arrows.iter().map(|arrow| arrow.count).sum();
        let dots = picture.dots.iter().map(|dot| dot.count).sum();
        (arrows, dots, picture.arrows.len())
    };
    // Messages on different links are never drawn together.
    let fewest = total(&View { room: 1, ..view.clone() }).2;
    let (all, single) = (total(&View { room: 100_000, ..view.clone() }), total(&View { room: 300, ..view }));
    assert_eq!((all.0, all.1), (single.0, single.1), "{name}");
    assert!(single.2 <= fewest.max(600), "{name}: {} arrows", single.2);
}

/// A diagram that reaches up to the cursor shows nothing later.
fn check_reach(name: &str, run: &dyn Run, draw: impl Fn(&View) -> SpaceTime) {
    let now = run.now();
    let near = Window { from: SimTime(now.0 - 150_000_000), to: SimTime(now.0 + 150_000_000) };
    let picture = draw(&View { reach: Reach::Cursor, ..View::new(near) });
    let x = picture.scale.x(now) + 1e-6;
    assert!(picture.arrows.iter().all(|arrow| arrow.to.x <= x && arrow.ended <= now), "{name}");
    assert!(picture.dots.iter().all(|dot| dot.at.x <= x), "{name}");
    assert!(picture.marks.iter().all(|mark| mark.moment.time <= now), "{name}");
    assert!(picture.lanes.iter().flat_map(|lane| &lane.roles).all(|role| role.to_x <= x), "{name}");
    assert!(picture.bands.iter().all(|band| band.to_x <= x), "{name}");
    let mut flights = Vec::new();
    run.flights(&mut flights);
    let dashed = |end: End| matches!(end, End::UnderWay | End::Held);
    let arriving: BTreeSet<MessageId> = flights
        .iter()
        .filter(|flight| !matches!(flight.fate, Fate::Lost(_)))
        .map(|flight| flight.id)
        .collect();
    let shown: BTreeSet<MessageId> =
        picture.arrows.iter().filter(|arrow| dashed(arrow.end)).map(|arrow| arrow.id).collect();
    assert!(arriving.is_subset(&shown), "{name}: {arriving:?} {shown:?}");
}
