//! The views of the page, each defined by a URL and the actions that open it.

/// A view.
pub(super) struct View {
    /// The name used in the report.
    pub name: &'static str,
    /// The URL suffix after `?lang=…`.
    pub address: &'static str,
    /// Elements to be activated one after the other.
    pub steps: &'static [&'static str],
}

/// A moment with an active wall, two leaders, and messages in flight.
pub(super) const MOMENT: &str = "#scenario=raft/minority-leader@1&step=300";
/// A moment at which the replicas differ.
const STORES: &str = "#scenario=quorum-replication/lab&t=4800000";

/// The view at an address, after these steps.
pub(super) const fn view(name: &'static str, address: &'static str, steps: &'static [&'static str]) -> View {
    View { name, address, steps }
}

/// A panel of the page in the middle of a run.
const fn panel(name: &'static str, steps: &'static [&'static str]) -> View {
    view(name, MOMENT, steps)
}

/// All views: the default page, each panel, each dialog, menus, forms and an embedded page.
pub(super) const VIEWS: &[View] = &[
    view("bare page", "", &[]),
    view("a lab that nobody has touched", "#scenario=register/cp-lab&step=60", &[]),
    view("bad link", "#scenario=nowhere/nothing", &[]),
    panel("space-time", &["byId('tab-spacetime')"]),
    panel("log", &["byId('tab-log')"]),
    view("store", STORES, &["byId('tab-log')"]),
    panel("history", &["byId('tab-history')"]),
    panel("metrics", &["byId('tab-metrics')"]),
    panel("events", &["byId('tab-events')"]),
    panel("inspector", &["grip('node:n1')", "byId('tab-inspector')"]),
    panel("settings", &["byId('tab-settings')"]),
    panel("script", &["byId('tab-script')"]),
    panel("a line of the script", &["byId('tab-script')", "one('.script .line button')"]),
    panel("why", &["byId('tab-why')", "one('.questions button')"]),
    panel(
        "find a run",
        &["byId('tab-script')", "one('#panel-script .lockable > .button')", "one('.find summary')"],
    ),
    panel("menu of a server", &["grip('node:n1')"]),
    panel("menu of a client", &["grip('node:c1')"]),
    panel("menu of a link", &["grip('link:n1:n5')"]),
    panel("menu of a wall", &["one('[data-grip^=\"wall:\"][aria-label]')"]),
    panel("form of a link", &["grip('link:n1:n5')", "button(/Delay, loss/)"]),
    panel("form of a clock", &["grip('node:n1')", "button(/clock/i)"]),
    panel("form of an operation", &["grip('node:c1')", "button(/Send a request/)"]),
    panel("speed", &["one('.pace > button')"]),
    panel("more", &["one('.bar-menu > button')"]),
    panel("chapter", &["one('.crumb')", "one('.chapter')"]),
    panel("gallery", &["one('.crumb')"]),
    panel("share", &["button(/Share/)"]),
    panel("compare", &["one('.bar-menu > button')", "button(/Compare/)"]),
    panel("help", &["pressed('?')"]),
    panel("partition", &["one('.tool[aria-expanded]')", "button(/groups/)"]),
    view("two runs", "#scenario=register/cp-lab&vs=register/ap-lab&t=2600000", &[]),
    view(
        "metrics of two runs",
        "#scenario=register/cp-lab&vs=register/ap-lab&t=2600000",
        &["byId('tab-metrics')"],
    ),
    view("answers", "#scenario=raft/leader-far-away@1&t=9000000&ask=writes", &[]),
    view("load", "#scenario=register/eighty-percent-busy&t=25000000", &["byId('tab-metrics')"]),
    view(
        "regions",
        "#scenario=raft/three-regions&t=2000000",
        &["byId('tab-settings')", "one('.settings-system button')"],
    ),
    view("lesson", "#lesson=first-cut/3", &[]),
    view("code", "#scenario=script/bully-election&t=3000000", &[]),
    view("staleness", STORES, &["byId('tab-metrics')", "button(/How stale can reads be/)"]),
    view(
        "embedded page",
        "&embed=1&panels=all&verdict=after-prediction#scenario=raft/minority-leader@1&step=300",
        &[],
    ),
];

/// Views embedded in frames of other pages.
pub(super) const EMBEDS: &[View] = &[
    view("frame", "&embed=1#scenario=raft/minority-leader@1&step=300", &[]),
    view("frame with a log", "&embed=1&panels=log#scenario=raft/minority-leader@1&step=300", &[]),
    view("frame with a lesson", "&embed=1#lesson=first-cut/3", &[]),
    view("frame without controls", "&embed=1&controls=none#scenario=register/ap-lab&t=2600000", &[]),
];
