// @vitest-environment happy-dom

import { beforeEach, expect, test, vi } from 'vitest';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { drop, openPuzzle } from './puzzles.testkit.ts';

beforeEach(() => localStorage.clear());

const getTicks = () => localStorage.getItem('paxoscope.puzzles') ?? '';

/** The frames of the longest replay, which takes two seconds. */
const REPLAY_FRAMES = 42;
const SOLUTION = drop('reply', 'S1', 'C1');

test('the verdict and the tick wait until the picture has replayed the move', () => {
  const { game, click, frames } = openPuzzle('ask-twice');
  click(SOLUTION);
  frames(2);
  expect(game.store.getState()).toMatchObject({
    puzzle: { isSolved: true },
    beforeReplay: { isSolved: false },
  });
  expect(getTicks()).toBe('');
  frames(REPLAY_FRAMES);
  expect(game.store.getState().beforeReplay).toBeNull();
  expect(getTicks()).toBe('puzzles/ask-twice');
});

test('leaving during the replay keeps the tick, and each puzzle keeps its own hints', () => {
  const { session, game, click, puzzle } = openPuzzle('ask-twice');
  const { scenario, id } = puzzle();
  game.showHint();
  click(SOLUTION);
  session.open(loadBundled('puzzles/pear'), 'puzzles/pear');
  expect(getTicks()).toBe('puzzles/ask-twice');
  expect(game.store.getState()).toMatchObject({
    puzzle: { id: 'puzzles/pear' },
    beforeReplay: null,
    help: { hintCount: 0, tries: [] },
  });
  session.open(scenario, id);
  expect(game.store.getState().help.hintCount).toBe(1);
});

test('closing the page during the replay keeps the tick', async () => {
  const onPageHide = vi.fn();
  const tabState = { load: () => null, save() {}, onIdle() {}, onPageHide };
  const { session } = await openTestPage('view=sandbox', { tabState });
  expect(onPageHide).toHaveBeenCalledWith(session.puzzleGame.endReplay);
  const { game, click } = openPuzzle('ask-twice');
  click(SOLUTION);
  game.endReplay();
  expect(getTicks()).toBe('puzzles/ask-twice');
});

test('a shown solution earns no tick, nor does adding to it, Undo or Redo', () => {
  const { session, game, click, frames, puzzle } = openPuzzle('ask-twice');
  game.showPreparedRun();
  click(drop('prepare', 'S1', 'S2'));
  session.actions.undo();
  session.actions.undo();
  session.actions.redo();
  frames(REPLAY_FRAMES);
  expect(puzzle().isSolved).toBe(true);
  expect(getTicks()).toBe('');
});

test('a move with Details open earns the tick too', () => {
  const { click, layout, puzzle } = openPuzzle('ask-twice');
  layout.setState({ view: 'bench' });
  expect(puzzle()).toBeNull();
  click(SOLUTION);
  expect(getTicks()).toBe('puzzles/ask-twice');
});

test('Break Paxos is ticked after six different tries, and repeating one counts once', () => {
  const { game, click, frames } = openPuzzle('break-paxos');
  const tries = ['prepare', 'accept', 'decided'].flatMap((kind) =>
    ['S2', 'S3'].map((to) => drop(kind, 'S1', to)),
  );
  for (const fault of [tries[0], tries[0], ...tries]) {
    expect(getTicks()).toBe('');
    click(fault);
    frames(REPLAY_FRAMES);
    game.tryAgain();
  }
  expect(getTicks()).toBe('puzzles/break-paxos');
});

test('taking a drop off a shown solution and putting it back earns no tick, but starting again does', () => {
  const { game, click, frames, puzzle } = openPuzzle('pear');
  const { faults } = puzzle();
  const play = (moves) => {
    for (const fault of moves) click(fault);
    frames(REPLAY_FRAMES);
    expect(puzzle().isSolved).toBe(true);
  };
  game.showPreparedRun();
  play([faults.at(-1), faults.at(-1)]);
  expect(getTicks()).toBe('');
  game.tryAgain();
  play(faults);
  expect(getTicks()).toBe('puzzles/pear');
});
