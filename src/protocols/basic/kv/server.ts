import type { Json } from '#lib/json';
import type { Actor, ActorStep, Effect } from '#simulator/actor';
import type { KvMessage } from '../../shared/kv/messages.ts';
import type { BasicCall, BasicMessage, Peer } from '../index.ts';
import { pollStatus } from './pollStatus.ts';
import { createReplicaRole, type ReplicaRole, type ReplicaState } from './replica.ts';
import { createReplicaContext, POLL_TIMER } from './replicaActions.ts';
import type { ReplicaEvent, ReplicaRoleMessage, ReplicaRules } from './replicaRules.ts';

/**
 * A Paxos peer together with a key/value replica. The replica uses the peer only through its public
 * calls.
 */
export interface BasicKvServer extends Peer {
  readonly replica: ReplicaState;
}

/**
 * How many retry timeouts a replica waits for an undecided instance before it proposes a no-op
 * there.
 */
const PATIENCE_IN_RETRIES = 20;

type Effects = Effect<BasicMessage | KvMessage>[];

interface DurableServer {
  readonly peer: Json;
  readonly replica: ReplicaState;
}

interface ServerParts {
  readonly library: Actor<Peer, BasicMessage, BasicCall>;
  readonly replica: ReplicaRole;
  readonly rules: ReplicaRules;
}

/** The lab's kvpaxos server. Replicas communicate only through the log. */
export function createKvServerWithRules(
  library: Actor<Peer, BasicMessage, BasicCall>,
  rules: ReplicaRules,
): Actor<BasicKvServer, BasicMessage | KvMessage, BasicCall> {
  const parts: ServerParts = { library, replica: createReplicaRole(rules), rules };
  return {
    start(self, durable) {
      const saved = durable as unknown as DurableServer | undefined;
      const peer = library.start(self, saved?.peer).state;
      const fresh = parts.replica.initial(
        createReplicaContext(self.timers.patience ?? PATIENCE_IN_RETRIES * peer.retryMs),
      );
      return wakeReplica(parts, { ...peer, replica: saved?.replica ?? fresh }, [], null);
    },

    receive(state, from, message) {
      if (message.kind === 'request') {
        const { operation, attempt } = message;
        const taken = rules.getTakenInstances(state);
        return runReplica(parts, state, { type: 'REQUEST', operation, attempt, ...taken }, []);
      }
      // Replies are only sent to clerks.
      if (message.kind === 'reply') return { state, effects: [] };
      return afterPeerStep(parts, state, library.receive(state, from, message));
    },

    timeout(state, name) {
      if (name !== POLL_TIMER) return afterPeerStep(parts, state, library.timeout(state, name));
      return runReplica(
        parts,
        state,
        { type: 'POLL', ...pollStatus(rules, state, state.replica.context.applied) },
        [],
      );
    },

    call: (state, request) => afterPeerStep(parts, state, library.call(state, request)),

    // Pending requests are lost in a crash; their clerks retry.
    durable(state) {
      const { value, context } = state.replica;
      const replica: ReplicaState = {
        value: 'resting',
        context: { ...context, pending: [], filling: [], waitedMs: 0 },
      };
      const saved: DurableServer = {
        peer: library.durable(state),
        replica: value === 'resting' ? state.replica : replica,
      };
      return saved as unknown as Json;
    },
  };
}

/**
 * Completes a step of the Paxos peer by waking the replica if necessary. The peer's new state still
 * includes the replica, because the peer preserves fields that it does not know.
 */
function afterPeerStep(
  parts: ServerParts,
  before: BasicKvServer,
  step: ActorStep<Peer, BasicMessage>,
): ActorStep<BasicKvServer, BasicMessage | KvMessage> {
  return wakeReplica(parts, step.state as BasicKvServer, [...step.effects], before);
}

/**
 * Makes an idle replica start polling if its peer has heard of an instance that is not applied yet.
 */
function wakeReplica(
  parts: ServerParts,
  state: BasicKvServer,
  effects: Effects,
  before: BasicKvServer | null,
): ActorStep<BasicKvServer, BasicMessage | KvMessage> {
  const { value, context } = state.replica;
  const max =
    value === 'resting' ? parts.rules.findNewInstance(state, before, context.applied) : null;
  if (max === null) return { state, effects };
  return runReplica(parts, state, { type: 'HEARD', max }, effects);
}

function runReplica(
  parts: ServerParts,
  state: BasicKvServer,
  event: ReplicaEvent,
  effects: Effects,
): ActorStep<BasicKvServer, BasicMessage | KvMessage> {
  const step = parts.replica.step(state.replica, event);
  let next: BasicKvServer = { ...state, replica: step.state };
  for (const effect of step.effects) next = routeEffect(parts, next, effect, effects);
  return { state: next, effects };
}

/**
 * Carries out one effect of the replica. Calls to the local peer are function calls, and replies to
 * clerks become network messages.
 */
function routeEffect(
  { library }: ServerParts,
  state: BasicKvServer,
  effect: Effect<ReplicaRoleMessage>,
  effects: Effects,
): BasicKvServer {
  if (effect.type !== 'send') {
    effects.push(effect);
    return state;
  }
  const roleMessage = effect.message;
  if (roleMessage.kind === 'reply') {
    effects.push({ type: 'send', to: roleMessage.clerk, message: roleMessage });
    return state;
  }
  const { kind: type, ...argument } = roleMessage;
  const called = library.call(state, { type, ...argument } as BasicCall);
  effects.push(...called.effects);
  return called.state as BasicKvServer;
}
