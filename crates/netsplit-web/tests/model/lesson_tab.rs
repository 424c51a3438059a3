//! A browser's tab with a lesson: its page, its storage and its address, as the shell keeps them.

use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::content::Goal;
use netsplit_scenarios::link::Position;
use netsplit_sim::id::Step;
use netsplit_web::state::model::teaching::change::LessonChange;
use netsplit_web::state::model::{Address, Effects, Model, cold_start};
use netsplit_web::state::msg::{Msg, Selection};
use netsplit_web::state::options::Options;

use crate::browser::Browser;
use crate::lessons::learning;

pub(crate) struct Tab {
    pub page: Model,
    pub browser: Browser,
    pub address: String,
}

/// What a student sees.
#[derive(Debug, PartialEq)]
pub(crate) struct View {
    /// The step and the beat.
    pub place: (usize, usize),
    pub points: usize,
    is_lessons_run: bool,
    run: Run,
    micros: u64,
    events: Step,
    selection: Option<Selection>,
}

#[derive(Debug, PartialEq)]
enum Run {
    Lines(String),
    Record(Box<RunRecord>),
}

impl View {
    /// An address does not have the selection.
    pub(crate) fn without_selection(self) -> Self {
        Self { selection: None, ..self }
    }
}

/// The presses of all buttons in a goal's hint.
pub(crate) fn hint(goal: &Goal) -> Vec<LessonChange> {
    (0..goal.hint_controls().len()).map(|index| LessonChange::Hint(goal.name.clone(), index)).collect()
}

impl Tab {
    pub(crate) fn open(link: &str) -> Self {
        Self::in_browser(Browser::default(), link)
    }

    fn in_browser(browser: Browser, link: &str) -> Self {
        let page = cold_start(link, Options::default(), true);
        let mut tab = Self { page, browser, address: link.to_owned() };
        let loaded = tab.page.refresh();
        tab.finish(Effects { frames: true, ..loaded });
        tab
    }

    pub(crate) fn reload(&mut self) {
        *self = Self::in_browser(std::mem::take(&mut self.browser), &self.address);
    }

    /// The lesson, opened from the gallery with a copy of what is stored.
    pub(crate) fn next_visit(&self) -> Self {
        let browser = Browser { items: self.browser.items.clone(), ..Browser::default() };
        let learning = learning(&self.page);
        Self::in_browser(browser, &format!("#lesson={}", learning.lesson().name))
    }

    pub(crate) fn send(&mut self, msg: Msg) {
        let effects = self.page.update(msg);
        self.finish(effects);
    }

    pub(crate) fn press(&mut self, change: LessonChange) {
        self.send(Msg::Lesson(change));
    }

    pub(crate) fn act(&mut self, control: &str) {
        self.press(LessonChange::Do(Control::parse(control).expect("it is a control")));
    }

    /// Writes the address, keeps the work, and runs frames until none is wanted.
    fn finish(&mut self, mut effects: Effects) {
        loop {
            let kept = self.page.keep_work(&self.browser, false);
            match effects.address.max(kept.address) {
                Address::Keep => {}
                Address::Replace => self.address = self.page.fragment(&self.page.sides().position()),
                Address::Push => self.address = self.page.fragment(&Position::default()),
            }
            if !effects.frames && !kept.frames {
                return;
            }
            effects = self.page.tick(16.0, &|| 0.0);
        }
    }

    pub(crate) fn view(&self) -> View {
        let (learning, session) = (learning(&self.page), self.page.session());
        let record = || Run::Record(Box::new(session.record().without_claims()));
        View {
            place: (learning.step(), learning.beats().1),
            points: learning.points().0,
            is_lessons_run: learning.shows_its_run(),
            run: self.page.sequence().map_or_else(record, |it| Run::Lines(it.text().to_owned())),
            micros: session.run().now().0 / 1_000,
            events: session.run().step(),
            selection: self.page.ui().selection,
        }
    }
}
