//! `--seed` and `--seeds`, for the commands whose verdicts must hold for several seeds.

use clap::Args;
use netsplit_explore::sweep::Seeds;

/// The seeds that the user names instead of the usual ones.
#[derive(Args, Debug)]
pub struct SeedArguments {
    /// Run only this seed
    #[arg(long, value_name = "NUMBER", conflicts_with = "seeds")]
    pub seed: Option<u64>,
    /// Run all seeds in this range (end excluded); a verdict otherwise covers 0..20
    #[arg(long, value_name = "RANGE")]
    pub seeds: Option<Seeds>,
}

impl SeedArguments {
    /// `None` if neither option is given.
    pub(crate) fn named(&self) -> Option<Seeds> {
        self.seed.map(Seeds::only).or_else(|| self.seeds.clone())
    }
}
