import type { ActorSystem, SystemAction } from '#engine/safety/explorer/actorSystem';
import { createActorSpace } from '#engine/safety/explorer/actors/actorSpace';
import type { SearchLimits } from '#engine/safety/explorer/limits';
import { createModelSpace } from '#engine/safety/explorer/modelSpace.testkit';
import type { SearchResult } from '#engine/safety/explorer/result';
import type { RowModel } from '#engine/safety/explorer/rowModel';
import { createSearch, type SearchOptions } from '#engine/safety/explorer/search';
import type { StateSpace } from '#engine/safety/explorer/stateSpace';

type Options = Partial<SearchOptions>;

/** Runs a model checker search to completion. Its clock is frozen, so no time limit applies. */
export function runSearch<A>(space: StateSpace<A>, options: Options = {}): SearchResult<A> {
  const search = createSearch(space, { now: () => 0, ...options });
  search.run({});
  return search.result;
}

export function runSystemSearch<N, M, G>(
  system: ActorSystem<N, M, G>,
  options: Options = {},
  limits: SearchLimits = options.limits ?? {},
): SearchResult<SystemAction<M>> {
  return runSearch(createActorSpace(system, limits), { ...options, limits });
}

export function runModelSearch(model: RowModel, options: Options = {}): SearchResult<number> {
  return runSearch(createModelSpace(model), options);
}

/**
 * Returns the three figures that model checkers usually publish for a search: distinct states,
 * generated states and depth.
 */
export function getSearchCounts({ states, generated, depth }: Counted): number[] {
  return [states, generated, depth];
}

type Counted = Pick<SearchResult<unknown>, 'states' | 'generated' | 'depth'>;
