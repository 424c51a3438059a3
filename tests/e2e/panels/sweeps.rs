//! Sweeps over parameters: p99 against rate, and a map of where a server recovers.

use serde_json::{Value, json};

use crate::appearance::look::violations_in_any_theme;
use crate::harness::link::fragment;
use crate::harness::{Page, tell};

const POINTS: &str = "all('.study-results [aria-label^=\"Open the run\"]')";

/// One server with a queue of 100, whose users retry.
fn server(time: &Value, rate: u32, until: &str, faults: &Value) -> String {
    let retries = json!({ "client": "c1", "timeout": "3s", "retries": 3, "backoff": 0, "jitter": 0 });
    fragment(&json!({
        "protocol": "gossip", "title": "One server", "nodes": 1, "until": until,
        "network": { "link": { "delay": { "constant": "1ms" } } },
        "clients": [{ "workload": { "script": [] } }],
        "load": [{ "client": "c1", "rate": rate }],
        "faults": faults,
        "script": [
            { "at": 0, "do": { "set": { "capacity": { "workers": 1, "queue": 100, "time": time } } } },
            { "at": 0, "do": { "set": { "retries": retries } } },
        ],
    }))
}

async fn choose(page: &Page, name: &str, value: &str) {
    page.script(&format!(
        "const select = field(/^{name}$/);
         select.value = '{value}';
         select.dispatchEvent(new Event('change', {{ bubbles: true }}));"
    ))
    .await;
}

/// Starts a sweep with one seed, and waits for this many points.
async fn sweep(page: &Page, points: usize) {
    choose(page, "seeds per point", "1").await;
    page.script("button(/^Start$/).click()").await;
    page.until("all points have arrived", &format!("{POINTS}.length === {points} && button(/^Start$/)"))
        .await;
    page.script("document.querySelector('.study-results').scrollIntoView()").await;
}

async fn open_metrics(page: &Page) {
    page.open_panel("metrics").await;
    page.until("the form is there", "button(/^Start$/)").await;
}

#[tokio::test]
async fn p99_against_rate_says_where_the_limit_is_crossed_and_a_point_opens_its_run() {
    tell("sweep-line", async |story| {
        let link = server(&json!({ "constant": "10ms" }), 30, "600s", &json!([]));
        let page = story.open(&format!("?play=0{link}")).await;
        open_metrics(&page).await;
        assert_eq!(page.look("field(/^length of a run/).value").await, "30s");
        page.script("field(/^with a limit of/).focus()").await;
        page.type_text("50ms").await;
        sweep(&page, 12).await;
        // M/D/1 has a p99 of 50 ms at a utilisation of about one half.
        let answer =
            "/crossed between rate [3-6]0.s/.test(document.querySelector('.study-answer').textContent)";
        page.until("the limit is placed", answer).await;
        page.picture("sweep-line").await;
        assert_eq!(violations_in_any_theme(&page).await, Vec::<String>::new());

        page.script(&format!("{POINTS}[4].focus()")).await;
        page.keys(&["Enter"]).await;
        page.until("its run is shown at its end", "moment().time_ns >= 30e9").await;
        page.click("named('[role=tab]', /^History$/)").await;
        open_metrics(&page).await;
        page.until("the results are kept", &format!("{POINTS}[4]?.hasAttribute('aria-current')")).await;
        page.click("button(/^Undo the last change$/)").await;
        let is_back =
            format!("{POINTS}.length === 12 && !document.querySelector('.study-results [aria-current]')");
        page.until("the swept run is back", &is_back).await;
    })
    .await;
}

#[tokio::test]
async fn a_map_shows_at_which_rates_and_pauses_a_server_recovers() {
    tell("sweep-map", async |story| {
        let time = json!({ "shifted_exponential": { "min": 0, "mean": "100ms" } });
        let link =
            server(&time, 7, "90s", &json!([{ "do": "pause", "target": "n1", "at": "20s", "for": "5s" }]));
        let page = story.open(&format!("?play=0{link}")).await;
        open_metrics(&page).await;
        choose(&page, "Second variable", "fault-length").await;
        sweep(&page, 7 * 6).await;
        choose(&page, "Measure", "recovered").await;
        page.until("a light load recovers", "button(/rate 1.s, fault length 1 s: 100 %$/)").await;
        page.until("a heavy one does not", "button(/rate 8.s, fault length 10 s: 0 %$/)").await;
        page.picture("sweep-map").await;
        assert_eq!(violations_in_any_theme(&page).await, Vec::<String>::new());

        page.script("button(/rate 8.s, fault length 10 s/).click()").await;
        page.until("that cell is on the stage", "document.querySelector('.study-map [aria-current]')").await;
    })
    .await;
}
