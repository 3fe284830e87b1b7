// @vitest-environment happy-dom

import { range } from 'd3-array';
import { beforeEach, describe, expect, test } from 'vitest';
import { openNewRun } from '#engine/session/sandbox/newRun';
import {
  fillStorage,
  openOtherTab,
  openTab,
  reload,
  reloadSlowly,
} from '#testing/web/startup/tab.testkit';
import { perform, readLesson } from '#testing/web/startup/uses.testkit';
import { startWorkload } from '../../panels/key-value/workload.ts';
import { recordMilestone } from '../course/courseProgress.ts';
import { deviceStorage } from '../storage.ts';
import { recordFile } from './saveRecording.ts';

beforeEach(() => localStorage.clear());

const LESSON = 'course/06-holes';
const listTitles = ({ session }) => session.sharing.listRuns().map(({ title }) => title);
const listKeys = (storage) =>
  Object.keys(storage).filter((key) => key.startsWith('paxoscope.run.'));
const crash = ({ session }, node = 2) => session.actions.perform({ type: 'crash', node }, '');

test('Undo brings back the last ten replaced runs, the latest first, and only those stay in the tab', async () => {
  let tab = await openTab('#view=sandbox');
  const sizes = range(12).map((i) => 1 + (i % 9));
  for (const peers of sizes) openNewRun(tab.session, { peers });
  tab = await reload(tab);
  expect([listKeys(localStorage).length, listKeys(sessionStorage).length]).toEqual([0, 10]);
  for (const peers of sizes.slice(1, -1).reverse()) {
    await perform(tab, 'undo');
    expect(tab.shown().down).toHaveLength(peers);
  }
  expect([tab.session.layout.getState().canUndo, listKeys(sessionStorage)]).toEqual([false, []]);
});

test('a title names a fault of the network', async () => {
  const tab = await openTab('#view=sandbox');
  for (const type of ['deaf', 'slow', 'hear']) tab.session.actions.perform({ type, nodes: [2] }, '');
  await tab.rest();
  expect(listTitles(tab)).toEqual([
    'One Paxos per instance, 3 servers: block requests, slow down',
  ]);
});

test('a title names the protocol, the size and the first actions', async () => {
  const tab = await openTab('#view=sandbox&protocol=pmmc');
  await perform(tab, 'put', 7);
  await perform(tab, 'newRun', 1);
  for (const node of [1, 2, 3, 4, 5]) crash(tab, node);
  await tab.rest();
  expect(listTitles(tab)).toEqual([
    'PMMC, separate roles, 5 servers: crash S1, crash S2, crash S3, crash S4 and 1 more',
    'PMMC, separate roles, 3 servers: a=v7',
  ]);
});

describe('is a recent run:', () => {
  test.each([
    ['a lesson after an action in the sandbox', `#view=sandbox&scenario=${LESSON}`, crash, 1],
    [
      'a lesson that was only looked at',
      `#view=sandbox&scenario=${LESSON}`,
      (tab) => perform(tab, 'step'),
      0,
    ],
    [
      'a what-if',
      `#view=stage&scenario=${LESSON}&slide=3`,
      ({ session }) => session.lessonPlayer.perform({ type: 'crash', node: 2 }, ''),
      0,
    ],
    ['a puzzle', '#view=sandbox&scenario=puzzles/pear', (tab) => perform(tab, 'clickArrow'), 0],
    [
      'an experiment that was only watched',
      '#view=sandbox',
      (tab) => perform(tab, 'experiment'),
      0,
    ],
    [
      'a run that was begun in Present',
      '#view=sandbox',
      (tab) => {
        tab.session.layout.setState({ view: 'stage' });
        openNewRun(tab.session, { peers: 5 });
        crash(tab);
      },
      1,
    ],
  ])('%s', async (_, hash, use, count) => {
    const tab = await openTab(hash);
    await use(tab);
    await tab.rest();
    await tab.session.scenarios.openSandbox();
    expect(listKeys(localStorage)).toHaveLength(count);
  });

  test('somebody’s link, once the user has acted in it', async () => {
    const sender = await openTab('#view=sandbox');
    await perform(sender, 'put');
    const tab = await openOtherTab(`#view=sandbox&run=${sender.session.sharing.share().text}`);
    await perform(tab, 'step');
    await tab.rest();
    expect(listTitles(tab)).toHaveLength(1);
    await perform(tab, 'put', 1);
    expect(listTitles(tab)).toEqual([
      'One Paxos per instance, 3 servers: a=v0, a=v1',
      'One Paxos per instance, 3 servers: a=v0',
    ]);
  });
});

