//! Whether a cluster survives the loss of a site: a layout to edit, one sentence, and a table whose cells open runs.

mod form;
mod servers;
mod table;

use std::cell::RefCell;
use std::rc::Rc;

use netsplit_explore::batch::BadRun;
use netsplit_explore::sites::{Layout, Report, Witness};
use netsplit_explore::sweep::Seeds;
use netsplit_words::say;
use yew::prelude::{Component, Context, Html, Properties, html};

use super::runs::{progress, refusal};
use crate::browser;
use crate::state::msg::{Dialog, Msg, Origin};
use crate::state::stage_contract::AppHandle;
use crate::widgets::button::{ButtonStyle, button};
use crate::workers::rounds::Rounds;
use form::{Field, Typed};

#[derive(Clone, PartialEq, Properties)]
struct Props {
    app: AppHandle,
    /// The layout as a link has it.
    item: Rc<str>,
}

pub(crate) fn draw(app: &AppHandle, item: &Rc<str>) -> Html {
    html! { <SitesDialog app={app.clone()} item={Rc::clone(item)} /> }
}

/// A layout and its runs. It outlives the dialog, so that a look at one cell's run does not cost the table.
struct Study {
    layout: Layout,
    rounds: Result<Rounds<Result<Report, BadRun>>, BadRun>,
    /// The id of the cell whose run was opened last.
    opened: Option<String>,
}

type LastStudy = RefCell<Option<Study>>;

impl Study {
    fn new(layout: Layout) -> Self {
        let subject = layout.clone();
        let rounds = layout.healthy_run().map(|healthy| {
            Rounds::new(healthy, async move |page| {
                let runner = async |purpose, batch| page.run(purpose, batch).await;
                let seeds = Seeds::default();
                page.show(Ok(subject.report(&seeds.first_only(), &runner).await?));
                subject.report(&seeds, &runner).await
            })
        });
        Self { layout, rounds, opened: None }
    }

    /// `None` until the runs of the first seed have ended.
    fn report(&self) -> Option<Result<&Report, &BadRun>> {
        self.rounds
            .as_ref()
            .map_or_else(|error| Some(Err(error)), |rounds| rounds.result().map(Result::as_ref))
    }

    fn pause(&self) {
        if let Ok(rounds) = &self.rounds {
            rounds.with_round(|_, job| job.pause());
        }
    }
}

struct SitesDialog {
    study: Study,
    /// The field that is being edited, whose text may be no layout yet.
    typed: Option<Typed>,
    /// Why the link or the last change was refused. No answer is shown meanwhile, since it would be about something else.
    problem: Option<String>,
    is_stopped: bool,
}

enum Action {
    /// More runs have ended.
    Progress,
    Stop,
    Resume,
    Change(Layout),
    Type(Field, String),
    /// The user has left the field, or pressed Enter.
    Commit,
    Open(String, Witness),
}

impl Component for SitesDialog {
    type Message = Action;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let linked = Layout::from_item(&ctx.props().item);
        let layout = linked.clone().unwrap_or_default();
        let kept = ctx.props().app.kept::<LastStudy>().take().filter(|kept| kept.layout == layout);
        let study = kept.unwrap_or_else(|| Study::new(layout));
        let mut dialog = Self { study, typed: None, problem: linked.err().map(|it| it.0), is_stopped: false };
        dialog.resume(ctx);
        dialog
    }

    /// The address has changed, as by the browser's Back.
    fn changed(&mut self, ctx: &Context<Self>, _old: &Props) -> bool {
        if *ctx.props().item != self.study.layout.item() {
            *self = Self::create(ctx);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            // The runs need the cores.
            ctx.props().app.send(Msg::Pause);
            // The frame opens after this, and cannot scroll until then.
            browser::show_dialog();
            self.study.opened.take().iter().for_each(|id| browser::bring_into_view(id));
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.study.pause();
        let study = std::mem::replace(&mut self.study, Study::new(Layout::default()));
        ctx.props().app.kept::<LastStudy>().replace(Some(study));
    }

    fn update(&mut self, ctx: &Context<Self>, action: Action) -> bool {
        match action {
            Action::Progress => {
                if self.study.rounds.as_mut().is_ok_and(Rounds::advance) && !self.is_stopped {
                    self.resume(ctx);
                }
            }
            Action::Stop => {
                self.is_stopped = true;
                self.study.pause();
            }
            Action::Resume => self.resume(ctx),
            Action::Change(layout) => {
                self.typed = None;
                self.change(ctx, layout);
            }
            Action::Type(field, text) => {
                let typed = Typed::after(self.typed.take(), field, text, &self.study.layout);
                // Half of a layout is no error yet.
                if let Ok(layout) = typed.layout() {
                    self.change(ctx, layout);
                }
                self.typed = Some(typed);
            }
            Action::Commit => match self.typed.as_ref().map(Typed::layout) {
                Some(Err(problem)) => self.problem = Some(problem.0),
                Some(Ok(_)) | None => self.typed = None,
            },
            Action::Open(id, witness) => match self.study.layout.link_to(witness) {
                Ok(link) => {
                    self.study.opened = Some(id);
                    ctx.props().app.send(Msg::Open(link.to_string(), Origin::Inside));
                }
                Err(problem) => self.problem = Some(problem.0),
            },
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (act, layout) = (ctx.link().callback(|action| action), &self.study.layout);
        let report = self.study.report().filter(|_| self.problem.is_none());
        let answer = match (&self.problem, report) {
            (Some(problem), _) | (_, Some(Err(BadRun(problem)))) => refusal(problem),
            (_, Some(Ok(report))) => table::answer(report, &act),
            (_, None) => Html::default(),
        };
        html! {
            <>
                { form::fields(layout, self.typed.as_ref(), &act) }
                <servers::Servers layout={layout.clone()} typed={self.typed.clone()} act={act.clone()} />
                <div class="sites-answer" role="status">{ answer }</div>
                if self.problem.is_none() { { self.waiting(ctx) } }
                if let Some(Ok(report)) = report { { table::details(report, &act) } }
            </>
        }
    }
}

impl SitesDialog {
    fn change(&mut self, ctx: &Context<Self>, layout: Layout) {
        self.problem = None;
        if layout != self.study.layout {
            self.study = Study::new(layout);
            self.resume(ctx);
        }
        ctx.props().app.send(Msg::OpenDialog(Dialog::Sites(self.study.layout.item().into())));
    }

    fn resume(&mut self, ctx: &Context<Self>) {
        self.is_stopped = false;
        if let Ok(rounds) = &mut self.study.rounds {
            rounds.advance();
            rounds.with_round(|_, job| job.resume(ctx.link().callback(|()| Action::Progress)));
        }
    }

    fn waiting(&self, ctx: &Context<Self>) -> Html {
        let control = if self.is_stopped {
            button(ButtonStyle::Framed, say!("Continue"), ctx.link().callback(|_| Action::Resume))
        } else {
            button(ButtonStyle::Framed, say!("Stop"), ctx.link().callback(|_| Action::Stop))
        };
        let row = |purpose, job: &mut _| {
            let words = match (self.is_stopped, self.study.report()) {
                (true, None) => say!("Stopped"),
                (true, Some(_)) => say!("Stopped after the first seed"),
                (false, None) => purpose,
                (false, Some(_)) => say!("Trying more seeds…"),
            };
            html! { <div class="sites-progress"><span>{ words }</span>{ progress(job) }{ control }</div> }
        };
        self.study.rounds.as_ref().ok().and_then(|rounds| rounds.with_round(row)).unwrap_or_default()
    }
}
