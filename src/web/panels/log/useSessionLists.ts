import { useRef } from 'react';
import { shallow } from 'zustand/shallow';
import type { SessionState } from '#engine/session/state/state';
import { useSession } from '../../hooks/useSession.ts';

/**
 * Like `useSession`, for a selector that returns an object containing arrays. It returns the
 * previous object as long as its values and the arrays' items are unchanged.
 */
export function useSessionLists<T extends object>(select: (state: SessionState) => T): T {
  const last = useRef<T>(null);
  return useSession((state) => {
    const next = select(state);
    const previous = last.current;
    const isSame = (key: keyof T): boolean =>
      Array.isArray(next[key])
        ? shallow(previous?.[key], next[key])
        : previous?.[key] === next[key];
    if (previous && (Object.keys(next) as (keyof T)[]).every(isSame)) return previous;
    last.current = next;
    return next;
  });
}