test('Recent runs opens the version that another tab has gone on with', async () => {
  const first = await openTab('#view=sandbox');
  await perform(first, 'put');
  await perform(await openOtherTab(''), 'put');
  first.focus();
  await perform(first, 'recentRun');
  expect([first.state().undoable, listTitles(first).length]).toEqual([2, 1]);
  await perform(first, 'recentRun');
  expect(first.state().hasReplacedRun, 'Undo leads to this tab’s own version').toBe(true);
});

test('an action on a part of a run, whose replay was stopped, leaves the whole run stored', async () => {
  let tab = await openTab('#view=sandbox');
  for (const name of ['put', 'end', 'put', 'end']) await perform(tab, name);
  tab = await reloadSlowly(tab);
  tab.session.playback.cancel();
  await tab.finishReplay();
  crash(tab);
  await tab.rest();
  expect(listTitles(tab)).toEqual([
    'One Paxos per instance, 3 servers: a=v0, crash S2',
    'One Paxos per instance, 3 servers: a=v0, a=v0',
  ]);
});

test('a damaged undo history is reported, and its run is back', async () => {
  const tab = await openTab('#view=sandbox');
  await perform(tab, 'put');
  const [key] = listKeys(localStorage);
  localStorage.setItem(
    key,
    JSON.stringify({ ...JSON.parse(localStorage.getItem(key)), history: '{' }),
  );
  const later = await openOtherTab('#view=sandbox');
  await perform(later, 'recentRun');
  expect([later.state().length, later.state().toast.text]).toEqual([
    1,
    expect.stringContaining('damaged'),
  ]);
});

describe('with 200 stored runs', () => {
  async function storeRuns() {
    const tab = await openTab('#view=sandbox');
    await perform(tab, 'put');
    const [run] = tab.session.sharing.listRuns();
    localStorage.clear();
    localStorage.setItem('paxoscope.draft.mine', '{}');
    for (const i of range(200))
      localStorage.setItem(
        `paxoscope.run.old${i}`,
        JSON.stringify({ ...run, title: `Run ${i}`, editedAt: -i }),
      );
    return openOtherTab('#view=sandbox');
  }

  test('a new run removes none of them, and none of their undo histories', async () => {
    const tab = await storeRuns();
    const before = { ...localStorage };
    await perform(tab, 'put');
    await tab.rest();
    expect({ ...localStorage }).toMatchObject(before);
    expect(tab.session.sharing.listRuns()).toHaveLength(201);
  });

  test('a write that cannot fit leaves every undo history as it was', async () => {
    await storeRuns();
    fillStorage(500);
    const before = { ...localStorage };
    expect(deviceStorage.write('patterns', 'x'.repeat(1_000_000))).toBe(false);
    expect({ ...localStorage }).toEqual(before);
  });

  test('a full storage drops only as many of the oldest undo histories as it must', async () => {
    const tab = await storeRuns();
    fillStorage();
    await perform(tab, 'put');
    await tab.rest();
    const runs = tab.session.sharing.listRuns();
    const kept = runs.findIndex(({ history }) => history === undefined);
    expect(kept).toBeGreaterThan(180);
    expect(runs.map(({ history, isSaved }) => [history !== undefined, isSaved])).toEqual(
      range(201).map((i) => [i < kept, true]),
    );
    expect(localStorage.getItem('paxoscope.draft.mine')).toBe('{}');
    await perform(tab, 'recentRun', 200);
    expect([tab.state().length, tab.state().undoable, tab.state().problem]).toEqual([1, 0, null]);
  });
});

test('what a full storage has refused is saved when the user deletes a run', async () => {
  const tab = await openTab('#view=sandbox');
  for (const name of ['sendMany', 'put', 'put', 'startOver']) await perform(tab, name);
  const [{ id, history: _, ...old }] = tab.session.sharing.listRuns();
  localStorage.setItem(`paxoscope.run.${id}`, JSON.stringify({ ...old, title: 'x'.repeat(2000) }));
  fillStorage(-1000);
  await perform(tab, 'put');
  recordMilestone('started', LESSON);
  expect([tab.saving.asksOnClosing(), localStorage.getItem('paxoscope.progress')]).toEqual([
    true,
    null,
  ]);
  expect(tab.session.sharing.listRuns()[0]).toMatchObject({ isOpen: true, isSaved: false });
  tab.session.sharing.deleteRuns([{ id, revision: old.revision }]);
  expect([tab.saving.asksOnClosing(), localStorage.getItem('paxoscope.progress')]).toEqual([
    false,
    `started:${LESSON}`,
  ]);
});

test('a run that was refused and then replaced is saved after the next write that succeeds', async () => {
  const tab = await openTab('#view=sandbox');
  const free = fillStorage();
  for (const name of ['put', 'startOver']) await perform(tab, name, 1);
  free();
  await perform(tab, 'put', 2);
  expect([listKeys(localStorage).length, tab.saving.asksOnClosing()]).toEqual([2, false]);
});

