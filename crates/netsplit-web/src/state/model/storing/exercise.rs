//! An exercise opens with the student's latest draft, and knows which code has passed.

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_scenarios::gallery::course_plan::Kind;
use netsplit_scenarios::link::fragment::parse_fragment;

use crate::browser::Storage;
use crate::state::course_progress;
use crate::state::drafts::{PROTOCOLS, StoredDraft, StoredDrafts};
use crate::state::model::{Effects, Model, Solution, exercise_key};
use crate::state::msg::Msg;

impl Model {
    pub(super) fn keep_exercise(&mut self, storage: &dyn Storage) -> Effects {
        self.store_solution(storage);
        let is_new = std::mem::take(&mut self.storing.may_have_draft);
        let Some(exercise) = self.sides.exercise().filter(|_| is_new) else { return Effects::default() };
        // A link with somebody's code opens with that code.
        let is_untouched = self.code_in_editor().as_deref() == Some(exercise.skeleton());
        let draft = is_untouched.then(|| latest_draft(storage, exercise)).flatten();
        let key = exercise_key(exercise);
        if self.solution().is_none()
            && let Some(code) = storage.get(&item(&key))
        {
            self.solutions.push(Solution { exercise: key, code });
            self.storing.solutions = self.solutions.len();
            self.revision += 1;
        }
        draft.map(|code| self.update(Msg::Code(code))).unwrap_or_default()
    }

    fn store_solution(&mut self, storage: &dyn Storage) {
        let before = std::mem::replace(&mut self.storing.solutions, self.solutions.len());
        let Some(solution) = self.solution().filter(|_| before < self.solutions.len()) else { return };
        let title = self.sides.exercise().map(Exercise::title);
        let ours = shipped::all().iter().find(|listed| Some(listed.title) == title);
        let is_stored = storage.set(&item(&solution.exercise), &solution.code)
            && ours.is_none_or(|listed| course_progress::finish(storage, Kind::Exercise, listed.name));
        self.note_stored(is_stored);
    }
}

fn item(exercise_key: &str) -> String {
    ["netsplit-solution ", exercise_key].concat()
}

/// Drafts go by the exercise's title, so that they outlive a correction of its checks or its task.
fn latest_draft(storage: &dyn Storage, exercise: &Exercise) -> Option<String> {
    let drafts = StoredDrafts::read(storage, PROTOCOLS);
    let is_of_it = |draft: &&StoredDraft| exercise_of(draft).is_some_and(|it| it.title() == exercise.title());
    let latest = drafts.all().into_iter().find(is_of_it)?;
    (latest.code != exercise.skeleton()).then(|| latest.code.clone())
}

fn exercise_of(draft: &StoredDraft) -> Option<Exercise> {
    Exercise::in_items(&parse_fragment(&draft.fragment).ok()?.unknown)?.ok()
}
