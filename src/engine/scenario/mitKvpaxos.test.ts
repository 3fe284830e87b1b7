import { describe, expect, test } from 'vitest';
import { forEachEntry } from '#lib/intMap';
import { toLinearizabilityHistory } from '#protocols/api/clerkCalls';
import { getKvState } from '#protocols/registry/serverQueries';
import { lookUpKey, NO_OP } from '#protocols/shared/kv/index';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { checkLinearizability } from '../safety/linearizability/check.ts';
import type { Snapshot } from './run.ts';

// Runs the MIT lab's key/value tests with several seeds, plus assertions that scenario files cannot
// express.

const { files, load, play } = getBundledScenarios('mit-kvpaxos');

/**
 * Longer runs get fewer seeds. All files pass with twenty: `npm run --silent scenario -- FILE
 * --seeds 20`.
 */
const SEEDS: Readonly<Record<string, number>> = {
  't-k01-basic.json': 5,
  't-k02-done.json': 5,
  't-k03-partition.json': 20,
  't-k04-unreliable.json': 5,
  't-k05-hole.json': 5,
  't-k06-many-partition.json': 10,
};

/** The chosen value of each instance. */
function logOf({ facts }: Snapshot): string[] {
  const values: string[] = [];
  forEachEntry(facts.instances, ({ chosen }) => {
    if (chosen[0]) values.push(chosen[0].value);
  });
  return values;
}

const noOps = (snapshot: Snapshot) => logOf(snapshot).filter((value) => value === NO_OP);

/** Operations that appear in the log more than once. */
function repeated(snapshot: Snapshot): string[] {
  const log = logOf(snapshot).filter((value) => value !== NO_OP);
  return log.filter((value, i) => log.indexOf(value) < i);
}

/** The results of the last gets of this key, one per server. */
function readsOf({ facts }: Snapshot, key: string, count: number): (string | null)[] {
  const gets = facts.calls.filter((call) => call.op === 'get' && call.key === key);
  return gets.slice(-count).map(({ result }) => result);
}

/** Extra assertions on the final snapshot of each run. */
const MEANT: Readonly<Record<string, (end: Snapshot) => void>> = {
  't-k01-basic.json': (end) => {
    expect(noOps(end)).toEqual([]);
    expect(repeated(end)).toEqual([]);
  },
  't-k02-done.json': (end) => {
    expect(noOps(end)).toEqual([]);
    // A scenario cannot distinguish fills of one length. This checks that each key holds its own.
    for (const { state } of end.world.nodes) {
      const database = getKvState(state)?.database ?? [];
      for (let key = 0; key < 10; key++) {
        const puts = end.facts.calls.filter((call) => call.op === 'put' && call.key === `${key}`);
        expect(puts).toHaveLength(2);
        expect(lookUpKey(database, `${key}`) === puts[1]?.value).toBe(true);
      }
    }
  },
  't-k03-partition.json': (end) => {
    const [waited] = end.facts.calls.filter(({ op, clerk }) => op === 'get' && clerk === 102);
    expect(waited?.result).toBe('15');
  },
  't-k04-unreliable.json': (end) => {
    expect(repeated(end).length).toBeGreaterThan(0);
    const reads = readsOf(end, 'k', 3);
    expect(new Set(reads).size).toBe(1);
    const pieces = reads[0]?.match(/x \d \d y/g) ?? [];
    expect(pieces.join('')).toBe(reads[0]);
    expect(pieces.length).toBe(25);
    for (let client = 0; client < 5; client++) {
      expect(pieces.filter((piece) => piece.startsWith(`x ${client}`))).toEqual(
        [0, 1, 2, 3, 4].map((n) => `x ${client} ${n} y`),
      );
    }
  },
  't-k05-hole.json': (end) => {
    expect(noOps(end).length).toBeGreaterThan(0);
  },
  't-k06-many-partition.json': (end) => {
    expect(repeated(end).length).toBeGreaterThan(0);
    expect(noOps(end).length).toBeGreaterThan(0);
  },
};

test('all six exist', () => {
  expect(files).toEqual(Object.keys(MEANT));
});

describe.each(files)('%s', (name) => {
  const { cluster } = load(name);
  const seeds = SEEDS[name] as number;

  // The fast tier plays each file once already, to compare its hash with the release.
  const fast = 0;

  testSeeds(
    'passes, and what its clerks saw has one order',
    seeds,
    (i) => {
      const end = play(name, cluster.seed + i);
      const { calls } = end.facts;
      expect(end.violations).toEqual([]);
      expect(calls.filter(({ returnedAt }) => returnedAt === null)).toEqual([]);
      expect(checkLinearizability(toLinearizabilityHistory(calls)).verdict).toBe('linearizable');
      MEANT[name]?.(end);
    },
    fast,
  );
});

test('every file ends with its own check of the history', () => {
  for (const name of files) {
    expect(load(name).script.at(-1)).toMatchObject({
      verb: 'expect',
      arg: { safe: true, linearizable: true },
    });
  }
});
