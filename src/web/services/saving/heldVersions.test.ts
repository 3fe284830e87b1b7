// @vitest-environment happy-dom

import { beforeEach, describe, expect, test } from 'vitest';
import { startOver } from '#engine/session/sandbox/newRun';
import {
  deliverEvents,
  fillStorage,
  openOtherTab,
  openTab,
  reload,
  reloadSlowly,
} from '#testing/web/startup/tab.testkit';
import { perform, readLesson } from '#testing/web/startup/uses.testkit';
import { updatePlaylist } from '../course/playlistEditing.ts';

beforeEach(() => localStorage.clear());

/** Returns the actions that the titles of the runs or drafts in local storage name. */
const listStored = (kind = 'run') =>
  Object.entries(localStorage)
    .filter(([key]) => key.startsWith(`paxoscope.${kind}.`))
    .map(([, text]) => JSON.parse(text).title.replace(/^.* servers:? /, ''))
    .sort();
const listHeld = ({ session }) => session.sharing.saving.getState().held;
const keep = (tab) => tab.session.sharing.keepVersion(listHeld(tab)[0].id);
const deleteAll = ({ session }) => session.sharing.deleteRuns(session.sharing.listRuns());

async function use(tab, ...steps) {
  tab.focus();
  for (const step of steps) await perform(tab, ...[step].flat());
  await tab.rest();
  return tab;
}

const put = (n) => ['put', n];
const openWith = async (...steps) => use(await openTab('#view=sandbox'), ...steps);

/** Returns two tabs, of which the second shows an action that the first has since taken back. */
async function openDiverged() {
  const first = await openWith(put(1), put(2));
  const second = await openOtherTab('');
  await use(first, 'undo', put(3));
  return [first, await deliverEvents(second)];
}

describe('Undo of another tab’s action', () => {
  test.each([
    ['at once', (tab) => tab],
    ['after a reload', reload],
  ])('continues as a separate run %s, and Undo of one’s own does not', async (_, between) => {
    const first = await openWith(put(1), put(2));
    let second = await use(await openOtherTab(''), put(3), put(4), 'undo');
    second = await use(await between(second), 'undo');
    expect(listStored()).toEqual(['a=v1, a=v2']);
    await use(second, 'undo', put(5));
    expect(listStored()).toEqual(['a=v1, a=v2', 'a=v1, a=v5']);
    await use(second, 'undo', 'undo');
    expect(listStored()).toHaveLength(2);
    expect(listHeld(await deliverEvents(first))).toEqual([]);
  });

  test('leaves a client that it added', async () => {
    await openWith(put(1), 'addClient');
    const before = Object.values(localStorage).filter((text) => text.includes('"revision"'));
    await use(await openOtherTab(''), 'undo');
    expect(Object.values(localStorage)).toEqual(expect.arrayContaining(before));
  });

  test('leaves a draft as it was, and says so', async () => {
    const first = await openWith(put(1));
    await first.session.screens.showEditor();
    await use(first, 'caption', ['title', 1]);
    const second = await use(await openOtherTab(''), 'undo');
    expect(listStored('draft')).toEqual([expect.any(String), 'Week no. 1']);
    expect(second.state().toast.text).toContain('separate draft');
  });
});

describe('a version that is no longer stored', () => {
  test('is not marked while the stored run has all its actions', async () => {
    const first = await openWith(put(1), 'end');
    await use(await openOtherTab(''), put(2), 'addClient', 'clickArrow');
    expect([listHeld(await deliverEvents(first)), first.saving.asksOnClosing()]).toEqual([
      [],
      false,
    ]);
  });

  test.each([
    ['moving in it', (tab) => use(tab, 'end', 'stepBack')],
    ['a reload', reload],
    ['Start over', (tab) => use(tab, 'startOver')],
    ['Start over and a reload', async (tab) => reload(await use(tab, 'startOver'))],
    ['opening the other version', (tab) => use(tab, 'recentRun')],
    ['opening the other version and Undo', (tab) => use(tab, 'recentRun', 'undo', 'undo', 'undo')],
    ['deleting the other version', (tab) => deleteAll(tab)?.() ?? tab],
  ])('keeps its mark after %s, until the user keeps it', async (_, goOn) => {
    const tab = await goOn((await openDiverged())[1]);
    expect([listHeld(tab).length, tab.saving.asksOnClosing()]).toEqual([1, true]);
    expect(listStored()).not.toContain('a=v1, a=v2');
    keep(tab);
    expect(listStored()).toEqual(expect.arrayContaining(['a=v1, a=v2', 'a=v1, a=v3']));
    expect((await reload(tab)).saving.asksOnClosing()).toBe(false);
  });

  test('makes a tab ask on closing that has had no storage event', async () => {
    const first = await openWith(put(1));
    deleteAll(await openOtherTab('#view=home'));
    first.focus();
    expect([first.saving.asksOnClosing(), listStored()]).toEqual([true, []]);
  });

  test('loses its mark when the other tab brings it back', async () => {
    const first = await openWith(put(1));
    const other = await openOtherTab('#view=home');
    const undo = deleteAll(other);
    expect(listHeld(await deliverEvents(first))).toMatchObject([{ conflict: 'deleted' }]);
    other.focus();
    undo();
    expect(listHeld(await deliverEvents(first))).toEqual([]);
  });

  test('can be deleted, which leaves the stored one', async () => {
    const [, tab] = await openDiverged();
    tab.session.sharing.deleteOwnVersion(listHeld(tab)[0].id);
    expect([tab.state().undoable, tab.saving.asksOnClosing()]).toEqual([0, false]);
    expect(JSON.stringify({ ...sessionStorage })).not.toContain('a=v2');
    await use(tab, 'recentRun', put(4));
    expect(listStored()).toEqual(['a=v1, a=v3, a=v4']);
  });

  test('is not brought back by a retry, if a full storage had refused it', async () => {
    let tab = await openWith(put(1));
    const free = fillStorage();
    await use(tab, put(2));
    free();
    deleteAll(await openOtherTab('#view=home'));
    tab = await reload(await use(await deliverEvents(tab), 'end'));
    await use(tab, 'stepBack', 'startOver', put(3));
    expect(listStored()).toEqual(['a=v3']);
    keep(tab);
    expect([listStored(), tab.saving.asksOnClosing()]).toEqual([['a=v1, a=v2', 'a=v3'], false]);
  });

  test('can be kept while its lesson is presented', async () => {
    const tab = await openWith(put(1));
    await tab.session.screens.showEditor();
    await use(tab, ['caption', 7]);
    tab.session.layout.setState({ view: 'stage' });
    await use(tab, 'wait');
    const other = await openOtherTab('#view=home');
    other.session.sharing.deleteRuns(other.session.drafts.store.getState().all);
    keep(await deliverEvents(tab));
    const reloaded = await reload(tab);
    reloaded.session.layout.setState({ view: 'write' });
    await use(reloaded, 'wait', 'notes');
    expect([listHeld(reloaded), listStored('draft').length]).toEqual([[], 1]);
    expect(readLesson(reloaded).slides).toMatchObject([{ text: ' Caption 7' }]);
  });

  test('can be kept if it is a playlist', async () => {
    const tab = await openTab('#view=stage&scenario=course/06-holes&slide=3');
    const rename = ({ session }, title) =>
      updatePlaylist(session, { title, slides: session.order.getState().slides });
    rename(tab, 'Week 5');
    rename(await openOtherTab(`#draft=${tab.session.order.getState().draftId}`), 'Week 6');
    keep(await deliverEvents(tab));
    expect([listHeld(tab), listStored('draft')]).toEqual([[], ['Week 5', 'Week 6']]);
  });
});

