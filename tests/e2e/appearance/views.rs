//! The views of the page, each defined by a URL and the actions that open it.

use serde_json::Value;

use super::survey::{AXE, Check, FINGERS, STAGE, WAY_IN};
use crate::harness::Page;

/// Helpers that open views, and that find untranslated text and boxes that are too small.
pub(super) const LOOK: &str = include_str!("words.js");

/// A view.
pub(super) struct View {
    /// The name used in the report.
    pub name: &'static str,
    /// The URL suffix after `?lang=…`.
    pub address: &'static str,
    /// Elements to be activated one after the other.
    pub steps: &'static [&'static str],
    /// What the survey checks here, beside the texts.
    pub checks: &'static [Check],
}

impl View {
    const fn with(self, checks: &'static [Check]) -> Self {
        Self { checks, ..self }
    }

    /// Some views are opened by their English names, and look the same in other languages.
    pub(super) fn needs_english(&self) -> bool {
        self.steps.iter().any(|step| step.starts_with("button(") || step.starts_with("named("))
    }
}

/// A moment with an active wall, two leaders, and messages in flight.
pub(super) const MOMENT: &str = "#scenario=raft/minority-leader@1&step=300";
/// A moment at which the history is not consistent.
const STALE_READ: &str = "#scenario=register/ap-lab&step=300";
/// A moment at which the replicas differ.
const STORES: &str = "#scenario=quorum-replication/lab&t=4800000";

/// The view at an address, after these steps.
pub(super) const fn view(name: &'static str, address: &'static str, steps: &'static [&'static str]) -> View {
    View { name, address, steps, checks: &[] }
}

