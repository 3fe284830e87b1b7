import { existsSync, globSync } from 'node:fs';

const WILDCARD = /[*?]/;

/**
 * Expands `*` and `?` in paths, which Windows shells leave to the program. A pattern without
 * matches is returned unchanged, and a file that is named twice is returned once.
 * @param {readonly string[]} paths
 * @returns {string[]}
 */
export function expandWildcards(paths) {
  return [...new Set(paths.flatMap(expand))];
}

/** @param {string} path */
function expand(path) {
  if (existsSync(path) || !WILDCARD.test(path)) return [path];
  // Only `*` and `?` are wildcards, so the rest of the glob syntax is switched off. Node has no way
  // to escape an opening brace, so any one character matches in its place.
  const pattern = path.replace(/[[(]/g, '[$&]').replaceAll('{', '?').replace(/\*+/g, '*');
  const matches = globSync(pattern, { followSymlinks: true }).sort();
  return matches.length > 0 ? matches : [path];
}
