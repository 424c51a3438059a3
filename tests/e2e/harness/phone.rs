//! Phone emulation: a small viewport, a slow processor, a slow connection and touch input.

use std::time::{Duration, UNIX_EPOCH};

use serde_json::json;

use super::hand::Spot;
use super::page::Page;

impl Page {
    /// Emulates a phone as the usual auditing tools do: a processor a quarter as fast, 1.6 Mbit/s, and 150 ms
    /// of latency to the host.
    pub(crate) async fn be_a_phone(&self) {
        self.resize(390, 844).await;
        self.dev_tools("Emulation.setCPUThrottlingRate", json!({ "rate": 4 })).await;
        self.dev_tools("Network.enable", json!({})).await;
        let line = json!({ "offline": false, "latency": 150, "downloadThroughput": 200_000,
            "uploadThroughput": 93_750 });
        self.dev_tools("Network.emulateNetworkConditions", line).await;
    }

    /// Makes the pointer a finger, in a window of this size.
    pub(crate) async fn use_a_finger(&self, width: u32, height: u32) {
        self.resize(width, height).await;
        self.dev_tools("Emulation.setTouchEmulationEnabled", json!({ "enabled": true })).await;
    }

    /// Taps an element.
    pub(crate) async fn tap(&self, element: &str) {
        let spot = self.spot(element).await;
        self.touch(spot, spot).await;
    }

    /// Touches, moves, holds still and releases. Releasing while moving would start a fling, and the browser
    /// would use the next tap only to stop it.
    pub(crate) async fn touch(&self, from: Spot, to: Spot) {
        self.touch_after(0.0, from, to).await;
    }

    /// The same with a finger that first rests for so many seconds.
    pub(crate) async fn touch_after(&self, rest: f64, from: Spot, to: Spot) {
        const STEPS: u32 = 10;
        const RESTS: u32 = 40;
        let (from, to) = (self.in_window(from), self.in_window(to));
        let at = |spot: Spot| json!([{ "x": spot.x, "y": spot.y }]);
        let put = async |kind: &str, points| {
            self.dev_tools("Input.dispatchTouchEvent", json!({ "type": kind, "touchPoints": points })).await;
        };
        // The first events state their times, so that a busy machine does not turn a swipe into a hold.
        let start = UNIX_EPOCH.elapsed().expect("it is after 1970").as_secs_f64() - rest - 0.1;
        let put_at = async |kind: &str, spot, seconds: f64| {
            let event = json!({ "type": kind, "touchPoints": at(spot), "timestamp": start + seconds });
            self.dev_tools("Input.dispatchTouchEvent", event).await;
        };
        put_at("touchStart", from, 0.0).await;
        if from != to {
            for step in 1..=STEPS {
                let share = f64::from(step) / f64::from(STEPS);
                put_at("touchMove", from.towards(to, share), rest + 0.1 * share).await;
            }
            for rest in 1..=RESTS {
                put("touchMove", at(Spot { x: to.x + f64::from(rest % 2), ..to })).await;
            }
        }
        put("touchEnd", json!([])).await;
    }

    /// Holds a finger still in real time, moves it, and lifts it. Unlike the touches above, this one passes through the
    /// browser's recognition of gestures, which makes a long press of it.
    pub(crate) async fn hold(&self, time: Duration, from: Spot, to: Spot) {
        const STEPS: u32 = 8;
        let emulate = async |enabled: bool| {
            let setting = json!({ "enabled": enabled, "configuration": "mobile" });
            self.dev_tools("Emulation.setEmitTouchEventsForMouse", setting).await;
        };
        let put = async |kind: &str, spot| {
            let Spot { x, y } = self.in_window(spot);
            let event =
                json!({ "type": kind, "x": x as i64, "y": y as i64, "button": "left", "clickCount": 1 });
            self.dev_tools("Input.emulateTouchFromMouseEvent", event).await;
        };
        emulate(true).await;
        // The commands return before the page has their events.
        self.script(
            "window.isDown = false;
             for (const type of ['pointerdown', 'pointerup', 'pointercancel']) {
               addEventListener(type, () => { isDown = type === 'pointerdown'; }, { capture: true });
             }",
        )
        .await;
        put("mousePressed", from).await;
        self.until("the finger is down", "isDown").await;
        tokio::time::sleep(time).await;
        for step in (1..=STEPS).filter(|_| from != to) {
            put("mouseMoved", from.towards(to, f64::from(step) / f64::from(STEPS))).await;
            // Otherwise the browser merges the moves, and the page is not drawn between them.
            self.script_later("requestAnimationFrame(() => arguments[0]());").await;
        }
        put("mouseReleased", to).await;
        self.until("the finger is lifted", "!isDown").await;
        emulate(false).await;
    }
}
