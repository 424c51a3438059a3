//! A run's exported history reads back as the same history, with the same verdict.

use netsplit_checkers::history::History;
use netsplit_checkers::model::Model;
use netsplit_checkers::search::{Budget, judge as judged};
use netsplit_checkers::verdict::Consistency;
use netsplit_formats::history::{ExportHistory, Names};
use netsplit_scenarios::gallery::gallery;
use netsplit_scenarios::open::open;
use netsplit_scenarios::registry::judge;

use super::exported::{by_process, read_back, read_by_knossos};

fn verdict(history: &History, model: Model) -> &'static str {
    judged(Consistency::headline(model), history, Budget(200_000)).name()
}

#[test]
fn every_story_of_the_gallery_comes_back_with_the_same_verdict() {
    let mut operations = 0;
    for item in gallery() {
        let record = item.record().expect(item.path);
        // A map's history has no verdict.
        if record.scenario.has_map() {
            continue;
        }
        let mut run = open(&record).expect(item.path);
        run.seek(run.until()).expect(item.path);
        let history = judge::history(&*run, run.step()).expect("nothing was forgotten");
        let model = judge::model(&record.scenario).expect("its protocol is known");
        let names = Names::of_run(&history);
        let told = ExportHistory { history: &history, names: &names, bands: &[], model };
        let imported = read_back(&told);
        assert_eq!(
            by_process(&imported.history, &imported.names),
            by_process(&history, &names),
            "{}",
            item.path
        );
        assert_eq!(verdict(&imported.history, model), verdict(&history, model), "{}", item.path);
        // Jepsen has no model with siblings.
        if model != Model::Siblings {
            let by_knossos = verdict(&read_by_knossos(&told).history, model);
            assert_eq!(by_knossos, verdict(&history, model), "{} in Knossos", item.path);
        }
        operations += history.operations().len();
    }
    assert!(operations > 100, "{operations} operations");
}
