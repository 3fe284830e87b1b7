import { type DOMAttributes, type SyntheticEvent, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ClusterTarget } from '../types.ts';
import { findMenuKey, parseMenuKey } from './menuTarget.ts';

interface PointedReason {
  /** The event handlers to put on the diagram's root element. */
  readonly handlers: DOMAttributes<HTMLElement>;
  /**
   * Returns the tooltip text of a server or message if it is the one last hovered or focused, and
   * otherwise undefined.
   * @param key the `data-menu` attribute of the server or message
   */
  getReason(key: string): string | undefined;
}

/**
 * Computes the explanatory tooltip for the server or message that was last hovered or focused. Only
 * that one gets a tooltip text, because computing the text replays an event.
 */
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
