// A learning platform that behaves as Moodle does. The stories load it into a page, and the tests here into Node.
//
// - A tab reads the stored values once, when it is launched. The last write wins.
// - A commit sends only what has changed since the tab last tried, even if that attempt failed.
// - The first commit of a tab also sends every objective and interaction that it has read, changed or not. A score
//   counts as changed when it is first set.
// - `LMSInitialize` throws once the tab has committed an objective or an interaction.
// - Comments are appended, and interactions cannot be read.
// - Without a connection, a commit answers "true".
// - Whatever a preview or a review writes is stored.
//
// The source is Moodle's mod/scorm/datamodels/scorm_12.js: `CollectData`, `initdatamodel` and `LMSSetValue`.
// scorm-again checks the data model. The limits of SCORM 1.2, which it relaxes, are checked here.
'use strict';

/** @typedef {Record<string, string>} Values */

/** @type {[RegExp, number][]} */
const LIMITS = [[/(suspend_data|comments)$/, 4096], [/(student_response|lesson_location)$/, 255]];

/** @param {string} name */
const isInList = (name) => /^cmi\.(objectives|interactions)\./.test(name);

/**
 * An objective's id is visible ASCII, and objectives have no gaps.
 * @param {string} name
 * @param {string} value
 * @param {object} values
 */
function isAllowedId(name, value, values) {
  const index = name.match(/^cmi\.objectives\.(\d+)\.id$/)?.[1];
  if (index === undefined) return true;
  return /^[!-~]{1,255}$/.test(value) && (index === '0' || `cmi.objectives.${Number(index) - 1}.id` in values);
}

class TestPlatform {
  /** The attempts of each student. @type {Record<string, Values[]>} */
  attempts = {};
  /** @type {'up' | 'offline' | 'expired'} */
  connection = 'up';
  /** What happens to the next commit although the connection is up. @type {'fails' | 'vanishes' | undefined} */
  nextCommit;
  /** Calls that the standard forbids. @type {string[]} */
  faults = [];
  finishes = 0;
  /** Counts the logins. The commits of a tab from an earlier one are refused. */
  session = 0;
  /** Unlike Moodle, a platform may lack objectives, or answer with the score that it has now. */
  hasObjectives = true;
  hasLiveScore = false;
  #Api;

  /** @param {new (settings: object) => any} Api scorm-again's Scorm12API. */
  constructor(Api) {
    this.#Api = Api;
  }

  /** @param {string} student */
  latest(student) {
    this.attempts[student] ??= [{}];
    return this.attempts[student][this.attempts[student].length - 1];
  }

  /**
   * The API of a new tab.
   * @param {string} student
   * @param {'enter' | 'preview' | 'new attempt'} how
   */
  launch(student, how = 'enter') {
    if (how === 'new attempt') this.attempts[student].push({});
    const stored = this.latest(student);
    const isOver = stored['cmi.core.lesson_status'] === 'completed';
    const loaded = { ...stored };
    /** A score that was set is a number, and so differs from the same one as it was read. @type {Record<string, string | number>} */
    let values = {};
    /** @type {typeof values} */
    const sent = Object.fromEntries(Object.entries(stored).filter(([name]) => !isInList(name)));
    const lesson_mode = how === 'preview' ? 'browse' : isOver ? 'review' : 'normal';
    /** @type {Values} */
    const given = { 'cmi.core.student_id': student, 'cmi.core.lesson_mode': lesson_mode };
    const model = new this.#Api({ logLevel: 5 });
    model.LMSInitialize('');
    const { session } = this;
    let isRunning = false;
    const commit = () => {
      if (!isRunning) return 'false';
      const changed = Object.entries(values).filter(([name, value]) => sent[name] !== value);
      Object.assign(sent, values);
      if (session !== this.session) return 'false';
      return this.#receive(stored, Object.fromEntries(changed.map(([name, value]) => [name, String(value)])));
    };
    return {
      LMSInitialize: () => {
        values = { ...sent };
        if (Object.keys(sent).some(isInList)) throw new TypeError("Cannot set properties of undefined (setting 'id')");
        values = { ...loaded, ...sent };
        const wasRunning = isRunning;
        isRunning = true;
        return String(!wasRunning);
      },
      /** @param {string} name */
      LMSGetValue: (name) => {
        if (!isRunning || name.startsWith('cmi.interactions.')) return '';
        return given[name] ?? (this.hasLiveScore && name.endsWith('score.raw') ? stored : values)[name] ?? '';
      },
      /** @type {(name: string, value: string) => string} */
      LMSSetValue: (name, value) => {
        if (LIMITS.some(([names, most]) => names.test(name) && value.length > most)) return 'false';
        if (!this.hasObjectives && name.startsWith('cmi.objectives')) return 'false';
        if (!isRunning || !isAllowedId(name, value, values) || model.LMSSetValue(name, value) !== 'true') {
          this.faults.push(`${name} = ${value}`);
          return 'false';
        }
        if (name === 'cmi.comments') values[name] = (values[name] ?? '') + value;
        else values[name] = name.includes('.score.') ? Number(value) : value;
        return 'true';
      },
      LMSCommit: commit,
      LMSFinish: () => {
        if (!isRunning) return 'false';
        values['cmi.core.lesson_status'] ??= 'completed';
        this.finishes++;
        const result = commit();
        isRunning = false;
        return result;
      },
    };
  }

  /**
   * @param {Values} stored
   * @param {Values} changed
   */
  #receive(stored, changed) {
    const fate = this.connection === 'up' ? this.nextCommit : this.connection;
    this.nextCommit = undefined;
    if (!fate) Object.assign(stored, changed);
    return String(fate !== 'fails' && fate !== 'expired');
  }

  /** The answer to a request for a file of the package. */
  async fetch() {
    if (this.connection === 'offline') throw new TypeError('Failed to fetch');
    return { ok: this.connection === 'up' };
  }
}

if (typeof module === 'object') module.exports = { TestPlatform };
