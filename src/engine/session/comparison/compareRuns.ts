/* Prepares the sheet of *Compare*: it plays two runs to their ends, and says how they differ. */

import { pluralize } from '#protocols/shared/ruleText';
import { countSharedActions } from '../../history/copyBranches.ts';
import { type Omission, replayWithout } from '../../history/replayWithout.ts';
import { isUnscripted } from '../../scenario/runKinds.ts';
import type { RunPath } from '../../scenario/sharing/replay.ts';
import type { Session } from '../session.ts';
import type { OtherRun } from '../state/state.ts';
import { describeAction, joinClauses } from './actionClauses.ts';
import { findDifferentActions } from './differentActions.ts';
import { findOutcomeDifference, type OutcomeDifference } from './outcomeDifference.ts';
import { mapPair, type Pair } from './pair.ts';
import { followsScript, type PlayedRun, playRun, type RunToPlay } from './playRun.ts';
import { focusRuns, type RunFocus } from './runFocus.ts';
import { type DifferingRun, titleRuns } from './runTitles.ts';

interface ComparedRun extends DifferingRun, RunFocus {
  readonly title: string;
  /** Says which actions are missing from this run although they were not meant to differ. */
  readonly note: string | null;
}

export interface Comparison extends OutcomeDifference {
  /** The open run, and the one that it is compared with. */
  readonly runs: Pair<ComparedRun>;
}

type LowerRun = RunToPlay & Pick<ComparedRun, 'note'>;

/**
 * Compares the open run with another one, and only reads the page's session. It yields often, each
 * time with the fraction of the work that is done, so that a caller can keep the page responsive.
 * @param now returns the real time in milliseconds
 */
export function* compareRuns(
  page: Session,
  other: OtherRun,
  now: () => number,
): Generator<number, Comparison, void> {
  const { scenario } = page.store.getState();
  const { path } = page.record.getCurrentRun();
  const isReplay = typeof other !== 'number';
  const stageCount = isReplay ? 3 : 2;
  let progress = 0;
  function* track<T>(
    stage: number,
    { length }: RunPath,
    work: Generator<number, T, void>,
  ): Generator<number, T, void> {
    for (let next = work.next(); ; next = work.next()) {
      if (next.done) return next.value;
      progress = Math.max(progress, (stage + Math.min(1, next.value / (length + 1))) / stageCount);
      yield progress;
    }
  }

  const upper = yield* track(0, path, playRun(page, { scenario, path }, now));
  const second = isReplay
    ? yield* track(1, path, findReplay(upper, other))
    : findBranch(page, other);
  const lower = yield* track(stageCount - 1, second.path, playRun(page, second, now));
  const different = findDifferentActions([upper, lower], isReplay);
  const runs = mapPair([upper, lower], (run, _, side) => ({ ...run, ownActions: different[side] }));
  yield progress;
  const titles = titleRuns(runs);
  const difference = findOutcomeDifference(runs);
  yield progress;
  const focuses = focusRuns(runs, difference);
  return {
    ...difference,
    runs: mapPair(runs, (run, _, side) => ({
      ...run,
      ...focuses[side],
      title: titles[side],
      note: side === 1 ? second.note : null,
    })),
  };
}

function* findReplay(upper: PlayedRun, omission: Omission): Generator<number, LowerRun, void> {
  const { records, scenario, trace } = upper.end;
  const { path } = records.getCurrentRun();
  const original = { ...records, scenario, trace, path, actions: upper.actions };
  const { impossible, ...replay } = yield* replayWithout(omission, original);
  const clauses = impossible.map((action) => describeAction(action, upper)[0]);
  return {
    ...replay,
    // The messages that a script never delivers would otherwise arrive in the replay alone.
    mayEndWithPath: scenario.cluster.delivery === 'manual' && followsScript(upper),
    note: clauses.length > 0 ? `Could not be replayed here: ${joinClauses(clauses)}.` : null,
  };
}

function findBranch({ store, record, branches }: Session, id: number): LowerRun {
  const { scenario } = store.getState();
  const own = record.getCurrentRun().path;
  const whole = branches.copy(1).tree.entries.find((entry) => entry.id === id)?.path ?? own;
  const path = isUnscripted(scenario) ? omitLaterRequests(whole, own) : whole;
  const count = listCalls(whole).length - listCalls(path).length;
  const note = `This branch is shown without its ${pluralize(count, 'later request')}.`;
  return { scenario, path, note: count > 0 ? note : null };
}

const listCalls = ({ deviations }: RunPath): RunPath['deviations'] =>
  deviations.filter(({ happening }) => happening.type === 'call');

/**
 * Ends a branch before the requests that it has in addition to those of `own`, unless they are the
 * only difference. A change in the past leaves later requests on the old branch, and they would
 * look like writes that the change has lost.
 */
function omitLaterRequests(path: RunPath, own: RunPath): RunPath {
  const later = listCalls(path)[listCalls(own).length];
  if (!later) return path;
  const deviations = path.deviations.slice(0, path.deviations.indexOf(later));
  const last = deviations.at(-1);
  const shared = countSharedActions(own, { ...path, deviations });
  const isSame = shared === own.deviations.length && shared === deviations.length;
  return isSame ? path : { deviations, length: last ? last.eventIndex + 1 : 0 };
}
