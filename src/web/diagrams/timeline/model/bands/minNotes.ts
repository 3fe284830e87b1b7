/*
 * Adds notes to the servers' lanes in the timeline that say when Min had to wait and when it
 * advanced. The log cannot show this, because it has only the current Min.
 */

import { getStanding } from '#engine/history/traceQueries';
import type { Band } from '#engine/narration/facts/bands/divideIntoBands';
import { findLeapAfterLag } from '#engine/narration/facts/slots/minLeap';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getProtocol } from '#protocols/registry/protocols';
import { formatServers } from '#protocols/shared/ruleText';
import type { TimelineNote } from '../../types/marks.ts';
import type { ColumnSource } from '../columns/columnParts.ts';
import { createLaneNote } from './laneMarks.ts';

const hasMin = ({ snapshot }: ColumnSource): boolean => !getProtocol(snapshot.protocol).hasLeader;

/**
 * Returns the label "Min waits for …" if some server holds back Min, the point below which slots
 * are forgotten.
 * @param band the last of a series of rounds that the timeline summarizes as one block
 */
export function noteWaitingMin(source: ColumnSource, { subject }: Band): readonly TimelineNote[] {
  if (subject.kind !== 'attempt' || !hasMin(source)) return [];
  const { minHeldBy } = getStanding(source, subject.start);
  if (minHeldBy.length === 0) return [];
  const rows = ['Min waits', `for ${formatServers(minHeldBy)}`];
  return [createLaneNote(source, subject.attempt.server, subject.start, rows, 'fault')];
}

/**
 * Returns the label "Min moves to …" if Min, the point below which slots are forgotten, jumps
 * several slots during this round, just after a lagging server has caught up.
 */
export function noteLeapingMin(source: ColumnSource, band: Band): readonly TimelineNote[] {
  if (!hasMin(source)) return [];
  const leap = findLeapAfterLag(source, band.firstStep, band.lastStep);
  const after = leap && source.records.snapshotAt(leap.eventIndex);
  if (!after) return [];
  const { server, eventIndex } = leap;
  const text = `Min moves to ${getLogProgress(after, server).firstKept}`;
  return [
    {
      ...createLaneNote(source, server, eventIndex, [text]),
      importance: 'essential',
      isBehindHeadings: true,
    },
  ];
}
