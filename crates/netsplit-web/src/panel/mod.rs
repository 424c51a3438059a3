//! The panels beside and below the stage (two areas in a large window, otherwise one sheet), and the textual
//! description of the state.

mod about;
mod actions;
pub(crate) mod answers;
mod branch_list;
pub(crate) mod code;
mod drawer;
pub(crate) mod events;
pub(crate) mod explanation;
pub mod faults;
pub mod find;
pub mod history;
pub(crate) mod inspector;
pub mod lesson;
pub(crate) mod line_list;
pub(crate) mod log;
mod log_legend;
pub mod metrics;
mod param_fields;
pub(crate) mod sequence;
mod settings;
pub(crate) mod small_figure;
pub mod spacetime;
mod store;
mod system_model;
mod tabs;
pub(crate) mod trace;
pub(crate) mod why;

use netsplit_scenarios::lesson::allowed_changes::AllowedChanges;
use netsplit_words::say;
use yew::prelude::{Html, Properties, classes, component, html};

use self::history::HistoryPanel;
use self::lesson::panel::LessonPanel;
use self::metrics::{ChartsPanel, MetricsPanel};
use self::spacetime::SpaceTimePanel;
use crate::browser::frame_schedule::PartRevisions;
use crate::browser::loading::need;
use crate::parts::{ANALYSIS, CONTROLS, EXPLANATION, LESSONS};
use crate::state::model::Model;
use crate::state::model::ui::diagram::Diagram;
use crate::state::model::ui::history_view::HistoryViewState;
use crate::state::msg::{Choices, Frame, Msg, Panel, Selection};
use crate::state::options::Panels;
use crate::state::panel::Dock;
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::icon_button;
use crate::widgets::icon::Icon;

use settings::SettingsPanel;
pub(crate) use tabs::buttons;
use tabs::tabs;

/// The properties that every panel receives.
#[derive(Clone, PartialEq, Properties)]
pub struct DetailsProps {
    /// The model and its messages.
    pub app: AppHandle,
    /// Increases when the view of the run changes, at intervals during playback. Each area has its own.
    pub revision: u64,
    /// The current selection.
    pub selection: Option<Selection>,
    /// View state of the space-time diagram.
    pub diagram: Diagram,
    /// View state of the history.
    pub looking: HistoryViewState,
    /// View options for the contents of the drawer and the sheet.
    pub choices: Choices,
    /// The available panels.
    pub panels: Panels,
    /// Those of them that have a tab.
    pub tabs: Panels,
    /// Where the panels stand.
    pub frame: Frame,
    /// Whether a closed drawer or sheet shows its tabs.
    pub has_tabs: bool,
    /// The panel that the sheet shows without tabs, because it is the reader's task and room is short.
    pub task: Option<Panel>,
    /// Whether an explanation is open, in the side panel or the sheet.
    pub is_explaining: bool,
    /// The panel in the drawer; `None` if closed.
    pub drawer: Option<Panel>,
    /// The content of the side panel; `None` if closed.
    pub side: Option<Panel>,
    /// The panel in the sheet; `None` if closed.
    pub sheet: Option<Panel>,
}

impl DetailsProps {
    fn has_sheet(&self) -> bool {
        self.frame != Frame::Roomy
    }

    /// The requested panel, if it is available.
    fn there(&self, shown: Option<Panel>) -> Option<Panel> {
        shown.filter(|panel| self.panels.has(*panel))
    }
}

/// The properties for rendering all panels.
#[derive(Clone, PartialEq, Properties)]
pub struct AllProps {
    /// The revision of the run that each area shows.
    pub turns: PartRevisions,
    /// The properties that every panel receives, except for its revision.
    pub of: DetailsProps,
}

