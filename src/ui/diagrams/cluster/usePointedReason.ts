import { type DOMAttributes, type SyntheticEvent, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { ClusterTarget } from './model';

interface PointedReason {
  /** For the diagram's root. */
  readonly handlers: DOMAttributes<HTMLElement>;
  /** @param key the `data-menu` of a server or message */
  getReason(key: string): string | undefined;
}

function toTarget(key: string): ClusterTarget | null {
  const [kind, number] = key.split(':');
  if (kind === 'message') return { kind, id: Number(number) };
  return kind === 'server' ? { kind, server: Number(number) } : null;
}

/** Finding a reason replays an event, so only the server or message that was last pointed at has one. */
export function usePointedReason(
  findReason: ((target: ClusterTarget) => string | null) | undefined,
): PointedReason {
  const [pointedKey, setPointedKey] = useState('');
  const reason = useMemo(() => {
    const target = toTarget(pointedKey);
    return (target && findReason?.(target)) ?? undefined;
  }, [pointedKey, findReason]);

  function point({ target }: SyntheticEvent): void {
    const key = (target as Element).closest('[data-menu]')?.getAttribute('data-menu');
    // `ReasonCard` reads the reason from the element right after this event.
    flushSync(() => setPointedKey(key ?? ''));
  }

  return {
    handlers: findReason ? { onPointerOver: point, onFocus: point } : {},
    getReason: (key) => (key === pointedKey ? reason : undefined),
  };
}
