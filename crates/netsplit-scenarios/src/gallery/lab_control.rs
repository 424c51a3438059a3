//! The control of each lab, as data. The page draws its [fields](Control::fields) without knowing what they set.

use netsplit_sim::describe::ParamValue;
use netsplit_sim::run::Run;
use netsplit_words::{say, told, word};

use super::labs::{LEVELS, replies, shows_overlap};
use crate::document::Scenario;
use crate::document::run_record::RunRecord;

/// The most servers whose roles and values are legible at every size.
pub const MOST_SERVERS: u16 = 7;

/// The few settings that decide what a partition does to a lab.
#[derive(Debug, PartialEq, Eq)]
pub struct Control {
    knobs: &'static [Knob],
    meaning: Meaning,
    /// What to try once a wall has shown its effect.
    next: &'static str,
}

/// One setting.
#[derive(Debug, PartialEq, Eq)]
struct Knob {
    label: &'static str,
    param: Option<&'static str>,
    values: Values,
}

#[derive(Debug, PartialEq, Eq)]
enum Values {
    /// The number of servers. If the knob has a parameter, that is the same number.
    Servers,
    /// From one to that number.
    SomeServers,
    /// The consistency levels.
    Levels,
    Designs(&'static [Design]),
}

/// One of the alternatives that a lab compares.
#[derive(Debug, PartialEq, Eq)]
pub struct Design {
    name: &'static str,
    meaning: &'static str,
    /// What it does about a wall, in English.
    pub at_wall: &'static str,
    next: Option<&'static str>,
}

/// What the line beside a control explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Meaning {
    Design,
    /// Whether reads and writes overlap. The knobs are N, R and W.
    Overlap,
    Majority,
}

pub(super) static DESIGNS: Control = Control {
    knobs: &[Knob {
        label: "",
        param: Some("design"),
        values: Values::Designs(&[
            Design {
                name: "cp",
                meaning: word!("answers only with a majority"),
                at_wall: word!("CP: a side without a majority refuses."),
                next: Some(word!("Now try AP.")),
            },
            Design {
                name: "ap",
                meaning: word!("always answers, from its own copy"),
                at_wall: word!("AP: each side answers from its own copy."),
                next: None,
            },
        ]),
    }],
    meaning: Meaning::Design,
    next: word!("Now remove the wall, or try CP."),
};

pub(super) static QUORUMS: Control = Control {
    knobs: &[
        Knob { label: "N", param: Some("n"), values: Values::Servers },
        Knob { label: "R", param: Some("r"), values: Values::SomeServers },
        Knob { label: "W", param: Some("w"), values: Values::SomeServers },
    ],
    meaning: Meaning::Overlap,
    next: word!("Now try another R or W."),
};

pub(super) static CONSISTENCY_LEVELS: Control = Control {
    knobs: &[
        Knob { label: "N", param: Some("n"), values: Values::Servers },
        Knob { label: "R", param: Some("read_level"), values: Values::Levels },
        Knob { label: "W", param: Some("write_level"), values: Values::Levels },
    ],
    ..QUORUMS
};

pub(super) static SERVERS: Control = Control {
    knobs: &[Knob { label: word!("Servers"), param: None, values: Values::Servers }],
    meaning: Meaning::Majority,
    next: word!("Now remove the wall."),
};

/// A value for every knob of a control.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KnobValues {
    /// The parameters.
    pub params: Vec<(&'static str, ParamValue)>,
    /// The number of servers, if the control sets it.
    pub servers: Option<u16>,
}

/// A knob as the page shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Field {
    /// The label of a list; `None` for a row of buttons.
    pub label: Option<&'static str>,
    /// What can be chosen.
    pub choices: Vec<Choice>,
}

/// One value of a [`Field`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// Its text, which is the same in every language.
    pub text: String,
    /// Whether the scenario has it.
    pub is_current: bool,
    /// The control's values if it is chosen.
    pub values: KnobValues,
}

impl Control {
    /// Whether it sets how many servers there are, or how many a request needs.
    pub fn has_numbers(&self) -> bool {
        self.knobs.iter().any(|knob| !matches!(knob.values, Values::Designs(_)))
    }

