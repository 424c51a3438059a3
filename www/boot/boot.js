// Sets the theme before the first paint and, when the page fails, draws a plain overlay outside the module.
//
// In WebAssembly a panic aborts and everything inside the module is lost. So the link to the current run lives
// here, and so does the overlay that offers it. This file therefore depends on nothing, needs no build step and
// keeps to old syntax: it must also run in a browser that cannot run the rest.
//
//   netsplit.setLink(href)     call after every intervention, with the link that reopens this moment
//   netsplit.link              the last such link, or null
//   netsplit.fail(problem)     draw the overlay: { title, detail } or a plain message; the first call wins
//   netsplit.setTheme(choice)  'light', 'dark', 'contrast' or 'auto': shown at once, and remembered where storage
//                              allows, unless the page is embedded
//   netsplit.theme             the choice in force
//   netsplit.words()           undefined for English; else a promise of the sentences of the reader's language, empty
//                              if they cannot be had
//   netsplit.wordsFile()       the file with those sentences, if there is one
//   netsplit.failToLoad(part)  draw the overlay: a part that the page cannot start without did not arrive
//   netsplit.requested         the addresses of the modules that were asked for; fetch_module.js adds to them
(function () {
  'use strict';

  var root = document.documentElement;

  // ---- Theme ------------------------------------------------------------------------------------------------

  var THEME_KEY = 'netsplit.theme';
  var systemIsDark = window.matchMedia('(prefers-color-scheme: dark)');

  /** @param {string | null} choice @returns {choice is string} */
  function isTheme(choice) {
    return ['light', 'dark', 'contrast', 'auto'].indexOf(String(choice)) >= 0;
  }

  /**
   * An address copied out of HTML has `&amp;` between its options.
   * @param {string} name
   */
  function option(name) {
    return new URLSearchParams(location.search.replace(/&amp;/g, '&')).get(name);
  }

  // What an embedding page asks for is no habit of the reader's, nor the reverse.
  function isEmbedded() {
    return option('embed') === '1' || location.protocol === 'about:';
  }

  // Storage throws in a sandbox and in some private windows; remembering is a bonus.
  function rememberedTheme() {
    if (isEmbedded()) return null;
    try {
      return localStorage.getItem(THEME_KEY);
    } catch (_) {
      return null;
    }
  }

  /** @param {string} choice */
  function rememberTheme(choice) {
    if (isEmbedded()) return;
    try {
      localStorage.setItem(THEME_KEY, choice);
    } catch (_) {
      return;
    }
  }

  // The link's wish goes before the reader's habit, because an embedding page asks through the link.
  function openingTheme() {
    var wishes = [option('theme'), rememberedTheme()];
    return wishes.filter(isTheme)[0] || 'auto';
  }

  // The style sheet knows no `auto`, so it is resolved here, always.
  function showTheme() {
    var system = systemIsDark.matches ? 'dark' : 'light';
    root.dataset.theme = netsplit.theme === 'auto' ? system : netsplit.theme;
  }

  /** @param {string} choice */
  function setTheme(choice) {
    if (!isTheme(choice)) return;
    netsplit.theme = choice;
    rememberTheme(choice);
    showTheme();
  }

  // ---- Language ---------------------------------------------------------------------------------------------

  // So long the page waits for the sentences once everything else is there.
  var MOMENT_MS = 2500;
  /** @type {Promise<string> | undefined} */
  var sentences;
  // Their table, once this file needs it: English is looked up in it by its hash, as crates/netsplit-words does.
  var table = '';

  // English stands in the module. Sentences in another language are a file beside the page, named in its head, or
  // an element if the page is one file.
  function fetchSentences() {
    var element = document.getElementById('netsplit-words-' + language());
    var file = wordsFile();
    if (element) sentences = Promise.resolve(element.textContent);
    else if (file) sentences = fetch(file).then(textOf).catch(function () { return ''; });
  }

  function language() {
    var wish = option('lang') || 'auto';
    return (wish === 'auto' ? navigator.language || '' : wish).slice(0, 2);
  }

  function wordsFile() {
    var named = /** @type {HTMLMetaElement | undefined} */ (document.getElementsByName('words-' + language())[0]);
    return named && named.content;
  }

  /** @param {Response} response */
  function textOf(response) {
    return response.ok ? response.text() : '';
  }

  function words() {
    /** @type {Promise<string>} */
    var late = new Promise(function (resolve) { setTimeout(resolve, MOMENT_MS, ''); });
    return sentences && Promise.race([sentences, late]);
  }

  /**
   * Goes on once the sentences are there, or cannot be had.
   * @param {() => void} then
   */
  function inWords(then) {
    var coming = words();
    if (!coming) return then();
    coming.then(function (text) {
      table = text;
      then();
    });
  }

  /**
   * Marks an English sentence that is looked up later.
   * @param {string} english
   */
  function word(english) {
    return english;
  }

  /**
   * The sentence in the reader's language, with what is given in the places of its names.
   * @param {string} english @param {Record<string, any>} [given]
   */
  function say(english, given) {
    var hash = 0x811c9dc5;
    var bytes = unescape(encodeURIComponent(english));
    for (var at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ bytes.charCodeAt(at), 0x01000193);
    var row = table.split('\n' + ('0000000' + (hash >>> 0).toString(16)).slice(-8))[1];
    return (row ? row.split('\n')[0] : english).replace(/{(\w+)}/g, function (_, name) { return given && given[name]; });
  }

  // ---- What went wrong --------------------------------------------------------------------------------------

  var NEEDS_WASM = word('Netsplit’s simulator needs WebAssembly, which this browser does not support or has disabled. Open the link below in a current Firefox, Chrome, Edge or Safari to see the same run.');
  var TOO_OLD = word('Version {version} of this browser is too old for Netsplit, which needs at least Chrome or Edge {chrome}, Firefox {firefox} or Safari {safari}. Update it, or open the link below in a newer one: it shows the same run.');
  var NOT_LOADED = word('Part of the page did not load. The connection may have dropped, or the site was updated while the page was open. Nothing is lost: try again, or save the link below for later.');
  var NOT_STARTED = word('The page failed while opening this link. Try again, save the link below for later, or start fresh.');
  var STOPPED = word('The page hit an internal error, so the run cannot continue here. The link below contains the run up to your last change: reopen it at this moment, or start fresh.');
  var FROM_A_FILE = word('Browsers do not load modules from local files. In the source folder, run “cargo xtask serve” and open the URL that it prints.');

  var started = false;

  // The first versions that can run the page, and what this one calls itself; HOSTING.md says what they are needed for.
  /** @returns {Record<string, any>} */
  function versions() {
    var isOneFile = netsplit.unpack || document.querySelector('[data-module]');
    var found = /(Firefox|Chrome|Version)\/(\d+\.?\d*)/.exec(navigator.userAgent) || [];
    return {
      chrome: 97, firefox: isOneFile ? 113 : 102, safari: isOneFile ? 16.4 : 16,
      browser: { Firefox: 'firefox', Chrome: 'chrome', Version: 'safari' }[found[1]],
      version: parseFloat(found[2]),
    };
  }

  // Why this browser cannot run the page, however often it tries; nothing if it can.
  function unable() {
    var known = versions();
    if (known.version < known[known.browser]) return TOO_OLD;
    return knowsElements() && typeof WebAssembly === 'object' ? '' : NEEDS_WASM;
  }

  // Without these elements nothing of the page reports an error: modules are passed over, and dialogs stay closed.
  function knowsElements() {
    return 'noModule' in HTMLScriptElement.prototype && 'HTMLDialogElement' in window;
  }

  /**
   * Before the start only the loader and our own code run. A panic of ours ends in a RuntimeError; the loader
   * throws others: for a module that is missing, or of another build than its script.
   * @param {unknown} error
   */
  function sentenceAtStart(error) {
    if (unable()) return unable();
    if (error instanceof WebAssembly.CompileError) return NEEDS_WASM;
    return error === null || error instanceof WebAssembly.RuntimeError ? NOT_STARTED : NOT_LOADED;
  }

  /**
   * Extensions run in this window too, and browsers report layout loops that harm nothing.
   * @param {any} event
   */
  function isNotOurs(event) {
    var error = event.error || event.reason;
    var origin = (event.filename || '') + ((error && error.stack) || '');
    return /-extension:\/\//.test(origin) || /^ResizeObserver loop/.test(event.message || '');
  }

  /**
   * Chromium's stack begins with the message, Firefox's and Safari's do not.
   * @param {any} error
   */
  function describe(error) {
    var message = String(error || 'no further detail');
    var stack = (error && error.stack) || '';
    return stack.indexOf(message) === 0 ? stack : (message + '\n' + stack).trim();
  }

  /** @param {unknown} error */
  function sentenceFor(error) {
    return started ? STOPPED : sentenceAtStart(error);
  }

  /** @param {Event} event */
  function onError(event) {
    if (event.target instanceof HTMLScriptElement) {
      // The page goes on without it, and says so where it is missed.
      if (event.target.hasAttribute('data-optional')) return;
      var file = event.target.src || 'the start script’s modules';
      var text = location.protocol === 'file:' ? FROM_A_FILE : unable() || NOT_LOADED;
      draw({ text: text, detail: 'Could not load ' + file });
    } else if (event instanceof ErrorEvent && !isNotOurs(event)) {
      draw({ text: sentenceFor(event.error), detail: describe(event.error || event.message) });
    }
  }

  /** @param {PromiseRejectionEvent} event */
  function onRejection(event) {
    if (isNotOurs(event)) return;
    draw({ text: sentenceFor(event.reason), detail: describe(event.reason) });
  }

  /** @param {Problem | string} problem */
  function fail(problem) {
    // A panic in the standard library names only its own line, so the report needs the stack. Chromium's default
    // of ten frames would show little more than the panic handler.
    Object.assign(Error, { stackTraceLimit: 50 });
    var given = typeof problem === 'object' && problem !== null ? problem : { detail: new Error(problem) };
    draw({ title: given.title, text: sentenceFor(null), detail: describe(given.detail) });
  }

  /** @param {string} part */
  function failToLoad(part) {
    // The main module runs, but nothing of the page does yet.
    started = false;
    draw({ text: unable() || NOT_LOADED, detail: 'Could not load the part ' + part });
  }

  // ---- The overlay ------------------------------------------------------------------------------------------

  var drawn = false;

  /**
   * One failure brings others after it (a panic ends in a trap); the first is the cause.
   * @param {Problem} problem
   */
  function draw(problem) {
    if (drawn) return;
    drawn = true;
    function showInWords() {
      inWords(function () { show(problem); });
    }
    if (document.body) showInWords();
    else document.addEventListener('DOMContentLoaded', showInWords);
  }

  /**
   * @template {keyof HTMLElementTagNameMap} Name
   * @param {Name} name @param {string} className @param {string} [text]
   * @returns {HTMLElementTagNameMap[Name]}
   */
  function element(name, className, text) {
    var made = document.createElement(name);
    made.className = className;
    if (text) made.textContent = text;
    return made;
  }

  /** @param {string} text @param {() => void} action */
  function button(text, action) {
    var made = element('button', 'failure-button', text);
    made.type = 'button';
    made.addEventListener('click', action);
    return made;
  }

  /** @param {string} link */
  function linkField(link) {
    var field = element('input', 'failure-link');
    field.readOnly = true;
    field.value = link;
    field.addEventListener('focus', function () { field.select(); });
    return field;
  }

  /** @param {Problem} problem */
  function detailOf(problem) {
    var detail = element('details', 'failure-detail');
    detail.append(element('summary', '', say('Technical detail')), element('pre', '', String(problem.detail)));
    return detail;
  }

  /**
   * The clipboard may be missing or refused (an iframe, plain http): then the selected field is the way.
   * @param {HTMLInputElement} field @param {HTMLElement} status
   */
  function copy(field, status) {
    function byHand() {
      field.focus();
      if (document.execCommand('copy')) return copied();
      status.textContent = say('The browser did not allow copying. The link is selected, so you can copy it manually.');
    }
    function copied() {
      status.textContent = say('Copied.');
    }
    if (!navigator.clipboard) return byHand();
    navigator.clipboard.writeText(field.value).then(copied, byHand);
  }

  /**
   * Links often differ in their fragment alone, which does not reload by itself. An opaque sandbox refuses to
   * replace the state; there plain navigation has to do.
   * @param {string} link
   */
  function open(link) {
    try {
      history.replaceState(null, '', link);
      location.reload();
    } catch (_) {
      location.replace(link);
    }
  }

  function barePage() {
    return location.href.split('#')[0].split('?')[0];
  }

  /** @param {Problem} problem */
  function show(problem) {
    var link = netsplit.link || location.href;
    var dialog = element('dialog', 'failure');
    var title = element('h1', 'failure-title', problem.title || (started
      ? say('Netsplit has stopped')
      : say('Netsplit could not start')));
    var text = element('p', 'failure-text', say(String(problem.text), versions()));
    var label = element('label', 'failure-label', say('Link to this moment'));
    var field = linkField(link);
    var status = element('p', 'failure-status');
    var actions = element('div', 'failure-actions');
    var again = started ? say('Reopen at this moment') : say('Try again');
    var buttons = [button(say('Copy link'), function () { copy(field, status); })];

    // Who cannot run the page at all need not try again.
    if (!unable()) {
      buttons.unshift(button(again, function () { open(link); }));
      buttons.push(button(say('Start fresh'), function () { open(barePage()); }));
    }
    buttons[0].classList.add('failure-button-main');
    buttons.forEach(function (made) { actions.append(made); });
    label.append(field);
    title.id = 'failure-title';
    text.id = 'failure-text';
    dialog.lang = table.slice(0, 2) || 'en';
    dialog.setAttribute('role', 'alertdialog');
    dialog.setAttribute('aria-labelledby', title.id);
    dialog.setAttribute('aria-describedby', text.id);
    status.setAttribute('role', 'status');
    dialog.append(title, text, label, actions, status, detailOf(problem));
    document.body.append(dialog);
    reveal(dialog);
    // Behind it stands a page that no longer answers, so Escape does not lead back there.
    dialog.addEventListener('close', function () { reveal(dialog); });
    buttons[0].focus();
  }

  /** @param {HTMLDialogElement} dialog */
  function reveal(dialog) {
    if (dialog.showModal) dialog.showModal();
    else dialog.setAttribute('open', '');
  }

  /**
   * Absolute, because the link is also shown and copied.
   * @param {string} href
   */
  function setLink(href) {
    netsplit.link = new URL(href, location.href).href;
  }

  // ---- A start that takes long ------------------------------------------------------------------------------

  // So long the shell says no more than that the page is starting.
  var SOON_MS = 10000;

  // The names of the files that the page cannot start without and that are still on their way.
  function awaited() {
    var arrived = performance.getEntriesByType('resource').map(function (entry) { return entry.name; });
    /** @type {NodeListOf<HTMLLinkElement>} */
    var links = document.querySelectorAll('link[rel$=preload]');
    return Array.from(links, function (link) { return link.href; })
      .concat(netsplit.requested)
      .filter(function (file, at, all) { return arrived.indexOf(file) < 0 && all.indexOf(file) === at; })
      .map(function (file) { return file.split('/').pop(); });
  }

  // The shell stands until the page is mounted, which a module that has started may still put off for a part that its link needs.
  function explainWait() {
    var note = document.querySelector('.shell-note');
    if (drawn || !note) return;
    var place = note;
    var files = awaited().join(', ');
    inWords(function () {
      place.textContent = files
        ? say('Still waiting for {files}. The site or the connection is slow, or something in between is holding up the file. The page will start as soon as it arrives.', { files: files })
        : say('Everything has loaded, but this device is taking a long time to start the page.');
      place.after(button(say('Try again'), function () { location.reload(); }));
    });
  }

  // ---- Start ------------------------------------------------------------------------------------------------

  /** @type {Netsplit} */
  var netsplit = {
    link: null,
    theme: openingTheme(),
    setLink: setLink,
    setTheme: setTheme,
    words: words,
    wordsFile: wordsFile,
    fail: fail,
    failToLoad: failToLoad,
    requested: [],
  };
  window.netsplit = netsplit;

  showTheme();
  // Older Safari knows only `addListener`; there the theme simply stays as it was at the start.
  if (systemIsDark.addEventListener) systemIsDark.addEventListener('change', showTheme);

  // The head and the body are read by then, and the module has not started.
  document.addEventListener('readystatechange', function () {
    if (document.readyState === 'interactive') fetchSentences();
  });

  // Captured, because a script that does not load reports to its own element only.
  window.addEventListener('error', onError, true);
  window.addEventListener('unhandledrejection', onRejection);
  window.addEventListener('TrunkApplicationStarted', function () { started = true; });
  // The application starts again, at another address: see crates/netsplit-web/src/shell/mount.rs.
  window.addEventListener('netsplit-mount', function () {
    netsplit.link = null;
    netsplit.theme = openingTheme();
    showTheme();
  });

  setTimeout(explainWait, SOON_MS);

  if (!knowsElements() || typeof WebAssembly !== 'object') draw({ text: unable(), detail: navigator.userAgent });
})();
