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

// Sizes from a small phone's to a large screen's, each on its side and then upright. Steps that are no simple fraction of
// the range fill it evenly, however few are taken.
const RESIZED_EVERY_MS = 100;
const between = (least, most, place) => Math.round(least * (most / least) ** (place % 1));

function resize(step) {
  const size = Math.floor(step / 2);
  const short = between(280, 1500, size * 0.7549);
  const sides = [short, between(short, 2.3 * short, size * 0.5698)];
  [frameElement.width, frameElement.height] = step % 2 ? sides : sides.reverse();
  setTimeout(resize, RESIZED_EVERY_MS, step + 1);
}

function visit() {
  if (!document.querySelector('main[data-time-ns]')) return nextFrame(visit);
  // First it is seen as it was opened. Each visit begins at another step, and so sees other sizes.
  if (IS_RESIZED) setTimeout(resize, SEEN_MS / 8, innerHeight);
  setTimeout(() => fetch('hits', { method: 'POST', body: new Uint8Array(wasm.hits.buffer) }), SEEN_MS);
}

addEventListener('TrunkApplicationStarted', visit);