    /// The fields for this scenario. A value from outside the usual range is among the choices too.
    pub fn fields(&self, scenario: &Scenario) -> Vec<Field> {
        let field = |knob: &Knob| {
            let (current, mut values) = (knob.value(scenario), self.offered(knob, scenario));
            let is_list = !matches!(knob.values, Values::Designs(_));
            if is_list && !values.contains(&current) {
                values.push(current.clone());
                tiny_sort::stable::sort_by_key(&mut values, count);
            }
            let choice = |value: ParamValue| Choice {
                text: match &value {
                    ParamValue::Name(name) => name.to_ascii_uppercase(),
                    number => count(number).unwrap_or_default().to_string(),
                },
                is_current: value == current,
                values: self.values_with(knob, &value, scenario),
            };
            Field {
                label: is_list.then(|| told(knob.label)),
                choices: values.into_iter().map(choice).collect(),
            }
        };
        self.knobs.iter().map(field).collect()
    }

    /// Its values after this parameter has changed; `None` if the control does not offer that.
    pub fn values_after(&self, name: &str, value: &ParamValue, scenario: &Scenario) -> Option<KnobValues> {
        let knob =
            self.knobs.iter().find(|knob| knob.param.is_some_and(|it| it.eq_ignore_ascii_case(name)))?;
        self.offered(knob, scenario).contains(value).then(|| self.values_with(knob, value, scenario))
    }

    /// Whether its values are words, which need more room than numbers.
    pub fn has_levels(&self) -> bool {
        self.knobs.iter().any(|knob| knob.values == Values::Levels)
    }

    /// The scenario's design, if the control offers it.
    pub fn design(&self, scenario: &Scenario) -> Option<&'static Design> {
        let (param, designs) = self.designs()?;
        designs.iter().find(|design| scenario.params.get(param) == Some(&design.value()))
    }

    /// The parameter that chooses a design, and its value in this scenario.
    pub fn design_param(&self, scenario: &Scenario) -> Option<(&'static str, ParamValue)> {
        let (param, _) = self.designs()?;
        Some((param, scenario.params.get(param)?.clone()))
    }

    /// That parameter with the design that this scenario is compared with.
    pub fn other_design(&self, scenario: &Scenario) -> Option<(&'static str, ParamValue)> {
        let (param, designs) = self.designs()?;
        let mut values = designs.iter().map(Design::value);
        Some((param, values.find(|value| scenario.params.get(param) != Some(value))?))
    }

    /// What to try once a wall has shown its effect.
    pub fn next(&self, scenario: &Scenario) -> &'static str {
        told(self.design(scenario).and_then(|design| design.next).unwrap_or(self.next))
    }

    /// What the current values mean. It may be empty.
    pub fn meaning(&self, record: &RunRecord, run: &dyn Run) -> String {
        match self.meaning {
            Meaning::Design => self.design(&record.scenario).map_or("", |it| told(it.meaning)).to_owned(),
            Meaning::Overlap => self.overlap(record).to_owned(),
            // Once the voters change, the stage states their majority.
            Meaning::Majority if run.operator().membership().is_some_and(|all| !all.is_fixed) => {
                String::new()
            }
            Meaning::Majority => say!("a majority is {count}", count = record.scenario.nodes / 2 + 1),
        }
    }

    /// Whether its knobs are N, R and W.
    pub(super) fn sets_quorums(&self) -> bool {
        self.meaning == Meaning::Overlap
    }

    fn overlap(&self, record: &RunRecord) -> &'static str {
        let n = self.servers(&record.scenario);
        let needed = |knob: &Knob| match knob.value(&record.scenario) {
            ParamValue::Name(level) => replies(&level, n),
            number => count(&number),
        };
        match self.knobs[1..].iter().map(needed).sum::<Option<u16>>() {
            _ if self.has_levels() && record.regions().is_some() => "",
            None => say!("This level needs more than N replicas"),
            Some(both) if both <= n => say!("R + W ≤ N: a read can miss a write"),
            Some(_) if shows_overlap(&record.scenario) => say!("R + W > N: reads overlap writes"),
            // With more servers than N, stand-ins may take a write that no read reaches.
            Some(_) => "",
        }
    }

    fn designs(&self) -> Option<(&'static str, &'static [Design])> {
        self.knobs.iter().find_map(|knob| match knob.values {
            Values::Designs(designs) => Some((knob.param?, designs)),
            _ => None,
        })
    }

    fn knob_of_servers(&self) -> Option<&'static Knob> {
        self.knobs.iter().find(|knob| knob.values == Values::Servers)
    }

    fn servers(&self, scenario: &Scenario) -> u16 {
        self.knob_of_servers().and_then(|knob| count(&knob.value(scenario))).unwrap_or(scenario.nodes)
    }

    fn offered(&self, knob: &Knob, scenario: &Scenario) -> Vec<ParamValue> {
        match knob.values {
            Values::Servers => (2..=MOST_SERVERS.into()).map(ParamValue::Number).collect(),
            Values::SomeServers => (1..=self.servers(scenario).into()).map(ParamValue::Number).collect(),
            Values::Levels => LEVELS.map(|level| ParamValue::Name(level.name().to_owned())).into(),
            Values::Designs(designs) => designs.iter().map(Design::value).collect(),
        }
    }

    /// The other knobs keep their values, as far as the number of servers allows.
    fn values_with(&self, changed: &Knob, value: &ParamValue, scenario: &Scenario) -> KnobValues {
        let value_of = |knob: &Knob| if knob == changed { value.clone() } else { knob.value(scenario) };
        let servers = self.knob_of_servers().and_then(|knob| count(&value_of(knob)));
        let fitted = |knob: &Knob| match (value_of(knob), servers) {
            (ParamValue::Number(number), Some(most)) => ParamValue::Number(number.min(most.into())),
            (value, _) => value,
        };
        let params = self.knobs.iter().filter_map(|knob| Some((knob.param?, fitted(knob)))).collect();
        KnobValues { params, servers }
    }
}

