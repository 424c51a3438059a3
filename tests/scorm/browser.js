// A browser for the scripts of a package: tabs that share a database and a clock, each with a stand-in for the page.
// The stand-in speaks the page's messages; crates/netsplit-web/tests/model/host_progress.rs tests the real one.
'use strict';

const { webcrypto } = require('node:crypto');
const { readFileSync } = require('node:fs');
const { join } = require('node:path');
const vm = require('node:vm');
const { IDBFactory } = require('fake-indexeddb');

/** @typedef {InstanceType<typeof import('./platform.js').TestPlatform>} TestPlatform */
/** @typedef {Record<string, string>} Work The answers and goals by name, and the step. */

const GOALS = ['goal1', 'goal2', 'goal3'];
const QUESTIONS = ['why', 'how'];
/** Another folder shows that the tests fail on other scripts. */
const FOLDER = process.env.NETSPLIT_SCORM_SCRIPTS ?? join(__dirname, '../../www/scorm');
const SCRIPTS = [...readFileSync(join(FOLDER, 'index.html'), 'utf8').matchAll(/<script src="(.+?)"/g)].map(
  ([, filename]) => new vm.Script(readFileSync(join(FOLDER, filename), 'utf8'), { filename }));
/** Enough for the longest chain of database requests. */
const QUIET_TURNS = 60;

/** @type {(work: Work) => string} */
const pack = (work) => Buffer.from(JSON.stringify(work, Object.keys(work).sort())).toString('base64url');
/** @type {(packed: string | undefined) => Work} */
const unpack = (packed) => (packed ? JSON.parse(Buffer.from(packed, 'base64url').toString()) : {});

class Browser {
  /** @type {Tab[]} */
  tabs = [];
  now = 0;
  /** The version that the student chooses when asked, if any. @type {'stored' | 'typed' | undefined} */
  choice = 'typed';
  /** The two versions that each question has shown. @type {string[][]} */
  questions = [];
  /** Counts what the scripts do, so that `settle` knows when they have stopped. */
  activity = 0;
  /** @type {Set<{ at: number, tab: Tab, run: () => void }>} */
  timers = new Set();

  /** @param {TestPlatform} platform */
  constructor(platform, hasStorage = true) {
    this.platform = platform;
    this.indexedDB = hasStorage ? new IDBFactory() : undefined;
  }

  /**
   * @param {string} student
   * @param {'enter' | 'preview' | 'new attempt'} [how]
   */
  async open(student, how) {
    await this.wait(1);
    return this.start(this.platform.launch(student, how), this.now);
  }

  /**
   * Loads the platform's page, which reads the stored values. The function that is returned starts its package.
   * @param {string} student
   */
  async load(student) {
    await this.wait(1);
    const [api, loadedAt] = [this.platform.launch(student), this.now];
    return () => this.start(api, loadedAt);
  }

  /**
   * @param {object} api
   * @param {number} loadedAt
   */
  async start(api, loadedAt) {
    const tab = new Tab(this, api, loadedAt);
    this.tabs.push(tab);
    await this.show(tab);
    return tab;
  }

  /** @param {Tab} shown */
  async show(shown) {
    for (const tab of this.tabs.filter((tab) => tab.document.hidden === (tab === shown))) {
      tab.document.hidden = tab !== shown;
      tab.dispatch('visibilitychange');
    }
    await this.settle();
  }

  /** @param {Tab} tab */
  async close(tab) {
    tab.dispatch('pagehide');
    await this.kill(tab);
  }

  /**
   * Ends a tab without notice.
   * @param {Tab} tab
   */
  async kill(tab) {
    this.tabs = this.tabs.filter((other) => other !== tab);
    await this.settle();
  }

  /** @param {TestPlatform['connection']} connection */
  async connect(connection, isNoticed = true) {
    this.platform.connection = connection;
    if (isNoticed) this.tabs.forEach((tab) => tab.dispatch(connection === 'offline' ? 'offline' : 'online'));
    await this.settle();
  }

  /** @param {number} milliseconds */
  async wait(milliseconds) {
    const end = this.now + milliseconds;
    for (;;) {
      const [next] = [...this.timers].filter(({ at }) => at <= end).sort((one, other) => one.at - other.at);
      if (!next) break;
      this.timers.delete(next);
      this.now = next.at;
      if (this.tabs.includes(next.tab)) next.run();
      await this.settle();
    }
    this.now = end;
  }

  /** Lets the scripts run until they wait for time to pass. */
  async settle() {
    for (let quiet = 0; quiet < QUIET_TURNS; ) {
      const before = this.activity;
      await new Promise((resolve) => setImmediate(resolve));
      quiet = before === this.activity ? quiet + 1 : 0;
    }
  }
}

class Tab {
  /** @type {Work} */
  work = {};
  /** The code of the warning that the page shows. @type {string | undefined} */
  warning;
  hasWarned = false;
  /** The start page's advice to open the activity again. */
  advice = { hidden: true };
  /** @type {{ onmessage?: (message: object) => void }[]} */
  channels = [];
  /** @type {[string, (event: object) => void][]} */
  #listeners = [];
  #turn = 0;
  #browser;
  #page = { postMessage: (/** @type {any} */ message) => this.#later(() => this.#hear(structuredClone(message))) };

