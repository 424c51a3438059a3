//! `--set`, which every command has that takes a scenario.

use anyhow::{Context, Result, bail};
use clap::Args;
use netsplit_explore::study::Variable;
use netsplit_scenarios::gallery::labs::Lab;
use netsplit_scenarios::link::Opened;
use netsplit_scenarios::open::{check, open};
use netsplit_scenarios::registry::{self, presets};
use netsplit_scenarios::warnings;

/// Changes to a scenario's parameters.
#[derive(Args, Debug, Default)]
pub struct SetArguments {
    /// Set a parameter of the protocol, a preset (preset=etcd-3.6), or any variable of `sweep --vary`; may be repeated
    #[arg(long, value_name = "NAME=VALUE", value_parser = setting)]
    pub set: Vec<(String, String)>,
    /// Whether a sweep goes on to vary the scenario, which may give a setting its effect.
    #[arg(skip)]
    pub is_varied: bool,
    /// Whether other options add regions, with which a lab's short timeouts would fail healthy requests.
    #[arg(skip)]
    pub gets_regions: bool,
}

fn setting(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as read_mode=local")?;
    Ok((name.to_owned(), value.to_owned()))
}

impl SetArguments {
    pub(crate) fn names(&self) -> Vec<&str> {
        self.set.iter().map(|(name, _)| name.as_str()).collect()
    }

    /// A warning for each of these variables that is set, although an option replaces its value.
    pub(crate) fn replaced_by(&self, option: &str, variables: &[&str]) -> Vec<String> {
        let replaced =
            self.set.iter().filter(|(name, _)| variables.iter().any(|it| it.eq_ignore_ascii_case(name)));
        replaced
            .map(|(name, value)| format!("{option} replaces --set {name}={value}; leave one of them out"))
            .collect()
    }

    /// The preset that is set, if any.
    pub(crate) fn preset(&self) -> Option<&str> {
        self.set.iter().rfind(|(name, _)| name == presets::PARAMETER).map(|(_, preset)| preset.as_str())
    }

    /// A preset comes first wherever it stands, so that the other values override it.
    pub(crate) fn apply(&self, opened: &mut Opened) -> Result<()> {
        let is_tuned = opened.record.scenario.extension.pacing.is_some();
        if let Some(lab) = Lab::of(&opened.record.scenario).filter(|_| self.gets_regions && is_tuned) {
            lab.untune(&mut opened.record);
            opened.record.forget_claims();
        }
        if self.set.is_empty() {
            return Ok(());
        }
        let (before, record) = (opened.record.clone(), &mut opened.record);
        let about = open(record)?.about();
        // A run's own description may lack the parameters of its protocol's other variants.
        let params = registry::about(&before.scenario.protocol).unwrap_or(about).params;
        let mut settings = Vec::from_iter(&self.set);
        settings.sort_by_key(|(name, _)| name != presets::PARAMETER);
        for (name, value) in settings {
            if params.iter().any(|param| param.name == name) {
                presets::set(&mut record.scenario, name, presets::parse(value));
            } else {
                Variable::find(name, record, about)
                    .and_then(|it| it.set(record, value))
                    .with_context(|| format!("--set {name}"))?;
            }
        }
        if *record != before {
            // These were about another run.
            record.forget_claims();
            if opened.position.step.is_some() {
                opened.position = opened.position.by_time();
            }
        }
        check(record).context("--set")?;
        match warnings::without_effect(&self.names(), &record.scenario).first() {
            Some(sentence) if !self.is_varied => bail!("--set: {sentence} Set that too, or leave it out"),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::describe::ParamValue;

    use super::{presets, setting};

    #[test]
    fn a_setting_is_a_number_a_time_a_switch_or_a_name() {
        for (text, value) in [
            ("x=3", ParamValue::Number(3)),
            ("x=2ms", ParamValue::Number(2_000_000)),
            ("x=false", ParamValue::Switch(false)),
            ("x=zab FAST=true", ParamValue::Name("zab FAST=true".to_owned())),
        ] {
            assert_eq!(
                setting(text).map(|(name, text)| (name, presets::parse(&text))),
                Ok(("x".to_owned(), value))
            );
        }
        assert!(setting("x").is_err());
    }
}
