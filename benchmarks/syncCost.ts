import { createBranch } from '../src/engine/history/branch.ts';
import { decodeScenario, type Scenario } from '../src/engine/scenario/format/index.ts';
import { createRun } from '../src/engine/scenario/run.ts';
import type { ClusterSettings } from '../src/protocols/api/settings.ts';
import { getCpuTimeMs } from './cpu.ts';
import type { Measurement } from './report.ts';

const CALLS = 2000;
const ROUNDS = 3;

interface Cost {
  readonly ms: number;
  readonly MB: number;
}

/** S3 is down, so nothing is garbage-collected and the attached logs keep growing. */
function createScenario(sync: ClusterSettings['sync']): Scenario {
  const put = { call: { clerk: 'C1', op: 'put', key: 'k', value: '$i' } };
  const decoded = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: `${CALLS} calls`,
      cluster: { protocol: 'multi', edition: 3, peers: 3, clerks: 1, sync },
      script: [
        { kill: 'S3' },
        { repeat: { times: CALLS, as: 'i', script: [put] } },
        { until: { when: { waiting: { clerk: 'C1', value: false } }, within: 3_000_000 } },
      ],
    }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.scenario;
}

function getRetainedBytes(): number {
  if (!globalThis.gc) throw new Error('Run Node with --expose-gc.');
  globalThis.gc();
  return process.memoryUsage().heapUsed;
}

/** Plays the run as the page does, with safety checks, history and a record of every message. */
function measureRun(sync: ClusterSettings['sync']): Cost {
  const run = createRun(createScenario(sync));
  const bytesBefore = getRetainedBytes();
  const begun = getCpuTimeMs();
  const branch = createBranch(run);
  while (!run.isFinished(branch.snapshot) && branch.forward());
  const cost = { ms: getCpuTimeMs() - begun, MB: (getRetainedBytes() - bytesBefore) / 1e6 };
  // Reading the branch last also keeps it alive during the measurement.
  if (branch.snapshot.facts.calls.length < CALLS) throw new Error('The run ended early.');
  return cost;
}

/** Compares the two values of Multi-Paxos's `sync`, by the medians of runs taken in turns. */
export function measureSyncCost(): Measurement[] {
  const rounds = Array.from({ length: ROUNDS }, () => ({
    heartbeats: measureRun('heartbeats'),
    logs: measureRun('logs'),
  }));
  function compare(what: string, unit: keyof Cost): Measurement[] {
    const median = (sync: ClusterSettings['sync']): number =>
      rounds.map((round) => round[sync][unit]).sort((a, b) => a - b)[(ROUNDS - 1) / 2] as number;
    const [logs, heartbeats] = [median('logs'), median('heartbeats')];
    return [
      {
        what: `${what} of ${CALLS} calls with a server down, logs ÷ heartbeats`,
        reached: logs / heartbeats,
        unit: '×',
      },
      { what: '  heartbeats', reached: heartbeats, unit },
      { what: '  logs', reached: logs, unit },
    ];
  }
  return [...compare('time', 'ms'), ...compare('memory', 'MB')];
}
