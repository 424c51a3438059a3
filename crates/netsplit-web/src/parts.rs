//! Code splitting for release builds: each table entry is a boundary that code in the main module does not
//! cross directly. Code that is reachable only through a part's entries goes into its split's files. Each
//! protocol is also a part, through its entry in the registry.
//!
//! To load something lazily, add an entry and call it through the table. A single direct call from the main
//! module pulls it back in; `cargo xtask size` detects this. Put a new part into an existing split: code
//! shared by several splits gets a file for each combination of them.

use crate::state::model::teaching::learning::Learning;
use netsplit_checkers::search::{Budget, Search};
use netsplit_checkers::verdict::Consistency;
use netsplit_parts::{AnyPart, LazyPart, Missing, lazy};
use netsplit_scenarios::assessment::ClientHistory;
use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_scenarios::exercise::Exercise;
use netsplit_scenarios::input::needs;
use netsplit_scenarios::lesson::allowed_changes::AllowedChanges;
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::link::Position;
use netsplit_scenarios::link::fragment::Fragment;
use netsplit_scenarios::sequence::Completions;
use netsplit_sim::intervention::Scheduled;
use netsplit_sim::run::Run;
use netsplit_view::drawing::layers::StageContent;
use netsplit_view::panels::menu::Menu;
use netsplit_view::picture::{Options, Subject, Theme, What};
use netsplit_view::stage::board::Board;
use netsplit_view::stage::display::DISPLAYS;
use netsplit_view::stage::graph::GRAPHS;
use netsplit_view::stage::scene::Scene;
use netsplit_view::summary::{self, Summary};
use netsplit_view::text::ending::{Ending, Heal};
use yew::Html;
use yew::html::Scope;

use crate::browser::Storage;
use crate::panel::{self, DetailsProps, spacetime};
use crate::shell::app::App;
use crate::shell::text_view;
use crate::stage::input::controller::StageController;
use crate::stage::input::grip_name::GripName;
use crate::stage::input::keys::KeyAction;
use crate::stage::sentence::Sentence;
use crate::state::drafts;
use crate::state::judging::{LiveResults, Searched};
use crate::state::layout::{Guidance, Layout, Task};
use crate::state::model::import::Import;
use crate::state::model::sequence::{self, OpenSequence};
use crate::state::model::teaching::change::{LessonChange, LessonEdit};
use crate::state::model::teaching::goal_progress::Goals;
use crate::state::model::teaching::own_lesson;
use crate::state::model::ui::history_view::HistoryViewChange;
use crate::state::model::{CompareWith, Effects, MenuAction, Model};
use crate::state::msg::{Dialog, Msg, Origin, ReadFile, Selection};
use crate::state::stage_contract::{AppHandle, Side, StageProps};
use crate::transport::{self, Drag, TransportProps};
use crate::{dialog, files, stage};

/// Draws the content of a panel.
type Panel = fn(&DetailsProps) -> Html;
/// Begins the check of a history, if its checker has loaded.
type BeginCheck = fn(&ClientHistory, Consistency, Budget) -> Option<Box<dyn Search>>;
/// Returns whether time-sliced work may continue.
type GoesOn<'a> = &'a dyn Fn() -> bool;

