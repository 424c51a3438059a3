//! `netsplit queues`: compares the formulas of queueing theory with a simulated server.

use std::io::Write;

use anyhow::Result;
use netsplit_explore::queueing::{Queue, Waits, mean_and_error};
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use crate::arguments::QueuesArguments;
use crate::columns;
use crate::exit::Exit;

const SEEDS: u64 = 10;

pub(super) fn queues(arguments: &QueuesArguments, out: &mut dyn Write) -> Result<Exit> {
    let head = ["queue", "ρ", "P(wait)", "measured", "mean wait", "measured", "p99 in system", "measured"];
    let mut rows = vec![head.map(str::to_owned).to_vec()];
    for &workers in &arguments.workers {
        for &utilisation in &arguments.utilisation {
            rows.push(row(Queue { workers, utilisation }, arguments.requests)?);
        }
    }
    columns::write(&rows, 2, out)?;
    writeln!(
        out,
        "\nEach formula's value is to the left of its measurement. P(wait) is Erlang's C(c, ρ); the mean wait is \
         C/(c(1 − ρ))."
    )?;
    writeln!(
        out,
        "With one worker these are ρ and ρ/(1 − ρ), and p99 is 4.605/(1 − ρ). Times are multiples of the service time."
    )?;
    Ok(Exit::Fine)
}

fn row(queue: Queue, requests: u32) -> Result<Vec<String>> {
    let runs = (0..SEEDS).into_par_iter().map(|seed| queue.measured(requests, seed));
    let runs = runs.collect::<Result<Vec<Waits>, _>>()?;
    let mut row = vec![format!("M/M/{}", queue.workers), queue.utilisation.to_string()];
    let figures: [fn(&Waits) -> f64; 3] = [|it| it.delayed, |it| it.mean_wait, |it| it.p99];
    for figure in figures {
        let (mean, error) = mean_and_error(&runs.iter().map(figure).collect::<Vec<_>>());
        row.extend([format!("{:.3}", figure(&queue.predicted())), format!("{mean:.3} ± {error:.3}")]);
    }
    Ok(row)
}
