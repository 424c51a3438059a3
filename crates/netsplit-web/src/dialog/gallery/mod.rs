//! Choosing a lesson or a scenario by topic, difficulty or keyword, with thumbnails of the actual runs.

mod card;
mod course;
mod entry;
mod exercises;
mod own;
mod scene;
mod search;
mod thumbs;

use netsplit_words::{say, told};
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlInputElement};
use yew::prelude::{Component, Context, Html, InputEvent, Properties, TargetCast, classes, html};

use crate::browser;
use crate::state::msg::{Dialog, Msg};
use crate::state::stage_contract::AppHandle;
use crate::widgets::actions::write_protocol;
use crate::widgets::button::{ButtonStyle, button};

use card::{PICTURE, card, level};
use course::CourseSection;
use own::OwnSection;
use search::{GallerySearch, Group};
use thumbs::Thumbs;

/// From easy to hard.
const LEVELS: [u8; 3] = [1, 2, 3];

/// Choosing a lesson or a scenario.
pub(super) struct Gallery {
    search: GallerySearch,
    thumbs: Thumbs,
}

/// The properties of the gallery.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct GalleryProps {
    /// The model and its messages.
    pub app: AppHandle,
}

/// A message to the gallery.
pub(super) enum GalleryMsg {
    /// The search text changed.
    Words(String),
    /// A topic was chosen, or all.
    Topic(Option<&'static str>),
    /// A level was chosen, or all.
    Level(Option<u8>),
    /// The pointer or the focus is on the card of this entry, or on none.
    On(Option<String>),
}

impl Component for Gallery {
    type Message = GalleryMsg;
    type Properties = GalleryProps;

    fn create(_ctx: &Context<Self>) -> Self {
        Self { search: GallerySearch::default(), thumbs: Thumbs::new() }
    }

    fn update(&mut self, ctx: &Context<Self>, heard: GalleryMsg) -> bool {
        match heard {
            GalleryMsg::Words(words) => self.search.words = words,
            GalleryMsg::Topic(topic) => self.search.topic = topic,
            GalleryMsg::Level(level) => self.search.level = level,
            GalleryMsg::On(entry) => {
                let still = ctx.props().app.read(|model| model.playback().still);
                self.thumbs.play(entry.as_deref().filter(|_| !still));
                return false;
            }
        }
        true
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _first: bool) {
        self.thumbs.watch();
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let app = &ctx.props().app;
        let found = self.search.found();
        let mut sections = Vec::from_iter(found.iter().map(|group| section(app, group)));
        if self.search == GallerySearch::default() {
            // After the path for beginners.
            sections.insert(sections.len().min(1), exercises::section(app));
        }
        let (pointed, left) = (ctx.link().callback(on), ctx.link().callback(|_| GalleryMsg::On(None)));
        html! {
            <div class="gallery-body">
                { self.tools(ctx) }
                { self.topics(ctx) }
                <div class="gallery-found" onpointerover={pointed.reform(Event::from)} onfocusin={pointed.reform(Event::from)} onpointerleave={left.reform(Event::from)} onfocusout={left.reform(Event::from)}>
                    <p class="unseen" role="status">{ number(&found) }</p>
                    if self.search == GallerySearch::default() {
                        <OwnSection app={app.clone()} />
                        <CourseSection app={app.clone()} />
                    }
                    if found.is_empty() {
                        <p class="nothing">{ say!("Nothing found. Try another word, such as wall, vote or \
                                                   read.") }</p>
                    }
                    { for sections }
                </div>
            </div>
        }
    }
}

impl Gallery {
    fn tools(&self, ctx: &Context<Self>) -> Html {
        let oninput = ctx.link().callback(|event: InputEvent| {
            let typed = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value());
            GalleryMsg::Words(typed.unwrap_or_default())
        });
        let app = &ctx.props().app;
        html! {
            <div class="gallery-tools">
                <input
                    class="field"
                    type="search"
                    placeholder={say!("Search, e.g. stale or split brain")}
                    aria-label={say!("Search the lessons and scenarios")}
                    value={self.search.words.clone()}
                    autofocus={has_keys()}
                    {oninput}
                />
                <div class="gallery-levels" role="group" aria-label={say!("Difficulty")}>
                    { for LEVELS.into_iter().map(|level| self.level(ctx, level)) }
                </div>
                { button(ButtonStyle::Framed, say!("Draw an architecture"), app.sends(Msg::NewMap)) }
                { write_protocol(app, ButtonStyle::Framed) }
                { button(ButtonStyle::Framed, say!("Open a link or a file"), app.sends(Msg::OpenDialog(Dialog::Paste))) }
            </div>
        }
    }

    /// A toggle button for a level; a second click deselects it.
    fn level(&self, ctx: &Context<Self>, of: u8) -> Html {
        let chosen = self.search.level == Some(of);
        let then = (!chosen).then_some(of);
        html! {
            <button
                type="button"
                class="button level"
                aria-pressed={chosen.to_string()}
                aria-label={level(of)}
                title={level(of)}
                onclick={ctx.link().callback(move |_| GalleryMsg::Level(then))}
            >
                <span class="card-level" data-level={of.to_string()}></span>
            </button>
        }
    }

    fn topics(&self, ctx: &Context<Self>) -> Html {
        let topics = self.search.topics().into_iter();
        html! {
            <ul class="gallery-topics" aria-label={say!("Topics")}>
                { self.topic(ctx, None, self.search.of_all_topics()) }
                { for topics.map(|(topic, number)| self.topic(ctx, Some(topic), number)) }
            </ul>
        }
    }

    fn topic(&self, ctx: &Context<Self>, of: Option<&'static str>, number: usize) -> Html {
        let chosen = self.search.topic == of;
        let name = of.map_or_else(|| say!("Everything"), told);
        html! {
            <li key={name}>
                <button
                    type="button"
                    class="button topic-choice"
                    aria-pressed={chosen.to_string()}
                    onclick={ctx.link().callback(move |_| GalleryMsg::Topic(of))}
                >
                    <span>{ name }</span>
                    <span class="topic-number">{ number }</span>
                </button>
            </li>
        }
    }
}

/// Returns whether a physical keyboard is likely. On a touch screen, autofocus would open a keyboard over the cards.
fn has_keys() -> bool {
    !browser::matches("(pointer: coarse)")
}

/// Finds the card that is hovered or focused.
fn on(event: Event) -> GalleryMsg {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let card = target.and_then(|target| target.closest(".card").ok().flatten());
    let picture = card.and_then(|card| card.first_element_child());
    GalleryMsg::On(picture.and_then(|picture| picture.get_attribute(PICTURE)))
}

fn number(found: &[Group]) -> String {
    let number: usize = found.iter().map(|group| group.entries.len()).sum();
    say!("{number, plural, one {# result} other {# results}}", number)
}

fn section(app: &AppHandle, group: &Group) -> Html {
    let title = group.topic.map_or_else(|| say!("New to this? Take these lessons in order"), told);
    html! {
        <section class={classes!("topic", group.topic.is_none().then_some("is-path"))} key={title}>
            <h3>{ title }</h3>
            <ul class="cards">{ for group.entries.iter().map(|entry| card(app, *entry)) }</ul>
        </section>
    }
}
