//! The program in `docs/compatibility.md` is the one that is compiled and run here.

include!("../../docs/examples/library.rs");

#[test]
fn the_example_runs() {
    main().expect("it runs");
}

#[test]
fn the_manual_shows_the_compiled_text() {
    let block = format!("```rust\n{}```", include_str!("../../docs/examples/library.rs"));
    assert!(include_str!("../../docs/compatibility.md").contains(&block), "copy the example into the manual");
}
