// The scripts of a SCORM package, between a platform that behaves as Moodle does and a student.
'use strict';

const assert = require('node:assert/strict');
const { readFileSync } = require('node:fs');
const { join } = require('node:path');
const { test } = require('node:test');
const vm = require('node:vm');
const { Browser, GOALS, QUESTIONS, pack, unpack } = require('./browser.js');
const { TestPlatform } = require('./platform.js');

/** The script that the stories load too. */
const Scorm12API = vm.runInThisContext(readFileSync(join(__dirname, '../../node_modules/scorm-again/dist/scorm12.js'), 'utf8'));
const SEEDS = Number(process.env.NETSPLIT_SEEDS ?? 100);
const STEPS = 40;
const ALL_GOALS = Object.fromEntries(GOALS.map((goal) => [goal, 'met']));

function setUp(hasStorage = true) {
  const platform = new TestPlatform(Scorm12API);
  const result = (student = 'ada') => {
    const stored = platform.latest(student);
    assert.deepEqual(platform.faults, []);
    return { score: stored['cmi.core.score.raw'], status: stored['cmi.core.lesson_status'], work: unpack(stored['cmi.suspend_data']) };
  };
  return { platform, browser: new Browser(platform, hasStorage), result };
}

/**
 * Picks from lists, with the generator of Park and Miller.
 * @param {number} seed
 */
function picker(seed) {
  let state = seed * 7919;
  /** @type {<T>(items: readonly T[]) => T} */
  const pick = (items) => {
    state = (state * 48_271) % 2_147_483_647;
    return items[state % items.length];
  };
  return pick;
}

/**
 * Plays a random sequence, and compares the platform with a plain record of what the student did.
 * @param {number} seed
 * @param {boolean} hasFaults
 */
async function play(seed, hasFaults) {
  const { platform, browser, result } = setUp();
  const pick = picker(seed);
  /** @type {Record<string, string>} */
  const done = {};
  const reviews = new Set();
  const open = async () => {
    const isReview = result().status === 'completed';
    const tab = await browser.open('ada');
    if (isReview) reviews.add(tab);
    return tab;
  };
  /** @param {Record<string, string>} change */
  const work = async (change) => {
    const tab = pick(browser.tabs);
    await tab?.do(change);
    if (reviews.has(tab)) assert.match(tab.warning ?? '', /^review/);
    else if (tab) Object.assign(done, change);
  };
  const healthy = [
    () => platform.connection === 'up' && browser.tabs.length < 3 && open(),
    () => platform.connection === 'up' && browser.tabs.length < 2 && open(),
    // Few different answers, so that a value often returns to one that a tab has sent before.
    () => work({ [pick(QUESTIONS)]: pick(['Yes.', 'No.', 'Perhaps.']) }),
    () => work({ [pick(QUESTIONS)]: pick(['Yes.', 'No.']) }),
    () => work({ [pick(GOALS)]: 'met' }),
    () => work({ step: pick(['first', 'second', 'last']) }),
    () => browser.tabs.length > 0 && browser.close(pick(browser.tabs)),
    () => browser.wait(pick([100, 1000, 6000])),
  ];
  const faults = [
    () => browser.connect(pick(/** @type {const} */ (['up', 'up', 'offline', 'expired'])), pick([true, false])),
    () => Object.assign(platform, { nextCommit: pick(['fails', 'vanishes']) }),
    () => browser.tabs.length > 0 && pick([true, false]) && browser.kill(pick(browser.tabs)),
  ];
  for (let step = 0; step < STEPS; step++) {
    await pick(hasFaults ? [...healthy, ...faults] : healthy)();
    if (!hasFaults) assert.ok(browser.tabs.every((tab) => reviews.has(tab) || !tab.hasWarned), 'a healthy visit warns');
  }
  if (!hasFaults) assert.deepEqual(browser.questions, []);
  for (const tab of browser.tabs) await browser.close(tab);
  Object.assign(platform, { connection: 'up', nextCommit: undefined });
  // Without faults, nothing may depend on a further visit.
  const last = hasFaults ? await open() : undefined;
  if (last) await browser.wait(2000).then(() => browser.close(last));

  const met = GOALS.filter((goal) => done[goal]).length;
  assert.equal(Number(result().score ?? 0).toFixed(2), ((100 * met) / GOALS.length).toFixed(2));
  if (last) assert.deepEqual(last.work, done, 'the page shows all work');
  if (last?.warning === 'review_lacks_work') return;
  assert.deepEqual(result().work, done);
  if (reviews.has(last)) return;
  const responses = [...GOALS, ...QUESTIONS].map((_, index) => platform.latest('ada')[`cmi.interactions.${index}.student_response`]);
  assert.deepEqual(responses, [...GOALS, ...QUESTIONS].map((name) => done[name]));
}

