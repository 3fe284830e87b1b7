import { expect, test } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { getRoleGroups } from './roleGroups.ts';

function listGroups(peers: number, roles: Record<string, string[]>): string[] {
  const cluster = { protocol: 'pmmc', peers, roles };
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'Roles', cluster, script: [] }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  return getRoleGroups(decoded.scenario).map(
    ({ title, members }) => `${title}: ${members.map((i) => `S${i + 1}`).join(' ')}`,
  );
}

test('groups are in the order of a request, whichever servers have the roles', () => {
  expect(
    listGroups(5, { replicas: ['S5'], leaders: ['S4'], acceptors: ['S1', 'S2', 'S3'] }),
  ).toEqual(['Replicas: S5', 'Leaders: S4', 'Acceptors: S1 S2 S3']);
});

test('servers with the same two roles share a group, and a spare joins the acceptors', () => {
  const both = ['S1', 'S2'];
  expect(listGroups(6, { replicas: both, leaders: both, acceptors: ['S3', 'S4', 'S5'] })).toEqual([
    'Replicas and leaders: S1 S2',
    'Acceptors: S3 S4 S5 S6',
  ]);
});

test('there are no groups if a server has every role, or if there would be four', () => {
  expect(listGroups(3, {})).toEqual([]);
  expect(listGroups(3, { replicas: ['S1'], leaders: ['S1'] })).toEqual([]);
  expect(
    listGroups(4, { replicas: ['S1', 'S2'], leaders: ['S3'], acceptors: ['S2', 'S3', 'S4'] }),
  ).toEqual([]);
});
