//! Checks that the figures of a lesson keep their buttons. One that is too large is shown as a picture.

use netsplit_scenarios::lesson::content;
use netsplit_scenarios::lesson::markdown::MarkdownError;
use netsplit_scenarios::sequence::{Draft, Picture};

use super::cast::LOG_ROWS;
use super::frame::with_switches_set;
use super::{Figure, Moving};

/// The problem of a fence whose offers a student cannot press. The lesson's own checks report one that does not play.
pub fn problem(fence: &content::Figure) -> Option<MarkdownError> {
    let draft = Draft::new(&fence.text).ok().filter(|draft| draft.obstacle().is_none())?;
    let line = draft.offers().first_line?;
    let is_cluster = draft.picture().is_none_or(|picture| picture == Picture::Cluster);
    if !is_cluster || draft.show().is_question {
        return None;
    }
    let reason = match with_switches_set(draft) {
        Ok(draft) if Figure::in_article(&draft).is_some() => return None,
        Ok(draft) => match Figure::of(&draft, Moving::Nothing) {
            Ok(_) => format!("a log of its scene has more than {LOG_ROWS} entries; shorten the scene"),
            Err(error) => error.to_string(),
        },
        Err(error) => error.to_string(),
    };
    let problem = format!("this figure loses its buttons: {reason}");
    Some(MarkdownError { line: fence.line as usize + line - 1, problem })
}
