import { deviceStorage } from '../storage.ts';

const KEY = 'lines';

/** Never stored, so that a link cannot change how logs are read in other tabs or later visits. */
let linkPatterns: string | null = null;

export const getLinkPatterns = (): string | null => linkPatterns;

export function setLinkPatterns(patterns: string | null): void {
  linkPatterns = patterns;
}

/** The patterns last used for a file with this name. */
export const loadFilePatterns = (name: string): string | null =>
  deviceStorage.read(`${KEY}:${name}`) || null;

export function saveFilePatterns(patterns: string, files: readonly { name: string }[]): void {
  // Pasted text has no name.
  for (const { name } of files) if (name) deviceStorage.write(`${KEY}:${name}`, patterns);
}

/** The patterns that the user confirmed last, which are also tried on other files. */
export const loadRecentPatterns = (): string | null => deviceStorage.read(KEY) || null;

export function saveRecentPatterns(patterns: string | null): void {
  deviceStorage.write(KEY, patterns ?? '');
}

/** A URL hash that shares the patterns without any log content. */
export function createPatternsHash(patterns: string): string {
  return `#lines=${encodeURIComponent(patterns)}&view=check`;
}
