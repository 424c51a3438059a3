// The browser's copy of each attempt. All tabs work on it, and whatever a tab sends to the platform comes from it.
// It is in IndexedDB, since Moodle empties the local storage whenever its caches are purged.
'use strict';

/** The lesson does not wait longer for the database. */
const DATABASE_MS = 3000;
/** A platform's page starts its package within this time. */
const LAUNCH_MS = 60_000;
/** The clocks of a student's devices differ by less than this. */
const SKEW_MS = 300_000;

function randomId() {
  return crypto.getRandomValues(new Uint32Array(2)).join('-');
}

/** Values by key, in the database if there is one, and otherwise until the tab closes. */
class Store {
  /** Whether the last change was stored for good. */
  isDurable = false;
  #memory = new Map();
  /** @type {Promise<IDBDatabase | undefined>} */
  #database;

  /** @param {boolean} mayStore */
  constructor(mayStore) {
    this.#database = new Promise((resolve) => {
      if (!mayStore) return resolve(undefined);
      const request = indexedDB.open('netsplit-scorm');
      request.onupgradeneeded = () => request.result.createObjectStore('copies');
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => resolve(undefined);
      setTimeout(resolve, DATABASE_MS);
    }).catch(() => undefined);
  }

  /**
   * Replaces a value, without another tab coming in between.
   * @template T
   * @param {string[]} key
   * @param {(value: T | undefined) => T} change
   * @returns {Promise<T>}
   */
  async update(key, change) {
    const [database, name] = [await this.#database, JSON.stringify(key)];
    /** @type {T | undefined} */
    let value;
    this.isDurable = await new Promise((resolve) => {
      if (!database) return resolve(false);
      const transaction = database.transaction('copies', 'readwrite');
      const store = transaction.objectStore('copies');
      const request = store.get(name);
      request.onsuccess = () => {
        value = change(request.result ?? this.#memory.get(name));
        store.put(value, name);
      };
      transaction.oncomplete = () => resolve(true);
      transaction.onabort = () => resolve(false);
    }).catch(() => false);
    // A full database would answer with an older value from now on.
    if (!this.isDurable) this.#database = Promise.resolve(undefined);
    value ??= change(this.#memory.get(name));
    this.#memory.set(name, value);
    return value;
  }
}

/**
 * SCORM does not number attempts, so the first visit of each puts a name into `lesson_location`: a random id,
 * and the time at which it found none. The version of the work follows, and begins with the copy that wrote it.
 */
class Attempt {
  #platform;
  #store;
  #task;
  #name;

  /**
   * @param {Platform} platform
   * @param {string} task
   */
  constructor(platform, task) {
    this.#platform = platform;
    this.#task = task;
    // Without an id, the next student at this computer would get the work.
    this.#store = new Store(platform.student !== '');
    this.#name = platform.stored.location.split(' ')[0];
  }

  get isDurable() {
    return this.#store.isDurable;
  }

  /** Names the attempt if the platform has no name for it. */
  async begin() {
    if (this.#name) {
      const latest = await this.noteArrival();
      if (isSameAttempt(this.#name, latest)) this.#name = latest.name;
      return;
    }
    // The name may never have arrived, or only after this tab's platform had read its values.
    const outdatedSince = Math.max(this.#platform.loadedAt, Date.now() - LAUNCH_MS);
    const latest = await this.#updateLatest((known) =>
      known && (known.arrivedAt ?? Infinity) > outdatedSince ? known : { name: `${randomId()}@${Math.round(this.#platform.loadedAt)}` });
    this.#name = latest.name;
  }

  /** Records that the platform has the name. From then on, a visit without one is a new attempt. */
  noteArrival() {
    return this.#updateLatest((known) =>
      known && known.name !== this.#name ? known : { name: this.#name, arrivedAt: known?.arrivedAt ?? Date.now() });
  }

  /** @param {(known: LatestAttempt | undefined) => LatestAttempt} change */
  #updateLatest(change) {
    return this.#store.update(['latest', this.#platform.student, this.#task, location.pathname], change);
  }

  /**
   * Changes the copy, and returns it.
   * @param {(copy: Copy) => void} change
   */
  update(change) {
    return this.#store.update(['copy', this.#platform.student, this.#task, this.#name], (/** @type {Copy | undefined} */ known) => {
      const copy = known ?? emptyCopy();
      change(copy);
      return copy;
    });
  }

  /**
   * What the platform should have. Work that needs the student's consent is held back.
   * @param {Copy} copy
   * @returns {Stored}
   */
  valuesOf(copy) {
    const { id, work, interactions } = copy;
    // Empty work is not sent, and a version without it would describe the work of another device.
    const version = work ? versionOf(copy) : {};
    // A platform without objectives keeps no lease, so only a rise is sent, or a score that cannot be beaten.
    const score = mayScore(copy) && (hasNewPoints(copy) || copy.score === 100) ? copy.score : undefined;
    const lease = hasLease(copy) ? { id, until: Date.now() + LEASE_MS } : undefined;
    if (copy.confirmed && replacementsInDoubt(copy).length > 0) return { ...copy.confirmed.values, spare: undefined, score, lease };
    const shared = { score, lease, interactions, isComplete: isComplete(copy) };
    // Until the page has merged the platform's spare, that is the only place that has its work.
    const spare = copy.unmerged.length > 0 ? {} : { base: copy.spareBase, latest: copy.isSecond ? { work, version } : undefined };
    if (copy.isSecond) return { ...shared, spare, location: '', work: '' };
    return { ...shared, spare, location: [this.#name, ...wordsOf(version)].join(' '), work, holder: id };
  }
}

/**
 * Two devices name the same attempt if each has read the platform before the other's name arrived.
 * @param {string} name
 * @param {LatestAttempt} ours
 */
function isSameAttempt(name, ours) {
  const [theirTime, ourTime] = [name, ours.name].map((it) => Number(it.split('@')[1]));
  return theirTime <= (ours.arrivedAt ?? Infinity) && ourTime <= theirTime + LAUNCH_MS;
}

/** @returns {Copy} */
function emptyCopy() {
  return { id: randomId(), revision: 0, work: '', unmerged: [], delivered: '', adopted: '', interactions: [] };
}

/**
 * A lease that has expired is not renewed, since another device may have taken it unseen.
 * @param {Copy} copy
 */
function hasLease(copy) {
  return Date.now() < (copy.leaseUntil ?? 0);
}

/**
 * Whether no other device can write a different score. With a single point, there is only one score to write.
 * @param {Copy} copy
 */
function mayScore(copy) {
  return hasLease(copy) || copy.hasSinglePoint === true || copy.storedScore === 100;
}

/** @param {Copy} copy */
function hasNewPoints(copy) {
  return (copy.score ?? 0) > (copy.storedScore ?? 0);
}

/**
 * Takes the lease at a launch, unless another device had it when the platform read its values.
 * @param {Copy} copy
 * @param {Platform} platform
 */
function takeLease(copy, { stored: { lease }, loadedAt }) {
  const isFree = !lease || lease.id === copy.id || lease.until + SKEW_MS < loadedAt;
  // Other devices do not know of it before a commit has arrived, and that renews it.
  copy.leaseUntil = isFree ? Date.now() + LAUNCH_MS : undefined;
}

/**
 * This status ends the attempt, so a student who has every point but has not read to the end does not get it. Nor does
 * it come before the score.
 * @param {Copy} copy
 */
function isComplete(copy) {
  return copy.score === 100 && copy.hasReachedEnd === true && mayScore(copy);
}

/** @param {Copy} copy */
function isDelivered(copy) {
  return copy.hasArrived === true && copy.delivered === copy.work;
}

/**
 * Takes in what the platform has, and decides where this copy goes.
 * @param {Copy} copy
 * @param {Stored} stored
 */
function adopt(copy, stored) {
  if (stored.score !== undefined) copy.score = Math.max(copy.score ?? 0, stored.score);
  copy.storedScore = stored.score;
  const main = { work: stored.work, version: readVersion(stored.location.split(' ').slice(1)) };
  const { base = NO_WORK, latest = NO_WORK } = stored.spare ?? {};
  const hasNews = latest.work !== '' && latest.work !== base.work;
  // From any other base, the merge may miss a change. Its author makes up for that as long as no version claims it.
  const spareVersion = hasNews && isMergeBase(base, main.version, latest.version) ? latest.version : {};
  adoptWork(copy, main, spareVersion);
  copy.unmergedVersion = joined(spareVersion, copy.unmergedVersion);
  if (hasNews && latest.work !== copy.work) copy.unmerged.unshift([base.work, latest.work]);
  copy.isSecond = Boolean(stored.holder) && stored.holder !== copy.id;
  // The holder moves the base up to what it has merged, so that no change is merged twice.
  copy.spareBase = copy.isSecond ? main : hasNews ? latest : undefined;
}

/**
 * Continues from the stored work, unless that is an earlier state of this copy.
 * @param {Copy} copy
 * @param {State} stored
 * @param {Version} spareVersion
 */
function adoptWork(copy, stored, spareVersion) {
  const { work, version } = stored;
  remember(copy);
  const missing = missingChanges(copy, joined(version, spareVersion));
  copy.atLaunch = stored;
  const isEarlier = Object.keys(version)[0] === copy.id && version[copy.id] <= copy.revision;
  if (isEarlier || ['', copy.work, copy.delivered, copy.adopted].includes(work)) {
    copy.seen = joined(version, copy.seen);
    return;
  }
  // Only the page can read work, so it merges what both have changed.
  if (copy.work !== copy.delivered) copy.unmerged.push([copy.delivered, copy.work]);
  // The other device may have been open all along, and never have had what was delivered from here.
  copy.unmerged.push(...missing);
  Object.assign(copy, { adopted: work, seen: version, unmergedVersion: joined(versionOf(copy), copy.unmergedVersion) });
  copy.history?.unshift(stored);
  // The last commit of a closing tab may have reached the platform, but not the database.
  copy.revision = Math.max(copy.revision, version[copy.id] ?? 0);
  resetTo(copy, work);
}

/**
 * Continues from work that the platform has. The page's next report says what is in it.
 * @param {Copy} copy
 * @param {string} work
 */
function resetTo(copy, work) {
  Object.assign(copy, { work, delivered: work, interactions: [], answers: [], confirmed: undefined });
  copy.revision++;
}

/**
 * The stored answers that were changed or deleted after the session had ended.
 * @param {Copy} copy
 * @returns {Replacement[]}
 */
function replacementsInDoubt({ isInDoubt, confirmed, answers = [] }) {
  if (!isInDoubt || !confirmed) return [];
  return confirmed.answers.flatMap((stored, index) =>
    stored && stored !== answers[index] ? [{ stored, typed: answers[index] ?? '' }] : []);
}

/**
 * Takes in a report of the page. Returns whether there is something new for the platform.
 * @param {Copy} copy
 * @param {PageReport} report
 * @param {boolean} isCurrent Whether the page knew all work in this copy.
 */
function record(copy, { points, work, at_end, interactions = [] }, isCurrent) {
  const summary = () => JSON.stringify([copy.work, copy.unmerged.length, copy.score, copy.hasReachedEnd, copy.interactions, copy.answers]);
  const before = summary();
  copy.score = Math.max(copy.score ?? 0, Math.round((10_000 * points[0]) / points[1]) / 100);
  copy.hasSinglePoint = points[1] === 1;
  copy.hasReachedEnd ||= at_end;
  if (isCurrent) {
    copy.work = work ?? copy.work;
    Object.assign(copy, { unmerged: [], seen: joined(copy.unmergedVersion ?? {}, copy.seen), unmergedVersion: undefined });
    copy.answers = interactions.map((now) => now.student_response);
    copy.interactions = interactions.map((now, index) => latestOf(copy.interactions[index], withoutDraft(now, copy)));
  }
  const hasChanged = summary() !== before;
  if (hasChanged) copy.revision++;
  return hasChanged;
}

/**
 * A page that lacks the passing solution reports its draft instead. It does so if the solution was too long to store,
 * or was stored by an older package.
 * @param {Interaction} now
 * @param {Copy} copy
 */
function withoutDraft(now, { score }) {
  return now.id === 'solution' && !now.result && score === 100 ? { ...now, student_response: null } : now;
}

/**
 * A result stays, as its point does. So does a response that the page has had to forget.
 * @param {Interaction | undefined} before
 * @param {Interaction} now
 */
function latestOf(before, now) {
  if (!before || before.student_response === null) return now;
  // The teacher has replaced the package, and this position has another question.
  const kept = before.id === now.id ? before : { student_response: '', result: 'neutral' };
  return { ...now, student_response: now.student_response ?? kept.student_response, result: now.result ?? kept.result };
}
