//! Faults as bands across all lanes, labelled above the lanes where there is room.

use netsplit_checkers::history::Time;

use super::account::{Account, FaultKind};
use super::{Look, Scale, text_width};

/// A band that spans a fault's duration.
#[derive(Clone, Debug, PartialEq)]
pub struct BandPicture {
    /// The start position, clamped to the drawing.
    pub from: f64,
    /// The end position, clamped to the drawing.
    pub to: f64,
    /// The kind of fault.
    pub kind: FaultKind,
    /// `wall: n1, c1 | n2, n3`.
    pub label: String,
    /// The label's start position above the lanes and its row, counted from the top; `None` if there is no room.
    pub name: Option<(f64, usize)>,
}

/// The number of label rows.
const LEVELS: usize = 2;
/// The height of a label row.
pub const LEVEL: f64 = 16.0;
/// The font size.
pub const LETTERS: f64 = 11.0;
/// The gap below the labels.
const GAP: f64 = 4.0;

pub(super) fn bands(account: &Account, look: &Look, scale: Scale) -> Vec<BandPicture> {
    let mut free = [0.0; LEVELS];
    let mut bands = Vec::new();
    for fault in &account.faults {
        let to = fault.to.unwrap_or(account.until);
        if !scale.is_in_sight(fault.from, to) {
            continue;
        }
        let place = |at: Time| scale.x(at).clamp(0.0, look.width);
        let (from, to) = (place(fault.from), place(to));
        let name = name_place(&mut free, from, text_width(&fault.label, LETTERS), look.width);
        bands.push(BandPicture { from, to, kind: fault.kind, label: fault.label.clone(), name });
    }
    bands
}

/// Places a label in the first free row at the start of its band, shifted left if it would overflow the drawing.
fn name_place(free: &mut [f64; LEVELS], from: f64, wide: f64, width: f64) -> Option<(f64, usize)> {
    const PAD: f64 = 4.0;
    let x = (from + PAD).min(width - wide - PAD);
    let level = free.iter().position(|free| *free <= x)?;
    free[level] = x + wide + 2.0 * PAD;
    Some((x, level))
}

/// The height that the labels take above the lanes.
pub(super) fn height(bands: &[BandPicture]) -> f64 {
    let levels = bands.iter().filter_map(|band| band.name).map(|(_, level)| level + 1).max();
    levels.map_or(GAP, |levels| levels as f64 * LEVEL + GAP)
}
