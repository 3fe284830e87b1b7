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

/** The puzzle that is being played, and how the current run stands in it. */
export interface OpenPuzzle {
  /** A user's own file is not in the series, so it has no id, lesson or prepared run. */
  readonly id: string | null;
  readonly lesson: Puzzle['lesson'] | null;
  readonly faults: Puzzle['faults'];
  readonly scenario: Scenario;
  readonly challenge: Challenge;
  readonly faultCount: number;
  /** As they stand where the run rests, wherever the cursor is. */
  readonly items: readonly CheckedItem[];
  readonly isSolved: boolean;
  /** The series knows that it has no solution. A user's file without a par may well have one. */
  readonly isImpossible: boolean;
  /** Why this run has not solved the impossible puzzle. */
  readonly ending: Ending | null;
}

/** The puzzle is read on every change of the session's state, and a trace stands for one branch. */
const KNOWN = new WeakMap<RunTrace, OpenPuzzle | null>();

/** Null for any other run, and for a puzzle that Details or a forbidden action has made an ordinary one. */
export const getOpenPuzzle = (
  session: Pick<Session, 'store' | 'record'>,
  layout: PageLayout,
): OpenPuzzle | null => (showsPuzzles(layout) ? judgeOpenRun(session) : null);

/** How the open run stands as a puzzle, even while Details hides that. */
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