impl Knob {
    fn value(&self, scenario: &Scenario) -> ParamValue {
        let of_param = self.param.and_then(|param| scenario.params.get(param));
        of_param.cloned().unwrap_or(ParamValue::Number(scenario.nodes.into()))
    }
}

impl Design {
    fn value(&self) -> ParamValue {
        ParamValue::Name(self.name.to_owned())
    }
}

fn count(value: &ParamValue) -> Option<u16> {
    if let ParamValue::Number(number) = value { u16::try_from(*number).ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gallery;
    use crate::gallery::labs::{LABS, Lab};
    use crate::open::check;

    fn record(path: &str) -> RunRecord {
        gallery::find(path).and_then(|item| item.record().ok()).expect(path)
    }

    fn texts(field: &Field) -> String {
        let text = |it: &Choice| if it.is_current { format!("[{}]", it.text) } else { it.text.clone() };
        Vec::from_iter(field.choices.iter().map(text)).join(" ")
    }

    #[test]
    fn every_knob_of_every_lab_shows_a_value_and_sets_parameters_that_exist() {
        for path in LABS.iter().flat_map(|lab| lab.paths.iter().copied().chain(lab.real.map(|it| it.path))) {
            let record = record(path);
            let control = Lab::of(&record.scenario).expect(path).control(&record.scenario);
            for field in control.fields(&record.scenario) {
                let current = Vec::from_iter(field.choices.iter().filter(|choice| choice.is_current));
                let [choice] = current[..] else { panic!("{path}: {field:?}") };
                let mut same = record.clone();
                choice.values.params.iter().for_each(|(name, it)| same.scenario.set_param(name, it.clone()));
                assert_eq!((&same, check(&same)), (&record, Ok(())), "{path}");
            }
        }
    }

    #[test]
    fn r_and_w_shrink_with_n_and_cannot_exceed_it() {
        let mut scenario = record("quorum-replication/lab-nrw").scenario;
        let number = ParamValue::Number;
        [("n", 5), ("r", 4), ("w", 1)]
            .into_iter()
            .for_each(|(name, it)| scenario.set_param(name, number(it)));
        let params = vec![("n", number(3)), ("r", number(3)), ("w", number(1))];
        assert_eq!(
            QUORUMS.values_after("N", &number(3), &scenario),
            Some(KnobValues { params, servers: Some(3) })
        );
        assert_eq!(QUORUMS.values_after("w", &number(6), &scenario), None);
    }

    #[test]
    fn an_unusual_value_is_shown_in_its_place() {
        let mut scenario = record("raft/lab").scenario;
        for (nodes, shown) in [(1, "[1] 2 3 4 5 6 7"), (9, "2 3 4 5 6 7 [9]")] {
            scenario.nodes = nodes;
            assert_eq!(texts(&SERVERS.fields(&scenario)[0]), shown);
        }
        let mut scenario = record("quorum-replication/lab-cassandra").scenario;
        scenario.set_param("read_level", ParamValue::Name("LOCAL_ONE".to_owned()));
        assert_eq!(texts(&CONSISTENCY_LEVELS.fields(&scenario)[1]), "ONE TWO THREE QUORUM ALL [LOCAL_ONE]");
    }
}
