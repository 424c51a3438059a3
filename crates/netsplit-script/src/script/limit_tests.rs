//! No script may hang, crash or exhaust the memory, and the limits leave room for real protocols.

use std::any::TypeId;
use std::collections::BTreeSet;
use std::ops::{Range, RangeInclusive};

use super::tests::{error_of, result_of};
use super::*;
use crate::library::METERED;

const WORK: &str = "work limit";

#[test]
fn runaway_scripts_stop_with_the_limit_named() {
    let in_loop = |setup: &str, body: &str| format!("{setup}; for i in 0..50000 {{ {body}; }}");
    let (list, field) = ("let a = []; a.pad(4900, 0)", "this.a = []; this.a.pad(4900, [0])");
    let text = "let s = \"\"; s.pad(60000, 'x'); let keep = []";
    let cases = [
        ("loop { }".to_owned(), WORK),
        ("try { loop { } } catch { }".to_owned(), WORK),
        ("let a = [1]; loop { a += a; }".to_owned(), "65536 items"),
        ("let a = [1]; loop { a = [a, a]; }".to_owned(), WORK),
        ("let a = []; a.pad(5000000000, 0);".to_owned(), "65536 items"),
        ("let a = []; a.pad(999, 0); a.map(|| a.map(|| a.map(|| 1)));".to_owned(), WORK),
        (in_loop(list, "a.contains(1)"), WORK),
        (in_loop(list, "1 in a"), WORK),
        (in_loop(list, "let b = a"), WORK),
        (in_loop(list, "a.reverse()"), WORK),
        (in_loop(list, "reverse(a)"), WORK),
        (in_loop(field, "let b = this.a"), WORK),
        (in_loop(field, "this.a.index_of([1])"), WORK),
        (in_loop(field, "(this).a"), WORK),
        (in_loop("let s = \"\"; s.pad(60000, 'x')", "s[0] = 'y'"), WORK),
        (in_loop(text, "keep.push(s.call(Fn(`to_chars`)))"), WORK),
        (in_loop(text, "keep.push(call(Fn(`to_` + `chars`), s))"), WORK),
        (format!("{text}; keep.pad(400, s); keep.map(`to_chars`);"), WORK),
        (in_loop("this.a = []", "this.a = [this.a]"), "100 levels"),
        (in_loop("let a = [1]", "a = [[a.pop()]]"), "100 levels"),
        (in_loop("let f = || 1", "let g = f; f = || g"), "levels deep"),
        (in_loop("let f = Fn(\"start\")", "f = f.curry(f)"), "limit of curry"),
        ("let s = \"ab\"; loop { s += s; }".to_owned(), "65536 bytes"),
        ("let s = \"ab\"; loop { s = `${s}${s}`; }".to_owned(), "65536 bytes"),
        ("let s = \"\"; s.pad(60000, 'x'); let t = s; s.replace(\"x\", t);".to_owned(), "65536 bytes"),
        ("blob(5000000000);".to_owned(), "65536 bytes"),
        ("let s = \"a\"; s.pad(5, \"\");".to_owned(), "empty string"),
        ("sleep(100);".to_owned(), "after(100"),
        ("start();".to_owned(), "nested too deeply"),
    ];
    for (body, limit) in cases {
        let mut error = String::new();
        let memory = allocation_counter::measure(|| error = error_of(&body));
        assert!(error.contains(limit), "{body}: {error}");
        assert!(memory.bytes_max < 256 << 20, "{body} takes {} bytes", memory.bytes_max);
    }
}

#[test]
fn a_limit_is_reported_on_the_line_that_reaches_it() {
    assert!(error_of("let a = [1];\nloop {\na += a;\n}").starts_with("line 4, column 6: "));
    // An empty loop does nothing that has a position, so the error points to its function.
    assert!(error_of("loop { }").starts_with("line 1, column 4: "));
}

#[test]
fn constants_cannot_double_at_compile_time() {
    let doubled: String = (1..60).map(|n| format!("const C{n} = [C{0}, C{0}];", n - 1)).collect();
    let error = Script::new(&format!("fn start() {{ const C0 = [1]; {doubled} }}")).expect_err("too large");
    assert!(error.what.contains("constants exceed"), "{error}");
}

#[test]
fn a_closure_that_captures_itself_is_freed() {
    let script =
        Script::new("fn start() { let a = []; a.pad(9000, 0); let f = 0; f = || [f, a]; }").expect("valid");
    let start = || drop(script.start(&mut Data::map(), tests::turn(0)).expect("it runs"));
    start();
    assert!(allocation_counter::measure(start).bytes_current < 1_000);
}

#[test]
fn indexing_and_appending_do_not_pay_for_the_whole_list() {
    let body = "let a = []; for i in 0..8000 { a.push(#{ n: i }); }
        let sum = 0; for i in 1..a.len() { sum += a[i].n - a[i - 1].n; } sum";
    assert_eq!(result_of(body), "7999");
}

