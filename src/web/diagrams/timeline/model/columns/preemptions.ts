import type { TracedMessage } from '#engine/history/runTrace';
import { listBetween } from '#engine/history/traceQueries';
import { getNotableKind } from '#engine/history/visibleChanges';
import { describeMessage } from '#protocols/registry/presenters';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';
import { renderPhrase, toMessageName } from '#protocols/shared/phrase';
import { type Address, formatAddress } from '#simulator/address';
import type { Column, ColumnMark, ColumnsModel, Stretch } from '../../types/columns.ts';
import type { Label } from '../../types/marks.ts';
import {
  type ColumnSource,
  countBegun,
  getColumnMessage,
  insertColumnAt,
  listMessageIds,
} from './columnParts.ts';

/**
 * Adds a "preempted" column to the *Ballots* view wherever a leader steps down because of a message
 * that no column shows, such as a heartbeat.
 */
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
    if (!cause) return current;
    const begun = countBegun(current, step);
    const reign = current.stretches.findIndex(
      (one) => one.kind === 'leading' && one.lane === server && one.to === begun - 0.5,
    );
    if (reign < 0) return current;
    if (drawn.has(cause.id)) return endReignAtCause(current, reign, cause.id, step);
    const message = getColumnMessage(source, cause);
    // A message that was sent before a fault or repair must not seem to set out after it.
    const isSentInColumn = !current.columns
      .slice(0, begun)
      .some(({ isTurningPoint, firstStep }) => isTurningPoint && firstStep >= cause.sentEventIndex);
    const column: Column = {
      key: `preempted ${step}`,
      name: `${formatAddress(server)} is preempted`,
      firstStep: step,
      lastStep: step,
      heading: describeNews(source, step, isSentInColumn ? cause : undefined),
      // In a narrow column, the word "preempted" is written vertically and extends into the
      // heading.
      brief: { heading: [] },
      marks: [{ lane: server, kind: 'preempted', word: 'preempted', message }],
      ...(isSentInColumn && { proposer: cause.from, line: { kind: 'solid', tone: 'plain' } }),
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

/**
 * Returns the heading of a preemption's column, which names the higher ballot that the leader hears
 * of at this step.
 * @param drawn the message that brings the news, if the column shows its sender
 */
function describeNews(
  { records, vocabulary }: ColumnSource,
  step: number,
  drawn: TracedMessage | undefined,
): readonly Label[] {
  const stepDown = records
    .recordAt(step)
    ?.explanations.find(({ rule }) => getNotableKind(rule) === 'stepDown');
  const higher = stepDown?.because.higher as Ballot | undefined;
  if (!higher) return [];
  const ballot = formatBallot(higher);
  if (!drawn) return [[{ text: 'hears of' }], [{ text: ballot, tone: 'strong' }]];
  const name = renderPhrase(toMessageName(describeMessage(drawn.message).name), vocabulary);
  return [[{ text: name, tone: 'strong' }], [{ text: ballot }]];
}

/**
 * Ends the thick line that marks a deposed leader's lane. The line normally ends just after the
 * column with the message that deposed the leader. It extends into a later column only if that
 * column shows something that the leader did before the message arrived.
 */
function endReignAtCause(
  model: ColumnsModel,
  reign: number,
  causeId: number,
  step: number,
): ColumnsModel {
  const stretch = model.stretches[reign] as Stretch;
  const isEarlier = ({ lane, own, request }: ColumnMark): boolean =>
    lane === stretch.lane && (own?.step ?? request?.end.step ?? 0) <= step;
  const last = model.columns.findLastIndex(
    ({ firstStep, marks }) =>
      firstStep <= step &&
      marks.some((mark) => isEarlier(mark) || listMessageIds(mark).includes(causeId)),
  );
  if (last < stretch.from) return model;
  return { ...model, stretches: model.stretches.with(reign, { ...stretch, to: last + 0.5 }) };
}

/**
 * Ranks a preemption's column for hiding when space is short. It is kept, unless the leader's
 * election was superseded at once, or a rejection had already stopped the leader.
 */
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
