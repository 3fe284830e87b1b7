import { getAt } from '#lib/intMap';
import type { Json } from '#lib/json';
import type { Actor, ActorStep, Effect } from '#simulator/actor';
import type { KvMessage, KvRequestMessage } from '../../shared/kv/messages.ts';
import { sendReply } from '../../shared/kv/messages.ts';
import { decodeOperation, encodeOperation } from '../../shared/kv/operation.ts';
import { explainRule as explainKv } from '../../shared/kv/ruleFacts.ts';
import {
  applyOperation,
  EMPTY_KV_STATE,
  findAnsweringSession,
  type KvState,
  lookUpKey,
} from '../../shared/kv/store.ts';
import type { Value } from '../../shared/value.ts';
import {
  mayReadLocally,
  type PmmcActor,
  type PmmcCall,
  type PmmcMessage,
  type PmmcServer,
  servesClients,
} from '../index.ts';
import { explainRule } from '../ruleFacts.ts';

export interface PmmcKvState extends KvState {
  /** The last slot performed; 0 for none. */
  readonly applied: number;
}

export interface PmmcKvServer extends PmmcServer {
  readonly service: PmmcKvState;
}

type Effects = Effect<PmmcMessage | KvMessage>[];

interface DurableServer {
  readonly protocol: 'pmmc';
  readonly peer: Json;
  readonly service: PmmcKvState;
}

export type PmmcKvActor = Actor<PmmcKvServer, PmmcMessage | KvMessage, PmmcCall>;

/**
 * Adds the key/value service to a PMMC server. A clerk sends to all replicas, each replies after
 * performing the command, and the clerk uses the first reply.
 */
export function createPmmcKvServer(paxos: PmmcActor): PmmcKvActor {
  /** Performs the slots that became ready in this step. */
  function afterPaxosStep(
    before: PmmcKvState,
    { state, effects }: ActorStep<PmmcServer, PmmcMessage>,
  ): ActorStep<PmmcKvServer, PmmcMessage | KvMessage> {
    const all: Effects = [...effects];
    let service = before;
    const { slotOut = 1, decisions = null } = state.replica?.context ?? {};
    for (let slot = service.applied + 1; decisions && slot < slotOut; slot++)
      service = perform(service, slot, getAt(decisions, slot) as Value, servesClients(state), all);
    return { state: { ...state, service }, effects: all };
  }

  function request(state: PmmcKvServer, { operation, attempt }: KvRequestMessage) {
    const value = encodeOperation(operation);
    if (!servesClients(state))
      return { state, effects: [explainRule('replica.leaveRequest', { operation: value })] };
    const session = findAnsweringSession(state.service, operation);
    if (!session && operation.op === 'get' && mayReadLocally(state)) {
      const result = lookUpKey(state.service.database, operation.key);
      const explanation = explainRule('replica.readLocally', { operation: value, result });
      return { state, effects: [explanation, sendReply(operation, result, attempt)] };
    }
    if (!session)
      return afterPaxosStep(state.service, paxos.call(state, { type: 'propose', value }));
    const isLatest = session.id === operation.id;
    const explanation = explainKv('service.duplicate', { operation: value, isLatest });
    const again = isLatest ? [sendReply(operation, session.result, attempt)] : [];
    return { state, effects: [explanation, ...again] };
  }

  return {
    start(self, durable) {
      const saved = durable as unknown as DurableServer | undefined;
      const fresh = { ...EMPTY_KV_STATE, applied: 0 };
      return afterPaxosStep(saved?.service ?? fresh, paxos.start(self, saved?.peer));
    },
    receive(state, from, message) {
      if (message.kind === 'request') return request(state, message);
      // Replies are only sent to clerks.
      if (message.kind === 'reply') return { state, effects: [] };
      return afterPaxosStep(state.service, paxos.receive(state, from, message));
    },
    timeout: (state, name) => afterPaxosStep(state.service, paxos.timeout(state, name)),
    call: (state, call) => afterPaxosStep(state.service, paxos.call(state, call)),
    durable(state) {
      const saved: DurableServer = {
        protocol: 'pmmc',
        peer: paxos.durable(state),
        service: state.service,
      };
      return saved as unknown as Json;
    },
  };
}

/**
 * Applies one decided command to the key/value store, at most once. A repeated command is skipped
 * without a reply.
 */
function perform(
  service: PmmcKvState,
  slot: number,
  value: Value,
  shouldReply: boolean,
  effects: Effects,
): PmmcKvState {
  const operation = decodeOperation(value);
  const repeated = operation !== null && findAnsweringSession(service, operation) !== null;
  const rule = repeated ? 'service.skipRepeated' : 'service.apply';
  effects.push(explainKv(rule, { slot, operation: value }));
  if (!operation || repeated) return { ...service, applied: slot };
  const next = applyOperation(service, operation, 'value');
  if (shouldReply)
    effects.push(sendReply(operation, findAnsweringSession(next, operation)?.result ?? null, 0));
  return { ...next, applied: slot };
}
