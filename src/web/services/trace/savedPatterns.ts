import { deviceStorage } from '../storage.ts';

const KEY = 'lines';

/**
 * The patterns for parsing log lines that came with a link. They are kept only in memory, so that a
 * link cannot change how logs are read in other tabs or on later visits.
 */
let linkPatterns: string | null = null;

export const getLinkPatterns = (): string | null => linkPatterns;

export function setLinkPatterns(patterns: string | null): void {
  linkPatterns = patterns;
}

/**
 * Returns the patterns for parsing log lines that were last used for a file with this name, or
 * null.
 */
export const loadFilePatterns = (name: string): string | null =>
  deviceStorage.read(`${KEY}:${name}`) || null;

export function saveFilePatterns(patterns: string, files: readonly { name: string }[]): void {
  // Pasted text has no name.
  for (const { name } of files) if (name) deviceStorage.write(`${KEY}:${name}`, patterns);
}

/**
 * Returns the patterns for parsing log lines that the user confirmed most recently, or null. They
 * are also tried on other files.
 */
export const loadRecentPatterns = (): string | null => deviceStorage.read(KEY) || null;

export function saveRecentPatterns(patterns: string | null): void {
  deviceStorage.write(KEY, patterns ?? '');
}

/**
 * Returns a URL hash that shares the patterns for parsing log lines, without any content of the
 * log.
 */
export function createPatternsHash(patterns: string): string {
  return `#lines=${encodeURIComponent(patterns)}&view=check`;
}
