import { expect, test } from 'vitest';
import type { Snapshot } from '#engine/scenario/run';
import { getClusterMenu } from './clusterMenu.ts';

const node = (address: number) => ({ address, status: 'up', deaf: false });
const world = { nodes: [1, 2, 3].map(node), wires: [], held: [], cuts: [{ from: 1, to: 2 }] };
const snapshot = { protocol: 'basic', world } as unknown as Snapshot;

const possible = (actions: ReturnType<typeof getClusterMenu>['actions']) =>
  actions.filter((action) => action.isEnabled(snapshot, null)).map(({ label }) => label);

test('a link has named cut and heal commands for each direction', () => {
  expect(possible(getClusterMenu({ kind: 'link', ends: [1, 2] }, snapshot).actions)).toEqual([
    'Heal S1 → S2',
    'Cut S2 → S1',
  ]);
});

test('a server’s menu covers both directions of all its links', () => {
  expect(possible(getClusterMenu({ kind: 'server', server: 1 }, snapshot).links)).toEqual([
    'Heal S1 → S2',
    'Cut S2 → S1',
    'Cut S1 → S3',
    'Cut S3 → S1',
  ]);
});

test('a message that arrived while its menu was open can only be selected', () => {
  const { title, actions } = getClusterMenu({ kind: 'message', id: 7 }, snapshot);
  expect(title).toBe('This message is no longer in flight');
  expect(possible(actions)).toEqual(['Inspect']);
});
