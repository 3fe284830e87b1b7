import { expect, test } from 'vitest';
import { loadScenarioFromText } from '../../page/scenarios/loadScenario';
import { createRun } from '../../scenario/run';
import { getCutOffByPartition } from './cutOff';
import { getCutOffServers } from './obstacles';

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