/// All panels. They are components so that their large amount of text is not re-rendered on every frame, nor
/// all in the same frame.
#[component]
pub fn Details(props: &AllProps) -> Html {
    let AllProps { turns, of } = props;
    let part = |revision| DetailsProps { revision, ..of.clone() };
    let any = |area| of.panels.tabs().any(|panel| panel.area() == area);
    let panels = if of.has_sheet() {
        html! { if of.panels.tabs().next().is_some() && (of.has_tabs || of.there(of.sheet).is_some()) { <Sheet ..part(turns.drawer) /> } }
    } else {
        html! {
            <>
                if any(Dock::Drawer) && (of.has_tabs || of.there(of.drawer).is_some()) { <Drawer ..part(turns.drawer) /> }
                if any(Dock::Side) { <Side ..part(turns.side) /> }
            </>
        }
    };
    html! {
        <>
            { panels }
            <Words app={of.app.clone()} revision={turns.words} />
        </>
    }
}

#[component]
fn Drawer(props: &DetailsProps) -> Html {
    drawer::drawer(props)
}

#[component]
fn Side(props: &DetailsProps) -> Html {
    side(props)
}

#[component]
fn Sheet(props: &DetailsProps) -> Html {
    sheet(props)
}

/// The properties of the textual state description.
#[derive(Clone, PartialEq, Properties)]
struct WordsProps {
    app: AppHandle,
    revision: u64,
}

/// The textual state description. It is a component because navigating within a panel does not change it.
#[component]
fn Words(props: &WordsProps) -> Html {
    need(&CONTROLS).map(|controls| props.app.read(controls.text_view)).unwrap_or_default()
}

fn side(props: &DetailsProps) -> Html {
    let Some(shown) = props.there(props.side) else { return Html::default() };
    if props.is_explaining {
        return html! { <aside class="area-side panel" aria-label={Panel::Why.title()}>{ explained(props) }</aside> };
    }
    html! {
        <aside class="area-side panel" aria-label={say!("Side panel")}>
            <div class="panel-head">
                { tabs(&props.app, say!("Side panel"), &props.tabs.tabs_in(Dock::Side), props.side) }
                { icon_button(Icon::Close, say!("Close the side panel"), props.app.sends(Msg::Panel(shown))) }
            </div>
            { side_lesson(props, shown) }
            if shown != Panel::Lesson { { content(props, shown) } }
        </aside>
    }
}

/// An open lesson stays visible above the other side panels, because its text refers to them. It is the same
/// element whichever tab is selected, so that it keeps its scroll position.
fn side_lesson(props: &DetailsProps, shown: Panel) -> Html {
    let lesson = Panel::Lesson;
    if !props.panels.has(lesson) {
        return Html::default();
    }
    let role = if shown == lesson { "tabpanel" } else { "region" };
    html! {
        <div class="panel-content side-lesson" id={lesson.id()} {role} aria-labelledby={lesson.tab_id()} tabindex="0">
            { view_of(lesson).map(|view| view(props)).unwrap_or_default() }
        </div>
    }
}

fn sheet(props: &DetailsProps) -> Html {
    let shown = props.there(props.sheet);
    if props.is_explaining {
        return html! { <section class="area-sheet panel open" aria-label={Panel::Why.title()}>{ explained(props) }</section> };
    }
    if let Some(task) = shown.filter(|_| shown == props.task) {
        return task_sheet(props, task);
    }
    let offered = props.app.read(|model| {
        let has_load = !model.session().run().extension().load.is_empty();
        let offers_all = shown.is_some() || model.options().panels.is_some();
        Vec::from_iter(props.tabs.tabs().filter(|panel| offers_all || panel.is_main(has_load)))
    });
    let keeps_lesson = props.frame == Frame::Beside && !props.choices.fills;
    html! {
        <section
            class={classes!("area-sheet", "panel", shown.map(|_| "open"))}
            role={actions::role(props)}
            aria-label={say!("Details")}
        >
            <div class="panel-head">
                { tabs(&props.app, say!("Details"), &offered, shown) }
                if let Some(shown) = shown {
                    { icon_button(Icon::Close, say!("Close the panel"), props.app.sends(Msg::Panel(shown))) }
                }
            </div>
            if let Some(shown) = shown {
                { actions::of_sheet(props, shown) }
                if keeps_lesson { { side_lesson(props, shown) } }
                if !keeps_lesson || shown != Panel::Lesson { { content(props, shown) } }
            }
        </section>
    }
}

