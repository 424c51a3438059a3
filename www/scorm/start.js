// The start page of a SCORM 1.2 package. It frames the page, records its SPLICE reports in the browser's copy of the
// attempt, and sends that copy to the platform until it has arrived.
'use strict';

/** A commit is a request to the platform's server, so typing causes at most one in this time. */
const COMMIT_MS = 1000;
const RETRY_MS = 5000;
/** What a tab tells the others when it has let other devices have `suspend_data` or the score. */
const RELEASED = 'released';
const TAB = randomId();

const frame = /** @type {HTMLIFrameElement} */ (document.querySelector('iframe'));
const task = frame.dataset.task ?? '';
const platform = new Platform();
const attempt = new Attempt(platform, task);
const otherTabs = openChannel();
/** Moodle would store the work of a preview or a review over the real one. */
const mayWrite = platform.isOpen && !['browse', 'review'].includes(platform.mode);

/** The copy as this tab last saw it. */
let copy = emptyCopy();
/** Why the platform does not have the work, as an error code for the page. @type {string | undefined} */
let problem = mayWrite ? undefined : { browse: 'preview', review: 'review' }[platform.mode] ?? 'not_stored';
/** Whether the server refuses this tab, as it does after the student has logged out. */
let isRefused = false;
/** The work that the page and the copy last had in common, and the number of states that the page was sent. */
const page = { work: '', turn: 0 };
/** A report that is still on its way into the database. @type {PageReport | undefined} */
let unrecorded;
/** @type {{ isDue: boolean, isBusy: boolean, timer?: number, takeOver?: number }} */
const sending = { isDue: false, isBusy: false };
/** The time during which the tab was in view. */
const visit = { milliseconds: 0, since: performance.now(), isInView: !document.hidden };

const opened = openAttempt();
const student = frame.dataset.kind === 'lesson' && platform.student;
// Reloading the platform's page from here could repeat its request for a new attempt, so the student does that.
if (platform.mustReopen) /** @type {HTMLElement} */ (document.querySelector('#reopen')).hidden = false;
else frame.src = frame.dataset.page + (student ? `&student=${encodeURIComponent(student)}` : '');

addEventListener('message', async ({ source, data }) => {
  if (source !== frame.contentWindow) return;
  await opened;
  if (data?.subject === 'SPLICE.getState') giveState({ work: copy.work || undefined, changes: copy.unmerged });
  if (data?.subject === 'SPLICE.reportScoreAndState') await take(data.state);
});
// A page that the Back button restores has finished its session.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
if (mayWrite) {
  platform.markUnfinished();
  if (otherTabs) otherTabs.onmessage = hearOfTab;
  for (const change of ['online', 'offline']) addEventListener(change, () => opened.then(send));
  document.addEventListener('visibilitychange', async () => {
    timeSpent();
    await refresh();
    // A phone ends a hidden page without notice.
    if (sending.isDue) await send();
  });
  addEventListener('pagehide', leave);
}

function openChannel() {
  try {
    return new BroadcastChannel('netsplit-scorm');
  } catch {
    // A browser that denies storage may deny this too, and then the tabs have no copy to share.
    return undefined;
  }
}

async function openAttempt() {
  if (mayWrite) {
    // The first probe shows whether the server answers probes at all.
    void platform.isReachable();
    await attempt.begin();
    await resolveDoubt(platform.stored.work);
    copy = await attempt.update((it) => {
      adopt(it, platform.stored);
      takeLease(it, platform);
      // This tab's platform has just read the values, so it knows which of them to send.
      if (it.hasArrived) it.sender = TAB;
    });
    void send();
  } else {
    if (platform.mode === 'review' && platform.stored.location) copy = await attempt.update(() => {});
    const isStored = () => [platform.stored.work, platform.stored.spare?.latest?.work].includes(copy.work);
    const isUndelivered = copy.work !== copy.delivered && !isStored();
    adopt(copy, platform.stored);
    if (isUndelivered || !isStored()) problem = 'review_lacks_work';
  }
}

/** @param {PageReport} report */
async function take(report) {
  // A student can drop another lesson on the page.
  if (report.task !== task) return tell('not_stored');
  if (!mayWrite) return tell(problem);
  const before = { score: copy.score, isComplete: isComplete(copy) };
  let hasChanged = false;
  unrecorded = report;
  copy = await attempt.update((it) => {
    const isCurrent = report.turn === page.turn && page.turn > 0 && it.work === page.work;
    hasChanged = record(it, report, isCurrent);
    if (!isCurrent || it.work === page.work) return;
    page.work = it.work;
    it.author = TAB;
    noteDoubt(it);
  });
  if (unrecorded === report) unrecorded = undefined;
  share();
  tell(problem);
  if (!hasChanged) return;
  otherTabs?.postMessage(null);
  sending.isDue = true;
  // After another tab, values have to be repeated, and there is no time for that while this one closes.
  const isUrgent = copy.score !== before.score || isComplete(copy) !== before.isComplete || copy.sender !== TAB;
  if (isUrgent) await send();
  else sending.timer ??= setTimeout(send, COMMIT_MS);
}

/** @param {MessageEvent} [message] */
async function hearOfTab(message) {
  await refresh();
  // This tab is still open. The delay lets the other one's last commit arrive first.
  if (message?.data === RELEASED) sending.timer ??= setTimeout(send, COMMIT_MS);
}

async function refresh() {
  await opened;
  copy = await attempt.update(() => {});
  if (document.hidden) return;
  share();
  clearTimeout(sending.takeOver);
  sending.takeOver = setTimeout(takeOver, RETRY_MS);
}

/** The tab in which work was done may have closed before that arrived. */
async function takeOver() {
  copy = await attempt.update(() => {});
  if (!isDelivered(copy)) await send();
}

