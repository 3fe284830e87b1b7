// @vitest-environment happy-dom

import { expect, test } from 'vitest';
import checklistLinks from '../../../fixtures/releases/34461c14/puzzles.json';
import storedPuzzle from '../../../fixtures/releases/bece63d1/open-puzzle.json';
import puzzleLinks from '../../../fixtures/releases/bece63d1/puzzles.json';
import { getOpenPuzzle } from '../../web/services/puzzles/openPuzzle.ts';
import { findFirstUnsolvedPuzzle } from '../../web/services/puzzles/solvedPuzzles.ts';
import { openTestPage } from '../web/startup/createPageSession.testkit.ts';
import { reopenTab } from '../web/startup/tab.testkit.ts';
import homework from './homeworkWithoutSlides.json';
import homeworkLink from './homeworkWithoutSlides.txt?raw';

const getPuzzle = ({ session }) => getOpenPuzzle(session, session.layout.getState());

test.each([...puzzleLinks, ...checklistLinks])(
  'a link keeps its faults and its verdict in $id',
  async (link) => {
    const page = await openTestPage(link.hash.slice(1));
    expect(page.state()).toMatchObject({ eventIndex: link.event, problem: null, toast: null });
    expect(getPuzzle(page)).toMatchObject({
      id: link.id,
      faultCount: link.faults,
      isSolved: link.isSolved,
    });
  },
);

test('an exercise without slides or slide buttons is still an exercise', async () => {
  const { session } = await openTestPage('view=stage');
  await session.scenarios.openText(JSON.stringify(homework));
  expect(getPuzzle({ session })).toBeNull();
  session.playback.goToEnd();
  expect(session.exercise.getAttempt()?.exercise.challenge.par).toBe(3);
});

test('a link to such an exercise leads to its task', async () => {
  const { session } = await openTestPage(homeworkLink.trim().slice(1));
  session.lessonPlayer.next();
  expect(session.exercise.getAttempt()?.exercise.challenge.par).toBe(3);
});

test('a tab keeps its open puzzle, and the browser its solved ones', async () => {
  const { session } = await reopenTab({ ...storedPuzzle, hash: storedPuzzle.historyHash });
  expect(session.store.getState().eventIndex).toBe(storedPuzzle.event);
  expect(getPuzzle({ session })).toMatchObject({
    id: storedPuzzle.puzzle,
    faultCount: storedPuzzle.faults,
  });
  expect(storedPuzzle.firstUnsolved).toContain(findFirstUnsolvedPuzzle().id);
});
