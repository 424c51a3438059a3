// <netsplit-lab>: a lab of Netsplit in any page. One file, no dependency, no build step.
//
//   <script async src="https://example.org/netsplit/embed.js"></script>
//   <netsplit-lab scenario="raft/minority-leader" step="300"><img src="poster.svg" alt="…"></netsplit-lab>
//
// What the element contains is its poster: it stands there in print, without scripts, and until the lab runs;
// poster="lab-{theme}.svg" is another one for the screen, in the host's theme. The lab itself is a frame that is
// fetched when it comes near the viewport and pauses when it leaves it.
// A link such as <a href="do:heal">, or an element with data-netsplit="heal", acts on the nearest lab.
// A code fence in the language `netsplit` becomes such an element, with its text as the poster. If it shows a diagram
// or a small cluster, embed/figures.js draws that without a frame; it also draws the pictures for paper.
// embed/demo.html beside this file shows everything that it can be told and asked.
(() => {
  'use strict';
  if (customElements.get('netsplit-lab')) return;

  // The page lies beside this script, wherever that is. A module is not told which element it came from.
  const script = document.currentScript || document.querySelector('script[src*="embed.js"]');
  const BESIDE = /** @type {HTMLScriptElement} */ (script)?.src || location.href;

  // Which run it is stands in the fragment, which reaches no server; how it is shown stands in the query.
  const RUN = ['scenario', 's', 'src', 'lesson', 'seed', 't', 'step', 'h', 'vs', 'draft', 'exercise', 'markdown', 'sites', 'sequence'];
  const LOOK = ['play', 'speed', 'controls', 'panels', 'lock', 'verdict', 'motion', 'lang', 'zoom', 'present', 'allowLinks'];
  const LOST_TEXT = 'This <netsplit-lab> has lost its text: Markdown has closed it before <pre>. Use a code fence in the language netsplit instead.';
  const PATIENCE_MS = 15000;
  // A lab that stands for a code fence.
  const FIGURE = 'netsplit-lab[data-fence]';
  // A picture that `netsplit picture` has made of a fence.
  const PICTURE = 'img[title=Netsplit]';
  // The small figure that such a picture has brought with it.
  const UNPACKED = 'netsplit-figure[data-picture]';
  // With one of these, an element's content is only a poster.
  const NAMES_A_RUN = '[scenario], [s], [src], [lesson], [sites], [sequence]';

  // `::before` gives it a width inside a box that fits its content, such as a <figure>.
  // Not a <style> element, which a strict content security policy of the host would refuse.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host { display: block; position: relative; aspect-ratio: 16 / 10; overflow: hidden; break-inside: avoid }
    :host([hidden]) { display: none }
    iframe { position: absolute; inset: 0; width: 100%; height: 100%; border: 0; visibility: hidden }
    img, ::slotted(*) { display: block; width: 100%; height: 100%; object-fit: contain; margin: 0 }
    a { position: absolute; inset: auto 0 0; padding: 8px; text-align: center; color: LinkText; background: Canvas }
    pre {
      position: absolute; inset: 0; margin: 0; padding: 16px 16px 48px; overflow: auto;
      font: 15px / 1.5 ui-monospace, monospace; text-align: left; white-space: pre-wrap;
    }
    :host([data-fence]), :host([data-picture]) {
      box-sizing: border-box; width: 100%; height: 540px; margin: 1em 0;
      border: 1px solid #8886; border-radius: 8px;
    }
    :host([data-small][data-drawn]) { border: 0 }
    :host::before { content: ''; display: grid; grid-template-columns: minmax(0, 720px) }
    :host([data-drawn]) pre, :host(:not([data-drawn])) netsplit-picture, .live netsplit-picture { visibility: hidden }
    .paper { display: none }
    .live iframe, .still iframe { visibility: visible }
    .live .poster { visibility: hidden }
    @media (max-width: 520px) { :host { aspect-ratio: 3 / 4 } }
    @media print {
      :host { aspect-ratio: auto; height: auto !important }
      iframe, a, img.poster, [data-own] .paper ~ .paper { display: none }
      .live .poster { visibility: visible }
      .paper { display: block }
      pre { position: static; padding: 0 }
      :host([data-paper]) { border: 0 }
      :host([data-paper]) pre { display: none }
      netsplit-picture { visibility: visible !important }
      :host([data-picture]), :host([data-fence]:not([data-paper], [data-question])) { display: none !important }
    }`);

  // ---- The host's theme -------------------------------------------------------------------------------------

  // mdBook, Docusaurus, Sphinx, MkDocs Material, MyST and Bootstrap, in the words that each uses.
  /** @type {Record<string, RegExp>} */
  const WORDS = { dark: /^(dark|slate|coal|navy|ayu)$/, light: /^(light|default|rust)$/ };
  const THEME_ATTRIBUTES = ['class', 'data-theme', 'data-md-color-scheme', 'data-bs-theme'];
  const systemIsDark = matchMedia('(prefers-color-scheme: dark)');

  function themeByName() {
    for (const element of [document.body, document.documentElement]) {
      const words = THEME_ATTRIBUTES.map((name) => element?.getAttribute(name) || '').join(' ').split(/\s+/);
      for (const theme in WORDS) if (words.some((word) => WORDS[theme].test(word))) return theme;
    }
  }

  // A computed colour stays in the colour space in which it was written, so a canvas converts it. Plain RGB is read
  // directly, since a browser that resists fingerprinting falsifies pixels.
  /** @param {string} colour */
  function rgbaOf(colour) {
    const pen = !colour.startsWith('rgb') && document.createElement('canvas').getContext('2d');
    if (!pen) return (colour.match(/[\d.]+/g) || []).map(Number);
    pen.fillStyle = colour;
    pen.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = pen.getImageData(0, 0, 1, 1).data;
    return [red, green, blue, alpha / 255];
  }

  // A host that names no theme has a colour behind the lab all the same.
  /** @param {Element} element */
  function themeByColour(element) {
    for (let behind = /** @type {Element | null} */ (element); behind; behind = behind.parentElement) {
      const [red = 0, green = 0, blue = 0, alpha = 1] = rgbaOf(getComputedStyle(behind).backgroundColor);
      if (alpha > 0.5) return red * 0.3 + green * 0.6 + blue * 0.1 < 128 ? 'dark' : 'light';
    }
    // The computed style does not reflect the meta element.
    const meta = document.querySelector('meta[name=color-scheme]')?.getAttribute('content') || '';
    const scheme = getComputedStyle(element).colorScheme.replace('normal', meta);
    return scheme.includes('dark') && (!scheme.includes('light') || systemIsDark.matches) ? 'dark' : 'light';
  }

  // ---- The text of a sequence -------------------------------------------------------------------------------

  // `cargo xtask accept` writes this list.
  const SYSTEMS = ['raft', 'quorums', 'cp', 'ap', 'multi-paxos', 'paxos', 'two-phase-commit', 'leader-follower', 'lease-lock', 'broadcast', 'snapshot'];
  const BULLET = /^(\(?\d+[.)]|[-*+\u2022\u2013])\s*/;
  // What highlighters put into a block beside its code.
  const DECORATIONS = 'button, nav, .buttons, .linenos, .lineno, .ln, [style*="user-select"]';

  /** @param {string} text */
  const sayingLines = (text) =>
    text.split('\n').map((line) => line.trim().replace(BULLET, '')).filter((line) => line && !line.startsWith('#'));
  /** @type {(names: string[], line: string) => boolean} */
  const beginsWith = (names, line) =>
    new RegExp(`^(${names.join('|').replaceAll('-', '[-_ ]?')}|script|messages|history|[\\w-]+@\\d+)(?![\\w-])`, 'i').test(line);

  /**
   * Whether a text begins with a system, or with typed logs, perhaps below a heading. The page finds all other mistakes.
   * @param {string} text
   */
  function isSequence(text) {
    const [first = '', ...others] = sayingLines(text);
    const rows = [first, ...others].slice(0, 4).filter((line) => /^[| ]*\p{L}([\p{L}\d]*\d)? *[(:|=\t]/u.test(line));
    return beginsWith(SYSTEMS, first) || /^[\w ]+[:(]/.test(first) || rows.length > 1 || /^\w+ *[|=].*[;/]/.test(first);
  }

  /**
   * The height to reserve for a text that needs no frame, and whether it may be a small figure. It is rather too much,
   * because a picture that the reader sees must fit into it.
   * @param {string} text
   * @param {number} width
   * @returns {[number, boolean?]}
   */
  function roomFor(text, width) {
    const [first, ...lines] = sayingLines(text.split(/^\s*code:/im)[0]);
    const count = (/** @type {RegExp} */ pattern) => lines.filter((line) => pattern.test(line)).length;
    const chosen = lines.filter((line) => /^show (diagram|cluster|logs)/i.test(line)).at(-1);
    const offers = count(/^offers? /i);
    const isScript = beginsWith(SYSTEMS.slice(SYSTEMS.indexOf('paxos')), first);
    const isImplied = (isScript && !offers) || count(/^show lanes/i) || isQuestion(text);
    if (chosen ? !/diagram/i.test(chosen) : !isImplied) {
      if (/logs/i.test(chosen ?? '') || /^\S+ +([6-9]|\d\d|(\w+[ ,]+){5}\w)/.test(first)) return [0];
      // A log, quorums, a switch and the servers' buttons each take about one row, and so do buttons below their clients.
      const rows = +!/^[ac]p/i.test(first) + count(/^offer set/i) + Math.min(2, count(/^offer (?!set|wall|no )(?!.* at )/i));
      const isStacked = offers > 0 && !/^\w+ +(2|\w+\W+\w+)$/.test(first);
      return [(230 + 44 * (rows + +isStacked)) * Math.min(1.25, width < 358 ? 1.14 : width / 358), true];
    }
    const events = lines.length - count(/^(show|set|flaw|offer|expect|["“„«])|\?$/i);
    const notes = 50 * count(/\?$/) + 20 * count(/^["“„«]/);
    if (/^history/i.test(first)) return [44 * events + (isQuestion(text) ? 100 : 230) + notes];
    return [/^messages/i.test(first) ? 190 + 20 * events + notes : 170 + 80 * events + 24 * count(/^expect/i) + notes];
  }

  /**
   * The code in a node. `innerText` would lose the line breaks of a hidden block.
   * @param {Node} node
   * @returns {string}
   */
  function codeOf(node) {
    if (node instanceof Text) return node.data;
    if (!(node instanceof Element) || node.matches(DECORATIONS)) return '';
    const code = [...node.childNodes].map(codeOf).join('');
    return node.matches('br, tr, .token-line') && !code.endsWith('\n') ? code + '\n' : code;
  }

  /**
   * The sequence in an element, or an empty string.
   * @param {Element} element
   */
  function sequenceIn(element) {
    // nbconvert repeats the fence's language as the first line.
    const text = codeOf(element.querySelector('code') || element).replace(/^netsplit\n/, '');
    return isSequence(text) ? text.trimEnd() : '';
  }

  // The page's reader ignores bullets, case, commas, “and” and invisible characters, so these look only at letters.
  /** @param {string} text */
  const lettersOf = (text) => text.replace(/[^a-z]/gi, '');
  /** @param {string} text */
  const isQuestion = (text) => /show(and)*question/i.test(lettersOf(text));

  /**
   * What a reader may see of a text. Of a question, that is what stands above its first inquiry, without any prose.
   * @param {string} text
   */
  function shownPartOf(text) {
    if (!isQuestion(text)) return text;
    const lines = text.split(/[\n-\r\x85\u2028\u2029]/).map((line) => line.split('#')[0]);
    const end = lines.findIndex((line) => /expect|impossible|whocan|can(entry|index)/i.test(lettersOf(line)));
    return lines.slice(0, end < 0 ? undefined : end).filter((line) => !/^[\W\d]*["“”„«»]/.test(line)).join('\n');
  }

  /** @param {string} ascii */
  function crc32(ascii) {
    let crc = -1;
    for (const letter of ascii) {
      crc ^= letter.charCodeAt(0);
      for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
    }
    return ~crc >>> 0;
  }

  /**
   * A text as the uncompressed payload of a link, which `link/codec.rs` defines.
   * @param {string} text
   */
  function payloadOf(text) {
    const bytes = Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte));
    const base64 = btoa(bytes.join('')).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
    return `j1.${base64}.${crc32(base64).toString(16).padStart(8, '0')}`;
  }

  // ---- What all labs of a page share ------------------------------------------------------------------------

  /** @type {Set<NetsplitLab>} */
  const labs = new Set();
  /** @param {Element} element */
  const themeOf = (element) => themeByName() || themeByColour(element);
  function paintAll() {
    labs.forEach((lab) => lab.paint());
    for (const figure of document.querySelectorAll(UNPACKED)) figure.setAttribute('theme', themeOf(figure));
  }
  /** @type {(margin: string, then: (lab: NetsplitLab, isThere: boolean) => void) => IntersectionObserver} */
  const watch = (margin, then) => new IntersectionObserver(
    (entries) => entries.forEach((entry) => then(/** @type {NetsplitLab} */ (entry.target), entry.isIntersecting)), { rootMargin: margin });
  const near = watch('60% 0%', (lab, isNear) => isNear && !lab.matches('[data-drawing]') && lab.start());
  const seen = watch('0%', (lab, isSeen) => lab.see(isSeen));

  const themes = new MutationObserver(paintAll);
  const watched = { attributes: true, attributeFilter: [...THEME_ATTRIBUTES, 'style'] };
  themes.observe(document.documentElement, watched);
  systemIsDark.addEventListener('change', paintAll);
  // A colour that changes slowly is known at its end.
  addEventListener('transitionend', ({ target }) => target === document.body && paintAll());
  addEventListener('message', ({ source, data, origin }) => {
    labs.forEach((lab) => source && source === lab.frame?.contentWindow && data && lab.hear(data, origin));
  });

  // ---- Students' work ---------------------------------------------------------------------------------------

  // Safari empties the storage of a frame from another site when it quits, so labs keep their work in the host's.
  function siteStorage() {
    try {
      return top?.localStorage;
    } catch {
      // Storage is blocked, or the host is itself inside another site. A lab that is lent nothing tells its student.
      return undefined;
    }
  }

  addEventListener('storage', ({ key }) => labs.forEach((lab) => key && lab.lend(key)));

  // ---- Actions in the host's text ---------------------------------------------------------------------------

  /** @type {(element: Element, type: string, detail: { text?: string }) => void} */
  const tell = (element, type, detail) => {
    if (type === 'error') console.warn('netsplit-lab:', detail.text, element);
    element.dispatchEvent(new CustomEvent('netsplit-' + type, { detail, bubbles: true, composed: true }));
  };

  /** @param {Element} control */
  function labOf(control) {
    const id = control.getAttribute('data-lab');
    const { top } = control.getBoundingClientRect();
    const slide = control.closest('svg[data-marpit-svg]');
    /** @param {NetsplitLab} lab */
    const distance = (lab) => {
      const box = lab.getBoundingClientRect();
      // Marp draws each slide as an SVG, and stacks them all at one place.
      return box.height && lab.closest('svg[data-marpit-svg]') === slide ? Math.max(box.top - top, top - box.bottom) : 1e9;
    };
    const candidates = [...labs].filter((lab) => id ? lab.id === id : !lab.matches(FIGURE + ', [data-picture]'));
    return candidates.sort((one, other) => distance(one) - distance(other))[0];
  }

  addEventListener('click', (event) => {
    const control = /** @type {Element} */ (event.target).closest?.('a[href^="do:"], [data-netsplit]');
    if (!control) return;
    event.preventDefault();
    const lab = labOf(control);
    if (!lab) return tell(control, 'error', { text: 'no lab for this action: check its data-lab' });
    // Markdown renderers escape the | and > of a wall.
    const actions = control.getAttribute('data-netsplit') ?? unescape(/** @type {HTMLAnchorElement} */ (control).href);
    lab.scrollIntoView({ block: 'nearest', behavior: matchMedia('(prefers-reduced-motion)').matches ? 'auto' : 'smooth' });
    lab.do(actions).catch((error) => tell(lab, 'error', { text: error.message }));
  }, true);

  /** @type {(name: string, value: any) => string} */
  const written = (name, value) =>
    name + '=' + encodeURIComponent(value).replace(/%(2C|2F|3A|40)/g, decodeURIComponent);
  /** @type {(name: string, given?: object) => any} */
  const make = (name, given) => Object.assign(document.createElement(name), given);
  let lastCall = 0;

  /** @type {boolean | undefined} */
  let hasPictureScript;
  /** Loads the scripts that draw pictures, unless that has failed. Without them, each figure falls back on its own frame. */
  function canDraw() {
    if (hasPictureScript !== undefined) return hasPictureScript;
    const onerror = () => {
      hasPictureScript = false;
      labs.forEach((lab) => lab.useFrame());
    };
    const { nonce } = /** @type {HTMLElement} */ (script) ?? {};
    try {
      for (const name of ['player', 'figures']) {
        document.head.append(make('script', { src: new URL(`embed/${name}.js`, BESIDE), async: false, nonce, onerror }));
      }
      hasPictureScript = true;
    } catch {
      // A host that requires Trusted Types lets no script add another.
      hasPictureScript = false;
    }
    return hasPictureScript;
  }

  /** @type {(text: string, theme: string) => HTMLElement} */
  function pictureOf(text, theme) {
    const picture = make('netsplit-picture');
    picture.setAttribute('text', text);
    picture.setAttribute('theme', theme);
    return picture;
  }

  class NetsplitLab extends HTMLElement {
    static observedAttributes = [...RUN, ...LOOK.map((name) => name.toLowerCase()), 'theme', 'resize', 'poster', 'page'];

    #box = make('div');
    #calls = new Map();
    #targetOrigin = '';
    #isSeen = false;
    #resumes = false;
    #changed = new Set();
    /** The sequence that is shown, if it was given as readable text. */
    #text = '';
    /** Whether Markdown has closed the element before its text. */
    #isLost = false;

    constructor() {
      super();
      const root = this.attachShadow({ mode: 'open' });
      root.adoptedStyleSheets = [sheet];
      root.append(this.#box);
    }

    connectedCallback() {
      labs.add(this);
      if (document.body) themes.observe(document.body, watched);
      this.stop();
      near.observe(this);
      seen.observe(this);
    }

    disconnectedCallback() {
      labs.delete(this);
      near.unobserve(this);
      seen.unobserve(this);
      this.stop();
    }

    // ---- Commands: each promises the frame's answer, and starts the lab if need be --------------------------

    // These two are also attributes, which a framework such as Vue sets as properties.
    /** @returns {any} */
    get play() { return () => this.#call('play'); }
    set play(value) { this.setAttribute('play', value); }
    /** @returns {any} */
    get step() { return (count = 1) => this.#call('step', { count }); }
    set step(value) { this.setAttribute('step', value); }
    pause() { return this.#call('pause'); }
    reset() { return this.#call('reset'); }
    /** @param {number | { step: number }} to Microseconds of virtual time, or `{ step }`. */
    seek(to) { return this.#call('seek', typeof to === 'object' ? to : { t: to }); }
    /** @param {string} fragment Such as the share dialog copies: `#scenario=…` or `#s=…`. */
    load(fragment) { return this.#call('load', { fragment }); }
    getState() { return this.#call('getState'); }
    exportSvg() { return this.#call('exportSvg'); }
    /** @param {string} actions A lesson's actions, with spaces or semicolons between them: `heal cut:n1|n2,n3`. */
    async do(actions) {
      let answer;
      for (const action of actions.replace(/\s*([,|>])\s*/g, '$1').trim().split(/[\s;]+/)) answer = await this.#call('do', { action });
      return answer;
    }

    /** @param {string} type @param {object} [given] */
    async #call(type, given) {
      this.start();
      await this.ready;
      return new Promise((resolve, reject) => {
        this.#calls.set(++lastCall, { resolve, reject });
        this.#post({ netsplit: 1, id: lastCall, type, ...given });
      });
    }

    /** @param {object} message */
    #post(message) { this.frame.contentWindow.postMessage(message, this.#targetOrigin); }

    // ---- The host's storage: a frame gets only the items that its own origin has stored -----------------------

    get #prefix() { return `netsplit-lab ${this.#targetOrigin} `; }
    get #storage() { return this.#targetOrigin.startsWith('http') ? siteStorage() : undefined; }

    /** @param {string} [changed] The key of the one item to send. By default, the frame gets all of them. */
    lend(changed) {
      const storage = this.#storage;
      if (!storage) return;
      const keys = (changed ? [changed] : Object.keys(storage)).filter((key) => key.startsWith(this.#prefix));
      const items = Object.fromEntries(keys.map((key) => [key.slice(this.#prefix.length), storage.getItem(key)]));
      this.#post({ subject: 'netsplit.items', items });
    }

    /** @param {{ key: string, text: string | null }} item */
    #store({ key, text }) {
      let isFull = false;
      try {
        if (text === null) this.#storage?.removeItem(this.#prefix + key);
        else this.#storage?.setItem(this.#prefix + key, text);
        // The event `storage` reaches only other windows.
        labs.forEach((lab) => lab !== this && lab.lend(this.#prefix + key));
      } catch {
        isFull = true;
      }
      this.#post({ subject: 'netsplit.items', isFull });
    }

    // ---- The frame ------------------------------------------------------------------------------------------

    /**
     * Fetches the lab now, wherever it stands.
     * @param {object} [options] Further options of its address.
     */
    start(options) {
      if (this.frame || !this.isConnected || this.#isLost) return;
      /** @type {Promise<void>} */
      this.ready = new Promise((resolve, reject) => { this.settle = { resolve, reject }; });
      // Whoever waits for it is told; if nobody does, nobody need be.
      this.ready.catch(() => {});
      const caption = shownPartOf(this.#text).match(/^\s*"(.+)"/m)?.[1];
      const name = this.getAttribute('scenario') || this.getAttribute('lesson') || caption || 'a run';
      const title = this.title || 'Netsplit lab: ' + name;
      const { theme } = this;
      this.frame = make('iframe', { title, allow: 'clipboard-write; fullscreen' });
      this.frame.style.colorScheme = theme;
      this.frame.src = this.address({ embed: 1, theme, resize: this.getAttribute('resize') || 1, ...options });
      this.#box.append(this.frame);
      this.timer = setTimeout(() => this.#giveUp(), PATIENCE_MS);
    }

    /** The poster alone. */
    stop() {
      clearTimeout(this.timer);
      this.settle?.reject(new Error('the lab was taken away'));
      this.#calls.forEach(({ reject }) => reject(new Error('the lab was taken away')));
      this.#calls.clear();
      this.frame = this.settle = null;
      this.#targetOrigin = '';
      this.#resumes = false;
      this.#text = this.#givenText();
      this.#isLost = this.#hasLostText();
      const [height, isSmall] = this.#text && this.matches(FIGURE) && canDraw() ? roomFor(this.#text, this.offsetWidth || innerWidth) : [0];
      this.toggleAttribute('data-small', !!isSmall);
      this.toggleAttribute('data-drawing', !!height);
      this.removeAttribute('data-drawn');
      this.removeAttribute('data-paper');
      this.#box.className = '';
      this.#box.replaceChildren(...this.#posters());
      this.style.aspectRatio = '';
      this.style.height = height ? height + 'px' : '';
      // The height that the lab will ask for, so that the text below does not move when it starts.
      if (this.isConnected && this.getAttribute('resize') !== '0') this.#grow(Math.max(480, Math.round(this.clientWidth * 0.625)));
    }

    /** Gives up drawing it. Its own frame starts when it is near. */
    useFrame() {
      if (this.matches('[data-drawing]')) this.style.height = '';
      this.removeAttribute('data-drawing');
      near.unobserve(this);
      near.observe(this);
    }

    // Neither a payload nor an example's name has white space.
    #givenText() {
      const attribute = this.getAttribute('sequence') || '';
      if (/\s/.test(attribute)) return attribute;
      return this.matches(NAMES_A_RUN) ? '' : sequenceIn(this);
    }

    // Its <pre> then follows the paragraph that the element is in.
    #hasLostText() {
      const next = this.nextElementSibling || this.parentElement?.nextElementSibling;
      return !this.#text && !this.matches(NAMES_A_RUN) && !this.firstElementChild && !!next?.matches('pre') && !!sequenceIn(next);
    }

    // Paper is light whatever the screen is, and what the author put into the element goes before all else.
    #posters() {
      const poster = this.getAttribute('poster');
      if (this.#isLost) return [make('pre', { textContent: LOST_TEXT })];
      // Beside a poster, paper would get the content, and so the answers of a question.
      if (this.#text && (!poster || isQuestion(this.#text)) && !this.querySelector('img, svg')) {
        const text = make('pre', { className: 'poster', textContent: shownPartOf(this.#text) });
        return canDraw() ? [text, pictureOf(this.#text, this.theme)] : [text];
      }
      const slot = make('slot', { className: poster ? 'paper' : 'poster' });
      slot.onslotchange = () => this.#box.toggleAttribute('data-own', slot.assignedElements().length > 0);
      /** @type {(className: string, theme: string) => any} */
      const image = (className, theme) =>
        make('img', { className, alt: this.title, src: poster?.replace('{theme}', theme) });
      return poster ? [slot, image('paper', 'light'), image('poster', this.theme)] : [slot];
    }

    // The host forbids frames, the page is not where it should be, or far away: the poster stays, with a way out.
    #giveUp() {
      const link = make('a', { href: this.address({}), target: '_blank', textContent: 'Open this lab in its own page' });
      this.#box.append(link);
      this.settle?.reject(new Error('the lab did not start'));
      tell(this, 'error', { text: 'the lab did not start' });
    }

    /**
     * The page, with these options, the element's own, and its run.
     * @param {Record<string, any>} options
     */
    address(options) {
      // An anchor resolves the address of a file as the host page means it.
      /** @type {(name: string) => any} */
      const attribute = (name) => name === 'src' ? make('a', { href: this.getAttribute(name) }).href : this.getAttribute(name);
      /** @type {(names: string[]) => [string, any][]} */
      const given = (names) => names.filter((name) => this.hasAttribute(name)).map((name) => [name, attribute(name)]);
      /** @type {(entries: [string, any][]) => string} */
      const items = (entries) => entries.map((entry) => written(...entry)).join('&');
      const query = items([...Object.entries(options), ...(options.embed ? given(LOOK) : [])]);
      const base = new URL(this.getAttribute('page') || '.', this.hasAttribute('page') ? document.baseURI : BESIDE);
      const run = new Map(given(RUN));
      if (this.#text) run.set('sequence', payloadOf(this.#text));
      return `${base.href}?${query}#${items([...run])}`;
    }

    /** @param {any} message @param {string} origin */
    hear(message, origin) {
      if (message.subject === 'lti.frameResize' && message.height > 0) this.#grow(message.height);
      if (message.subject === 'netsplit.shown') this.#show(message.live);
      if (message.subject === 'netsplit.store' && origin === this.#targetOrigin) this.#store(message);
      if (message.netsplit !== 1) return;
      if (message.type === 'answer') return this.#answer(message);
      if (message.type === 'ready') this.#begin(origin);
      // The host may turn slides by keys, and hears none of those that are pressed in a frame.
      if (message.type === 'key') this.dispatchEvent(new KeyboardEvent('keydown', { ...message, bubbles: true, composed: true }));
      tell(this, message.type, message);
    }

    /**
     * The ratio goes, since with a height it would decide on the width.
     * @param {number} height
     */
    #grow(height) {
      const { style, offsetHeight, clientHeight } = this;
      style.aspectRatio = 'auto';
      style.height = height + (getComputedStyle(this).boxSizing === 'border-box' ? offsetHeight - clientHeight : 0) + 'px';
    }

    /**
     * A lab is shown before it is ready for calls. Its still picture is shown only for want of a poster.
     * @param {boolean} isLive
     */
    #show(isLive) {
      // A text is of more use than a page that may yet fail to load its player.
      if (this.#text) return;
      if (isLive) this.#box.className = 'live';
      else if (!this.hasAttribute('poster') && !this.firstElementChild) this.#box.className = 'still';
    }

    /** @param {string} origin After a redirect or in a sandbox, it is not that of the frame's address. */
    #begin(origin) {
      // The origin of a file or a sandbox is opaque, and no address can name it.
      this.#targetOrigin = /^(null$|file:)/.test(origin) ? '*' : origin;
      this.lend();
      clearTimeout(this.timer);
      this.#box.className = 'live';
      this.#box.querySelector('a')?.remove();
      this.settle?.resolve();
      // It may have been given up before.
      this.ready = Promise.resolve();
      this.see(this.#isSeen);
      // A frame has the usual height, and scrolls its diagram.
      if (this.matches('[data-drawing]')) this.style.height = '';
    }

    /** @param {any} message */
    #answer(message) {
      const call = this.#calls.get(message.id);
      this.#calls.delete(message.id);
      if (message.ok) call?.resolve(message);
      else call?.reject(new Error(message.error));
    }

    /**
     * Plays again only what played when it left the view.
     * @param {boolean} isSeen
     */
    async see(isSeen) {
      this.#isSeen = isSeen;
      if (!this.#box.className) return;
      if (isSeen && this.#resumes) {
        this.#resumes = false;
        this.play();
      } else if (!isSeen && (await this.#isPlaying()) && !this.#isSeen) {
        this.#resumes = true;
        this.pause();
      }
    }

    // A lab that has not opened its run has no state, and has reported why.
    #isPlaying() { return this.getState().then(({ playing }) => playing, () => false); }

    // ---- Changes --------------------------------------------------------------------------------------------

    get theme() {
      const wish = this.getAttribute('theme') || 'auto';
      return wish === 'auto' ? themeOf(this) : wish;
    }

    set theme(value) { this.setAttribute('theme', value); }

    paint() {
      const { theme } = this;
      /** @type {any} */
      const poster = this.#box.querySelector('img.poster');
      if (poster) poster.src = this.getAttribute('poster')?.replace('{theme}', theme);
      const picture = this.#box.querySelector('netsplit-picture');
      if (picture && picture.getAttribute('theme') !== theme) picture.setAttribute('theme', theme);
      if (!this.frame || this.frame.style.colorScheme === theme) return;
      this.frame.style.colorScheme = theme;
      // A lab that does not start has reported that already.
      if (this.#box.className || this.#text) this.#call('theme', { theme }).catch(() => {});
    }

    /**
     * Several attributes that are set together are one change.
     * @param {string} name
     */
    attributeChangedCallback(name) {
      if (!this.isConnected) return;
      if (!this.#changed.size) queueMicrotask(() => this.#change());
      this.#changed.add(name);
    }

    #change() {
      const names = [...this.#changed];
      this.#changed.clear();
      if (this.#text !== this.#givenText()) return this.#restart();
      if (names.every((name) => name === 'theme')) return this.paint();
      // By a message, since another address would be an entry in the host's history.
      if (names.every((name) => RUN.includes(name)) && this.frame) return this.load(new URL(this.address({})).hash);
      this.#restart();
    }

    /** Follows the element's content, which the parser adds only after it has connected the element. */
    reread() {
      if (this.#text !== this.#givenText() || this.#isLost !== this.#hasLostText()) this.#restart();
    }

    #restart() {
      const wasStarted = this.frame;
      this.stop();
      if (wasStarted) this.start();
    }
  }

  customElements.define('netsplit-lab', NetsplitLab);

  // ---- Code fences ------------------------------------------------------------------------------------------

  // A framework may own the host's nodes, so none is changed: a figure stands before its block, and a rule hides
  // whatever follows a figure. Paper shows the block until there is a picture, unless that would give an answer away.
  // A slide of Marp or Slidev cannot grow, so it gives a figure the room below a heading.
  const hostSheet = new CSSStyleSheet();
  hostSheet.replaceSync(`
    @media screen {
      ${FIGURE} + *, :is(netsplit-lab, netsplit-figure)[data-picture] + * { display: none !important }
      ${PICTURE}[role=button] { cursor: pointer }
    }
    @media print { ${UNPACKED} { display: none } }
    ${FIGURE}:is([data-paper], [data-question]) + * { display: none !important }
    foreignObject > section netsplit-lab:is([data-fence], [data-picture]) { --netsplit-slide: 1; height: 470px !important; flex: none; margin: 0 }
    .slidev-layout netsplit-lab:is([data-fence], [data-picture]) { --netsplit-slide: 1; height: 400px !important }`);

  function adoptSheet() {
    if (!document.adoptedStyleSheets.includes(hostSheet)) document.adoptedStyleSheets = [...document.adoptedStyleSheets, hostSheet];
  }

  const BLOCK = 'pre, marp-pre';
  const LANGUAGE = '[class~=netsplit i], [class~=language-netsplit i]';
  // These hold a `pre` together with its line numbers and buttons.
  const WRAPPER = '[class~=highlight-netsplit i], .highlight[class~=netsplit i], div[class~=language-netsplit i]';

  /** @type {WeakMap<Element, NetsplitLab>} */
  const figures = new WeakMap();

  /**
   * All that the host has made of a fence, if its language is ours. `cp a b` in another language is no sequence.
   * @param {Element} pre
   */
  function blockOf(pre) {
    if (pre.closest('netsplit-lab, [contenteditable=""], [contenteditable=true]')) return null;
    const isOurs = pre.matches(LANGUAGE) || pre.querySelector('code')?.matches(LANGUAGE);
    return pre.closest(WRAPPER) || (isOurs ? pre.closest('div.highlight') || pre : null);
  }

  /**
   * Creates or updates the figure of a block, and returns it.
   * @param {Element} block
   * @param {string} text
   */
  function placeFigure(block, text) {
    let figure = figures.get(block);
    if (!figure) {
      figure = new NetsplitLab();
      figure.setAttribute('data-fence', '');
      figure.setAttribute('resize', '0');
      figures.set(block, figure);
    }
    if (figure.getAttribute('sequence') !== text) figure.setAttribute('sequence', text);
    figure.toggleAttribute('data-question', isQuestion(text));
    if (figure.nextElementSibling !== block) block.before(figure);
    adoptSheet();
    return figure;
  }

  // ---- Pictures that were made beforehand -------------------------------------------------------------------

  /** @param {string} source A link, or the file of a picture. */
  const payloadIn = (source) => source.match(/#sequence=([\w.-]+)/)?.[1];
  /**
   * What each picture's file has: a sequence, and perhaps a small figure. A logo or an exam question has neither.
   * @type {WeakMap<Element, { src: string, content: Promise<{ sequence?: string, figure?: any }> }>}
   */
  const files = new WeakMap();

  /**
   * Puts a picture's small figure in its place. Without one, and without a link around it, it is its own button.
   * @param {HTMLImageElement} picture
   */
  async function readFile(picture) {
    // Then the file comes from the browser's cache.
    if (!picture.complete) await new Promise((resolve) => picture.addEventListener('load', resolve));
    const link = picture.closest('a');
    const file = await (await fetch(picture.src)).text();
    const sequence = payloadIn(file);
    if (sequence && !link) {
      picture.setAttribute('tabindex', '0');
      picture.setAttribute('role', 'button');
    }
    if (!file.includes('<figure ') || !canDraw()) return { sequence };
    /** @type {any} */
    const pictures = await customElements.whenDefined('netsplit-picture');
    return { sequence, figure: pictures.unpack(file, link || picture, themeOf(picture)) };
  }

  /** @param {HTMLImageElement} picture */
  function offerPicture(picture) {
    adoptSheet();
    const { src } = picture;
    if (files.get(picture)?.src === src || picture.closest('netsplit-lab') || !/[./]svg/i.test(src)) return;
    const content = readFile(picture).catch((error) => {
      tell(picture, 'error', { text: error.message });
      return {};
    });
    files.set(picture, { src, content });
  }

  /**
   * Puts the live figure in a picture's place.
   * @param {HTMLImageElement} picture
   * @param {string} sequence
   */
  function bringAlive(picture, sequence) {
    const block = picture.closest('a') || picture;
    if (block.previousElementSibling?.matches('[data-picture]')) return;
    const figure = new NetsplitLab();
    for (const [name, value] of Object.entries({ 'data-picture': '', resize: '0', sequence })) figure.setAttribute(name, value);
    figure.append(make('img', { src: picture.src, alt: picture.alt }));
    block.before(figure);
    figure.start();
  }

  /** @param {MouseEvent | KeyboardEvent} event */
  async function onPicture(event) {
    const target = /** @type {Element} */ (event.target);
    const picture = target.closest?.(PICTURE) || target.closest?.('a[href*="#sequence="]')?.querySelector(PICTURE);
    const isPlain = !(event.ctrlKey || event.metaKey || event.shiftKey) && (!('key' in event) || event.key === 'Enter');
    if (!(picture instanceof HTMLImageElement) || !isPlain) return;
    const link = picture.closest('a');
    if (link && !payloadIn(link.href)) return;
    event.preventDefault();
    // The reader may have pressed a button of the picture before its figure was there.
    const place = 'offsetX' in event ? [event.offsetX / picture.width, event.offsetY / picture.width] : [];
    const { figure, sequence = link && payloadIn(link.href) } = (await files.get(picture)?.content) ?? {};
    if (figure?.isConnected) figure.pressAt(...place);
    else if (sequence) bringAlive(picture, sequence);
  }

  addEventListener('click', onPicture, true);
  addEventListener('keydown', onPicture, true);

  // ---- Following the document -------------------------------------------------------------------------------

  // A framework takes over the HTML that its server has written by counting nodes. With one more, Vue drops the last,
  // and the React of Docusaurus starts afresh.
  function awaitsHydration() {
    if (document.documentElement.dataset.hasHydrated === 'false') return true;
    const root = document.querySelector('#app, #__nuxt');
    if (!root || '__vue_app__' in root) return false;
    const comments = document.createTreeWalker(root, NodeFilter.SHOW_COMMENT);
    while (comments.nextNode()) if (comments.currentNode.nodeValue === '[') return true;
    return false;
  }

  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let retry;

  function updateFigures() {
    clearTimeout(retry);
    if (awaitsHydration()) {
      retry = setTimeout(updateFigures, 50);
      return;
    }
    for (const picture of /** @type {NodeListOf<HTMLImageElement>} */ (document.querySelectorAll(PICTURE))) {
      offerPicture(picture);
    }
    // A host that copies its HTML copies figures too, so the document is asked for them.
    const unused = new Set(document.querySelectorAll(FIGURE));
    for (const pre of document.querySelectorAll(BLOCK)) {
      const block = blockOf(pre);
      const text = block && sequenceIn(pre);
      if (text) unused.delete(placeFigure(block, text + '\n'));
    }
    for (const figure of unused) figure.remove();
    for (const lab of labs) lab.reread();
    // Our own changes need no second pass.
    blocks.takeRecords();
  }

  /** @param {MutationRecord} change */
  function concernsCode({ target, addedNodes, removedNodes, previousSibling }) {
    const code = `${BLOCK}, netsplit-lab, ${WRAPPER}, ${PICTURE}`;
    const parent = target instanceof Element ? target : target.parentElement;
    /** @param {Node | null} node */
    const holdsCode = (node) => node instanceof Element && (node.matches(code) || node.querySelector(code));
    return parent?.closest(code) || [...addedNodes, ...removedNodes, previousSibling].some(holdsCode);
  }

  // An observer runs before the browser paints, so a new block is never seen at its own height.
  const blocks = new MutationObserver((changes) => changes.some(concernsCode) && updateFigures());
  blocks.observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: ['class'] });
  updateFigures();
})();
