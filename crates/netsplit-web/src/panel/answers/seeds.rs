//! The state of “Over 100 seeds”.

use netsplit_view::answers::{OverSeeds, Question};

use super::sides;
use crate::frame::Again;
use crate::model::Model;

/// The number of seeds.
pub(super) const COUNT: u64 = 100;
/// Events per unit of work, which takes a fraction of a millisecond.
const PIECE: u32 = 256;

/// The runs of all seeds. The default is that the user has not asked for them.
#[derive(Default)]
pub(super) struct Seeds {
    /// One for each side of the page.
    pub(super) sides: Vec<OverSeeds>,
    /// Why the last attempt stopped.
    pub(super) error: Option<String>,
}

impl Seeds {
    pub(super) fn begin(model: &Model, question: &Question) -> Self {
        let of = |side| OverSeeds::new(model.side(side).record(), model.side(side).run(), question, COUNT);
        Self { sides: sides(model).into_iter().map(of).collect(), error: None }
    }

    /// Whether the results belong to the page's runs and answer its question.
    pub(super) fn are_for(&self, model: &Model, question: &Question) -> bool {
        let shown = sides(model);
        shown.len() == self.sides.len()
            && self.sides.iter().zip(shown).all(|(own, side)| own.is_for(model.side(side).record(), question))
    }

    pub(super) fn are_running(&self) -> bool {
        !self.sides.iter().all(OverSeeds::is_done)
    }

    /// The number of seeds that are done, on average over the sides.
    pub(super) fn done(&self) -> u64 {
        self.sides.iter().map(|side| side.report().runs()).sum::<u64>() / self.sides.len().max(1) as u64
    }

    /// Advances by one unit of work.
    pub(super) fn piece(&mut self) -> Again {
        let next = self.sides.iter_mut().find(|side| !side.is_done());
        if let Some(Err(error)) = next.map(|side| side.advance(PIECE)) {
            *self = Self { sides: Vec::new(), error: Some(error.sentence()) };
        }
        if self.are_running() { Again::Yes } else { Again::No }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::cold_start;
    use crate::msg::{Msg, Origin};
    use crate::options::Options;

    #[test]
    fn results_answer_other_cells_but_neither_other_operations_nor_another_record() {
        let mut model = cold_start("", Options::default(), false);
        let question = |text: &str| text.parse::<Question>().expect("a question");
        let mut seeds = Seeds::begin(&model, &question("writes"));
        while seeds.piece() == Again::Yes {}
        assert_eq!((seeds.done(), &seeds.error), (COUNT, &None));
        assert!(seeds.are_for(&model, &question("writes.c2")) && !seeds.are_for(&model, &question("reads")));
        model.update(Msg::Open("#scenario=register/cp-lab".to_owned(), Origin::Inside));
        assert!(!seeds.are_for(&model, &question("writes")));
    }
}
