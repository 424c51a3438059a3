// Shows the still picture of the link's lab, in the box in which the stage will draw the cluster. The shell gets that as
// --box-left, --box-top, --box-width and --box-height, and the sizes of the nodes as --server-size and --client-size.
// A link to a lab's start gets the lab's first frame in place of that picture.
//
// The layout is a function in Rust. crates/netsplit-web/src/shell/stage_boxes.rs tabulates it into stage_boxes.html,
// and tests that looking a window up as below gives the layout's own result.
netsplit.opening?.then(({ picture, start }) => {
  const table = document.getElementById('stage-boxes');
  const shell = table?.parentElement;
  const options = new URLSearchParams(location.search.replace(/&amp;/g, '&'));
  const isEmbedded = options.get('embed') === '1';
  shell?.classList.toggle('is-embedded', isEmbedded);
  // The table does not know these layouts, and a page without an address opens a document of its own.
  const isElsewhere = options.has('present') || options.has('zoom') || location.protocol === 'about:';
  if (!table || !shell || !picture || isElsewhere) return;

  /**
   * @typedef {[number, number, number, number, number]} Row The least height, then the box's distances from the left, top, right and bottom.
   * @typedef {[number, Row[]]} Column The least width, and its rows.
   * @type {Record<string, { usual: [number, number], fine: Column[], coarse: Column[] }>}
   */
  const kinds = JSON.parse(table.textContent || '{}');
  const plain = kinds[isEmbedded ? 'embed' : 'page'];
  const kind = kinds[(isEmbedded ? 'embed' : 'page') + ('logs' in picture.dataset ? ' with logs' : '')];
  // The frames are in English.
  const frames = netsplit.wordsFile() ? [] : [...shell.querySelectorAll('template')];
  const frame = frames.find((it) => start && it.dataset.frame?.split(' ').includes(start))?.content;
  const pointer = () => (matchMedia('(pointer: coarse)').matches ? 'coarse' : 'fine');
  /** @type {<T extends [number, ...unknown[]]>(entries: T[], size: number) => T} */
  const band = (entries, size) => entries.reduce((found, entry) => (entry[0] <= size ? entry : found));

  function place() {
    const { clientWidth, clientHeight } = document.documentElement;
    const fitting = Math.min(clientWidth / kind.usual[0], clientHeight / kind.usual[1]);
    const scale = Math.max(1, Math.floor(fitting * 20) / 20);
    /** @param {typeof kind} of */
    function boxOf(of) {
      const [, ...distances] = band(band(of[pointer()], clientWidth / scale)[1], clientHeight / scale);
      const [left, top, right, bottom] = distances.map((distance) => distance * scale);
      return { left, top, width: clientWidth - left - right, height: clientHeight - top - bottom };
    }
    const box = boxOf(kind);
    for (const [name, length] of Object.entries(box)) shell?.style.setProperty(`--box-${name}`, `${length}px`);
    // As `Layout::sizes` does for a lab's few servers.
    const room = Math.min(box.height * 0.1, box.width * 0.075) / scale;
    const server = Math.min(room >= 15 ? Math.max(room, 20) : room, 42);
    const client = Math.min(server * 0.7, server * 0.4 + 6);
    shell?.style.setProperty('--server-size', String(server * scale));
    shell?.style.setProperty('--client-size', String(client * scale));
    showFrame(box, boxOf(plain), server, scale);
  }

  /**
   * @typedef {{ width: number, height: number }} Size
   * @param {Size} cluster
   * @param {Size} whole The box of the cluster and the logs together.
   * @param {number} server The radius of a server before the page is scaled.
   * @param {number} scale
   */
  function showFrame(cluster, whole, server, scale) {
    const drawing = frame?.querySelector(`[data-size="${server >= 34 ? 'large' : 'small'}"]`);
    if (!drawing || !shell || !picture) return;
    const isBeside = whole.width > cluster.width;
    const hasLogs = isBeside || whole.height > cluster.height;
    const logs = hasLogs && frame?.querySelector(`[data-logs="${isBeside ? 'large' : 'small'}"]`);
    const [x, y] = isBeside ? [cluster.width, 0] : [0, cluster.height];
    const numbers = {
      '--frame-scale': (server * scale) / Number(drawing.getAttribute('data-radius')),
      '--page-scale': scale,
      '--logs-x': `${(x + whole.width) / 2}px`,
      '--logs-y': `${(y + whole.height) / 2}px`,
    };
    for (const [name, value] of Object.entries(numbers)) shell.style.setProperty(name, String(value));
    picture.replaceChildren(...[drawing, logs].flatMap((part) => (part ? [part.cloneNode(true)] : [])));
    const invitation = frame?.querySelector(`[data-pointer="${pointer()}"]`)?.textContent;
    shell.querySelector('.shell-invitation')?.replaceChildren(invitation ?? '');
    shell.classList.add('has-frame');
    shell.classList.toggle('is-narrow', whole.width / scale < 560);
  }

  /**
   * embed.js hides its frame until there is something to see.
   * @param {boolean} isLive
   */
  function tellHost(isLive) {
    if (isEmbedded && parent !== window) parent.postMessage({ subject: 'netsplit.shown', live: isLive }, '*');
  }

  place();
  addEventListener('resize', place);
  picture.classList.add('is-shown');
  shell.classList.add('has-picture');
  tellHost(false);
  new MutationObserver((_, observer) => {
    observer.disconnect();
    tellHost(true);
  }).observe(/** @type {Node} */ (shell.parentNode), { childList: true });
});