for (const hasFaults of [false, true]) {
  test(`random visits ${hasFaults ? 'with' : 'without'} faults lose no point, and no answer in silence`, async () => {
    /** @type {string[]} */
    const failures = [];
    for (let seed = 1; seed <= SEEDS; seed++) await play(seed, hasFaults).catch((error) => failures.push(`seed ${seed}: ${error.message}`));
    assert.equal(failures.length, 0, `${failures.length} of ${SEEDS} seeds fail; ${failures[0]}`);
  });
}

for (const fault of /** @type {const} */ (['offline', 'expired', 'fails'])) {
  test(`a commit that is ${fault} warns until everything has been sent again`, async () => {
    const { platform, browser, result } = setUp();
    const tab = await browser.open('ada');
    if (fault === 'fails') platform.nextCommit = fault;
    else await browser.connect(fault, false);
    await tab.do({ ...ALL_GOALS, why: 'Mine.' });
    assert.deepEqual([tab.warning, result().score], ['delayed', undefined]);
    await browser.connect('up', false);
    await browser.wait(5000);
    assert.deepEqual([tab.warning, result()], [undefined, { score: '100', status: 'incomplete', work: tab.work }]);
    assert.equal(platform.latest('ada')['cmi.interactions.3.student_response'], 'Mine.');
  });
}

test('a tab that has missed the work of another does not overwrite it', async () => {
  const { browser, result } = setUp();
  const [first, second] = [await browser.open('ada'), await browser.open('ada')];
  await second.do({ why: 'Second.' }).then(() => browser.close(second));
  first.change({ how: 'First.' });
  await browser.settle().then(() => browser.wait(2000));
  assert.deepEqual(result().work, { why: 'Second.', how: 'First.' });
});

test('a tab sends what another tab has left behind', async () => {
  const { browser, result } = setUp();
  const [first, second] = [await browser.open('ada'), await browser.open('ada')];
  await browser.connect('expired', false);
  await second.do({ goal1: 'met' }).then(() => browser.close(second));
  await browser.show(first).then(() => browser.wait(5000));
  assert.equal(first.warning, 'delayed');
  await browser.connect('up', false).then(() => browser.wait(5000));
  assert.deepEqual([first.warning, result().score], [undefined, '33.33']);
});

test('without storage, a healthy visit has no warning, and a failed commit promises no copy', async () => {
  const { browser, result } = setUp(false);
  const tab = await browser.open('ada');
  await tab.do({ goal1: 'met' });
  assert.deepEqual([tab.hasWarned, result().score], [false, '33.33']);
  await browser.connect('offline');
  assert.equal(tab.warning, 'not_stored');
});

test('a server that refuses probes causes no warning', async () => {
  const { platform, browser } = setUp();
  platform.fetch = async () => ({ ok: false });
  const tab = await browser.open('ada');
  await tab.do({ goal1: 'met' });
  assert.equal(tab.hasWarned, false);
});

test('the attempt ends with every point and the last step, and has the time in view', async () => {
  const { platform, browser, result } = setUp();
  const tab = await browser.open('ada');
  await tab.do(ALL_GOALS);
  assert.equal(result().status, 'incomplete');
  await browser.wait(3_725_000);
  await tab.do({ step: 'last' });
  await browser.open('bob');
  await browser.wait(60_000);
  await browser.close(tab);
  assert.deepEqual([result().status, platform.latest('ada')['cmi.core.session_time']], ['completed', '01:02:05']);
});

test('a visit that ends before the database has opened does not end the attempt', () => {
  const { platform, browser, result } = setUp();
  void browser.start(platform.launch('ada'), 0);
  void browser.close(browser.tabs[0]);
  assert.deepEqual([result().status, platform.latest('ada')['cmi.core.exit']], ['incomplete', 'suspend']);
});

