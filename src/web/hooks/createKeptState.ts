import type { StoreApi } from 'zustand';
import { createStore, useStore } from 'zustand';

interface KeptState<State> {
  (owner: object): readonly [State, StoreApi<State>['setState']];
  /** Returns the store that belongs to `owner`, for use outside React. */
  getStore(owner: object): StoreApi<State>;
}

/**
 * Creates a hook for state that belongs to an object, such as a run, rather than to a component.
 * The state survives remounting, as when a panel is maximized or moved.
 */
export function createKeptState<State extends object>(initial: State): KeptState<State> {
  const stores = new WeakMap<object, StoreApi<State>>();
  function getStore(owner: object): StoreApi<State> {
    const store = stores.get(owner) ?? createStore(() => initial);
    stores.set(owner, store);
    return store;
  }
  // biome-ignore lint/correctness/noComponentHookFactories: Modules create their hook once, never during a render.
  function useKeptState(owner: object): ReturnType<KeptState<State>> {
    const store = getStore(owner);
    return [useStore(store), store.setState];
  }
  return Object.assign(useKeptState, { getStore });
}
