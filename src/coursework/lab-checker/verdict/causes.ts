import { isSameBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { ImportedAction, ImportedStep, ImportedTrace } from '../trace.ts';

const REQUESTS_FOR_REPLY: Partial<Record<ImportedAction, readonly ImportedAction[]>> = {
  promise: ['prepare'],
  accepted: ['accept'],
  reject: ['prepare', 'accept'],
};
/** Maps an accept request or a decision to the kind of reply that it depends on. */
const REQUIRED_REPLIES: Partial<Record<ImportedAction, ImportedAction>> = {
  accept: 'promise',
  decide: 'accepted',
  decided: 'accepted',
};

/**
 * Indexes of the earlier steps that this one depends on: the send of a received message, the
 * request of a reply, the promises behind an accept request, and the votes behind a decision.
 */
export function findDirectCauses({ steps }: ImportedTrace, index: number): readonly number[] {
  const step = steps[index];
  if (!step) return [];
  const { act, peer, from, to } = step;
  const latest = (isCause: (earlier: ImportedStep) => boolean) => {
    const found = steps.findLastIndex((earlier, i) => i < index && isCause(earlier));
    return found < 0 ? [] : [found];
  };
  if (from !== null && peer !== from)
    return latest(
      (it) => it.act === act && it.peer === from && it.to === to && isAboutSame(it, step),
    );
  const requests = REQUESTS_FOR_REPLY[act];
  if (requests)
    return latest(
      (it) =>
        requests.includes(it.act) &&
        (to === null || it.from === to) &&
        (it.to === null || it.to === peer) &&
        isAboutSame(it, step),
    );
  const answer = REQUIRED_REPLIES[act];
  return answer ? findReplies(steps, index, answer) : [];
}

/**
 * Returns the indices of the replies that the step at `index` depends on: one per acceptor, at the
 * step's ballot. A decision has no ballot, so the ballot of the latest accept request for its value
 * is used.
 */
function findReplies(
  steps: readonly ImportedStep[],
  index: number,
  answer: ImportedAction,
): number[] {
  const step = steps[index] as ImportedStep;
  const ballot =
    step.ballot ??
    steps.findLast(
      (it, i) =>
        i < index &&
        it.act === 'accept' &&
        it.position === step.position &&
        it.value === step.value,
    )?.ballot ??
    null;
  const found = new Map<Address | null, number>();
  for (const [i, it] of steps.slice(0, index).entries()) {
    const isHeard = it.to === null || it.to === step.peer;
    if (it.act === answer && isHeard && isAboutSame(it, { ...step, ballot })) found.set(it.from, i);
  }
  return [...found.values()].sort((a, b) => a - b);
}

/**
 * Whether two steps have the same ballot and slot. A step without a slot, such as a Multi-Paxos
 * promise, matches every slot.
 */
function isAboutSame(a: ImportedStep, b: ImportedStep): boolean {
  const isSamePlace = a.position === null || b.position === null || a.position === b.position;
  return isSamePlace && a.ballot !== null && b.ballot !== null && isSameBallot(a.ballot, b.ballot);
}

const MAX_HISTORY_STEPS = 60;

/**
 * Returns the indices of a step and its transitive causes. If there are too many causes, the
 * nearest ones are kept.
 */
export function getCausalHistory(trace: ImportedTrace, index: number): ReadonlySet<number> {
  const all = new Set([index]);
  for (const step of all) {
    if (all.size >= MAX_HISTORY_STEPS) break;
    for (const cause of findDirectCauses(trace, step)) all.add(cause);
  }
  return all;
}
