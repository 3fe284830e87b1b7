import { createAppendOnlyIndex, getItemsAt } from '#engine/history/appendOnlyIndex';
import type { RunTrace, TracedMessage } from '#engine/history/runTrace';
import type { SlotEvent } from '#engine/history/slotTrace';
import { listBetween } from '#engine/history/traceQueries';
import type { Evidence } from '#engine/narration/facts/evidence';
import { getValueBadge } from '#engine/narration/facts/valueBadges';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { decodeOperation, encodeOperation } from '#protocols/shared/kv/operation';
import { NO_OP } from '#protocols/shared/value';
import { formatAddress } from '#simulator/address';
import type { ClientRequest, Column, ColumnsModel } from '../../types/columns.ts';
import type { Label, LabelPart } from '../../types/marks.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';
import { isTurningPoint } from './turningPoints.ts';

/**
 * The maximum length of a Get's result that is quoted under the columns. A longer result is shown
 * only in the key/value store's panel.
 */
const MAX_RESULT_LENGTH = 8;

const indexReplies = createAppendOnlyIndex(({ message, to }: TracedMessage) =>
  message.kind === 'reply' ? `${to} ${message.id}` : null,
);

/** The replies to a client's request, in the order in which they were sent. */
export const listReplies = (
  { messages }: RunTrace,
  { clerk, id }: Pick<ClerkCall, 'clerk' | 'id'>,
): readonly TracedMessage[] => getItemsAt(messages, indexReplies(messages).get(`${clerk} ${id}`));

/**
 * Adds the clients' requests to a column view, and writes each answer under the column that led to
 * it. *Instances* has so many answers that it shows only those of the requests that are cited or
 * being retried.
 */
export function withClients(
  source: TimelineSource,
  model: ColumnsModel,
  evidence: Evidence,
): ColumnsModel {
  const shown = listShownCalls(source, evidence);
  const told = model.namesSlots ? listDecidedCalls(source, model) : shown.map(({ call }) => call);
  const answers = new Map(told.map((call) => [findAnswerColumn(source, model, call), call]));
  const columns = model.columns.map((column) => {
    const call = answers.get(column);
    return call ? { ...column, remark: describeAnswer(call) } : column;
  });
  const clients = shown.map(({ call, isCited }): ClientRequest => {
    const { text, styleIndex } = getValueBadge(source.scenario, encodeOperation(call));
    const label: Label = [
      { text: formatAddress(call.clerk), tone: 'strong' },
      { kind: 'value', text, styleIndex },
      { ...describeStatus(source, call), tone: isCited ? 'strong' : 'plain' },
    ];
    const answeredIn = model.columns.find((column) => answers.get(column) === call)?.key;
    return { label, isCited, answeredIn };
  });
  return { ...model, columns, clients };
}

const listDecidedCalls = ({ snapshot }: TimelineSource, { columns }: ColumnsModel): ClerkCall[] =>
  columns.flatMap(({ decidedValue }) => {
    const operation = decidedValue && decodeOperation(decidedValue);
    if (!operation) return [];
    const isSame = ({ clerk, id }: ClerkCall): boolean =>
      clerk === operation.clerk && id === operation.id;
    return snapshot.facts.calls.findLast(isSame) ?? [];
  });

/**
 * Returns the column under which the answer to a client's call is written. This is usually the
 * column in which the request was decided. A server answers only once it knows all earlier slots,
 * so it may instead be the column of the last decision that the server waited for. Returns
 * undefined if the client is still waiting, if a fault came in between, or if that column cannot
 * show the answer.
 */
function findAnswerColumn(
  { trace }: TimelineSource,
  { columns }: ColumnsModel,
  call: ClerkCall,
): Column | undefined {
  const value = encodeOperation(call);
  const decided = columns.find(({ decidedValue }) => decidedValue === value);
  const reply = listReplies(trace, call).find(
    ({ fate, endedAt }) => fate === 'received' && endedAt === call.returnedAt,
  );
  if (!decided || !reply) return undefined;
  const events = listBetween(trace.slotEvents, decided.firstStep, reply.sentEventIndex);
  const decision = events.find((one) => one.kind === 'decision' && one.value === value);
  if (decision?.kind !== 'decision') return undefined;
  const isAwaited = (one: SlotEvent): boolean =>
    one.kind === 'decision' && one.server === reply.from && one.slot <= decision.slot;
  const awaitedAt = (events.findLast(isAwaited) ?? decision).eventIndex;
  const hasServersDecision = ({ firstStep, marks }: Column): boolean =>
    firstStep <= awaitedAt &&
    marks.some(
      ({ lane, kind }) => lane === reply.from && (kind === 'decided' || kind === 'learned'),
    );
  const column = columns.slice(columns.indexOf(decided)).findLast(hasServersDecision);
  if (!column || column.footer) return undefined;
  const isBeforeTurningPoint = events.some(
    (one) => isTurningPoint(one) && one.eventIndex > column.firstStep,
  );
  // Under another request's decision, the answer would be taken for that request's.
  const isOfOtherRequest =
    column !== decided && decodeOperation(column.decidedValue ?? NO_OP) !== null;
  return isBeforeTurningPoint || isOfOtherRequest ? undefined : column;
}

const hasShortResult = ({ op, result }: ClerkCall): boolean =>
  op === 'get' && result !== null && result.length <= MAX_RESULT_LENGTH;

function describeAnswer(call: ClerkCall): Label {
  const name = formatAddress(call.clerk);
  return hasShortResult(call)
    ? [
        {
          text: `${name} got “${call.result}”`,
          narrowText: `${name}: “${call.result}”`,
          tone: 'strong',
        },
      ]
    : [{ text: `${name} answered`, narrowText: `${name}: ok` }];
}

/**
 * Lists each client's latest request, if the caption cites one of the client's messages or the
 * client is still retrying.
 */
function listShownCalls(
  { snapshot, trace }: TimelineSource,
  { citations }: Evidence,
): readonly { readonly call: ClerkCall; readonly isCited: boolean }[] {
  const cited = citations.flatMap(({ ids }) => ids.flatMap((id) => trace.messages[id - 1] ?? []));
  return snapshot.world.clerks.flatMap(({ address }) => {
    const call = snapshot.facts.calls.findLast(({ clerk }) => clerk === address);
    if (!call) return [];
    const isCited = cited.some(({ from, to }) => from === address || to === address);
    const isRetrying = call.returnedAt === null && hasRetried(call);
    return isCited || isRetrying ? { call, isCited } : [];
  });
}

const hasRetried = ({ tries }: ClerkCall): boolean => tries.some(({ at }) => at !== tries[0]?.at);

function describeStatus({ snapshot }: TimelineSource, call: ClerkCall): LabelPart {
  const { result, returnedAt, clerk, id } = call;
  if (returnedAt !== null) {
    return hasShortResult(call)
      ? { text: `answered “${result}”`, narrowText: `“${result}”` }
      : { text: 'answered', narrowText: 'ok' };
  }
  const isReplyInFlight = snapshot.world.wires.some(
    ({ to, message }) => to === clerk && message.kind === 'reply' && message.id === id,
  );
  if (isReplyInFlight) return { text: 'reply in flight', narrowText: 'reply' };
  return { text: hasRetried(call) ? 'retries' : 'waiting' };
}
