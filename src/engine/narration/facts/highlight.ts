import type { Violation } from '#protocols/api/properties/property';
import type { ClusterEvent, ClusterMessage } from '#protocols/api/world';
import { getMessageBallot, getMessageCategory, isRejection } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { isSameBallot } from '#protocols/shared/ballot';
import { decodeOperation, isSameOperation } from '#protocols/shared/kv/index';
import type { Address } from '#simulator/address';
import { createAppendOnlyIndex, getItemsAt } from '../../history/appendOnlyIndex.ts';
import type { RunTrace, TracedMessage } from '../../history/runTrace.ts';
import { getMessageSlot } from '../../snapshot/messageTitles.ts';
import type { SelectionTarget } from '../../snapshot/selectionTarget.ts';
import { getProofMessages } from './proofMessages.ts';

/**
 * Everything that the views highlight when the user selects or hovers over something. `causes` are
 * the messages that a selected message causally depends on.
 */
export interface Highlight {
  readonly messages: ReadonlySet<number>;
  readonly causes: ReadonlySet<number>;
  /** The log cells to highlight, as keys made by {@link getLogCellKey}. */
  readonly cells: ReadonlySet<string>;
  readonly servers: ReadonlySet<Address>;
  readonly instances: ReadonlySet<number>;
}

export const getLogCellKey = (server: Address, seq: number): string => `${server}/${seq}`;

export const NO_HIGHLIGHT: Highlight = {
  messages: new Set(),
  causes: new Set(),
  cells: new Set(),
  servers: new Set(),
  instances: new Set(),
};

/** Returns the event at an index of the run's current branch. */
export type EventLookup = (eventIndex: number) => ClusterEvent | undefined;

/**
 * Returns what the views should highlight for a selected target. For a safety property, this is the
 * proof of its latest violation.
 * @param violations the violations as of the current event
 */
export function getHighlight(
  target: SelectionTarget | null,
  trace: RunTrace,
  eventAt: EventLookup,
  violations: readonly Violation[] = [],
): Highlight {
  switch (target?.kind) {
    case 'message': {
      const message = trace.messages[target.id - 1];
      return message ? messageHighlight(message, trace, eventAt) : NO_HIGHLIGHT;
    }
    case 'server':
      return { ...NO_HIGHLIGHT, servers: new Set([target.server]) };
    case 'cell':
      return cellHighlight(target.server, target.seq, trace);
    case 'instance':
      return { ...NO_HIGHLIGHT, instances: new Set([target.seq]) };
    case 'call':
      return callHighlight(target, trace);
    case 'property': {
      const violation = violations.findLast(({ property }) => property === target.id);
      return violation ? proofHighlight(violation, trace) : NO_HIGHLIGHT;
    }
    case 'event':
      return eventHighlight(target.depth, trace, eventAt);
    default:
      return NO_HIGHLIGHT;
  }
}

function messageHighlight(
  message: TracedMessage,
  trace: RunTrace,
  eventAt: EventLookup,
): Highlight {
  const seq = getMessageSlot(message.message);
  return {
    messages: new Set([message.id]),
    causes: causesOf(message, trace, eventAt),
    cells: new Set(seq === null ? [] : [getLogCellKey(message.to, seq)]),
    servers: new Set([message.from, message.to]),
    instances: new Set(seq === null ? [] : [seq]),
  };
}

const bySlot = createAppendOnlyIndex(({ message }: TracedMessage) => getMessageSlot(message));
/** An index of the promises that cover every slot, by the leader that they are sent to. */
const promisesTo = createAppendOnlyIndex(({ message, to }: TracedMessage) =>
  getMessageCategory(message) === 'promise' && getMessageSlot(message) === null ? to : null,
);

const messagesAbout = ({ messages }: RunTrace, slot: number | null) =>
  slot === null ? [] : getItemsAt(messages, bySlot(messages).get(slot));

/**
 * Returns the highlight for a log cell: the cell itself, and the messages about its slot that were
 * sent to its server.
 */
function cellHighlight(server: Address, seq: number, trace: RunTrace): Highlight {
  const received = messagesAbout(trace, seq).filter(({ to }) => to === server);
  return {
    ...NO_HIGHLIGHT,
    messages: new Set(received.map(({ id }) => id)),
    cells: new Set([getLogCellKey(server, seq)]),
    servers: new Set([server]),
    instances: new Set([seq]),
  };
}

