import { Worker } from 'node:worker_threads';
import { createActorSpace } from '../src/engine/safety/explorer/actors/actorSpace.ts';
import { paxosRegister } from '../src/engine/safety/explorer/models/paxosRegister.testkit.ts';
import type { SearchResult } from '../src/engine/safety/explorer/result.ts';
import { createSearch } from '../src/engine/safety/explorer/search.ts';
import { naiveSearch } from '../src/testing/engine/safety/naive.testkit.ts';
import { getCpuTimeMs } from './cpu.ts';
import { printReport } from './report.ts';

// `npm run bench -- explorer`: measures state-space search speed on a three-server Paxos register. Two
// clients are searched by both the explorer and the naive reference, three clients in a worker. The
// ratio is comparable across machines.

const STATES = { two: 16_668, three: 1_194_428 };
const BEST_OF = 5;

function measureCpuMs(work: () => number, states: number): number {
  const begun = getCpuTimeMs();
  const found = work();
  if (found !== states) throw new Error(`${found} states instead of ${states}`);
  return getCpuTimeMs() - begun;
}

function interned(): number {
  const search = createSearch(createActorSpace(paxosRegister(3, 2)), { now: () => 0 });
  search.run({});
  return search.result.states;
}

const plain = () => naiveSearch(paxosRegister(3, 2)).states;

function inWorker(): Promise<SearchResult<unknown>> {
  const worker = new Worker(new URL('./explorerWorker.ts', import.meta.url));
  return new Promise((resolve, reject) => {
    worker.once('message', resolve);
    worker.once('error', reject);
  });
}

const runs = Array.from({ length: BEST_OF }, () => measureCpuMs(interned, STATES.two));
const fast = Math.min(...runs);
const slow = measureCpuMs(plain, STATES.two);
const result = await inWorker();
if (result.states !== STATES.three) throw new Error(`${result.states} states in the worker`);

printReport([
  { what: '2 clients, the first time', reached: runs[0] as number, unit: 'ms' },
  { what: '  best', reached: fast, unit: 'ms' },
  { what: '  by the plain reference', reached: slow, unit: 'ms' },
  { what: '  which takes longer', reached: slow / fast, unit: 'times' },
  {
    what: '3 clients, in a worker',
    reached: result.generated / result.seconds,
    unit: 'edges/s',
  },
  {
    what: '  memory',
    reached: result.bytes / result.states,
    unit: 'bytes/state',
  },
]);
