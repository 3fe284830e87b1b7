// The rotating sample of the slow tests: which tenth a run takes, and what belongs to that tenth.
import { spawnSync } from 'node:child_process';

export const SAMPLE_COUNT = 10;

/** The number in `TEST_SAMPLE`, or undefined if that variable is not set. */
export function parseSampleNumber(
  text: string | undefined = process.env.TEST_SAMPLE,
): number | undefined {
  if (!text) return undefined;
  if (!/^\d$/.test(text)) throw new Error(`TEST_SAMPLE must be from 0 to 9, but is "${text}".`);
  return Number(text);
}

/**
 * The day of the month of HEAD's commit date, modulo ten, or 0 without git. The date is in the
 * committer's time zone, so a commit has the same number on every machine.
 */
export function findCommitSampleNumber(folder: string): number {
  const args = ['log', '-1', '--no-show-signature', '--format=%cd', '--date=format:%d'];
  const { status, stdout } = spawnSync('git', args, { cwd: folder, encoding: 'utf8' });
  return status === 0 ? Number(stdout) % SAMPLE_COUNT : 0;
}

/**
 * One of ten consecutive parts of a list. A list of under ten items gives one, so that none is left untested.
 */
export function takeTenth<T>(items: readonly T[], sampleNumber: number): T[] {
  const start = Math.floor((items.length * sampleNumber) / SAMPLE_COUNT);
  const end = Math.floor((items.length * (sampleNumber + 1)) / SAMPLE_COUNT);
  return items.slice(start, Math.max(end, start + 1));
}
