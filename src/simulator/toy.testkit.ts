import { type Actor, type ActorConfig, createExplanation, type Effect } from './actor.ts';
import type { Address } from './address.ts';
import type { SimEvent } from './events.ts';
import { createKernel, type Kernel, type WorldConfig } from './kernel.ts';
import type { MessageTraits } from './network.ts';
import type { World } from './world.ts';

/**
 * The state of a node in a toy protocol for testing the simulator. Nodes gossip a counter, the
 * highest count wins, and receivers acknowledge it.
 */
export interface ToyState {
  readonly self: Address;
  readonly others: readonly Address[];
  readonly count: number;
  /** A log of the timers that have fired and the acks that have arrived at this node, in order. */
  readonly heard: readonly string[];
}

export type ToyMessage = { readonly kind: 'gossip' | 'ack'; readonly count: number };

export type ToyRequest =
  | { readonly type: 'add'; readonly n: number }
  | { readonly type: 'arm'; readonly name: string; readonly after: readonly [number, number] }
  | { readonly type: 'disarm'; readonly name: string };

export type ToyWorld = World<ToyState, ToyMessage>;
export type ToyEvent = SimEvent<ToyRequest>;

const gossip = ({ others, count }: ToyState): Effect<ToyMessage>[] =>
  others.map((to) => ({ type: 'send', to, message: { kind: 'gossip', count } }));

export const toyActor: Actor<ToyState, ToyMessage, ToyRequest> = {
  start({ address, servers }: ActorConfig, durable) {
    const others = servers.filter((server) => server !== address);
    const count = typeof durable === 'number' ? durable : 0;
    return { state: { self: address, others, count, heard: [] }, effects: [] };
  },
  receive(state, from, { kind, count }) {
    if (kind === 'ack') {
      return { state: { ...state, heard: [...state.heard, `ack of S${from}`] }, effects: [] };
    }
    if (count <= state.count)
      return { state, effects: [createExplanation('toy.old', { from, count })] };
    const ack: Effect<ToyMessage> = { type: 'send', to: from, message: { kind: 'ack', count } };
    return {
      state: { ...state, count },
      effects: [createExplanation('toy.adopt', { from, count }), ack],
    };
  },
  timeout(state, name) {
    return { state: { ...state, heard: [...state.heard, name] }, effects: gossip(state) };
  },
  call(state, request) {
    switch (request.type) {
      case 'add': {
        const next = { ...state, count: state.count + request.n };
        return { state: next, effects: gossip(next) };
      }
      case 'arm':
        return { state, effects: [{ ...request, type: 'setTimer' }] };
      case 'disarm':
        return { state, effects: [{ type: 'cancelTimer', name: request.name }] };
    }
  },
  durable: ({ count }) => count,
};

const post: MessageTraits<ToyMessage> = {
  identityOf: ({ kind, count }) => 2 * count + (kind === 'ack' ? 1 : 0),
  isReply: ({ kind }) => kind === 'ack',
};

export const toyKernel: Kernel<ToyState, ToyMessage, ToyRequest> = createKernel(toyActor, post);

/**
 * A simulator for the toy protocol in which enabling any bug makes the nodes ignore calls, so that
 * they do not gossip their count.
 */
export const buggyToyKernel: Kernel<ToyState, ToyMessage, ToyRequest> = createKernel(
  toyActor,
  post,
  undefined,
  () => ({ server: { ...toyActor, call: (state) => ({ state, effects: [] }) } }),
);

export const RELIABLE_NETWORK = { delay: [5, 15], loss: 0, replyLoss: 0, duplicate: 0 } as const;

export function createToyWorld(more: Partial<WorldConfig> = {}): ToyWorld {
  return toyKernel.initial({
    servers: 3,
    seed: 1,
    delivery: 'auto',
    storage: 'durable',
    weather: RELIABLE_NETWORK,
    timerMs: {},
    ...more,
  });
}

/** A simulator event without its `at` time. */
export type ToyAction = ToyEvent extends infer E
  ? E extends ToyEvent
    ? Omit<E, 'at'>
    : never
  : never;

/** Applies the actions in order, all at the current time. */
export function applyActions(world: ToyWorld, ...actions: readonly ToyAction[]): ToyWorld {
  return actions.reduce(
    (w, action) => toyKernel.step(w, { ...action, at: w.now } as ToyEvent).world,
    world,
  );
}

/**
 * Runs the simulation until nothing more is scheduled, and returns each event with the world after
 * it.
 */
export function playUntilIdle(
  world: ToyWorld,
  max = 10_000,
): { event: ToyEvent; world: ToyWorld }[] {
  const steps: { event: ToyEvent; world: ToyWorld }[] = [];
  let present = world;
  for (let event = toyKernel.next(present); event; event = toyKernel.next(present)) {
    if (steps.length === max) throw new Error('this world never gets quiet');
    present = toyKernel.step(present, event).world;
    steps.push({ event, world: present });
  }
  return steps;
}

export function getIdleWorld(world: ToyWorld): ToyWorld {
  return playUntilIdle(world).at(-1)?.world ?? world;
}

export const addAction = (node: Address, n = 1): ToyAction => ({
  type: 'call',
  node,
  request: { type: 'add', n },
});

export const setTimerAction = (
  node: Address,
  name: string,
  after: readonly [number, number] = [10, 20],
): ToyAction => ({ type: 'call', node, request: { type: 'arm', name, after } });

export const cancelTimerAction = (node: Address, name: string): ToyAction => ({
  type: 'call',
  node,
  request: { type: 'disarm', name },
});

export const getCounts = (world: ToyWorld) => world.nodes.map(({ state }) => state?.count ?? null);
export const getHeardAt = (world: ToyWorld, node: Address) =>
  world.nodes[node - 1]?.state?.heard ?? [];
