import { type RefObject, useEffect, useRef } from 'react';
import { useSessionPart } from '../../hooks/useSession.ts';

interface HomeScroll {
  readonly page: RefObject<HTMLElement | null>;
  readonly course: RefObject<HTMLElement | null>;
  onScroll(): void;
}

/**
 * Keeps the home page's scroll position in sync with the section (the top or the course) that the
 * URL and the header show.
 */
export function useHomeScroll(): HomeScroll {
  const layout = useSessionPart('layout');
  const page = useRef<HTMLElement>(null);
  const course = useRef<HTMLElement>(null);

  useEffect(() => {
    function scrollToPart(): void {
      if (layout.getState().home.part === 'top') {
        // In a tiny window the page itself scrolls.
        for (const scroller of [page.current, window]) scroller?.scrollTo({ top: 0 });
      } else {
        course.current?.scrollIntoView();
        course.current?.focus({ preventScroll: true });
      }
    }
    scrollToPart();
    return layout.subscribe(({ home }, before) => {
      if (home !== before.home && !home.isScrolledByUser) scrollToPart();
    });
  }, [layout]);

  function onScroll(): void {
    if (!page.current || !course.current) return;
    const part = page.current.scrollTop > course.current.offsetTop / 2 ? 'course' : 'top';
    if (part !== layout.getState().home.part)
      layout.setState({ home: { part, isScrolledByUser: true } });
  }

  return { page, course, onScroll };
}