  /**
   * @param {Browser} browser
   * @param {object} API
   * @param {number} timeOrigin
   */
  constructor(browser, API, timeOrigin) {
    this.#browser = browser;
    /** @type {(type: string, listener: (event: object) => void) => void} */
    const addEventListener = (type, listener) => this.#listeners.push([type, listener]);
    const frame = { src: '', dataset: { task: 'task', kind: 'lesson', page: 'page' }, contentWindow: this.#page };
    /** @type {Record<string, object>} */
    const elements = { iframe: frame, '#reopen': this.advice, ...this.#dialog() };
    this.document = { hidden: false, addEventListener, querySelector: (/** @type {string} */ selector) => elements[selector] };
    const context = vm.createContext({
      ...this.#clock(),
      ...this.#storage(),
      window: { parent: { API, performance: { timeOrigin } } },
      document: this.document,
      location: { href: 'https://example.org/1/index.html', pathname: '/1/index.html' },
      navigator: { get onLine() { return browser.platform.connection !== 'offline'; } },
      fetch: () => browser.platform.fetch(),
      addEventListener,
      AbortController,
      crypto: webcrypto,
    });
    SCRIPTS.forEach((script) => script.runInContext(context));
    if (frame.src) this.#post({ subject: 'SPLICE.getState' });
  }

  #dialog() {
    const browser = this.#browser;
    /** @type {Record<string, any>} */
    const elements = { '#stored pre': {}, '#typed pre': {}, '#stored button': {}, '#typed button': {} };
    elements.dialog = {
      showModal: () => {
        browser.questions.push([elements['#stored pre'].textContent, elements['#typed pre'].textContent]);
        this.#later(() => browser.choice && elements[`#${browser.choice} button`].onclick());
      },
      close: (/** @type {string} */ returnValue) => Object.assign(elements.dialog, { returnValue }).onclose(),
    };
    return elements;
  }

  #clock() {
    const browser = this.#browser;
    return {
      Date: { now: () => browser.now },
      performance: { now: () => browser.now },
      setTimeout: (/** @type {() => void} */ run, /** @type {number} */ delay) => {
        const timer = { at: browser.now + delay, tab: this, run };
        browser.timers.add(timer);
        return timer;
      },
      clearTimeout: (/** @type {any} */ timer) => browser.timers.delete(timer),
    };
  }

  #storage() {
    const [tab, browser] = [this, this.#browser];
    class BroadcastChannel {
      onmessage = undefined;
      constructor() {
        if (!browser.indexedDB) throw new Error('The operation is insecure.');
        tab.channels.push(this);
      }
      /** @param {unknown} data */
      postMessage(data) {
        for (const other of browser.tabs.filter((other) => other !== tab)) {
          other.#later(() => other.channels.forEach((channel) => channel.onmessage?.({ data })));
        }
      }
      close() {}
    }
    return { BroadcastChannel, get indexedDB() { return browser.indexedDB; } };
  }

  /**
   * Answers a question, meets a goal or turns a page.
   * @param {Work} change
   */
  async do(change) {
    await this.#browser.show(this);
    this.change(change);
    await this.#browser.settle();
  }

  /**
   * The same, before the tab has heard of anything else.
   * @param {Work} change
   */
  change(change) {
    Object.assign(this.work, change);
    this.#report();
  }

  /** @param {string} type */
  dispatch(type, event = {}) {
    for (const [, listener] of this.#listeners.filter(([wanted]) => wanted === type)) listener(event);
  }

  /** @param {() => void} run */
  #later(run) {
    this.#browser.activity++;
    setImmediate(() => this.#browser.tabs.includes(this) && run());
  }

  /** @param {object} data */
  #post(data) {
    this.#later(() => this.dispatch('message', { source: this.#page, data }));
  }

  /**
   * Reports an exercise whose work has no room for the code.
   * @param {string} code
   * @param {boolean} hasPassed
   */
  async reportCode(code, hasPassed) {
    const interactions = [{ id: 'solution', type: 'performance', student_response: code, result: hasPassed ? 'correct' : null }];
    const state = { task: 'task', points: [Number(hasPassed), 1], turn: this.#turn, interactions };
    this.#post({ subject: 'SPLICE.reportScoreAndState', state });
    await this.#browser.settle().then(() => this.#browser.wait(2000));
  }

  #report() {
    const interactions = [...GOALS, ...QUESTIONS].map((id) => (
      { id, type: 'fill-in', student_response: this.work[id] ?? null, result: this.work[id] ? 'neutral' : null }));
    const points = [GOALS.filter((goal) => this.work[goal]).length, GOALS.length];
    const state = { task: 'task', points, work: pack(this.work), turn: this.#turn, at_end: this.work.step === 'last', interactions };
    this.#post({ subject: 'SPLICE.reportScoreAndState', state });
  }

  /** @param {{ subject: string, error?: { code: string }, state?: any }} message */
  #hear({ subject, error, state }) {
    if (error || subject === 'SPLICE.reportScoreAndState.response') {
      this.warning = error?.code;
      this.hasWarned ||= Boolean(error);
      return;
    }
    const changes = [...(state?.work ? [['', state.work]] : []), ...(state?.changes ?? [])];
    for (const [base, changed] of changes.map((pair) => pair.map(unpack))) {
      for (const name of Object.keys(changed)) if (this.work[name] === base[name]) this.work[name] = changed[name];
    }
    this.#turn = state?.turn ?? 0;
    if (this.#turn > 0 && changes.length > 0) this.#report();
  }
}

module.exports = { Browser, GOALS, QUESTIONS, pack, unpack };
