//! The page as the style sheets draw it, in frames of many sizes. Native tests check the layout's decisions.

use netsplit_scenarios::exercise::{Exercise, shipped};
use netsplit_seeds::{combinations, one_in};
use serde_json::json;

use crate::harness::{Host, dist, tell};

const LABS: [&str; 3] = ["register/lab-cp", "quorum-replication/lab-cassandra", "raft/lab"];
const SIZES: [(u32, u32); 7] =
    [(320, 400), (375, 553), (480, 480), (640, 340), (844, 390), (700, 450), (900, 562)];

/// What a lab needs and a finger cannot reach, and buttons and words that are cut off.
const MISSING: &str = "[
  ...['.invitation', '.lab button, .lab select', '.outcome', '.play', '.node-face']
    .filter((selector) => !all(selector)[0] || !all(selector).every(spot)),
  ...all('.bar > *').filter((item) => item.getBoundingClientRect().right > innerWidth).map(nameOf),
  ...all('.stage-say p, .outcome b').filter((text) => text.scrollHeight > text.clientHeight + 2).map(nameOf),
  ...small_targets(44), ...overflowing()]";

#[tokio::test]
async fn a_lab_is_whole_and_within_a_fingers_reach_in_any_frame() {
    tell("sizes-labs", async |story| {
        let page = story.cold().await;
        let mut complaints = Vec::new();
        for (query, lab) in combinations(["embed=1&lang=de", "play=0", "embed=1"], &LABS) {
            page.use_a_finger(320, 400).await;
            page.go(&format!("?{query}#scenario={lab}")).await;
            page.until("the lab is complete", "all('.outcome').length > 1 && all('.lab')[0]").await;
            for (width, height) in SIZES {
                page.resize(width, height).await;
                page.until("it has its size", &format!("all('.app')[0].offsetHeight === {height}")).await;
                let missing = page.at_rest(MISSING).await;
                if missing != json!([]) {
                    complaints.push(format!("{lab}, {query}, {width} × {height}: {missing}"));
                }
            }
        }
        assert!(complaints.is_empty(), "{complaints:#?}");
    })
    .await;
}

#[tokio::test]
async fn the_top_of_a_platforms_frame_has_the_task_and_its_next_action() {
    const ABOVE_FOLD: &str =
        "(element) => Boolean(spot(element)) && element.getBoundingClientRect().bottom <= 400";
    tell("sizes-platform", async |story| {
        let page = story.fresh().await;
        page.resize(714, 666).await;
        page.go("?embed=1&scorm=1#lesson=first-cut/2").await;
        while page
            .until("a beat is there", "[Boolean(all('.predict')[0]), all('.lesson-beat')[0].textContent]")
            .await[0]
            == false
        {
            assert_eq!(
                page.look(&format!("[button(/^Next$/), all('.lesson-beat p')[0]].every({ABOVE_FOLD})")).await,
                true
            );
            page.click("button(/^Next$/)").await;
        }
        assert_eq!(
            page.look(&format!("[button(/^Run it$/), ...all('.choice, .node-face')].every({ABOVE_FOLD})"))
                .await,
            true
        );

        let exercise = Exercise::from_json(shipped::document("lamports-clock").expect("it is shipped"))
            .expect("it opens");
        page.go(&format!("?embed=1&scorm=1{}", exercise.fragment())).await;
        page.until(
            "the task comes first",
            &format!("all('.exercise-task')[0] && ({ABOVE_FOLD})(all('.exercise-task')[0])"),
        )
        .await;
    })
    .await;
}

