// A web worker that makes the runs of a search or a batch in its own instance of the page's module.
//
// A panic aborts that instance, so the loop over the steps is here, where its count survives. The page gives the
// count to a fresh worker, which repeats the run and stops just before the panic.
'use strict';

const PROGRAM = PROGRAM_OF_THE_PAGE;
/** How long the worker computes before it checks whether its job has been stopped. */
const SLICE_MS = 20;
/** Reading the clock costs a noticeable fraction of a step. */
const STEPS_BETWEEN_CHECKS = 32;

/** @type {JobRequest | null} */
let current = null;
/** @type {Engine} */
let engine;
/** After any exception, the state of the instance is unknown. */
let isSpent = false;
/** @type {string | undefined} */
let panicMessage;
let queue = Promise.resolve();
let sliceEnd = 0;

addEventListener('message', ({ data }) => {
  /** @type {JobRequest | RunRequest | { type: 'stop' }} */
  const request = JSON.parse(data);
  if (request.type === 'run') return enqueue((job) => makeRun(job, request));
  current = request.type === 'job' ? request : null;
  enqueue(prepare);
});

/**
 * Runs a task of the current job after all earlier tasks, unless that job has ended by then.
 * @param {(job: JobRequest) => Promise<Reply | undefined>} task
 */
function enqueue(task) {
  const job = current;
  if (!job) return;
  queue = queue.then(async () => {
    if (job !== current) return;
    const reply = isSpent ? 'spent' : await task(job).catch(giveUp);
    if (reply) postMessage(JSON.stringify([job.id, reply]));
    if (isSpent && job === current) current = null;
  });
}

/**
 * The page makes the runs itself instead, so the user is not told.
 * @param {unknown} error
 * @returns {Reply}
 */
function giveUp(error) {
  console.warn('A worker has stopped.', panicMessage ?? error);
  isSpent = true;
  return 'failed';
}

/**
 * @param {JobRequest} job
 * @returns {Promise<Reply>}
 */
async function prepare({ records, options, words }) {
  if (!engine) {
    engine = await instantiate();
    if (words) engine.speak(await fetchText(words));
  }
  for (const record of records) await engine.load(record);
  if (options) engine.prepare(records[0], options);
  return 'ready';
}

/**
 * The module's start function finds no window, and calls `netsplit.serve` instead of mounting the page.
 * @returns {Promise<Engine>}
 */
function instantiate() {
  return new Promise((serve, reject) => {
    globalThis.netsplit = {
      serve,
      failToLoad: (part) => reject(new Error(`Could not load the part ${part}`)),
      panic: (message) => { panicMessage = message; },
    };
    import(`${PROGRAM}.js`).then((script) => script.default({ module_or_path: `${PROGRAM}_bg.wasm` })).catch(reject);
  });
}

/** @param {string} address */
async function fetchText(address) {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`Could not load ${response.url}: ${response.status}`);
  return response.text();
}

/**
 * Returns nothing if the job ends first.
 * @param {JobRequest} job
 * @param {RunRequest} request
 * @returns {Promise<Reply | undefined>}
 */
async function makeRun(job, { run, task, abort }) {
  engine.begin(run, task);
  for (let steps = 0; ; steps++) {
    if (steps % STEPS_BETWEEN_CHECKS === 0 && performance.now() >= sliceEnd) {
      await nextSlice();
      if (job !== current) return undefined;
    }
    if (steps === abort?.steps) return { done: engine.outcomeOfPanic(abort.reason) };
    try {
      const outcome = engine.step();
      if (outcome) return { done: outcome };
    } catch (error) {
      // A stack overflow is not a trap, and not a finding: a worker's stack may be smaller than the page's.
      if (abort || !(error instanceof WebAssembly.RuntimeError)) throw error;
      isSpent = true;
      return { aborted: { steps, reason: panicMessage ?? error.message } };
    }
  }
}

/** Lets the page's messages in. Unlike a timer, a message has no minimum delay. */
async function nextSlice() {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(null);
  });
  port1.close();
  sliceEnd = performance.now() + SLICE_MS;
}
