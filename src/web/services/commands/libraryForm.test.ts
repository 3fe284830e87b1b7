import { expect, test } from 'vitest';
import { LIBRARY_OPTIONS } from '#engine/session/sandbox/newRun';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getCallArguments, NOTHING_TYPED, submitCall } from './libraryForm.ts';

function startAt(seq: string) {
  const run = openRun(LIBRARY_OPTIONS);
  expect(submitCall(run.session, 'Start', { seq, value: null })).toBeNull();
  run.rest();
  return run.session;
}

test.each(['Start', 'Done'] as const)('a refused %s stays at the visited event', (name) => {
  const session = startAt('0');
  session.visits.goToEvent(2);
  expect(submitCall(session, name, { seq: 'x', value: null })).toContain('whole number');
  expect(session.store.getState().eventIndex).toBe(2);
});

test.each(['1000000001', '9007199254740992'])('the refusal of %s names the limit', (seq) => {
  const { session } = openRun(LIBRARY_OPTIONS);
  for (const name of ['Start', 'Status', 'Done'] as const)
    expect(submitCall(session, name, { seq, value: null })).toContain('at most 1,000,000,000');
});

test('the form suggests no instance above the limit', () => {
  const { store } = startAt('1000000000');
  expect(getCallArguments(store.getState(), NOTHING_TYPED).seq).toBe('1000000000');
});
