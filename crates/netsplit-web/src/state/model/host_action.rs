//! A lesson's `do:` action, performed for the text of a host page.

use netsplit_scenarios::gallery::labs;
use netsplit_scenarios::lesson::Control;
use netsplit_scenarios::lesson::action::LessonAction;
use netsplit_sim::describe::ParamValue;
use netsplit_words::say;

use super::teaching::change::LessonChange;
use super::{Effects, Model, Notice, NoticeTone};
use crate::state::lab::Setting;
use crate::state::msg::{Msg, Panel};
use crate::state::options::Lock;

impl Model {
    /// Performs an action such as `cut:n1|n2,n3`. The error says why it cannot be read, or why it was refused.
    pub(crate) fn act_for_host(&mut self, action: &str) -> Result<Effects, String> {
        let control = Control::parse(action.trim_prefix("do:"));
        let msg = self.message_for(control.map_err(|error| error.to_string())?)?;
        let first_notice = self.ui.next_notice;
        let effects = self.update(msg);
        let refusal = self.ui.notices.last().filter(|notice| notice.id >= first_notice && !effects.link);
        let outcome = refusal.map_or(Ok(effects), |refusal| Err(refusal.text.clone()));
        // The article has said what happens, and its author gets the errors. The reader needs only to know of a lock.
        let is_lock = |notice: &Notice| notice.tone == NoticeTone::Told && notice.offers.is_empty();
        self.ui.notices.retain(|notice| notice.id < first_notice || is_lock(notice));
        outcome
    }

    fn message_for(&self, control: Control) -> Result<Msg, String> {
        match &control {
            Control::Reset if self.lesson.is_none() => return Ok(Msg::Reset),
            Control::Set(name, value) => {
                if let Some(setting) = self.lab_setting(name, value) {
                    return Ok(Msg::Lab(setting));
                }
            }
            Control::Select(node) if !self.sides.active.run().topology().contains(*node) => {
                return Err(say!("{node} is not in this run.", node));
            }
            Control::Show(name)
                if !Panel::named(name).is_some_and(|panel| self.shown_panels().has(panel)) =>
            {
                return Err(say!("This page has no panel {name}. Add it to the option panels.", name));
            }
            // Without a wall it would do nothing, and so never meet the lock.
            Control::Do(LessonAction::Heal) => {
                if let Some(reason) = self.closed(Lock::Faults) {
                    return Err(reason.to_owned());
                }
            }
            _ => {}
        }
        Ok(Msg::Lesson(LessonChange::Do(control)))
    }

    /// A parameter of the lab's control changes as it does there, at the same moment of the run.
    fn lab_setting(&self, name: &str, value: &ParamValue) -> Option<Setting> {
        let scenario = self.sides.active.scenario();
        let lab = self.lab().filter(|_| !labs::is_real(scenario))?;
        lab.control(scenario).values_after(name, value, scenario).map(Setting::Values)
    }
}
