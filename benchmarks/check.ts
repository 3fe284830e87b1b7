import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { printTable, show } from './report';
import { type TraceWorkload, writeTrace } from './traceWorkload';

// `npm run bench:check`: measures `paxoscope check` on traces of 1× and 10× size.

/** At 1×. */
const WORKLOADS: Readonly<Record<string, TraceWorkload>> = {
  'JSON, 1 MB values': { format: 'json', instances: 2, valueLength: 1_000_000 },
  'JSON, short values': { format: 'json', instances: 2_174, valueLength: 12 },
  DSLabs: { format: 'dslabs', instances: 2_174, valueLength: 12 },
};

// Builds in another process, because on Linux a child's peak memory starts at its parent's size.
const build = "import('./scripts/build/build.mjs').then((build) => build.buildCommands())";
execFileSync(process.execPath, ['--eval', build]);

const command = join('dist-commands', 'check.js');
const reportUsage = new URL('reportUsage.mjs', import.meta.url).href;
const folder = mkdtempSync(join(tmpdir(), 'paxoscope-bench-'));

function measure(workload: TraceWorkload) {
  const file = join(folder, 'trace.log');
  const lines = writeTrace(file, workload);
  const args = ['--import', reportUsage, command, '--json', file];
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (!stdout.includes(`"line":${lines},`))
    throw new Error(`The violation on the last line was not found: ${stdout}${stderr}`);
  const usage: { seconds: number; megabytes: number } = JSON.parse(stderr);
  return { ...usage, size: `${show(lines)} lines, ${show(statSync(file).size / 1e6)} MB` };
}

try {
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
} finally {
  rmSync(folder, { recursive: true });
}
