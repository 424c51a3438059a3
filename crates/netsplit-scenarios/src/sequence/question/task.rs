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
/// What a task is worth, as in “(3 points)”.
const CREDITS: &str = "point points pt pts mark marks punkt punkte p";

/// Whether a title or a caption sets a task, so that students may see it.
///
/// Its last sentence decides, because “Who wins? S1 does.” gives its own answer.
pub fn is_task(prose: &str) -> bool {
    let prose = lowercase(prose.trim());
    let is_labelled = prose.split_once(':').is_some_and(|(label, _)| is_among(label.trim(), LABELS));
    is_labelled || sentences(without_credit(&prose)).last().is_some_and(asks)
}

/// Whether some clause of it asks or instructs, so that it must not be left out without a word.
pub fn has_task(prose: &str) -> bool {
    is_task(prose) || sentences(&lowercase(prose)).flat_map(|it| it.split(", ")).any(asks)
}

/// `str::to_lowercase` would add 2 kB to the download of every sequence, for the Greek final sigma.
fn lowercase(prose: &str) -> String {
    prose.chars().flat_map(char::to_lowercase).collect()
}

fn without_credit(prose: &str) -> &str {
    let Some((rest, remark)) = prose.trim_end_matches('.').rsplit_once(['(', '[']) else { return prose };
    let unit = remark.trim_start_matches(|it: char| !it.is_alphabetic()).trim_end_matches([')', ']', '.']);
    if is_among(unit, CREDITS) { rest.trim_end() } else { prose }
}

fn sentences(prose: &str) -> impl Iterator<Item = &str> {
    let parts = prose.split(": ").flat_map(|part| part.split(". "));
    parts.flat_map(|part| part.split_inclusive("? ")).map(str::trim)
}

fn asks(sentence: &str) -> bool {
    let words = sentence.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    // “(a)” and “2)” only number it.
    let mut words = words.skip(usize::from(sentence.split(' ').next().is_some_and(|it| it.ends_with(')'))));
    let (verb, next) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    sentence.ends_with('?')
        || is_among(verb, VERBS)
        || is_among(verb, AMBIGUOUS_VERBS) && is_among(next, OPENERS)
}

fn is_among(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known == word)
}
