import { layoutLocalStorage } from '../../page/browser';

const KEY = 'lines';

/** The user's line rules; null if there are none. */
export interface SavedLineRules {
  /** The rules last used for a file with this name. */
  readonly forFile: string | null;
  /** The rules most recently used or received in a link. */
  readonly last: string | null;
}

export const loadLineRules = (file: string): SavedLineRules => ({
  forFile: layoutLocalStorage.getItem(`${KEY}:${file}`) || null,
  last: layoutLocalStorage.getItem(KEY) || null,
});

export function saveLineRules(
  rules: string,
  files: readonly { readonly name: string }[] = [],
): void {
  layoutLocalStorage.setItem(KEY, rules);
  // Pasted text has no name.
  for (const { name } of files) if (name) layoutLocalStorage.setItem(`${KEY}:${name}`, rules);
}

/** A URL hash that shares the rules without any log content. */
export function createLineRulesHash(rules: string): string {
  return `#lines=${encodeURIComponent(rules)}&view=bench`;
}
