// Version vectors, which say whose changes some work includes.
//
// A device that was loading while another saved writes outdated work over the newer. By the version of that work, the
// other device finds the last state that both had in common, and merges what it has changed since.
'use strict';

/** So many copies fit into `lesson_location`. Those that wrote longest ago are left out. */
const COPIES_IN_VERSION = 7;
/** More than the commits that one device makes while another is loading. */
const STATES_IN_HISTORY = 100;
/** @type {State} */
const NO_WORK = { work: '', version: {} };

/**
 * @param {string[]} words The id and the revision of each copy, in turn.
 * @returns {Version}
 */
function readVersion(words) {
  return Object.fromEntries(words.flatMap((id, at) => (id && at % 2 === 0 ? [[id, Number(words[at + 1])]] : [])));
}

/** @param {Version} version */
function wordsOf(version) {
  return Object.entries(version).flat();
}

/**
 * The version that includes both.
 * @param {Version} recent
 * @param {Version} [earlier]
 * @returns {Version}
 */
function joined(recent, earlier = {}) {
  const ids = Object.keys({ ...recent, ...earlier }).slice(0, COPIES_IN_VERSION);
  return Object.fromEntries(ids.map((id) => [id, Math.max(recent[id] ?? 0, earlier[id] ?? 0)]));
}

/**
 * @param {Version} whole
 * @param {Version} part
 */
function includes(whole, part) {
  return Object.entries(part).every(([id, revision]) => revision <= (whole[id] ?? -1));
}

/**
 * Whether a state is known to be exactly what two versions have in common.
 * @param {State} base
 * @param {Version} one
 * @param {Version} other
 */
function isMergeBase({ work, version: base }, one, other) {
  if (work && Object.keys(base).length === 0) return false;
  return Object.keys({ ...base, ...one }).every((id) => (base[id] ?? -1) === Math.min(one[id] ?? -1, other[id] ?? -1));
}

/** @param {Copy} copy */
function versionOf({ id, revision, seen }) {
  return joined({ [id]: revision }, seen);
}

/**
 * Adds the current work to the history, since another device may continue from it.
 * @param {Copy} copy
 */
function remember(copy) {
  const history = copy.history ?? [];
  if (history[0]?.work === copy.work) return;
  copy.history = [{ work: copy.work, version: versionOf(copy) }, ...history].slice(0, STATES_IN_HISTORY);
}

/**
 * The changes of this copy that a version lacks. A merge may have brought a part of them, so there is one from each
 * state since the last ones that the version includes.
 * @param {Copy} copy
 * @param {Version} version
 * @returns {Change[]}
 */
function missingChanges({ work, history = [], atLaunch = NO_WORK }, version) {
  const states = [...history, atLaunch, NO_WORK];
  const common = states.map((state) => state.version).filter((it) => includes(version, it));
  const isSuperseded = (/** @type {Version} */ it) => common.some((later) => includes(later, it) && !includes(it, later));
  const bases = new Set(states.filter((state) => !isSuperseded(state.version)).map((state) => state.work));
  return [...bases].flatMap((base) => (base === work ? [] : [[base, work]]));
}
