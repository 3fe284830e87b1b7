import { expect, test } from 'vitest';
import { decodeScenario } from '../scenario/format';
import { encodeScenario } from '../scenario/format/encode';
import { createEmptyScenario } from './newRun';
import { createTestSession } from './session.testkit';

test.each([
  [{ protocol: 'basic', peers: 1, clerks: 0, preemption: 'wait' }, { tellDone: 'all' }],
  [{ protocol: 'basic', peers: 9, clerks: 3, preemption: 'wait' }, { announce: 'until-answered' }],
  [{ protocol: 'multi', peers: 5, clerks: 0, preemption: 'retry' }, { preemption: 'retry' }],
] as const)('a new run is idle and can be saved as a file: %o', (asked, settings) => {
  const begun = createEmptyScenario(asked);
  expect(begun.cluster).toMatchObject({ edition: 3, peers: asked.peers, ...settings });
  const { state } = createTestSession(begun);
  expect(state()).toMatchObject({ playing: false, eventIndex: 0 });
  expect(state().snapshot.world.nodes).toHaveLength(asked.peers);
  const read = decodeScenario(encodeScenario(begun));
  expect(read).toMatchObject({ ok: true, scenario: begun });
});
