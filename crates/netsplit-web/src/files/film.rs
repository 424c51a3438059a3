//! Records part of the run as a video. Recording is driven by virtual time: each frame shows its own moment,
//! however long it takes to draw.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::timers::future::TimeoutFuture;
use js_sys::{Array, Promise};
use netsplit_scenarios::document::run_record::RunRecord;
use netsplit_sim::run::{Progress, Run};
use netsplit_sim::time::{SimDuration, SimTime};
use netsplit_view::picture::{Caption, Options, Subject, Theme, What, svg};
use netsplit_view::stage::layout::Layout;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobEvent, BlobPropertyBag, Event, MediaRecorder, MediaRecorderOptions};

use super::raster::PictureCanvas;
use crate::browser::{address, frame};
use crate::state::model::Model;

/// Frames per second.
const RATE: u32 = 20;
/// Duration of a frame, in milliseconds.
const PICTURE_MS: i32 = 1_000 / RATE as i32;
/// Video formats, in order of preference. Safari before 18.4 cannot record WebM.
const KINDS: [&str; 5] =
    ["video/webm;codecs=vp9", "video/webm;codecs=vp8", "video/webm", "video/mp4;codecs=avc1", "video/mp4"];

/// The section to record. It has its own copy of the run, so that the page can continue meanwhile.
pub struct Shot {
    run: Box<dyn Run>,
    record: RunRecord,
    layout: Layout,
    theme: Theme,
    link: String,
    from: SimTime,
    to: SimTime,
}

/// The file extension for this video.
pub fn ending(film: &Blob) -> &'static str {
    if film.type_() == "video/mp4" { "mp4" } else { "webm" }
}

/// The reason why no video was recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoFilm {
    /// This browser cannot record one.
    Unable,
    /// The user cancelled.
    Cancelled,
    /// An error occurred during recording.
    Failed,
}

impl Shot {
    /// The last seconds of playback up to this moment, at the page's speed.
    pub fn last(model: &Model, seconds: u64, theme: Theme) -> Self {
        let session = model.session();
        let run = session.run().fork();
        // At a millionth of real time, a second of playback is a thousand nanoseconds.
        let span = SimDuration(u64::from(model.playback().speed.0).saturating_mul(seconds * 1_000));
        let to = run.now();
        Self {
            from: SimTime(to.0.saturating_sub(span.0)),
            to,
            record: session.record().clone(),
            layout: session.layout().clone(),
            theme,
            link: [&address::page(), &*session.fragment(&session.position())].concat(),
            run,
        }
    }

    /// Records the video. `told` receives the progress in percent; setting `enough` cancels the recording.
    pub async fn record(mut self, told: impl Fn(u32), enough: Rc<Cell<bool>>) -> Result<Blob, NoFilm> {
        let canvas = PictureCanvas::for_films().map_err(|_| NoFilm::Unable)?;
        self.seek(0, 1).map_err(|_| NoFilm::Failed)?;
        canvas.draw(&self.picture(), SCALE).await.map_err(|_| NoFilm::Unable)?;
        let tape = Tape::new(&canvas).ok_or(NoFilm::Unable)?;
        let length = self.to.since(self.from).0;
        let pictures = pictures(length, self.record.scenario.speed.0);
        let begun = frame::clock();
        for number in 0..=pictures {
            if enough.get() {
                tape.stop().await;
                return Err(NoFilm::Cancelled);
            }
            self.seek(number, pictures).map_err(|_| NoFilm::Failed)?;
            canvas.draw(&self.picture(), SCALE).await.map_err(|_| NoFilm::Failed)?;
            told((number * 100 / pictures.max(1)) as u32);
            let due = begun + f64::from(PICTURE_MS) * (number + 1) as f64;
            TimeoutFuture::new((due - frame::clock()).max(1.0) as u32).await;
        }
        tape.stop().await.ok_or(NoFilm::Failed)
    }

