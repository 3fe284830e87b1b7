/* A caption may rest on a message that no column shows, such as a replica's proposal. It then gets one for as long as the caption stays. */

import { groups } from 'd3-array';
import { describeMessage } from '../../../../cluster/presenters';
import type { Evidence } from '../../../../narration/facts/evidence';
import { formatBallot } from '../../../../paxos/ballot';
import { renderPhrase, toPhrase } from '../../../../paxos/phrase';
import { isClerk } from '../../../../protocol-api/clerkCalls';
import type { TracedMessage } from '../../../../run/history/runTrace';
import { getMessageSlot } from '../../../../run/snapshot/messageTitles';
import { formatAddress } from '../../../../sim/address';
import { type Column, type ColumnMark, type ColumnsModel, LOST_MARK } from '../../types/columns';
import type { Journey, Label } from '../../types/marks';
import { getJourney } from '../arrows/timelineArrows';
import {
  type ColumnSource,
  getChip,
  getColumnMessage,
  insertColumn,
  listMessageIds,
} from './columnParts';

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
    .map(([key, copies]) => getMessageColumn(source, key, copies, slot))
    .reduce(insertColumn, model);
}

const MARKS: Readonly<Record<Journey['status'], Omit<ColumnMark, 'lane'>>> = {
  pending: { kind: 'pending' },
  dropped: LOST_MARK,
  delivered: { kind: 'received', label: [{ text: 'received' }] },
};

function getMessageColumn(
  source: ColumnSource,
  key: string,
  copies: readonly TracedMessage[],
  slot: number | null,
): Column {
  const first = copies[0] as TracedMessage;
  const { name, ballot, reports } = describeMessage(first.message);
  const title = renderPhrase(toPhrase(name), source.vocabulary);
  const { value } = getJourney(first, source);
  const detail: Label = [
    ...(ballot ? [{ text: formatBallot(ballot) }] : []),
    ...(value ? [value] : []),
  ];
  const marks = copies.map((copy): ColumnMark => {
    const request = getJourney(copy, source);
    return {
      ...MARKS[request.status],
      lane: copy.to,
      request,
      message: getColumnMessage(source, copy),
    };
  });
  const vote = reports.find((one) => one.slot === slot) ?? reports[0];
  if (vote) {
    const chip = getChip(source, vote.value);
    const fullLabel = [[{ text: 'reports' }], [chip]];
    marks.push({
      kind: 'promised',
      lane: first.from,
      fullLabel,
      label: [{ text: 'has' }, chip],
      isReport: true,
      isEmphasized: true,
    });
  }
  return {
    key: `message ${key}`,
    name: `${formatAddress(first.from)} sends ${title}`,
    firstStep: first.sentEventIndex,
    lastStep: first.sentEventIndex,
    heading: [[{ text: title, tone: 'strong' }], detail],
    marks,
    line: { kind: 'solid', tone: 'plain' },
    proposer: first.from,
  };
}
