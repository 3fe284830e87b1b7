import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { expandWildcards } from '../bin/expandWildcards.mjs';

test('a wildcard matches a link to a folder, as it does in a shell', () => {
  const folder = mkdtempSync(join(tmpdir(), 'paxoscope-wildcards-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'a'));
  writeFileSync(join(folder, 'a', 'paxos.jsonl'), '');
  // On Windows, a junction needs no special rights.
  for (const link of ['b', 'c']) symlinkSync(join(folder, 'a'), join(folder, link), 'junction');
  expect(expandWildcards([join(folder, '*', '*.jsonl')])).toEqual(
    ['a', 'b', 'c'].map((name) => join(folder, name, 'paxos.jsonl')),
  );
});
