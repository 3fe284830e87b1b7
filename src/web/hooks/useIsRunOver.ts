import { useEffect, useMemo, useState } from 'react';
import { advanceSearch, type StopSearch, searchNextStop } from '#engine/narration/stops/stops';
import { isUserTheNetwork } from '#engine/session/state/byHand';
import { usePageSession, useSession } from './useSession.ts';

/** Whether the run has reached its last stop, so that there is no next phase. */
export function useIsRunOver(): boolean {
  const { record, store } = usePageSession();
  // Only the end of a run can be its last stop. Looking ahead is too slow for every single step.
  const end = useSession((state) => {
    const { playing, eventIndex, length, captionTopic, lesson, snapshot } = state;
    const isStep = captionTopic === 'event' && eventIndex > 0 && !isUserTheNetwork(state);
    const isAtEnd = !playing && eventIndex === length && lesson.stepping === 'events';
    return isAtEnd && !isStep ? snapshot : null;
  });
  const keepsSending = useSession((state) => state.keepsSending);
  const started = useMemo(() => {
    if (keepsSending || !end) return null;
    const search = searchNextStop({ ...record, ...store.getState() });
    return { search, end, first: advanceSearch(search) };
  }, [keepsSending, end, record, store]);

  // The next stop may be thousands of events away, so a long search goes on between frames.
  const [fruitless, setFruitless] = useState<StopSearch | null>(null);
  useEffect(() => {
    if (!started || started.first.done) return;
    let timer = setTimeout(function searchOn() {
      if (store.getState().snapshot !== started.end) return;
      const next = advanceSearch(started.search);
      if (!next.done) timer = setTimeout(searchOn);
      else if (next.value === null) setFruitless(started.search);
    });
    return () => clearTimeout(timer);
  }, [started, store]);
  return started !== null && (started.first.value === null || fruitless === started.search);
}
