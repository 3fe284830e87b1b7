import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { suggestRequestValue } from './clerkCalls';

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
