import { execFileSync } from 'node:child_process';
import { getAvailableBugs } from '../src/engine/scenario/bugCatalogue.ts';
import { playUntilHarm } from '../src/engine/scenario/explore/runPoint.ts';
import { parseScenario } from '../src/engine/scenario/format/decode.ts';
import { scenarioToJson } from '../src/engine/scenario/format/encode.ts';
import type { ClusterSettings } from '../src/engine/scenario/format/index.ts';
import { PROTOCOL_NAMES } from '../src/protocols/registry/protocols.ts';
import {
  askIsItSafe,
  getSandboxCluster,
} from '../src/testing/engine/scenario/safetyQuestion.testkit.ts';
import { getCpuTimeMs } from './cpu.ts';
import { type Measurement, printReport } from './report.ts';

// `npm run bench -- safe`: the time until "Is it still safe?" first answers for an unsafe bug, and the
// time and memory of each correct protocol's whole ladder, with a request in flight in the user's run.

async function measureFirstAnswer(cluster: ClusterSettings): Promise<number> {
  const begun = getCpuTimeMs();
  return new Promise((resolve, reject) => {
    void askIsItSafe(cluster, {
      onSearch(_search, _count, { verdict }) {
        if (verdict === 'safety') resolve(getCpuTimeMs() - begun);
        else reject(new Error(`${cluster.broken} has no answer before the searches`));
      },
      explore: () => new Promise(() => {}),
    });
  });
}

async function measureLadder(cluster: ClusterSettings): Promise<number> {
  const script = [{ run: 1000 }, { call: { clerk: 'C1', op: 'put', key: 'a', value: 'x' } }];
  const empty = scenarioToJson({ title: 'A request', cluster, script: [], origin: [] });
  const own = playUntilHarm(parseScenario({ ...empty, script }));
  const begun = getCpuTimeMs();
  const { verdict } = await askIsItSafe(cluster, {}, own);
  if (verdict !== 'correct') throw new Error(`${cluster.protocol} got the verdict "${verdict}"`);
  return getCpuTimeMs() - begun;
}

const CORRECT = [
  ...PROTOCOL_NAMES.map((protocol) => getSandboxCluster(protocol)),
  getSandboxCluster('multi', { preemption: 'pre-vote' }),
  getSandboxCluster('pmmc', { improvements: ['lease'] }),
];

async function measureSlowestFirstAnswer(): Promise<Measurement> {
  const times: number[] = [];
  for (const protocol of PROTOCOL_NAMES)
    for (const { id, harm, needs } of getAvailableBugs({ protocol, clerks: 1 })) {
      const settings = { broken: [id], improvements: needs ? [needs] : [] };
      if (harm === 'safety')
        times.push(await measureFirstAnswer(getSandboxCluster(protocol, settings)));
    }
  return { what: 'the slowest first answer', reached: Math.max(...times), unit: 'ms' };
}

/** Each ladder has a process of its own, because the peak of memory is known only for a whole process. */
function measureInProcess(
  { protocol, preemption, improvements }: ClusterSettings,
  index: number,
): Measurement[] {
  const args = [...process.execArgv, import.meta.filename, String(index)];
  const [ms, megabytes] = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
  return [
    { what: [protocol, preemption, ...improvements].join(', '), reached: ms, unit: 'ms' },
    { what: '  peak memory, with Node', reached: megabytes, unit: 'MB' },
  ];
}

const asked = CORRECT[Number(process.argv[2])];
if (asked)
  console.log(JSON.stringify([await measureLadder(asked), process.resourceUsage().maxRSS / 1024]));
else printReport([await measureSlowestFirstAnswer(), ...CORRECT.flatMap(measureInProcess)]);
