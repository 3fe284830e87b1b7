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
import { perform } from '#testing/web/startup/uses.testkit';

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

  test('the oldest goes and is named, and only the newest 20 keep their undo histories', async () => {
    const tab = await storeRuns();
    await perform(tab, 'put');
    await tab.rest();
    const runs = tab.session.sharing.listRuns();
    expect(runs.map(({ history }) => history !== undefined)).toEqual(range(200).map((i) => i < 20));
    expect([runs.at(-1).title, tab.state().toast.text]).toEqual([
      'Run 198',
      expect.stringContaining('“Run 199”'),
    ]);
    expect(localStorage.getItem('paxoscope.draft.mine')).toBe('{}');
    await perform(tab, 'recentRun', 100);
    expect([tab.state().length, tab.state().undoable, tab.state().problem]).toEqual([1, 0, null]);
  });

  test('a full storage removes nothing, and the new run lasts as long as its tab', async () => {
    const tab = await storeRuns();
    const before = { ...localStorage };
    fillStorage();
    await perform(tab, 'put');
    await tab.rest();
    expect({ ...localStorage }).toEqual(before);
    expect(tab.state().toast.text).toContain('storage is full');
    expect(tab.session.sharing.listRuns()[0]).toMatchObject({ isOpen: true, isSaved: false });
  });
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
