//! The call graph of a script: what each function can reach, and which variables it may change.

use std::collections::{BTreeMap, BTreeSet};

use rhai::{AST, ASTNode, Expr, FnCallExpr, Stmt};

use crate::instrument::READ_ONLY;
use crate::lint::Usage;
use crate::syntax::{self, Site};

/// Built-in functions that neither change their first argument nor pass it on.
pub(crate) const INSPECTING: [&str; 7] = ["len", "is_empty", "contains", "get", "keys", "values", "extract"];

/// What the functions of one name contain, without what they call.
#[derive(Default)]
struct Body {
    /// The functions and variables that it mentions, and `this`.
    names: BTreeSet<String>,
    /// The variables that it may change in place. When in doubt, a variable is listed.
    changed: BTreeSet<String>,
    /// The lines on which its statements start.
    lines: BTreeSet<usize>,
}

/// The bodies of a script's functions and closures, by name.
pub(crate) struct CallGraph(BTreeMap<String, Body>);

impl CallGraph {
    pub(crate) fn of(ast: &AST) -> Self {
        let names = BTreeSet::from_iter(ast.iter_functions().map(|function| function.name));
        let defined = ast.iter_functions().map(|function| (function.name, function.params.len())).collect();
        let body = |name: &str| Body::of(&functions_named(ast, name), &defined);
        Self(names.iter().map(|name| ((*name).to_owned(), body(name))).collect())
    }

    /// The lines of the statements in each named function that these functions can reach.
    pub(crate) fn lines_from(&self, is_root: impl Fn(&str) -> bool) -> BTreeMap<String, BTreeSet<usize>> {
        let reached = self.reached(self.0.keys().map(String::as_str).filter(|name| is_root(name)));
        let named = self.0.iter().filter(|(name, _)| reached.contains(name.as_str()) && !is_closure(name));
        named.map(|(name, body)| (name.clone(), body.lines.clone())).collect()
    }

    /// Whether a call of this function is sure to leave a parameter, or its `this`, unchanged.
    pub(crate) fn leaves_unchanged(&self, function: &str, variable: &str) -> bool {
        // Any closure may be called, and gets the items of a list as its `this`.
        let closures = self.0.keys().map(String::as_str).filter(|name| is_closure(name));
        let changes = |names: BTreeSet<&str>, variable: &str| {
            names.iter().filter_map(|name| self.0.get(*name)).any(|body| body.changed.contains(variable))
        };
        !changes(self.reached(closures.clone()), "this")
            && !changes(self.reached(closures.chain([function])), variable)
    }

    /// These names, and all that their functions mention directly or through calls.
    pub(crate) fn reached<'a>(&'a self, roots: impl IntoIterator<Item = &'a str>) -> BTreeSet<&'a str> {
        let (mut reached, mut pending) = (BTreeSet::new(), Vec::from_iter(roots));
        while let Some(name) = pending.pop() {
            if reached.insert(name) {
                pending.extend(self.0.get(name).into_iter().flat_map(|body| &body.names).map(String::as_str));
            }
        }
        reached
    }
}

impl Body {
    fn of(functions: &AST, defined: &BTreeSet<(&str, usize)>) -> Self {
        let mut lines = BTreeSet::new();
        functions.walk(&mut |path: &[ASTNode<'_>]| {
            if let Some(ASTNode::Stmt(statement)) = path.last()
                && !matches!(statement, Stmt::Noop(_) | Stmt::Share(_) | Stmt::Block(_))
            {
                lines.extend(statement.position().line());
            }
            true
        });
        let mut changed = BTreeSet::new();
        syntax::visit(functions, &mut |site| changed.extend(changed_at(&site, defined).map(str::to_owned)));
        Self { names: Usage::of(functions).used, changed, lines }
    }
}

/// The part of a script that defines the functions of this name.
pub(crate) fn functions_named(ast: &AST, wanted: &str) -> AST {
    // In Rhai 1.27, `clone_functions_only_filtered` ignores its filter.
    let mut functions = ast.clone_functions_only();
    functions.retain_functions(|_, _, name, _| name == wanted);
    functions
}

pub(crate) fn is_closure(function: &str) -> bool {
    function.contains('$')
}

/// The variable that may be changed at this site.
fn changed_at<'a>(site: &Site<'a>, defined: &BTreeSet<(&str, usize)>) -> Option<&'a str> {
    let (chain, passed_to) = match site {
        Site::Write { chain, .. } => return chain.variable(),
        Site::Read { chain, passed_to } => (chain, passed_to),
        _ => return None,
    };
    let is_harmless = match (chain.calls().next(), passed_to) {
        // What the script's own method does to `this` is recorded in the body of that method.
        (Some((call, _)), _) if defined.contains(&(call.name.as_str(), call.args.len())) => {
            chain.variable() == Some("this")
        }
        (Some((call, _)), _) => only_inspects(call, call.args.first()),
        // Only a built-in function gets a plain variable by reference.
        (None, Some(call)) if defined.contains(&(call.name.as_str(), call.args.len())) => true,
        (None, Some(call)) if chain.links.is_empty() && !call.is_operator_call() => {
            only_inspects(call, call.args.get(1))
        }
        (None, _) => true,
    };
    chain.variable().filter(|_| !is_harmless)
}

fn only_inspects(call: &FnCallExpr, argument: Option<&Expr>) -> bool {
    let name = call.name.as_str();
    INSPECTING.contains(&name) || READ_ONLY.contains(&name) && argument.and_then(syntax::closure).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn leaves_unchanged(text: &str, variable: &str) -> bool {
        let mut engine = rhai::Engine::new();
        let ast = engine.set_optimization_level(rhai::OptimizationLevel::None).compile(text).expect(text);
        CallGraph::of(&ast).leaves_unchanged("f", variable)
    }

    #[test]
    fn reading_changes_nothing() {
        for body in [
            "nodes.len() > 1 && nodes[0].log.contains(1)",
            "nodes.all(|| this.term > 0)",
            "let id = 1; nodes.find(|| this.id == id)",
            "let mine = nodes.map(|node| node.term); mine.sort()",
            "for node in nodes { node.term = 1 }",
            "g(nodes) } fn g(list) { list.clear()",
        ] {
            assert!(leaves_unchanged(&format!("fn f(nodes) {{ {body} }}"), "nodes"), "{body}");
        }
        assert!(leaves_unchanged("fn f(nodes) { this.g() } fn g() { this.log.len() }", "this"));
    }

    #[test]
    fn every_way_to_change_a_value_in_place_is_seen() {
        for body in [
            "nodes[0].term = 1",
            "nodes += [1]",
            "nodes[0].log.sort()",
            "reverse(nodes)",
            "nodes.map(|| this.term = 1)",
            "nodes.all(|| this.log.pop() == 1)",
            "[1].map(|x| nodes.clear())",
            "nodes.g() } fn g() { this.clear()",
            "nodes.map(g) } fn g() { this.term = 1",
            "nodes.some(|| this.g()) } fn g() { this.term = 1",
        ] {
            assert!(!leaves_unchanged(&format!("fn f(nodes) {{ {body} }}"), "nodes"), "{body}");
        }
        assert!(!leaves_unchanged("fn f(nodes) { this.g() } fn g() { this.log.push(1) }", "this"));
    }
}
