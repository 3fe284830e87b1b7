import type { ClusterTarget } from '../types.ts';

/**
 * The subject of a context menu, stored in an element's `data-menu` as "server:3", "message:17" or
 * "link:1-3".
 */
export type ClusterMenuTarget =
  ClusterTarget | { readonly kind: 'link'; readonly ends: readonly [number, number] };

/**
 * Returns the `data-menu` attribute of an event's target or of its nearest ancestor that has one.
 * Returns an empty string if there is none.
 */
export function findMenuKey(element: EventTarget | null): string {
  const owner = element instanceof Element ? element.closest('[data-menu]') : null;
  return owner?.getAttribute('data-menu') ?? '';
}

export function parseMenuKey(key: string): ClusterMenuTarget | null {
  const [kind, first, second] = key.split(/[:-]/);
  if (kind === 'server') return { kind, server: Number(first) };
  if (kind === 'message') return { kind, id: Number(first) };
  return kind === 'link' ? { kind, ends: [Number(first), Number(second)] } : null;
}