test('a preview and a review write nothing, and say so at once', async () => {
  const { platform, browser } = setUp();
  for (const [how, warning] of /** @type {const} */ ([['preview', 'preview'], ['enter', 'review']])) {
    const [before, tab] = [{ ...platform.latest('ada') }, await browser.open('ada', how)];
    assert.equal(tab.warning, warning);
    await tab.do({ goal1: 'met', why: 'Changed.' });
    await browser.wait(2000).then(() => browser.close(tab));
    assert.deepEqual(platform.latest('ada'), before);
    const real = await browser.open('ada');
    assert.equal(real.work.why, undefined);
    await real.do({ ...ALL_GOALS, step: 'last' }).then(() => browser.close(real));
  }
});

test('another student and a new attempt start empty', async () => {
  const { browser } = setUp();
  const first = await browser.open('ada');
  await browser.connect('offline');
  await first.do({ why: 'Mine.' }).then(() => browser.close(first));
  await browser.connect('up');
  assert.deepEqual((await browser.open('bob')).work, {});
  assert.deepEqual((await browser.open('ada')).work, { why: 'Mine.' });
  assert.deepEqual((await browser.open('ada', 'new attempt')).work, {});
});

test('two tabs that were launched before either had written share one attempt', async () => {
  const { platform, browser, result } = setUp();
  const late = platform.launch('ada');
  await (await browser.open('ada')).do({ goal1: 'met' });
  await (await browser.start(late, 0)).do({ goal2: 'met' });
  assert.deepEqual(result().work, { goal1: 'met', goal2: 'met' });
});

test('work that is still to be sent is merged with that of another device', async () => {
  const { platform, browser, result } = setUp();
  const laptop = await browser.open('ada');
  await laptop.do({ goal1: 'met', why: 'First.' });
  await browser.connect('offline');
  await laptop.do({ how: 'Offline.' }).then(() => browser.close(laptop));
  await browser.connect('up');
  await (await new Browser(platform).open('ada')).do({ goal2: 'met', why: 'Second.' });
  await browser.open('ada').then(() => browser.wait(2000));
  assert.deepEqual(result().work, { goal1: 'met', goal2: 'met', why: 'Second.', how: 'Offline.' });
});

/** The package is open on two devices. The laptop was first. */
async function onTwoDevices(settings = {}) {
  const { platform, browser, result } = setUp();
  Object.assign(platform, settings);
  const browsers = { laptop: browser, phone: new Browser(platform) };
  const tabs = { laptop: await browser.open('ada'), phone: await browsers.phone.open('ada') };
  /** @type {(device: 'laptop' | 'phone', change: Record<string, string>) => Promise<void>} */
  const work = (device, change) => tabs[device].do(change).then(() => browsers[device].wait(2000));
  /** The work that a visit shows, by default in a browser that has never had any. */
  const visit = async (where = new Browser(platform)) => {
    const tab = await where.open('ada');
    await where.wait(2000).then(() => where.close(tab));
    return tab.work;
  };
  return { platform, browsers, tabs, work, visit, result };
}

for (const [first, second] of /** @type {const} */ ([['laptop', 'phone'], ['phone', 'laptop']])) {
  test(`an answer on the ${second} takes neither the score nor the work of the ${first}`, async () => {
    const { browsers, tabs, work, visit, result } = await onTwoDevices();
    await work(first, { goal1: 'met', goal2: 'met' }).then(() => browsers[first].close(tabs[first]));
    await work(second, { why: 'Mine.' });
    // The laptop has the lease, so the points of the phone wait for the next visit.
    assert.equal(result().score, first === 'laptop' ? '66.67' : undefined);
    await browsers[second].close(tabs[second]);
    const all = { goal1: 'met', goal2: 'met', why: 'Mine.' };
    assert.deepEqual([await visit(), result()], [all, { score: '66.67', status: 'incomplete', work: all }]);
  });

  test(`the next visit adds the points of the ${second} to those of the ${first}`, async () => {
    const { browsers, work, visit, result } = await onTwoDevices();
    await work(first, { goal1: 'met', goal2: 'met' });
    await work(second, { goal3: 'met' });
    assert.deepEqual([await visit(browsers.laptop), result().score], [ALL_GOALS, '100']);
  });

  test(`a point on the ${second} does not lower the score of the ${first}`, async () => {
    const { work, result } = await onTwoDevices();
    await work(first, { goal1: 'met', goal2: 'met' });
    const before = Number(result().score ?? 0);
    await work(second, { goal3: 'met' });
    assert.ok(Number(result().score) >= before, `${before} has become ${result().score}`);
  });
}

