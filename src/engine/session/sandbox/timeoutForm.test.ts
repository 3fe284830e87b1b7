import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { getTimeouts } from '../../snapshot/timeouts.ts';
import { listFields, readEntries, toEntries } from './timeoutForm.ts';

const FILE_TIMERS = [
  {},
  { retry: 40, retryCap: 100 },
  { heartbeatCheck: 15_000, clerkRetry: 60_000 },
];

test.each(PROTOCOL_NAMES)('typing in one field of %s changes that field alone', (protocol) => {
  for (const timers of FILE_TIMERS) {
    const current = getTimeouts(protocol, timers);
    const entries = toEntries(current);
    expect(readEntries(entries, current)).toEqual({});
    for (const field of listFields(entries)) {
      const after = { ...timers, ...readEntries({ ...entries, [field]: '77' }, current) };
      expect(toEntries(getTimeouts(protocol, after))).toEqual({ ...entries, [field]: '77' });
      if ('retryCap' in timers) expect(after.retryCap).toBe(100);
      // With this key, followers use another failure detector.
      expect('election' in after).toBe(field.startsWith('election'));
    }
  }
});

test('the usual cap follows the retry timeout, and a file’s cap gives way to a longer one', () => {
  const getCap = (timers, typed) => {
    const current = getTimeouts('basic', timers);
    return readEntries({ ...toEntries(current), ...typed }, current).retryCap;
  };
  expect(getCap({}, { retry: '10' })).toBe(160);
  expect(getCap({ retryCap: 100 }, { retry: '10' })).toBe(100);
  expect(getCap({ retryCap: 100 }, { retry: '200' })).toBe(3200);
  expect(getCap({ retryCap: 100 }, { backsOff: false })).toBe(40);
  expect(getCap({ retryCap: 40 }, { retry: '10', backsOff: true })).toBe(160);
});

test.each(['10,000', '10.000', '10 000'])('a timeout of %s is ten seconds', (clerkRetry) => {
  const current = getTimeouts('basic', {});
  expect(readEntries({ ...toEntries(current), clerkRetry }, current)).toEqual({
    clerkRetry: 10_000,
  });
});
