import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { runCommand } from './command.ts';
import { readScenarioFile } from './readScenarioFile.ts';
import { readText } from './readText.ts';

const folder = mkdtempSync(join(tmpdir(), 'input-'));
const argv = process.argv;
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => {
  vi.restoreAllMocks();
  process.argv = argv;
  process.exitCode = undefined;
});

function fileOfSize(bytes) {
  const file = join(folder, String(bytes));
  writeFileSync(file, '');
  truncateSync(file, bytes);
  return file;
}

test('the limit is exactly 5 MiB', () => {
  expect(readText(fileOfSize(5 * 2 ** 20), 'scenario').ok).toBe(true);
  expect(readScenarioFile(fileOfSize(5 * 2 ** 20 + 1))).toBe('expected at most 5 MiB');
});

test('endless input is refused', ({ skip }) => {
  skip(process.platform === 'win32', 'Windows has no /dev/zero');
  expect(readScenarioFile('/dev/zero')).toBe('expected at most 5 MiB');
});

const RAW = 'é\u001b\u007f\u009b\u061c\u200f\u2028\u202e\u2066';
const ESCAPED = 'é\\u001b\\u007f\\u009b\\u061c\\u200f\\u2028\\u202e\\u2066';

function outputOf(...args) {
  const printed = [];
  for (const method of ['log', 'error'])
    vi.spyOn(console, method).mockImplementation((text) => printed.push(text));
  process.argv = ['node', 'paxoscope', ...args];
  runCommand({
    ...{ name: 'echo', about: '', flags: {}, statuses: { pass: 0 } },
    checkFile: (file) => [{ verdict: 'pass', file }],
    formatLine: ({ file }) => [file, 'second line'],
  });
  return printed.join('\n');
}

test('text, JSON and usage errors are escaped', () => {
  expect(outputOf(`${RAW}\n`)).toBe(`${ESCAPED}\\u000a\nsecond line`);
  const json = outputOf(RAW, '--json');
  expect(json).toContain(ESCAPED);
  expect(JSON.parse(json).file).toBe(RAW);
  expect(outputOf(`--${RAW}`)).toContain(ESCAPED);
});

test.each([
  ['an unknown command', () => [RAW], {}],
  ['an unknown flag of watch', () => ['watch', `--${RAW}`], {}],
  ['a bad port', () => ['watch', join(folder, 'trace')], { PORT: RAW }],
])('paxoscope escapes %s', { tags: ['slow'] }, (_name, args, env) => {
  const { status, stderr } = spawnSync(process.execPath, ['bin/paxoscope.mjs', ...args()], {
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
  expect(stderr).toContain(ESCAPED);
  expect(stderr).not.toMatch(/[\u009b\u202e]/);
  expect(status).toBe(2);
});
