//! The analysis of one setting: the model is sampled for the curve and, on request, the protocol itself is
//! run at some points of the curve. Both proceed incrementally.

use netsplit_explore::pbs::sampler::Sampler;
use netsplit_explore::pbs::seen::TrialResults;
use netsplit_explore::pbs::setting::BadSetting;
use netsplit_sim::time::SimDuration;
use netsplit_view::metrics::curve::{self, CurvePicture};

use super::form::ParsedForm;
use super::points::Points;
use crate::browser::frame::Again;

/// Number of samples: enough that the curve no longer moves visibly.
const SAMPLES: u64 = 200_000;
/// Samples per increment; an increment takes a fraction of a millisecond.
const PIECE: u64 = 1_000;
/// A fixed seed, so that all users see the same result.
const SEED: u64 = 1;
/// 99.9 %.
const NEARLY_ALL: u32 = 999_000;

/// The ongoing analysis of one setting.
pub(super) struct Study {
    asked: ParsedForm,
    sampler: Sampler,
    points: Option<Points>,
}

impl Study {
    /// Starts sampling.
    pub(super) fn new(asked: ParsedForm) -> Result<Self, BadSetting> {
        let sampler = Sampler::new(&asked.setting, SEED)?;
        Ok(Self { asked, sampler, points: None })
    }

    /// The parameters of the study.
    pub(super) fn asked(&self) -> &ParsedForm {
        &self.asked
    }

    /// The sampling results so far.
    pub(super) fn sampled(&self) -> &TrialResults {
        self.sampler.seen()
    }

    /// The points measured with the protocol itself, if requested.
    pub(super) fn points(&self) -> Option<&Points> {
        self.points.as_ref()
    }

    /// Starts trials of the protocol itself at some points of the curve.
    pub(crate) fn try_protocol(&mut self) {
        self.points = Some(Points::new(self.asked.setting.clone(), self.until()));
    }

    /// Stops the trials and keeps the points measured so far.
    pub(super) fn stop(&mut self) {
        if let Some(points) = &mut self.points {
            points.stop();
        }
    }

    /// Does one increment of work, starting with the curve.
    pub(super) fn piece(&mut self) -> Again {
        if self.sampler.seen().trials() < SAMPLES {
            self.sampler.run(PIECE);
            return Again::Yes;
        }
        self.points.as_mut().map_or(Again::No, Points::piece)
    }

    fn until(&self) -> SimDuration {
        let mark = self.sampled().t_visible(NEARLY_ALL).value;
        self.asked.until.unwrap_or_else(|| curve::reach(mark))
    }

    /// The curve so far, and the points on it.
    pub(super) fn picture(&self) -> CurvePicture {
        let seen = self.sampled();
        let sampled = |t: SimDuration| seen.consistent(t);
        let measured = self.points.as_ref().map_or(&[][..], Points::measured);
        curve::curve(self.until(), &sampled, measured, seen.t_visible(NEARLY_ALL).value)
    }
}

#[cfg(test)]
mod tests {
    use super::super::form::Form;
    use super::*;

    #[test]
    fn sampling_comes_to_an_end_and_to_what_the_paper_found() {
        let asked = Form::default().asked().expect("the form can be read");
        let mut study = Study::new(asked).expect("it can be sampled");
        let mut pieces = 1;
        while study.piece() == Again::Yes {
            pieces += 1;
        }
        assert_eq!(pieces, SAMPLES / PIECE + 1);
        let at_once = study.sampled().consistent(SimDuration::ZERO);
        assert!((at_once - 0.439).abs() < 0.005, "{at_once}");
        let picture = study.picture();
        assert_eq!(picture.levels[0].label, "40 %");
        assert!(picture.dots.is_empty());
        assert!(picture.mark.is_some_and(|mark| 300.0 < mark && mark < 1_000.0), "{:?}", picture.mark);
    }
}
