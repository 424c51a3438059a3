//! Errors and warnings say what to write instead, and where.

use super::tests::error_of;
use super::*;

fn warnings(text: &str) -> Vec<String> {
    Script::new(text).expect("it compiles").warnings().iter().map(ToString::to_string).collect()
}

#[test]
fn habits_from_python_and_javascript_get_the_rhai_form() {
    for (body, answer) in [
        ("this.p = 0.5;", "all numbers are integers"),
        ("this.p = null;", "write () instead of null"),
        ("this.p = None;", "write () instead of None"),
        ("this.p = True;", "write true instead of True"),
        ("self.p = 1;", "write this instead of self"),
        ("for (x of others) { }", "for x in list"),
        ("for (let i = 0; i < 3; i += 1) { }", "for i in 0..n"),
        ("for x in others:", "a block goes in braces"),
        ("for i in range(3) { }", "write 0..n"),
        ("this.m = {a: 1};", "#{ a: 1 }"),
        ("this.m = {\"a\": 1};", "#{ a: 1 }"),
        ("def f(x):", "fn name"),
        ("function f(x) { }", "fn name"),
        ("if me == 1 { } elif me == 2 { }", "else if"),
        ("if me == 1 and me == 2 { }", "write && instead of and"),
        ("if not true { }", "write ! instead of not"),
        ("if me === 1 { }", "write == instead of ==="),
        ("if others { }", "must be true or false"),
        ("if 1 not in others { }", "!(x in list)"),
        ("if !this.vote { }", "compare it"),
        ("for k, v in this.items() { }", "map.keys()"),
        ("for k in this { }", "map.keys()"),
        ("if 1 in this { }", "keys of a map are strings"),
        ("print(f\"{me}\");", "no f-strings"),
        ("this.n++;", "+= 1"),
        ("this.s = new Set();", "there are no sets"),
        ("this.s = set();", "there are no sets"),
        ("let a = []; a.includes(1);", "write contains"),
        ("let a = []; a.append(1);", "list.push(x)"),
        ("this.n = others.length;", "write len()"),
        ("others.filter(n => n > 1);", "|x| x > 1"),
        ("let a = [x for x in others];", "no list comprehensions"),
        ("let m = #{}; m[2] = 1;", "map[n.to_string()]"),
        ("this.role = 'leader';", "double quotation marks"),
        ("this.role = “leader”;", "straight quotation marks"),
        ("# a comment", "write // instead of #"),
        ("this.n += 1;", "never set"),
        ("this.log.push(1);", "never set"),
    ] {
        let error = error_of(body);
        assert!(error.starts_with("line ") && error.contains(answer), "{body}: {error}");
    }
}

#[test]
fn random_tells_a_reversed_range_from_one_that_is_too_wide() {
    for (range, answer) in [
        ("5, 4", "4 is less than 5"),
        ("9000000000000000000, -9000000000000000000", "is less than 9000000000000000000"),
        ("-9000000000000000000, 9000000000000000000", "too far apart"),
    ] {
        let error = error_of(&format!("this.n = random({range});"));
        assert!(error.contains(answer), "{range}: {error}");
    }
}

#[test]
fn a_top_level_variable_points_to_this() {
    for change in ["count += 1;", "count = 1;"] {
        let script = Script::new(&format!("let count = 0;\nfn start() {{ {change} }}")).expect("it compiles");
        let error = script.start(&mut Data::map(), tests::turn(0)).expect_err("it is a constant");
        assert!(error.line == 2 && error.what.contains("state belongs in this"), "{error}");
    }
}

#[test]
fn an_error_has_the_column_of_the_script_as_written() {
    let error = error_of("let a = [1]; let b = a.extract(0) + a; b[a[0] + missing];");
    assert!(error.starts_with("line 2, column 49: missing is not defined"), "{error}");
}

#[test]
fn a_message_and_a_timer_can_have_the_same_name() {
    let text =
        r#"fn start() { after(1, "beat"); } fn on_beat() { send(others, "beat"); } fn on_beat(from, m) {}"#;
    assert_eq!(warnings(text), [""; 0]);
}

#[test]
fn no_break_spaces_are_spaces() {
    let text = "fn start() {\n\u{a0}\u{a0}this.n\u{a0}= 1;\n}";
    let script = Script::new(text).expect("it compiles");
    assert_eq!((script.text(), &script.names().fields[..]), (text, &["n".to_owned()][..]));
}

#[test]
fn a_property_with_other_parameters_is_refused_unless_it_is_a_helper() {
    let error = Script::new("\nfn never_both(a, b) { a && b }").expect_err("it would never be checked");
    assert!(error.line == 2 && error.what.ends_with("fn never_both(nodes)"), "{error}");
    let helper = Script::new("fn never_both(a, b) { a && b } fn start() { never_both(true, true); }");
    assert_eq!(helper.expect("it is a helper").names().properties, []);
}

#[test]
fn code_that_cannot_mean_what_it_says_gets_a_warning() {
    for (text, warning) in [
        (
            "fn start() { this.count = 0; }\nfn never_big(nodes) { nodes.some(|n| n.cuont > 2) }",
            "field cuont",
        ),
        ("const ON_DISK = [\"n\"];\nfn start() { this.n = 0; }", "first_boot"),
        ("fn on_request(r) {\nif r.op == \"get\" { refuse(r); } }", "never get"),
        ("fn start() {\nthis.m = {}; }", "write #{} instead of {}"),
        ("\nfn on_tikc() { }", "no message or timer is called tikc"),
        ("\nfn on_request(from, r) { }", "fn on_request(r)"),
        ("\nfn oneLeader(nodes) { true }", "never checked"),
    ] {
        let found = warnings(text);
        assert!(
            matches!(&found[..], [one] if one.starts_with("line 2, ") && one.contains(warning)),
            "{found:?}"
        );
    }
}

#[test]
fn careful_code_gets_no_warning() {
    let text = r#"
        const ON_DISK = ["a", "b", "c"];
        fn first_boot() { this.a = 0; }
        fn start() { this.b = this.b ?? 0; if this.c == () { this.c = #{ op: "own" }; } }
        fn on_request(r) { if r.op == "read" || r.op == "own" { reply(r, this.a + this.b); } }
    "#;
    assert_eq!(warnings(text), [""; 0]);
}
