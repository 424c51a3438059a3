//! Where a release is split: each line of a table is a border that code in the main module does not cross by itself.
//! Whatever is reached only through a part's lines is in that part's files. Each protocol is a part, too, by its line in
//! the registry.
//!
//! To make something lazy, add its line and call it through the table. One direct call from the main module brings it
//! back there; `cargo xtask size` notices. Prefer a new line to a new part: code that some parts share gets a file for
//! each combination of them.

use netsplit_parts::{AnyPart, Missing, Part, lazy};
use netsplit_scenarios::fragment::Fragment;
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::link::Position;
use netsplit_scenarios::needs;
use netsplit_sim::run::Run;
use netsplit_view::picture::{Options, Subject, What};
use netsplit_view::verdict::Chip;
use yew::Html;
use yew::html::Scope;

use crate::app::App;
use crate::judging::Live;
use crate::model::history_view::HistoryViewChange;
use crate::model::teaching::change::LessonChange;
use crate::model::teaching::goal_progress::Goals;
use crate::model::{Effects, Model, With};
use crate::msg::{Dialog, Msg, Origin};
use crate::panel::DetailsProps;
use crate::stage::controller::StageController;
use crate::stage::grip_name::GripName;
use crate::stage::keys::KeyAction;
use crate::stage_contract::AppHandle;
use crate::transport::{Drag, TransportProps};
use crate::{dialog, panel, picture, seed, spacetime, stage, text_view, transport};

/// Draws the content of a panel.
type Panel = fn(&DetailsProps) -> Html;
/// Says whether work in slices may go on.
type GoesOn<'a> = &'a dyn Fn() -> bool;

macro_rules! parts {
    ($($(#[$doc:meta])* $part:ident: $table:ident in $file:ident { $($border:ident: $type:ty = $code:expr,)* })*) => {
        $(
            pub(crate) struct $table { $(pub(crate) $border: $type,)* }

            $(#[$doc])*
            pub(crate) static $part: Part<$table> = lazy!($file: $table = $table { $($border: $code,)* });
        )*

        /// All parts, in the order in which they are loaded while nobody waits for one.
        pub(crate) fn all() -> impl Iterator<Item = &'static dyn AnyPart> {
            [$(&$part as &dyn AnyPart),*].into_iter().chain(needs::parts())
        }
    };
}

parts! {
    /// What stands round the stage of any run, and what it does.
    CONTROLS: Controls in controls {
        apply: fn(&mut Model, Msg) -> Result<Effects, Missing> = Model::apply_any,
        fragment: fn(&Model, &Position) -> String = Model::fragment,
        serve_host: fn(&mut App, &Scope<App>) = App::serve_host,
        key: fn(&StageController, KeyAction, Option<GripName>, bool) = StageController::key,
        menu: fn(&StageController) -> Html = stage::overlay::opened,
        timeline: fn(&TransportProps, Drag) -> Html = transport::timeline::timeline,
        seeds: fn(&AppHandle, &Model) -> Html = seed::choices,
        text_view: fn(&Model) -> Html = text_view::text_view,
        log: Panel = panel::log::log,
        events: Panel = panel::events::events,
        inspector: Panel = panel::inspector::inspector,
        settings: Panel = panel::settings,
        faults: Panel = panel::faults,
        why: Panel = panel::why::why,
    }

    /// Verdicts over what clients saw, and over the goals and predictions of a lesson.
    CHECKERS: Checkers in checkers {
        search: fn(&mut Model, bool, GoesOn<'_>) -> bool = Model::search,
        claims: fn(&Live, &dyn Run) -> Vec<Chip> = Live::claims,
        learn: fn(&mut Model, GoesOn<'_>) -> bool = Model::learn,
        missing: fn(&Goals, usize) -> Vec<String> = Goals::missing,
    }

    /// The dialogs but the gallery, and what they begin.
    DIALOGS: Dialogs in dialogs {
        content: fn(&AppHandle, &Dialog) -> Option<Html> = dialog::content,
        compare: fn(&mut Model, With) -> Result<Effects, Missing> = Model::compare,
        find_parting: fn(&mut Model) = Model::find_parting,
    }

    /// The lessons, and the gallery that lists them.
    LESSONS: Lessons in lessons {
        needs: fn(&str) -> Result<(), Missing> = needs::of_lesson,
        open: fn(&mut Model, &LessonPlace, Fragment, Origin) -> Effects = Model::open_lesson,
        change: fn(&mut Model, LessonChange) -> Result<Effects, Missing> = Model::change_lesson,
        panel: Panel = panel::lesson,
        gallery: fn(&AppHandle) -> Html = dialog::gallery,
    }

    /// Diagrams, charts and the Code panel; pictures and files that leave the page or come in.
    ANALYSIS: Analysis in analysis {
        space_time: Panel = panel::space_time,
        space_time_tools: fn(&AppHandle) -> Html = spacetime::tools,
        history: Panel = panel::history,
        change_history: fn(&mut Model, HistoryViewChange) -> Effects = Model::change_history,
        metrics: Panel = panel::metrics,
        staleness: fn() -> Html = dialog::staleness,
        answers: Panel = panel::answers::answers,
        code: Panel = panel::code::code,
        svg: fn(&Subject<'_>, What, &Options) -> String = netsplit_view::picture::svg,
        picture_tab: fn(&AppHandle, &str) -> Html = dialog::share::picture_tab,
        trace_tab: fn(&AppHandle) -> Html = dialog::share::trace::draw,
        recognise: fn(Option<&str>, &str) -> Result<Msg, Missing> = picture::recognise::asked,
    }
}
