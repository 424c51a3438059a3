//! A run's exported history reads back as the same history, with the same verdict.

use std::collections::BTreeMap;

use netsplit_checkers::history::{History, Key, Operation, Process};
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{self, Budget};
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::{ExportHistory, Imported, Names, read};
use netsplit_formats::jepsen;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::registry::judge;
use netsplit_sim::run::Run;

/// Returns the number of operations that were compared.
pub(crate) fn check(name: &str, record: &RunRecord, run: &dyn Run) -> usize {
    // A map's history has no verdict.
    if record.scenario.has_map() {
        return 0;
    }
    let history = judge::history(run, run.step()).expect("nothing was forgotten");
    let model = judge::model(&record.scenario).expect("its protocol is known");
    let verdict =
        |history: &History| search::judge(Consistency::headline(model), history, Budget(200_000)).name();
    let names = Names::of_run(&history);
    let told = ExportHistory { history: &history, names: &names, bands: &[], model };
    let imported = read_back(&told);
    assert_eq!(by_process(&imported.history, &imported.names), by_process(&history, &names), "{name}");
    assert_eq!(verdict(&imported.history), verdict(&history), "{name}");
    // Jepsen has no model with siblings.
    if model != Model::Siblings {
        assert_eq!(verdict(&read_by_knossos(&told).history), verdict(&history), "{name} in Knossos");
    }
    history.operations().len()
}

pub(crate) fn exported(told: &ExportHistory<'_>) -> String {
    let mut out = Vec::new();
    jepsen::write(told, &mut out).expect("memory takes a history");
    String::from_utf8(out).expect("EDN is UTF-8")
}

pub(crate) fn read_back(told: &ExportHistory<'_>) -> Imported {
    let text = exported(told);
    read(&text).unwrap_or_else(|bad| panic!("{bad} in\n{text}"))
}

/// Reads an export as Knossos does: nil is a register's initial value, a read of nil matches any value, and
/// `:absent` is an ordinary value, here one that is never written. Knossos ignores the `:absent` field.
pub(crate) fn read_by_knossos(told: &ExportHistory<'_>) -> Imported {
    let text = exported(told).replace(", :absent true", "").replace(":absent", "-987654321");
    read(&text).unwrap_or_else(|bad| panic!("{bad} in\n{text}"))
}

/// The operations of each process, in order, with the names of their keys.
pub(crate) fn by_process(history: &History, names: &Names) -> BTreeMap<String, Vec<(String, Operation)>> {
    let mut all: BTreeMap<String, Vec<(String, Operation)>> = BTreeMap::new();
    let keys = names.keys.len();
    for operation in history.operations() {
        // A single key loses its name.
        let key = if keys == 1 { String::new() } else { names.key(operation.key).to_owned() };
        let plain = Operation { process: Process(0), key: Key(0), ..operation.clone() };
        all.entry(names.process(operation.process).to_owned()).or_default().push((key, plain));
    }
    all
}