test('a tab’s own edits of a playlist never mark it', async () => {
  const { session } = await openTab('#view=stage&scenario=course/06-holes&slide=3');
  const marked = [];
  session.sharing.saving.subscribe(({ held }) => marked.push(...held));
  for (const title of ['Week 5', 'Week 6'])
    updatePlaylist(session, { title, slides: session.order.getState().slides });
  expect([marked, listStored('draft')]).toEqual([[], ['Week 6']]);
  fillStorage();
  updatePlaylist(session, { title: 'Week 6 and 7', slides: session.order.getState().slides });
  expect([marked, session.sharing.saving.getState().unsaved.length]).toEqual([[], 1]);
});

describe('Delete removes only the version of its row', () => {
  test('if this tab shows another version', async () => {
    const [, tab] = await openDiverged();
    const undo = deleteAll(tab);
    expect([tab.state().undoable, listStored(), listHeld(tab).length]).toEqual([2, [], 1]);
    undo();
    expect(listStored()).toEqual(['a=v1, a=v3']);
    expect((await reload(tab)).state().trace.requests).toEqual(tab.state().trace.requests);
  });

  test('if that version was refused, and another tab has saved its own', async () => {
    const first = await openWith(put(1));
    const second = await openOtherTab('');
    const free = fillStorage();
    await use(first, put(2));
    free();
    await use(second, put(3));
    first.focus();
    const undo = deleteAll(first);
    expect([first.state().undoable, listStored()]).toEqual([0, ['a=v1, a=v3']]);
    undo();
    await use(first, 'wait');
    expect([first.state().undoable, listStored()]).toEqual([2, ['a=v1, a=v2', 'a=v1, a=v3']]);
  });

  test('and after its Undo, the run is still this tab’s own', async () => {
    const tab = await openWith(put(1), put(2));
    deleteAll(tab)();
    await use(tab, 'wait', 'undo');
    expect(listStored()).toEqual(['a=v1']);
  });
});

describe('a typed log', () => {
  test('is stored when it is begun, under its first values', async () => {
    await openWith(['setUpLog', 0], 'end', ['setUpLog', 1], ['setUpLog', 2]);
    expect(listStored()).toEqual([
      '(A 1.S1, B 1.S3)',
      '(A 1.S2, B 1.S2)',
      '(put(a,1), append(a,2))',
    ]);
  });

  test('is listed once until the user acts in it, however often it is begun', async () => {
    const tab = await openWith(['setUpLog', 4], 'end', 'startOver', ['setUpLog', 4], 'startOver');
    expect(listStored()).toHaveLength(1);
    await use(await reload(tab), 'clickServer', 'startOver', 'startOver');
    expect(listStored()).toEqual(['(A 1.S2, B 1.S2)', '(A 1.S2, B 1.S2): restart S1']);
  });

  test('keeps its other branches if it is begun again while it is being replayed', async () => {
    const first = await openWith(['setUpLog', 4], 'end', ['clickLane', 3], ['showBranch', 0]);
    const [[key, record]] = Object.entries(localStorage).filter(([key]) => key.includes('.run.'));
    expect(first.state().branches).toHaveLength(2);
    const tab = await reloadSlowly(first);
    expect(tab.state().work).not.toBeNull();
    startOver(tab.session);
    await tab.finishReplay();
    await tab.rest();
    expect(localStorage.getItem(key)).toBe(record);
  });

  test('is not stored when it is only opened from a link', async () => {
    const { text } = (await openWith(['setUpLog', 4])).session.sharing.share();
    localStorage.clear();
    await use(await openOtherTab(`#view=sandbox&run=${text}`), 'end');
    expect(listStored()).toEqual([]);
  });
});
