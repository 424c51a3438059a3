//! Reads the written answers of an answer sheet.

/// What a student wrote under a question.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WrittenAnswer {
    /// The title of the step, which tells equal questions apart.
    pub step: String,
    /// The question as the sheet has it; empty if the lesson no longer had it.
    pub question: String,
    /// The answer.
    pub text: String,
}

/// What a line without a marker continues, if a mail program has wrapped the line above.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Open {
    Nothing,
    Question,
    Answer,
}

/// An answer is the quotation below a question in bold, or directly below a heading.
pub(super) fn read(sheet: &str) -> Vec<WrittenAnswer> {
    let (mut answers, mut current) = (Vec::new(), WrittenAnswer::default());
    let (mut open, mut expects_answer) = (Open::Nothing, false);
    for line in sheet.lines().map(str::trim) {
        if let Some(words) = line.strip_prefix('>') {
            if expects_answer {
                current.text.extend(["\n", words.trim_prefix(' ')]);
                open = Open::Answer;
            }
        } else if let Some(title) = line.strip_prefix("## ") {
            finish(&mut current, &mut answers);
            (current.step, current.question) = (title.to_owned(), String::new());
            (open, expects_answer) = (Open::Nothing, true);
        } else if let Some(words) = line.strip_prefix("**") {
            finish(&mut current, &mut answers);
            current.question = words.trim_suffix("**").to_owned();
            (open, expects_answer) =
                (if words.ends_with("**") { Open::Nothing } else { Open::Question }, true);
        } else if line.is_empty() {
            open = Open::Nothing;
        } else if open == Open::Question {
            current.question.extend([" ", line.trim_suffix("**")]);
        } else if open == Open::Answer && !line.starts_with("- [") {
            current.text.extend([" ", line]);
        } else {
            expects_answer = false;
        }
    }
    finish(&mut current, &mut answers);
    answers
}

fn finish(current: &mut WrittenAnswer, answers: &mut Vec<WrittenAnswer>) {
    let text = std::mem::take(&mut current.text).trim().to_owned();
    let answer = WrittenAnswer { text, ..current.clone() };
    if !answer.text.is_empty() && !answers.contains(&answer) {
        answers.push(answer);
    }
}