    /// Seeks the run to the moment of a frame.
    fn seek(&mut self, number: u64, of: u64) -> Result<(), netsplit_sim::run::Stopped> {
        let along = self.to.since(self.from).0 as u128 * u128::from(number) / u128::from(of.max(1));
        let at = SimTime(self.from.0 + along as u64);
        if at < self.run.now() {
            return self.run.seek(at);
        }
        while self.run.run_until(at, u32::MAX)? == Progress::Underway {}
        Ok(())
    }

    fn picture(&self) -> String {
        let subject = Subject { record: &self.record, run: &*self.run, layout: self.layout.clone() };
        let caption = Some(Caption::new(self.link.clone()));
        svg(&subject, What::Stage, &Options { theme: self.theme, caption, ..Options::default() })
    }
}

/// A video is somewhat larger than the stage on the page.
const SCALE: f64 = 1.25;

/// Number of frames for a time span at the scenario's own speed.
fn pictures(nanos: u64, speed: u32) -> u64 {
    let per_second = u64::from(speed).max(1) * 1_000;
    (nanos * u64::from(RATE) / per_second).clamp(1, u64::from(RATE) * 120)
}

/// A recorder, and what it has recorded.
struct Tape {
    kind: &'static str,
    recorder: MediaRecorder,
    parts: Rc<RefCell<Array>>,
    _heard: Closure<dyn FnMut(BlobEvent)>,
}

impl Tape {
    /// Starts recording a canvas; `None` if the browser cannot.
    fn new(canvas: &PictureCanvas) -> Option<Self> {
        // In a browser without recorder support, the name is undefined.
        let there =
            js_sys::Reflect::has(&JsValue::from(web_sys::window()?), &JsValue::from_str("MediaRecorder"));
        if there != Ok(true) {
            return None;
        }
        let kind = KINDS.into_iter().find(|kind| MediaRecorder::is_type_supported(kind))?;
        let options = MediaRecorderOptions::new();
        options.set_mime_type(kind);
        options.set_video_bits_per_second(6_000_000);
        let stream = canvas.canvas.capture_stream_with_frame_request_rate(f64::from(RATE)).ok()?;
        let recorder =
            MediaRecorder::new_with_media_stream_and_media_recorder_options(&stream, &options).ok()?;
        let parts = Rc::new(RefCell::new(Array::new()));
        let heard = {
            let parts = parts.clone();
            Closure::<dyn FnMut(BlobEvent)>::new(move |event: BlobEvent| {
                if let Some(part) = event.data() {
                    parts.borrow().push(&part);
                }
            })
        };
        recorder.set_ondataavailable(Some(heard.as_ref().unchecked_ref()));
        recorder.start().ok()?;
        Some(Self { kind, recorder, parts, _heard: heard })
    }

    /// Stops and returns the recording.
    async fn stop(self) -> Option<Blob> {
        let recorder = self.recorder.clone();
        let ended = Promise::new(&mut |resolve, _| {
            let over = Closure::once_into_js(move |_: Event| {
                let _answer = resolve.call0(&JsValue::NULL);
            });
            recorder.set_onstop(Some(over.unchecked_ref()));
            // A recorder that has already stopped signals that by itself.
            let _stopped = recorder.stop();
        });
        JsFuture::from(ended).await.ok()?;
        let options = BlobPropertyBag::new();
        options.set_type(self.kind.split(';').next().unwrap_or_default());
        Blob::new_with_blob_sequence_and_options(&self.parts.borrow(), &options).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_film_has_as_many_pictures_as_its_play_lasts() {
        // At a hundredth of real time, a second of playback is ten milliseconds.
        assert_eq!(pictures(10_000_000, 10_000), u64::from(RATE));
        assert_eq!(pictures(0, 10_000), 1);
        assert_eq!(pictures(u64::MAX / 64, 10_000), u64::from(RATE) * 120);
    }
}
