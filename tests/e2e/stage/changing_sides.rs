//! Moving a client across a wall, with each kind of input.

use crate::harness::{Page, Spot, tell};

#[derive(Clone, Copy, Debug)]
enum Input {
    Pointer,
    Touch,
    Keyboard,
}

const IS_ACROSS: &str = "/cut both ways/.test(nameOf(grip('link:n1:c1')))";

#[tokio::test]
async fn a_client_that_is_moved_across_a_wall_is_served_and_undo_and_links_agree() {
    tell("changing-sides", async |story| {
        let page = story.fresh().await;
        for (input, width, height) in
            [(Input::Pointer, 1366, 650), (Input::Keyboard, 1366, 650), (Input::Touch, 390, 664)]
        {
            page.resize(width, height).await;
            page.go("#scenario=register/cp-lab&step=0").await;
            page.until("the lab is ready", "button(/^AP$/)").await;
            raise_wall_and_cross(&page, input).await;
            page.until("c1 has changed sides", IS_ACROSS).await;
            page.keys(&["Alt+l"; 90]).await;
            let served = page.until_step(92).await;
            page.until(
                "c1 is served",
                "/^✓ Available .*served/.test(nameOf(all('.availability .outcome')[0]))",
            )
            .await;
            let link = page.copy_link().await;
            page.click("button(/^Undo the last change$/)").await;
            page.until("c1 is back behind the wall", &format!("walls().length === 1 && !{IS_ACROSS}")).await;
            page.follow(&link).await;
            assert_eq!(page.until_step(92).await.digest, served.digest, "{input:?}");
            page.until("c1 is across again", IS_ACROSS).await;
        }
    })
    .await;
}

async fn raise_wall_and_cross(page: &Page, input: Input) {
    const MINORITY: [&str; 3] = ["n1", "n5", "c1"];
    let (c1, n4) = (page.person("c1").await.at, page.person("n4").await.at);
    if let Input::Keyboard = input {
        page.wall_by_keys(&MINORITY).await;
        page.script("grip('node:c1').focus();").await;
        page.keys(&["g"]).await;
        page.keys(&["ArrowDown"; 30]).await;
        return page.keys(&["Enter"]).await;
    }
    // The browser gives a touch at the very edge of the drawing to the button next to it.
    let (start, end) = page.stroke_round(&MINORITY).await;
    for (from, to) in
        [(start.towards(end, 0.1), start.towards(end, 0.9)), (c1, Spot { x: c1.x + 10.0, y: n4.y + 30.0 })]
    {
        if let Input::Touch = input {
            page.touch(from, to).await;
        } else {
            page.drag(from, to).await;
            page.let_go().await;
        }
        page.until("a wall stands", "walls().length === 1").await;
    }
}