test('points that must wait for the other device are announced, and arrive with the next visit', async () => {
  const { browsers, tabs, work, visit, result } = await onTwoDevices();
  await work('phone', { goal1: 'met' });
  assert.deepEqual([tabs.laptop.warning, tabs.phone.warning], [undefined, 'points_delayed']);
  await browsers.laptop.close(tabs.laptop);
  await visit(browsers.phone);
  assert.equal(result().score, '33.33');
});

test('a device that has slept loses the score to another, and does not lower it when it wakes', async () => {
  const { browsers, tabs, work, visit, result } = await onTwoDevices();
  for (const browser of Object.values(browsers)) await browser.wait(2 * 3_600_000);
  tabs.phone = await browsers.phone.open('ada');
  await work('phone', { goal1: 'met', goal2: 'met' });
  await work('laptop', { goal3: 'met' });
  assert.deepEqual([result().score, tabs.laptop.warning], ['66.67', 'points_delayed']);
  await visit(browsers.phone);
  assert.equal(result().score, '100');
});

test('a student who keeps working keeps the lease', async () => {
  const { browser, result } = setUp();
  const tab = await browser.open('ada');
  for (const goal of GOALS) await browser.wait(3_000_000).then(() => tab.do({ [goal]: 'met' }));
  assert.deepEqual([result().score, tab.hasWarned], ['100', false]);
});

test('the single point of an exercise needs no lease', async () => {
  const { tabs, result } = await onTwoDevices();
  await tabs.phone.reportCode('right', true);
  assert.deepEqual([result().score, tabs.phone.warning], ['100', undefined]);
});

test('a device that sends everything again does not send its old score', async () => {
  const { browsers, work, result } = await onTwoDevices({ hasObjectives: false });
  await work('laptop', { goal1: 'met' });
  await work('phone', { goal2: 'met', goal3: 'met' });
  await browsers.laptop.connect('offline');
  await work('laptop', { why: 'Mine.' });
  await browsers.laptop.connect('up');
  assert.deepEqual([result().score, result().work.why], ['66.67', 'Mine.']);
});

test('a score does not replace a higher one that the platform shows', async () => {
  const { work, result } = await onTwoDevices({ hasLiveScore: true, hasObjectives: false });
  await work('laptop', { goal1: 'met', goal2: 'met' });
  await work('phone', { goal3: 'met' });
  assert.equal(result().score, '66.67');
});

test('an answer that the second device changes twice is merged twice, and a later change stays', async () => {
  const { browsers, work, visit } = await onTwoDevices();
  for (const why of ['Long. '.repeat(400), 'Short.']) {
    await work('phone', { why });
    assert.deepEqual(await visit(browsers.laptop), { why });
    await browsers.laptop.wait(2000);
  }
  await work('laptop', { why: 'Last.' });
  assert.deepEqual(await visit(), { why: 'Last.' });
});

test('a browser keeps its place on the platform until its last tab has closed', async () => {
  const { platform, browser, result } = setUp();
  const [first, second] = [await browser.open('ada'), await browser.open('ada')];
  await first.do({ how: 'Laptop.' });
  await browser.close(second).then(() => browser.wait(2000));
  const phone = new Browser(platform);
  await (await phone.open('ada')).do({ why: 'Phone.' }).then(() => phone.wait(2000));
  assert.deepEqual(result().work, { how: 'Laptop.' });
  await browser.close(first);
  await new Browser(platform).open('ada');
  assert.deepEqual(result().work, { how: 'Laptop.', why: 'Phone.' });
});

test('an attempt that the second device has completed is reviewed whole', async () => {
  const { browsers, tabs, work, visit, result } = await onTwoDevices();
  await work('laptop', { why: 'Mine.' });
  await work('phone', { ...ALL_GOALS, step: 'last' });
  assert.equal(result().status, 'incomplete', 'a review could not send the score');
  await browsers.laptop.close(tabs.laptop).then(() => visit(browsers.phone));
  assert.deepEqual([result().score, result().status], ['100', 'completed']);
  for (const browser of Object.values(browsers)) {
    const review = await browser.open('ada');
    assert.deepEqual([review.warning, review.work], ['review', { ...ALL_GOALS, step: 'last', why: 'Mine.' }]);
  }
});

