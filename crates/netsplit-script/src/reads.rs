//! Which fields of the servers a property reads. It need not run again until one of them changes.
//!
//! The analysis follows `nodes` through loops, variables, closures and calls. It goes by names and ignores the
//! order of statements, so it may list too many fields. It gives up if a state is used as a whole.

use std::collections::{BTreeMap, BTreeSet};

use rhai::{AST, Expr, FnCallExpr};

use crate::calls::{CallGraph, INSPECTING, functions_named};
use crate::syntax::{self, Chain, Link, Site};

/// What a function reads of the states, the disks and the event.
#[derive(Debug, PartialEq)]
pub(crate) struct Reads {
    pub(crate) fields: BTreeSet<String>,
    /// Whether it calls no method on a field that could change it, or lock it while a closure runs.
    pub(crate) only_inspects: bool,
}

/// A value whose fields are tracked.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    State,
    List,
}

impl Reads {
    /// `None` if the function may read any field.
    pub(crate) fn of(function: &str, ast: &AST, calls: &CallGraph) -> Option<Self> {
        let reached = calls.reached([function]);
        let names =
            BTreeSet::from_iter(ast.iter_functions().map(|it| it.name).filter(|it| reached.contains(it)));
        let bodies = Vec::from_iter(names.into_iter().map(|name| (name, functions_named(ast, name))));
        let given = [("event", Kind::State), ("disks", Kind::List), ("crashed", Kind::List)];
        let mut analysis = Analysis {
            ast,
            function,
            variables: given.into_iter().map(|(name, kind)| (name.to_owned(), kind)).collect(),
            followed: BTreeSet::new(),
            reads: Self { fields: BTreeSet::new(), only_inspects: true },
            is_lost: reached.contains("Fn"),
        };
        analysis.bind(analysis.parameters(function, 1)?[0], Kind::List);
        let mut known = 0;
        while std::mem::replace(&mut known, analysis.variables.len()) < known {
            for (name, body) in &bodies {
                analysis.function = name;
                syntax::visit(body, &mut |site| analysis.visit(&site));
            }
        }
        (!analysis.is_lost).then_some(analysis.reads)
    }
}

/// The fields of its `this` that a function uses; `None` if it uses `this` as a whole. Closures and other functions get
/// a `this` only through such a use.
pub(crate) fn fields_of_this(function: &str, ast: &AST) -> Option<BTreeSet<String>> {
    let (mut fields, mut is_whole) = (BTreeSet::new(), false);
    syntax::visit(&functions_named(ast, function), &mut |site| {
        if let Site::Read { chain, .. } | Site::Write { chain, .. } = site
            && chain.variable() == Some("this")
        {
            match chain.links.first() {
                Some(Link::Field(name, _)) => fields.extend([(*name).to_owned()]),
                _ => is_whole = true,
            }
        }
    });
    (!is_whole).then_some(fields)
}

struct Analysis<'a> {
    ast: &'a AST,
    /// The function that is being visited.
    function: &'a str,
    /// The `this` of a closure goes by the closure's name.
    variables: BTreeMap<String, Kind>,
    /// The roots of the chains whose value goes where the analysis can follow it.
    followed: BTreeSet<*const Expr>,
    reads: Reads,
    is_lost: bool,
}

impl<'a> Analysis<'a> {
    fn visit(&mut self, site: &Site<'_>) {
        match site {
            Site::Binding { name, value, is_loop } => {
                if let Some(kind) = self.follow(value) {
                    self.bind(name, if *is_loop { Kind::State } else { kind });
                }
            }
            Site::Call(call, _) => self.arguments(call),
            Site::Read { chain, .. } => {
                chain.calls().for_each(|(call, _)| self.arguments(call));
                self.is_lost |=
                    self.kind_of(chain).is_some() && !self.followed.contains(&std::ptr::from_ref(chain.root));
            }
            Site::Write { chain, .. } => self.is_lost |= self.kind_of_root(chain).is_some(),
            Site::Closure(_) | Site::Constant(..) | Site::Literal(_) => {}
        }
    }

    fn arguments(&mut self, call: &FnCallExpr) {
        if let ("==" | "!=", [value, Expr::Unit(_)]) = (call.name.as_str(), &call.args[..]) {
            self.follow(value);
        }
        for (name, value) in
            self.parameters(&call.name, call.args.len()).into_iter().flatten().zip(&call.args)
        {
            if let Some(kind) = self.follow(value) {
                self.bind(name, kind);
            }
        }
    }

    fn follow(&mut self, value: &Expr) -> Option<Kind> {
        let chain = Chain::of(value);
        self.followed.insert(chain.root);
        self.kind_of(&chain)
    }