test('a run keeps what Redo brings back when a full storage has dropped its undo history', async () => {
  const tab = await openTab('#view=sandbox');
  for (const name of ['put', 'put', 'undo', 'undo']) await perform(tab, name);
  const [key] = listKeys(localStorage);
  const { history: _, ...run } = JSON.parse(localStorage.getItem(key));
  localStorage.setItem(key, JSON.stringify(run));
  const later = await openOtherTab('#view=sandbox');
  for (const name of ['recentRun', 'redo', 'redo']) await perform(later, name);
  expect(listTitles(later)).toEqual(['One Paxos per instance, 3 servers: a=v0, a=v0']);
});

test('a title that moves to new runs stays one draft, and leaves no empty run', async () => {
  const tab = await openTab('#view=sandbox');
  await tab.session.screens.showEditor();
  for (const [n, name] of ['title', 'newRun', 'newRun', 'undo', 'undo'].entries()) {
    await perform(tab, name, n);
    await tab.rest();
    expect([tab.session.drafts.store.getState().all.length, listTitles(tab)]).toEqual([1, []]);
  }
});

describe('the sandbox run of release 1.4.0', () => {
  async function storeAsReleased() {
    const tab = await openTab('#view=sandbox');
    await perform(tab, 'put');
    const { text } = tab.session.sharing.share();
    const earlier = { beforeEachAction: [{ deviations: [], events: 0, cursor: 0 }] };
    localStorage.clear();
    localStorage.setItem('paxoscope.session.sandbox', text);
    localStorage.setItem(
      'paxoscope.session.sandbox.earlier',
      `${text.slice(-16)} ${JSON.stringify(earlier)}`,
    );
  }

  test('becomes one recent run with its undo history, and its old keys go', async () => {
    await storeAsReleased();
    const tab = await reload(await openOtherTab('#view=sandbox'));
    await perform(tab, 'recentRun');
    expect([listTitles(tab), tab.state().undoable]).toEqual([
      ['One Paxos per instance, 3 servers: a=v0'],
      1,
    ]);
    expect(Object.keys(localStorage).join()).not.toContain('session.sandbox');
  });

  test('keeps its old keys while the storage is full', async () => {
    await storeAsReleased();
    fillStorage();
    const tab = await openOtherTab('#view=home');
    await tab.session.screens.showSandbox();
    expect([tab.state().undoable, localStorage.getItem('paxoscope.session.sandbox')]).toEqual([
      1,
      expect.any(String),
    ]);
  });
});

test.each(['keepSending', 'sendMany'])(
  'one fault before 200 requests of %s makes all storage at most three times as large',
  { tags: ['slow'] },
  async (how) => {
    const tab = await openTab('#view=sandbox');
    const measure = () => Object.entries(localStorage).flat().join('').length;
    if (how === 'sendMany')
      startWorkload(tab.session, { clerks: [101], calls: 200, perSecond: 8, keys: 3 });
    else {
      tab.session.playback.setSpeed(1000);
      await perform(tab, 'keepSending');
      while (tab.state().keepsSending) await perform(tab, 'wait');
    }
    for (let i = 0; i < 20; i++) await perform(tab, 'put', i);
    await perform(tab, 'end');
    await tab.rest();
    const before = measure();
    expect(tab.state().trace.requests.length).toBeGreaterThanOrEqual(200);
    tab.session.playback.seek(0);
    crash(tab);
    await tab.rest();
    expect(tab.state().branches).toHaveLength(2);
    expect(measure() / before).toBeLessThanOrEqual(3);
  },
);

test('a run is listed once, with another client too, and also when all of it is undone', async () => {
  let tab = await openTab('#view=sandbox');
  for (const name of ['put', 'addClient', 'put']) await perform(tab, name);
  expect(listTitles(tab)).toHaveLength(1);
  tab = await reload(tab);
  const clients = [];
  while (tab.session.layout.getState().canUndo) {
    await perform(tab, 'undo');
    clients.push(tab.state().scenario.cluster.clerks);
  }
  expect([clients, listTitles(tab)]).toEqual([
    [2, 1, 1],
    ['One Paxos per instance, 3 servers: a=v0, a=v0 (undone)'],
  ]);
});

test('Start over twice takes one Undo', async () => {
  const tab = await openTab('#view=sandbox');
  for (const name of ['put', 'startOver', 'startOver', 'undo']) await perform(tab, name);
  expect(tab.state().undoable).toBe(1);
});

