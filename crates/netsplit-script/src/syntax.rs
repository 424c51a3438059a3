//! Visits the places in a syntax tree where a script reads, writes and calls.
//!
//! Rhai's own walk does not say whether a variable is read or assigned, and it nests chains such as
//! `this.log[i].term` to the right. This module flattens them.

use rhai::{AST, ASTFlags, ASTNode, BinaryExpr, Expr, FnCallExpr, FnPtr, Position, Stmt};

/// One link of a chain.
pub(crate) enum Link<'a> {
    /// `.name`
    Field(&'a str, Position),
    /// `.name(…)`
    Call(&'a FnCallExpr, Position),
    /// `[index]`
    Index(&'a Expr),
}

/// A value and the links that follow it. A plain variable has no links.
pub(crate) struct Chain<'a> {
    pub(crate) root: &'a Expr,
    pub(crate) links: Vec<Link<'a>>,
}

/// A place of interest.
pub(crate) enum Site<'a> {
    /// A chain is evaluated. `passed_to` is set if it is the first argument of a function.
    Read { chain: Chain<'a>, passed_to: Option<&'a FnCallExpr> },
    /// A chain is assigned to. `always` is set for a plain `=` that no condition or loop encloses.
    Write { chain: Chain<'a>, always: bool, value: &'a Expr },
    /// A function or an operator is called, other than as a method.
    Call(&'a FnCallExpr, Position),
    /// A closure that captures variables is created.
    Closure(Position),
    /// A constant is defined.
    Constant(&'a str, &'a Expr),
    /// A variable is declared with this value, or by a loop with each of its items.
    Binding { name: &'a str, value: &'a Expr, is_loop: bool },
    /// A string, a character, a map or a closure is written out.
    Literal(&'a Expr),
}

impl<'a> Chain<'a> {
    pub(crate) fn of(expr: &'a Expr) -> Self {
        let Some((first, ..)) = parts(expr) else { return Self { root: expr, links: Vec::new() } };
        let (mut links, mut node) = (Vec::new(), expr);
        while let Some((both, is_index, ends)) = parts(node) {
            let next = parts(&both.rhs).filter(|_| !ends);
            let operand = next.map_or(&both.rhs, |(next, ..)| &next.lhs);
            links.push(match operand {
                Expr::Property(name, at) if !is_index => Link::Field(&name.2, *at),
                Expr::MethodCall(call, at) if !is_index => Link::Call(call, *at),
                _ => Link::Index(operand),
            });
            if next.is_none() {
                break;
            }
            node = &both.rhs;
        }
        Self { root: &first.lhs, links }
    }

    /// The name of the variable at the root, or `this`.
    pub(crate) fn variable(&self) -> Option<&'a str> {
        match self.root {
            Expr::Variable(variable, ..) => Some(&variable.1),
            Expr::ThisPtr(_) => Some("this"),
            _ => None,
        }
    }

    /// The methods that are called, in order.
    pub(crate) fn calls(&self) -> impl Iterator<Item = (&'a FnCallExpr, Position)> {
        self.links.iter().filter_map(|link| match link {
            Link::Call(call, at) => Some((*call, *at)),
            _ => None,
        })
    }
}

/// The two sides of a `.` or `[]`, whether it is an index, and whether the chain ends with it.
fn parts(expr: &Expr) -> Option<(&BinaryExpr, bool, bool)> {
    match expr {
        Expr::Dot(both, ..) => Some((both, false, false)),
        Expr::Index(both, flags, _) => Some((both, true, flags.contains(ASTFlags::BREAK))),
        _ => None,
    }
}

/// Calls `visit` for every site, outer ones first. Functions are visited in arbitrary order.
pub(crate) fn visit(ast: &AST, visit: &mut dyn FnMut(Site<'_>)) {
    ast.walk(&mut |path: &[ASTNode<'_>]| {
        if let [ASTNode::Stmt(statement)] = path {
            Visitor { visit, depth: 0 }.statement(statement);
        }
        true
    });
}

struct Visitor<'v> {
    visit: &'v mut dyn FnMut(Site<'_>),
    /// The number of blocks around the current statement.
    depth: usize,
}

