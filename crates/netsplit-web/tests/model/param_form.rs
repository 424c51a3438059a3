//! The parameters in the settings are checked as a whole.

use netsplit_sim::describe::{Param, ParamValue};
use netsplit_web::state::model::param_form::{FieldEntry, ParamForm};
use netsplit_web::state::model::{Model, cold_start};
use netsplit_web::state::msg::Msg;
use netsplit_web::state::options::Options;

const MIN: &str = "election_timeout_min";
const MAX: &str = "election_timeout_max";

fn page(query: &str) -> Model {
    cold_start("#scenario=raft/playground", Options::parse(query), true)
}

fn param(model: &Model, name: &str) -> &'static Param {
    model.session().run().about().params.iter().find(|param| param.name == name).expect("Raft has it")
}

/// A form into which these texts were typed, in order.
fn typed(model: &Model, texts: &[(&str, &str)]) -> ParamForm {
    let mut form = ParamForm::default();
    for (name, text) in texts {
        let param = param(model, name);
        form.enter(model, param, FieldEntry::typed(param, text));
    }
    form
}

fn millis(count: u64) -> ParamValue {
    ParamValue::Number(count * 1_000_000)
}

#[test]
fn a_minimum_above_the_maximum_stays_in_its_field_with_the_reason() {
    let model = page("");
    let form = typed(&model, &[(MIN, "700")]);
    assert_eq!(form.entry(&model, param(&model, MIN)), FieldEntry::Value(millis(700)));
    let problem = form.submission(&model).expect_err("the maximum is lower");
    assert_eq!(problem.param, MIN);
    let expected = "“Minimum election timeout” must not exceed “Maximum election timeout”";
    assert!(problem.sentence.starts_with(expected), "{}", problem.sentence);
}

#[test]
fn values_that_are_valid_only_together_apply_and_are_undone_together() {
    let mut model = page("");
    let before = model.session().scenario().clone();
    let submission = typed(&model, &[(MIN, "700"), (MAX, "900")]).submission(&model);
    model.update(submission.expect("they agree").expect("they are new"));
    let params = &model.session().scenario().params;
    assert_eq!([&params[MIN], &params[MAX]], [&millis(700), &millis(900)]);
    model.update(Msg::Undo);
    assert_eq!(model.session().scenario(), &before);
}

#[test]
fn typing_the_old_value_again_ends_the_problem_without_a_restart() {
    let model = page("");
    assert_eq!(typed(&model, &[(MIN, "soon"), (MIN, "150")]).submission(&model), Ok(None));
}

#[test]
fn an_invalid_entry_is_reported_at_its_own_field() {
    let model = page("");
    for text in ["", "2.5", "0", "many"] {
        let form = typed(&model, &[("max_entries_per_append", text), (MAX, "900")]);
        assert_eq!(form.submission(&model).expect_err(text).param, "max_entries_per_append");
    }
}

#[test]
fn a_lock_on_one_parameter_stops_the_whole_change() {
    let mut model = page("?lock=election_timeout_max");
    assert!(typed(&model, &[(MIN, "700"), (MAX, "900")]).submission(&model).is_err());
    let runs = model.runs();
    model.update(Msg::Params(vec![(MIN, millis(700)), (MAX, millis(900))]));
    assert_eq!(model.runs(), runs);
}
