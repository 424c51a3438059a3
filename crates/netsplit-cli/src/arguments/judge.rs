//! The option that chooses what the histories of many runs must meet.

use clap::Args;
use netsplit_scenarios::document::expectation::Claim;

/// The required consistency models.
#[derive(Args, Debug)]
pub struct JudgeArguments {
    /// Consistency models that each client history must have; --judge= only measures [default: the protocol's own model,
    /// and no lost write; none for a service map]
    #[arg(long, value_name = "MODELS", value_delimiter = ',', value_parser = claim)]
    pub judge: Vec<Option<Claim>>,
}

/// Parses a consistency model; an empty string gives `None`.
fn claim(text: &str) -> Result<Option<Claim>, String> {
    let found = Claim::names().find(|name| *name == text);
    let known = || Claim::names().collect::<Vec<_>>().join(", ");
    match found {
        Some(name) => Ok(Some(Claim(name))),
        None if text.is_empty() => Ok(None),
        None => Err(format!("histories can be checked for {}", known())),
    }
}
