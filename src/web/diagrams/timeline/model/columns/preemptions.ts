import { listBetween } from '#engine/history/traceQueries';
import { type Address, formatAddress } from '#simulator/address';
import type { Column, ColumnsModel } from '../../types/columns';
import {
  type ColumnSource,
  countBegun,
  getColumnMessage,
  insertColumnAt,
  listMessageIds,
} from './columnParts';

/** Adds a column where a leader steps down because of a message that has no mark, such as a heartbeat. */
export function addPreemptions(source: ColumnSource, model: ColumnsModel): ColumnsModel {
  const { trace, records, eventIndex } = source;
  const drawn = new Set(model.columns.flatMap(({ marks }) => marks.flatMap(listMessageIds)));
  const notables = listBetween(
    trace.notables,
    model.columns[0]?.firstStep ?? eventIndex,
    eventIndex,
  );
  return notables.reduce((current, { kind, server, eventIndex: step }) => {
    const event = kind === 'stepDown' ? records.eventAt(step) : undefined;
    const cause = event?.type === 'deliver' ? trace.messages[event.wire - 1] : undefined;
    if (!cause || drawn.has(cause.id)) return current;
    const begun = countBegun(current, step);
    const reign = current.stretches.findIndex(
      (one) => one.kind === 'leading' && one.lane === server && one.to === begun - 0.5,
    );
    if (reign < 0) return current;
    const message = getColumnMessage(source, cause);
    const column: Column = {
      key: `preempted ${step}`,
      name: `${formatAddress(server)} is preempted`,
      firstStep: step,
      lastStep: step,
      heading: [],
      marks: [{ lane: server, kind: 'preempted', word: 'preempted', message }],
      ...rankPreemption(current.columns.slice(0, begun), server),
    };
    // The latest column may have a later decision of this server, and its lane must read in order.
    const learnsLater = current.columns[begun - 1]?.marks.some(
      ({ kind: done, lane, own, request }) =>
        done === 'learned' && lane === server && (own?.step ?? request?.end.step ?? 0) > step,
    );
    const index = learnsLater ? begun - 1 : begun;
    const added = insertColumnAt(current, column, index);
    const stretches = added.stretches.map((one, at) =>
      at === reign ? { ...one, to: index } : one,
    );
    return { ...added, stretches };
  }, model);
}

/** A preemption is news, unless its leader had won only in passing, or a rejection has already stopped it. */
function rankPreemption(
  earlier: readonly Column[],
  leader: Address,
): Pick<Column, 'importance' | 'noise' | 'group'> {
  const latest = earlier.findLast(({ repliesTo }) => repliesTo === leader);
  if (latest?.noise === 'election')
    return { importance: 'minor', noise: 'election', group: latest.group };
  const wasRejected =
    latest?.noise === undefined && latest?.marks.some(({ kind }) => kind === 'rejected');
  return wasRejected ? { importance: 'minor', noise: 'message' } : { importance: 'kept' };
}