#[tokio::test]
async fn the_shell_knows_the_box_of_the_cluster_before_the_module_has_loaded() {
    const SHELL: &str = "all('.shell-picture').map((it) => it.getBoundingClientRect()).map(({ x, y, width, height }) => [x, y, width, height])[0]";
    const STAGE: &str = "((head, foot, logs) => [head.x, head.bottom + 10 * head.width / all('.stage')[0].offsetWidth,
            logs?.x > head.x + 2 ? logs.x - head.x : head.width, logs?.x < head.x + 2 ? logs.top : foot.top])
        (...['.stage-head', '.stage-foot', '.log-ground'].map((part) => all(part)[0]?.getBoundingClientRect()))";
    tell("sizes-shell", async |story| {
        let (waiting, page) = (story.cold().await, story.fresh().await);
        let site = Host::new().with_folder(&dist()).withholding(".wasm").open("127.0.0.1");
        for query in one_in(2, ["?play=0", "?embed=1"]) {
            waiting.visit(&format!("{site}{query}")).await;
            page.go(query).await;
            page.until("the lab is complete", "all('.outcome').length > 1 && all('.lab')[0]").await;
            for (width, height) in [(390, 664), (700, 450), (1366, 650), (1920, 1080)] {
                let mut boxes = Vec::new();
                for (page, expression) in [(&waiting, SHELL), (&page, STAGE)] {
                    page.resize(width, height).await;
                    boxes.push(
                        serde_json::from_value::<[f64; 4]>(page.at_rest(expression).await)
                            .expect("it is a box"),
                    );
                }
                boxes[0][3] += boxes[0][1];
                let is_same =
                    boxes[0].iter().zip(boxes[1]).all(|(shell, stage)| (shell - stage).abs() <= 1.5);
                assert!(is_same, "{query} at {width} × {height}: {boxes:?}");
            }
        }
    })
    .await;
}

#[tokio::test]
async fn the_main_file_for_moodle_opens_the_whole_page() {
    tell("sizes-moodle-file", async |story| {
        let page = story.cold().await;
        page.visit(&format!("{}start.html?embed=1", Host::new().with_folder(&dist()).open("127.0.0.1")))
            .await;
        page.until("it has the gallery and the labs", "crumb() && button(/^Quorums$/)").await;
    })
    .await;
}

#[tokio::test]
async fn the_live_stage_replaces_the_first_frame_without_a_jump() {
    const SHAPES: &str = "['.node-body', '.client-body', '.log-cell rect'].flatMap((it) => all(it))
        .map((it) => it.getBoundingClientRect()).flatMap(({ x, y, width }) => [x, y, width])";
    const WORDS: &str = "all('.node text, .log-cell text').map((it) => it.textContent)";
    tell("sizes-first-frame", async |story| {
        let (waiting, page) = (story.cold().await, story.fresh().await);
        let site = Host::new().with_folder(&dist()).withholding(".wasm").open("127.0.0.1");
        for query in ["?play=0", "?embed=1#scenario=register/lab-ap"] {
            waiting.visit(&format!("{site}{query}")).await;
            page.go(query).await;
            page.until("the lab is complete", "all('.outcome').length > 1 && all('.lab')[0]").await;
            for (width, height) in [(390, 664), (1366, 650)] {
                let mut shapes = Vec::new();
                for page in [&waiting, &page] {
                    page.resize(width, height).await;
                    shapes.push(
                        serde_json::from_value::<Vec<f64>>(page.at_rest(SHAPES).await).expect("a list"),
                    );
                }
                let offsets = shapes[0].iter().zip(&shapes[1]).map(|(still, live)| (still - live).abs());
                let is_same = shapes[0].len() == shapes[1].len() && offsets.fold(0.0, f64::max) <= 2.0;
                assert!(is_same, "{query} at {width} × {height}: {shapes:?}");
            }
            let mut words = [waiting.look(WORDS).await, page.look(WORDS).await];
            for list in words.iter_mut().filter_map(|it| it.as_array_mut()) {
                list.sort_by_key(ToString::to_string);
            }
            assert_eq!(words[0], words[1], "{query}");
        }
        waiting.visit(&format!("{site}?later#scenario=raft/lab&t=900000")).await;
        waiting.until("a later moment has a skeleton", "all('.has-picture:not(.has-frame)')[0]").await;
    })
    .await;
}
