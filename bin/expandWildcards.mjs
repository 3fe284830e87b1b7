import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/**
 * Expands `*` and `?` in file names, which Windows shells leave to the program. A pattern without
 * matches is returned unchanged, and a file that is named twice is returned once.
 * @param {readonly string[]} paths
 * @returns {string[]}
 */
export function expandWildcards(paths) {
  return [...new Set(paths.flatMap(expand))];
}

/** @param {string} path */
function expand(path) {
  if (!/[*?]/.test(basename(path)) || existsSync(path)) return [path];
  const escaped = basename(path).replace(/[.+^${}()|[\]\\]/g, '\\$&');
  const pattern = new RegExp(`^${escaped.replace(/\*+/g, '.*').replaceAll('?', '.')}$`);
  const matches = listFolder(dirname(path)).filter((name) => pattern.test(name));
  return matches.length > 0 ? matches.sort().map((name) => join(dirname(path), name)) : [path];
}

/** @param {string} folder */
function listFolder(folder) {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
