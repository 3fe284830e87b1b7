import { existsSync, globSync } from 'node:fs';
import { matchesGlob, normalize } from 'node:path';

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
  // Node has no way to escape an opening brace. So any one character matches in its place, and the
  // names that have another character there are dropped afterwards.
  const hasBraces = (/** @type {string} */ match) =>
    !path.includes('{') || matchesGlob(maskBraces(match), toGlob(maskBraces(normalize(path))));
  const matches = globSync(toGlob(path).replaceAll('{', '?'), { followSymlinks: true })
    // A dangling link is listed, but does not exist.
    .filter((match) => existsSync(match) && hasBraces(match))
    .sort();
  return matches.length > 0 ? matches : [path];
}

/**
 * Switches off the glob syntax other than `*`, `?` and braces.
 * @param {string} path
 */
const toGlob = (path) => path.replace(/[[(]/g, '[$&]').replace(/\*+/g, '*');

/**
 * Replaces each opening brace with a character that no file name contains.
 * @param {string} path
 */
const maskBraces = (path) => path.replaceAll('{', '\0');
