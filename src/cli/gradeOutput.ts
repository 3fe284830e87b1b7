import { realpathSync, writeFileSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import { isGradeReport } from './gradeReport.ts';
import { readText } from './readText.ts';

/**
 * Whether writing to `out` would destroy one of the inputs, or a file in an input folder. An
 * earlier report of the `grade` command may be overwritten.
 */
export function wouldOverwriteInput(out: string, inputs: readonly string[]): boolean {
  const target = getRealPath(out);
  if (target === null) return false;
  const isInput = inputs
    .map(getRealPath)
    .some((input) => input !== null && (target + sep).startsWith(input + sep));
  if (!isInput) return false;
  const read = readText(out);
  return !(read.ok && isGradeReport(read.text));
}

export const isSameFile = (a: string, b: string): boolean =>
  (getRealPath(a) ?? resolve(a)) === (getRealPath(b) ?? resolve(b));

/**
 * Returns the canonical path of a file, with symbolic links resolved and the letter case as it is
 * on disk. Returns null if there is no such file.
 */
function getRealPath(path: string): string | null {
  try {
    return realpathSync.native(path);
  } catch {
    return null;
  }
}

/** Writes the lines to the file `out` as UTF-8. Returns an error message, or null on success. */
export function writeLines(out: string, lines: readonly string[]): string | null {
  try {
    writeFileSync(out, lines.map((line) => `${line}\n`).join(''));
    return null;
  } catch (error) {
    return `${out} cannot be written: ${(error as Error).message}`;
  }
}
