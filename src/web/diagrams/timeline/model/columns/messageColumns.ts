/*
 * Adds a temporary column to the timeline for a message that the caption refers to but no column
 * shows, such as a replica's proposal. The column stays for as long as the caption does.
 */

import { groups } from 'd3-array';
import type { TracedMessage } from '#engine/history/runTrace';
import type { Evidence } from '#engine/narration/facts/evidence';
import { getMessageSlot } from '#engine/snapshot/messageTitles';
import { isClerk } from '#protocols/api/clerkCalls';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { renderPhrase, toMessageName } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import { type Column, type ColumnMark, type ColumnsModel, LATE_MARK } from '../../types/columns.ts';
import type { Journey, Label } from '../../types/marks.ts';
import { getJourney } from '../arrows/timelineArrows.ts';
import {
  type ColumnSource,
  getChip,
  getColumnMessage,
  getLostMark,
  getSlotName,
  insertColumn,
  listMessageIds,
} from './columnParts.ts';
import { cutAtTurningPoints, type TimedMark } from './turningPoints.ts';

export function addMessageColumns(
  source: ColumnSource,
  model: ColumnsModel,
  { citations, state, slot }: Evidence,
): ColumnsModel {
  // The log shows how Min moves.
  if (state === 'min') return model;
  const marked = new Set(model.columns.flatMap(({ marks }) => marks.flatMap(listMessageIds)));
  function isShown({ id, from, to, message }: TracedMessage): boolean {
    const hasRound = model.columns.some(({ slot }) => slot === getMessageSlot(message));
    return isClerk(from) || isClerk(to) || marked.has(id) || hasRound;
  }
  const missing = citations
    .map(({ ids }) => ids.flatMap((id) => source.trace.messages[id - 1] ?? []))
    .filter((copies) => !copies.some(isShown));
  return groups(
    missing.flat(),
    ({ sentEventIndex, message }) => `${message.kind} ${sentEventIndex}`,
  )
    .flatMap(([key, copies]) => listMessageColumns(source, key, copies, slot))
    .reduce(insertColumn, model);
}

function getLook(copy: TracedMessage, { status }: Journey): Omit<ColumnMark, 'lane'> {
  if (status === 'pending') return { kind: 'pending' };
  if (status === 'dropped') return getLostMark(copy);
  return { kind: 'received', label: [{ text: 'received' }] };
}

function listMessageColumns(
  source: ColumnSource,
  key: string,
  copies: readonly TracedMessage[],
  slot: number | null,
): readonly Column[] {
  const first = copies[0] as TracedMessage;
  const { name, ballot, reports } = describeMessage(first.message);
  const title = renderPhrase(toMessageName(name), source.vocabulary);
  const { value } = getJourney(first, source);
  const detail: Label = [
    ...(ballot ? [{ text: formatBallot(ballot) }] : []),
    ...(value ? [value] : []),
  ];
  const sentAt = first.sentEventIndex;
  const arrivals = copies.map((copy): TimedMark => {
    const request = getJourney(copy, source);
    const message = getColumnMessage(source, copy);
    const mark = { ...getLook(copy, request), lane: copy.to, request, message };
    const step = request.status === 'delivered' ? request.end.step : sentAt;
    return { mark, step, standIn: LATE_MARK };
  });
  const [sent, ...later] = cutAtTurningPoints(source, first.from, sentAt, arrivals);
  const marks = [...sent.marks];
  const { hasLeader } = getProtocol(source.snapshot.protocol);
  const vote = reports.find((one) => one.slot === slot) ?? reports[0];
  if (vote) {
    const chip = getChip(source, vote.value);
    // A leader's promise covers all slots, and the columns beside it may be about another one.
    const report = hasLeader ? [chip, { text: `in ${vote.slot}` }] : [chip];
    marks.push({
      kind: 'promised',
      lane: first.from,
      fullLabel: [[{ text: 'reports' }], report],
      label: [{ text: 'has' }, ...report],
      isReport: true,
      isEmphasized: true,
    });
  }
  const messageSlot = vote?.slot ?? getMessageSlot(first.message);
  const column: Column = {
    key: `message ${key}`,
    name: `${formatAddress(first.from)} sends ${title}`,
    firstStep: sentAt,
    lastStep: sentAt,
    heading: [[{ text: title, tone: 'strong' }], detail],
    slotName: messageSlot === null ? undefined : getSlotName(source, messageSlot),
    marks,
    line: { kind: 'solid', tone: 'plain' },
    proposer: first.from,
    importance: 'pointed',
  };
  const arrivalColumns = later.map(
    (piece): Column => ({
      ...column,
      ...piece,
      key: `${column.key} ${piece.firstStep}`,
      name: `${formatAddress(first.from)}’s ${title} arrives`,
      heading: [[{ text: title, tone: 'strong' }], [{ text: 'arrives' }]],
      proposer: undefined,
      isLate: true,
    }),
  );
  return [column, ...arrivalColumns];
}
