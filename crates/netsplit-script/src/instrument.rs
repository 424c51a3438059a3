//! Rewrites a script so that all of its work reaches the [meter](crate::meter).
//!
//! Rhai counts operations, but one operation can copy or search a whole list, and Rhai has no hook for that.
//! So the source code gets markers before it is compiled. They never add a line:
//!
//! | written | compiled | effect |
//! |---|---|---|
//! | `this.log` | `+this.log` | the unary operator charges for the copy |
//! | `log.sort()` | `log.metered_sort()` | a wrapper charges for the receiver and the result |
//! | `this.begin()`, in checks | `this.metered_guarded_begin()` | a wrapper enforces the [contract](crate::contract) |
//! | `Fn("sort")` | `metered_Fn("sort")` | the pointer leads to that wrapper |
//! | <code>\|x\| x > n</code> | <code>-\|x\| x > n</code> | the captured variables are released after the handler |
//! | <code>a.all(\|x\| x == a\[0\])</code> | `(+a).all(…)` | the closure can read `a`, which Rhai would have locked |

use std::collections::{BTreeMap, BTreeSet};

use netsplit_words::say;
use rhai::{AST, ASTNode, Expr, FnCallExpr, Position, Stmt};

use crate::contract::{Checks, GUARDED};
use crate::library::{Library, METERED};
use crate::meter::BYTES;
use crate::mistake::ScriptError;
use crate::syntax::{self, Chain, Site};

/// The space keeps a marker from merging with the operator before it.
const COPY: &str = " +";
const CAPTURE: &str = " -";
/// Methods that call a closure and leave their receiver unchanged, so that they can work on a copy.
pub(crate) const READ_ONLY: [&str; 12] = [
    "all",
    "some",
    "filter",
    "map",
    "find",
    "find_map",
    "index_of",
    "reduce",
    "reduce_rev",
    "zip",
    "order",
    "order_by",
];
/// Maximum total size of the constants that Rhai's optimiser substitutes. It has no limit of its own.
const SUBSTITUTED: u64 = 1_000_000;

/// The markers of one script, by line and column, both starting at one.
#[derive(Default)]
pub(crate) struct Markers(BTreeMap<(usize, usize), String>);

impl Markers {
    /// Finds the markers for a script, given its unoptimised syntax tree.
    pub(crate) fn of(text: &str, ast: &AST, library: &Library) -> Self {
        let mut marker = Marker {
            lines: text.split('\n').map(|line| line.chars().collect()).collect(),
            defined: ast.iter_functions().map(|it| (it.name, it.params.len())).collect(),
            library,
            markers: Self::default(),
        };
        syntax::visit(ast, &mut |site| marker.mark(&site));
        for at in Checks::of(text).guarded_calls(ast) {
            marker.insert(at, 0, GUARDED);
        }
        marker.markers
    }

    /// The script with its markers.
    pub(crate) fn apply(&self, text: &str) -> String {
        let mut marked = String::new();
        for (line, code) in (1..).zip(text.split_inclusive('\n')) {
            for (column, letter) in (1..).zip(code.chars()) {
                marked.extend(self.0.get(&(line, column)).map(String::as_str));
                marked.push(letter);
            }
        }
        marked
    }

    /// Moves an error from the marked script to the same place in the original.
    pub(crate) fn locate(&self, error: ScriptError) -> ScriptError {
        let (line, mut column) = (usize::from(error.line), usize::from(error.column));
        for (&(_, at), marker) in self.0.range((line, 0)..(line + 1, 0)) {
            if at < column {
                column = column.saturating_sub(marker.len()).max(at);
            }
        }
        ScriptError { column: column as u16, ..error }
    }
}

struct Marker<'a> {
    lines: Vec<Vec<char>>,
    /// The script's own functions, with the number of their parameters.
    defined: BTreeSet<(&'a str, usize)>,
    library: &'a Library,
    markers: Markers,
}

