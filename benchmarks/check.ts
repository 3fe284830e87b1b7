import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from 'd3-array';
import { printComparison, printTable, show } from './report.ts';
import { type TraceWorkload, writeTrace } from './traceWorkload.ts';

// `npm run bench -- check`: measures `paxoscope check` on traces of 1× and 10× size. With the
// `dist-commands` folder of another build as its argument, it compares the two at 4×.

/** At 1×. */
const WORKLOADS: Readonly<Record<string, TraceWorkload>> = {
  'JSON, 1 MB values': { format: 'json', instances: 2, valueLength: 1_000_000 },
  'JSON, short values': { format: 'json', instances: 2_174, valueLength: 12 },
  'JSON, many integer ballots': {
    format: 'json',
    instances: 110,
    valueLength: 12,
    duel: 'integers',
  },
  'JSON, many clock ballots': { format: 'json', instances: 110, valueLength: 12, duel: 'times' },
  DSLabs: { format: 'dslabs', instances: 2_174, valueLength: 12 },
};

// Builds in another process, because on Linux a child's peak memory starts at its parent's size.
const build = "import('./scripts/build/build.ts').then((build) => build.buildCommands())";
execFileSync(process.execPath, ['--eval', build]);

const [otherCommands] = process.argv.slice(2);
const reportUsage = new URL('reportUsage.ts', import.meta.url).href;
const folder = mkdtempSync(join(tmpdir(), 'paxoscope-bench-'));

function measure(workload: TraceWorkload, commands = 'dist-commands') {
  const file = join(folder, 'trace.log');
  const lines = writeTrace(file, workload);
  const args = ['--import', reportUsage, join(commands, 'check.js'), '--json', file];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (!stdout.includes(`"line":${lines},`))
    throw new Error(`The violation on the last line was not found: ${stdout}${stderr}`);
  const usage: { seconds: number; megabytes: number } = JSON.parse(stderr);
  return { ...usage, size: `${show(lines)} lines, ${show(statSync(file).size / 1e6)} MB` };
}

const COMPARED_RUNS = 3;

function compareWith(commands: string): void {
  for (const [name, small] of Object.entries(WORKLOADS)) {
    const workload = { ...small, instances: 4 * small.instances };
    const runs = Array.from({ length: COMPARED_RUNS }, () => ({
      own: measure(workload),
      other: measure(workload, commands),
    }));
    const getMedians = (key: 'seconds' | 'megabytes') =>
      [
        median(runs, ({ own }) => own[key]) ?? 0,
        median(runs, ({ other }) => other[key]) ?? 0,
      ] as const;
    printComparison(`${name}, ${runs[0]?.own.size}`, [
      { what: 'CPU time, s', values: getMedians('seconds') },
      { what: 'peak memory, MB', values: getMedians('megabytes') },
    ]);
  }
}

function measureScaling(): void {
  const rows = Object.entries(WORKLOADS).map(([name, workload]) => {
    const small = measure(workload);
    const large = measure({ ...workload, instances: 10 * workload.instances });
    return [
      name,
      large.size,
      `${show(small.seconds)} s, ${show(large.seconds)} s`,
      show(large.seconds / small.seconds),
      `${show(small.megabytes)} MB, ${show(large.megabytes)} MB`,
    ];
  });
  printTable(
    ['trace', 'size at 10×', 'CPU time at 1×, 10×', 'ratio', 'peak memory at 1×, 10×'],
    rows,
  );
}

try {
  if (otherCommands) compareWith(otherCommands);
  else measureScaling();
} finally {
  rmSync(folder, { recursive: true });
}
