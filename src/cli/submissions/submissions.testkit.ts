import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { zipSync } from 'fflate';
import { expect, onTestFinished } from 'vitest';
import { runCliJson } from '#testing/cli/runCli.testkit';

export const EXERCISE = 'public/scenarios/course/02-two-phases-exercise.json';

export const fixture = (name: string): string => join('src/cli/submissions/fixtures', name);
const readFixture = (name: string): string => readFileSync(fixture(name), 'utf8');

/**
 * A link to a student's attempt that solves the exercise. `RECORDING` is the same attempt as a
 * file.
 */
export const LINK = readFixture('link.txt').trim();
export const RECORDING = readFixture('export/Bo Park_102/attempt (1).json');
export const HOMEWORK_LINK =
  /> (https\S+)/.exec(readFixture('reply-quotes-homework.txt'))?.[1] ?? '';

export const SOLVED = { verdict: 'solved', actions: 6, par: 6 };
export const NO_ATTEMPT = {
  verdict: 'not solved',
  message: expect.stringContaining('the homework link, not an attempt'),
};

export const invalid = (text: string): object => ({
  verdict: 'invalid',
  message: expect.stringContaining(text),
});

/** The contents of a set of files, keyed by path. A path that ends in a slash is a folder. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

/**
 * Writes the files to a temporary folder and returns its path. The folder is deleted when the test
 * ends.
 */
export function writeFolder(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'submissions-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(name.endsWith('/') ? path : dirname(path), { recursive: true });
    if (!name.endsWith('/')) writeFileSync(path, content);
  }
  return folder;
}

export function zip(files: Files, level: 0 | 1 = 1): Buffer {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
  return Buffer.from(zipSync(Object.fromEntries(entries), { level }));
}

/**
 * Writes the files to a temporary folder, runs the `grade` command and returns its lines of JSON
 * output.
 * @param names the paths to grade, relative to that folder
 */
export async function grade(files: Files, ...names: string[]): Promise<Record<string, unknown>[]> {
  const folder = writeFolder(files);
  return (await runCliJson('grade', EXERCISE, ...names.map((name) => join(folder, name)))).lines;
}

export const under = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [folder + name, content]));
