//! Starting the application again in a page that is already loaded, which is several times faster than loading it.

use serde_json::json;
use url::Url;

use super::page::{COMPLETE, Page};
use super::server::address;

impl Page {
    /// Starts a new application at this link, and returns whether the loaded page could do that.
    pub(super) async fn remount(&self, link: &str) -> bool {
        // A page chooses its language while it loads.
        let fits = link.starts_with(address()) && language(link) == language(&self.url().await);
        if !fits || !self.unmount().await {
            return false;
        }
        let link = json!(link);
        self.script(&format!(
            "history.replaceState(null, '', {link}); dispatchEvent(new Event('netsplit-mount'));"
        ))
        .await;
        true
    }

    /// Takes the application out of the page, and returns whether the page is then as good as a newly loaded one.
    pub(super) async fn unmount(&self) -> bool {
        const IS_EMPTY: &str = "document.querySelector('#app:empty')";
        if !self.is_reusable() {
            return false;
        }
        let script = format!(
            "if (!location.href.startsWith({page}) || !({COMPLETE} || {IS_EMPTY})) return false;
             dispatchEvent(new Event('netsplit-unmount'));
             document.documentElement.removeAttribute('style');
             scrollTo(0, 0);
             return true;",
            page = json!(address()),
        );
        let is_loaded = self.script(&script).await == true;
        if is_loaded {
            self.until("the application is gone", IS_EMPTY).await;
        }
        is_loaded
    }

    async fn url(&self) -> String {
        self.client().current_url().await.expect("a tab has an address").into()
    }
}

fn language(link: &str) -> String {
    let url = Url::parse(link).expect("a link is a URL");
    url.query_pairs().find(|(name, _)| name == "lang").map_or("en".into(), |(_, code)| code).into_owned()
}
