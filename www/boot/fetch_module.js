// Stands in for `fetch` in the scripts that wasm-bindgen and wasm-split generate, which fetch nothing but modules:
// `cargo xtask build --release` bundles them with esbuild's `--inject`.

/** The workers of a search load the same script. */
const IS_PAGE = 'document' in globalThis;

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
  if (IS_PAGE && netsplit.unpack) return netsplit.unpack(String(address));
  if (IS_PAGE) netsplit.requested.push(new URL(address, location.href).href);
  // A part has dozens of files. Requesting them in one task would block a slow phone for a quarter of a second.
  turn = turn.then(nextTask);
  await turn;
  const response = await globalThis.fetch(address);
  if (!response.ok) throw new Error(`Could not load ${response.url}: ${response.status}`);
  if (IS_PAGE && String(address).endsWith('_bg.wasm')) showProgress(response.clone());
  if (response.headers.get('Content-Type') === 'application/wasm') return response;
  // Browsers compile a module while it arrives only if its host says that it is one, which some do not.
  return new Response(response.body, { headers: { 'Content-Type': 'application/wasm' } });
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

export { fetchModule as fetch };
