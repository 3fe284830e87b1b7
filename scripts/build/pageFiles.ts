import { readdirSync } from 'node:fs';
import { join } from 'node:path';

export const LICENSES = 'third-party-licenses.txt';

/** Hidden files, the headers for static hosts, and the schemas for editors. */
const NEVER_LOADED = /^[._]|\.schema\.json$/;

/** The files below a folder that the page may load, as sorted relative URLs. */
export function listFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !NEVER_LOADED.test(name))
    .flatMap((entry) =>
      entry.isDirectory()
        ? listFiles(join(folder, entry.name)).map((path) => `${entry.name}/${path}`)
        : [entry.name],
    )
    .sort();
}
