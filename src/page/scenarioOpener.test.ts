import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openTestPage } from '../app/createPageSession.testkit';
import type { OpenedTrace } from '../features/trace-viewer/traceState';

const wrong = readFileSync('public/foreign/wrong.jsonl', 'utf8');

async function opened(...texts: string[]) {
  const { session, state } = await openTestPage('');
  await session.scenarios.openFiles(texts.map((text, i) => new File([text], `${i}.log`)));
  return { shown: session.imported.getState() as OpenedTrace | null, problem: state().problem };
}

test('an oversized log is truncated at a line boundary', async () => {
  const noise = 'é, and nothing of Paxos\n'.repeat(300_000);
  const { shown } = await opened(wrong + noise);
  expect(shown?.files[0]).toMatchObject({ isLong: true, text: expect.stringMatching(/Paxos\n$/) });
  expect(shown?.runs[0]?.checkResult.violations[0]?.line).toBe(50);
  const two = await opened(wrong, noise);
  expect(two.shown?.files.map(({ isLong }) => isLong)).toEqual([false, true]);
});

test('any other oversized file is rejected, because its end may matter', async () => {
  const call = '{"client":"a","op":"get","key":"k","result":null,"call":1,"return":2}\n';
  for (const text of [call.repeat(80_000), `{"script":[${'{},'.repeat(2_000_000)}{}]}`]) {
    const { shown, problem } = await opened(text);
    expect([shown, problem?.reason]).toEqual([null, 'expected at most 5 MiB']);
  }
});
