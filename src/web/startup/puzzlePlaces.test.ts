// @vitest-environment happy-dom

import { beforeEach, expect, test } from 'vitest';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { openTab, reload } from '#testing/web/startup/tab.testkit';
import ownPuzzle from '../../engine/scenario/puzzle/ownPuzzle.json';
import { getEmbedChoices } from '../dialogs/share/embedSnippet.ts';
import { getOpenPuzzle } from '../services/puzzles/openPuzzle.ts';
import { encodePlaceLink } from '../services/url/placeLink.ts';

beforeEach(() => localStorage.clear());

const ID = 'puzzles/pear';
const OTHER_ID = 'puzzles/second-ballot';
const SOLVED = { id: ID, faultCount: 3, isSolved: true };
const getPuzzle = ({ session }) => getOpenPuzzle(session, session.layout.getState());
const isS2Down = ({ state }) => state().snapshot.world.nodes[1].status === 'crashed';

async function solveAfterOwnRun() {
  const tab = await openTab('#view=sandbox');
  tab.session.actions.perform({ type: 'crash', node: 2 }, '');
  await tab.rest();
  await tab.session.scenarios.openInView(ID, 'sandbox');
  tab.session.puzzlePlayer.setFaults(getPuzzle(tab).faults, '');
  return tab;
}

test('Back and a shared link return to a puzzle with its faults', { tags: ['slow'] }, async () => {
  const tab = await solveAfterOwnRun();
  const { hash } = encodePlaceLink(tab.session);
  await tab.session.screens.showSandbox();
  expect([getPuzzle(tab), isS2Down(tab)]).toEqual([null, true]);
  await tab.navigate(() => tab.history.go(-1));
  expect(getPuzzle(tab)).toMatchObject(SOLVED);
  expect(getPuzzle(await openTab(hash))).toMatchObject(SOLVED);
});

test('after a reload, Undo stops at the puzzle’s start, and the user’s run is still saved', {
  tags: ['slow'],
}, async () => {
  const tab = await reload(await solveAfterOwnRun());
  expect(getPuzzle(tab)).toMatchObject(SOLVED);
  tab.session.actions.undo();
  tab.session.actions.undo();
  expect(getPuzzle(tab)).toMatchObject({ id: ID, faultCount: 0 });
  await tab.rest();
  await tab.session.screens.showSandbox();
  expect([getPuzzle(tab), isS2Down(tab)]).toEqual([null, true]);
});

test('a link without a view opens a puzzle without Details, on its finished run', {
  tags: ['slow'],
}, async () => {
  const tab = await openTab(`#scenario=${ID}`);
  expect(getPuzzle(tab)).toMatchObject({ id: ID, faultCount: 0 });
  expect(tab.state().snapshot.world.wires).toEqual([]);
  expect(tab.state().eventIndex).toBeGreaterThan(10);
});

test('after a reload, Back and Forward return to each puzzle with its faults', {
  tags: ['slow'],
}, async () => {
  let tab = await solveAfterOwnRun();
  const solved = tab.shown();
  await tab.session.scenarios.openInView(OTHER_ID, 'sandbox');
  tab.session.puzzlePlayer.setFaults(getPuzzle(tab).faults, '');
  const otherSolved = { id: OTHER_ID, faultCount: getPuzzle(tab).faults.length, isSolved: true };
  tab = await reload(tab);
  await tab.navigate(() => tab.history.go(-1));
  expect(getPuzzle(tab)).toMatchObject(SOLVED);
  expect(tab.shown()).toEqual(solved);

  tab.session.puzzlePlayer.setFaults(getPuzzle(tab).faults.slice(0, 1), '');
  await tab.navigate(() => tab.history.go(1));
  tab = await reload(tab);
  expect(getPuzzle(tab)).toMatchObject(otherSolved);
  await tab.navigate(() => tab.history.go(-1));
  expect(getPuzzle(tab)).toMatchObject({ id: ID, faultCount: 1, isSolved: false });
});

test.each(['home', 'check', 'sandbox'])(
  'a user’s file that is opened from %s is a puzzle, also after a reload, in a link and in an embed',
  { tags: ['slow'] },
  async (view) => {
    const tab = await openTab(`#view=${view}`);
    await tab.session.scenarios.openText(JSON.stringify(ownPuzzle));
    expect(getPuzzle(tab)).toMatchObject({ id: null, faultCount: 0, isSolved: false });
    const { id, endEventIndex } = tab
      .state()
      .trace.messages.find(({ message, to }) => message.kind === 'decided' && to === 3);
    tab.session.actions.perform({ type: 'drop', wire: id }, '', endEventIndex - 1);
    const solved = { id: null, faultCount: 1, isSolved: true };
    const { hash } = encodePlaceLink(tab.session);
    const [embed] = await getEmbedChoices(tab.session);
    expect(getPuzzle(await reload(tab))).toMatchObject(solved);
    expect(getPuzzle(await openTab(hash))).toMatchObject(solved);
    expect(
      getPuzzle(await openTestPage(`embed&${embed.options}`, { isEmbedded: true })),
    ).toMatchObject(solved);
  },
);
