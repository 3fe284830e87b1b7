import type {
  ExploreRequest,
  Explorer,
  SearchListener,
  SearchProgress,
  SearchResult,
} from '#engine/scenario/explore/types';

/** Creates a fake model checker whose progress and results the test controls. */
export function createFakeExplorer() {
  const asked: { request: ExploreRequest; listener: SearchListener }[] = [];
  let stops = 0;
  const latest = () => {
    const last = asked[asked.length - 1];
    if (!last) throw new Error('nothing was asked');
    return last;
  };
  const explorer: Explorer = {
    explore: (request, listener) => void asked.push({ request, listener }),
    stop: () => void stops++,
  };
  return { explorer, asked, latest, stops: () => stops };
}

export function createSearchProgress(known: Partial<SearchProgress> = {}): SearchProgress {
  return {
    phase: 'breadth',
    states: 12_345,
    transitions: 45_678,
    depth: 9,
    seconds: 1.5,
    ...known,
  };
}

export function createSearchResult(known: Partial<SearchResult>): SearchResult {
  return {
    ...createSearchProgress(),
    verdict: 'exhausted',
    ...known,
  };
}
