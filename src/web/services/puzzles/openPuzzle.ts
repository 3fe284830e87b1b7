import type { RunTrace } from '#engine/history/runTrace';
import { findPuzzle, type Puzzle } from '#engine/scenario/course/puzzles';
import type { Challenge, Scenario } from '#engine/scenario/format/index';
import { type CheckedItem, checkItems } from '#engine/scenario/puzzle/checklist';
import { isPuzzle } from '#engine/scenario/runKinds';
import type { UntimedClusterEvent } from '#engine/scenario/sharing/deviations';
import { findComingRest } from '#engine/session/playback/puzzlePlayer';
import type { Session } from '#engine/session/session';
import { getGridColumns, type PageLayout } from '../layout.ts';
import { describeEnding, type Ending } from './describeEnding.ts';

/** The puzzle that is being played, and how well the current run meets its goals. */
export interface OpenPuzzle {
  /**
   * The puzzle's id in the built-in series. A puzzle from a user's own file has no `id`, no
   * `lesson` and no prepared `faults`.
   */
  readonly id: string | null;
  readonly lesson: Puzzle['lesson'] | null;
  readonly faults: Puzzle['faults'];
  readonly scenario: Scenario;
  readonly challenge: Challenge;
  readonly faultCount: number;
  /**
   * The items of the puzzle's checklist, each with whether it is met. They are evaluated at the
   * point where the run becomes idle, regardless of the cursor's position.
   */
  readonly items: readonly CheckedItem[];
  readonly isSolved: boolean;
  /**
   * Whether this is a built-in puzzle that is known to have no solution. Such a puzzle has no `par`
   * (the fewest faults that solve it). It is never true for a user's file, which may omit `par` and
   * still have a solution.
   */
  readonly isImpossible: boolean;
  /**
   * In the puzzle that has no solution, the explanation of why this run did not solve it. Otherwise
   * null.
   */
  readonly ending: Ending | null;
}

/**
 * Caches the evaluation of the puzzle for each trace, which identifies one state of a branch. The
 * cache is needed because the puzzle is read on every change of the session's state.
 */
const KNOWN = new WeakMap<RunTrace, OpenPuzzle | null>();

/**
 * Returns the puzzle that is being played, or null if the open run is not a puzzle. It is also null
 * while *Details* is open or after an action that the puzzle forbids, because the run then counts
 * as an ordinary one.
 */
export const getOpenPuzzle = (
  session: Pick<Session, 'store' | 'record'>,
  layout: PageLayout,
): OpenPuzzle | null => (showsPuzzles(layout) ? judgeOpenRun(session) : null);

/**
 * Evaluates the open run as a puzzle, even on a screen that does not show it as one, such as
 * *Details*. Returns null if it is not a puzzle or contains a forbidden action.
 */
export function judgeOpenRun({
  store,
  record,
}: Pick<Session, 'store' | 'record'>): OpenPuzzle | null {
  const { scenario, scenarioId } = store.getState();
  if (!isPuzzle(scenario)) return null;
  // While another run is being opened, the state still has the last one's scenario.
  if (scenario !== record.getCurrentRun().run.scenario) return null;
  const trace = record.getTrace();
  if (!KNOWN.has(trace)) KNOWN.set(trace, judge(findPuzzle(scenarioId), record));
  return KNOWN.get(trace) ?? null;
}

function showsPuzzles(layout: PageLayout): boolean {
  const isPlainSandbox = layout.view === 'sandbox' && getGridColumns(layout) === null;
  return isPlainSandbox || layout.view === 'stage';
}

function judge(listed: Puzzle | undefined, record: Session['record']): OpenPuzzle | null {
  const { run, path } = record.getCurrentRun();
  const { scenario } = run;
  const challenge = scenario.challenge as Challenge;
  if (!path.deviations.every(({ happening }) => isAllowed(challenge, happening))) return null;
  // A link's run has no last snapshot while it is being replayed.
  const last = record.snapshotAt(path.length);
  const rest = last ? (findComingRest(record, path.length) ?? last) : run.initial;
  const items = checkItems(run, rest);
  const isImpossible = listed !== undefined && challenge.par === undefined;
  const finished = {
    snapshot: last ?? run.initial,
    trace: record.getTrace(),
    eventAt: record.eventAt,
  };
  return {
    id: listed?.id ?? null,
    lesson: listed?.lesson ?? null,
    faults: listed?.faults ?? [],
    scenario,
    challenge,
    faultCount: path.deviations.length,
    items,
    isSolved: items.every(({ isMet }) => isMet),
    isImpossible,
    ending: isImpossible ? describeEnding(finished) : null,
  };
}

export function isAllowed({ allow }: Challenge, action: UntimedClusterEvent): boolean {
  if (action.type === 'drop') return allow.includes('drop');
  return action.type === 'crash' && action.storage === undefined && allow.includes('kill');
}
