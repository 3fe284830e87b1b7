import type { VocabularyName } from '#protocols/shared/vocabulary';
import {
  createEventSearcher,
  NO_MATCHES,
  parseEventQuery,
  type SearchableBranch,
} from '../../state/eventSearch';
import type { EventSearchState } from '../../state/state';
import { startTimeBudget } from './chunkedWork';
import type { FrameScheduler } from './clock';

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
  /** The vocabulary in which descriptions are matched. */
  vocabulary(): VocabularyName;
  onChange(change: Partial<EventSearchState>): void;
}

/** Searches the branch one chunk per frame, and continues as it grows. */
export function createEventSearchController({
  frames,
  branch,
  vocabulary,
  onChange,
}: EventSearchOptions) {
  let searcher: ReturnType<typeof createEventSearcher> | null = null;
  let waiting = false;

  function ask(text: string): void {
    const { query, problem } = parseEventQuery(text);
    searcher = query && createEventSearcher(query, vocabulary());
    onChange({ text, problem, matches: query && NO_MATCHES, complete: true });
    goOn();
  }

  /** Call after the branch has grown or changed. */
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

  return { ask, goOn };
}