macro_rules! parts {
    ($($(#[$doc:meta])* $part:ident: $table:ident = $name:ident in $split:ident { $($border:ident: $type:ty = $code:expr,)* })*) => {
        $(
            pub(crate) struct $table { $(pub(crate) $border: $type,)* }

            $(#[$doc])*
            pub(crate) static $part: LazyPart<$table> = lazy!($name in $split: $table = $table { $($border: $code,)* });
        )*

        /// All parts, in the order in which they are preloaded when none is needed immediately.
        pub(crate) fn all() -> impl Iterator<Item = &'static dyn AnyPart> {
            [$(&$part as &dyn AnyPart),*].into_iter().chain(needs::parts()).chain([&GRAPHS as &dyn AnyPart, &DISPLAYS, needs::translations()]).chain(needs::markdown())
        }
    };
}

parts! {
    /// The controls around the stage of every run, and their actions.
    CONTROLS: Controls = controls in controls {
        apply: fn(&mut Model, Msg) -> Result<Effects, Missing> = Model::apply_any,
        fragment: fn(&Model, &Position) -> String = Model::fragment,
        code_in_editor: fn(&Model) -> Option<String> = Model::code_in_editor,
        name_of_edit: fn(&str, &str) -> Option<String> = crate::state::session::name_of_edit,
        keep_protocol: fn(&App, &str) = App::keep_protocol,
        keep_sequence: fn(&mut Model, &dyn Storage, &str) = drafts::keep_sequence,
        read_file: fn(&AppHandle, web_sys::File) = files::opening::read_file,
        serve_host: fn(&mut App, &Scope<App>) = App::serve_host,
        dim: fn(&Model, Side) -> std::rc::Rc<stage::draw::dim::Dim> = stage::draw::dim::Dim::of,
        key: fn(&StageController, KeyAction, Option<GripName>, bool) = StageController::key,
        menu: fn(&StageController) -> Html = stage::overlay::opened,
        timeline: fn(&TransportProps, Drag) -> Html = transport::timeline::timeline,
        pace_menu: fn(&TransportProps) -> Html = transport::pace::menu,
        header_menu: fn(&AppHandle, &Model) -> Html = crate::shell::menu::menu,
        tray: fn(&AppHandle, &Model, &Layout) -> Html = crate::shell::tray::tray,
        text_view: fn(&Model) -> Html = text_view::text_view,
        ending: fn(&Model, Side, &mut Heal) -> Option<Ending> = stage::lab_note::lab_ending,
        log: Panel = panel::log::log,
        events: Panel = panel::events::events,
        inspector: Panel = panel::inspector::inspector,
        settings: Panel = panel::settings,
        settings_of_goal: fn(&AppHandle, &AllowedChanges) -> Html = panel::settings_of_goal,
        faults: Panel = panel::faults,
        why: Panel = panel::why::why,
    }

    /// The control of a lab, and what it says about a wall. A new setting waits for the controls, which write documents.
    LAB: LabPart = lab in verdicts {
        control: fn(&AppHandle) -> Html = stage::lab_control::lab_control,
        sentence: fn(&Model, Side) -> Option<Sentence> = stage::lab_note::lab_sentence,
        design: fn(&Scenario) -> Option<String> = stage::lab_control::design_of,
        place_wall: fn(&AppHandle) = stage::lab_note::place_wall,
    }

    /// The summary of a run.
    CHECKERS: Checkers = checkers in verdicts {
        search: fn(&mut Model, bool, GoesOn<'_>) -> bool = Model::search,
        summary: fn(&LiveResults, &dyn Run, &RunRecord) -> Summary = LiveResults::summary,
        begin: BeginCheck = crate::state::judging::begin_check,
        verdicts: fn(&Summary, &AppHandle, Side) -> Html = stage::verdicts::verdicts,
    }

    /// The explanation of a verdict or a request. It is the next thing that a visitor asks for after a first wall.
    EXPLANATION: ExplanationPart = explanation in why {
        panel: Panel = panel::explanation::panel,
    }

    /// Playing and editing a sequence. It has a split of its own, so that no lab waits for it, and it for no lab.
    SEQUENCES: Sequences = sequences in sequences {
        needs: fn(&str) -> Result<(), Missing> = sequence::opening::needs,
        open: fn(&mut Model, &str, Option<u64>, Origin) -> Effects = Model::open_sequence,
        open_file: fn(&mut Model, &str, &str) -> Result<Option<Effects>, Missing> = Model::open_sequence_file,
        last: fn(&mut Model) -> Result<Effects, Missing> = Model::open_last_sequence,
        back: fn(&mut Model) -> Result<Effects, Missing> = Model::back_to_sequence,
        apply: fn(&mut Model, &Msg) -> Option<Effects> = Model::apply_to_sequence,
        follow_lesson: fn(&mut Model) = Model::follow_lesson,
        tick: fn(&mut Model, f64) -> Option<Effects> = Model::tick_sequence,
        head: fn(&Model, &OpenSequence) -> Html = stage::sequence_line::line,
        picture: fn(&StageProps, &StageController) -> Html = stage::sequence_picture::picture,
        transport: fn(&AppHandle, &Model, &OpenSequence) -> Html = transport::lines::transport,
        text: fn(&AppHandle, &Model, &OpenSequence) -> Html = panel::sequence::text,
    }

    /// The diagram of a sequence.
    DIAGRAM: DiagramPart = diagram in diagram {
        view: fn(&StageProps, &StageController) -> Html = stage::diagram::view,
    }

    /// The picture of plain messages or of a typed history. The code that reads them is in the same split.
    TRANSCRIPT: TranscriptPart = transcript in transcripts {
        view: fn(&StageProps) -> Html = stage::transcript::view,
    }

    /// What helps to write a sequence, and is not needed to show one. Corrections are in the same split.
    WRITING: Writing = writing in dialogs {
        completions: fn(&str, usize) -> Completions = netsplit_scenarios::sequence::completions,
        write: fn(&mut OpenSequence, &mut Model, &Msg) -> Effects = OpenSequence::write,
        check_length: fn(&OpenSequence, &mut Model) = OpenSequence::check_length,
        menu: fn(&OpenSequence, &Model, Selection) -> Option<Menu<MenuAction>> = OpenSequence::menu,
        lines: fn(&AppHandle, &Model, &OpenSequence) -> Html = panel::line_list::list,
        help: fn(&str) -> Option<serde_json::Value> = crate::widgets::manual::for_mistake,
    }

    /// The consistency models that no lab shows, and what may need any of them: a file, and the outcome of a branch.
    ALL_CHECKERS: AllCheckers = all_checkers in dialogs {
        begin: fn(&ClientHistory, Consistency, Budget) -> Box<dyn Search> = ClientHistory::begin,
        search_import: fn(&mut Import, GoesOn<'_>) -> Searched = Import::search,
        outcome: fn(&dyn Run, &RunRecord) -> summary::Finding = summary::outcome,
    }

    /// The verdicts on the goals and predictions of a lesson.
    GOALS: GoalChecks = goals in dialogs {
        learn: fn(&mut Model, GoesOn<'_>) -> bool = Model::learn,
        missing: fn(&Goals, usize) -> Vec<String> = Goals::missing,
    }

    /// Keeping the user's work. A lesson or a run is shown before this arrives, and stored work is merged in then.
    WORK: Work = work in dialogs {
        keep: fn(&mut App, bool) = App::keep_work,
        own_tab: fn(&AppHandle, &Model) -> Option<Html> = crate::embed::own_tab::offer,
        file_note: fn(&AppHandle) -> Option<Html> = crate::widgets::work_file::offer,
        offer_file: fn(&mut Model) = Model::offer_work_file,
        save: fn(&AppHandle) = files::save::work,
        open_file: fn(&mut Model, &str) -> Result<Effects, Missing> = Model::open_work_file,
        restore: fn(&mut Model, &str, bool) -> Effects = Model::restore_work,
        merge: fn(&mut Model, &str, &str) -> Effects = Model::merge_work,
        pack: fn(&mut Model) -> Option<String> = Model::pack_work,
        details: fn(&Model) -> serde_json::Value = Model::details_for_package,
    }

    /// All dialogs except the gallery, and the actions that they start.
    DIALOGS: Dialogs = dialogs in dialogs {
        content: fn(&AppHandle, &Dialog) -> Option<Html> = dialog::content,
        open_linked_file: fn(&AppHandle) = crate::embed::linked_file::open,
        compare: fn(&mut Model, CompareWith) -> Result<Effects, Missing> = Model::compare,
        find_parting: fn(&mut Model) = Model::find_parting,
    }

    /// The lessons, and the gallery that lists them.
    LESSONS: Lessons = lessons in lessons {
        needs: fn(&LessonPlace, &Fragment) -> Result<(), Missing> = own_lesson::needs_of,
        open_text: fn(&mut Model, &str, &str) -> Result<Effects, Missing> = Model::open_lesson_text,
        open: fn(&mut Model, &LessonPlace, Fragment, Origin) -> Effects = Model::open_lesson,
        change: fn(&mut Model, LessonChange) -> Result<Effects, Missing> = Model::change_lesson,
        task: fn(&Learning) -> Task = Learning::task,
        guidance: fn(&Learning) -> Guidance = Learning::guidance,
        leave_run: fn(&mut Model, crate::state::session::Session) = Model::leave_lesson_run,
        own_faults: fn(&Model) -> Vec<Scheduled> = Model::own_faults_of_step,
        refuses: fn(&Model, &Msg) -> Option<&'static str> = Model::goal_refuses,
        refuses_item: fn(&Model, &MenuAction) -> Option<&'static str> = Model::goal_refuses_item,
        expect_work: fn(&mut Model, &dyn Storage) = Model::expect_work,
        act_for_host: fn(&mut Model, &str) -> Result<Effects, String> = Model::act_for_host,
        show_all_data: fn(&mut StageContent, &dyn Run, &Scene, &Board) = StageContent::show_all_data,
        panel: Panel = panel::lesson,
        beside_sequence: fn(&AppHandle, u64) -> Html = panel::lesson_at,
        gallery: fn(&AppHandle) -> Html = dialog::gallery,
    }

    /// Diagrams, charts, the Code panel and the search; import and export of images and files.
    ANALYSIS: Analysis = analysis in analysis {
        space_time: Panel = panel::space_time,
        space_time_tools: fn(&AppHandle) -> Html = spacetime::tools,
        history: Panel = panel::history,
        change_history: fn(&mut Model, HistoryViewChange) -> Effects = Model::change_history,
        traces: Panel = crate::panel::trace::panel,
        graph_details: Panel = crate::panel::trace::inspector::details,
        metrics: Panel = panel::metrics,
        search_engine: fn() -> wasm_bindgen::JsValue = crate::workers::serve::engine,
        staleness: fn() -> Html = dialog::staleness,
        answers: Panel = panel::answers::answers,
        code: Panel = panel::code::code,
        find: Panel = crate::panel::find::panel::find,
        open_exercise: fn(&mut Model, &str) -> Result<Effects, Missing> = Model::open_exercise,
        shipped_exercise: fn(&str) -> Option<&'static str> = netsplit_scenarios::exercise::shipped::document,
        weaknesses: fn(&Exercise, &str) -> Html = dialog::share::weaknesses::draw,
        svg: fn(&Subject<'_>, What, &Options) -> String = netsplit_view::picture::svg,
        figure: fn(&Model, Theme) -> Option<String> = files::render::for_host,
        strip: fn(&Model) -> Html = dialog::share::strip,
        small_figure: fn(&AppHandle, &str) -> Option<Html> = panel::small_figure::view,
        lesson_figure: fn(&str) -> Result<Html, Missing> = panel::lesson::figure::view,
        picture_tab: fn(&AppHandle, &str) -> Html = dialog::share::picture_tab,
        trace_tab: fn(&AppHandle) -> Html = dialog::share::trace::draw,
        recognise: fn(Option<&str>, &str) -> Result<Msg, Missing> = files::recognise::asked,
    }

    /// What a teacher needs between a lesson and the gradebook.
    GRADING: Grading = grading in analysis {
        dialog: fn(&AppHandle, &std::rc::Rc<[ReadFile]>) -> Html = dialog::grading::draw,
        read_files: fn(&AppHandle, Vec<web_sys::File>) = files::opening::read_class,
        scorm_tab: fn(&AppHandle) -> Html = dialog::share::scorm::draw,
    }

    /// Whether a cluster survives the loss of a site.
    SITES: Sites = sites in analysis {
        dialog: fn(&AppHandle, &std::rc::Rc<str>) -> Html = dialog::sites::draw,
    }

    /// Editing a lesson.
    LESSON_EDITOR: LessonEditor = lesson_editor in analysis {
        edit: fn(&mut Model, LessonEdit) -> Result<Effects, Missing> = Model::edit_lesson,
        draw: fn(&AppHandle, &Model) -> Html = panel::lesson::editor::draw,
    }

    /// Editing, importing and reviewing a service map.
    MAP_EDITOR: MapEditor = map_editor in analysis {
        open_starter: fn(&mut Model) -> Result<Effects, Missing> = Model::open_starter_map,
        overlay: crate::stage::map_editor::Overlay = crate::stage::map_editor::draw_overlay,
        sheet: fn(&AppHandle, &Model) -> Html = crate::stage::map_editor::draw_sheet,
        import: fn(&AppHandle, &std::rc::Rc<str>) -> Html = dialog::import::draw,
        review: fn(&AppHandle) -> Html = dialog::review::draw,
    }
}
