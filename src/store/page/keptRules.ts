import { keptLayouts } from './browser';

const KEY = 'lines';

/** A person's patterns; null for none. */
export interface KeptRules {
  /** Those by which a file of this name was read. */
  readonly ofFile: string | null;
  /** Those that were used, or came by a link, last. */
  readonly last: string | null;
}

export const loadRules = (file: string): KeptRules => ({
  ofFile: keptLayouts.getItem(`${KEY}:${file}`) || null,
  last: keptLayouts.getItem(KEY) || null,
});

export function keepRules(rules: string, files: readonly { readonly name: string }[] = []): void {
  keptLayouts.setItem(KEY, rules);
  // What was pasted has no name.
  for (const { name } of files) if (name) keptLayouts.setItem(`${KEY}:${name}`, rules);
}

/** A link that brings these patterns along, without any line of a log. */
export function rulesHash(rules: string): string {
  return `#lines=${encodeURIComponent(rules)}&view=bench`;
}