impl Marker<'_> {
    fn mark(&mut self, site: &Site<'_>) {
        match site {
            Site::Read { chain, passed_to } => {
                // A built-in function gets its first argument by reference, and may change it.
                if !(chain.links.is_empty() && passed_to.is_some_and(|call| self.is_built_in(call))) {
                    self.read(chain);
                }
                self.methods(chain);
            }
            Site::Write { chain, .. } => self.methods(chain),
            Site::Call(call, at) if call.name == "curry" => self.insert(*at, 0, COPY),
            Site::Call(call, at) if call.name == "Fn" && !self.names_own_function(call) => {
                self.insert(*at, 0, METERED);
            }
            Site::Call(call, at) => self.call(call, *at),
            Site::Closure(at) => self.insert(*at, 0, CAPTURE),
            Site::Literal(Expr::StringConstant(text, at)) if text.len() > BYTES => self.insert(*at, 0, COPY),
            Site::Literal(Expr::InterpolatedString(_, at) | Expr::CharConstant(_, at)) => {
                self.insert(*at, 0, COPY);
            }
            Site::Literal(_) | Site::Constant(..) | Site::Binding { .. } => {}
        }
    }

    fn read(&mut self, chain: &Chain<'_>) {
        let (at, first_call) = (chain.root.start_position(), chain.calls().next());
        // The result of any other method is charged where it is made.
        if chain.variable().is_some() && first_call.is_none()
            || chain.calls().any(|(call, _)| call.name == "curry")
        {
            let parentheses = if chain.links.is_empty() { 0 } else { self.parentheses_around(chain) };
            self.insert(at, -parentheses, COPY);
        }
        if let Some((name, (call, _))) = chain.variable().zip(first_call)
            && READ_ONLY.contains(&call.name.as_str())
            && call.args.iter().any(|argument| captures(argument, name))
        {
            self.insert(at, 0, "(+");
            self.insert(at, name.len() as isize, ")");
        }
    }

    /// In `(a)[0]` the marker goes before the parenthesis, or else all of `a` would be copied.
    fn parentheses_around(&self, chain: &Chain<'_>) -> isize {
        let at = chain.root.position();
        let place = at.line().and_then(|line| self.lines.get(line - 1)).zip(at.position());
        let Some(((line, column), name)) = place.zip(chain.variable()) else { return 0 };
        let before = line.iter().take(column - 1).rev();
        let after = line.iter().skip(column - 1 + name.len());
        before.zip(after).take_while(|pair| *pair == (&'(', &')')).count() as isize
    }

    fn methods(&mut self, chain: &Chain<'_>) {
        chain.calls().for_each(|(call, at)| self.call(call, at));
    }

    fn call(&mut self, call: &FnCallExpr, at: Position) {
        if self.is_built_in(call) && self.library.is_metered(&call.name) {
            self.insert(at, 0, METERED);
        }
    }

    fn names_own_function(&self, call: &FnCallExpr) -> bool {
        matches!(&call.args[..], [Expr::StringConstant(name, _)] if !self.library.has(name))
    }

    fn is_built_in(&self, call: &FnCallExpr) -> bool {
        self.library.has(&call.name) && !self.defined.contains(&(call.name.as_str(), call.args.len()))
    }

    fn insert(&mut self, at: Position, offset: isize, marker: &str) {
        if let Some((line, column)) = at.line().zip(at.position()) {
            self.markers.0.entry((line, column.saturating_add_signed(offset))).or_default().push_str(marker);
        }
    }
}

/// Whether a closure in this expression captures the variable.
fn captures(expr: &Expr, name: &str) -> bool {
    let mut found = false;
    syntax::each_node(expr, &mut |node| {
        if let ASTNode::Stmt(Stmt::Share(variables)) = node {
            found |= variables.iter().any(|(variable, _)| variable.name == name);
        }
    });
    found
}

/// Rejects constants that are built from each other until they fill the memory: `const B = [A, A];`.
pub(crate) fn check_constants(ast: &AST) -> Result<(), ScriptError> {
    let (mut sizes, mut total, mut at) = (BTreeMap::<String, u64>::new(), 0u64, Position::NONE);
    syntax::visit(ast, &mut |site| match site {
        Site::Constant(name, value) => {
            let mut size = sizes.get(name).copied().unwrap_or(0);
            syntax::each_node(value, &mut |node| {
                let ASTNode::Expr(Expr::Variable(variable, ..)) = node else {
                    return size = size.saturating_add(1);
                };
                size = size.saturating_add(sizes.get(variable.1.as_str()).copied().unwrap_or(1));
            });
            sizes.insert(name.to_owned(), size);
        }
        Site::Read { chain, .. } if total <= SUBSTITUTED => {
            total =
                total.saturating_add(chain.variable().and_then(|name| sizes.get(name)).copied().unwrap_or(0));
            at = chain.root.position();
        }
        _ => {}
    });
    if total <= SUBSTITUTED {
        return Ok(());
    }
    Err(ScriptError::at(at, say!("the constants exceed the limit of {most} values", most = SUBSTITUTED)))
}
