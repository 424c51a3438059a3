//! A finding for each property that applies to a run.

use netsplit_scenarios::document::Scenario;
use netsplit_scenarios::registry::blind_spots::check_status;
use netsplit_scenarios::subject::Subject;
use netsplit_sim::describe::Property;
use netsplit_sim::property::CheckStatus;
use netsplit_sim::run::Run;
use netsplit_words::say;

use super::{Finding, Status};

/// The findings, with violations in the order of their times. A sequence's time is artificial, so there the properties
/// that the paper promises come before the laws that lead to them.
pub(super) fn findings(run: &dyn Run, scenario: &Scenario) -> Vec<Finding> {
    let all = (0..).zip(run.about().properties).filter_map(|(index, property)| {
        let mut finding = violated(run, index, property)
            .or_else(|| unviolated(check_status(run, scenario, index), property))?;
        let meaning = explanation(property.title, property.meaning);
        finding
            .explanation
            .extend(meaning.filter(|it| it.trim_end_matches('.') != finding.detail).map(str::to_owned));
        Some(finding)
    });
    let mut findings = Vec::from_iter(all);
    let is_law =
        |finding: &Finding| run.about().properties.iter().any(|it| it.name == finding.name && !it.headline);
    let comes_later =
        |finding: &Finding| run.names().is_some() && finding.moment.is_some() && is_law(finding);
    tiny_sort::stable::sort_by_key(&mut findings, |finding| (comes_later(finding), finding.moment));
    findings
}

fn violated(run: &dyn Run, index: u16, property: &Property) -> Option<Finding> {
    let (moment, violation) = run.violations().iter().find(|(_, found)| found.property == index)?;
    let note = run.about().sentence(&violation.note);
    let title = say!("“{title}” violated at {at}", title = property.title, at = moment.time);
    let how = explanation(property.title, &note).unwrap_or_default();
    let subject = Some(Subject::Property(property.name.to_owned()));
    Some(Finding {
        moment: Some(*moment),
        subject,
        ..Finding::new(property.name, Status::Failed, &title, how)
    })
}

fn unviolated(status: CheckStatus, property: &Property) -> Option<Finding> {
    let (status, detail) = match &status {
        CheckStatus::Checked => (Status::Ok, ""),
        CheckStatus::Untested => (Status::Untested, say!("nothing to check yet")),
        CheckStatus::Pending(why) => (
            Status::Pending,
            explanation(property.title, why)
                .filter(|_| why != property.meaning)
                .unwrap_or(say!("false at the moment")),
        ),
        CheckStatus::NotChecked(why) => (Status::NotChecked, why.as_str()),
        _ => return None,
    };
    Some(Finding::new(property.name, status, property.title, detail))
}

/// What the note of a violation adds to the property's title, if anything. The note of a script's property
/// repeats the title if the property has no comment.
pub(crate) fn explanation<'a>(title: &str, note: &'a str) -> Option<&'a str> {
    let after_title = note.strip_prefix(title).and_then(|rest| rest.strip_prefix(['.', ':']));
    Some(after_title.unwrap_or(note).trim()).filter(|how| !how.is_empty())
}

#[cfg(test)]
mod tests {
    use super::explanation;

    #[test]
    fn an_explanation_does_not_repeat_the_title() {
        for (note, how) in [
            ("Always ready.", None),
            ("Always ready: n2, n3.", Some("n2, n3.")),
            ("Always ready servers answer.", Some("Always ready servers answer.")),
            ("n2 is busy.", Some("n2 is busy.")),
        ] {
            assert_eq!(explanation("Always ready", note), how, "{note}");
        }
    }
}
