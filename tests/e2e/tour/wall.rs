//! The README's moving picture: a wall is dropped on the CAP lab, which is then switched from CP to AP.

use std::io::Cursor;

use gif::{DisposalMethod, Encoder, Frame, Repeat};
use serde_json::json;

use super::film::POINTER;
use super::keep;
use crate::harness::{Page, tell};

const SIZE: (u16, u16) = (1000, 540);
/// How long each frame is shown, in hundredths of a second.
const DELAY: u16 = 10;
const STROKE: u32 = 12;
/// How many frames a reader gets to read a verdict.
const READING: u32 = 35;
/// The fastest setting of the color quantizer.
const SPEED: i32 = 30;

#[tokio::test]
async fn in_the_cap_lab() {
    tell("tour-wall", async |story| {
        let page = story.cold().await;
        page.resize(SIZE.0.into(), SIZE.1.into()).await;
        page.dev_tools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": POINTER })).await;
        page.go("?theme=light#scenario=register/lab-cp").await;
        let (tool, n3) = (page.spot("all('.invitation')[0]").await, page.spot("grip('node:n3')").await);
        let target = n3.towards(page.spot("grip('node:n2')").await, 0.2);

        let mut frames = Vec::new();
        page.drag(tool, tool.towards(target, 0.05)).await;
        for part in 1..=STROKE {
            page.drag_on(tool.towards(target, f64::from(part) / f64::from(STROKE))).await;
            frames.push(pixels(&page).await);
        }
        page.let_go().await;
        record_verdict(&page, "Unavailable for Alice", &mut frames).await;
        page.click("button(/^AP/)").await;
        record_verdict(&page, "Not consistent", &mut frames).await;
        keep("cap-lab.gif", &animated(&frames));
    })
    .await;
}

/// Records until this verdict has appeared and could be read.
async fn record_verdict(page: &Page, verdict: &str, frames: &mut Vec<Vec<[u8; 3]>>) {
    while page.look(&format!("!button(/{verdict}/)")).await == true {
        frames.push(pixels(page).await);
    }
    for _ in 0..READING {
        frames.push(pixels(page).await);
    }
}

/// A screenshot as red, green and blue values.
async fn pixels(page: &Page) -> Vec<[u8; 3]> {
    let file = page.client().screenshot().await.expect("a browser shows pictures");
    let mut reader = png::Decoder::new(Cursor::new(file)).read_info().expect("a screenshot is a PNG file");
    let mut bytes = vec![0; reader.output_buffer_size().expect("it fits into memory")];
    let samples = reader.next_frame(&mut bytes).expect("it has a frame").color_type.samples();
    bytes.chunks(samples).map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect()
}

/// Pixels that do not change are transparent, which keeps the file small.
fn animated(frames: &[Vec<[u8; 3]>]) -> Vec<u8> {
    let mut encoder = Encoder::new(Vec::new(), SIZE.0, SIZE.1, &[]).expect("memory can be written to");
    encoder.set_repeat(Repeat::Infinite).expect("memory can be written to");
    let mut before: &[[u8; 3]] = &[];
    for pixels in frames {
        let change = |(at, pixel @ &[red, green, blue]): (usize, &[u8; 3])| {
            if before.get(at) == Some(pixel) { [0; 4] } else { [red, green, blue, u8::MAX] }
        };
        let mut changes = Vec::from_iter(pixels.iter().enumerate().flat_map(change));
        let frame = Frame::from_rgba_speed(SIZE.0, SIZE.1, &mut changes, SPEED);
        let frame = Frame { delay: DELAY, dispose: DisposalMethod::Keep, ..frame };
        encoder.write_frame(&frame).expect("memory can be written to");
        before = pixels;
    }
    encoder.into_inner().expect("memory can be written to")
}