/// A panel of the page in the middle of a run.
const fn panel(name: &'static str, steps: &'static [&'static str]) -> View {
    view(name, MOMENT, steps)
}

/// The views whose texts are checked: the default page, each panel, each dialog, menus, forms and an embedded page.
pub(super) const VIEWS: &[View] = &[
    view("bare page", "", &[]),
    view("a lab that nobody has touched", "#scenario=register/cp-lab&step=60", &[]),
    view("bad link", "#scenario=nowhere/nothing", &[]).with(WAY_IN),
    panel("space-time", &["byId('tab-spacetime')"]).with(FINGERS),
    panel("log", &["byId('tab-log')"]),
    view("store", STORES, &["byId('tab-log')"]),
    panel("history", &["byId('tab-history')"]),
    panel("metrics", &["byId('tab-metrics')"]),
    panel("events", &["byId('tab-events')"]).with(AXE),
    panel("inspector", &["grip('node:n1')", "byId('tab-inspector')"]),
    panel("settings", &["byId('tab-settings')"]).with(AXE),
    panel("script", &["byId('tab-script')"]).with(AXE),
    panel("a line of the script", &["byId('tab-script')", "one('.script .line button')"]),
    panel("why", &["byId('tab-why')", "one('.questions button')"]).with(AXE),
    panel(
        "find a run",
        &["byId('tab-script')", "one('#panel-script .lockable > .button')", "one('.find summary')"],
    )
    .with(AXE),
    panel("menu of a server", &["grip('node:n1')"]).with(WAY_IN),
    panel("menu of a client", &["grip('node:c1')"]),
    panel("menu of a link", &["grip('link:n1:n5')"]),
    panel("menu of a wall", &["one('[data-grip^=\"wall:\"][aria-label]')"]),
    panel("form of a link", &["grip('link:n1:n5')", "button(/Delay, loss/)"]),
    panel("form of a clock", &["grip('node:n1')", "button(/clock/i)"]),
    panel("form of an operation", &["grip('node:c1')", "button(/Send a request/)"]),
    panel("speed", &["one('.pace > button')"]),
    panel("more", &["one('.bar-menu > button')"]),
    panel("chapter", &["one('.crumb')", "one('.chapter')"]),
    panel("gallery", &["one('.crumb')"]).with(AXE),
    panel("share", &["button(/Share/)"]).with(AXE),
    panel("compare", &["one('.bar-menu > button')", "button(/Compare/)"]).with(AXE),
    panel("help", &["pressed('?')"]).with(AXE),
    panel("partition", &["one('.tool[aria-expanded]')", "button(/groups/)"]).with(AXE),
    view("two runs", "#scenario=register/cp-lab&vs=register/ap-lab&t=2600000", &[]),
    view(
        "metrics of two runs",
        "#scenario=register/cp-lab&vs=register/ap-lab&t=2600000",
        &["byId('tab-metrics')"],
    ),
    view("answers", "#scenario=raft/leader-far-away@1&t=9000000&ask=writes", &[]).with(AXE),
    view("load", "#scenario=register/eighty-percent-busy&t=25000000", &["byId('tab-metrics')"]),
    view(
        "regions",
        "#scenario=raft/three-regions&t=2000000",
        &["byId('tab-settings')", "one('.settings-system button')"],
    )
    .with(AXE),
    view("lesson", "#lesson=first-cut/3", &[]).with(WAY_IN),
    view("code", "#scenario=script/bully-election&t=3000000", &[]).with(WAY_IN),
    view("staleness", STORES, &["byId('tab-metrics')", "button(/How stale can reads be/)"]),
    view(
        "embedded page",
        "&embed=1&panels=all&verdict=after-prediction#scenario=raft/minority-leader@1&step=300",
        &[],
    ),
];

/// Further views, which get only the checks that they name.
pub(super) const VARIANTS: &[View] = &[
    panel("the stage", &[]).with(STAGE),
    view("a stale read", STALE_READ, &["byId('tab-history')"]).with(AXE),
    view("metrics of a stale read", STALE_READ, &["byId('tab-metrics')"]).with(AXE),
    panel(
        "clients",
        &["byId('tab-settings')", "one('.settings-system button')", "named('dialog button', /^Clients$/)"],
    )
    .with(AXE),
    panel("opening a link", &["one('.crumb')", "button(/^Open a link/)"]).with(AXE),
    panel("sharing an embed", &["button(/Share/)", "named('dialog [role=tab]', /^Embed$/)"]).with(AXE),
    panel("sharing a picture", &["button(/Share/)", "named('dialog [role=tab]', /^Picture$/)"]).with(AXE),
    view("a sequence", "#sequence=old-leader&step=10", &[]).with(WAY_IN),
    view("an embedded lab", "&embed=1#scenario=register/ap-lab", &[]).with(WAY_IN),
    view("a bad option", "&speed=much#scenario=register/cp-lab", &[]).with(WAY_IN),
];

/// Views embedded in frames of other pages.
pub(super) const EMBEDS: &[View] = &[
    view("frame", "&embed=1#scenario=raft/minority-leader@1&step=300", &[]),
    view("frame with a log", "&embed=1&panels=log#scenario=raft/minority-leader@1&step=300", &[]),
    view("frame with a lesson", "&embed=1#lesson=first-cut/3", &[]),
    view("frame without controls", "&embed=1&controls=none#scenario=register/ap-lab&t=2600000", &[]),
];

/// Opens a view, and returns whether all the elements that lead to it were found.
pub(super) async fn open(page: &Page, view: &View, language: &str) -> bool {
    page.go(&format!("?lang={language}{}", view.address)).await;
    page.until("the rest of the page is there", "document.querySelector('#text-view-title')").await;
    for step in view.steps {
        // A closed sheet has only its main tabs.
        if step.starts_with("byId('tab-") {
            // Without room for tabs, the tray opens a panel, which then has them.
            if page.look("!all('.tab')[0]").await == true {
                page.click("document.querySelector('.tray > button')").await;
                page.click("document.querySelector('.tray [name=tab-history]')").await;
            }
            page.script(&format!("{LOOK}\nif (!{step}) byId('tab-settings').click();")).await;
        }
        // On a narrow stage, a node's menu is short at first, and its last item shows the rest.
        let show_rest = "if (all('.menu-item').length === 4) all('.menu-item')[3].click();";
        page.script(&format!("{LOOK}\nif (!({step})) {{ {show_rest} }}")).await;
        let opened = format!("{LOOK}\nreturn activated({step});");
        if page.script(&opened).await != Value::Bool(true) {
            return false;
        }
        // The opened element is drawn in the next frame.
        page.script_later("requestAnimationFrame(() => requestAnimationFrame(() => arguments[0]()));").await;
    }
    true
}
