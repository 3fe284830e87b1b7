import type { ActorSystem } from '../actorSystem.ts';
import { createPairMap } from '../tables/pairMap.ts';
import type { Fingerprinter } from './fingerprinter.ts';
import type { CompiledReaction, HandlerCache } from './handlerCache.ts';
import { createInterner, type Interner } from './interner.ts';

/**
 * Interns ghost states (history variables), and caches the ghost state that results from each pair
 * of a ghost state and a node's step.
 */
export interface GhostTable<G> {
  readonly all: Interner<G>;
  readonly bytes: number;
  /**
   * Applies a node's step to the history variables with the id `ghost`. Returns a result id to pass
   * to {@link after} and {@link broken}.
   */
  watch(ghost: number, reaction: CompiledReaction): number;
  /** Given a result id from `watch`, returns the id of the history variables after the step. */
  after(watched: number): number;
  /**
   * Given a result id from `watch`, returns the id of the property that the step violates (see
   * {@link property}), or 0 if there is none.
   */
  broken(watched: number): number;
  property(id: number): string;
}

export function createGhostTable<N, M, G>(
  system: ActorSystem<N, M, G>,
  handlers: HandlerCache<N, M>,
  fingerprinter: Fingerprinter,
): GhostTable<G> {
  const all = createInterner<G>('ghost', fingerprinter);
  const watched = createPairMap();
  const properties: (string | null)[] = [null];
  const afters: number[] = [];
  const brokens: number[] = [];

  function propertyId(name: string | null): number {
    const id = properties.indexOf(name);
    return id >= 0 ? id : properties.push(name) - 1;
  }

  function compute(ghost: number, reaction: CompiledReaction): number {
    const result = system.watch?.(all.value(ghost), handlers.getTransition(reaction));
    afters.push(result === undefined ? ghost : all.intern(result.ghost));
    return brokens.push(propertyId(result?.broken ?? null)) - 1;
  }

  return {
    all,
    get bytes() {
      return all.bytes + watched.bytes + 16 * afters.length;
    },
    watch(ghost, reaction) {
      const seen = watched.get(ghost, reaction.id);
      if (seen >= 0) return seen;
      const id = compute(ghost, reaction);
      watched.add(ghost, reaction.id, id);
      return id;
    },
    after: (id) => afters[id] as number,
    broken: (id) => brokens[id] as number,
    property: (id) => properties[id] as string,
  };
}
