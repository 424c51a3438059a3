//! The shaded periods of a chart: faults, and the times that the other figures leave out.

use netsplit_scenarios::measure::Measurements;
use netsplit_sim::run::Run;
use netsplit_sim::time::SimTime;
use netsplit_words::say;

use crate::timeline::{self, Window};

/// A shaded period.
#[derive(Clone, Debug, PartialEq)]
pub struct Shade {
    /// The left and right edges.
    pub x: (f64, f64),
    /// Whether it is a fault; otherwise it is not measured.
    pub is_fault: bool,
    /// `n1 paused`, `warm-up`.
    pub label: String,
}

/// The shades in a window, from left to right. Faults that strike and end together share one.
pub(super) fn shades(run: &dyn Run, window: Window) -> Vec<Shade> {
    let measurements = Measurements::of(run);
    let mut shades = Vec::new();
    let mut add = |from: SimTime, to: SimTime, is_fault: bool, label: String| {
        if from < to.min(window.to) {
            shades.push(Shade { x: (window.x(from), window.x(to.min(window.to))), is_fault, label });
        }
    };
    add(SimTime::ZERO, measurements.start(), false, say!("warm-up").to_owned());
    for band in timeline::bands(run, window) {
        add(band.from, band.to.unwrap_or(window.to), true, band.label);
    }
    if let Some(stopped) = run.known_telemetry().1.load_stopped() {
        add(stopped, window.to, false, say!("load stopped").to_owned());
    }
    shades.sort_by(|one, other| one.x.0.total_cmp(&other.x.0));
    shades.dedup_by(|shade, earlier| {
        let is_same = (shade.x, shade.is_fault) == (earlier.x, earlier.is_fault);
        if is_same {
            earlier.label.extend([", ", shade.label.as_str()]);
        }
        is_same
    });
    shades
}
