//! The choice to try every schedule, and its bounds.

use netsplit_explore::find::exhaustive::{Bounds, Exhaustive};
use netsplit_explore::find::{Options, Search};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::edit::code;
use netsplit_words::say;
use web_sys::HtmlSelectElement;
use yew::prelude::{Callback, Event, Html, TargetCast, html};

/// Hardly any script fits into the memory with more.
const HIGHEST: u8 = 6;

/// The bounds that a search starts with, and the highest that it allows.
#[derive(Clone, Copy)]
pub(super) struct Offered {
    usual: Bounds,
    pub(super) allowed: Bounds,
}

impl Offered {
    /// `None` unless the protocol is a script.
    pub(super) fn of(subject: &RunRecord, options: &Options) -> Option<Self> {
        code::param(&subject.scenario)?;
        // If the search is not possible, starting it shows the reason.
        let search = Search::new(subject, options).ok()?;
        Some(Self {
            usual: Exhaustive::usual_bounds(&search).unwrap_or_default(),
            allowed: Bounds::allowed(&search),
        })
    }

    pub(super) fn fields(self, chosen: Option<Bounds>, choose: &Callback<Option<Bounds>>) -> Html {
        let onchange = choose.reform(move |_: Event| chosen.is_none().then_some(self.usual));
        html! {
            <>
                <label class="check">
                    <input type="checkbox" checked={chosen.is_some()} {onchange} />
                    <span>{ say!("Try every schedule, within bounds") }</span>
                </label>
                if let Some(bounds) = chosen {
                    <div class="find-bounds">
                        { self.bound(say!("Requests"), |it| &mut it.requests, bounds, choose) }
                        { self.bound(say!("Restarts"), |it| &mut it.restarts, bounds, choose) }
                        { self.bound(say!("Timer firings"), |it| &mut it.timers, bounds, choose) }
                        { self.bound(say!("Duplicates"), |it| &mut it.duplicates, bounds, choose) }
                    </div>
                }
            </>
        }
    }

    fn bound(
        mut self,
        label: &str,
        field: fn(&mut Bounds) -> &mut u8,
        mut bounds: Bounds,
        choose: &Callback<Option<Bounds>>,
    ) -> Html {
        let (value, most) = (*field(&mut bounds), HIGHEST.min(*field(&mut self.allowed)));
        let onchange = choose.reform(move |event: Event| {
            let (mut bounds, select) = (bounds, event.target_dyn_into::<HtmlSelectElement>());
            *field(&mut bounds) = select.and_then(|it| it.value().parse().ok()).unwrap_or(value);
            Some(bounds)
        });
        html! {
            <label>
                <span class="soft">{ label }</span>
                <select class="field" disabled={most == 0} {onchange}>
                    { for (0..=most).map(|count| html! { <option selected={count == value}>{ count }</option> }) }
                </select>
            </label>
        }
    }
}
