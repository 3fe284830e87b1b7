import { range } from 'd3-array';
import * as fc from 'fast-check';
import { formatTable, getSubsets, type VoteTable } from './table.ts';

interface World {
  readonly votes: VoteTable;
  readonly chosen: string | null;
  readonly ballots: number;
}

export const highestOf = (votes: VoteTable, set: readonly number[]) =>
  set.map((i) => votes[i]).reduce((a, b) => ((b?.ballot ?? 0) > (a?.ballot ?? 0) ? b : a));

/**
 * Enumerates the Paxos histories that could have produced a table of the acceptors' latest votes.
 * It tries majorities of every size, every set of voters, and also a value that is not in the
 * table. `stuckAt` is the first ballot that no history can get past, or null if the table is
 * possible.
 */
export function enumerate(table: VoteTable): { worlds: World[]; stuckAt: number | null } {
  const sets = getSubsets(range(table.length));
  const majorities = sets.filter((set) => 2 * set.length > table.length);
  const values = [...new Set(table.map((vote) => vote?.value ?? 'other')), 'other'];
  const latest = table.map((vote) => vote?.ballot ?? 0);
  let worlds: World[] = [{ votes: table.map(() => null), chosen: null, ballots: 0 }];
  for (let ballot = 1; ballot <= Math.max(...latest); ballot++) {
    const next = new Map<string, World>();
    const voterSets = sets.filter((set) =>
      latest.every((it, i) => (set.includes(i) ? it >= ballot : it !== ballot)),
    );
    for (const world of worlds) {
      const forced = majorities.flatMap((set) => highestOf(world.votes, set)?.value ?? values);
      for (const value of new Set(forced))
        for (const voters of voterSets) {
          if (table.some((vote) => vote?.ballot === ballot && vote.value !== value)) continue;
          const votes = world.votes.map((old, i) => (voters.includes(i) ? { ballot, value } : old));
          const chosen = 2 * voters.length > table.length ? value : world.chosen;
          const ballots = world.ballots + Math.sign(voters.length);
          const key = `${formatTable(votes)} ${chosen}`;
          if (ballots < (next.get(key)?.ballots ?? 99)) next.set(key, { votes, chosen, ballots });
        }
    }
    if (next.size === 0) return { worlds, stuckAt: ballot };
    worlds = [...next.values()];
  }
  return { worlds, stuckAt: null };
}

export const tables = (maxBallot: number): fc.Arbitrary<VoteTable> =>
  fc.array(
    fc.option(
      fc.record(
        { ballot: fc.integer({ min: 1, max: maxBallot }), value: fc.constantFrom(...'xxxyyz') },
        { noNullPrototype: true },
      ),
    ),
    { minLength: 3, maxLength: 5 },
  );

export function allTables(size: number, ballots: number, values: string[]): VoteTable[] {
  const votes = range(ballots).flatMap((i) => values.map((value) => ({ ballot: i + 1, value })));
  return range(size).reduce<VoteTable[]>(
    (tables) => tables.flatMap((table) => [null, ...votes].map((vote) => [...table, vote])),
    [[]],
  );
}
