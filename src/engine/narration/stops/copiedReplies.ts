/*
 * Detects replies that the network delivered twice, which the proposer counts only once. Playback
 * does not pause for such a duplicate. Instead, the duplicate is mentioned in the caption that is
 * shown when the proposer reaches its majority.
 */

import type { ClusterMessage } from '#protocols/api/world';
import { getMessageBallot, getMessageCategory } from '#protocols/registry/messages';
import { isSameBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import type { Envelope } from '#simulator/world';
import type { BranchStep } from '../../history/branch.ts';
import { getMessageSlot } from '../../snapshot/messageTitles.ts';
import type { MilestoneKind, MilestonePart } from './milestoneParts.ts';

type Reply = Envelope<ClusterMessage>;

/** A reply and the network's copy of it, in the order in which they arrived. */
export type CopiedReply = readonly [Reply, Reply];

interface Arrival {
  readonly reply: Reply;
  readonly eventIndex: number;
}

/** For each kind of milestone that needs a majority, the category of the replies that count. */
const COUNTED_REPLIES: Partial<Record<MilestoneKind, string>> = {
  accept: 'promise',
  elected: 'promise',
  decided: 'accepted',
};
/**
 * The maximum number of replies that are remembered in order to detect duplicates. This bounds the
 * memory used in a long run without requests.
 */
const MAX_ARRIVALS = 100;

/**
 * Whether two replies give the same proposer the same answer for the same ballot and slot,
 * regardless of who sent them.
 */
export const isSameReply = (
  a: Pick<Reply, 'to' | 'message'>,
  b: Pick<Reply, 'to' | 'message'>,
): boolean =>
  a.to === b.to &&
  getMessageCategory(a.message) === getMessageCategory(b.message) &&
  getMessageSlot(a.message) === getMessageSlot(b.message) &&
  isSameBallot(getMessageBallot(a.message), getMessageBallot(b.message));

/**
 * Creates a function that sets `copiedReply` on each captioned event that completes a phase in
 * which a reply arrived twice. The function must be called with every group of simultaneous steps,
 * in order.
 */
export function createCopyFinder(): (
  group: readonly BranchStep[],
  parts: readonly MilestonePart[],
) => readonly MilestonePart[] {
  let arrivals: readonly Arrival[] = [];
  return (group, parts) => {
    // A scan may begin at any request, and must find the same as one that began earlier.
    if (group.some(({ event }) => event.type === 'call')) arrivals = [];
    arrivals = [...arrivals, ...group.flatMap(listArrival)].slice(-MAX_ARRIVALS);
    return parts.map((part) => {
      const copiedReply = findCopiedReply(part, arrivals);
      return copiedReply ? { ...part, copiedReply } : part;
    });
  };
}

function listArrival({ outcome: { ended }, eventIndex }: BranchStep): readonly Arrival[] {
  if (ended?.how !== 'received') return [];
  const category = getMessageCategory(ended.wire.message);
  const isCounted = hasCategoryTrait(category, 'agreement');
  return isCounted ? [{ reply: ended.wire, eventIndex }] : [];
}

function findCopiedReply(
  { kind, step }: MilestonePart,
  arrivals: readonly Arrival[],
): CopiedReply | undefined {
  const last = step.outcome.ended?.wire;
  const completesPhase = last && getMessageCategory(last.message) === COUNTED_REPLIES[kind];
  // With a bug, a proposer may well count a reply twice.
  const hasBug = (step.after.world.broken ?? []).length > 0;
  if (!completesPhase || hasBug) return undefined;
  const ofPhase = arrivals.filter(({ reply }) => isSameReply(reply, last));
  // A reply that came after the majority has not been counted at all.
  for (const { reply } of ofPhase.filter(({ eventIndex }) => eventIndex <= step.eventIndex)) {
    const copy = ofPhase.find((one) => one.reply !== reply && one.reply.message === reply.message);
    if (copy) return [reply, copy.reply];
  }
  return undefined;
}
