import { type DOMAttributes, type SyntheticEvent, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ClusterTarget } from '../types.ts';
import { findMenuKey, parseMenuKey } from './menuTarget.ts';

interface PointedReason {
  /** For the diagram's root. */
  readonly handlers: DOMAttributes<HTMLElement>;
  /** @param key the `data-menu` of a server or message */
  getReason(key: string): string | undefined;
}

/** Finding a reason replays an event, so only the server or message that was last pointed at has one. */
export function usePointedReason(
  findReason: ((target: ClusterTarget) => string | null) | undefined,
): PointedReason {
  const [pointedKey, setPointedKey] = useState('');
  const reason = useMemo(() => {
    const target = parseMenuKey(pointedKey);
    if (!target || target.kind === 'link') return undefined;
    return findReason?.(target) ?? undefined;
  }, [pointedKey, findReason]);

  function point({ target }: SyntheticEvent): void {
    // `ReasonCard` reads the reason from the element right after this event.
    flushSync(() => setPointedKey(findMenuKey(target)));
  }

  return {
    handlers: findReason ? { onPointerOver: point, onFocus: point } : {},
    getReason: (key) => (key === pointedKey ? reason : undefined),
  };
}
