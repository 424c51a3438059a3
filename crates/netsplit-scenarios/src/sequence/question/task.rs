//! Tells a task from other prose. Prose can state anything, so a question shows a title or a caption only if it asks
//! or instructs.

/// The labels with which an author marks any text as a task.
const LABELS: &str = "task question exercise aufgabe frage";
/// The verbs with which instructions begin.
const VERBS: &str = "annotate argue assume calculate compare compute decide describe determine discuss explain give \
                     identify indicate justify predict prove say tell begründe bestimme erkläre gib nenne zeichne";
/// Those that can also be a noun, an adjective or a name, as in “Write A is lost”. They count only before an opener.
const AMBIGUOUS_VERBS: &str =
    "assign check choose complete draw fill find label list mark name show sketch state trace work write";
const OPENERS: &str =
    "all an down each every how if in one out that the two what when where whether which who why your";

/// Whether a title or a caption sets a task, so that students may see it.
///
/// Its last sentence decides, because “Who wins? S1 does.” gives its own answer.
pub fn is_task(prose: &str) -> bool {
    let prose = prose.trim().to_lowercase();
    let is_labelled = prose.split_once(':').is_some_and(|(label, _)| is_among(label.trim(), LABELS));
    let sentences = prose.split(". ").flat_map(|part| part.split("? ")).flat_map(|part| part.split(": "));
    is_labelled || prose.ends_with('?') || sentences.last().is_some_and(is_instruction)
}

fn is_instruction(sentence: &str) -> bool {
    let mut words = sentence.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let (verb, next) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    is_among(verb, VERBS) || is_among(verb, AMBIGUOUS_VERBS) && is_among(next, OPENERS)
}

fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known == word)
}
