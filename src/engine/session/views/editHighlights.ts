import { formatAddress } from '#simulator/address';
import { findEnvelope } from '#simulator/world';
import type { TracedMessage } from '../../history/runTrace.ts';
import { groupSent, resolveSlideHighlight } from '../../narration/facts/focus/slideHighlight.ts';
import type { ScriptHighlightTarget } from '../../scenario/format/index.ts';
import type { Snapshot } from '../../scenario/run.ts';
import {
  createMessageMatch,
  createMessagePattern,
} from '../../scenario/sharing/record/eventToStep.ts';
import type { SelectionTarget } from '../../snapshot/selectionTarget.ts';

export type HighlightableTarget = Extract<SelectionTarget, { kind: 'server' | 'message' | 'cell' }>;

export function isTargetHighlighted(
  snapshot: Snapshot,
  point: readonly ScriptHighlightTarget[] | undefined,
  target: HighlightableTarget,
  traced: readonly TracedMessage[] = [],
): boolean {
  return (point ?? []).some((one) => refersTo(snapshot, one, target, traced));
}

/**
 * Adds the target to a slide's highlights, or removes it if it is already highlighted. Returns
 * undefined if no highlights remain.
 * @param traced all the messages of the branch, needed to find those that are no longer in flight
 */
export function toggleHighlightTarget(
  snapshot: Snapshot,
  point: readonly ScriptHighlightTarget[] = [],
  target: HighlightableTarget,
  traced: readonly TracedMessage[] = [],
): readonly ScriptHighlightTarget[] | undefined {
  if (isTargetHighlighted(snapshot, point, target, traced))
    return without(snapshot, point, target, traced);
  const added = toScriptTarget(snapshot, target, traced);
  if (!added) return point;
  if (target.kind !== 'cell') return [...point, added];
  // A diagram shows a single slot, so all server highlights move to the one picked last.
  const { seq, server } = target;
  const here = point
    .filter((one) => !('server' in one) || one.server !== formatAddress(server))
    .map((one) => ('server' in one ? { ...one, seq } : one));
  return [...here, added];
}

/** Removes highlights of messages that are no longer in flight, or not sent yet. */
export function removeStaleHighlights(
  snapshot: Snapshot,
  point: readonly ScriptHighlightTarget[] = [],
  traced: readonly TracedMessage[] = [],
): readonly ScriptHighlightTarget[] | undefined {
  const there = point.filter(
    (one) =>
      !('message' in one || 'sent' in one) ||
      resolveSlideHighlight(snapshot, [one], traced)?.messages.size,
  );
  return there.length > 0 ? there : undefined;
}

export const hasQuorumHighlight = (point: readonly ScriptHighlightTarget[] = []): boolean =>
  point.some((one) => 'quorum' in one);

/**
 * Toggles whether a slide's highlighted servers are outlined together as a quorum or highlighted
 * individually.
 */
export function toggleQuorumHighlight(
  point: readonly ScriptHighlightTarget[] = [],
): readonly ScriptHighlightTarget[] {
  const others = point.filter((one) => !('quorum' in one));
  const known = others.flatMap((one) => ('server' in one ? [one.server] : []));
  if (!hasQuorumHighlight(point)) return [...others, { quorum: known }];
  const apart = new Set(point.flatMap((one) => ('quorum' in one ? one.quorum : [])));
  for (const server of known) apart.delete(server);
  return [...others, ...[...apart].map((server) => ({ server }))];
}

/**
 * Returns a slide's highlights without the target, or undefined if none remain. A quorum that is
 * reduced to one server becomes a plain server highlight.
 */
function without(
  snapshot: Snapshot,
  point: readonly ScriptHighlightTarget[],
  target: HighlightableTarget,
  traced: readonly TracedMessage[],
): readonly ScriptHighlightTarget[] | undefined {
  const others = point.flatMap((one): ScriptHighlightTarget[] => {
    if (!refersTo(snapshot, one, target, traced)) return [one];
    if (!('quorum' in one) || target.kind === 'message') return [];
    const quorum = one.quorum.filter((server) => server !== formatAddress(target.server));
    return quorum.length > 1 ? [{ quorum }] : quorum.map((server) => ({ server }));
  });
  return others.length > 0 ? others : undefined;
}

function refersTo(
  snapshot: Snapshot,
  one: ScriptHighlightTarget,
  target: HighlightableTarget,
  traced: readonly TracedMessage[],
): boolean {
  if (target.kind === 'message')
    return resolveSlideHighlight(snapshot, [one], traced)?.messages.has(target.id) === true;
  if ('quorum' in one)
    return target.kind === 'server' && one.quorum.includes(formatAddress(target.server));
  if (!('server' in one) || one.server !== formatAddress(target.server)) return false;
  return target.kind === 'server' || one.seq === target.seq;
}

function toScriptTarget(
  snapshot: Snapshot,
  target: HighlightableTarget,
  traced: readonly TracedMessage[],
): ScriptHighlightTarget | null {
  if (target.kind === 'server') return { server: formatAddress(target.server) };
  if (target.kind === 'cell') return { server: formatAddress(target.server), seq: target.seq };
  const envelope = findEnvelope(snapshot.world, target.id);
  if (envelope) return { message: createMessageMatch(envelope, 'drop', snapshot.world) };
  const past = traced[target.id - 1];
  if (!past) return null;
  const pattern = createMessagePattern(past);
  const groups = groupSent(snapshot, traced, pattern);
  const index = groups.findIndex((group) => group.includes(past));
  return index < 0 ? null : { sent: { ...pattern, nth: groups.length - index } };
}
