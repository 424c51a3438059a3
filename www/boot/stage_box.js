// Finds the box in which a lab's cluster will be drawn, before the module has loaded, and gives it to the shell as
// --box-left, --box-top, --box-width and --box-height.
//
// The layout is a function in Rust. crates/netsplit-web/src/shell/stage_boxes.rs tabulates it into stage_boxes.html,
// and tests that looking a window up as below gives the layout's own result.
(() => {
  const table = document.getElementById('stage-boxes');
  const shell = table?.parentElement;
  if (!table || !shell) return;

  /**
   * @typedef {[number, number, number, number, number]} Row The least height, then the box's distances from the left, top, right and bottom.
   * @typedef {[number, Row[]]} Column The least width, and its rows.
   * @type {Record<string, { usual: [number, number], fine: Column[], coarse: Column[] }>}
   */
  const kinds = JSON.parse(table.textContent || '{}');
  const options = new URLSearchParams(location.search.replace(/&amp;/g, '&'));
  const kind = kinds[options.get('embed') === '1' ? 'embed' : 'page'];
  /** @type {<T extends [number, ...unknown[]]>(entries: T[], size: number) => T} */
  const band = (entries, size) => entries.reduce((found, entry) => (entry[0] <= size ? entry : found));

  function place() {
    const { clientWidth, clientHeight } = document.documentElement;
    const fitting = Math.min(clientWidth / kind.usual[0], clientHeight / kind.usual[1]);
    const scale = Math.max(1, Math.floor(fitting * 20) / 20);
    const columns = matchMedia('(pointer: coarse)').matches ? kind.coarse : kind.fine;
    const [, ...distances] = band(band(columns, clientWidth / scale)[1], clientHeight / scale);
    const [left, top, right, bottom] = distances.map((distance) => distance * scale);
    const box = { left, top, width: clientWidth - left - right, height: clientHeight - top - bottom };
    for (const [name, length] of Object.entries(box)) shell?.style.setProperty(`--box-${name}`, `${length}px`);
  }

  shell.classList.toggle('is-embedded', kind === kinds.embed);
  place();
  addEventListener('resize', place);
})();
