//! Compares measurements with the formulas that predict them, and prints both as a table.

use netsplit_tests::parallel::on_all_cores;

/// Measures some rows of the table in a run with this seed.
pub(crate) type Experiment = fn(u64) -> Vec<Row>;

/// A formula's value beside its measurement.
pub(crate) struct Row {
    what: &'static str,
    formula: &'static str,
    expected: f64,
    measured: f64,
    /// The standard deviation of one run's measurement.
    deviation: f64,
    /// The error that more runs do not reduce.
    bias: f64,
}

impl Row {
    pub(crate) fn new(what: &'static str, formula: &'static str, expected: f64, measured: f64) -> Self {
        Self { what, formula, expected, measured, deviation: 0.0, bias: 0.0 }
    }

    pub(crate) fn deviation(self, deviation: f64) -> Self {
        Self { deviation, ..self }
    }

    pub(crate) fn bias(self, bias: f64) -> Self {
        Self { bias, ..self }
    }
}

/// Runs each experiment with this many seeds, and fails if a mean is too far from its formula.
pub(crate) fn check(seeds: u64, experiments: &[Experiment]) {
    let mut wrong = Vec::new();
    println!("{:<52} {:<24} {:>9} {:>9} {:>9}", "", "formula", "expected", "measured", "allowed");
    for experiment in experiments {
        let runs = on_all_cores(1..=seeds, *experiment);
        for (index, &Row { what, formula, expected, deviation, bias, .. }) in runs[0].iter().enumerate() {
            let measured = runs.iter().map(|rows| rows[index].measured).sum::<f64>() / seeds as f64;
            let allowed = bias + 4.0 * deviation / (seeds as f64).sqrt();
            println!("{what:<52} {formula:<24} {expected:>9.3} {measured:>9.3}  ± {allowed:>6.3}");
            let fits = (measured - expected).abs() <= allowed;
            if !fits {
                wrong.push(what);
            }
        }
    }
    println!(
        "Means of {seeds} runs. Four standard errors are allowed, plus the known bias of an experiment."
    );
    assert!(wrong.is_empty(), "these differ from their formulas: {wrong:?}");
}
