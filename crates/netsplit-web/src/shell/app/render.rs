//! Passes data to each area of the page. Most areas are plain functions; those that are components re-render
//! only when their properties change.

use netsplit_words::say;
use yew::prelude::{Html, classes, html};

use super::{App, pair, style};
use crate::browser::frame_schedule::PartRevisions;
use crate::browser::loading;
use crate::panel::{Details, DetailsProps};
use crate::parts::{LESSON_EDITOR, SEQUENCES, WORK};
use crate::shell::frame_buttons::frame_buttons;
use crate::shell::header::header;
use crate::stage::Palette;
use crate::state::layout::{Header, Part};
use crate::state::model::{Model, Ui};
use crate::state::stage_contract::{Side, StageProps};
use crate::transport::{Transport, TransportProps};
use crate::widgets::notices::{instead_of_run, notices};
use crate::{dialog, embed};

impl App {
    pub(super) fn draw(&self) -> Html {
        self.handle.read(|model| self.draw_model(model))
    }

    fn revisions(&self) -> PartRevisions {
        self.schedule.borrow().revisions()
    }

    fn draw_model(&self, model: &Model) -> Html {
        let (ui, app, layout) = (model.ui(), &self.handle, &self.layout);
        if ui.is_blank {
            return html! { <>{ instead_of_run(app, ui) }{ self.spoken(ui) }{ dialog::open(app, ui) }</> };
        }
        if let Some(offer) = WORK.get().ok().and_then(|part| (part.own_tab)(app, model)) {
            return html! { <>{ offer }{ self.spoken(ui) }{ dialog::open(app, ui) }</> };
        }
        let stage = self.stage_props(model);
        let has_panel =
            ui.map_editing.is_some() || ui.sheet.is_some_and(|panel| model.shown_panels().has(panel));
        let sequence = model.sequence().zip(SEQUENCES.get().ok());
        let editor = model
            .lesson_draft()
            .filter(|_| !ui.fills_page() && model.content().edits_lesson)
            .and_then(|_| loading::need(&LESSON_EDITOR));
        let class = classes!(
            "app",
            style::classes(layout, model.options()),
            (has_panel && !ui.fills_page()).then_some("has-panel"),
            ui.fills_page().then_some("fills"),
            model.is_calm().then_some("calm"),
            (!model.can_undo()).then_some("untouched"),
            ui.is_presenting.then_some("presenting"),
            model.keeps_verdict().then_some("keeps-verdict"),
            editor.map(|_| "edits-lesson")
        );
        html! {
            <>
                <div {class} inert={model.is_table_of_embed()} data-loaded={loading::is_complete().then_some("")}>
                    if layout.header != Header::None { { header(app, model, layout.header) } }
                    { notices(app, ui) }
                    if let Some((sequence, part)) = sequence {
                        { (part.text)(app, model, sequence) }
                    } else if model.offers_tools() && layout.shows(Part::Tools) {
                        <nav class="area-tools" aria-label={say!("Tools")}><Palette ..stage.clone() /></nav>
                    }
                    { pair::main(model, &stage) }
                    { crate::stage::map_editor::sheet(app, model) }
                    { embed::corner(app, model) }
                    if layout.has_transport(model.options()) {
                        if let Some((sequence, part)) = sequence {
                            { (part.transport)(app, model, sequence) }
                        } else {
                            <Transport ..TransportProps::of(app, model, *layout, self.revisions().transport) />
                        }
                    }
                    { frame_buttons(app, model, layout) }
                    <Details turns={self.revisions()} of={self.details_props(model)} />
                    { editor.map(|editor| (editor.draw)(app, model)) }
                </div>
                { self.spoken(ui) }
                { dialog::open(app, ui) }
            </>
        }
    }

    /// The live regions for screen readers: a polite one, and one for urgent messages.
    fn spoken(&self, ui: &Ui) -> Html {
        let (polite, grave) = (&self.said.sentence, &ui.urgent);
        html! {
            <>
                // The key ensures that a repeated sentence is announced again.
                <div class="unseen" role="status" aria-live="polite"><span key={polite.0}>{ &polite.1 }</span></div>
                <div class="unseen" role="alert" aria-live="assertive"><span key={grave.0}>{ &grave.1 }</span></div>
            </>
        }
    }

    fn stage_props(&self, model: &Model) -> StageProps {
        let (ui, playback) = (model.ui(), model.playback());
        StageProps {
            app: self.handle.clone(),
            side: Side::First,
            revision: self.revisions().stage,
            selection: ui.selection,
            tool: ui.tool,
            playing: playback.playing(),
            still: playback.still,
            layout: self.layout,
        }
    }

    fn details_props(&self, model: &Model) -> DetailsProps {
        let ui = model.ui();
        DetailsProps {
            app: self.handle.clone(),
            revision: 0,
            selection: ui.selection,
            diagram: ui.diagram.clone(),
            looking: ui.looking,
            choices: ui.choices,
            panels: model.shown_panels(),
            tabs: model.panels_with_tabs(),
            frame: ui.frame,
            has_tabs: self.layout.shows(Part::Tabs),
            task: model.task().panel().filter(|_| self.layout.is_task_first),
            is_explaining: ui.explaining.is_some(),
            drawer: ui.drawer,
            side: ui.side,
            sheet: ui.sheet,
        }
    }
}
