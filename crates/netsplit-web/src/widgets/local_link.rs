//! The warning beside a link that is meant for others but points to the user's own computer.

use netsplit_words::say;
use yew::prelude::{Html, html};

use crate::browser::address;

/// It is empty on a hosted page.
pub(crate) fn warning() -> Html {
    html! {
        if is_local(&address::page()) {
            <p>{ say!("This link points to your own computer. For others, host the page or send them a file.") }</p>
        }
    }
}

fn is_local(page: &str) -> bool {
    let authority = page.split('/').nth(2).unwrap_or_default();
    let is_at =
        |host| authority.strip_prefix(host).is_some_and(|port| port.is_empty() || port.starts_with(':'));
    page.starts_with("file:") || ["localhost", "127.0.0.1", "0.0.0.0", "[::1]", "[::]"].into_iter().any(is_at)
}

#[cfg(test)]
mod tests {
    use super::is_local;

    #[test]
    fn files_and_loopback_addresses_are_local() {
        for page in
            ["file:///netsplit.html", "http://127.0.0.1:8080/", "http://localhost/", "http://[::1]:8000/"]
        {
            assert!(is_local(page), "{page}");
        }
        for page in ["https://example.org/localhost/", "https://localhost.example.org/", "about:srcdoc"] {
            assert!(!is_local(page), "{page}");
        }
    }
}
