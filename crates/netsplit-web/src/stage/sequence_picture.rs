//! What takes the cluster's place if a sequence shows its diagram, its strip or its small figure. Each is loaded only then.

use netsplit_scenarios::sequence::Picture;
use yew::prelude::{Html, html};

use super::input::controller::StageController;
use crate::browser::loading::need;
use crate::parts::{ANALYSIS, DIAGRAM, TRANSCRIPT};
use crate::state::model::Model;
use crate::state::model::sequence::OpenSequence;
use crate::state::stage_contract::StageProps;

/// A picture that is too wide shrinks only so far, and then scrolls.
pub(super) const LEAST_SCALE: f64 = 0.8;
/// One that leaves room grows up to this.
pub(super) const MOST_SCALE: f64 = 1.25;

pub(crate) fn picture(props: &StageProps, controller: &StageController) -> Html {
    let is_transcript = props.app.read(Model::shows_transcript);
    let content = match props.app.read(|model| model.sequence().map(OpenSequence::picture)) {
        Some(Picture::Cluster) if let Some(text) = props.app.read(text_to_try) => {
            match need(&ANALYSIS).map(|part| (part.small_figure)(&props.app, &text)) {
                Some(None) => return Html::default(),
                figure => figure.flatten(),
            }
        }
        None | Some(Picture::Cluster) => return Html::default(),
        Some(_) if is_transcript => need(&TRANSCRIPT).map(|part| (part.view)(props)),
        Some(Picture::Diagram) => need(&DIAGRAM).map(|part| (part.view)(props, controller)),
        Some(Picture::Logs) => need(&ANALYSIS).map(|part| props.app.read(part.strip)),
    };
    html! { <div class="sequence-picture">{ content }</div> }
}

/// The text, while the cursor is among its offers. The lines of the scene and the reader's taps are shown on the stage.
fn text_to_try(model: &Model) -> Option<String> {
    let sequence = model.sequence()?;
    let draft = sequence.draft();
    let is_among_offers =
        draft.offers().first_line? <= sequence.cursor() && sequence.step() <= draft.scene_steps();
    (is_among_offers && draft.mistake().is_none() && !draft.show().is_question)
        .then(|| draft.text().to_owned())
}
