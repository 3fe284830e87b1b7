// The slowest table for the solver of the Practice screen, and the reasons for its noes: `npm run bench -- reachable`.

import { cpus } from 'node:os';
import { range } from 'd3-array';
import { answerTable } from '../src/coursework/practice/answer.ts';
import { findProblem } from '../src/coursework/practice/problems.ts';
import { SERIES_LENGTH } from '../src/coursework/practice/series.ts';
import { formatTable, type VoteTable } from '../src/coursework/practice/table.ts';
import { FIRST_HARD_POSITION } from '../src/coursework/practice/tableProblems.ts';
import { getCpuTimeMs } from './cpu.ts';

const SIZE = 5;
const SEEDS = 40;

/** Every way to give the acceptors values, up to renaming them. */
const valuePatterns = range(SIZE).reduce<number[][]>(
  (patterns) =>
    patterns.flatMap((start) => range(Math.max(-1, ...start) + 2).map((next) => [...start, next])),
  [[]],
);

// Long gaps allow the most histories. Bit i says whether acceptor i + 1 has a ballot of its own.
const ballotPatterns = range(2 ** (SIZE - 1)).map((bits) =>
  range(SIZE).map((i) => 199 * (1 + range(i).filter((bit) => bits & (1 << bit)).length)),
);

const tables = valuePatterns.flatMap((values) =>
  ballotPatterns.map((ballots) =>
    ballots.map((ballot, i) => ({ ballot, value: 'vwxyz'.charAt(values[i] ?? 0) })),
  ),
);

function measure(table: VoteTable): number {
  const start = getCpuTimeMs();
  answerTable(table);
  return getCpuTimeMs() - start;
}

const cold = measure(tables.at(-1) ?? []);
const results = tables
  .map((table) => ({ table, ms: Math.min(...range(3).map(() => measure(table))) }))
  .sort((a, b) => b.ms - a.ms);
console.log(`${cpus()[0]?.model}, Node ${process.version}; CPU time, best of 3`);
console.log(`${tables.length} tables, median ${results[tables.length >> 1]?.ms.toFixed(1)} ms`);
for (const { table, ms } of results.slice(0, 3))
  console.log(`${ms.toFixed(1)} ms  ${formatTable(table)}`);
console.log(`first call, with five values and five ballots: ${cold.toFixed(1)} ms`);

const reasons = range(SEEDS).flatMap((seed) =>
  range(SERIES_LENGTH + 1)
    .slice(FIRST_HARD_POSITION)
    .flatMap((position) => {
      const problem = findProblem(`table-${seed}-${position}`);
      return (problem?.kind === 'table' && answerTable(problem.table).reason?.kind) || [];
    }),
);
console.log(`${reasons.length} noes in ${SEEDS} series, from problem ${FIRST_HARD_POSITION} on`);
for (const kind of new Set(reasons))
  console.log(`${reasons.filter((it) => it === kind).length}  ${kind}`);