impl Visitor<'_> {
    fn block(&mut self, statements: &[Stmt]) {
        self.depth += 1;
        match statements {
            // How Rhai compiles a closure with captures. Its body is a function of its own.
            [Stmt::Share(_), Stmt::Expr(curried)] => {
                (self.visit)(Site::Closure(curried.position()));
                (self.visit)(Site::Literal(curried));
            }
            _ => statements.iter().for_each(|statement| self.statement(statement)),
        }
        self.depth -= 1;
    }

    fn statement(&mut self, statement: &Stmt) {
        match statement {
            Stmt::If(flow, _) | Stmt::While(flow, _) | Stmt::Do(flow, ..) => {
                self.value(&flow.expr);
                self.block(flow.body.statements());
                self.block(flow.branch.statements());
            }
            Stmt::TryCatch(flow, _) => {
                self.block(flow.body.statements());
                self.block(flow.branch.statements());
            }
            Stmt::For(each, _) => {
                (self.visit)(Site::Binding { name: &each.0.name, value: &each.2.expr, is_loop: true });
                self.value(&each.2.expr);
                self.block(each.2.body.statements());
            }
            Stmt::Switch(switch, _) => {
                self.value(&switch.0);
                switch
                    .1
                    .expressions
                    .iter()
                    .flat_map(|case| [&case.lhs, &case.rhs])
                    .for_each(|it| self.value(it));
            }
            Stmt::Var(variable, flags, _) => {
                if flags.contains(ASTFlags::CONSTANT) {
                    (self.visit)(Site::Constant(&variable.0.name, &variable.1));
                }
                (self.visit)(Site::Binding { name: &variable.0.name, value: &variable.1, is_loop: false });
                self.value(&variable.1);
            }
            Stmt::Assignment(assignment) => {
                let (operator, BinaryExpr { lhs, rhs }) = &**assignment;
                let always = self.depth == 0 && !operator.is_op_assignment();
                (self.visit)(Site::Write { chain: Chain::of(lhs), always, value: rhs });
                self.inside(&Chain::of(lhs));
                self.value(rhs);
            }
            Stmt::FnCall(call, at) => self.call(call, *at),
            Stmt::Block(block) => self.block(block.statements()),
            Stmt::Expr(expr) | Stmt::BreakLoop(Some(expr), ..) | Stmt::Return(Some(expr), ..) => {
                self.value(expr);
            }
            _ => {}
        }
    }

    fn value(&mut self, expr: &Expr) {
        self.operand(expr, None);
    }

    fn operand(&mut self, expr: &Expr, passed_to: Option<&FnCallExpr>) {
        match expr {
            Expr::Variable(..) | Expr::ThisPtr(_) | Expr::Dot(..) | Expr::Index(..) => {
                (self.visit)(Site::Read { chain: Chain::of(expr), passed_to });
                self.inside(&Chain::of(expr));
            }
            Expr::FnCall(call, at) => self.call(call, *at),
            Expr::Stmt(block) => self.block(block.statements()),
            Expr::StringConstant(..) | Expr::CharConstant(..) | Expr::DynamicConstant(..) => {
                (self.visit)(Site::Literal(expr));
            }
            Expr::InterpolatedString(pieces, _) => {
                (self.visit)(Site::Literal(expr));
                pieces.iter().filter(|piece| !piece.is_constant()).for_each(|piece| self.value(piece));
            }
            Expr::Map(map, _) => {
                (self.visit)(Site::Literal(expr));
                map.0.iter().for_each(|(_, item)| self.value(item));
            }
            Expr::Array(items, _) => items.iter().for_each(|item| self.value(item)),
            Expr::And(items, _) | Expr::Or(items, _) | Expr::Coalesce(items, _) => {
                items.iter().for_each(|item| self.value(item));
            }
            _ => {}
        }
    }

    fn call(&mut self, call: &FnCallExpr, at: Position) {
        (self.visit)(Site::Call(call, at));
        for (place, argument) in call.args.iter().enumerate() {
            self.operand(argument, (place == 0).then_some(call));
        }
    }

    /// Visits the expressions that a chain contains: a computed root, indices and arguments.
    fn inside(&mut self, chain: &Chain<'_>) {
        if chain.variable().is_none() {
            self.value(chain.root);
        }
        for link in &chain.links {
            match link {
                Link::Field(..) => {}
                Link::Call(call, _) => call.args.iter().for_each(|argument| self.value(argument)),
                Link::Index(index) => self.value(index),
            }
        }
    }
}

/// Calls `visit` for every node of an expression.
pub(crate) fn each_node(expr: &Expr, visit: &mut dyn FnMut(ASTNode<'_>)) {
    expr.walk(&mut Vec::new(), &mut |path: &[ASTNode<'_>]| {
        path.last().copied().into_iter().for_each(&mut *visit);
        true
    });
}

/// The name that Rhai has given to a closure, and the number of variables that it captures. Those are its first
/// parameters.
pub(crate) fn closure(expr: &Expr) -> Option<(String, usize)> {
    match expr {
        Expr::DynamicConstant(value, _) => {
            Some((value.read_lock::<FnPtr>().filter(|it| it.is_anonymous())?.fn_name().to_owned(), 0))
        }
        Expr::FnCall(call, _) if call.name == "curry" => {
            let (name, captured) = closure(call.args.first()?)?;
            Some((name, captured + call.args.len() - 1))
        }
        Expr::Stmt(block) => match block.statements() {
            [Stmt::Share(_), Stmt::Expr(curried)] => closure(curried),
            _ => None,
        },
        _ => None,
    }
}
