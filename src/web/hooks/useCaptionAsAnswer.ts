import { type RefObject, useEffect } from 'react';
import { announceAgain } from '../design-system/announcer.ts';
import { usePageScrolls } from './usePageScrolls.ts';
import { usePageSession } from './useSession.ts';

/**
 * Makes sure that the user notices a caption that answers a button. The answer to Status is
 * announced even if it has not changed. Where the page scrolls, the buttons are far below the
 * caption, so *Play* and the library's calls also bring it into view.
 */
export function useCaptionAsAnswer(caption: RefObject<HTMLElement | null>): void {
  const { store } = usePageSession();
  const pageScrolls = usePageScrolls();
  useEffect(
    () =>
      store.subscribe((now, before) => {
        const isAsked = now.statusCall !== null && now.statusCall !== before.statusCall;
        if (isAsked && caption.current) announceAgain(caption.current);
        if (!pageScrolls) return;
        const isPlayed = now.player === 'playing' && before.player !== 'playing';
        const isCalled =
          now.eventIndex !== before.eventIndex &&
          now.trace.libraryCalls.at(-1)?.eventIndex === now.eventIndex;
        if (isAsked || isPlayed || isCalled) caption.current?.scrollIntoView();
      }),
    [store, pageScrolls, caption],
  );
}
