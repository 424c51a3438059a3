// Joins the late half of the module to the first one, and the engine to both when somebody opens a protocol that is a text.
//
// `cargo xtask build --release` splits the module and puts this text behind the script that wasm-bindgen made, so
// it can use what that has: `wasm` (the exports of the first half), `wasmModule` and `__wbg_get_imports`.
//
// The first half holds what a page without a link runs by itself. What people do before the late half is there is
// kept, and done once it is. Should somebody call what is not there all the same, a stand-in in each slot of the
// table that belongs to it waits for it; nothing else is different.

/** @typedef {{ file: URL, coming?: Promise<WebAssembly.Module>, module?: WebAssembly.Module, exports?: WebAssembly.Exports }} Part */

// `cargo xtask` writes the names of the files here.
/** @type {Part} */
const late = { file: new URL('LATE_FILE', import.meta.url) };
/** @type {Part} */
const engine = { file: new URL('ENGINE_FILE', import.meta.url) };
// Counted from the start of the module: its first pictures shall have the processor before the rest takes the line.
const PAUSE_MS = 250;

let isDressed = false;

netsplit.coming = () => [late, engine].filter((part) => part.coming && !part.module).map((part) => part.file.href);

// biome-ignore lint/correctness/noUnusedVariables: `cargo xtask` lets the script of wasm-bindgen wait for it.
const readyToStart = startsWhole() && prepareWhole();

// A run from a link may need anything from its first event on, so it starts when everything is there. So does a page
// that this machine keeps: it has everything at hand. And so does one that shall not move by itself, since the first half
// only knows a run that plays.
function startsWhole() {
  if (location.hash || location.search || matchMedia('(prefers-reduced-motion: reduce)').matches) return true;
  try {
    return Boolean(navigator.serviceWorker?.controller);
  } catch (_) {
    // Some frames may not ask for the worker.
    return true;
  }
}

// The style comes with it, so that it is there when the page is.
async function prepareWhole() {
  dress();
  try {
    await bring(late);
  } catch (_) {
    // Whoever needs it tries again, and says so.
  }
}

/**
 * Each part is fetched once. After a failure, whoever needs it tries again.
 * @param {Part} part
 */
async function bring(part) {
  part.coming ??= fetch(part.file).then(compiled);
  try {
    part.module = await part.coming;
    return part.module;
  } catch (error) {
    part.coming = undefined;
    throw error;
  }
}

/**
 * Browsers compile a module while it arrives only if its host says that it is one, which some do not. The first half comes
 * through here too.
 * @param {Response} response
 */
