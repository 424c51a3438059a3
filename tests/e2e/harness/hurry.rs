//! A phone user who opens a link, then draws a wall and taps *Share* as soon as the run appears.

use serde_json::json;

use super::hand::Spot;
use super::page::Page;
use super::story::Story;

const LINK: &str = "#scenario=raft/playground";

/// Acts once the run is on the stage, one step every tenth of a second. The events are synthetic, because a
/// driver waits for each of its events to be handled and would take longer than a second.
const ACT: &str = "(steps) => {
    const next = () => {
      const [type, { x, y }] = steps.shift();
      const finger = { clientX: x, clientY: y, pointerType: 'touch', isPrimary: true, bubbles: true };
      document.elementFromPoint(x, y).dispatchEvent(new PointerEvent(type, finger));
      if (steps.length > 0) setTimeout(next, 100);
    };
    const look = () => (document.querySelector('.stage-svg .node') ? setTimeout(next, 100) : requestAnimationFrame(look));
    look();
  }";

/// The positions to touch.
pub(crate) struct Plan {
    stroke: (Spot, Spot),
    share: Spot,
}

impl Plan {
    /// Determines the positions on a page of the same size.
    pub(crate) async fn rehearsed(story: &Story, site: &str) -> Self {
        let page = story.cold().await;
        page.resize(390, 844).await;
        page.visit(&format!("{site}{LINK}")).await;
        page.until("the page is in use", "document.querySelector('#text-view-title')").await;
        page.pause().await;
        Self { stroke: page.stroke_round(&["n1", "n2"]).await, share: page.spot("button(/^Share$/)").await }
    }

    /// Performs the plan, and returns when the dialog shows a link.
    pub(crate) async fn carry_out(&self, page: &Page, site: &str) {
        let (from, to) = self.stroke;
        let steps = [("pointerdown", from), ("pointermove", to), ("pointerup", to), ("click", self.share)];
        let steps = json!(steps.map(|(kind, spot)| json!([kind, { "x": spot.x, "y": spot.y }])));
        page.dev_tools(
            "Page.addScriptToEvaluateOnNewDocument",
            json!({ "source": format!("({ACT})({steps});") }),
        )
        .await;
        page.visit(&format!("{site}{LINK}")).await;
        page.until("the dialog shows a link", "Boolean(document.querySelector('dialog[open] input')?.value)")
            .await;
    }
}
