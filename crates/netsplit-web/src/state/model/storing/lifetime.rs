//! How long the browser keeps what the page stores, and what a student is offered where that may be too short.
//!
//! Safari deletes a site's storage after seven days without a visit, unless it is persistent. It also empties the
//! storage of a frame in another site when it quits. In neither case does storing fail.

use netsplit_scenarios::link::Position;
use netsplit_words::say;

use crate::state::model::teaching::work_file::WorkFile;
use crate::state::model::{Effects, Model, NoticeTone, Offer};

/// The storage of an embedded page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FrameStorage {
    /// It lasts as long as that of a tab, and has nothing that the host may not read.
    Lasting,
    /// A host on another origin of the same site. The frame sees the work that was done in the page's own tabs.
    SharedWithTabs,
    /// It is blocked, or ends when the browser quits.
    Fleeting,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Persistence {
    #[default]
    NotAsked,
    /// Firefox asks its user, who may never answer.
    AskedOrGranted,
    Refused,
}

/// What is known about the lifetime of the storage.
#[derive(Default)]
pub(in crate::state::model) struct Lifetime {
    /// `None` until an embedded page has work to store.
    pub(in crate::state::model) frame: Option<FrameStorage>,
    persistence: Persistence,
    /// Whether a draft has been stored during this visit.
    has_draft: bool,
    /// Whether the student has declined a tab of its own.
    stays_in_frame: bool,
    /// The work on the lesson that was closed last, if a notice offers it.
    left: Option<WorkFile>,
}

/// Why a student should save the work as a file.
pub(crate) fn eviction_note() -> &'static str {
    say!("This browser may delete your work if you stay away for a week.")
}

impl Model {
    /// Whether a lesson or an exercise is open.
    pub(crate) fn has_assignment(&self) -> bool {
        self.lesson.is_some() || self.sides.exercise().is_some()
    }

    /// Whether the student has done more than read the lesson or the exercise.
    fn has_begun(&self) -> bool {
        match (self.lesson(), self.sides.exercise()) {
            (Some(learning), _) => !learning.work.get().is_empty(),
            (None, Some(exercise)) => self.code_in_editor().is_some_and(|code| code != exercise.skeleton()),
            (None, None) => false,
        }
    }

    /// Whether the page is about to store work in a frame whose storage it has not examined.
    pub(crate) fn needs_frame_storage(&self) -> bool {
        let is_unknown = self.options.embed && self.storing.lifetime.frame.is_none();
        is_unknown && self.keeps_in_browser() && self.has_assignment()
    }

    /// Records what kind of storage the frame has. After `None`, it is examined again.
    pub fn set_frame_storage(&mut self, storage: Option<FrameStorage>) {
        self.storing.lifetime.frame = storage;
        self.revision += 1;
    }

    /// The link that a student should open in a tab, if this frame would lose the work that is about to begin.
    pub fn link_for_own_tab(&self) -> Option<String> {
        let Lifetime { frame, stays_in_frame, .. } = self.storing.lifetime;
        let would_lose = frame == Some(FrameStorage::Fleeting) && self.keeps_in_browser();
        if !would_lose || stays_in_frame || self.has_begun() {
            return None;
        }
        match self.lesson() {
            Some(learning) => Some(learning.link(learning.place().step.filter(|_| learning.step() > 0))),
            None => self.sides.exercise().map(|_| self.fragment(&Position::default())),
        }
    }

    pub(in crate::state::model) fn stay_in_frame(&mut self) -> Effects {
        self.storing.lifetime.stays_in_frame = true;
        self.revision += 1;
        Effects::default()
    }

    pub(crate) fn note_draft(&mut self, is_stored: bool) {
        self.storing.lifetime.has_draft = true;
        self.note_stored(is_stored);
    }

    /// Returns `true` once, when there is first something to lose: a browser may put the request to its user.
    pub fn take_request_to_persist(&mut self) -> bool {
        let Lifetime { persistence, has_draft, .. } = self.storing.lifetime;
        // The reader of an article is not asked for the sake of an edited figure.
        let has_draft = !self.options.embed && (has_draft || self.lesson_draft.is_some());
        let is_due = persistence == Persistence::NotAsked
            && self.keeps_in_browser()
            && (has_draft || self.has_begun());
        if is_due {
            self.storing.lifetime.persistence = Persistence::AskedOrGranted;
        }
        is_due
    }

    /// Records that the browser has not made the storage persistent.
    pub(in crate::state::model) fn expect_eviction(&mut self) -> Effects {
        self.storing.lifetime.persistence = Persistence::Refused;
        self.revision += 1;
        Effects::default()
    }

    /// Whether the browser may delete work that is unfinished. Finished work has its answer sheet or its link.
    pub fn may_lose_work(&self) -> bool {
        let is_evictable = self.storing.lifetime.persistence == Persistence::Refused
            && self.keeps_in_browser()
            && self.lesson_draft.is_none()
            && self.warning_about_work().is_none();
        let is_finished = || match self.lesson() {
            Some(learning) => learning.next().is_none() && learning.points().0 == learning.points().1,
            None => self.solution().is_some(),
        };
        is_evictable && self.has_begun() && !is_finished()
    }

    /// Called before a lesson is closed.
    pub(crate) fn offer_work_file(&mut self) {
        if self.may_lose_work() && !self.asks_for_student() {
            self.storing.lifetime.left = self.work_file();
            self.ui.notify(NoticeTone::Told, eviction_note().to_owned(), &[Offer::SaveWork]);
        }
    }

    /// The file of the work that is open, or else of the lesson that was just closed.
    pub fn offered_work_file(&self) -> Option<WorkFile> {
        self.work_file().or_else(|| self.storing.lifetime.left.clone())
    }
}
