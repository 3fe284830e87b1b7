import {
  appendFileSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { beginningOf, lookAt } from '../../../bin/watchedFiles.mjs';
import type { ImportedContent } from '../../page/pageSession';
import { followFiles, type WatchedFileSource } from './followFiles';
import { applyTraceCorrection, type OpenedTrace } from './traceState';

const sample = (name: string) => readFileSync(`public/foreign/${name}.jsonl`, 'utf8');
const [right, wrong] = [sample('right'), sample('wrong')];
const linesOf = (text: string, from: number, to?: number) =>
  text
    .split('\n')
    .slice(from, to)
    .map((line) => `${line}\n`)
    .join('');

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'paxoscope-watch-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** A page that watches files in the folder. The server polls them only when the test asks. */
function following(...names: string[]) {
  const paths = names.map((name) => join(folder, name));
  const imported = createStore<ImportedContent | null>(() => null);
  let notify: Parameters<WatchedFileSource['follow']>[0] | null = null;
  followFiles(
    { imported, playback: { pause: () => {} } },
    {
      follow(listener) {
        notify = listener;
        return () => {
          notify = null;
        };
      },
      read: (index) => beginningOf(paths, index),
      now: () => 0,
      sleep: () => Promise.resolve(),
    },
  );
  return {
    imported,
    paths: paths as [string, ...string[]],
    isFollowing: () => notify !== null,
    endServer: () => notify?.(null),
    /** Waits until the displayed trace matches `expected`. */
    async shows(expected: object): Promise<OpenedTrace> {
      notify?.(await lookAt(paths));
      await vi.waitFor(() => expect(imported.getState()).toMatchObject(expected), 100_000);
      return imported.getState() as OpenedTrace;
    },
  };
}

const steps = (length: number) => ({ runs: [{ trace: { steps: { length } } }] });

test('lines appear as they are written, and the first violation is found', async () => {
  const { paths, shows } = following('paxos.jsonl');
  const [path] = paths;
  await shows({ awaited: [path], reason: null });
  writeFileSync(path, wrong.slice(0, 60));
  await shows({ awaited: [path], reason: null });
  appendFileSync(path, linesOf(wrong, 0, 40).slice(60));
  const begun = await shows({ ...steps(39), growing: { isDisconnected: false } });
  expect(begun.runs[0]?.checkResult.violations).toEqual([]);

  // The last line is incomplete and could be misread.
  appendFileSync(path, linesOf(wrong, 40, 60).slice(0, -3));
  const broken = await shows(steps(58));
  expect(broken.runs[0]?.checkResult.violations[0]?.line).toBe(50);
  expect(broken.opened).toBe(begun.opened);
});

test('a file that is rewritten or replaced is a new run', async () => {
  const { paths, shows } = following('paxos.jsonl');
  const [path] = paths;
  writeFileSync(path, wrong);
  const first = await shows({ runs: [{ checkResult: { violations: [{ line: 50 }, {}, {}] } }] });
  writeFileSync(path, '');
  await shows({ awaited: [path] });
  writeFileSync(path, right);
  const second = await shows({ runs: [{ checkResult: { violations: [] } }] });
  writeFileSync(`${path}.new`, wrong);
  renameSync(`${path}.new`, path);
  const third = await shows({ runs: [{ checkResult: { violations: [{ line: 50 }, {}, {}] } }] });
  expect(new Set([first, second, third].map(({ opened }) => opened)).size).toBe(3);
});

test('the logs of several servers are one run', async () => {
  const { paths, shows } = following('S1.log', 'S2.log', 'S3.log');
  const written = (peer: number) =>
    right.split('\n').filter((line) => line.includes(`"peer":"S${peer}"`));
  for (const [i, path] of paths.entries()) writeFileSync(path, `${written(i + 1).join('\n')}\n`);
  const { runs } = await shows(steps(98));
  expect(runs[0]?.trace.isMerged).toBe(true);
});

test('a large file is shown truncated', async () => {
  const { paths, shows } = following('paxos.jsonl');
  const [path] = paths;
  writeFileSync(path, right + `${'x'.repeat(99_999)}\n`.repeat(60));
  await shows({ ...steps(98), files: [{ isLong: true }] });
});

test('the user’s corrections persist while the file grows', async () => {
  const { paths, shows, imported } = following('paxos.jsonl');
  const [path] = paths;
  const lines = linesOf(right, 1);
  writeFileSync(path, lines.slice(0, lines.indexOf('\n', 5_000) + 1));
  const begun = await shows({ runs: [{ trace: { voters: { isDeclared: false } } }] });
  const voters = { acceptors: [1, 2, 3], isDeclared: true };
  imported.setState(applyTraceCorrection(begun, { voters, shows: 'all' }), true);
  writeFileSync(path, lines);
  await shows({ runs: [{ trace: { steps: { length: 98 }, voters, shows: 'all' } }] });

  appendFileSync(path, right);
  const two = await shows({ shown: 1, runs: { length: 2 } });
  imported.setState({ ...two, shown: 0 }, true);
  appendFileSync(path, right);
  await shows({ shown: 0, runs: { length: 3 } });
});

test('watching resumes when the server is back, and ends when something else is opened', async () => {
  const { paths, shows, imported, endServer, isFollowing } = following('paxos.jsonl');
  const [path] = paths;
  endServer();
  await shows({ awaited: [path], isDisconnected: false });
  writeFileSync(path, right);
  await shows(steps(98));
  endServer();
  expect(imported.getState()).toMatchObject({ ...steps(98), growing: { isDisconnected: true } });
  await shows({ growing: { isDisconnected: false } });
  imported.setState(null, true);
  expect(isFollowing()).toBe(false);
});
