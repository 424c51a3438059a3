//! `<netsplit-lab>` in a host page: it starts near the viewport, pauses outside it, is controlled through
//! promises, follows the host's theme, and shows an image where it cannot run. The host's text can act
//! on it.

use serde_json::{Value, json};

use crate::harness::{Host, Page, Story, dist, tell};

/// Each lab's ID, and whether it has started.
const LABS: &str = "all('netsplit-lab').map((lab) => [lab.id, Boolean(lab.frame)])";

/// The ID of each lab, and its run.
const COURSE: [(&str, &str); 3] = [
    ("leader", "scenario=raft/minority-leader@1 t=2600000"),
    ("vote", "scenario=raft/split-vote@1 t=300000"),
    ("ap", "scenario=register/lab-ap t=400000"),
];

/// Opens a page whose labs stand two screens apart.
async fn course(story: &Story) -> Page {
    let labs = COURSE.map(|(id, run)| format!("<netsplit-lab id={id} {run}></netsplit-lab>")).concat();
    let html = format!(
        "<!doctype html><html lang=en><meta charset=utf-8><title>A course</title><script src=embed.js></script>\
         <style>netsplit-lab {{ max-width: 960px; margin-bottom: 200vh }}</style>{labs}"
    );
    let page = story.cold().await;
    let site = Host::new().with_folder(&dist()).with_page("/course.html", html).open("127.0.0.1");
    page.visit(&format!("{site}course.html")).await;
    page.until("the labs are defined", "customElements.get('netsplit-lab')").await;
    page
}

async fn demo(story: &Story) -> Page {
    let page = story.cold().await;
    let site = Host::new().with_folder(&dist()).open("127.0.0.1");
    page.visit(&format!("{site}embed/demo.html")).await;
    page.until("there are three labs", "all('netsplit-lab').length === 3").await;
    page
}

/// Scrolls a lab into view, and waits until it has loaded.
async fn look_at(page: &Page, lab: &str) {
    page.script(&format!(
        "document.getElementById('{lab}').scrollIntoView({{ block: 'center', behavior: 'instant' }});"
    ))
    .await;
    page.until(&format!("{lab} is there"), &is_live(lab)).await;
}

fn is_live(lab: &str) -> String {
    format!("document.getElementById('{lab}').shadowRoot.querySelector('.live')")
}

/// Returns a lab's response; `promise` is a script that evaluates to it.
async fn answer(page: &Page, promise: &str) -> Value {
    page.script_later(&format!(
        "const lab = (id) => document.getElementById(id);
         const done = arguments[0];
         Promise.resolve({promise}).then(done, (error) => done({{ refused: error.message }}));"
    ))
    .await
}

async fn state(page: &Page, lab: &str) -> Value {
    answer(page, &format!("lab('{lab}').getState()")).await
}

#[tokio::test]
async fn labs_start_when_they_come_near_and_only_visible_ones_play() {
    tell("labs-in-view", async |story| {
        let page = course(story).await;
        look_at(&page, "leader").await;
        let begun = page.look(LABS).await;
        assert_eq!(begun[2], json!(["ap", false]), "what is far away has not begun: {begun}");
        assert_eq!(answer(&page, "lab('leader').play()").await["playing"], json!(true));
        look_at(&page, "ap").await;
        assert_eq!(answer(&page, "lab('ap').play()").await["playing"], json!(true));
        page.until("the first lab rests", &rests("leader")).await;
        let there = state(&page, "leader").await;
        page.until("the other one goes on", &later("ap", &state(&page, "ap").await)).await;
        assert_eq!(
            state(&page, "leader").await["state"]["step"],
            there["state"]["step"],
            "no event out of view"
        );
        look_at(&page, "leader").await;
        page.until("it goes on where it was", &later("leader", &there)).await;
        page.until("and the other one rests", &rests("ap")).await;
    })
    .await;
}

/// An expression for whether a lab is paused. Each evaluation requests the state and returns the previous response.
fn rests(lab: &str) -> String {
    format!(
        "(() => {{ const lab = document.getElementById('{lab}');
           lab.getState().then((answer) => {{ lab.isResting = !answer.playing; }});
           return lab.isResting; }})()"
    )
}

/// An expression for whether a lab's time has advanced since the response `before`.
fn later(lab: &str, before: &Value) -> String {
    let time = &before["state"]["t"];
    format!(
        "(() => {{ const lab = document.getElementById('{lab}');
           lab.getState().then((answer) => {{ lab.now = answer.state.t; }});
           return lab.now > {time}; }})()"
    )
}

