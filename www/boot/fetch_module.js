// Stands in for `fetch` and `WebAssembly.instantiateStreaming` in the scripts that wasm-bindgen and wasm-split
// generate, which fetch nothing but modules:
// `cargo xtask build --release` bundles them with esbuild's `--inject`.

import INLINED_MODULES from 'inlined-modules';

/** The workers of a search load the same script. */
const IS_PAGE = 'document' in globalThis;

/** Downloads of parts count as stalled when none of them has received a byte for this long. */
const STALLED_AFTER_MS = 15_000;
/** How often a file is requested, or compiled, before its part fails. */
const ATTEMPTS = 3;

/**
 * The downloads of parts that are in progress.
 * @type {Set<AbortController>}
 */
const downloads = new Set();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let watchdog;

/** Resolves when the request before has been sent. */
let turn = Promise.resolve();

/**
 * Unlike a timer, a message is not delayed in a hidden page.
 * @returns {Promise<void>}
 */
function nextTask() {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}

/**
 * @param {string | URL} address
 * @returns {Promise<Response>}
 */
async function fetchModule(address) {
  const inlined = INLINED_MODULES[String(address).replace(/.*\//, '')];
  if (inlined) return asModule(Uint8Array.from(atob(inlined), (byte) => byte.charCodeAt(0)));
  if (IS_PAGE && netsplit.unpack) return netsplit.unpack(String(address));
  if (IS_PAGE) netsplit.requested.push(new URL(address, location.href).href);
  // Requesting all files of a part in one task would block a slow phone.
  turn = turn.then(nextTask);
  await turn;
  const response = await (String(address).endsWith('_bg.wasm') ? fetchMain(address) : fetchPart(address));
  if (response.headers.get('Content-Type') === 'application/wasm') return response;
  // Browsers compile a module while it arrives only if its host says that it is one, which some do not.
  return asModule(response.body);
}

/** @param {BodyInit | null} body */
function asModule(body) {
  return new Response(body, { headers: { 'Content-Type': 'application/wasm' } });
}

/**
 * @param {string | URL} address
 * @param {RequestInit} [options]
 */
async function request(address, options) {
  const response = await globalThis.fetch(address, options);
  if (!response.ok) throw new Error(`Could not load ${response.url}: ${response.status}`);
  return response;
}

/** @param {string | URL} address */
async function fetchMain(address) {
  const response = await request(address);
  if (IS_PAGE) showProgress(response.clone());
  return response;
}

/**
 * Resolves once the whole file has arrived, so that a download that stalls or breaks halfway can start again.
 * @param {string | URL} address
 */
async function fetchPart(address) {
  for (let attempt = 1; ; attempt += 1) {
    const download = new AbortController();
    downloads.add(download);
    restartWatchdog();
    try {
      const response = await request(address, { signal: download.signal });
      const reader = response.clone().body?.getReader();
      while (reader && !(await reader.read()).done) restartWatchdog();
      return response;
    } catch (error) {
      if (attempt < ATTEMPTS) continue;
      throw download.signal.aborted ? new Error(`Could not load ${address}: the download stalled`) : error;
    } finally {
      downloads.delete(download);
      if (downloads.size === 0) clearTimeout(watchdog);
    }
  }
}

/** One timer serves all downloads, because on a slow connection a file receives nothing while others have their turn. */
function restartWatchdog() {
  clearTimeout(watchdog);
  watchdog = setTimeout(() => downloads.forEach((download) => download.abort()), STALLED_AFTER_MS);
}

/**
 * Counts the bytes of the main module as they arrive. Its length is not the header's, which counts compressed bytes.
 * @param {Response} response
 */
async function showProgress(response) {
  const bar = /** @type {HTMLProgressElement | null} */ (document.querySelector('.shell-progress'));
  const reader = response.body?.getReader();
  if (!bar || !reader) return;
  bar.max = MAIN_MODULE_BYTES;
  bar.value = 0;
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) bar.value += read.value.length;
  } catch (_) {
    // Whoever compiles the module meets the same error, and reports it.
  }
  // How long the start takes, and a part that the link may need, is not known.
  bar.removeAttribute('value');
}

/**
 * On a busy machine, WebKit sometimes never finishes with a module. So one that stalls is compiled again, and the
 * first result counts.
 * @param {Response} response
 */
async function compile(response) {
  const arriving = response.clone().arrayBuffer();
  const attempts = [WebAssembly.compileStreaming(response)];
  await Promise.race([arriving, ...attempts]);
  for (;;) {
    /** @type {Promise<undefined>} */
    const stalled = new Promise((resolve) => setTimeout(resolve, STALLED_AFTER_MS));
    const module = await Promise.race([...attempts, stalled]);
    if (module) return module;
    if (attempts.length === ATTEMPTS) throw new Error(`Could not load ${response.url}: compiling it stalled`);
    attempts.push(WebAssembly.compile(await arriving));
  }
}

/**
 * Instantiation writes to the memory that all modules share, so it cannot be repeated. Done synchronously, it
 * cannot get lost either.
 * @param {Response | Promise<Response>} source
 * @param {WebAssembly.Imports} imports
 */
async function instantiate(source, imports) {
  const module = await compile(await source);
  try {
    return { module, instance: new WebAssembly.Instance(module, imports) };
  } catch (error) {
    // Chrome refuses to instantiate large modules synchronously.
    if (!(error instanceof RangeError)) throw error;
    return { module, instance: await WebAssembly.instantiate(module, imports) };
  }
}

export { fetchModule as fetch, instantiate as 'WebAssembly.instantiateStreaming' };
