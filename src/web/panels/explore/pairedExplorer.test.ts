import { expect, test, vi } from 'vitest';
import type { ExploreRequest, Explorer, SearchResult } from '#engine/scenario/explore/types';
import { createPairedExplorer } from './pairedExplorer';

const COUNTS = { states: 7, transitions: 9, depth: 2, seconds: 1, bytes: 1, collision: 0 };
const BOUNDED: SearchResult = { ...COUNTS, phase: 'breadth', verdict: 'bounded' };
const WALKED: SearchResult = {
  ...COUNTS,
  states: 0,
  phase: 'walks',
  verdict: 'violation',
  run: [],
};

function fake() {
  const explore = vi.fn<Explorer['explore']>();
  return { explore, stop: vi.fn(), tell: () => explore.mock.lastCall?.[1] };
}

function begun(shortest = true) {
  const [searcher, walker] = [fake(), fake()];
  const listener = { progress: vi.fn(), found: vi.fn(), failed: vi.fn() };
  createPairedExplorer(searcher, walker).explore(
    { shortest, bounds: {} } as ExploreRequest,
    listener,
  );
  expect(walker.explore, 'a short search needs no second worker').not.toHaveBeenCalled();
  searcher.tell()?.progress(BOUNDED);
  walker.stop.mockClear();
  return { searcher, walker, listener };
}

test('the walker’s run is reported with the counts of a search that ended early', () => {
  const { searcher, walker, listener } = begun();
  walker.tell()?.found(WALKED);
  searcher.tell()?.progress(BOUNDED);
  expect(searcher.stop).not.toHaveBeenCalled();
  expect(walker.explore).toHaveBeenCalledOnce();
  searcher.tell()?.found(BOUNDED);
  expect(listener.found).toHaveBeenCalledExactlyOnceWith({ ...WALKED, states: 7 });
});

test('the shortest run takes precedence over the walker’s', () => {
  const { searcher, walker, listener } = begun();
  const shortest: SearchResult = { ...BOUNDED, verdict: 'violation', run: [] };
  walker.tell()?.found(WALKED);
  searcher.tell()?.found(shortest);
  expect(listener.found).toHaveBeenCalledExactlyOnceWith(shortest);
});

test('if any run will do, the walker’s ends the search', () => {
  const { searcher, walker } = begun(false);
  walker.tell()?.found(WALKED);
  searcher.tell()?.progress(BOUNDED);
  expect(searcher.stop).toHaveBeenCalled();
});

test('a walker that fails changes nothing, and none outlasts the search', () => {
  const { searcher, walker, listener } = begun();
  walker.tell()?.failed('gone');
  searcher.tell()?.found(BOUNDED);
  expect(listener.failed).not.toHaveBeenCalled();
  expect(listener.found).toHaveBeenCalledExactlyOnceWith(BOUNDED);
  expect(walker.stop).toHaveBeenCalled();
});
