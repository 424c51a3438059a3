//! The column by which a gradebook finds its users. Moodle imports nothing for anybody if one row matches no user.

use netsplit_words::say;

use crate::handed_in::{Ids, Submission};

/// With fewer digits, an id may be an account such as `ada2`.
const DIGITS_OF_A_NUMBER: usize = 4;

/// What the students of a class are known by.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserKey {
    /// An email address.
    Mail,
    /// A student number.
    Number,
    /// Any other id.
    Account,
}

impl UserKey {
    /// The strictest kind that most students have.
    pub fn of(students: &[Submission]) -> Self {
        let known = Vec::from_iter(students.iter().filter(|it| !it.is_unidentified).map(|it| &it.known_as));
        let count = |key: &Self| known.iter().filter_map(|ids| key.value(ids)).count();
        let keys = [Self::Mail, Self::Number, Self::Account];
        let usual = keys.into_iter().find(|key| count(key) * 2 > known.len());
        usual.or(keys.into_iter().rev().max_by_key(count)).unwrap_or(Self::Mail)
    }

    /// The header of the column, which is the name of the field that Moodle must map it to.
    pub const fn header(self) -> &'static str {
        match self {
            Self::Mail => "Email address",
            Self::Number => "ID number",
            Self::Account => "Username",
        }
    }

    pub(crate) fn value(self, ids: &Ids) -> Option<&str> {
        let is_id = !ids.id.is_empty() && !ids.id.contains(|it: char| it.is_whitespace() || it == '@');
        let digits = ids.id.bytes().filter(u8::is_ascii_digit).count();
        match self {
            Self::Mail => Some(&*ids.mail).filter(|mail| is_address(mail)),
            Self::Number => (is_id && digits >= DIGITS_OF_A_NUMBER).then_some(&ids.id),
            Self::Account => is_id.then_some(&ids.id),
        }
    }

    /// Names the students whom a file for a platform leaves out, because it could not assign their rows.
    pub fn warnings(self, students: &[Submission]) -> Vec<String> {
        let unclear =
            Submission::quoted_names(students.iter().filter(|it| it.is_unidentified)).map(|names| {
                say!(
                    "it is unclear who these are: {names}. The files for Moodle and Canvas leave them out",
                    names
                )
            });
        let lacks_key = |it: &&Submission| !it.is_unidentified && self.value(&it.known_as).is_none();
        let without_key = Submission::quoted_names(students.iter().filter(lacks_key)).map(|names| {
            let reason = match self {
                Self::Mail => say!("these have no email address: {names}", names),
                Self::Number | Self::Account => say!("these have no id like the others: {names}", names),
            };
            say!("{reason}. They could stop an import, so the file for Moodle leaves them out", reason)
        });
        unclear.into_iter().chain(without_key).collect()
    }
}

fn is_address(text: &str) -> bool {
    let is_domain =
        |domain: &str| domain.trim_matches('.').contains('.') && !domain.contains(['@', ',', ' ']);
    text.split_once('@').is_some_and(|(user, domain)| !user.is_empty() && is_domain(domain))
}
