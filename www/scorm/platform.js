// The learning platform, through its SCORM 1.2 API.
//
// A tab sees the values of its launch, and the last write of each value wins. So two devices that are open at once
// must write different values. The first is the *holder* of `suspend_data`, and the second writes the *spare*. The name
// of the holder and the spare are in the ids of objectives, since SCORM 1.2 has no other texts to replace and read back.
//
// The score has no spare, and a device cannot see what another has written into it. So only the device with the
// *lease* writes it. A lease expires, because a tab may end without releasing it.
//
// At a tab's first commit, Moodle sends all objectives as that tab has read them, and so undoes what another device has
// written meanwhile. A release is therefore also noted in the comments, which are sent only when they change. Work
// that was undone returns by its version.
'use strict';

/** The longest response of an interaction that every platform takes. */
const RESPONSE_LENGTH = 255;
/** A request without an answer in this time counts as lost. */
const PROBE_MS = 10_000;
/** Each commit renews the lease on the score for this time. */
const LEASE_MS = 3_600_000;
/** An id has 255 characters, some of which number it. */
const PIECE_LENGTH = 241;
/** So many ids hold as much as `suspend_data`. */
const PIECES = 17;
/** The objectives at which the holder's id, the lease, and the two texts of the spare and their versions begin. */
const [HOLDER, LEASE, SPARE_BASE, SPARE_WORK, BASE_VERSION, WORK_VERSION] = [0, 1, 2, 2 + PIECES, 2 + 2 * PIECES, 3 + 2 * PIECES];

class Platform {
  #host = Platform.#find(window) ?? Platform.#find(window.opener) ?? Platform.#find(window.top?.opener);
  #api = this.#host?.API;
  #hasAnsweredProbe = false;
  /** How many objectives this tab has set, from the first on. */
  #objectives = 0;
  /** Whether the last probe got any response, even a refusal. */
  isConnected = true;

  /** The platform's values are no newer than this time, since it reads them once, when its page loads. */
  loadedAt = this.#host?.performance.timeOrigin ?? 0;
  /** Whether the platform cannot start the package again until its own page is loaded anew. */
  mustReopen = false;
  isOpen = this.#initialize();
  student = this.#get('cmi.core.student_id');
  mode = this.#get('cmi.core.lesson_mode');

