import type { TracedMessage } from '../../session/selectors/runTrace';
import type { MessageFlight } from './arrowGeometry';

/** A prepare from S1 to S3, sent at 100 ms and due at 200 ms. */
export function createTracedMessage(change: Partial<TracedMessage> = {}): TracedMessage {
  return {
    id: 1,
    from: 1,
    to: 3,
    message: { kind: 'prepare', ballot: { round: 1, server: 1 }, seq: 0, done: -1 },
    sentAt: 100_000,
    dueAt: 200_000,
    sentEventIndex: 1,
    fate: 'underWay',
    endedAt: null,
    endEventIndex: null,
    ...change,
  };
}

export function createMessageFlight(change: Partial<MessageFlight> = {}): MessageFlight {
  return {
    message: createTracedMessage(),
    fate: 'underWay',
    endedAt: null,
    arrivesAt: 200_000,
    heldAt: null,
    ...change,
  };
}

/** A heartbeat from S1. */
export const heartbeatMessage: TracedMessage['message'] = {
  kind: 'heartbeat',
  ballot: { round: 1, server: 1 },
  decidedUpTo: 3,
  cleared: 2,
  beat: 7,
};