#[test]
fn markers_do_not_change_what_a_script_means() {
    for body in [
        "let a = [3, 1]; push(a, 2); sort(a); (a).push(4); a",
        "let a = 2; let b = 3; [a+b, a-b, -a, a**b, a - -b, (a..b).end, !(a in [b])]",
        "let m = #{ a: [1, [2]] }; let i = 1; m.a[i][i - 1] += m.a[0]; (m).a[i]",
        "let n = 0; let add = |x| n += x; add.call(2); [1, 2].for_each(|| this *= n); n",
        "let m = #{ n: 1, filter: || this.n += 1 }; m.filter(); m.n",
        "let s = \"a long string literal, é\"; s.replace('é', \"e\"); `${s}: ${s.len}\n${s[2..6]}`",
        "let x = 2; switch x { 1 => x, 2 if x > 1 => { if x > 0 { x } else { 0 } } _ => 0 }",
        "let a = (); let b = 1; if b > 0 { b += 1; } b; [a?.x ?? b]",
        "let a = []; for i in 0..50 { a.push([i * 7 % 5, i]); } a.sort(|x, y| x[0] - y[0]); a",
        "let a = [1, 1, 2, 4, 5]; a.dedup(|x, y| y - x < 2); a.pad(4, 9); a.order(|x, y| x > y)",
        "let a = [5000000000]; a.insert(0, 6000000000); [a.index_of(5000000000), a.get(0), a.extract(1, 5000000000)]",
        "let e = 0; try { throw [1]; } catch (caught) { e = caught; } e",
    ] {
        let plain = Data::new(Engine::new().eval(body).expect(body)).expect("plain data");
        assert_eq!(result_of(body), plain.to_string(), "{body}");
    }
}

#[test]
fn any_comparison_sorts_into_some_order_and_its_errors_are_reported() {
    let filled = "let a = []; for i in 0..40 { a.push(i); } let b = a;";
    for mix in ["a.sort(|x, y| random(-1, 1));", "a.shuffle();"] {
        assert_eq!(result_of(&format!("{filled} {mix} [a == b, a.order() == b]")), "[false, true]", "{mix}");
    }
    for call in ["sort", "order", "dedup"] {
        let error = error_of(&format!("let a = [#{{ n: 2 }}, #{{ n: 1 }}];\na.{call}(|x, y| x.m - y.m);"));
        assert!(error.starts_with("line 3, ") && error.contains("never set"), "{error}");
    }
}

#[test]
fn a_constant_list_can_be_sliced_and_ordered() {
    assert_eq!(
        result_of("[servers.extract(1, 1), others.order_desc(), others.shuffle().len()]"),
        "[[2], [3, 2], 2]"
    );
}

#[test]
fn a_closure_can_read_the_list_that_it_runs_over() {
    assert_eq!(result_of("let a = [1, 1]; a.all(|x| x == a[0])"), "true");
    assert_eq!(result_of("let m = #{ a: [1, 2], n: 1 }; m.a.filter(|x| x > m.n)"), "[2]");
}

/// `awkward_calls.rs` in netsplit-scenarios calls each function in this file.
#[test]
fn the_list_of_built_in_functions_is_complete() {
    let types = [
        (TypeId::of::<INT>(), " number"),
        (TypeId::of::<rhai::ImmutableString>(), " string"),
        (TypeId::of::<char>(), " char"),
        (TypeId::of::<rhai::Array>(), " list"),
        (TypeId::of::<Map>(), " map"),
        (TypeId::of::<rhai::Blob>(), " blob"),
        (TypeId::of::<rhai::FnPtr>(), " closure"),
        (TypeId::of::<Range<INT>>(), " range"),
        (TypeId::of::<RangeInclusive<INT>>(), " range="),
    ];
    let name_of = |id: &TypeId| types.iter().find(|(known, _)| known == id).map_or(" any", |(_, name)| name);
    let signature = |function: rhai::FuncInfo<'_>| {
        let name = function.metadata.name.as_str();
        let is_named =
            name.starts_with(char::is_alphabetic) && !name.contains('$') && !name.starts_with(METERED);
        is_named.then(|| {
            format!("{name}{}\n", String::from_iter(function.metadata.param_types.iter().map(name_of)))
        })
    };
    let (engine, _) = language(&Rc::default(), &Rc::default());
    let all = BTreeSet::from_iter(engine.collect_fn_metadata(None, signature, true));
    expect_test::expect_file!["../../functions.txt"].assert_eq(&String::from_iter(all));
}

#[test]
fn a_pointer_to_a_built_in_function_works_as_in_rhai() {
    for body in
        ["[1, 2].map(Fn(`to_string`))", "[1, 2].map(`to_string`)", "let a = [2, 1]; a.call(Fn(`sort`)); a"]
    {
        assert_eq!(result_of(body), "[1, 2]", "{body}");
    }
}
