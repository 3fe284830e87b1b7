import { isPaxosMessage } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { formatBallot, isSameBallot } from '../../paxos/ballot';
import { encodeOperation } from '../../paxos/kv';
import { formatOperationId } from '../../paxos/kv/operation';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { Value } from '../../paxos/value';
import type { ClusterMessage } from '../../protocol-api/world';
import type { Scenario } from '../../scenario/format';
import type { LessonTopics } from '../../session/lessonTopics';
import { getValueBadge } from '../../session/queries/valueBadges';
import { type Address, formatAddress } from '../../sim/address';
import type { Label, LabelPart } from '../../ui/diagrams/timeline/model';

export interface LabelContext {
  readonly scenario: Scenario;
  readonly terms: ProtocolLabels;
  /** False if the run has only one instance, which then needs no mention. */
  readonly namesSlots: boolean;
  /** What the lesson discusses; absent in the sandbox. */
  readonly topics?: LessonTopics | undefined;
}

const MAX_VALUE_LENGTH = 14;
/** Further values of one message are only counted. */
const MAX_VALUES = 2;

export const truncate = (text: string): string =>
  text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text;

export function getValuePart(value: Value, { scenario }: LabelContext): LabelPart {
  const { text, styleIndex } = getValueBadge(scenario, value);
  return { text: truncate(text), look: styleIndex ?? 'none' };
}

/** "slot 2" or "slots 2–4"; empty if slots need no mention. */
export function getSlotPart(
  first: number,
  last: number,
  context: Omit<LabelContext, 'scenario'>,
): LabelPart | '' {
  const { position } = context.terms;
  if (!context.namesSlots) return '';
  if (first === last)
    return { text: `${getSlotWord(context)} ${first}`, slot: `${position} ${first}` };
  const range = `${position}s ${first}–${last}`;
  return { text: range, slot: range };
}

/** Lessons do not abbreviate "instance". */
export const getSlotWord = ({ terms, topics }: Pick<LabelContext, 'terms' | 'topics'>): string =>
  topics ? terms.position : terms.shortPosition;

/** The slot of one value in a list, with a comma unless it is the last. */
export function getListedSlotPart(
  slot: number,
  isLast: boolean,
  context: LabelContext,
): LabelPart | '' {
  const part = getSlotPart(slot, slot, context);
  return part && !isLast ? { ...part, text: `${part.text},` } : part;
}

/** Joins neighbouring words into one part, and leaves out empty ones. */
export function createLabel(
  items: readonly (string | LabelPart)[],
  tone?: LabelPart['tone'],
): Label {
  const parts: LabelPart[] = [];
  for (const item of items) {
    const last = parts.at(-1);
    if (typeof item !== 'string') parts.push({ ...item, ...(tone && { tone }) });
    else if (item === '') continue;
    else if (last && last.look === undefined && last.slot === undefined)
      parts[parts.length - 1] = { ...last, text: `${last.text} ${item}` };
    else parts.push({ text: item, ...(tone && { tone }) });
  }
  return parts;
}

/** The message's content, then its request id or piggybacked Done if the lesson is about those. */
export function getMessageLabel(
  message: ClusterMessage,
  context: LabelContext,
  from: Address,
): Label {
  const { done, category, upTo } = describeMessage(message);
  // These replies run side by side, and it matters who says what.
  if (context.topics?.garbageCollection && category === 'heartbeat-reply' && upTo?.[0])
    return [{ text: `${formatAddress(from)} replies: ${context.terms.applied} ≤ ${upTo[0][1]}` }];
  const label = getContentLabel(message, context);
  if (context.topics?.garbageCollection && done !== undefined)
    return [...label, { text: `+ Done ${done}` }];
  if (context.topics?.duplicates && !isPaxosMessage(message) && message.kind === 'request')
    return [...label, { text: formatOperationId(message.operation) }];
  return label;
}

/** For example, "accept 1.S1 apple" or "promise 1.S3: accepted 1.S1 apple". */
function getContentLabel(message: ClusterMessage, context: LabelContext): Label {
  const { terms } = context;
  const { name, ballot, slots, values, reports, higherBallot, routine, coversAllSlots, upTo } =
    describeMessage(message);
  if (!isPaxosMessage(message) && message.kind === 'reply')
    return createLabel([name, message.result ? `“${truncate(message.result)}”` : '']);
  const retry = routine === 'retry' ? '(retry)' : '';
  if (!isPaxosMessage(message))
    return createLabel([name, getValuePart(encodeOperation(message.operation), context), retry]);
  const isDecision = name === 'decided';
  const head = [
    isDecision ? terms.decided : name,
    ballot && !isDecision && ballot !== higherBallot ? formatBallot(ballot) : '',
  ]
    .join(' ')
    .trim();
  const where = slots && !coversAllSlots ? getSlotPart(slots[0], slots[1], context) : '';
  const more = (count: number) => (count > MAX_VALUES ? `+${count - MAX_VALUES}` : '');
  if (higherBallot)
    return createLabel([`${head}:`, terms.promised, formatBallot(higherBallot), where]);
  if (upTo?.length)
    return createLabel([
      `${context.topics?.garbageCollection ? name : head}:`,
      upTo.map(([state, slot]) => `${terms[state]} ≤ ${slot}`).join(', '),
    ]);
  const [firstSlot = 0, lastSlot = 0] = [reports[0]?.slot, reports.at(-1)?.slot];
  if (reports.length > MAX_VALUES && lastSlot - firstSlot + 1 === reports.length)
    return createLabel([`${head}:`, terms.accepted, getSlotPart(firstSlot, lastSlot, context)]);
  if (reports.length > 0) {
    const reported = reports
      .slice(-MAX_VALUES)
      .flatMap((report, i, all) => [
        isSameBallot(report.ballot, all[i - 1]?.ballot ?? null) ? '' : formatBallot(report.ballot),
        getValuePart(report.value, context),
        getListedSlotPart(report.slot, i === all.length - 1, context),
      ]);
    return createLabel([`${head}:`, terms.accepted, ...reported, more(reports.length)]);
  }
  const badges = values.slice(0, MAX_VALUES).map(({ value }) => getValuePart(value, context));
  return createLabel([head, ...badges, more(values.length), where, retry]);
}
