import { expect, test } from 'vitest';
import { listBandNames, openRun } from '#testing/engine/narration/clicks.testkit';
import { findBandProblems } from '#testing/web/diagrams/bandTruth.testkit';
import {
  buildSandboxTimeline,
  layOutSandboxTimeline,
} from '#testing/web/diagrams/sandboxPicture.testkit';

const LEADER = 3;
const LAPTOP = { width: 1318, height: 380, em: 14 };

test('in PMMC, a proposal that reaches no leader keeps a band of its own', () => {
  const run = openRun({ protocol: 'pmmc', clerks: 2 });
  function putAtS1(node, key) {
    const call = { op: 'put', key, value: 'x', servers: [1] };
    run.act({ type: 'call', node, request: { type: 'call', call } });
  }
  const listProposals = () =>
    run.state().snapshot.world.wires.filter(({ message }) => message.kind === 'propose');
  putAtS1(101, 'a');
  for (let count = 0; count < 20 && listProposals().length === 0; count++) run.step();
  run.act({ type: 'drop', wire: listProposals().find(({ to }) => to === LEADER).id });
  putAtS1(102, 'b');
  run.goByPhase(3);
  const model = buildSandboxTimeline(run.session, 'messages');
  const layout = layOutSandboxTimeline(run.session, LAPTOP, model);
  expect(listBandNames(layout).slice(-2)).toEqual([
    'slot 1 tried a=x: unfinished',
    expect.stringMatching(/^slot 2 b=x/),
  ]);
  expect(findBandProblems(run.source(), layout)).toEqual([]);
});
