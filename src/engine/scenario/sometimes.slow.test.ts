import { describe, expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { playUntil, scenario } from '#testing/engine/scenario/cluster.testkit';
import { SOMETIMES_PROPERTIES } from '../safety/properties/sometimes';
import { createRun, type Snapshot } from './run';

// For each reachability property, one bundled scenario that reaches it and one that does not.

const MULTI = getBundledScenarios('multi');
const MIT = getBundledScenarios('mit-paxos');
const KV = getBundledScenarios('mit-kvpaxos');

const played = new Map<string, Snapshot>();

/** The final snapshot of a bundled scenario, cached. */
function endOf(folder: typeof MULTI, file: string): Snapshot {
  const known = played.get(file) ?? folder.play(file, folder.load(file).cluster.seed);
  played.set(file, known);
  return known;
}

function reachedIn({ judged }: Snapshot, id: string): number {
  const place = SOMETIMES_PROPERTIES.findIndex((sometimes) => sometimes.id === id);
  if (place < 0) throw new Error(`no fact "${id}"`);
  return judged.reached[place] as number;
}

const ROWS: readonly [id: string, yes: () => Snapshot, no: () => Snapshot][] = [
  ['chosen', forgetting, duel],
  ['unknown', forgetting, duel],
  ['competed', splitLeader, forgetting],
  ['preempted', splitLeader, forgetting],
  ['adopted', splitLeader, forgetting],
  ['overwritten', splitLeader, forgetting],
  ['overruled', splitLeader, forgetting],
  ['chosen again', splitLeader, forgetting],
  ['hole filled', () => endOf(MULTI, 'hole-takeover.json'), splitLeader],
  ['forgotten', forgetting, splitLeader],
  ['came back', () => endOf(MULTI, 'hole-takeover.json'), splitLeader],
  ['lost', splitLeader, forgetting],
  ['came twice', () => lone({ duplicate: 1 }), () => lone({ duplicate: 0 })],
  ['two leaders', splitLeader, forgetting],
  ['asked again', duel, () => endOf(MULTI, 'stable-leader.json')],
  ['overlapped', duel, () => endOf(KV, 't-k02-done.json')],
  ['counted once', () => endOf(KV, 't-k04-unreliable.json'), duel],
];

function forgetting(): Snapshot {
  return endOf(MIT, 't-p03-forget.json');
}

/** A run in which nothing is ever chosen. */
function duel(): Snapshot {
  return endOf(MULTI, 'duel-retry.json');
}

function splitLeader(): Snapshot {
  return endOf(MULTI, 'split-leader.json');
}

function lone(network: object): Snapshot {
  const run = createRun(scenario([{ start: { peer: 'S1', seq: 0, value: 'x' } }], { network }));
  return playUntil(run, run.initial, 1_000);
}

describe('it is reached in one run and not in another:', () => {
  test.each(ROWS)('%s', (id, yes, no) => {
    const end = yes();
    const step = reachedIn(end, id);
    expect(step).toBeGreaterThan(0);
    expect(step).toBeLessThanOrEqual(end.judged.steps);
    expect(reachedIn(no(), id)).toBe(0);
  });

  test('each has a test case, a unique name and a one-sentence description', () => {
    expect(ROWS.map(([id]) => id).sort()).toEqual(SOMETIMES_PROPERTIES.map(({ id }) => id).sort());
    for (const { says } of SOMETIMES_PROPERTIES) expect(says).toMatch(/^[A-Z][^.]*\.$/);
  });
});
