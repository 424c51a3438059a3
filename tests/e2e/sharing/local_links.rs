//! A link to the user's own computer is of no use to others, and the page says so.

use crate::harness::tell;

#[tokio::test]
async fn each_way_to_share_a_local_link_has_a_warning() {
    tell("local-links", async |story| {
        let page = story.fresh().await;
        page.go("").await;
        page.click("button(/^Share$/)").await;
        for name in ["Link", "QR code", "Embed"] {
            let tab = format!("named('dialog [role=tab]', /^{name}$/)");
            page.click(&tab).await;
            let warns = "/points to your own computer/.test(dialog(/Share/).textContent)";
            page.until(&format!("{name} warns"), &format!("{tab}.ariaSelected === 'true' && {warns}")).await;
        }
    })
    .await;
}
