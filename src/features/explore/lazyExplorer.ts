import type { Explorer } from '../../scenario/explore/types';

/** Loads the explorer on the first search. Calls are forwarded in order. */
export function createLazyExplorer(load: () => Promise<Explorer>): Explorer {
  let loading: Promise<Explorer> | null = null;
  return {
    explore(request, listener) {
      loading ??= load();
      loading.then(
        (explorer) => explorer.explore(request, listener),
        (error: Error) => {
          loading = null;
          listener.failed(`The search could not begin: ${error.message}`);
        },
      );
    },
    stop: () =>
      void loading?.then(
        (explorer) => explorer.stop(),
        () => {},
      ),
  };
}