#[tokio::test]
async fn a_lab_goes_where_the_host_sends_it_and_says_what_was_wrong() {
    tell("labs-steered", async |story| {
        let page = course(story).await;
        // A request starts a lab that has not been visible yet.
        let split = answer(&page, "lab('vote').seek(300000)").await;
        assert_eq!(split["state"]["t"], json!(300_000), "{split}");
        let stepped = answer(&page, "lab('vote').step()").await;
        assert_eq!(stepped["state"]["step"], json!(split["state"]["step"].as_u64().expect("a step") + 1));
        let back = answer(&page, "lab('vote').step(-1)").await;
        assert_eq!(back["state"]["digest"], split["state"]["digest"]);
        assert_eq!(answer(&page, "lab('vote').seek({ step: 20 })").await["state"]["step"], json!(20));
        let loaded = answer(&page, "lab('vote').load('#scenario=raft/leader-crash@1&step=10')").await;
        assert_eq!(loaded["state"]["step"], json!(10), "{loaded}");
        let refused = answer(&page, "lab('vote').load('#scenario=raft/no-such-story')").await;
        assert!(refused["refused"].as_str().is_some_and(|why| why.contains("no-such-story")), "{refused}");
        let reset = answer(&page, "lab('vote').reset()").await;
        assert_eq!(reset["state"]["step"], json!(0), "{reset}");
    })
    .await;
}

#[tokio::test]
async fn another_attribute_is_another_run_and_no_entry_in_the_history() {
    tell("labs-attributes", async |story| {
        let page = course(story).await;
        look_at(&page, "leader").await;
        let entries = page.look("history.length").await;
        page.script(
            "const lab = document.getElementById('leader');
             lab.setAttribute('scenario', 'raft/split-vote');
             lab.removeAttribute('t');
             lab.setAttribute('step', '12');",
        )
        .await;
        let there = "(() => { const lab = document.getElementById('leader');
             lab.getState().then(({ state }) => { lab.at = [state.title, state.step]; });
             return String(lab.at) === 'A split vote,12'; })()";
        page.until("the other run is there", there).await;
        assert_eq!(page.look("history.length").await, entries);
        page.script(
            "const lab = document.getElementById('leader');
             lab.before = lab.frame;
             lab.setAttribute('controls', 'none');",
        )
        .await;
        let is_another =
            "(({ frame, before }) => frame && frame !== before)(document.getElementById('leader'))";
        page.until("other controls take another frame", &format!("{is_another} && {}", is_live("leader")))
            .await;
        assert_eq!(page.look("history.length").await, entries);
    })
    .await;
}

#[tokio::test]
async fn labs_follow_the_theme_of_their_host() {
    tell("labs-themes", async |story| {
        let page = demo(story).await;
        look_at(&page, "leader").await;
        for theme in ["dark", "light"] {
            let choice = if theme == "dark" { "/^Dark$/" } else { "/^Light$/" };
            page.click(&format!("button({choice})")).await;
            page.enter("document.getElementById('leader').frame").await;
            page.until("the lab follows", &format!("document.documentElement.dataset.theme === '{theme}'"))
                .await;
            page.leave().await;
            page.picture(&format!("labs-{theme}")).await;
        }
    })
    .await;
}

#[tokio::test]
async fn on_paper_a_lab_is_its_poster() {
    tell("labs-on-paper", async |story| {
        let page = demo(story).await;
        look_at(&page, "leader").await;
        page.dev_tools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;
        let shown = "all('netsplit-lab').map((lab) => [
             lab.shadowRoot.querySelector('iframe')?.checkVisibility() ?? false,
             lab.querySelector('img').checkVisibility({ visibilityProperty: true }),
             lab.querySelector('img').naturalWidth > 0])";
        assert_eq!(page.look(shown).await, json!(vec![json!([false, true, true]); 3]));
        page.picture("labs-on-paper").await;
    })
    .await;
}

#[tokio::test]
async fn the_links_of_the_demo_act_on_its_figures() {
    tell("labs-driven", async |story| {
        let page = demo(story).await;
        for (link, lab, says) in [
            ("cut the network", "cap", "Alice reaches 1 of 3 servers: too few"),
            ("let every server answer", "cap", "but a stale one"),
            ("Remove the wall", "cap", "again"),
            ("Cut off one replica", "dial", "Alice reaches 1 of 3 servers: too few"),
            ("Set R to 1", "dial", "and cannot write"),
            ("Cut off the leader", "leader", "Bob reaches 1 of 5 servers: too few"),
        ] {
            let link = format!("named('a.do', /^{link}$/)");
            page.script(&format!("{link}.scrollIntoView({{ block: 'center', behavior: 'instant' }});")).await;
            page.click(&link).await;
            page.until("the figure is there", &is_live(lab)).await;
            page.enter(&format!("document.getElementById('{lab}').frame")).await;
            page.until(says, &format!("/{says}/.test(document.querySelector('.stage-say').textContent)"))
                .await;
            page.leave().await;
        }
    })
    .await;
}
