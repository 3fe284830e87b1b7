import { bisectRight } from 'd3-array';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { EventMatches, EventSearch, SearchableBranch } from '../../state/eventSearch.ts';
import type { EventSearchState } from '../../state/state.ts';
import { startTimeBudget } from './chunkedWork.ts';
import type { FrameScheduler } from './clock.ts';

export const EMPTY_EVENT_SEARCH: EventSearchState = {
  text: '',
  problem: null,
  matches: null,
  complete: true,
  showOnlyMatches: false,
};

const EVENTS_PER_TIME_CHECK = 50;

interface EventSearchOptions {
  readonly frames: FrameScheduler;
  branch(): SearchableBranch;
  /**
   * Returns the vocabulary (the papers' terms or those of DSLabs) in which event descriptions are
   * matched against the query.
   */
  vocabulary(): VocabularyName;
  onChange(change: Partial<EventSearchState>): void;
}

/**
 * Creates the controller for searching a branch's events. It searches one chunk per frame, and
 * continues as the branch grows.
 */
export function createEventSearchController({
  frames,
  branch,
  vocabulary,
  onChange,
}: EventSearchOptions) {
  let latest: EventSearch | null = null;
  let searcher: ReturnType<EventSearch['start']> = null;
  let waiting = false;

  function ask(search: EventSearch): void {
    const { text, problem } = search;
    latest = search;
    searcher = search.start(vocabulary());
    onChange({ text, problem, matches: searcher?.matches() ?? null, complete: true });
    goOn();
  }

  /** Continues the current search. Call it after the branch has grown or changed. */
  function goOn(): void {
    if (!searcher || waiting) return;
    const hasTime = startTimeBudget(frames);
    let complete: boolean;
    do complete = searcher.goOn(branch(), EVENTS_PER_TIME_CHECK);
    while (!complete && hasTime());
    onChange({ matches: searcher.matches(), complete });
    if (complete) return;
    waiting = true;
    frames.request(() => {
      waiting = false;
      goOn();
    });
  }

  return { ask, askAgain: () => latest && ask(latest), goOn };
}

/** The nearest match before or after the cursor. */
export function findAdjacentMatch(
  { eventIndexes }: EventMatches,
  eventIndex: number,
  direction: 'next' | 'previous',
): number | undefined {
  const upTo = bisectRight(eventIndexes, eventIndex);
  if (direction === 'next') return eventIndexes[upTo];
  return eventIndexes[upTo - (eventIndexes[upTo - 1] === eventIndex ? 2 : 1)];
}
