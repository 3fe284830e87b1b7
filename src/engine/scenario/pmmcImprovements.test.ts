import { expect, test } from 'vitest';
import { emptyIntMap, forEachEntry } from '#lib/intMap';
import type { PmmcServerState } from '#protocols/pmmc/adapter/types';
import type { Pvalue } from '#protocols/pmmc/messages';
import type { PmmcImprovement } from '#protocols/pmmc/settings';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import type { Snapshot } from './run.ts';
import { runToVerdict } from './verdict.ts';

// Tests each of the PMMC paper's practical improvements by running the same clients with and
// without it.

const ROLES = { replicas: ['S1', 'S2'], leaders: ['S1', 'S2'], acceptors: ['S3', 'S4', 'S5'] };
const [WRITES, READS] = [20, 10];

/**
 * One client writes and another then reads, with occasional leader failures. Returns the final
 * snapshot and the messages sent.
 */
function play(improvements: readonly PmmcImprovement[]) {
  const write = (i: number) => {
    return { call: { clerk: 'C1', op: 'put', key: 'k', value: `${i}`, wait: 5000 } };
  };
  const read = { call: { clerk: 'C2', op: 'get', key: 'k', wait: 5000 } };
  const script = [
    { run: 500 },
    ...Array.from({ length: WRITES }, (_, i) => [
      write(i),
      ...(i % 5 === 4 ? [{ kill: 'S2' }, { run: 400 }, { restart: 'S2' }, { run: 400 }] : []),
    ]).flat(),
    ...new Array(READS).fill(read),
    { run: 200 },
    { expect: { safe: true, linearizable: true } },
  ];
  const cluster = { protocol: 'pmmc', peers: 5, clerks: 2, seed: 3, roles: ROLES, improvements };
  let end: Snapshot | null = null;
  const verdict = runToVerdict(scenario(script, cluster), (snapshot) => {
    end = snapshot;
  });
  expect(verdict).toMatchObject({ verdict: 'pass' });
  const [replica, , , acceptor] = (end as unknown as Snapshot).world.nodes.map(
    ({ state }) => state,
  );
  return {
    slots: performedBy(replica as PmmcServerState),
    pvalues: heldBy(acceptor as PmmcServerState),
  };
}

const performedBy = ({ replica }: PmmcServerState) => (replica?.context.slotOut ?? 1) - 1;

/** Pvalues that an acceptor holds, and reports to every scout. */
function heldBy({ acceptor }: PmmcServerState): number {
  let held = acceptor?.context.accepted.size ?? 0;
  forEachEntry(acceptor?.context.earlier ?? emptyIntMap<readonly Pvalue[]>(), (older) => {
    held += older.length;
  });
  return held;
}

test('one value per slot: an acceptor holds one pvalue for each slot, however many leaders there were', {
  tags: ['slow'],
}, () => {
  expect(play([]).pvalues).toBeGreaterThan(2 * (WRITES + READS));
  expect(play(['one-value'])).toEqual({ slots: WRITES + READS, pvalues: WRITES + READS });
});

test('garbage collection: an acceptor discards what replicas have performed', () => {
  expect(play(['clearing'])).toEqual({ slots: WRITES + READS, pvalues: 0 });
});

test('a lease: reads take no slots', { tags: ['slow'] }, () => {
  expect(play([]).slots).toBe(WRITES + READS);
  expect(play(['lease']).slots).toBe(WRITES);
});
