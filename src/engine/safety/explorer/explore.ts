import type { ActorSystem, SystemAction, SystemState } from './actorSystem.ts';
import { createActorSpace } from './actors/actorSpace.ts';
import { getReadingOrder, getStepCauses } from './causality.ts';
import { replayLeniently, replayPath } from './replay.ts';
import type { SearchResult } from './result.ts';
import { createSearch, type Search, type SearchOptions } from './search.ts';
import { createStateRow, type StateSpace } from './stateSpace.ts';

export interface ActorSystemSearch<N, M, G> extends Search<SystemAction<M>> {
  /**
   * Returns the state in which a path ends, for comparison with a run of the simulator. The state
   * excludes messages that can no longer have an effect. Returns null if the path is not possible.
   */
  getFinalState(path: readonly SystemAction<M>[]): SystemState<N, M, G> | null;
}

/** Searches an actor system, then shrinks the path found and reorders it for readability. */
export function createActorSystemSearch<N, M, G>(
  system: ActorSystem<N, M, G>,
  options: SearchOptions,
): ActorSystemSearch<N, M, G> {
  const space = createActorSpace(system, options.limits);
  const search = createSearch(space, options);
  return {
    run: search.run,
    stop: search.stop,
    get progress() {
      return search.progress;
    },
    get result() {
      return reorderForReading(system, space, search.result);
    },
    getFinalState(path) {
      const row = createStateRow();
      return replayPath(space, path, row) ? space.world(row) : null;
    },
  };
}

/**
 * Reorders the path in a search result so that causally related steps are adjacent, which is easier
 * to read. It keeps the original order if the reordered path gives a different result, which can
 * happen when a property spans several nodes.
 */
function reorderForReading<N, M, G>(
  system: ActorSystem<N, M, G>,
  space: StateSpace<SystemAction<M>>,
  result: SearchResult<SystemAction<M>>,
): SearchResult<SystemAction<M>> {
  const { path, property } = result;
  if (path === null) return result;
  const reordered = getReadingOrder(getStepCauses(system, path)).map(
    (step) => path[step] as SystemAction<M>,
  );
  const codes = reordered.map((action) => space.code(action));
  const done = replayLeniently(space, { root: 0, codes }, property);
  return done?.length === path.length ? { ...result, path: reordered } : result;
}