  /** @type {Stored} */
  stored = {
    location: this.#get('cmi.core.lesson_location').trim(),
    work: this.#get('cmi.suspend_data').trim(),
    score: this.#score() || undefined,
    isComplete: ['completed', 'passed'].includes(this.#get('cmi.core.lesson_status')),
    interactions: [],
    holder: this.#holder(),
    lease: this.#lease(),
    spare: { base: this.#state(SPARE_BASE, BASE_VERSION), latest: this.#state(SPARE_WORK, WORK_VERSION) },
  };

  /**
   * Looks for the API in a window and in those around it.
   * @param {Window | null | undefined} place
   * @returns {Window | undefined}
   */
  static #find(place) {
    if (!place) return undefined;
    try {
      if (place.API) return place;
    } catch {
      // This window belongs to another site, but its parent may not.
    }
    return place.parent === place ? undefined : Platform.#find(place.parent);
  }

  #initialize() {
    try {
      // A visit that wrote nothing has not finished, and then a second start in the same window is refused.
      return String(this.#api?.LMSInitialize('')) === 'true' || this.#get('cmi.core.student_id') !== '';
    } catch {
      // Moodle throws if only the package's frame was reloaded, once that has committed an objective or an interaction.
      this.mustReopen = true;
      this.#api = undefined;
      return false;
    }
  }

  /** Without a status, a platform counts the package as completed. Without "suspend", it forgets the work. */
  markUnfinished() {
    if (!this.stored.isComplete) this.#set('cmi.core.lesson_status', 'incomplete');
    this.#set('cmi.core.exit', 'suspend');
  }

  /**
   * Returns whether the platform says that it has stored the values. It may say so although they never arrive.
   * @param {Stored} values
   */
  commit(values) {
    const isAccepted = this.#setAll(values, '');
    return String(this.#api?.LMSCommit('')) === 'true' && isAccepted;
  }

  /**
   * Moodle sends only what has changed since it last tried, so a lost value is never sent again. This commits values
   * that differ as little as possible from the real ones, which makes the next commit send all of those.
   * @param {Stored} values
   */
  prepareRepeat(values) {
    // A gradebook rounds this difference away.
    const score = values.score && Number((values.score - 0.000_001).toFixed(6));
    const interactions = values.interactions.map(({ id, type, student_response, result }) => ({
      id: `${id}_`,
      type: type === 'fill-in' ? 'performance' : 'fill-in',
      student_response,
      result: result && 'unanticipated',
    }));
    this.#setAll({ ...values, score, interactions, isComplete: false }, ' ');
    this.#api?.LMSCommit('');
  }

  /** Whether the platform's server answers, and still knows the student. */
  async isReachable() {
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), PROBE_MS);
    // An expired session redirects to the login page.
    const response = await fetch(location.href, { method: 'HEAD', cache: 'no-store', redirect: 'manual', signal: timeout.signal })
      .catch(() => undefined);
    clearTimeout(timer);
    this.isConnected = response !== undefined;
    const isOk = response?.ok === true;
    this.#hasAnsweredProbe ||= isOk;
    // A server that has just delivered this page but never answers the probe does not allow it.
    return isOk || (!this.#hasAnsweredProbe && navigator.onLine);
  }

  /** @param {number} milliseconds */
  setSessionTime(milliseconds) {
    const seconds = Math.round(milliseconds / 1000);
    const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
    this.#set('cmi.core.session_time', parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':'));
  }

  /**
   * Lets the next device write what this copy has written so far.
   * @param {string} id
   * @param {{ work: boolean, score: boolean }} rights
   */
  release(id, { work, score }) {
    const isReleased = (!work || this.#setPiece(HOLDER, '')) && (!score || this.#setLease(''));
    if (isReleased) this.#set('cmi.comments', `netsplit-closed:${id}|${Date.now()} `);
  }

  finish() {
    this.#api?.LMSFinish('');
    this.#api = undefined;
  }

  /**
   * Returns whether the work, the score and the status were accepted.
   * @param {Stored} values
   * @param {string} padding It is added to each text.
   */
  #setAll({ location, work, score, isComplete, interactions, holder, lease, spare }, padding) {
    // It differs each time, since another tab may have released it unseen.
    if (holder) this.#setPiece(HOLDER, `${holder}|${Date.now()}|${randomId()}`);
    if (lease) this.#setLease(`${lease.id}|${lease.until}|${randomId()}`);
    // The version in the location must not arrive without its work, or it would describe that of another device.
    const hasNewLocation = location && (!work || work + padding !== this.#get('cmi.suspend_data'));
    const results = [
      !work || this.#set('cmi.suspend_data', work + padding),
      this.#setState(SPARE_BASE, BASE_VERSION, spare?.base),
      this.#setState(SPARE_WORK, WORK_VERSION, spare?.latest),
      // Some platforms do show what another device has stored since.
      score === undefined || score < this.#score() - 0.001 || this.#set('cmi.core.score.raw', String(score)),
      this.stored.isComplete || this.#set('cmi.core.lesson_status', isComplete ? 'completed' : 'incomplete'),
    ];
    if (hasNewLocation) this.#set('cmi.core.lesson_location', location + padding);
    // A platform need not have any of the following.
    if (score !== undefined) {
      this.#set('cmi.core.score.min', '0');
      this.#set('cmi.core.score.max', '100');
    }
    interactions.forEach((interaction, index) => this.#setInteraction(`cmi.interactions.${index}`, interaction, padding));
    return results.every(Boolean);
  }

  /**
   * @param {string} name
   * @param {Interaction} interaction
   * @param {string} padding
   */
  #setInteraction(name, { id, type, student_response, result }, padding) {
    if (!this.#set(`${name}.id`, id)) return;
    this.#set(`${name}.type`, type);
    if (result) this.#set(`${name}.result`, result);
    if (student_response === null) return;
    // Some platforms take only one line.
    const response = student_response.trim().replace(/\s*[\n\r\u2028\u2029]\s*/g, ' ↵ ');
    if (this.#set(`${name}.student_response`, response + padding)) return;
    // Half of a surrogate pair could not be sent.
    const start = response.slice(0, RESPONSE_LENGTH - 2).replace(/[\ud800-\udbff]$/, '');
    this.#set(`${name}.student_response`, `${start}…${padding}`);
  }

  #score() {
    return Math.round(100 * Number(this.#get('cmi.core.score.raw'))) / 100;
  }

  #holder() {
    const [id, since] = this.#piece(HOLDER).split('|');
    return this.#hasClosed(id, Number(since)) ? '' : id;
  }

  /** @returns {Lease | undefined} */
  #lease() {
    const [id, until] = this.#piece(LEASE).split('|');
    return id && !this.#hasClosed(id, Number(until) - LEASE_MS) ? { id, until: Number(until) } : undefined;
  }

  /**
   * Whether a copy has released its rights since this time, by its own clock.
   * @param {string} id
   * @param {number} since
   */
  #hasClosed(id, since) {
    const releases = [...this.#get('cmi.comments').matchAll(/netsplit-closed:([\d-]+)\|(\d+)/g)];
    return releases.some(([, closed, time]) => closed === id && Number(time) >= since);
  }

  /** @param {string} text */
  #setLease(text) {
    return this.#keepBefore(LEASE) && this.#setPiece(LEASE, text);
  }

  /**
   * @param {number} first
   * @param {number} versionAt
   * @returns {State}
   */
  #state(first, versionAt) {
    const pieces = this.#piece(first) ? Array.from({ length: PIECES }, (_, index) => this.#piece(first + index)) : [];
    return { work: pieces.join(''), version: readVersion(this.#piece(versionAt).split('|')) };
  }

  /**
   * @param {number} first
   * @param {number} versionAt
   * @param {State | undefined} state
   */
  #setState(first, versionAt, state) {
    if (!state) return true;
    const pieces = Array.from({ length: PIECES }, (_, index) => state.work.slice(index * PIECE_LENGTH, (index + 1) * PIECE_LENGTH));
    return this.#sendPieces(first, pieces) && this.#sendPieces(versionAt, [wordsOf(state.version).join('|')]);
  }

  /**
   * A plus sign comes and goes, so that every piece is sent. Another tab may have overwritten one that is unchanged here.
   * @param {number} first
   * @param {string[]} pieces
   */
  #sendPieces(first, pieces) {
    return this.#keepBefore(first) && pieces.every((piece, index) =>
      this.#setPiece(first + index, this.#markedPiece(first + index).endsWith('+') ? piece : `${piece}+`));
  }

  /**
   * Objectives are set in order. One that stays as it is will not be sent again.
   * @param {number} end
   */
  #keepBefore(end) {
    while (this.#objectives < end) {
      if (!this.#setPiece(this.#objectives, this.#markedPiece(this.#objectives))) return false;
    }
    return true;
  }

  /** @param {number} index */
  #piece(index) {
    return this.#markedPiece(index).replace(/\+$/, '');
  }

  /** @param {number} index */
  #markedPiece(index) {
    return this.#get(`cmi.objectives.${index}.id`).match(/^netsplit-\d+:(.*)$/)?.[1] ?? '';
  }

  /**
   * @param {number} index
   * @param {string} text
   */
  #setPiece(index, text) {
    const isSet = this.#set(`cmi.objectives.${index}.id`, `netsplit-${index}:${text}`);
    if (isSet && index === this.#objectives) this.#objectives++;
    return isSet;
  }

  /** @param {string} name */
  #get(name) {
    return String(this.#api?.LMSGetValue(name) ?? '');
  }

  /**
   * @param {string} name
   * @param {string} value
   */
  #set(name, value) {
    return String(this.#api?.LMSSetValue(name, value)) === 'true';
  }
}
