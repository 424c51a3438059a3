//! Files that the page saves, and files that are dropped on it.

use serde_json::json;

use super::Page;

/// A file that the page saved.
pub(crate) struct Saved {
    pub name: String,
    pub kind: String,
    pub text: String,
}

/// Intercepts all later downloads and records them instead.
pub(crate) async fn record_saves(page: &Page) {
    page.alter(
        "window.saved = [];
         if (!window.kept) {
           window.kept = URL.createObjectURL;
           let last;
           URL.createObjectURL = (blob) => { last = blob; return kept.call(URL, blob); };
           HTMLAnchorElement.prototype.click = function () { saved.push({ name: this.download, blob: last }); };
         }",
    )
    .await;
}

/// Clicks a button, and returns the file that it saves.
pub(crate) async fn saved_by(page: &Page, button: &str) -> Saved {
    record_saves(page).await;
    page.click(button).await;
    page.until("something is saved", "saved.length").await;
    let saved = page
        .script_later(
            "const [{ name, blob }] = saved;
             blob.text().then((text) => arguments[0]({ name, kind: blob.type, text: /text|svg|json|edn|octet-stream/.test(blob.type) ? text : '' }));",
        )
        .await;
    let part = |name: &str| saved[name].as_str().expect("text").to_owned();
    Saved { name: part("name"), kind: part("kind"), text: part("text") }
}

/// Sends an event of a drag with these names and texts.
pub(crate) async fn drag_files(page: &Page, event: &str, files: &[(&str, &str)]) {
    page.script(&format!(
        "const data = new DataTransfer();
         for (const [name, text] of {files}) data.items.add(new File([text], name));
         const options = {{ bubbles: true, cancelable: true, dataTransfer: data }};
         document.body.dispatchEvent(new DragEvent('{event}', options));",
        files = json!(files),
    ))
    .await;
}
