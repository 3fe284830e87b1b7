/* The log shows only where Min is now, so the lanes say when it had to wait and when it moved on. */

import { getRequestedAt } from '../../../../narration/facts/openRound';
import { formatServers } from '../../../../paxos/ruleText';
import { getProtocol } from '../../../../protocols/registry';
import { listLagsBetween } from '../../../../run/history/lagTrace';
import { getStanding, listBetween } from '../../../../run/history/traceQueries';
import type { ColumnSource } from '../../columns/model/columnParts';
import type { TimelineNote } from '../../types';
import type { Band } from './divideIntoBands';
import { getMoment } from './laneMarks';

const hasMin = ({ snapshot }: ColumnSource): boolean => !getProtocol(snapshot.protocol).hasLeader;

/** @param band the last round of a block */
export function noteWaitingMin(source: ColumnSource, { subject }: Band): readonly TimelineNote[] {
  if (subject.kind !== 'attempt' || !hasMin(source)) return [];
  const { minHeldBy } = getStanding(source, subject.start);
  if (minHeldBy.length === 0) return [];
  const rows = ['Min waits', `for ${formatServers(minHeldBy)}`];
  const lines: TimelineNote['lines'] = rows.map((text) => [{ text, tone: 'fault' }]);
  const at = getMoment(source, subject.start);
  return [{ lane: subject.attempt.server, at, lines, kinds: ['decision'] }];
}

/** Marks where Min has passed several slots at once, just after a server has lagged behind. */
export function noteLeapingMin(source: ColumnSource, band: Band): readonly TimelineNote[] {
  if (!hasMin(source)) return [];
  const { trace } = source;
  const moves = listBetween(trace.notables, band.firstStep, band.lastStep).filter(
    ({ kind }) => kind === 'forget',
  );
  return moves.flatMap(({ server, eventIndex }): TimelineNote | [] => {
    const { min: before } = getStanding(source, eventIndex - 1);
    const { min: after } = getStanding(source, eventIndex);
    if (after <= before + 1) return [];
    const previousRequestAt = getRequestedAt(
      trace,
      Math.max(0, getRequestedAt(trace, eventIndex) - 1),
    );
    const followsLag = listLagsBetween(trace, previousRequestAt, eventIndex).length > 0;
    if (!followsLag) return [];
    return {
      lane: server,
      at: getMoment(source, eventIndex),
      lines: [[{ text: `Min moves to ${after}`, tone: 'strong' }]],
      kinds: ['decision'],
      importance: 'essential',
    };
  });
}