/**
 * Returns the highlight for a client's call: its requests and replies, the slots in which it was
 * proposed, and the log cells of those slots.
 */
function callHighlight(call: { clerk: Address; id: number }, trace: RunTrace): Highlight {
  const own = trace.messages.filter(({ message }) => isOfCall(message, call));
  const seqs = new Set(own.flatMap(({ message }) => getMessageSlot(message) ?? []));
  const servers = new Set(own.flatMap(({ from, to }) => [from, to]));
  const cells = [...seqs].flatMap((seq) =>
    [...servers].map((server) => getLogCellKey(server, seq)),
  );
  return {
    messages: new Set(own.map(({ id }) => id)),
    causes: new Set(),
    cells: new Set(cells),
    servers,
    instances: seqs,
  };
}

/**
 * Returns the highlight for a violation's proof: the nodes that it names, the log cells of those
 * that voted or learned, and the messages involved.
 */
function proofHighlight({ proof, step }: Violation, trace: RunTrace): Highlight {
  const { nodes, position: slot, quorums, deeds } = proof;
  const cells = new Set([
    ...quorums.flatMap(({ acceptors }) => acceptors),
    ...deeds.map(({ node }) => node),
  ]);
  return {
    messages: new Set(getProofMessages(proof, step, trace).map(({ id }) => id)),
    causes: new Set(),
    cells: new Set(slot === null ? [] : [...cells].map((node) => getLogCellKey(node, slot))),
    servers: new Set(nodes),
    instances: new Set(slot === null ? [] : [slot]),
  };
}

function isOfCall(message: ClusterMessage, call: { clerk: Address; id: number }): boolean {
  if (message.kind === 'request') return isSameOperation(message.operation, call);
  if (message.kind === 'reply') return isSameOperation(message, call);
  return 'value' in message && isSameOperation(decodeOperation(message.value), call);
}

function eventHighlight(eventIndex: number, trace: RunTrace, eventAt: EventLookup): Highlight {
  const event = eventAt(eventIndex);
  if (!event) return NO_HIGHLIGHT;
  if ('wire' in event) {
    const message = trace.messages[event.wire - 1];
    return message ? messageHighlight(message, trace, eventAt) : NO_HIGHLIGHT;
  }
  return 'node' in event ? { ...NO_HIGHLIGHT, servers: new Set([event.node]) } : NO_HIGHLIGHT;
}

function causesOf(
  message: TracedMessage,
  trace: RunTrace,
  eventAt: EventLookup,
): ReadonlySet<number> {
  const causes = new Set<number>();
  const open = [message];
  for (let next = open.pop(); next; next = open.pop()) {
    for (const cause of directCauses(next, trace, eventAt)) {
      if (causes.has(cause.id)) continue;
      causes.add(cause.id);
      open.push(cause);
    }
  }
  return causes;
}

function directCauses(
  message: TracedMessage,
  trace: RunTrace,
  eventAt: EventLookup,
): TracedMessage[] {
  const event = eventAt(message.sentEventIndex);
  const trigger = event?.type === 'deliver' ? trace.messages[event.wire - 1] : undefined;
  const quorum = quorumBehind(message, trace);
  return trigger ? [trigger, ...quorum] : quorum;
}

/**
 * Returns the majority of replies that allowed a server to send this message. All of them count as
 * causes of the message, not only the last to arrive.
 */
function quorumBehind(result: TracedMessage, trace: RunTrace): TracedMessage[] {
  const kind = describeMessage(result.message).quorumReplyKind;
  if (!kind) return [];
  const candidates = [
    ...getItemsAt(trace.messages, promisesTo(trace.messages).get(result.from)),
    ...messagesAbout(trace, getMessageSlot(result.message)),
  ];
  return candidates.filter((candidate) => isVoteFor(candidate, kind, result));
}

function isVoteFor(candidate: TracedMessage, kind: string, result: TracedMessage): boolean {
  const [vote, outcome] = [candidate.message, result.message];
  if (vote.kind !== kind || isRejection(vote)) return false;
  return (
    candidate.to === result.from &&
    isSameBallot(getMessageBallot(vote), getMessageBallot(outcome)) &&
    candidate.fate === 'received' &&
    candidate.endEventIndex !== null &&
    candidate.endEventIndex <= result.sentEventIndex
  );
}
