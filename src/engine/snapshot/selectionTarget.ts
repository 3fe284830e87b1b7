import type { Address } from '#simulator/address';

/** Anything that can be selected or hovered. It is then highlighted in every panel. */
export type SelectionTarget =
  | { readonly kind: 'server'; readonly server: Address }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'cell'; readonly server: Address; readonly seq: number }
  | { readonly kind: 'instance'; readonly seq: number }
  | { readonly kind: 'call'; readonly clerk: Address; readonly id: number }
  /** The evidence for a violation of the safety property with this id. */
  | { readonly kind: 'property'; readonly id: string }
  /** An event of the current branch. `depth` is its event index. */
  | { readonly kind: 'event'; readonly depth: number };

export function isSameTarget(a: SelectionTarget | null, b: SelectionTarget | null): boolean {
  return a === b || (a !== null && b !== null && JSON.stringify(a) === JSON.stringify(b));
}
