import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { listRequestValues, submitClerkCall, suggestRequestValue } from './clerkCalls.ts';

test.each(['basic', 'multi', 'pmmc'])(
  'in %s, a queued Get does not make the suggested value repeat',
  (protocol) => {
    const run = openRun({ protocol });
    for (const op of ['put', 'get', 'append']) run.call(0, op, suggestRequestValue(run.state()));
    const suggested = new Set([suggestRequestValue(run.state())]);
    while (run.goByPhase(1).length > 0) suggested.add(suggestRequestValue(run.state()));
    const writes = run.state().snapshot.facts.calls.filter(({ op }) => op !== 'get');
    expect(writes.map(({ value }) => value)).toEqual(['x', 'y']);
    expect([...suggested]).toEqual(['z']);
  },
);

test.each([
  [null, ['x', 'y', 'z']],
  ['y', ['y', 'x', 'z']],
])(
  'clients that write at once have their own values, and one Undo (typed: %s)',
  (typed, written) => {
    const { session, state } = openRun({ clerks: 3 });
    const values = listRequestValues(state(), typed);
    const form = { op: 'put', key: 'a', first: null, only: false, autoplay: true };
    submitClerkCall(
      session,
      ...[0, 1, 2].map((i) => ({ ...form, clerk: 101 + i, value: values[i] })),
    );
    expect(state().snapshot.facts.calls).toMatchObject(
      written.map((value) => ({ value, calledAt: 0 })),
    );
    session.actions.undo();
    expect(state()).toMatchObject({ length: 0, undoable: 0 });
  },
);
