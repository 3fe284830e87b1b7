import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { buildPicture, openRun } from '../../session/facts/clicks.testkit';

test.each([1, 2, 3])(
  'a server that restarts among the arrows is down in the columns, after %i Puts',
  (puts) => {
    const run = openRun({ protocol: 'multi' });
    run.act({ type: 'crash', node: 3 });
    for (const _ of range(puts)) {
      run.call();
      run.rest();
    }
    run.act({ type: 'crash', node: 2 });
    run.act({ type: 'restart', node: 3 });
    const { name: timer } = run.state().snapshot.world.timers.find(({ node }) => node === 3);
    for (const _ of range(2)) run.act({ type: 'fire', node: 3, timer });
    run.rest();
    const { columns, spans } = buildPicture(run.source(), 'messages');
    expect(spans.filter(({ lane }) => lane === 3)).toMatchObject([
      { kind: 'crashed' },
      { kind: 'leading' },
    ]);
    expect(columns.stretches.filter(({ lane }) => lane === 3)).toMatchObject([
      { kind: 'crashed', to: null },
    ]);
  },
);
