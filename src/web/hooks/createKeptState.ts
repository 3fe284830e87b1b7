import type { StoreApi } from 'zustand';
import { createStore, useStore } from 'zustand';

/**
 * Creates a hook for state that belongs to an object, such as a run, rather than to a component.
 * It survives when a panel is enlarged or moved.
 */
export function createKeptState<State extends object>(
  initial: State,
): (owner: object) => readonly [State, StoreApi<State>['setState']] {
  const stores = new WeakMap<object, StoreApi<State>>();
  // biome-ignore lint/correctness/noComponentHookFactories: Modules create their hook once, never during a render.
  return function useKeptState(owner) {
    const store = stores.get(owner) ?? createStore(() => initial);
    stores.set(owner, store);
    return [useStore(store), store.setState];
  };
}
