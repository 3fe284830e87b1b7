import { expect, test } from 'vitest';
import { readEntries } from '#engine/session/sandbox/timeoutForm';
import { readNetworkFields, toNetworkFields } from './networkFields.ts';

const NETWORK = { delay: [1.125, 15], loss: 0, replyLoss: 0, duplicate: 0 };

function read(changes) {
  const data = new FormData();
  for (const [name, text] of Object.entries({ ...toNetworkFields(NETWORK), ...changes }))
    data.set(name, String(text));
  return readNetworkFields(data, NETWORK);
}

test('a field takes its own unit', () => {
  expect(read({ most: '25 ms', loss: '10%', duplicate: '2,5 %' })).toEqual({
    delay: [1.125, 25],
    loss: 0.1,
    replyLoss: 0,
    duplicate: 0.025,
  });
  expect(readEntries({ clerkRetry: '300ms' })).toEqual({ clerkRetry: 300 });
});

test('a field names another unit as the problem', () => {
  expect(read({ loss: '10 ms' })).toBe('Type the number in %, not in “ms”.');
  expect(readEntries({ clerkRetry: '2 s' })).toBe('Type the number in ms, not in “s”.');
});

test.each(['10.000', '10,000', '10.000 ms'])('the delay %s is ambiguous', (most) => {
  expect(read({ most })).toMatch(/is ambiguous\. Type 10000 or 10\.$/);
});
