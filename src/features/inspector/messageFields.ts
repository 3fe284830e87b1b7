import { isRejection } from '../../cluster/messages';
import type { ClusterMessage } from '../../cluster/world';
import { formatBallot } from '../../paxos/ballot';
import {
  formatCourseSlotMap,
  formatCourseValue,
  formatCourseVote,
} from '../../session/selectors/courseNotation';
import { getPmmcMessageFields } from '../../session/selectors/pmmcMessageFields';
import type { ProtocolLabels } from '../../session/selectors/protocolLabels';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { getSlotEntries } from '../../session/selectors/slotLists';
import { formatShortEntry } from '../../session/selectors/valueLabels';
import { formatAddress } from '../../sim/address';

type MessageField = readonly [name: string, value: string];

/** A message's payload as name/value pairs. Long slot maps are cut to the slots around `focus`. */
export function getMessageFields(
  message: ClusterMessage,
  terms: ProtocolLabels,
  focus = 0,
): readonly MessageField[] {
  if (message.kind === 'request' || message.kind === 'reply') return getCallFields(message);
  if ('protocol' in message) {
    const own = 'ballot' in message ? [['ballot', formatBallot(message.ballot)] as const] : [];
    return [...own, ...getPmmcMessageFields(message, terms, focus)];
  }
  const ballot: MessageField = ['ballot', formatBallot(message.ballot)];
  const facts =
    'seq' in message ? getBasicFields(message, terms) : getMultiFields(message, terms, focus);
  return [ballot, ...facts];
}

type BasicMessage = Extract<ClusterMessage, { seq: number }>;
type CallMessage = Extract<ClusterMessage, { kind: 'request' | 'reply' }>;
type MultiMessage = Exclude<ClusterMessage, BasicMessage | CallMessage | { protocol: 'pmmc' }>;

function getBasicFields(message: BasicMessage, terms: ProtocolLabels): readonly MessageField[] {
  const { allDone = -1 } = message;
  const done: readonly MessageField[] = [
    ...fieldIf(message.done >= 0, 'sender’s Done', String(message.done)),
    ...fieldIf(allDone >= 0, 'everybody’s Done', `at least ${allDone}`),
  ];
  switch (message.kind) {
    case 'promise': {
      const { vote } = message;
      const reported = vote
        ? `${formatShortEntry(vote.value)} at ${formatBallot(vote.ballot)}`
        : 'none';
      return [['reported vote', reported], ...done];
    }
    case 'accept':
      return [['value', formatShortEntry(message.value)], ...done];
    case 'decided':
      return [
        ['value', formatShortEntry(message.value)],
        ...getAttemptField(message.attempt ?? 0),
        ...done,
      ];
    case 'reject': {
      const promised = formatBallot(message.promised);
      return [['rejects', message.phase], [`already ${terms.promised}`, promised], ...done];
    }
    default:
      return done;
  }
}

const fieldIf = (holds: boolean, ...fact: MessageField): readonly MessageField[] =>
  holds ? [fact] : [];

function getMultiFields(
  message: MultiMessage,
  { promised, accepted, decided, applied }: ProtocolLabels,
  focus: number,
): readonly MessageField[] {
  switch (message.kind) {
    case 'p1a':
      return getAttemptField(message.attempt);
    case 'p1b':
      return isRejection(message)
        ? [['answer', `no: it ${promised} ${formatBallot(message.promised)}`]]
        : [
            ['answer', `${promised}, for every slot`],
            [
              accepted,
              formatCourseSlotMap(getSlotEntries(message.accepted), focus, formatCourseVote),
            ],
            [
              decided,
              formatCourseSlotMap(getSlotEntries(message.decided), focus, formatCourseValue),
            ],
            ['cleared up to', upTo(message.cleared)],
          ];
    case 'p2a':
      return [
        ['value', formatCourseValue(message.value)],
        [`${decided} up to`, upTo(message.decidedUpTo)],
        ...getAttemptField(message.attempt),
      ];
    case 'p2b':
      return [
        ['answer', message.accepted ? accepted : `no: not ${accepted}`],
        [promised, formatBallot(message.promised)],
      ];
    case 'heartbeat':
      return [
        [`${decided} up to`, upTo(message.decidedUpTo)],
        ['cleared up to', upTo(message.cleared)],
      ];
    case 'heartbeat-reply':
      return [
        [`${applied} up to`, upTo(message.executed)],
        [`was told ${decided}`, upTo(message.decidedUpTo)],
        [promised, formatBallot(message.promised)],
      ];
    case 'pre-vote':
      return [['asks', 'do you hear a leader?']];
    case 'pre-vote-reply':
      return [
        ['answer', message.isLed ? 'it has a leader' : 'it hears none'],
        ['highest ballot seen', formatBallot(message.seen)],
      ];
    case 'decision': {
      const values = message.values.map((value, i) => [message.first + i, value] as const);
      return [[decided, formatCourseSlotMap(values, focus, formatCourseValue)]];
    }
  }
}

const upTo = (slot: number): string => (slot === 0 ? 'nothing' : `slot ${slot}`);

/** Omitted for the first attempt. */
const getAttemptField = (attempt: number): readonly MessageField[] =>
  attempt === 0 ? [] : [['sending', String(attempt + 1)]];

function getCallFields(message: CallMessage): readonly MessageField[] {
  const attempt: MessageField = ['attempt', String(message.attempt + 1)];
  if (message.kind === 'reply') {
    const { clerk, id, result } = message;
    return [
      ['call', `${formatAddress(clerk)}.${id}`],
      ['result', result === null ? '–' : formatShortEntry(result)],
      attempt,
    ];
  }
  const { op, key, value, clerk, id } = message.operation;
  const call =
    op === 'get'
      ? `get(${formatShortEntry(key)})`
      : `${op}(${formatShortEntry(key)}, ${formatShortEntry(value)})`;
  return [['call', `${formatAddress(clerk)}.${id}`], ['asks for', call], attempt];
}

const FATE_LABELS: Readonly<Record<TracedMessage['fate'], string>> = {
  underWay: 'under way',
  received: 'received',
  dropped: 'dropped',
  crashed: 'lost: receiver down',
  lost: 'lost on the way',
  cut: 'lost: link cut',
  deaf: 'lost: receiver deaf',
};

export function describeFate(fate: TracedMessage['fate'] | null, held: boolean): string {
  if (fate === null) return 'not sent yet';
  return fate === 'underWay' && held ? 'held' : FATE_LABELS[fate];
}
