import { type RefObject, useEffect, useRef, useState } from 'react';

/** Tracks whether any part of an element is scrolled into view. */
export function useIsOnScreen<T extends HTMLElement>(): readonly [
  ref: RefObject<T | null>,
  isOnScreen: boolean,
] {
  const ref = useRef<T>(null);
  const [isOnScreen, setOnScreen] = useState(false);
  useEffect(() => {
    if (!ref.current) return;
    const observer = new IntersectionObserver((changes) =>
      setOnScreen(changes.at(-1)?.isIntersecting ?? false),
    );
    observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return [ref, isOnScreen];
}