test('random visits on two devices lose no work, and never lower the score', async () => {
  for (let seed = 1; seed <= SEEDS / 4; seed++) {
    const { platform, browsers, tabs, work, visit, result } = await onTwoDevices();
    const pick = picker(seed);
    /** @type {Record<string, string>} */
    const done = {};
    let best = 0;
    for (let step = 0; step < STEPS / 2; step++) {
      const device = pick(/** @type {const} */ (['laptop', 'phone']));
      const browser = browsers[device];
      const pause = pick([0, 0, 0, 1_800_000, 7_200_000]);
      for (const each of Object.values(browsers)) await each.wait(pause);
      if (pick([true, false, false])) {
        await (pick([true, false]) ? browser.close(tabs[device]) : browser.kill(tabs[device]));
        tabs[device] = await browser.open('ada');
        await browser.wait(2000);
        assert.deepEqual(tabs[device].work, done, `seed ${seed}, step ${step}`);
      }
      // Each device has its own question, since of two answers that know nothing of each other either may stay.
      const change = pick([{ [pick(GOALS)]: 'met' }, { [device === 'laptop' ? 'why' : 'how']: `Answer ${step}.` }]);
      await work(device, change);
      Object.assign(done, change);
      const score = Number(result().score ?? 0);
      assert.ok(score >= best, `seed ${seed}, step ${step}: ${best} has become ${score}`);
      best = score;
    }
    const later = new Browser(platform);
    await later.wait(browsers.laptop.now + 7_200_000);
    assert.deepEqual(await visit(later), done, `seed ${seed}`);
    assert.equal(Number(result().score).toFixed(2), ((100 * GOALS.filter((goal) => done[goal]).length) / GOALS.length).toFixed(2));
  }
});

/** A laptop and a phone on which nothing is open yet. Their clocks agree. */
function twoBrowsers() {
  const { platform, browser: laptop, result } = setUp();
  const phone = new Browser(platform);
  const wait = async (milliseconds = 2000) => {
    for (const browser of [laptop, phone]) await browser.wait(milliseconds);
  };
  /** @type {(browser: InstanceType<typeof Browser>, change?: Record<string, string>) => Promise<Record<string, string>>} */
  const visit = async (browser, change) => {
    const tab = await browser.open('ada');
    if (change) await tab.do(change);
    await wait().then(() => browser.close(tab));
    await wait();
    return tab.work;
  };
  return { platform, laptop, phone, wait, visit, result };
}

for (const first of /** @type {const} */ (['laptop', 'phone', 'neither'])) {
  test(`an answer that is saved while another device is loading returns, if ${first} was open before`, async () => {
    const { platform, laptop, phone, wait, visit, result } = twoBrowsers();
    const earlier = first === 'laptop' && (await laptop.open('ada'));
    let tab = await phone.open('ada');
    await tab.do({ why: 'Old.' }).then(() => wait());
    if (earlier) await laptop.close(earlier);
    if (first === 'neither') await phone.close(tab);
    const start = await laptop.load('ada');
    if (first === 'neither') tab = await phone.open('ada');
    await tab.do({ why: 'New.', goal1: 'met' }).then(() => wait());
    await phone.close(tab);
    const late = await start();
    await late.do({ how: 'Laptop.' }).then(() => wait());
    await laptop.close(late);

    const all = { why: 'New.', how: 'Laptop.', goal1: 'met' };
    assert.deepEqual([await visit(phone), await visit(laptop)], [all, all]);
    assert.deepEqual(result(), { score: '33.33', status: 'incomplete', work: all });
    assert.equal(platform.latest('ada')['cmi.interactions.3.student_response'], 'New.');
  });
}

test('two devices that begin at once share the attempt, and a new one on either starts empty on both', async () => {
  const { laptop, phone, wait, visit } = twoBrowsers();
  const start = await laptop.load('ada');
  await visit(phone, { why: 'Phone.' });
  const late = await start();
  await late.do({ how: 'Laptop.' }).then(() => wait()).then(() => laptop.close(late));
  assert.deepEqual(await visit(phone), { why: 'Phone.', how: 'Laptop.' });
  await laptop.close(await laptop.open('ada', 'new attempt'));
  assert.deepEqual(await visit(phone), {});
});

