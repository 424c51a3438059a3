//! What the user has chosen for a sweep. A field that was not touched follows the scenario.

use std::rc::Rc;

use netsplit_explore::study::{Axis, BadStudy, Plan, Variable, values};
use netsplit_explore::sweep::Seeds;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::measure::{Measure, Unit};
use netsplit_sim::describe::About;
use netsplit_sim::time::SimTime;

/// The run from which the form takes its variables and their default ranges.
pub(super) struct Subject {
    pub(super) record: Rc<RunRecord>,
    about: &'static About,
    pub(super) variables: Vec<Variable>,
    /// The names of the parts of its service map.
    pub(super) parts: Vec<String>,
}

impl Subject {
    pub(super) fn new(record: &Rc<RunRecord>, about: &'static About) -> Self {
        let parts = record
            .scenario
            .map()
            .into_iter()
            .flatten()
            .flat_map(|map| map.parts)
            .map(|part| part.name)
            .collect();
        Self { record: Rc::clone(record), about, parts, variables: Variable::all(record, about) }
    }

    fn find(&self, name: &str) -> Result<Variable, BadStudy> {
        Variable::find(name, &self.record, self.about)
    }
}

/// A variable and its range.
#[derive(Clone, Debug, Default)]
pub(super) struct Varied {
    /// Its name or JSON pointer; empty for none.
    pub(super) name: String,
    ends: [Option<String>; 2],
}

impl Varied {
    fn named(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }

    pub(super) fn is_pointer(&self) -> bool {
        self.name.starts_with('/')
    }

    /// The text of both ends of the range.
    pub(super) fn ends(&self, subject: &Subject) -> [String; 2] {
        let usual = subject.find(&self.name).ok().map(|variable| {
            [variable.range.0, variable.range.1].map(|end| values::typed(end, variable.unit))
        });
        let [from, to] = usual.unwrap_or_default();
        [self.ends[0].clone().unwrap_or(from), self.ends[1].clone().unwrap_or(to)]
    }
}

/// A change to the form. Variables are numbered 0 and 1, and so are the ends of a range.
#[derive(Clone, Debug)]
pub(crate) enum Edit {
    /// Chooses the measure with this name.
    Measure(String),
    /// Chooses the part that is measured; empty for the whole system.
    Part(String),
    /// Chooses a variable.
    Variable(usize, String),
    /// Types the JSON pointer of a variable.
    Pointer(usize, String),
    /// Types one end of a variable's range.
    End(usize, usize, String),
    /// Types the limit.
    Limit(String),
    /// Types the length of each run.
    Length(String),
    /// Chooses the number of seeds.
    Seeds(String),
}

#[derive(Clone, Debug)]
pub(super) struct Form {
    pub(super) measure: Measure,
    pub(super) part: String,
    pub(super) varied: [Varied; 2],
    pub(super) limit: String,
    pub(super) length: Option<String>,
    pub(super) seeds: Option<u64>,
}

impl Default for Form {
    fn default() -> Self {
        let measure = "p99".parse().unwrap_or(Measure::ALL[0]);
        let varied = [Varied::named("rate"), Varied::default()];
        Self { measure, part: String::new(), varied, limit: String::new(), length: None, seeds: None }
    }
}

impl Form {
    pub(super) fn edit(&mut self, edit: Edit) {
        match edit {
            Edit::Measure(name) => {
                let measure: Measure = name.parse().unwrap_or(self.measure);
                if measure.unit() != self.measure.unit() {
                    self.limit.clear();
                }
                self.measure = measure;
            }
            Edit::Variable(which, name) => self.varied[which] = Varied::named(&name),
            Edit::Pointer(which, text) => {
                self.varied[which].name = format!("/{}", text.trim_start_matches('/'));
            }
            Edit::End(which, end, text) => self.varied[which].ends[end] = Some(text),
            Edit::Part(name) => self.part = name,
            Edit::Limit(text) => self.limit = text,
            Edit::Length(text) => self.length = Some(text),
            Edit::Seeds(count) => self.seeds = count.parse().ok(),
        }
    }

    /// Replaces the variables that the subject no longer has.
    pub(super) fn follow(&mut self, subject: &Subject) {
        for (varied, usual) in self.varied.iter_mut().zip(Self::default().varied) {
            if !varied.is_pointer() && subject.find(&varied.name).is_err() {
                *varied = usual;
            }
        }
    }

    pub(super) fn parsed_limit(&self) -> Result<Option<f64>, BadStudy> {
        (!self.limit.trim().is_empty()).then(|| values::limit(&self.limit, self.measure.unit())).transpose()
    }

    /// The sweep of `record`, which is the subject's run or one of the points opened from it.
    pub(super) fn plan(&self, subject: &Subject, record: &RunRecord) -> Result<Plan, BadStudy> {
        let chosen: Vec<&Varied> = self.varied.iter().filter(|varied| !varied.name.is_empty()).collect();
        let mut axes = Vec::new();
        for varied in &chosen {
            let range = varied.ends(subject).join("..");
            axes.push(Axis::parse(subject.find(&varied.name)?, Some(&range), chosen.len())?);
        }
        let length = self.length.as_deref().map(|text| values::one(text, Unit::Seconds)).transpose()?;
        let seeds = self.seeds.map(|count| Seeds::new(0..count)).transpose()?;
        let plan = Plan::new(record, axes, length.map(SimTime), seeds)?;
        if subject.parts.contains(&self.part) { plan.of_part(&self.part) } else { Ok(plan) }
    }
}
