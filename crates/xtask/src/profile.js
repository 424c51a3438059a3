// Behind the script of an instrumented page: has it wait for the rest as a split page does, lets it believe that its
// machine is slower or faster, resizes it, and sends which points were reached.

// So long a phone waits for the rest of the page after the first picture.
const SEEN_MS = 8000;

netsplit.awaitsRest = true;

// On a slow machine much time goes by between two frames, so a clock that runs faster makes one. A busy machine also stands
// still, between any two looks at a clock. Yew looks at the date, and lets frames in once it has worked for 16 ms.
const now = performance.now.bind(performance);
const nextFrame = window.requestAnimationFrame.bind(window);
const LONGEST_STALL_MS = 150;
let stalled = 0;

function believed(time) {
  if (Math.random() < STALLS) stalled += Math.random() * LONGEST_STALL_MS;
  return time * TIMES_SLOWER + stalled;
}

performance.now = () => believed(now());
Date.now = () => Math.floor(performance.timeOrigin + performance.now());
window.requestAnimationFrame = (draw) => nextFrame((time) => draw(believed(time)));

// Sizes from a small phone's to a large screen's, most of them small. Steps that are no fraction of the range never repeat,
// and fill it evenly however few are taken.
const RESIZED_EVERY_MS = 100;
const between = (least, most, place) => Math.round(least * (most / least) ** (place % 1));

function resize(step) {
  frameElement.width = between(280, 2600, step * 0.7549);
  frameElement.height = between(240, 1500, step * 0.5698);
  setTimeout(resize, RESIZED_EVERY_MS, step + 1);
}

function visit() {
  if (!document.querySelector('main[data-time-ns]')) return nextFrame(visit);
  // First it is seen as it was opened.
  if (IS_RESIZED) setTimeout(resize, SEEN_MS / 8, 0);
  setTimeout(() => fetch('hits', { method: 'POST', body: new Uint8Array(wasm.hits.buffer) }), SEEN_MS);
}

addEventListener('TrunkApplicationStarted', visit);
