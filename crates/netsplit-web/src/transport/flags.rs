//! The fault schedule on the timeline: one flag per fault, which can be dragged to another time.

use netsplit_scenarios::faults::crash_while_sending::faults_and_changes;
use netsplit_sim::time::SimTime;
use netsplit_view::timeline::Window;
use wasm_bindgen::JsCast;
use web_sys::{Element, PointerEvent};
use yew::prelude::{Html, classes, html};

use crate::state::decimal::percent;
use crate::state::msg::{Msg, Panel};
use crate::state::session::{ScriptEdit, Session};
use crate::state::stage_contract::AppHandle;

/// A flag that is being dragged.
pub(crate) struct Dragged {
    line: usize,
    flag: Element,
    /// The position at which the flag was rendered.
    x: String,
    may_move: bool,
    pressed_at: i32,
    at: Option<SimTime>,
}

/// A movement smaller than this counts as a click.
const SLOP: i32 = 4;

/// CSS class of a flag that cannot move because the fault schedule is locked.
const FIXED: &str = "fixed";

/// Renders the flags of the current branch; `fixed` is the reason why they cannot be moved, if any.
pub(super) fn flags(session: &Session, window: Window, open: Option<usize>, fixed: Option<&str>) -> Html {
    let entries = &session.record().script;
    let firsts = faults_and_changes(entries, session.scenario().has_map())
        .map(|fault| (fault.start, &entries[fault.start]));
    let script = firsts.filter(|(_, entry)| entry.initial_condition().is_none());
    let visible = script.filter(|(_, entry)| window.from <= entry.at && entry.at <= window.to);
    html! {
        <g aria-hidden="true">
            { for visible.map(|(line, entry)| html! {
                <svg key={line} class={classes!("flag", entry.muted.then_some("muted"), (open == Some(line)).then_some("open"), fixed.map(|_| FIXED))}
                    data-line={line.to_string()} x={percent(window.x(entry.at))} overflow="visible">
                    <rect x="-8" y="-4" width="16" height="16" />
                    <path d="M-5 0H5V5L0 10-5 5Z" />
                    <text y="-5" />
                    { for fixed.map(|reason| html! { <title>{ reason }</title> }) }
                </svg>
            }) }
        </g>
    }
}

impl Dragged {
    /// Returns the flag under the pointer.
    pub(super) fn press(event: &PointerEvent) -> Option<Self> {
        let flag = flag(event)?;
        let line = flag.get_attribute("data-line")?.parse().ok()?;
        let x = flag.get_attribute("x")?;
        let may_move = !flag.class_list().contains(FIXED);
        Some(Self { line, flag, x, may_move, pressed_at: event.client_x(), at: None })
    }

    /// Moves the flag along with the pointer.
    pub(super) fn drag(&mut self, event: &PointerEvent, at: SimTime, window: Window) {
        if !self.may_move {
            return;
        }
        if self.at.is_some() || (event.client_x() - self.pressed_at).abs() >= SLOP {
            self.at = Some(at);
            self.draw(&percent(window.x(at)), Some(&at.to_string()));
        }
    }

    /// Bypasses the component tree, so the element must be restored before the next render.
    fn draw(&self, x: &str, label: Option<&str>) {
        // Setting an attribute on an existing element cannot fail.
        let _placed = self.flag.set_attribute("x", x);
        if let Ok(Some(text)) = self.flag.query_selector("text") {
            text.set_text_content(label);
        }
    }

    /// Restores the flag's original position.
    pub(super) fn put_back(&self) {
        self.draw(&self.x, None);
    }

    /// Ends the drag: moves the entry, or opens it for editing if the flag was only clicked.
    pub(super) fn release(self, app: &AppHandle) {
        self.put_back();
        match self.at {
            Some(at) => app.send(Msg::Edit(ScriptEdit::Move(self.line, at))),
            None => {
                app.send(Msg::Line(Some(self.line)));
                if app.read(|model| model.ui().shown_beside()) != Some(Panel::Script) {
                    app.send(Msg::Panel(Panel::Script));
                }
            }
        }
    }
}

fn flag(event: &PointerEvent) -> Option<Element> {
    let hit = event.target().and_then(|target| target.dyn_into::<Element>().ok())?;
    hit.closest("[data-line]").ok().flatten()
}
