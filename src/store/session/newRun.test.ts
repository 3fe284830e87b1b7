import { expect, test } from 'vitest';
import { decodeScenario } from '../../scenarios/format';
import { encodeScenario } from '../../scenarios/format/encode';
import { newRun } from './newRun';
import { sessionOf } from './session.testkit';

test.each([
  [{ protocol: 'basic', peers: 1, clerks: 0, preemption: 'wait' }, { tellDone: 'all' }],
  [{ protocol: 'basic', peers: 9, clerks: 3, preemption: 'wait' }, { announce: 'until-answered' }],
  [{ protocol: 'multi', peers: 5, clerks: 0, preemption: 'retry' }, { preemption: 'retry' }],
] as const)('a run of one’s own stands still, and is saved as a file: %o', (asked, settings) => {
  const begun = newRun(asked);
  expect(begun.cluster).toMatchObject({ edition: 3, peers: asked.peers, ...settings });
  const { state } = sessionOf(begun);
  expect(state()).toMatchObject({ playing: false, depth: 0 });
  expect(state().moment.world.nodes).toHaveLength(asked.peers);
  const read = decodeScenario(encodeScenario(begun));
  expect(read).toMatchObject({ ok: true, scenario: begun });
});