test('a lease that is released while another device is loading stays released', async () => {
  const { laptop, phone, wait, visit, result } = twoBrowsers();
  const first = await laptop.open('ada');
  const start = await phone.load('ada');
  await first.do({ why: 'Mine.' }).then(() => wait());
  await laptop.close(first);
  const late = await start();
  await late.do({ goal1: 'met' }).then(() => wait());
  await phone.close(late).then(() => visit(phone));
  assert.deepEqual(result(), { score: '33.33', status: 'incomplete', work: { why: 'Mine.', goal1: 'met' } });
});

test('a device that goes on after another has sent old values leaves no mixture of both', async () => {
  const { platform, laptop, phone, wait, visit } = twoBrowsers();
  const [first, second] = [await laptop.open('ada'), await phone.open('ada')];
  await second.do({ how: 'Old. '.repeat(100), why: 'One.' }).then(() => wait());
  const start = await laptop.close(first).then(() => laptop.load('ada'));
  await second.do({ how: 'New. '.repeat(100) }).then(() => wait());
  await start().then(() => wait());
  await second.do({ why: 'Two.' }).then(() => wait());
  assert.deepEqual(await visit(new Browser(platform)), second.work);
});

test('an answer that is changed back on another device stays so', async () => {
  const { laptop, phone, visit } = twoBrowsers();
  for (const why of ['Yes.', 'No.']) await visit(phone, { why });
  await visit(laptop, { why: 'Yes.' });
  assert.deepEqual(await visit(phone), { why: 'Yes.' });
});

test('random visits that start late lose nothing once each device has returned', async () => {
  for (let seed = 1; seed <= SEEDS / 4; seed++) {
    const { laptop, phone, wait, visit, result } = twoBrowsers();
    const pick = picker(seed);
    /** @type {Record<string, string>} */
    const done = {};
    const loading = new Map();
    for (let step = 0; step < STEPS; step++) {
      const browser = pick([laptop, phone]);
      const [tab] = browser.tabs;
      const start = loading.get(browser);
      if (start) await start().then(() => loading.delete(browser));
      else if (!tab) loading.set(browser, await browser.load('ada'));
      else if (pick([true, false, false])) await browser.close(tab);
      else {
        const answer = { [browser === laptop ? 'why' : 'how']: `Answer ${step}.` };
        const change = pick([{ [pick(GOALS)]: 'met' }, answer, answer]);
        await tab.do(change);
        Object.assign(done, change);
      }
      await wait();
    }
    for (const browser of [laptop, phone]) for (const tab of browser.tabs) await browser.close(tab);
    await visit(laptop);
    assert.deepEqual([await visit(phone), await visit(laptop), result().work], [done, done, done], `seed ${seed}`);
    const score = (100 * GOALS.filter((goal) => done[goal]).length) / GOALS.length;
    assert.equal(Number(result().score ?? 0).toFixed(2), score.toFixed(2), `seed ${seed}`);
  }
});

test('a frame that is reloaded by itself says how to go on, and the work is still there', async () => {
  const { platform, browser } = setUp();
  const api = platform.launch('ada');
  const tab = await browser.start(api, 0);
  await tab.do({ why: 'Mine.' }).then(() => browser.close(tab));
  const reloaded = await browser.start(api, 0);
  await browser.close(reloaded);
  const next = await browser.open('ada');
  assert.deepEqual([reloaded.advice.hidden, next.advice.hidden, next.work, platform.faults], [false, true, { why: 'Mine.' }, []]);
});

test('without objectives, the score stays and overwritten work returns with the next visit of its browser', async () => {
  const { browsers, work, visit, result } = await onTwoDevices({ hasObjectives: false });
  await work('laptop', { goal1: 'met', goal2: 'met' });
  await work('phone', { why: 'Mine.' });
  assert.equal(result().score, '66.67');
  assert.deepEqual(await visit(browsers.laptop), { goal1: 'met', goal2: 'met', why: 'Mine.' });
});

test('stored work without a location opens, and gets the score that it lacks', async () => {
  const { platform, browser, result } = setUp();
  Object.assign(platform.latest('ada'), { 'cmi.suspend_data': pack(ALL_GOALS), 'cmi.core.score.raw': '50' });
  await browser.open('ada').then(() => browser.wait(0));
  assert.deepEqual(result(), { score: '100', status: 'incomplete', work: ALL_GOALS });
});

