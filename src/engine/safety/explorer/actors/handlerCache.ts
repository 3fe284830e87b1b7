import { sum } from 'd3-array';
import type { ActorSystem, NodeMove, NodeReaction, NodeTransition } from '../actorSystem.ts';
import type { Fingerprint } from '../stateSpace.ts';
import { createPairMap } from '../tables/pairMap.ts';
import type { EnvelopeTable } from './envelopeTable.ts';
import type { Fingerprinter } from './fingerprinter.ts';
import { createInterner, type Interner } from './interner.ts';

/**
 * A node's step in interned form: its changes to the encoded state, and the amount to add to that
 * state's fingerprint.
 */
export interface CompiledReaction extends Fingerprint {
  /** The id of this step. Ids start at 0 and are unique across all nodes. */
  readonly id: number;
  readonly place: number;
  readonly after: number;
  /** The ids of the messages that the step sends, in ascending order. */
  readonly sent: Int32Array;
  /** Whether the resulting state exceeds a bound of the model. If so, the step is not taken. */
  readonly isOutOfBounds: boolean;
}

/**
 * Interns node states and caches their handlers: each message or move runs once per node state, and
 * is stored as a {@link CompiledReaction}.
 */
export interface HandlerCache<N, M> {
  /**
   * Returns the interner for the states of the node at this index. Each node has its own set of
   * ids.
   */
  nodesAt(place: number): Interner<N>;
  readonly calls: number;
  readonly bytes: number;
  /**
   * Returns the step that a node state takes on receiving a message, both given by id. Returns null
   * if the node does not react to the message.
   */
  receive(node: number, envelope: number): CompiledReaction | null;
  /** Whether the node ignores the envelope now and in all future states. */
  ignores(node: number, envelope: number): boolean;
  moves(place: number, node: number): readonly CompiledMove[];
  /**
   * Returns the original, uncompiled form of a node's step, which is needed to update the history
   * variables.
   */
  getTransition(reaction: CompiledReaction): NodeTransition<N, M>;
  /**
   * Returns the id of a node's move (a spontaneous step, such as a timeout). `moveOf` converts an
   * id back.
   */
  moveId(place: number, move: NodeMove): number;
  moveOf(id: number): { readonly place: number; readonly move: NodeMove };
}

export interface CompiledMove {
  readonly id: number;
  readonly kind: NodeMove['kind'];
  /**
   * Returns the node's step for this move. The handler runs on the first call, and the result is
   * cached.
   */
  reaction(): CompiledReaction;
}

const NO_REACTION = 0;
const REACTION_BYTES = 150;

export function createHandlerCache<N, M, G>(
  system: ActorSystem<N, M, G>,
  envelopes: EnvelopeTable<M>,
  fingerprinter: Fingerprinter,
): HandlerCache<N, M> {
  const nodes = system.nodes.map((_, place) => createInterner<N>(`node ${place}`, fingerprinter));
  const moveIds = createInterner<{ place: number; move: NodeMove }>('move', fingerprinter);
  const moveLists: CompiledMove[][][] = system.nodes.map(() => []);
  const beyond: boolean[][] = system.nodes.map(() => []);
  /**
   * Maps the ids of a node state and a message to an index into `reactions`, or to {@link
   * NO_REACTION}.
   */
  const received = createPairMap();
  const ignored = createPairMap();
  const reactions: (CompiledReaction | null)[] = [null];
  const transitions: NodeTransition<N, M>[] = [];
  let calls = 0;

  function nodesAt(place: number): Interner<N> {
    return nodes[place] as Interner<N>;
  }

  function isOutOfBounds(place: number, node: number): boolean {
    const known = beyond[place] as boolean[];
    known[node] ??= system.within?.(place, nodesAt(place).value(node)) === false;
    return known[node];
  }

  function compile(
    place: number,
    before: number,
    reaction: NodeReaction<N, M>,
    cause: NodeTransition<N, M>['cause'],
  ): CompiledReaction {
    const its = nodesAt(place);
    const after = its.intern(reaction.node);
    const sent = Int32Array.from(reaction.sent, ({ to, message }) =>
      envelopes.intern(place, to, message),
    ).sort();
    let high = its.high(after) - its.high(before);
    let low = its.low(after) - its.low(before);
    for (const envelope of sent) {
      high += envelopes.high(envelope);
      low += envelopes.low(envelope);
    }
    transitions.push({
      place,
      before: its.value(before),
      after: its.value(after),
      cause,
      sent: reaction.sent,
      extra: reaction.extra,
    });
    return {
      id: transitions.length - 1,
      place,
      after,
      sent,
      high: high | 0,
      low: low | 0,
      isOutOfBounds: isOutOfBounds(place, after),
    };
  }

  function step(node: number, envelope: number): number {
    const { from, to, message } = envelopes.value(envelope);
    calls++;
    const reaction = system.receive(to, nodesAt(to).value(node), from, message);
    if (reaction === null) return NO_REACTION;
    return reactions.push(compile(to, node, reaction, { type: 'deliver', from, to, message })) - 1;
  }

  function lazily(place: number, node: number, move: NodeMove): CompiledMove {
    let reaction: CompiledReaction | null = null;
    return {
      id: moveIds.intern({ place, move }),
      kind: move.kind,
      reaction() {
        if (reaction !== null) return reaction;
        calls++;
        const made = system.move(place, nodesAt(place).value(node), move);
        reaction = compile(place, node, made, { type: 'move', place, move });
        return reaction;
      },
    };
  }

  return {
    nodesAt,
    get calls() {
      return calls;
    },
    get bytes() {
      const ofNodes = sum(nodes, ({ bytes }) => bytes);
      return ofNodes + received.bytes + ignored.bytes + transitions.length * REACTION_BYTES;
    },
    receive(node, envelope) {
      let index = received.get(node, envelope);
      if (index < 0) {
        index = step(node, envelope);
        received.add(node, envelope, index);
      }
      return reactions[index] as CompiledReaction | null;
    },
    ignores(node, envelope) {
      const known = ignored.get(node, envelope);
      if (known >= 0) return known === 1;
      const { from, to, message } = envelopes.value(envelope);
      const isIgnored = system.ignores?.(to, nodesAt(to).value(node), from, message) ?? false;
      ignored.add(node, envelope, isIgnored ? 1 : 0);
      return isIgnored;
    },
    moves(place, node) {
      const known = moveLists[place] as CompiledMove[][];
      known[node] ??= system
        .moves(place, nodesAt(place).value(node))
        .map((move) => lazily(place, node, move));
      return known[node];
    },
    getTransition: (reaction) => transitions[reaction.id] as NodeTransition<N, M>,
    moveId: (place, move) => moveIds.find({ place, move }),
    moveOf: (id) => moveIds.value(id),
  };
}
