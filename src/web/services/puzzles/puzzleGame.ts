import { createStore, type StoreApi } from 'zustand/vanilla';

import type { Scenario } from '#engine/scenario/format/index';
import type { PerformAction, UserActions } from '#engine/session/playback/userActions';
import type { Session } from '#engine/session/session';
import type { LayoutStore } from '../layout.ts';
import { getOpenPuzzle, isAllowed, judgeOpenRun, type OpenPuzzle } from './openPuzzle.ts';
import { isRevealed, NO_HELP, type PuzzleHelp } from './puzzleHelp.ts';
import { markSolved } from './solvedPuzzles.ts';

export interface PuzzleState {
  /** Null in an ordinary run. */
  readonly puzzle: OpenPuzzle | null;
  /** While the picture replays a move: the puzzle before that move, whose verdict still stands. */
  readonly beforeReplay: OpenPuzzle | null;
  readonly help: PuzzleHelp;
}

/** The open puzzle, and the rules by which the player's actions change it and earn its tick. */
export interface PuzzleGame {
  readonly store: StoreApi<PuzzleState>;
  /** The session's actions, which go straight to their result for as long as a puzzle is played. */
  readonly actions: UserActions;
  /** Gives the latest move its verdict and its tick now, since the page may not live to see its replay end. */
  endReplay(): void;
  tryAgain(): void;
  showHint(): void;
  giveUp(): void;
  /** Plays a solution or, in the impossible puzzle, the run that shows why there is none. */
  showPreparedRun(): void;
}

export function createPuzzleGame(session: Session, layout: LayoutStore): PuzzleGame {
  const { actions, puzzlePlayer, notices, record, branches } = session;
  const { transition } = session.lessonPlayer;
  const findPuzzle = (): OpenPuzzle | null => getOpenPuzzle(session, layout.getState());
  const store = createStore<PuzzleState>(() => ({
    puzzle: findPuzzle(),
    beforeReplay: null,
    help: NO_HELP,
  }));
  /** A visit to a puzzle's lesson replaces the run, and the player returns to the same hints. */
  const helps = new WeakMap<Scenario, PuzzleHelp>();
  /** A move publishes several states on its way to the result, and none of them is worth judging. */
  let isMoving = false;
  /** What the latest move earns once the picture has shown it. */
  let afterReplay: (() => void) | null = null;

  function endReplay(): void {
    const earn = afterReplay;
    afterReplay = null;
    earn?.();
    if (store.getState().beforeReplay) store.setState({ beforeReplay: null });
  }

  function refresh(): void {
    if (isMoving) return;
    const puzzle = findPuzzle();
    if (puzzle !== store.getState().puzzle) store.setState({ puzzle });
  }

  layout.subscribe(refresh);
  transition.subscribe((motion) => motion === null && !isMoving && endReplay());
  session.store.subscribe(({ scenario }, before) => {
    if (scenario !== before.scenario) store.setState({ help: helps.get(scenario) ?? NO_HELP });
    refresh();
  });

  /** @param judge called with the puzzle before and after the change; returns what that earns */
  function changeFaults(
    change: () => void,
    judge?: (before: OpenPuzzle, after: OpenPuzzle) => () => void,
  ): void {
    endReplay();
    const before = store.getState().puzzle;
    isMoving = true;
    try {
      change();
    } finally {
      isMoving = false;
    }
    const puzzle = findPuzzle();
    store.setState({ puzzle, beforeReplay: before });
    if (before && puzzle && judge) afterReplay = judge(before, puzzle);
    if (transition.getState() === null) endReplay();
  }

  function updateHelp(puzzle: OpenPuzzle, change: Partial<PuzzleHelp>): void {
    const help = { ...store.getState().help, ...change };
    if (puzzle.id && isRevealed(puzzle, help)) markSolved(puzzle.id);
    helps.set(puzzle.scenario, help);
    store.setState({ help });
  }

  /**
   * A solution is the player's own only if they made its first fault. The faults of a link have no
   * known author, and a change to a solved run builds on that solution.
   */
  function judgeOwnMove(before: OpenPuzzle, after: OpenPuzzle): () => void {
    if (before.isSolved) branches.setBegunBy('solution');
    if (before.faultCount === 0) branches.setBegunBy('student');
    const isOwnSolution = after.isSolved && branches.getBegunBy() === 'student';
    const faults = JSON.stringify(record.getCurrentRun().path.deviations);
    return () => {
      if (after.id && isOwnSolution) markSolved(after.id);
      const { tries } = store.getState().help;
      const isNewTry = after.faultCount > 0 && !tries.includes(faults);
      const isStillOpen = session.store.getState().scenario === after.scenario;
      if (isNewTry && isStillOpen) updateHelp(after, { tries: [...tries, faults] });
    };
  }

  const perform: PerformAction = (action, description, eventIndex) => {
    const { puzzle } = store.getState();
    let isPerformed = false;
    if (puzzle && (action === null || isAllowed(puzzle.challenge, action))) {
      changeFaults(() => {
        isPerformed = puzzlePlayer.perform(action, description, eventIndex);
      }, judgeOwnMove);
      return isPerformed;
    }
    const hidden = puzzle ? null : judgeOpenRun(session);
    isPerformed = actions.perform(action, description, eventIndex);
    const after = hidden && judgeOpenRun(session);
    if (hidden && after) judgeOwnMove(hidden, after)();
    if (puzzle && !findPuzzle())
      notices.showToast(
        'That is no move of the puzzle, so this is an ordinary run until you undo it.',
      );
    return isPerformed;
  };

  const thenShowResult = (change: () => void) => (): void => {
    change();
    if (findPuzzle()) puzzlePlayer.showResult();
  };

  const inPuzzle = (act: (puzzle: OpenPuzzle) => void) => (): void => {
    const { puzzle } = store.getState();
    if (puzzle) act(puzzle);
  };

  return {
    store,
    actions: {
      ...actions,
      perform,
      undo: thenShowResult(actions.undo),
      redo: thenShowResult(actions.redo),
    },
    endReplay,
    tryAgain: () => changeFaults(() => puzzlePlayer.setFaults([], 'All faults are taken back.')),
    showHint: inPuzzle((puzzle) =>
      updateHelp(puzzle, { hintCount: store.getState().help.hintCount + 1 }),
    ),
    giveUp: inPuzzle((puzzle) => updateHelp(puzzle, { hasGivenUp: true })),
    showPreparedRun: inPuzzle((puzzle) => {
      const description = puzzle.isImpossible ? 'This is a prepared run.' : 'This is one solution.';
      if (puzzle.isImpossible) updateHelp(puzzle, { hasGivenUp: true });
      changeFaults(() => puzzlePlayer.setFaults(puzzle.faults, description));
      branches.setBegunBy('solution');
    }),
  };
}
