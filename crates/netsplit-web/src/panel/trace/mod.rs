//! The Traces panel: recent requests, and the trace of one of them as a waterfall.

pub(crate) mod inspector;
mod waterfall;

use netsplit_sim::id::Step;
use netsplit_sim::run::Run;
use netsplit_view::panels::trace::requests::{Order, RequestLine, recent, selected, suggested};
use netsplit_view::panels::trace::waterfall::Waterfall;
use netsplit_words::say;
use yew::prelude::{Component, Context, Html, classes, html};

use super::metrics::throttle::Throttle;
use crate::panel::DetailsProps;
use crate::state::model::Model;
use crate::state::msg::Msg;
use crate::widgets::button::toggle;

pub(crate) fn panel(props: &DetailsProps) -> Html {
    html! { <TracesPanel ..props.clone() /> }
}

/// Reading a trace scans all retained events, so the panel reads less often than the cursor moves.
struct TracesPanel {
    shown: Shown,
    throttle: Throttle,
}

struct Shown {
    /// The value of [`Model::runs`] that the rest belongs to.
    runs: u64,
    order: Order,
    lines: Vec<RequestLine>,
    /// The user's choice. Without one, the trace follows the list.
    chosen: Option<u32>,
    /// The trace and the step at which it was read. It stays whole when the cursor goes back into it.
    trace: Option<(Step, Waterfall)>,
}

enum Change {
    Refresh,
    Order(Order),
    Choose(u32),
    /// Goes to the event that sent a span of the trace that is shown.
    Seek(Step),
}

impl Component for TracesPanel {
    type Message = Change;
    type Properties = DetailsProps;

    fn create(ctx: &Context<Self>) -> Self {
        let (link, props) = (ctx.link().clone(), ctx.props());
        let runs = props.app.read(Model::runs);
        let shown =
            Shown { runs, order: Order::Latest, lines: Vec::new(), chosen: request(props), trace: None };
        let mut panel = Self { shown, throttle: Throttle::new(move || link.send_message(Change::Refresh)) };
        panel.look(props);
        panel
    }

    fn update(&mut self, ctx: &Context<Self>, change: Change) -> bool {
        match change {
            Change::Refresh => {}
            Change::Order(order) => (self.shown.order, self.shown.chosen) = (order, None),
            Change::Choose(request) => self.shown.chosen = Some(request),
            Change::Seek(step) => {
                self.shown.chosen = self.shown.request();
                ctx.props().app.send(Msg::SeekStep(step));
            }
        }
        self.look(ctx.props());
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &DetailsProps) -> bool {
        let props = ctx.props();
        let picked = if props.selection == old.selection { None } else { request(props) };
        self.shown.chosen = picked.or(self.shown.chosen);
        if picked.is_some() || self.throttle.is_due(&props.app) {
            self.look(props);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let shown = &self.shown;
        let option = |order: Order| {
            toggle(order.title(), order == shown.order, ctx.link().callback(move |_| Change::Order(order)))
        };
        let now = ctx.props().app.read(|model| model.session().run().now());
        let trace = match (&shown.trace, shown.chosen) {
            (Some((_, trace)), _) => waterfall::draw(trace, now, &ctx.link().callback(Change::Seek)),
            (None, Some(request)) => {
                let text = say!(
                    "The events of request {request} are no longer retained. Go back to its time to replay them.",
                    request = request.to_string()
                );
                html! { <p class="soft">{ text }</p> }
            }
            (None, None) => Html::default(),
        };
        html! {
            <div class="trace-panel">
                <div class="trace-requests">
                    <div class="trace-orders" role="group" aria-label={say!("Requests to list")}>
                        { for Order::ALL.into_iter().map(option) }
                    </div>
                    if shown.lines.is_empty() { <p class="soft">{ shown.order.nothing() }</p> }
                    <div class="trace-list" role="group" aria-label={say!("Recent requests")}>
                        { for shown.lines.iter().map(|it| line(ctx, it, shown.request() == Some(it.request))) }
                    </div>
                </div>
                { trace }
            </div>
        }
    }
}

impl TracesPanel {
    fn look(&mut self, props: &DetailsProps) {
        self.throttle.measure(&props.app, |model| self.shown.read(model));
    }
}

impl Shown {
    fn request(&self) -> Option<u32> {
        self.trace.as_ref().map(|(_, trace)| trace.request)
    }

    fn read(&mut self, model: &Model) {
        if self.runs != model.runs() {
            (self.runs, self.chosen, self.trace) = (model.runs(), None, None);
        }
        let run = model.session().run();
        self.lines = recent(run, self.order);
        let wanted = self.chosen.or_else(|| suggested(&self.lines));
        let kept = self.trace.take().filter(|(_, trace)| Some(trace.request) == wanted);
        let is_current = kept.as_ref().is_some_and(|(step, _)| *step >= run.step());
        let newer = wanted.filter(|_| !is_current).and_then(|request| read_trace(run, request));
        self.trace = newer.map(|trace| (run.step(), trace)).or(kept);
    }
}

fn read_trace(run: &dyn Run, request: u32) -> Option<Waterfall> {
    let map = run.map()?;
    let (graph, traces) = (map.graph(), map.traces(request..=request));
    netsplit_view::panels::trace::waterfall::waterfall(&graph, traces.first()?, run.now())
}

/// The request that the selection belongs to.
fn request(props: &DetailsProps) -> Option<u32> {
    props.app.read(|model| selected(model.session().run(), props.selection?))
}

fn line(ctx: &Context<TracesPanel>, line: &RequestLine, is_shown: bool) -> Html {
    let request = line.request;
    let onclick = ctx.link().callback(move |_| Change::Choose(request));
    html! {
        <button type="button" class={classes!("trace-request", line.ending.class())} aria-pressed={is_shown.to_string()} {onclick}>
            <span class="trace-name">{ &line.title }</span>
            <span>{ &line.duration }</span>
            <span class="trace-ending">{ line.word }</span>
        </button>
    }
}
