/* The log shows only where Min is now, so the lanes say when it had to wait and when it moved on. */

import type { Band } from '../../../../narration/facts/divideIntoBands';
import { getRequestedAt } from '../../../../narration/facts/openRound';
import { formatServers } from '../../../../paxos/ruleText';
import { getProtocol } from '../../../../protocols/registry';
import { listLagsBetween } from '../../../../run/history/lagTrace';
import { getStanding, listBetween } from '../../../../run/history/traceQueries';
import { getLogProgress } from '../../../../run/snapshot/logMarkers';
import type { TimelineNote } from '../../types/marks';
import type { ColumnSource } from '../columns/columnParts';
import { createLaneNote, getMoment } from './laneMarks';

const hasMin = ({ snapshot }: ColumnSource): boolean => !getProtocol(snapshot.protocol).hasLeader;

/** @param band the last round of a block */
export function noteWaitingMin(source: ColumnSource, { subject }: Band): readonly TimelineNote[] {
  if (subject.kind !== 'attempt' || !hasMin(source)) return [];
  const { minHeldBy } = getStanding(source, subject.start);
  if (minHeldBy.length === 0) return [];
  const rows = ['Min waits', `for ${formatServers(minHeldBy)}`];
  return [createLaneNote(source, subject.attempt.server, subject.start, rows, 'fault')];
}

/** Marks where Min has passed several slots at once, just after a server has lagged behind. As in the caption, a further move joins that leap. */
export function noteLeapingMin(source: ColumnSource, band: Band): readonly TimelineNote[] {
  if (!hasMin(source)) return [];
  const { trace } = source;
  const moves = listBetween(trace.notables, band.firstStep, band.lastStep).filter(
    ({ kind }) => kind === 'forget',
  );
  // Two messages that arrive at one instant may each move Min by a single slot.
  const leap = moves.find((move) => {
    const { time } = getMoment(source, move.eventIndex);
    const first = moves.find((one) => getMoment(source, one.eventIndex).time === time) ?? move;
    return (
      getStanding(source, move.eventIndex).min > getStanding(source, first.eventIndex - 1).min + 1
    );
  });
  if (!leap) return [];
  const previousRequestAt = getRequestedAt(
    trace,
    Math.max(0, getRequestedAt(trace, leap.eventIndex) - 1),
  );
  const followsLag = listLagsBetween(trace, previousRequestAt, leap.eventIndex).length > 0;
  const { server, eventIndex } = moves.findLast((one) => one.server === leap.server) ?? leap;
  const after = followsLag && source.records.snapshotAt(eventIndex);
  if (!after) return [];
  const text = `Min moves to ${getLogProgress(after, server).firstKept}`;
  return [
    {
      ...createLaneNote(source, server, eventIndex, [text]),
      importance: 'essential',
      isBehindHeadings: true,
    },
  ];
}
