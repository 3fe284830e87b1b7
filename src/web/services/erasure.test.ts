// @vitest-environment happy-dom

import { beforeEach, expect, test } from 'vitest';
import {
  deliverEvents,
  erase,
  openOtherTab,
  openTab,
  reload,
} from '#testing/web/startup/tab.testkit';
import { perform } from '#testing/web/startup/uses.testkit';
import { markSolved } from './puzzles/solvedPuzzles.ts';

beforeEach(() => localStorage.clear());

const PLAYLIST = JSON.stringify({
  format: 'paxoscope-order/1',
  title: 'Exam review',
  beats: [
    { title: 'Exam review', text: 'Week 9', notes: 'The answer is B' },
    { heading: 'Next', text: '- more' },
  ],
});

test('a tab takes back what it wrote before the erasure reached it, and nothing newer', async () => {
  const tab = await openTab('#view=sandbox');
  await perform(tab, 'put');
  markSolved('puzzles/pear');
  const written = { ...localStorage };
  await erase(await openOtherTab('#view=home'));
  // The first tab's writes arrive after the erasure, and the next user has solved a puzzle since.
  for (const [key, text] of Object.entries(written)) localStorage.setItem(key, text);
  localStorage.setItem('paxoscope.puzzles', 'puzzles/adopt');
  await deliverEvents(tab);
  expect(Object.keys(localStorage).sort()).toEqual(['paxoscope.erased', 'paxoscope.puzzles']);
});

test.each([
  ['a reload', reload, true],
  ['an erasure', erase, false],
])('Back to a playlist from a file after %s', async (_, between, isShown) => {
  let tab = await openTab('#view=sandbox');
  await tab.session.scenarios.openText(PLAYLIST);
  await tab.session.scenarios.openSandbox();
  expect(JSON.stringify(tab.history.states())).not.toContain('Exam');
  tab = await between(tab);
  await tab.navigate(() => tab.history.go(-1));
  expect(tab.session.order.getState()?.title === 'Exam review').toBe(isShown);
});

test('Back ignores what release 3.0.0 put into the history, once everything has been erased', async () => {
  let tab = await openTab('#view=sandbox');
  tab.history.replace('#view=stage', { key: 'old', reopen: null, deck: { file: PLAYLIST, at: 0 } });
  tab.history.push('#view=home', { key: 'new' });
  tab = await erase(tab);
  await tab.navigate(() => tab.history.go(-1));
  expect(JSON.stringify([tab.session.order.getState()?.title, tab.history.states()])).not.toContain(
    'Exam',
  );
});
