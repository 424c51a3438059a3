//! What a script uses its random draws for, and how a search chooses them.

use std::ops::RangeInclusive;

use rhai::{AST, Expr, FnCallExpr, INT};

use crate::syntax::{self, Site};

/// The draws of one handler call.
pub(crate) struct Choices {
    /// The values of the first ones.
    pub(crate) given: Vec<u64>,
    /// The span and the value of each so far.
    pub(crate) made: Vec<(u64, u64)>,
}

impl Choices {
    pub(crate) fn next(&mut self, span: u64, by_seed: u64) -> u64 {
        let value = self.given.get(self.made.len()).copied().filter(|value| *value < span).unwrap_or(by_seed);
        self.made.push((span, value));
        value
    }
}

/// A call of `random`, in a script whose draws [are only timeouts](are_only_timeouts).
#[derive(Clone)]
pub(crate) struct Timeout {
    /// The index of the effect that starts its timer.
    pub(crate) effect: usize,
    pub(crate) millis: RangeInclusive<INT>,
}

/// `Fn` can name any function.
const DRAWING: [&str; 4] = ["random", "any", "shuffle", "Fn"];

/// Whether every draw is written directly into the duration of a timer, as in `after(100 + random(0, 50), …)`.
pub(crate) fn are_only_durations(ast: &AST) -> bool {
    are_all_draws(ast, |timer| timer.args.first().map_or(0, draws_in_arithmetic))
}

/// Whether every draw is the whole duration of a timer, as in `after(random(100, 150), "name")`. A handler's result can
/// then be used again with other draws.
pub(crate) fn are_only_timeouts(ast: &AST) -> bool {
    let is_replaced = ast.iter_functions().any(|it| ["after", "every", "random"].contains(&it.name));
    !is_replaced
        && are_all_draws(ast, |timer| match &timer.args[..] {
            [Expr::FnCall(call, _), Expr::StringConstant(..)] => usize::from(call.name == "random"),
            _ => 0,
        })
}

/// Whether the script has no other draws than those that this function counts in the calls that start timers.
fn are_all_draws(ast: &AST, count: fn(&FnCallExpr) -> usize) -> bool {
    let (mut all, mut counted) = (0, 0);
    syntax::visit(ast, &mut |site| match site {
        Site::Call(call, _) if matches!(call.name.as_str(), "after" | "every") => counted += count(call),
        Site::Call(call, _) => all += usize::from(draws(call)),
        Site::Read { chain, .. } | Site::Write { chain, .. } => {
            all += chain.calls().filter(|(call, _)| draws(call)).count();
        }
        _ => {}
    });
    all == counted
}

fn draws(call: &FnCallExpr) -> bool {
    DRAWING.contains(&call.name.as_str())
}

fn draws_in_arithmetic(value: &Expr) -> usize {
    match value {
        Expr::FnCall(call, _) if call.is_operator_call() => call.args.iter().map(draws_in_arithmetic).sum(),
        Expr::FnCall(call, _) => draws(call).into(),
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_draw_that_can_reach_the_state_or_a_message_is_more_than_a_duration() {
        for (body, expected) in [
            ("after(random(1, 9), `t`); every(5 + 2 * random(1, 9), `u`)", true),
            ("after(random(1, 9), `t`); this.coin = random(0, 1)", false),
            ("after(this.keep(random(1, 9)), `t`)", false),
            ("after(5, any([`t`, `u`]))", false),
            ("send(others.any(), `m`)", false),
            ("others.filter(|| random(0, 1) == 0)", false),
        ] {
            let ast = rhai::Engine::new().compile(format!("fn start() {{ {body} }}")).expect(body);
            assert_eq!(super::are_only_durations(&ast), expected, "{body}");
        }
    }
}
