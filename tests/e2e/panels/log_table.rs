//! The logs of all servers, side by side.

use serde_json::json;

use crate::harness::{link, tell};

/// Whether the first server's name and its last log entry are both unobscured at their centres.
const BOTH_ENDS_SHOW: &str = "(() => {
    const row = document.querySelector('table.log tbody tr');
    const shows = (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    };
    return Boolean(row) && all('.cell', row).length > 20 && shows(all('.log-name', row)[0]) && shows(all('.cell', row).at(-1));
})()";

#[tokio::test]
async fn the_newest_entries_of_a_long_log_are_in_sight_at_any_width() {
    tell("long-log", async |story| {
        let writer = json!({ "workload": { "closed": {
            "start": "1s", "think": { "constant": "10ms" }, "keys": 1, "reads": 0, "count": 300,
        } } });
        let document = json!({ "schema": 1, "nodes": 5, "until": "60s", "clients": [writer] });
        let page = story.open(&format!("?panels=log{}&t=50000000", link::fragment(&document))).await;
        for (width, height) in [(1440, 900), (1024, 768), (390, 844)] {
            page.resize(width, height).await;
            let tab = "named('[role=tab]', /^Log/)";
            page.at_rest(&format!("box_of({tab})")).await;
            if page.look(&format!("{tab}.ariaSelected")).await != "true" {
                page.click(tab).await;
            }
            page.until(&format!("both ends of a row show at {width} pixels"), BOTH_ENDS_SHOW).await;
            page.picture(&format!("long-log-{width}")).await;
        }
    })
    .await;
}