test('a holder, a lease and a spare without versions open', async () => {
  const { platform, browser, result } = setUp();
  const pieces = ['1-2|3-4', '1-2|3600000|5-6', ...Array(17).fill(''), pack({ how: 'Spare.' }), ...Array(16).fill('')];
  const objectives = Object.fromEntries(pieces.map((piece, index) => [`cmi.objectives.${index}.id`, `netsplit-${index}:${piece}`]));
  const main = pack({ goal1: 'met', why: 'Main.' });
  Object.assign(platform.latest('ada'), objectives, { 'cmi.suspend_data': main, 'cmi.core.lesson_location': '7-8 1-2 9' });
  const tab = await browser.open('ada');
  await browser.wait(2000);
  assert.deepEqual([tab.work, tab.warning], [{ goal1: 'met', why: 'Main.', how: 'Spare.' }, 'points_delayed']);
  assert.deepEqual(result().work, unpack(main), 'the other device is still the holder');
});

test('a response that is too long is one line, and is cut between characters', async () => {
  const { platform, browser } = setUp();
  await (await browser.open('ada')).do({ goal1: 'met', why: `a\nb ${'🙂'.repeat(200)}` });
  assert.equal(platform.latest('ada')['cmi.interactions.3.student_response'], `a ↵ b ${'🙂'.repeat(123)}…`);
});

test('a draft does not replace the solution that earned the point, in any tab or browser', async () => {
  const { platform, browser } = setUp();
  const [first, second] = [await browser.open('ada'), await browser.open('ada')];
  await first.reportCode('right', true);
  for (const tab of [second, await new Browser(platform).open('ada')]) {
    await tab.reportCode('draft', false);
    assert.equal(platform.latest('ada')['cmi.interactions.0.student_response'], 'right');
  }
});

/** A tab in which an answer has been stored. */
async function withStoredAnswer() {
  const { platform, browser, result } = setUp();
  const tab = await browser.open('ada');
  /** @param {Record<string, string>} change */
  const type = (change, where = tab) => where.do(change).then(() => browser.wait(6000));
  await type({ why: 'Mine.' });
  const stored = () => [result().work.why, platform.latest('ada')['cmi.interactions.3.student_response']];
  return { platform, browser, tab, type, stored };
}

for (const [choice, kept] of /** @type {const} */ ([['stored', 'Mine.'], ['typed', 'Other.'], [undefined, 'Mine.']])) {
  for (const next of ['a new visit', 'a visit beside the old tab', 'a visit after another device', 'the old tab']) {
    test(`${next} asks about an answer from after the session, and the student chooses ${choice ?? 'nothing'}`, async () => {
      const { platform, browser, tab, type, stored } = await withStoredAnswer();
      browser.choice = choice;
      if (next === 'the old tab') await browser.connect('expired', false);
      else platform.session++;
      await type({ why: 'Other.' });
      assert.deepEqual(browser.questions, [], 'whoever typed it is not asked');
      if (next === 'a new visit') await browser.close(tab);
      if (next === 'a visit after another device') await (await new Browser(platform).open('ada')).do({ goal1: 'met' });
      await browser.connect('up', false);
      const current = next === 'the old tab' ? tab : await browser.open('ada');
      await browser.wait(12_000);
      if (choice) assert.equal(current.work.why, kept);
      await browser.close(current);
      assert.deepEqual([browser.questions, stored()], [[['Mine.', 'Other.']], [kept, kept]]);
    });
  }
}

test('deleting an answer after the session needs consent too', async () => {
  const { platform, browser, tab, type } = await withStoredAnswer();
  platform.session++;
  delete tab.work.why;
  await type({});
  await browser.open('ada');
  assert.deepEqual(browser.questions, [['Mine.', '']]);
});

test('nobody is asked about work without a connection, a new answer, or work beside an old tab', async () => {
  const { platform, browser, type, stored } = await withStoredAnswer();
  await browser.connect('offline', false);
  await type({ why: 'Offline.' });
  await browser.connect('up');
  platform.session++;
  await type({ how: 'New.' });
  const current = await browser.open('ada');
  for (const why of ['Later.', 'Last.']) await type({ why }, current);
  assert.deepEqual([browser.questions, stored(), current.work.how], [[], ['Last.', 'Last.'], 'New.']);
});
