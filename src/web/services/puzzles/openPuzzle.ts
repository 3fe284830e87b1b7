import type { RunTrace } from '#engine/history/runTrace';
import { findPuzzle, type Puzzle } from '#engine/scenario/course/puzzles';
import { isPuzzle } from '#engine/scenario/exercise/isPuzzle';
import type { Challenge } from '#engine/scenario/format/index';
import type { UntimedClusterEvent } from '#engine/scenario/sharing/deviations';
import type { UserActions } from '#engine/session/playback/userActions';
import type { Session } from '#engine/session/session';
import { getGridColumns, type LayoutStore, type PageLayout } from '../layout';

/** The puzzle that is being played, and how the current run stands in it. */
export interface OpenPuzzle extends Puzzle {
  /** Its first sentence is the goal, and the rest the situation. */
  readonly summary: string;
  readonly challenge: Challenge;
  readonly faultCount: number;
  /** The goal holds after some event of the run, wherever the cursor is. */
  readonly isSolved: boolean;
}

/** The puzzle is read on every change of the session's state, and a trace stands for one branch. */
const KNOWN = new WeakMap<RunTrace, OpenPuzzle | null>();

/** Null for any other run, and for a puzzle that Details or a forbidden action has made an ordinary one. */
export function getOpenPuzzle(
  { store, record }: Pick<Session, 'store' | 'record'>,
  layout: PageLayout,
): OpenPuzzle | null {
  const puzzle = findPuzzle(store.getState().scenarioId);
  if (!puzzle || !showsPuzzles(layout)) return null;
  const { scenario } = record.getCurrentRun().run;
  // While another run is being opened, the state still has the id of the last one.
  if (!isPuzzle(scenario) || scenario !== store.getState().scenario) return null;
  const trace = record.getTrace();
  if (!KNOWN.has(trace)) KNOWN.set(trace, judge(puzzle, scenario.challenge as Challenge, record));
  return KNOWN.get(trace) ?? null;
}

function showsPuzzles(layout: PageLayout): boolean {
  const isPlainSandbox = layout.view === 'sandbox' && getGridColumns(layout) === null;
  return isPlainSandbox || layout.view === 'stage';
}

function judge(puzzle: Puzzle, challenge: Challenge, record: Session['record']): OpenPuzzle | null {
  const { run, path } = record.getCurrentRun();
  if (!path.deviations.every(({ happening }) => isAllowed(challenge, happening))) return null;
  let isSolved = false;
  for (const { eventIndex, after } of record.stepsAfter(0)) {
    if (eventIndex > path.length) break;
    isSolved ||= run.isGoalReached(after);
  }
  const { summary = '' } = run.scenario;
  return { ...puzzle, summary, challenge, faultCount: path.deviations.length, isSolved };
}

function isAllowed({ allow }: Challenge, action: UntimedClusterEvent): boolean {
  if (action.type === 'drop') return allow.includes('drop');
  return action.type === 'crash' && action.storage === undefined && allow.includes('kill');
}

/** The session's actions, which go straight to their result for as long as a puzzle is played. */
export function withPuzzleRules(session: Session, layout: LayoutStore): UserActions {
  const { actions, puzzlePlayer, notices } = session;
  const getPuzzle = (): OpenPuzzle | null => getOpenPuzzle(session, layout.getState());
  const thenShowResult = (change: () => void) => (): void => {
    change();
    if (getPuzzle()) puzzlePlayer.showResult();
  };
  return {
    ...actions,
    perform(action, description, eventIndex) {
      const puzzle = getPuzzle();
      if (puzzle && (action === null || isAllowed(puzzle.challenge, action)))
        return puzzlePlayer.perform(action, description, eventIndex);
      const isPerformed = actions.perform(action, description, eventIndex);
      if (puzzle && !getPuzzle())
        notices.showToast(
          'That is no move of the puzzle, so this is an ordinary run until you undo it.',
        );
      return isPerformed;
    },
    undo: thenShowResult(actions.undo),
    redo: thenShowResult(actions.redo),
  };
}