/** Gives the page what other tabs have done. It merges that with its own changes, and reports the result. */
function share() {
  if (page.turn > 0 && copy.work !== page.work) giveState({ changes: [[page.work, copy.work], ...copy.unmerged] });
}

/** @param {{ work?: string, changes: Change[] }} state */
function giveState(state) {
  page.work = copy.work;
  page.turn++;
  frame.contentWindow?.postMessage({ subject: 'SPLICE.getState.response', state: { ...state, turn: page.turn } }, '*');
  tell(problem);
}

/**
 * With a code, the page warns the student and offers the answer sheet.
 * @param {string | undefined} cause
 */
function tell(cause) {
  const code = cause ?? (hasNewPoints(copy) && !mayScore(copy) ? 'points_delayed' : undefined);
  frame.contentWindow?.postMessage({ subject: 'SPLICE.reportScoreAndState.response', error: code && { code } }, '*');
}

async function send() {
  clearTimeout(sending.timer);
  Object.assign(sending, { timer: undefined, isDue: true });
  if (sending.isBusy) return;
  Object.assign(sending, { isDue: false, isBusy: true });
  // A commit blocks the page for as long as the server is silent.
  const hasArrived = (!problem || (await platform.isReachable())) && (await mayDeliver()) && (await deliver());
  isRefused = !hasArrived && platform.isConnected;
  if (isRefused) copy = await attempt.update(noteDoubt);
  problem = hasArrived ? undefined : attempt.isDurable ? 'delayed' : 'not_stored';
  tell(problem);
  clearTimeout(sending.timer);
  const isDue = sending.isDue || !hasArrived;
  Object.assign(sending, { isDue, isBusy: false, timer: isDue ? setTimeout(send, hasArrived ? 0 : RETRY_MS) : undefined });
}

/**
 * Anybody may have typed in a tab that has outlived its session.
 * @param {Copy} it
 */
function noteDoubt(it) {
  if (isRefused && it.author === TAB && it.work !== it.delivered) Object.assign(it, { isInDoubt: true, hasArrived: false });
}

/** Asks about work that is in doubt, once a commit without that work shows that the student is logged in again. */
async function mayDeliver() {
  copy = await attempt.update(() => {});
  if (replacementsInDoubt(copy).length === 0) return true;
  // A hidden page does not learn whether its commit was accepted.
  if (document.hidden || !(await commit(attempt.valuesOf(copy)))) return false;
  await resolveDoubt(copy.delivered);
  share();
  return true;
}

/**
 * Lets the student choose between work that is in doubt and what the platform has.
 * @param {string} storedWork
 */
async function resolveDoubt(storedWork) {
  copy = await attempt.update(() => {});
  while (replacementsInDoubt(copy).length > 0) {
    const shown = copy.work;
    const isWanted = shown === storedWork || (await askToReplace(replacementsInDoubt(copy)));
    copy = await attempt.update((it) => {
      // Another tab may have changed the work meanwhile, or asked too.
      if (!it.isInDoubt || it.work !== shown) return;
      Object.assign(it, { isInDoubt: false, author: undefined });
      if (!isWanted) resetTo(it, storedWork);
    });
    otherTabs?.postMessage(null);
  }
}

/**
 * Returns whether the values have arrived, as far as that can be known.
 * @param {Stored} values
 */
async function commit(values) {
  platform.setSessionTime(timeSpent());
  const isAccepted = platform.commit(values);
  return (await platform.isReachable()) && isAccepted;
}

/** Returns whether the whole copy has arrived. */
async function deliver() {
  let mustRepeat = false;
  copy = await attempt.update((it) => {
    // After the commit that ends the attempt, no visit can make up for a value that was lost unnoticed.
    mustRepeat = !it.hasArrived || it.sender !== TAB || isComplete(it) !== Boolean(it.isSentComplete);
    Object.assign(it, { sender: TAB, hasArrived: false, isSentComplete: isComplete(it) });
    remember(it);
  });
  if (mustRepeat) {
    platform.prepareRepeat(attempt.valuesOf(copy));
    // A hidden page commits without waiting, so this also keeps the two commits in order.
    await platform.isReachable();
  }
  const values = attempt.valuesOf(copy);
  const { work, answers = [] } = copy;
  const isHeldBack = replacementsInDoubt(copy).length > 0;
  if (!(await commit(values)) || isHeldBack) return false;
  isRefused = false;
  await attempt.noteArrival();
  copy = await attempt.update((it) => {
    it.storedScore = values.score ?? it.storedScore;
    if (values.lease && it.leaseUntil) it.leaseUntil = values.lease.until;
    if (it.spareBase?.work === values.spare?.base?.work) it.spareBase = undefined;
    if (it.sender !== TAB) return;
    Object.assign(it, { hasArrived: true, delivered: work, confirmed: { values, answers }, isInDoubt: false });
  });
  return true;
}

function timeSpent() {
  const now = performance.now();
  if (visit.isInView) visit.milliseconds += now - visit.since;
  Object.assign(visit, { since: now, isInView: !document.hidden });
  return visit.milliseconds;
}

function leave() {
  if (unrecorded) record(copy, unrecorded, unrecorded.turn === page.turn && copy.work === page.work);
  platform.setSessionTime(timeSpent());
  // Another tab would not learn of this commit, so it is made only for work that this one has to send.
  if (unrecorded || sending.isDue || sending.isBusy) platform.commit(attempt.valuesOf(copy));
  if (copy.sender && (!copy.isSecond || hasLease(copy))) {
    platform.release(copy.id, { work: !copy.isSecond, score: hasLease(copy) });
    otherTabs?.postMessage(RELEASED);
  }
  platform.finish();
  otherTabs?.close();
}
