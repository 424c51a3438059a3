// Starts the page that is one file: `cargo xtask build` puts this text behind the script that wasm-bindgen made,
// so it can use what that has, and puts each module into an element.
//
// Nothing is fetched: from `file://`, in a sandbox or in `srcdoc` there is nowhere to fetch from.

/**
 * The module whose name ends in the last segment of this address.
 * @param {string} address
 */
function unpack(address) {
  const packed = /** @type {HTMLElement} */ (document.querySelector(`[data-module$="${address.split('/').pop()}"]`));
  const bytes = Uint8Array.from(atob(packed.textContent), (character) => character.charCodeAt(0));
  const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  // The text is as large as the module and no longer needed.
  packed.remove();
  return new Response(unpacked, { headers: { 'Content-Type': 'application/wasm' } });
}

netsplit.unpack = unpack;
const started = await __wbg_init({ module_or_path: unpack('_bg.wasm') });
dispatchEvent(new CustomEvent('TrunkApplicationStarted', { detail: { wasm: started } }));
