//! The call graph of a script: what each function can reach.

use std::collections::{BTreeMap, BTreeSet};

use rhai::{AST, ASTNode, Stmt};

use crate::lint::Usage;

/// What the functions of one name contain, without what they call.
#[derive(Default)]
struct Body {
    /// The functions and variables that it mentions, and `this`.
    names: BTreeSet<String>,
    /// The lines on which its statements start.
    lines: BTreeSet<usize>,
}

/// The bodies of a script's functions and closures, by name.
pub(crate) struct CallGraph(BTreeMap<String, Body>);

impl CallGraph {
    pub(crate) fn of(ast: &AST) -> Self {
        let names = BTreeSet::from_iter(ast.iter_functions().map(|function| function.name));
        let body =
            |wanted: &str| Body::of(&ast.clone_functions_only_filtered(|_, _, _, name, _| name == wanted));
        Self(names.into_iter().map(|name| (name.to_owned(), body(name))).collect())
    }

    /// The lines of the statements in each named function that these functions can reach.
    pub(crate) fn lines_from(&self, is_root: impl Fn(&str) -> bool) -> BTreeMap<String, BTreeSet<usize>> {
        let reached = self.reached(self.0.keys().map(String::as_str).filter(|name| is_root(name)));
        let named = self.0.iter().filter(|(name, _)| reached.contains(name.as_str()) && !name.contains('$'));
        named.map(|(name, body)| (name.clone(), body.lines.clone())).collect()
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
    fn of(functions: &AST) -> Self {
        let mut lines = BTreeSet::new();
        functions.walk(&mut |path: &[ASTNode<'_>]| {
            if let Some(ASTNode::Stmt(statement)) = path.last()
                && !matches!(statement, Stmt::Noop(_) | Stmt::Share(_) | Stmt::Block(_))
            {
                lines.extend(statement.position().line());
            }
            true
        });
        Self { names: Usage::of(functions).used, lines }
    }
}