    fn bind(&mut self, name: &str, kind: Kind) {
        self.is_lost |= self.variables.insert(name.to_owned(), kind).is_some_and(|other| other != kind);
    }

    fn parameters(&self, function: &str, count: usize) -> Option<Vec<&'a str>> {
        self.ast
            .iter_functions()
            .find(|it| it.name == function && it.params.len() == count)
            .map(|it| it.params)
    }

    fn is_built_in(&self, call: &FnCallExpr) -> bool {
        self.parameters(&call.name, call.args.len()).is_none()
    }

    fn kind_of_root(&self, chain: &Chain<'_>) -> Option<Kind> {
        let name = chain.variable()?;
        self.variables.get(if name == "this" { self.function } else { name }).copied()
    }

    /// Records what a chain reads. `None` if its value contains no whole state.
    fn kind_of(&mut self, chain: &Chain<'_>) -> Option<Kind> {
        let (mut kind, mut links) = (self.kind_of_root(chain)?, chain.links.iter());
        while let Some(link) = links.next() {
            kind = match (kind, link) {
                (Kind::State, Link::Field(name, _)) => {
                    self.reads.fields.insert((*name).to_owned());
                    if let Some(Link::Call(call, _)) = links.find(|link| matches!(link, Link::Call(..))) {
                        self.reads.only_inspects &=
                            self.is_built_in(call) && INSPECTING.contains(&call.name.as_str());
                    }
                    return None;
                }
                (Kind::List, Link::Index(_)) => Kind::State,
                (Kind::List, Link::Field(..)) => return None,
                (Kind::List, Link::Call(call, _)) if self.is_built_in(call) => self.method_of_list(call)?,
                _ => return self.give_up(),
            };
        }
        Some(kind)
    }

    fn method_of_list(&mut self, call: &FnCallExpr) -> Option<Kind> {
        let result = match call.name.as_str() {
            "len" | "is_empty" => return None,
            "get" => return Some(Kind::State),
            "filter" => Some(Kind::List),
            "find" => Some(Kind::State),
            "all" | "some" | "map" => None,
            _ => return self.give_up(),
        };
        let Some((closure, captured)) = call.args.first().and_then(syntax::closure) else {
            return self.give_up();
        };
        self.bind(&closure, Kind::State);
        let definition = self.ast.iter_functions().find(|it| it.name == closure);
        if let Some(item) = definition.and_then(|it| it.params.get(captured).copied()) {
            self.bind(item, Kind::State);
        }
        result
    }

    fn give_up(&mut self) -> Option<Kind> {
        self.is_lost = true;
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reads(body: &str) -> Option<Reads> {
        let mut engine = rhai::Engine::new();
        engine.set_optimization_level(rhai::OptimizationLevel::None);
        let ast = engine.compile(format!("fn f(nodes) {{ {body} }}")).expect(body);
        Reads::of("f", &ast, &CallGraph::of(&ast))
    }

    #[test]
    fn states_are_followed_through_loops_variables_closures_and_calls() {
        for body in [
            "for node in nodes { this.c = node.a + node.b[0].c }",
            "nodes.filter(|| this.a).all(|n| n.b == nodes[0].b)",
            "let one = nodes.find(|| this.a); one != () && one.b.len() > 0",
            "this.g(nodes[0]) } fn g(x) { h(1, x) + x.a } fn h(c, y) { y.b",
            "disks.map(|d| d.a).contains(event.b) } fn start() { [1].map(|d| d)",
            "[0].all(|i| [1].all(|j| nodes[i].a == nodes[j].b))",
        ] {
            let fields = ["a", "b"].map(str::to_owned).into();
            assert_eq!(reads(body), Some(Reads { fields, only_inspects: true }), "{body}");
        }
    }

    #[test]
    fn a_state_that_is_used_as_a_whole_may_show_any_field() {
        for body in [
            "nodes[0] == nodes[1]",
            "this.before = nodes",
            "for node in nodes { node[`a`] }",
            "nodes[0].keys()",
            "`${nodes}`",
            "nodes.map(|n| n)[0].a",
            "nodes.map(|| this)[0].a",
            "nodes.reduce(|sum, n| n.a)",
            "let g = |n| n.a; nodes.all(g)",
            "let x; x = nodes[0]; x.a",
            "for node in nodes { node.a[0] = 1 }",
            "nodes.len() } fn len() { this[0].a",
            "g(nodes).a } fn g(x) { x[0]",
        ] {
            assert_eq!(reads(body), None, "{body}");
        }
    }

    #[test]
    fn sorting_a_field_is_more_than_inspecting_it() {
        assert!(reads("for node in nodes { node.a.sort() }").is_some_and(|reads| !reads.only_inspects));
    }
}
