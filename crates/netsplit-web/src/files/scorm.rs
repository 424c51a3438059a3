//! A lesson or an exercise as a SCORM 1.2 package: the page in one file, and the files of `www/scorm/`.

use js_sys::Uint8Array;
use netsplit_scenarios::exercise::Exercise;
use netsplit_words::say;
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;

use super::markup::escaped;
use super::opening::response;
use crate::browser::zip;
use crate::state::model::{Model, exercise_key};

const PAGE: &str = "netsplit.html";
/// The manifest's schema allows no more.
const LONGEST_TITLE: usize = 200;

/// What a package opens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Package {
    /// The title of the lesson or exercise.
    pub title: String,
    kind: &'static str,
    /// The key by which the page reports its score.
    task: String,
    fragment: String,
}

impl Package {
    /// Whether [`Self::of`] has a package.
    pub(crate) fn is_offered(model: &Model) -> bool {
        model.shows_lesson_run() || model.sides().exercise().is_some()
    }

    /// The lesson or exercise that the header names, from its beginning and without anybody's work.
    pub fn of(model: &Model) -> Option<Self> {
        let Some(learning) = model.lesson().filter(|it| it.shows_its_run()) else {
            return model.sides().exercise().map(Self::of_exercise);
        };
        let (lesson, own) = (learning.lesson(), learning.own.as_ref());
        let fragment =
            own.map_or_else(|| ["#lesson=", &lesson.name].concat(), |own| own.fragment().to_string());
        Some(Self {
            title: lesson.title.clone(),
            kind: "lesson",
            task: learning.keys.lesson.clone(),
            fragment,
        })
    }

    fn of_exercise(exercise: &Exercise) -> Self {
        let (title, fragment) = (exercise.title().to_owned(), exercise.fragment().to_string());
        Self { title, kind: "exercise", task: exercise_key(exercise), fragment }
    }

    /// The names and texts of all files but the page.
    pub fn files(&self) -> [(&'static str, String); 7] {
        let language = netsplit_words::language().code;
        let page = format!("{PAGE}?embed=1&scorm=1&allowLinks=0&lang={language}{}", self.fragment);
        let title = String::from_iter(self.title.chars().filter(|it| !it.is_control()).take(LONGEST_TITLE));
        let question = say!(
            "Some answers were changed in this browser while the course did not accept them, for example \
             after you had logged out. Somebody else may have typed them. Which version is yours?"
        );
        let reopen = say!(
            "The course cannot start this activity again here. Go back to the course, and open the activity \
             from there."
        );
        // The title comes last, since it may contain a placeholder.
        let values = [
            ("{language}", language),
            ("{question}", question),
            ("{reopen}", reopen),
            ("{stored}", say!("Keep the stored version")),
            ("{typed}", say!("Use the changed version")),
            ("{kind}", self.kind),
            ("{task}", &self.task),
            ("{page}", &page),
            ("{title}", &title),
        ];
        let filled = |text: &str| {
            values.iter().fold(text.to_owned(), |text, (place, it)| text.replace(place, &escaped(it)))
        };
        [
            ("imsmanifest.xml", filled(include_str!("../../../../www/scorm/imsmanifest.xml"))),
            ("index.html", filled(include_str!("../../../../www/scorm/index.html"))),
            ("versions.js", include_str!("../../../../www/scorm/versions.js").to_owned()),
            ("platform.js", include_str!("../../../../www/scorm/platform.js").to_owned()),
            ("copies.js", include_str!("../../../../www/scorm/copies.js").to_owned()),
            ("question.js", include_str!("../../../../www/scorm/question.js").to_owned()),
            ("start.js", include_str!("../../../../www/scorm/start.js").to_owned()),
        ]
    }

    /// `None` if the page or the library cannot be fetched.
    pub(crate) async fn zip(&self) -> Option<Blob> {
        let page = JsFuture::from(response(PAGE).await?.text().ok()?).await.ok()?.as_string()?;
        // Some hosts answer with their start page when a file is missing.
        page.contains("data-module=").then_some(())?;
        let files = self.files().into_iter().chain([(PAGE, page)]);
        zip::write(&Vec::from_iter(files.map(|(name, text)| (name, Uint8Array::from(text.as_bytes())))))
            .await
            .ok()
    }
}
