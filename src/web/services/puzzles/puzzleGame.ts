import { createStore, type StoreApi } from 'zustand/vanilla';

import type { Scenario } from '#engine/scenario/format/index';
import type { PerformAction, UserActions } from '#engine/session/playback/userActions';
import type { Session } from '#engine/session/session';
import type { LayoutStore } from '../layout.ts';
import { getOpenPuzzle, isAllowed, judgeOpenRun, type OpenPuzzle } from './openPuzzle.ts';
import { isRevealed, NO_HELP, type PuzzleHelp } from './puzzleHelp.ts';
import { markSolved } from './solvedPuzzles.ts';

export interface PuzzleState {
  /** The puzzle that is being played, or null if the open run is an ordinary one. */
  readonly puzzle: OpenPuzzle | null;
  /**
   * While the diagram is still animating the player's latest move, this is the puzzle as it was
   * before that move, whose verdict is still shown. Otherwise it is null.
   */
  readonly beforeReplay: OpenPuzzle | null;
  readonly help: PuzzleHelp;
}

/**
 * The state of the open puzzle, and the player's actions on it. It also decides when the puzzle is
 * marked as solved.
 */
export interface PuzzleGame {
  readonly store: StoreApi<PuzzleState>;
  /**
   * The session's user actions, wrapped so that in a puzzle each one jumps straight to its result.
   */
  readonly actions: UserActions;
  /**
   * Shows the verdict on the latest move and records a solution immediately, without waiting for
   * the move's animation. This is needed because the page may close before the animation ends.
   */
  endReplay(): void;
  tryAgain(): void;
  showHint(): void;
  giveUp(): void;
  /**
   * Plays a prepared solution. In the puzzle that has no solution, it plays the run that shows why.
   */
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
  /**
   * The hints and tries of each puzzle. They are kept here because visiting the puzzle's lesson
   * replaces the run, and the player should return to the same hints.
   */
  const helps = new WeakMap<Scenario, PuzzleHelp>();
  /**
   * Whether a move is being applied. A move publishes several intermediate states, and the puzzle
   * is not evaluated for those.
   */
  let isMoving = false;
  /**
   * Records the result of the latest move, such as marking the puzzle as solved. It is called once
   * the diagram has finished animating that move.
   */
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

  /**
   * Applies a change to the player's faults, and then evaluates the puzzle once.
   * @param judge called with the puzzle before and after the change. It returns a function that
   *   records the result, which runs when the animation has ended.
   */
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
   * Evaluates a move by the player, and returns a function that records the try and any solution. A
   * solution counts as the player's own only if they began it from a run with no faults. It does
   * not count if it builds on faults from a link, whose author is unknown, or on a run that was
   * already solved.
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
        'The puzzle does not allow that action, so this is an ordinary run until you undo it.',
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
