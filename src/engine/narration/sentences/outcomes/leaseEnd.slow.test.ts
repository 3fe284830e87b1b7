import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { getPresenter } from '#protocols/registry/presenters';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';

function openWithHolder(peers) {
  const run = openRun({ protocol: 'pmmc', peers, improvements: ['lease'] });
  run.call();
  run.goByPhase();
  const { nodes } = run.state().snapshot.world;
  const holder = nodes.find(
    ({ state }) => getPresenter('pmmc').getLease(state) === 'valid',
  ).address;
  const others = nodes.map(({ address }) => address).filter((one) => one !== holder);
  return { run, holder, others };
}

function ask(run, op) {
  run.call(0, op, 'y');
  run.goByPhase();
  return run.caption();
}

test.each(sampleCases(cross([3, 4, 5], [0, 3, 20, 'all'])))(
  'with %i servers and a Put %s events after the cut, the old lease has run out first',
  (peers, steps) => {
    const { run, holder, others } = openWithHolder(peers);
    run.act({ type: 'partition', groups: [[holder], others] });
    if (steps === 'all') run.goByPhase();
    else run.step(steps);
    const caption = run.caption().includes('lease of') ? run.caption() : ask(run, 'put');
    expect(caption).toContain(`S${holder}’s lease of 200\u00a0ms had run out before`);
    expect(findFalseSentences(caption, observeRun(run))).toEqual([]);
  },
);

test('nothing is said of the lease of a holder that has crashed, or that keeps it', () => {
  const crashed = openWithHolder(3);
  crashed.run.act({ type: 'crash', node: crashed.holder });
  expect(ask(crashed.run, 'put')).not.toContain('lease');
  const reader = openWithHolder(3);
  reader.run.act({ type: 'partition', groups: [[reader.holder], reader.others] });
  expect(ask(reader.run, 'get')).toMatch(/^S\d answered C1’s Get, which returned x\.$/);
  const { run, holder, others } = openWithHolder(3);
  run.act({ type: 'partition', groups: [[others[0]], [holder, others[1]]] });
  expect(ask(run, 'put')).not.toContain('lease');
});
