//! Grading a class: its files, what they are graded against, and the marks.

mod answers;
mod class_list;
mod layout;
mod marks;

use std::cell::{Cell, RefCell};
use std::io;
use std::rc::Rc;

use netsplit_grading::class_list::Origin;
use netsplit_grading::gradebook::Gradebook;
use netsplit_grading::handed_in::Corrections;
use netsplit_words::say;
use web_sys::HtmlInputElement;
use yew::prelude::{Callback, Component, Context, Event, Html, Properties, TargetCast, html};

use crate::browser::frame::{Again, clock};
use crate::browser::slices::{SliceLoop, slice};
use crate::files::{opening, save};
use crate::state::drafts::{LESSONS, StoredDrafts};
use crate::state::grading::{Class, TeachersCopy};
use crate::state::msg::{Msg, ReadFile};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::widgets::field::list;

/// Minimum interval between redraws while marks come in.
const CALM_MS: f64 = 500.0;

pub(crate) fn draw(app: &AppHandle, files: &Rc<[ReadFile]>) -> Html {
    html! { <Grading app={app.clone()} files={Rc::clone(files)} /> }
}

#[derive(Clone, Properties)]
struct Props {
    app: AppHandle,
    /// The files that were dropped last.
    files: Rc<[ReadFile]>,
}

/// Dropping the same files again is a change.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.files, &other.files)
    }
}

struct Grading {
    class: Rc<RefCell<Class>>,
    slices: SliceLoop,
    shows_answers: bool,
}

#[derive(Clone)]
enum Command {
    Redraw,
    Clear,
    /// The entry of the list of copies.
    Choose(usize),
    Correct(usize, Corrections),
    /// Work, and the member of the class list whose it is.
    Assign(Origin, Option<usize>),
    ShowAnswers(bool),
    Stop(bool),
    Save(Gradebook),
    SaveAnswers,
}

impl Component for Grading {
    type Message = Command;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { app, files } = ctx.props();
        let class = app.kept::<RefCell<Class>>();
        // Files that are dropped on the page, and not on this dialog, are another class.
        if files.is_empty() && !class.borrow().is_empty() {
            class.borrow_mut().offer(copies(app));
        } else {
            class.replace(Class::new(copies(app)));
            class.borrow_mut().add(files);
        }
        let (graded, link, drawn_at) = (Rc::clone(&class), ctx.link().clone(), Cell::new(clock()));
        let slices = SliceLoop::new(move || {
            let again = slice(|| graded.borrow_mut().advance(), &clock);
            if again == Again::No || clock() - drawn_at.get() > CALM_MS {
                drawn_at.set(clock());
                link.send_message(Command::Redraw);
            }
            again
        });
        slices.start();
        Self { class, slices, shows_answers: false }
    }

    fn changed(&mut self, ctx: &Context<Self>, _before: &Props) -> bool {
        self.class.borrow_mut().add(&ctx.props().files);
        self.slices.start();
        true
    }

    fn update(&mut self, ctx: &Context<Self>, command: Command) -> bool {
        let (app, class) = (&ctx.props().app, &mut *self.class.borrow_mut());
        match command {
            Command::Redraw => return true,
            Command::Clear => *class = Class::new(std::mem::take(&mut class.copies)),
            Command::Choose(entry) => {
                class.choose(entry.checked_sub(1).and_then(|at| class.copies.get(at).cloned()));
            }
            Command::Correct(file, corrections) => class.correct(file, corrections),
            Command::Stop(is_stopped) => class.is_stopped = is_stopped,
            Command::Assign(work, member) => class.assign(work, member),
            Command::ShowAnswers(shows_answers) => self.shows_answers = shows_answers,
            Command::Save(gradebook) => save_csv(app, file_name(gradebook), class.csv(gradebook)),
            Command::SaveAnswers => save_csv(app, "answers.csv", class.answers_csv()),
        }
        self.slices.start();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (class, send) = (self.class.borrow(), ctx.link().callback(|command| command));
        let questions = class.questions();
        html! {
            <>
                <div class="grading-tools">
                    { choice_of_copy(&class, &send) }
                    if !questions.is_empty() { <div class="grading-tools grading-view">{ choice_of_view(self.shows_answers, &send) }</div> }
                    { chooser(&ctx.props().app) }
                    if !class.is_empty() { { button(ButtonStyle::Framed, say!("Remove the files"), send.reform(|_| Command::Clear)) } }
                </div>
                if let Some(problem) = &class.problem { <p class="work-warning" role="alert">{ problem }</p> }
                if class.is_empty() {
                    <p class="grading-drop">
                        { say!("Drop your students’ answer sheets here, or the CSV export of a quiz or a form with \
                                their links. Add your platform’s list of participants, so that the marks import at once. \
                                Nothing leaves this browser.") }
                    </p>
                } else if self.shows_answers && !questions.is_empty() {
                    { answers::draw(&questions, class.roll.students.len(), &send) }
                } else {
                    <div class="grading-files">
                        { class_list::draw(&class, &send) }
                        { for class.files.iter().enumerate().filter_map(|(number, file)| layout::draw(number, file, &send)) }
                    </div>
                    if !class.files.is_empty() { { marks::draw(&class, &send) } }
                }
            </>
        }
    }
}

fn copies(app: &AppHandle) -> Vec<TeachersCopy> {
    let drafts = StoredDrafts::load(LESSONS);
    app.read(|model| TeachersCopy::all(model, &Vec::from_iter(drafts.all().iter().map(|draft| &*draft.code))))
}

fn choice_of_copy(class: &Class, send: &Callback<Command>) -> Html {
    let labels = class.copies.iter().map(|copy| copy.label.clone());
    let labels = Vec::from_iter([say!("what the students’ links name").to_owned()].into_iter().chain(labels));
    let shown = class.assignment.as_ref().and_then(|(label, _)| labels.iter().position(|it| it == label));
    list(say!("Grade against"), &labels, shown.unwrap_or(0), send.reform(Command::Choose))
}

fn choice_of_view(shows_answers: bool, send: &Callback<Command>) -> Html {
    let views = [say!("Marks"), say!("Written answers")].map(str::to_owned);
    list(say!("Show"), &views, shows_answers.into(), send.reform(|entry| Command::ShowAnswers(entry == 1)))
}

fn chooser(app: &AppHandle) -> Html {
    let app = app.clone();
    let onchange = move |event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        input.files().iter().for_each(|files| opening::read_files(&app, files));
        // So that the same files can be chosen again.
        input.set_value("");
    };
    html! { <label class="button framed file">{ say!("Add files") }<input type="file" class="unseen" multiple=true {onchange} /></label> }
}

const fn file_name(gradebook: Gradebook) -> &'static str {
    match gradebook {
        Gradebook::Plain => "marks.csv",
        Gradebook::Canvas => "marks-canvas.csv",
        Gradebook::Moodle(_) => "marks-moodle.csv",
    }
}

fn save_csv(app: &AppHandle, name: &str, csv: io::Result<String>) {
    match csv {
        // Without the byte order mark, Excel garbles names with accents.
        Ok(csv) => save::text(app, name, &["\u{feff}", &csv].concat(), "text/csv"),
        Err(error) => app.send(Msg::Warn(error.to_string())),
    }
}
