import { createRun, type Snapshot } from '../src/engine/scenario/run.ts';
import type { ClusterEvent, ClusterOutcome } from '../src/protocols/api/world.ts';
import { createHistory } from '../src/simulator/history.ts';
import { getCpuTimeMs } from './cpu.ts';
import type { Measurement } from './report.ts';
import { createBenchmarkScenario, createWorkload, type WorkloadOptions } from './workload.ts';

const DELIVERIES = 100_000;
const WARM_UP = 20_000;
const BEST_OF = 3;

/** Messages delivered per second without a UI, including safety checks and history. */
export function measureHeadlessThroughput(): number {
  deliver(WARM_UP);
  return (
    (1000 * DELIVERIES) / Math.min(...Array.from({ length: BEST_OF }, () => deliver(DELIVERIES)))
  );
}

/** Returns CPU milliseconds, including garbage collection. */
function deliver(deliveries: number): number {
  const run = createRun(createBenchmarkScenario());
  const history = createHistory<Snapshot, ClusterEvent, ClusterOutcome>(run.initial, run);
  const choose = createWorkload();
  const begun = getCpuTimeMs();
  let tip = 0;
  for (let delivered = 0; delivered < deliveries;) {
    const event = choose(history.stateAt(tip).world);
    tip = history.extend(tip, event);
    if (event.type === 'deliver') delivered++;
  }
  return getCpuTimeMs() - begun;
}

const SAMPLE_EVENTS = 5000;

/** Measures how the cost per event grows with run length, cluster size and log size. */
export function measureEventCostScaling(): Measurement[] {
  const cost = (what: string, reached: number): Measurement => ({
    what,
    reached,
    unit: 'µs an event',
  });
  const long = costsAt([10_000, 100_000, 300_000], { peers: 5, collectsGarbage: true });
  const wide = [3, 5, 9].map((peers) => {
    const [at] = costsAt([20_000], { peers, collectsGarbage: true });
    return cost(`${peers} servers`, at?.microseconds ?? Number.NaN);
  });
  const full = costsAt([10_000, 50_000, 100_000], { peers: 5, collectsGarbage: false });
  return [
    ...long.map(({ events, microseconds }) => cost(`after ${events} events`, microseconds)),
    ...wide,
    ...full.map(({ instances, microseconds }) =>
      cost(`${instances} instances, none forgotten`, microseconds),
    ),
  ];
}

/** Cost per event just before each of the given event counts, all in one run. */
function costsAt(eventCounts: readonly number[], load: WorkloadOptions) {
  const run = createRun(createBenchmarkScenario(load));
  const history = createHistory<Snapshot, ClusterEvent, ClusterOutcome>(run.initial, run);
  const choose = createWorkload(load);
  let tip = 0;
  const playTo = (events: number) => {
    while (tip < events) tip = history.extend(tip, choose(history.stateAt(tip).world));
  };
  return eventCounts.map((events) => {
    playTo(events - SAMPLE_EVENTS);
    const begun = getCpuTimeMs();
    playTo(events);
    const microseconds = (1000 * (getCpuTimeMs() - begun)) / SAMPLE_EVENTS;
    return { events, microseconds, instances: history.stateAt(tip).facts.instances.size };
  });
}