async function compiled(response) {
  if (!response.ok) throw new Error(`Could not load ${response.url}: ${response.status}`);
  const isNamed = response.headers.get('Content-Type') === 'application/wasm';
  return isNamed ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/** @param {Part} part @param {WebAssembly.Module} module */
function join(part, module) {
  if (part.exports) return;
  const others = { first: wasm, late: late.exports || {} };
  part.exports = new WebAssembly.Instance(module, { ...__wbg_get_imports(), ...others }).exports;
  if (part === late) beWhole();
}

function beWhole() {
  netsplit.awaitsRest = false;
  // Not at once: this may be called from the middle of the module.
  setTimeout(() => {
    dispatchEvent(new Event('netsplit:whole'));
    doKept();
  });
}

// The style of what comes late lies beside the style sheet that is there.
function dress() {
  if (isDressed) return;
  isDressed = true;
  const worn = /** @type {HTMLLinkElement} */ (document.querySelector('link[rel="stylesheet"]'));
  const rest = /** @type {HTMLLinkElement} */ (worn.cloneNode());
  rest.href = worn.href.replace(/\.css$/, '_late.css');
  worn.after(rest);
}

async function joinSoon() {
  dress();
  if (late.exports) return;
  try {
    join(late, await bring(late));
  } catch (error) {
    // Nobody misses anything yet if nothing was done.
    if (kept.length > 0) netsplit.fail({ isNotLoaded: true, detail: error });
    else console.warn('the late half did not arrive', error);
  }
}

async function bringEngine() {
  document.body.setAttribute('aria-busy', 'true');
  try {
    const [rest, module] = await Promise.all([late, engine].map(bring));
    join(late, rest);
    join(engine, module);
  } finally {
    document.body.removeAttribute('aria-busy');
  }
}

// What a stand-in calls. A module cannot wait, so this is one of the few uses of a synchronous request. It joins one part:
// where the other is missing, its own stand-in is called next.
function joinNow() {
  dress();
  const part = late.exports ? engine : late;
  try {
    join(part, new WebAssembly.Module(fetchNow(part)));
  } catch (error) {
    netsplit.fail({ isNotLoaded: true, detail: error });
    throw error;
  }
}

/**
 * Read as text, since a synchronous request gives no bytes: this character set keeps each byte in a character.
 * @param {Part} part
 */
function fetchNow(part) {
  const request = new XMLHttpRequest();
  request.open('GET', part.file, false);
  request.overrideMimeType('text/plain; charset=x-user-defined');
  request.send();
  if (request.status !== 200) throw new Error(`Could not load ${part.file}: ${request.status}`);
  return Uint8Array.from(request.responseText, (character) => character.charCodeAt(0));
}

// ---- What is done before the late half is there --------------------------------------------------------------

// Done again later, so the browser shall not do them now.
const DONE_LATER = ['click', 'contextmenu', 'submit', 'drop'];
const KEPT = [...DONE_LATER, 'pointerdown', 'pointermove', 'pointerup', 'pointercancel', 'keydown', 'keyup', 'input',
  'change', 'hashchange'];
// These only say where the pointer and the focus are. A file may be dropped where `dragover` is prevented.
const PASSED_OVER = ['pointerover', 'pointerleave', 'focusin', 'focusout', 'focus', 'blur', 'dragover', 'dragleave'];

/** @type {{ event: Event, again: Event }[]} */
const kept = [];

/** @param {Event} event */
function keep(event) {
  // What this file repeats passes, as do the events of other scripts, and what is done to the overlay of a failure.
  if (!event.isTrusted || document.querySelector('dialog.failure')) return;
  event.stopImmediatePropagation();
  if (event.type === 'dragover' || DONE_LATER.includes(event.type)) event.preventDefault();
  const isHover = event instanceof PointerEvent && event.type === 'pointermove' && event.buttons === 0;
  if (isHover || PASSED_OVER.includes(event.type)) return;
  kept.push({ event, again: copied(event) });
  document.body.setAttribute('aria-busy', 'true');
  joinSoon();
}

/**
 * An event of the same kind with the same properties.
 * @param {any} event
 * @returns {Event}
 */
function copied(event) {
  if (!event.dataTransfer) return new event.constructor(event.type, event);
  // The browser empties what is dropped once the event is over.
  const dataTransfer = new DataTransfer();
  for (const file of event.dataTransfer.files) dataTransfer.items.add(file);
  return new DragEvent(event.type, { bubbles: true, cancelable: true, dataTransfer });
}

function listenFirst(/** @type {boolean} */ isListening) {
  for (const name of [...KEPT, ...PASSED_OVER]) {
    if (isListening) addEventListener(name, keep, true);
    else removeEventListener(name, keep, true);
  }
}

// One at a time, as they came, so that the page can draw in between; what is done meanwhile stands behind them.
async function doKept() {
  for (let next = kept.shift(); next; next = kept.shift()) {
    next.event.target?.dispatchEvent(next.again);
    await new Promise((resolve) => setTimeout(resolve));
  }
  listenFirst(false);
  document.body.removeAttribute('aria-busy');
}

// ---- Stand-ins --------------------------------------------------------------------------------------------

// A number in three bytes, where the format allows one to five.
/** @type {(value: number) => number[]} */
const number = (value) => [(value & 127) | 128, ((value >> 7) & 127) | 128, value >> 14];
/** @type {(items: number[][]) => number[]} */
const list = (items) => [...number(items.length), ...items.flat()];
/** @type {(id: number, content: number[]) => number[]} */
const section = (id, content) => [id, ...number(content.length), ...content];
/** @type {(name: string) => Uint8Array} */
const noted = (name) => new Uint8Array(WebAssembly.Module.customSections(wasmModule, name)[0]);

/**
 * A stand-in calls `joinNow`, then what stands in its slot by then, with the same parameters.
 * @param {number} slot
 * @param {number} type
 * @param {number} parameters
 */
function standIn(slot, type, parameters) {
  const passed = Array.from({ length: parameters }, (_, local) => [0x20, local]).flat();
  const code = [0, 0x10, 0, ...passed, 0x41, ...number(slot), 0x11, ...number(type), 0, 0x0b];
  return [...number(code.length), ...code];
}

// A module that imports `joinNow` and the table, and fills its slots: made here, because its hundreds of
// functions are all alike. The last type is that of `joinNow`.
function standIns() {
  const [types, parameters] = [noted('types'), noted('parameters')];
  const bytes = [...noted('slots')];
  const upper = bytes.splice(bytes.length / 2);
  const typesOfSlots = bytes.map((lower, slot) => lower + 256 * upper[slot]);
  // Types are counted from 1: 0 is a slot of the first half.
  const slots = typesOfSlots.flatMap((type, slot) => (type > 0 ? [[slot, type - 1]] : []));
  const imports = [[1, 0x61, 1, 0x6a, 0, ...number(parameters.length - 1)], [1, 0x61, 1, 0x74, 1, 0x70, 0, 0]];
  return new Uint8Array([
    0, 0x61, 0x73, 0x6d, 1, 0, 0, 0,
    ...types,
    ...section(2, list(imports)),
    ...section(3, list(slots.map(([, type]) => number(type)))),
    ...section(9, list(slots.map(([slot], place) => [0, 0x41, ...number(slot), 0x0b, 1, ...number(place + 1)]))),
    ...section(10, list(slots.map(([slot, type]) => standIn(slot, type, parameters[type])))),
  ]);
}

// Called between the making of the first half and its start.
// biome-ignore lint/correctness/noUnusedVariables: `cargo xtask` writes the call into the script of wasm-bindgen.
function prepareLateHalf() {
  const module = new WebAssembly.Module(standIns());
  new WebAssembly.Instance(module, { a: { j: joinNow, t: wasm['0t'] } });
  netsplit.engine = () => (engine.exports ? undefined : bringEngine());
  if (late.module) {
    dress();
    join(late, late.module);
    return;
  }
  netsplit.awaitsRest = true;
  listenFirst(true);
  addEventListener('TrunkApplicationStarted', () => setTimeout(joinSoon, PAUSE_MS));
}
