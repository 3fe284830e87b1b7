import { ascending, bisectLeft, group, merge, range } from 'd3-array';
import { usesOneBallotForAllSlots } from '#coursework/lab-checker/lineKinds';
import type { ImportedViolation } from '#coursework/lab-checker/properties/property';
import type { ImportedStep, ImportedTrace } from '#coursework/lab-checker/trace';
import { findDirectCauses, getCausalHistory } from '#coursework/lab-checker/verdict/causes';
import { isAboutAcceptor } from '#coursework/lab-checker/verdict/likelyCause';
import { compareBallots } from '#protocols/shared/ballot';
import { findStepOnLine } from './citations.ts';
import { getTraceArrows } from './traceViewModel.ts';

// A run may have a million steps, so views work with ascending lists of step indexes.

export interface StepIndex {
  readonly trace: ImportedTrace;
  /** The slots that the trace mentions, in ascending order. */
  readonly slots: readonly number[];
  /**
   * The indexes of the steps in each slot. The key null has the steps that concern all slots or
   * none. Heartbeats are left out.
   */
  readonly bySlot: ReadonlyMap<number | null, readonly number[]>;
  readonly hasHeartbeats: boolean;
}

const isHeartbeat = ({ act }: ImportedStep) => act === 'heartbeat' || act === 'heartbeat-reply';

export function indexSteps(trace: ImportedTrace): StepIndex {
  const at = (index: number) => trace.steps[index] as ImportedStep;
  const indexes = range(trace.steps.length).filter((index) => !isHeartbeat(at(index)));
  const bySlot = group(indexes, (index) => at(index).position);
  const slots = [...bySlot.keys()].filter((slot) => slot !== null).sort(ascending);
  return { trace, slots, bySlot, hasHeartbeats: trace.steps.some(isHeartbeat) };
}

export const union = (...lists: Iterable<number>[]): number[] =>
  [...new Set(merge<number>(lists))].sort(ascending);

export type StepFilter =
  /** Shows the steps in a violation's slot, and the other steps that explain the violation. */
  | { readonly type: 'explanation'; readonly violation: ImportedViolation }
  | { readonly type: 'slot'; readonly slot: number }
  | { readonly type: 'no-heartbeats' | 'all' };

export function filterSteps({ trace, bySlot }: StepIndex, filter: StepFilter): readonly number[] {
  const inSlot = (slot: number | null) => bySlot.get(slot) ?? [];
  switch (filter.type) {
    case 'explanation':
      return union(
        inSlot(filter.violation.slot),
        inSlot(null),
        getCitedSteps(trace, filter.violation),
        findInterveningMessages(trace, filter.violation),
      );
    case 'slot':
      return union(inSlot(filter.slot), inSlot(null));
    case 'no-heartbeats':
      return range(trace.steps.length).filter((i) => !isHeartbeat(trace.steps[i] as ImportedStep));
    case 'all':
      return range(trace.steps.length);
  }
}

/**
 * Returns the part of a sorted list of step indexes around `step`: up to `before` entries below it,
 * and up to `after` entries starting from it.
 */
export function sliceAround(
  steps: readonly number[],
  step: number,
  before: number,
  after: number,
): number[] {
  const at = bisectLeft(steps, step);
  return steps.slice(Math.max(0, at - before), at + after);
}

/**
 * Returns the indexes of the steps that a violation cites: the offending step, followed by the
 * steps that it conflicts with.
 */
export function getCitedSteps(trace: ImportedTrace, violation: ImportedViolation): number[] {
  const { step, because, slot } = violation;
  const conflicts = because.flatMap((line) => findStepOnLine(trace, line, slot) ?? []);
  return [...new Set([step, ...conflicts])];
}

/**
 * Returns the sends and receipts of all messages that an acceptor received between the two
 * conflicting lines of a violation. Any of those messages may have changed its state. In basic
 * Paxos, messages of other instances are left out, because each instance has its own state.
 */
function findInterveningMessages(trace: ImportedTrace, violation: ImportedViolation): number[] {
  if (!isAboutAcceptor(violation)) return [];
  const { steps, protocol } = trace;
  const cited = getCitedSteps(trace, violation);
  const [first, last] = [Math.min(...cited), violation.step];
  const { peer, position } = steps[last] as ImportedStep;
  const incoming = range(last).filter((i) => {
    const step = steps[i] as ImportedStep;
    return step.to === peer && (usesOneBallotForAllSlots(protocol) || step.position === position);
  });
  const arrows = getTraceArrows(trace, incoming);
  const logsReceipts = arrows.some(({ received }) => received !== null);
  return arrows
    .filter(({ sent, received }) => ((logsReceipts ? received : sent) ?? -1) > first)
    .flatMap(({ sent, received }) => [sent, received].filter((step) => step !== null));
}

/** How many earlier steps in the same slot are searched when looking for a step's causes. */
const CAUSE_LOOKBACK = 500;

/**
 * Returns the causes of a step: `direct` has the steps that it depends on directly, and `all` has
 * its whole causal history.
 */
export function findCauses({ trace, bySlot }: StepIndex, step: number) {
  const earlier = (slot: number | null) =>
    sliceAround(bySlot.get(slot) ?? [], step, CAUSE_LOOKBACK, 0);
  const related = union(earlier(trace.steps[step]?.position ?? null), earlier(null), [step]);
  const excerpt = { ...trace, steps: related.map((i) => trace.steps[i] as ImportedStep) };
  const toIndexes = (found: Iterable<number>) => [...found].map((i) => related[i] as number);
  return {
    direct: toIndexes(findDirectCauses(excerpt, related.length - 1)),
    all: toIndexes(getCausalHistory(excerpt, related.length - 1)),
  };
}

/**
 * Chooses about `count` steps to explain a violation on one timeline. The cited steps are always
 * included. The rest are added in this order: their direct causes, the messages that the offending
 * peer received between them, their indirect causes, and earlier visible steps that involve the
 * same peers.
 */
export function selectExplainingSteps(
  index: StepIndex,
  visible: readonly number[],
  cited: readonly number[],
  count: number,
): number[] {
  const causes = cited.map((step) => findCauses(index, step));
  const offending = cited[0] as number;
  const { steps } = index.trace;
  const peers = new Set(cited.map((step) => steps[step]?.peer));
  const involvesPeers = (step: number) => {
    const { peer, from, to } = steps[step] as ImportedStep;
    return [peer, from, to].some((end) => end !== null && peers.has(end));
  };
  const offender = steps[offending] as ImportedStep;
  const received = visible
    .slice(bisectLeft(visible, Math.min(...cited)), bisectLeft(visible, offending))
    .filter((step) => steps[step]?.peer === offender.peer && steps[step].to === offender.peer)
    .reverse();
  // If not all of them fit, those with an old ballot are the suspects.
  const isStale = (step: number) =>
    compareBallots(steps[step]?.ballot ?? null, offender.ballot) <= 0;
  const byPriority = new Set([
    ...cited,
    ...causes.flatMap(({ direct }) => direct),
    ...received.filter(isStale),
    ...received,
    ...causes.flatMap(({ all }) => all.slice(0, count / cited.length)),
    ...sliceAround(visible, offending, CAUSE_LOOKBACK, 0).filter(involvesPeers).reverse(),
  ]);
  return [...byPriority].slice(0, Math.max(count, cited.length)).sort(ascending);
}