/// An explanation takes the place of the tabs too, because closing it leads back to them.
fn explained(props: &DetailsProps) -> Html {
    need(&EXPLANATION).map(|part| (part.panel)(props)).unwrap_or_default()
}

fn task_sheet(props: &DetailsProps, task: Panel) -> Html {
    html! {
        <section class="area-sheet panel open" aria-label={task.title()}>
            <div class="panel-content" id={task.id()} role="group" aria-label={task.title()} tabindex="0">
                { view_of(task).map(|view| view(props)).unwrap_or_default() }
            </div>
        </section>
    }
}

/// The content of the visible panel; empty until its part has loaded.
fn content(props: &DetailsProps, shown: Panel) -> Html {
    let inner = view_of(shown).map(|view| view(props)).unwrap_or_default();
    html! {
        <div class="panel-content" id={shown.id()} role="tabpanel" aria-labelledby={shown.tab_id()} tabindex="0" key={shown.id()}>
            { inner }
        </div>
    }
}

fn view_of(panel: Panel) -> Option<fn(&DetailsProps) -> Html> {
    Some(match panel {
        Panel::Spacetime => need(&ANALYSIS)?.space_time,
        Panel::Log => need(&CONTROLS)?.log,
        Panel::Traces => need(&ANALYSIS)?.traces,
        Panel::History => need(&ANALYSIS)?.history,
        Panel::Metrics => need(&ANALYSIS)?.metrics,
        Panel::Answers => need(&ANALYSIS)?.answers,
        Panel::Events => need(&CONTROLS)?.events,
        Panel::Lesson => need(&LESSONS)?.panel,
        Panel::Code => need(&ANALYSIS)?.code,
        Panel::Find => need(&ANALYSIS)?.find,
        Panel::Inspector => need(&CONTROLS)?.inspector,
        Panel::Settings => need(&CONTROLS)?.settings,
        Panel::Why => need(&CONTROLS)?.why,
        Panel::Script => need(&CONTROLS)?.faults,
    })
}

pub(crate) fn metrics(props: &DetailsProps) -> Html {
    html! {
        <>
            <ChartsPanel app={props.app.clone()} revision={props.revision} />
            <MetricsPanel app={props.app.clone()} revision={props.revision} />
        </>
    }
}

pub(crate) fn lesson(props: &DetailsProps) -> Html {
    lesson_at(&props.app, props.revision)
}

pub(crate) fn lesson_at(app: &AppHandle, revision: u64) -> Html {
    html! { <LessonPanel app={app.clone()} {revision} /> }
}

pub(crate) fn settings(props: &DetailsProps) -> Html {
    html! { <SettingsPanel app={props.app.clone()} runs={props.app.read(Model::runs)} /> }
}

pub(crate) fn settings_of_goal(app: &AppHandle, may: &AllowedChanges) -> Html {
    html! { <SettingsPanel app={app.clone()} runs={app.read(Model::runs)} only={may.clone()} /> }
}

pub(crate) fn faults(props: &DetailsProps) -> Html {
    faults::script::script(&props.app)
}

/// The diagram. Its tools are above it in the sheet, and beside the tabs in the drawer.
pub(crate) fn space_time(props: &DetailsProps) -> Html {
    let DetailsProps { app, revision, selection, diagram, .. } = props.clone();
    html! {
        <>
            if props.has_sheet() { { spacetime::tools(&app) } }
            <SpaceTimePanel {app} {revision} {selection} {diagram} />
        </>
    }
}

/// The client history.
pub(crate) fn history(props: &DetailsProps) -> Html {
    let DetailsProps { app, revision, selection, looking, diagram, .. } = props.clone();
    html! { <HistoryPanel {app} {revision} {selection} {looking} {diagram} /> }
}