test('each of two tabs keeps its own moment and speed of one run', async () => {
  const first = await openTab('#view=sandbox');
  for (const name of ['put', 'end', 'stepBack']) await perform(first, name, 3);
  first.session.playback.setSpeed(0.5);
  await first.rest();
  const second = await openOtherTab('');
  await perform(second, 'stepBack', 5);
  await second.rest();
  const { eventIndex } = first.state();
  expect((await reload(first)).state()).toMatchObject({ eventIndex, speed: 0.5, problem: null });
});

test('a saved file opens in the chosen picture', async () => {
  const tab = await openTab('#view=sandbox');
  await perform(tab, 'put');
  tab.session.choosePicture('ballots');
  const { text } = recordFile(tab.session);
  await tab.session.scenarios.openText(text);
  expect(tab.state()).toMatchObject({ undoable: 0, picture: 'ballots', problem: null });
});

test('a draft that another tab has deleted stays only in the tab that presents it', async () => {
  const tab = await openTab('#view=sandbox');
  await perform(tab, 'put');
  await tab.session.screens.showEditor();
  for (const name of ['caption', 'notes']) await perform(tab, name, 7);
  tab.session.layout.setState({ view: 'stage' });
  await perform(tab, 'wait');
  await tab.rest();
  expect(tab.session.sharing.listRuns()).toEqual([]);
  const other = await openOtherTab('#view=home');
  other.session.sharing.deleteRuns(other.session.drafts.store.getState().all);
  await other.rest();
  tab.focus();
  tab.saving.notify();
  tab.session.lessonPlayer.next();
  await tab.rest();
  expect(localStorage.getItem('paxoscope.session')).not.toContain('presents');
  const reloaded = await reload(tab);
  expect(reloaded.session.sharing.saving.getState().conflict).toBe('deleted');
  reloaded.session.layout.setState({ view: 'write' });
  await perform(reloaded, 'wait');
  await reloaded.rest();
  expect(readLesson(reloaded).slides).toMatchObject([{ text: ' Caption 7', notes: ' Note 7' }]);
  expect(JSON.stringify({ ...localStorage })).not.toContain('Caption 7');
});

test('a tab that began with the same empty run removes nothing of the other’s', async () => {
  const first = await openTab('#view=sandbox');
  first.session.sharing.saveNow();
  const second = await openOtherTab('');
  first.focus();
  await perform(first, 'put');
  second.focus();
  for (const name of ['newRun', 'undo']) await perform(second, name);
  second.session.sharing.startNewSession();
  expect(listTitles(second)).toHaveLength(1);
});

test.each([
  ['a reload', reload, 1],
  ['another client', (tab) => perform(tab, 'addClient').then(() => tab), 2],
])('Undo brings back the slides of a deleted branch after %s', async (_, goOn, undoCount) => {
  let tab = await openTab('#view=sandbox');
  for (const name of ['put', 'end', 'clickArrow', 'end', 'caption']) await perform(tab, name, 1);
  tab.session.branches.show(0);
  tab.session.branches.remove(1);
  tab = await goOn(tab);
  for (let i = 0; i < undoCount; i++) await perform(tab, 'undo');
  tab.session.branches.show(1);
  expect(readLesson(tab).slides).toMatchObject([{ text: ' Caption 1' }]);
});

test('a draft whose edits were all undone stays a draft, and takes no other draft’s title', async () => {
  let tab = await openTab('#view=sandbox');
  await tab.session.screens.showEditor();
  for (const name of ['put', 'caption']) await perform(tab, name);
  tab = await reload(tab);
  for (const name of ['undo', 'startOver', 'title', 'newRun', 'undo', 'undo'])
    await perform(tab, name);
  await tab.rest();
  expect(tab.state().undoable).toBe(1);
  expect(tab.session.drafts.store.getState().all).toMatchObject([
    { title: 'Week no. 0' },
    { slides: 0 },
  ]);
});

test('Undo leaves no title of a deleted draft in an earlier run', async () => {
  const tab = await openTab('#view=sandbox');
  await tab.session.screens.showEditor();
  for (const name of ['put', 'startOver', 'caption', 'title', 'startOver'])
    await perform(tab, name);
  tab.session.sharing.deleteRuns([tab.session.drafts.store.getState().all[0]]);
  await perform(tab, 'undo');
  await tab.rest();
  expect(tab.state().undoable).toBe(1);
  expect(JSON.stringify([{ ...localStorage }, { ...sessionStorage }])).not.toContain('Week');
});

test('the user’s own view returns after an experiment and a reload', async () => {
  let tab = await openTab('#view=sandbox');
  tab.session.choosePicture('cluster');
  await perform(tab, 'experiment');
  tab = await reload(tab);
  await perform(tab, 'startOver');
  expect(tab.state().picture).toBe('cluster');
});
