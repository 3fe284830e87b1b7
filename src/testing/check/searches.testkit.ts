import type { ActorSystem, SystemAction } from '../../check/explorer/actorSystem';
import { createActorSpace } from '../../check/explorer/actors/actorSpace';
import type { SearchLimits } from '../../check/explorer/limits';
import { createModelSpace } from '../../check/explorer/modelSpace.testkit';
import type { SearchResult } from '../../check/explorer/result';
import type { RowModel } from '../../check/explorer/rowModel';
import { createSearch, type SearchOptions } from '../../check/explorer/search';
import type { StateSpace } from '../../check/explorer/stateSpace';

type Options = Partial<SearchOptions>;

/** Runs a search to completion, without a clock. */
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

/** The commonly published figures: distinct states, generated states, depth. */
export function getSearchCounts({ states, generated, depth }: Counted): number[] {
  return [states, generated, depth];
}

type Counted = Pick<SearchResult<unknown>, 'states' | 'generated' | 'depth'>;
