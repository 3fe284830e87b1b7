import { expect, test } from 'vitest';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getAcceptorsAt } from '#protocols/registry/members';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { loadScenarioFromText } from '../../web/services/scenarios/loadScenario.ts';
import { createRun } from '../scenario/run.ts';
import { runToVerdict } from '../scenario/verdict.ts';
import { getCurrentAcceptors, getCutOffByPartition } from './cutOff.ts';
import { getCutOffServers } from './obstacles.ts';

const ONE_ACCEPTOR = {
  protocol: 'pmmc',
  peers: 3,
  roles: { replicas: ['S2', 'S3'], leaders: ['S2'], acceptors: ['S1'] },
};

function partition(cluster, groups) {
  const file = { format: 'paxoscope/1', title: 'A test', cluster, script: [] };
  const run = createRun(loadScenarioFromText(JSON.stringify(file)).scenario);
  return run.step(run.initial, { type: 'partition', at: 0, groups }).state;
}

test.each([
  ['the smaller side', { protocol: 'basic', peers: 3 }, [[1], [2, 3]], [1]],
  ['both halves', { protocol: 'multi', peers: 2 }, [[1], [2]], [1, 2]],
  ['the larger side, if it lacks the acceptors', ONE_ACCEPTOR, [[1], [2, 3]], [2, 3]],
])('pictures and captions agree that a partition cuts off %s', (_, cluster, groups, cutOff) => {
  const snapshot = partition(cluster, groups);
  expect(getCutOffByPartition(snapshot)).toEqual(cutOff);
  expect(getCutOffServers(snapshot, groups.flat())).toEqual(cutOff);
});

test('through a reconfiguration, the current acceptors are those of the first open slot', () => {
  const seen = new Set();
  runToVerdict(loadBundled('course/13-change-after-window'), (snapshot) => {
    let open = 1;
    while (getSlotFacts(snapshot.facts, open).chosen.length > 0) open++;
    const { acceptors } = getCurrentAcceptors(snapshot);
    expect(acceptors).toEqual(getAcceptorsAt(snapshot.world, open));
    seen.add(acceptors.join());
  });
  expect(seen.size).toBe(2);
});
