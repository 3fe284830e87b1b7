import { bisector } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { getMessageEndedAt } from '../../session/facts/traceSelections';
import type { NotableEvent } from '../../session/history/runTrace';
import { getLogProgress } from '../../session/snapshot/logMarkers';
import { type CarriedDone, findCarriedDone } from '../../session/snapshot/minStanding';
import type { MilestonePart } from '../../session/stops/milestoneParts';
import type { TimelineSource } from './buildTimelineModel';

const MARK_BISECTOR = bisector((notable: NotableEvent) => notable.eventIndex);

/**
 * The messages whose labels say which Done they carried: those that the caption is about, or else
 * the one that last moved the proposer's Min in this round.
 * @param focus the ids of the round's messages
 */
export function findDoneCarriers(
  source: TimelineSource,
  parts: readonly MilestonePart[],
  focus: ReadonlySet<number>,
): ReadonlyMap<number, CarriedDone> {
  const { trace, records, eventIndex, snapshot } = source;
  const told = parts.flatMap(({ kind, step }) =>
    kind === 'min' && step.eventIndex <= eventIndex ? step.eventIndex : [],
  );
  const carriers = new Map<number, CarriedDone>();
  for (const movedAt of told.length > 0 ? told : findProposersMove(source, focus)) {
    const cause = getMessageEndedAt(trace, records.eventAt, movedAt);
    const done =
      cause && findCarriedDone(cause.message, getLogProgress(snapshot, cause.to).firstKept);
    if (done) carriers.set(cause.id, done);
  }
  return carriers;
}

function findProposersMove(
  { trace, eventIndex }: TimelineSource,
  focus: ReadonlySet<number>,
): readonly number[] {
  const prepare = [...focus]
    .sort((a, b) => b - a)
    .map((id) => trace.messages[id - 1])
    .find((one) => one && getMessageCategory(one.message) === 'prepare');
  if (!prepare) return [];
  const { notables } = trace;
  const move = notables
    .slice(
      MARK_BISECTOR.right(notables, prepare.sentEventIndex),
      MARK_BISECTOR.right(notables, eventIndex),
    )
    .findLast(({ kind, server }) => kind === 'forget' && server === prepare.from);
  return move ? [move.eventIndex] : [];
}
