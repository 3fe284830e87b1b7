import { groups } from 'd3-array';
import { getNotableKind } from '#engine/history/visibleChanges';
import { isClerk } from '#protocols/api/clerkCalls';
import type { TimelineArrow, TimelineNote } from '../../types/marks.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';

/**
 * Returns the label "ignored: not the leader" for a client's request that has reached only
 * followers. One label covers all retries. A request that also reached a leader needs no label,
 * because it is normal for the followers to ignore their copies.
 */
export function noteIgnoredRequest(
  { records, trace }: TimelineSource,
  arrows: readonly TimelineArrow[],
): readonly TimelineNote[] {
  function isIgnored({ status, end }: TimelineArrow): boolean {
    const outcome = status === 'delivered' ? records.recordAt(end.step) : undefined;
    return (
      outcome?.explanations.some(({ rule }) => getNotableKind(rule) === 'droppedRequest') ?? false
    );
  }
  const requests = arrows.filter(({ from, status }) => isClerk(from) && status !== 'dropped');
  const attempts = groups(requests, ({ sent }) => sent.step).map(([, copies]) => copies);
  // The copy that reached the leader may have started another round, and so not be drawn.
  const hasUndrawnCopy = ([copy]: readonly TimelineArrow[]): boolean =>
    (records.recordAt(copy?.sent.step ?? 0)?.posted ?? []).some(
      ({ wire }) =>
        trace.messages[wire.id - 1]?.fate === 'received' &&
        arrows.every(({ id }) => id !== wire.id),
    );
  const ignored = attempts
    .find((copies) => copies.every(isIgnored) && !hasUndrawnCopy(copies))
    ?.at(-1);
  if (!ignored) return [];
  // Once the request's arrow is pale, the note would seem to describe the prepare that starts
  // beside it.
  const hasCampaignedSince = arrows.some(
    ({ category, from, sent }) =>
      category === 'prepare' && from === ignored.to && sent.step > ignored.end.step,
  );
  if (hasCampaignedSince && ignored.focus === 'past') return [];
  const lines = [[{ text: 'ignored:' }], [{ text: 'not the leader' }]];
  return [{ lane: ignored.to, at: ignored.end, lines, kinds: ['decision'], importance: 'normal' }];
}
