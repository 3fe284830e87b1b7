import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { MAX_FILE_BYTES } from '#engine/scenario/format/limits';
import { readAtMost } from '../readText.ts';

/** A file or folder on the disk, in a zip file or attached to a mail. */
export type Entry = FileEntry | FolderEntry;

interface NamedEntry {
  /**
   * The path that is printed in the results. It can lead into a zip file, as in
   * `export.zip/ann.txt`.
   */
  readonly path: string;
  readonly name: string;
}

export interface FileEntry extends NamedEntry {
  /** The number of zip files and emails in which this file is nested. */
  readonly depth: number;
  read(): Buffer | Promise<Buffer>;
}

interface FolderEntry extends NamedEntry {
  list(): readonly Entry[];
}

/**
 * The error for a file that is deliberately not read, for example because it is too large. Its
 * message is shown to the user without a prefix.
 */
export class RefusedFile extends Error {}

export const MIB = 2 ** 20;
export const MAX_ZIP_BYTES = 256 * MIB;

export function checkSize(bytes: number, max = MAX_FILE_BYTES): void {
  if (bytes > max) throw new RefusedFile(`expected at most ${max / MIB} MiB`);
}

/**
 * Whether a name belongs to a hidden file, or to a file that operating systems and Office leave in
 * folders, such as `Thumbs.db`.
 */
export const isClutter = (name: string): boolean =>
  /^(\.|~\$|(__MACOSX|Thumbs\.db|desktop\.ini)$)/i.test(name);

export const byName = (a: NamedEntry, b: NamedEntry): number =>
  a.name.localeCompare(b.name, 'en', { numeric: true });

/** Decides whether a file is left out when its folder is listed. */
export type IsSkipped = (path: string) => boolean;

export function getFileSystemEntry(path: string, isSkipped: IsSkipped): Entry {
  const name = basename(path);
  if (getKind(path) !== 'folder') return { path, name, depth: 0, read: () => readFile(path) };
  const list = (): Entry[] =>
    readdirSync(path)
      .filter((child) => !isClutter(child))
      .map((child) => join(path, child))
      .filter((child) => getKind(child) !== 'pipe or device' && !isSkipped(child))
      .map((child) => getFileSystemEntry(child, isSkipped))
      .sort(byName);
  return { path, name, list };
}

/**
 * Returns what kind of file system object is at `path`. A path that cannot be examined counts as a
 * file, so that the later attempt to read it reports the cause.
 */
function getKind(path: string): 'file' | 'folder' | 'pipe or device' {
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) return 'folder';
    return stats.isFile() ? 'file' : 'pipe or device';
  } catch {
    return 'file';
  }
}

function readFile(path: string): Buffer {
  const max = /\.zip$/i.test(path) ? MAX_ZIP_BYTES : MAX_FILE_BYTES;
  const bytes = readAtMost(path, max + 1);
  checkSize(bytes.length, max);
  return bytes;
}
