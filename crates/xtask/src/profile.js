// Behind the script of an instrumented page: has it wait for the rest as a split page does, lets it believe that its
// machine is slower or faster, and sends which points were reached.

// So long a phone waits for the rest of the page after the first movement.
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

function afterMovement(then) {
  const time = () => document.querySelector('main')?.dataset.timeNs;
  const before = time();
  const look = () => (time() === before ? nextFrame(look) : setTimeout(then, SEEN_MS));
  look();
}

addEventListener('TrunkApplicationStarted', () =>
  afterMovement(() => fetch('hits', { method: 'POST', body: new Uint8Array(wasm.hits.buffer) })));
