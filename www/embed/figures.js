// <netsplit-picture>: the picture of a sequence inside a <netsplit-lab>, for the screen and for paper.
//
// `embed.js` loads this once an article has a sequence. One hidden frame, the engine, draws all pictures. It is removed
// when it has nothing to do, so that a figure at rest is only its SVG. `embed/engine.rs` is the other side.
(() => {
  /** A slow phone needs about ten seconds for the engine, and each picture restarts the wait. */
  const PATIENCE_MS = 45_000;
  const IDLE_MS = 4_000;
  /** Paper needs its pictures even if the reader has reached no figure, but the article itself comes first. */
  const UNASKED_MS = 3_000;
  /** The widest picture that the engine draws, which is that for paper. */
  const WIDEST = 680;
  /** A picture shrinks only so far, and then scrolls. */
  const LEAST_SCALE = 0.75;

  /**
   * @typedef {HTMLElement & { theme: string, start(options?: object): void, address(options: object): string, frame: unknown }} Lab
   * @typedef {{ light: string, dark: string }} Themes
   * @typedef {{ paper: string, screen?: Themes, answer?: Themes, hasSteps: boolean,
   *   labels: { open?: string, reveal: string } }} Drawn
   */

  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    :host { position: absolute; inset: 0; display: flex; flex-direction: column }
    .screen { display: flex; flex: 1; min-height: 0; overflow: auto }
    svg { display: block; margin: 0 auto; max-width: 100%; height: auto; border-radius: 8px }
    .screen svg { flex: none; max-height: 100%; margin: auto }
    .buttons { display: flex; flex: none; justify-content: end; gap: 4px; min-height: 44px }
    button { padding: 0 12px; border: 0; color: CanvasText; background: none; font: 14px system-ui, sans-serif;
      text-decoration: underline; cursor: pointer }
    .paper { display: none }
    @media print {
      :host { position: static; background: none !important }
      .screen, .buttons { display: none }
      .paper { display: block }
      .paper svg { max-height: 95vh }
    }`);

  // ---- The engine -------------------------------------------------------------------------------------------

  /**
   * The pictures that are still to be drawn.
   * @type {Set<NetsplitPicture>}
   */
  const waiting = new Set();
  /** @type {{ frame: HTMLIFrameElement, isReady: boolean, current?: NetsplitPicture } | undefined} */
  let engine;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** The picture that is nearest to the middle of the window. One that is only for paper can wait. */
  function mostUrgent() {
    /** @param {NetsplitPicture} picture */
    const distance = (picture) => {
      const { top, bottom, height } = picture.lab.getBoundingClientRect();
      return picture.isOnScreen && height ? Math.max(top - innerHeight / 2, innerHeight / 2 - bottom) : 1e9;
    };
    return [...waiting].sort((one, other) => distance(one) - distance(other))[0];
  }

  /** Starts the engine, or gives it its next picture. */
  function work() {
    const next = mostUrgent();
    if (engine?.current || engine?.isReady === false) return;
    clearTimeout(timer);
    timer = setTimeout(stopEngine, next ? PATIENCE_MS : IDLE_MS);
    if (!next) return;
    if (engine) {
      engine.current = next;
      waiting.delete(next);
      // A sandbox has no origin that could be named, and the text is the article's own.
      engine.frame.contentWindow?.postMessage({ netsplit: 1, type: 'draw', ...next.request() }, '*');
    } else {
      engine = { frame: Object.assign(document.createElement('iframe'), { src: next.lab.address({ draw: 1 }) }), isReady: false };
      engine.frame.style.setProperty('display', 'none', 'important');
      // A framework may own the body.
      document.documentElement.append(engine.frame);
    }
  }

  function stopEngine() {
    const failed = [...waiting, ...(engine?.current ? [engine.current] : [])];
    engine?.frame.remove();
    engine = undefined;
    waiting.clear();
    for (const picture of failed) picture.fail('the pictures could not be drawn');
  }

  addEventListener('message', ({ source, data }) => {
    if (!engine || !source || source !== engine.frame.contentWindow || data?.netsplit !== 1) return;
    if (data.type === 'failed') return stopEngine();
    const { current } = engine;
    Object.assign(engine, { isReady: true, current: undefined });
    try {
      if (data.error) current?.fail(data.error);
      else current?.show(data);
    } catch (error) {
      current?.fail(String(error));
    }
    work();
  });

  // On a slow connection, a figure that the reader is waiting for goes first.
  addEventListener('netsplit-ready', work);
  const workUnasked = () => setTimeout(() => [...waiting].some((it) => it.lab.frame) || work(), UNASKED_MS);
  if (document.readyState === 'complete') workUnasked();
  else addEventListener('load', workUnasked);

  // ---- One picture ------------------------------------------------------------------------------------------

  /** @type {(entry: { target: Element }) => NetsplitPicture} */
  const pictureOf = ({ target }) => /** @type {NetsplitPicture} */ (/** @type {ShadowRoot} */ (target.getRootNode()).host);
  const near = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && work(), {
    rootMargin: '60% 0%',
  });
  const lowerEdges = new IntersectionObserver((entries) => {
    for (const entry of entries) pictureOf(entry).fit();
  });
  const widths = new ResizeObserver((entries) => {
    for (const entry of entries) requestAnimationFrame(() => pictureOf(entry).followWidth());
  });

  /**
   * The engine writes all text as text, and no script or address, so its files can be trusted. Under Trusted Types, only
   * a host with a default policy loads this script, and that policy may refuse or alter them.
   * @returns {{ createHTML(file: string): string } | undefined}
   */
  function ownPolicy() {
    const { trustedTypes } = /** @type {any} */ (window);
    if (!trustedTypes?.defaultPolicy) return;
    try {
      return trustedTypes.createPolicy('netsplit', { createHTML: String });
    } catch {
      // The host lists the names that it allows, which leaves the decision to its default policy.
    }
  }
  const policy = ownPolicy();

  /** @param {string} file */
  function svgOf(file) {
    const parsed = new DOMParser().parseFromString(policy?.createHTML(file) ?? file, 'image/svg+xml');
    if (parsed.querySelector('parsererror')) throw new Error('the site has altered the picture');
    return parsed.documentElement;
  }

  /** @param {string} className */
  const box = (className) => Object.assign(document.createElement('div'), { className });

  /** @type {(textContent: string, onclick: () => void) => HTMLButtonElement} */
  const button = (textContent, onclick) =>
    Object.assign(document.createElement('button'), { type: 'button', textContent, onclick });

  class NetsplitPicture extends HTMLElement {
    static observedAttributes = ['theme'];

    #screen = box('screen');
    #buttons = box('buttons');
    #paper = box('paper');
    /** @type {Drawn | undefined} */
    #drawn;
    #isRevealed = false;
    /** The width that was last asked for. */
    #width = 0;

    constructor() {
      super();
      const root = this.attachShadow({ mode: 'open' });
      root.adoptedStyleSheets = [sheet];
      root.append(this.#screen, this.#buttons, this.#paper);
    }

    /** The element in whose shadow tree it stands. */
    get lab() {
      return /** @type {Lab} */ (/** @type {ShadowRoot} */ (this.getRootNode()).host);
    }

    /** Whether it is the figure, and not only its stand-in on paper. */
    get isOnScreen() {
      return this.lab.hasAttribute('data-drawing');
    }

    /** A slide gives a figure its height, where an article takes it from the figure. */
    get #isOnSlide() {
      return getComputedStyle(this.lab).getPropertyValue('--netsplit-slide') !== '';
    }

    connectedCallback() {
      // A host may have moved the figure again before this is called.
      if (!this.isConnected) return;
      waiting.add(this);
      if (!this.isOnScreen) return;
      near.observe(this.#screen);
      lowerEdges.observe(this.#buttons);
      widths.observe(this.#buttons);
    }

    disconnectedCallback() {
      waiting.delete(this);
      near.unobserve(this.#screen);
      lowerEdges.unobserve(this.#buttons);
      widths.unobserve(this.#buttons);
    }

    attributeChangedCallback() {
      this.#paint();
    }

    /** What the engine is asked for. A hidden figure has no width yet. */
    request() {
      const room = this.lab.clientWidth || WIDEST;
      this.#width = this.#isOnSlide ? room : Math.min(room, WIDEST);
      const height = this.#isOnSlide ? this.#screen.clientHeight || undefined : undefined;
      return { text: this.getAttribute('text'), width: this.isOnScreen ? this.#width : undefined, height };
    }

    /** @param {Drawn} drawn */
    show(drawn) {
      if (!this.isConnected) return;
      this.#paper.replaceChildren(svgOf(drawn.paper));
      this.#drawn = drawn;
      this.lab.toggleAttribute('data-paper', true);
      if (!drawn.screen) return;
      const open = button(drawn.labels.open ?? '', () => {
        open.textContent = `${drawn.labels.open} …`;
        this.lab.start(drawn.hasSteps ? {} : { edit: 1 });
      });
      const reveal = button(drawn.labels.reveal, () => {
        this.#isRevealed = true;
        this.#buttons.replaceChildren(open);
        open.focus({ preventScroll: true });
        this.#paint();
        this.fit(true);
      });
      // The editor would show the answer, whereas stepping does not.
      const ofQuestion = drawn.hasSteps ? [reveal, open] : [reveal];
      const ofOthers = drawn.labels.open ? [open] : [];
      this.#buttons.replaceChildren(...(drawn.answer && !this.#isRevealed ? ofQuestion : ofOthers));
      this.lab.toggleAttribute('data-drawn', true);
      this.#paint();
      this.fit();
    }

    /**
     * The text stays, and the figure's own frame may still work.
     * @param {string} text
     */
    fail(text) {
      if (!this.isConnected) return;
      console.warn('netsplit-lab:', text, this.lab);
      if (this.isOnScreen && !this.#drawn) this.lab.start();
    }

    #paint() {
      const themes = this.#isRevealed ? this.#drawn?.answer : this.#drawn?.screen;
      if (!themes) return;
      const svg = svgOf(this.getAttribute('theme') === 'light' ? themes.light : themes.dark);
      const [width, height] = ['width', 'height'].map((name) => `${Number(svg.getAttribute(name)) * LEAST_SCALE}px`);
      if (!this.#isOnSlide) Object.assign(svg.style, { minWidth: width, minHeight: height });
      this.#screen.replaceChildren(svg);
      // The room that was reserved but not needed has the picture's own colours.
      this.style.background = svg.querySelector('rect')?.getAttribute('fill') ?? '';
      this.style.colorScheme = this.getAttribute('theme') === 'light' ? 'light' : 'dark';
    }

    /**
     * Gives the figure the height of its picture, as soon as that moves nothing that the reader sees.
     * @param {boolean} [isAsked] Whether the reader has changed the picture, and so expects it to grow.
     */
    fit(isAsked) {
      const svg = this.#screen.firstElementChild;
      if (!this.isConnected) return;
      const { bottom, width } = this.lab.getBoundingClientRect();
      if (!svg || !width || this.lab.frame || this.#isOnSlide) return;
      if (!isAsked && bottom > 0 && this.#buttons.getBoundingClientRect().top < innerHeight) return;
      const [ownWidth, ownHeight] = ['width', 'height'].map((name) => Number(svg.getAttribute(name)));
      const scale = Math.max(LEAST_SCALE, Math.min(1, this.clientWidth / ownWidth));
      const scrollBar = this.#screen.offsetHeight - this.#screen.clientHeight;
      const border = this.lab.offsetHeight - this.lab.clientHeight;
      this.lab.style.height = `${Math.ceil(ownHeight * scale) + scrollBar + this.#buttons.offsetHeight + border}px`;
      // Not every browser keeps the place by itself when something above it changes.
      if (bottom <= 0) scrollBy({ top: this.lab.getBoundingClientRect().bottom - bottom, behavior: 'instant' });
    }

    /** Asks for a new picture when the phone is turned, or a hidden figure appears. */
    followWidth() {
      if (!this.isConnected) return;
      const width = this.#isOnSlide ? this.lab.clientWidth : Math.min(this.lab.clientWidth, WIDEST);
      if (!this.#drawn || !width || Math.abs(width - this.#width) < 40) return;
      waiting.add(this);
      work();
    }
  }

  if (!customElements.get('netsplit-picture')) customElements.define('netsplit-picture', NetsplitPicture);
})();
