//! A sequence without some of its faults, as its author would get it by deleting them.

use netsplit_sim::intervention::Intervention;
use netsplit_sim::time::SimTime;

use super::Draft;
use super::forms::Kind;
use super::line::{Action, Arguments, Audience, Line, Plan};
use super::play::play;
use crate::causes::{Origin, Source, Suspect};
use crate::document::Scenario;
use crate::document::run_record::RunRecord;

impl Draft {
    /// The text that a scenario was played from, if it still gives that scenario.
    pub fn of_scenario(scenario: &Scenario) -> Option<Self> {
        let draft = Self::new(&scenario.extension.sequence.as_ref()?.text).ok()?;
        draft.played().record.scenario.is_same_experiment(scenario).then_some(draft)
    }

    /// An entry of the fault schedule, and the position of the line that has made it.
    fn entry(&self, entry: usize) -> Option<(usize, &Intervention)> {
        let entry = self.played().record.script.get(entry)?;
        Some((self.step_at_time(entry.at).checked_sub(1)?, &entry.what))
    }

    /// The run up to a time, without any crash, pause or wall. `None` if it cannot be played so.
    pub fn without_outages(&self, until: SimTime) -> Option<RunRecord> {
        let mut plan = self.plan_up_to(self.step_at_time(until));
        plan.lines.retain(|line| !matches!(line.kind(), Some(Kind::Fault | Kind::LostDisk | Kind::Cut)));
        whole_run(&plan)
    }
}

impl Source for Draft {
    /// What one line withholds is one fault. The player also withholds messages by itself, which no author can change.
    fn written(&self, suspects: Vec<Suspect>, until: SimTime) -> Vec<Suspect> {
        let withholding_line = |suspect: &Suspect| {
            let (line, what) = self.entry(*suspect.entries.first()?)?;
            what.message().map(|_| line)
        };
        let (withheld, mut written): (Vec<_>, Vec<_>) =
            suspects.into_iter().partition(|it| withholding_line(it).is_some());
        for (position, line) in self.plan().lines.iter().enumerate().take(self.step_at_time(until)) {
            if let Action::Form(_, Arguments { audience, .. }) = &line.action
                && (audience.reached.is_some() || audience.answering.is_some())
            {
                let own = withheld.iter().filter(|it| withholding_line(it) == Some(position));
                let entries = own.flat_map(|it| it.entries.clone()).collect();
                written.push(Suspect { origin: Origin::Line(line.number), entries });
            }
        }
        written
    }

    fn without(&self, removed: &[&Suspect], scenario: &Scenario, until: SimTime) -> Option<RunRecord> {
        let mut plan = self.plan_up_to(self.step_at_time(until));
        let is_removed = |origin: Origin| removed.iter().any(|it| it.origin == origin);
        plan.scenario.params.clone_from(&scenario.params);
        plan.scenario.flaws.retain(|flaw| !is_removed(Origin::Flaw(flaw.clone())));
        for line in plan.lines.iter_mut().filter(|line| is_removed(Origin::Line(line.number))) {
            if let Action::Form(_, arguments) = &mut line.action {
                arguments.audience = Audience::default();
            }
        }
        let heal = *plan.forms.iter().find(|form| form.kind == Kind::Heal)?;
        let mut lines = Vec::from_iter(plan.lines.drain(..).map(Some));
        for (position, what) in removed.iter().flat_map(|it| &it.entries).filter_map(|it| self.entry(*it)) {
            let Some(slot) = lines.get_mut(position) else { continue };
            let Some(Line { action: Action::Form(form, arguments), .. }) = slot else { continue };
            match what {
                // A reader's wall takes the place of the one before it, which must still end.
                Intervention::SetWall(..) if position >= self.scene_steps() => *form = heal,
                Intervention::SetWall(..) | Intervention::ClockOffset(..) => *slot = None,
                Intervention::Crash(server, _)
                | Intervention::Restart(server)
                | Intervention::Pause(server)
                | Intervention::Resume(server)
                    if matches!(form.kind, Kind::Fault | Kind::LostDisk) =>
                {
                    arguments.servers.remove(server);
                    if arguments.servers.is_empty() {
                        *slot = None;
                    }
                }
                _ => {}
            }
        }
        plan.lines = lines.into_iter().flatten().collect();
        whole_run(&plan)
    }
}

fn whole_run(plan: &Plan) -> Option<RunRecord> {
    let played = play(plan).ok()?;
    played.lines.iter().all(|line| !line.verdict.ends_playing()).then_some(played.record)
}
