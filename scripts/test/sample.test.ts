import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findCommitSampleNumber, parseSampleNumber } from './sample.ts';

test('TEST_SAMPLE is one digit, or empty', () => {
  expect(['0', '9', ''].map((text) => parseSampleNumber(text))).toEqual([0, 9, undefined]);
  for (const text of ['10', '-1', '1.5', 'all'])
    expect(() => parseSampleNumber(text)).toThrow('from 0 to 9');
});

test('the number is the last digit of the commit’s day, and 0 without a commit', {
  tags: ['slow'],
}, () => {
  const folder = mkdtempSync(join(tmpdir(), 'paxoscope-sample-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const git = (...args) => execFileSync('git', args, { cwd: folder, stdio: 'ignore' });
  git('init');
  expect(findCommitSampleNumber(folder)).toBe(0);

  vi.stubEnv('GIT_COMMITTER_DATE', '2027-03-27T23:30:00-08:00');
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgSign=false'];
  git(...settings.flatMap((one) => ['-c', one]), 'commit', '--allow-empty', '--message=Test');
  expect(findCommitSampleNumber(folder)).toBe(7);

  vi.stubEnv('PATH', '');
  expect(findCommitSampleNumber(folder)).toBe(0);
});
