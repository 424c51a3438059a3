//! Common user actions on the page, one call each.

use serde_json::{Value, json};

use super::browser::{Browser, dev_tools};
use super::hand::Spot;
use super::page::Page;

impl Page {
    /// Clicks the play button.
    pub(crate) async fn play(&self) {
        self.click("button(/^Play$/)").await;
        self.until("the run plays", "isPlaying()").await;
    }

    /// Clicks the pause button.
    pub(crate) async fn pause(&self) {
        self.click("button(/^Pause$/)").await;
        self.until("the run rests", "!isPlaying()").await;
    }

    /// Chooses an item of the header's menu.
    pub(crate) async fn choose_in_menu(&self, pattern: &str) {
        self.click("document.querySelector('.bar-menu > button')").await;
        self.click(&format!("named('.bar-menu .popover button', {pattern})")).await;
    }

    /// Shows a panel by its tab.
    pub(crate) async fn open_panel(&self, name: &str) {
        let tab = format!("document.getElementById('tab-{name}')");
        self.until("the tabs or the tray are there", "document.querySelector('.tab, .tray')").await;
        if self.look(&format!("!{tab} && Boolean(document.querySelector('.tray'))")).await == true {
            self.click("document.querySelector('.tray > button')").await;
            return self.click(&format!("document.querySelector('.tray [name=tab-{name}]')")).await;
        }
        // A closed sheet has only its main tabs.
        if self.look(&format!("!{tab}")).await == true {
            self.click("document.getElementById('tab-settings')").await;
        }
        if self.until("the tab is there", &format!("{tab}?.getAttribute('aria-selected')")).await != "true" {
            self.click(&tab).await;
        }
    }

    /// Opens *Settings ▸ Regions & load*.
    pub(crate) async fn open_regions_and_load(&self) {
        self.click("document.querySelector('#tab-settings')").await;
        self.click("button(/^Regions & load$/)").await;
    }

    /// Grants the test permission to read the clipboard, for which a browser would prompt its user.
    pub(crate) async fn allow_the_clipboard(&self) {
        if Browser::chosen() != Browser::Chromium {
            return;
        }
        let permission = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
        dev_tools(self.client(), "Browser.grantPermissions", permission).await;
    }

    /// The link that the share dialog copies.
    pub(crate) async fn copy_link(&self) -> String {
        self.allow_the_clipboard().await;
        self.click("button(/^Share$/)").await;
        let shown = self.until("the dialog shows a link", "field(/^Link to this run$/)?.value").await;
        self.click("button(/^Copy link$/)").await;
        self.until_it_is_told("/The link was copied/").await;
        let copied = self.clipboard_in_dialog().await;
        assert_eq!(copied, shown, "what is copied is what is shown");
        self.keys(&["Escape"]).await;
        self.until("the dialog is closed", "!dialog(/Share/)").await;
        text(&copied)
    }

    /// The text on the clipboard, while a dialog is open. WebKit reveals it only when the user pastes it.
    async fn clipboard_in_dialog(&self) -> Value {
        if Browser::chosen() != Browser::WebKit {
            return self.script_later("navigator.clipboard.readText().then(arguments[0]);").await;
        }
        let add_field = "window.pasted = document.createElement('textarea');
            document.querySelector('dialog[open]').append(pasted);
            pasted.focus();";
        self.script(add_field).await;
        self.keys(&["Control+v"]).await;
        self.until("the text is pasted", "pasted.value").await
    }

    /// Waits until the live region announces a matching message.
    pub(crate) async fn until_it_is_told(&self, pattern: &str) {
        let regions = "all('[role=status], [role=alert]')";
        let expression = format!("{regions}.some((region) => {pattern}.test(tidy(region.textContent)))");
        self.until(&format!("the live region tells {pattern}"), &expression).await;
    }

    /// Removes the first wall by dragging it off the stage.
    pub(crate) async fn drag_wall_away(&self) {
        let wall = self.spot("grip('wall:1')").await;
        self.drag(wall, Spot { x: wall.x, y: 4.0 }).await;
        self.let_go().await;
        self.until("no wall stands", "walls().length === 0").await;
    }

    /// Crashes a server through its menu.
    pub(crate) async fn crash_by_menu(&self, id: &str) {
        self.click(&format!("grip('node:{id}')")).await;
        self.click("button(/^Crash$/)").await;
        self.until(&format!("{id} is down"), &format!("/crashed/.test(nameOf(grip('node:{id}')))")).await;
    }

    /// Sends a write from a client to a server, through the client's menu.
    pub(crate) async fn write_by_client_menu(&self, client: &str, server: &str) {
        self.click(&format!("grip('node:{client}')")).await;
        self.click("button(/^Send a request/)").await;
        self.choose("send to", server).await;
        self.click("button(/^Send$/)").await;
    }

    /// Sends a write from a client to a server, through the server's menu.
    pub(crate) async fn write_by_node_menu(&self, client: &str, server: &str) {
        self.click(&format!("grip('node:{server}')")).await;
        self.click("button(/^Send a client operation/)").await;
        self.choose("client", client).await;
        self.click("button(/^Send$/)").await;
    }

    /// Selects an option from a list by typing it.
    async fn choose(&self, list: &str, wanted: &str) {
        let list = format!("field(/^{list}/)");
        self.until("the list is there", &list).await;
        self.tab_to(&list).await;
        self.type_text(wanted).await;
        let chosen = format!("tidy({list}.selectedOptions[0].textContent) === '{wanted}'");
        self.until(&format!("{wanted} is chosen"), &chosen).await;
    }
}

fn text(value: &Value) -> String {
    value.as_str().expect("this is text").to_owned()
}
