/**
 * Returns the first items and the number omitted. Hundreds of rows would be unreadable and slow.
 */
export function truncateList<T>(all: readonly T[]): { readonly shown: readonly T[]; more: number } {
  return { shown: all.slice(0, MAX_ITEMS), more: Math.max(0, all.length - MAX_ITEMS) };
}

const MAX_ITEMS = 40;
