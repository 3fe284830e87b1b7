import type { ActorSystem } from '../actorSystem.ts';
import type { SearchLimits } from '../limits.ts';
import type { ModelBound } from '../stateSpace.ts';
import { type BudgetCounters, createBudgetCounters } from './budgets.ts';
import { createEnvelopeTable, type EnvelopeTable } from './envelopeTable.ts';
import { createFingerprinter } from './fingerprinter.ts';
import { createGhostTable, type GhostTable } from './ghostTable.ts';
import { createHandlerCache, type HandlerCache } from './handlerCache.ts';
import type { Interner } from './interner.ts';

/**
 * The interning tables of an actor system, and the layout of a row (a state encoded as integers). A
 * row holds one id for each node, the id of the history variables, the counters of limited steps,
 * and then the ids of the messages in flight in ascending order.
 */
export interface ActorTables<N, M, G> {
  readonly nodeCount: number;
  readonly ghostAt: number;
  readonly countsAt: number;
  readonly envelopesAt: number;
  /** The interned states of each node, by node index. */
  readonly nodes: readonly Interner<N>[];
  readonly ghosts: GhostTable<G>;
  readonly budgets: BudgetCounters;
  readonly wires: EnvelopeTable<M>;
  readonly handlers: HandlerCache<N, M>;
  /**
   * The bounds of the model, such as the maximum number of crashes, that have kept the search from
   * taking some step so far.
   */
  readonly cuts: Set<ModelBound>;
  /** Whether messages that can never again affect their receiver are removed from states. */
  readonly removesIgnored: boolean;
  readonly bytes: number;
}

export function createActorTables<N, M, G>(
  system: ActorSystem<N, M, G>,
  limits: SearchLimits,
): ActorTables<N, M, G> {
  const places = system.nodes.length;
  const budgets = createBudgetCounters(limits);
  const fingerprinter = createFingerprinter();
  const envelopes = createEnvelopeTable<M>(places, fingerprinter);
  const handlers = createHandlerCache(system, envelopes, fingerprinter);
  const ghosts = createGhostTable(system, handlers, fingerprinter);
  return {
    nodeCount: places,
    ghostAt: places,
    countsAt: places + 1,
    envelopesAt: places + 1 + budgets.slots,
    nodes: system.nodes.map((_, place) => handlers.nodesAt(place)),
    ghosts,
    budgets,
    wires: envelopes,
    handlers,
    cuts: new Set(),
    removesIgnored: system.ignores !== undefined,
    get bytes() {
      return fingerprinter.bytes + envelopes.bytes + handlers.bytes + ghosts.bytes;
    },
  };
}
