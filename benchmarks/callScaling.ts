import { decodeScenario, type Scenario } from '../src/engine/scenario/format/index.ts';
import { createRun, type Snapshot } from '../src/engine/scenario/run.ts';
import type { ProtocolName } from '../src/protocols/api/settings.ts';
import { getCpuTimeMs } from './cpu.ts';
import type { Measurement } from './report.ts';

const CALLS = 6000;
const CLERKS = ['C1', 'C2', 'C3'];
const ROUNDS = 5;
const MEASURED_EVENTS = 2000;
/** Not measured, because caches are rebuilt after a jump to another part of the run. */
const LEAD_IN_EVENTS = 200;

/** Each clerk alternates puts and gets, on one key of its own or on a new key for every put. */
function createCallScenario(protocol: ProtocolName, hasManyKeys: boolean): Scenario {
  const calls = CLERKS.map((clerk) => {
    const key = hasManyKeys ? `${clerk}-$i` : clerk;
    const script = [
      { call: { clerk, op: 'put', key, value: '$i' } },
      { call: { clerk, op: 'get', key } },
    ];
    return { repeat: { times: CALLS / CLERKS.length / script.length, as: 'i', script } };
  });
  const all = CLERKS.map((clerk) => ({ waiting: { clerk, value: false } }));
  const decoded = decodeScenario(
    JSON.stringify({
      format: 'paxoscope/1',
      title: `${CALLS} calls`,
      cluster: { protocol, edition: 2, peers: 3, clerks: CLERKS.length },
      script: [...calls, { until: { when: { all }, within: 3_000_000 } }],
    }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.scenario;
}

/**
 * Compares the cost of events after 10 % and after 90 % of the calls, including safety checks.
 * Both are replayed in turns after the run, so warm-up and other load affect them equally.
 */
export function measureLateEventCost(protocol: ProtocolName, hasManyKeys = false): Measurement[] {
  const run = createRun(createCallScenario(protocol, hasManyKeys));

  function step(snapshot: Snapshot): Snapshot {
    const event = run.next(snapshot);
    if (!event || run.isFinished(snapshot)) throw new Error('The run ended early.');
    return run.step(snapshot, event).state;
  }

  function advance(from: Snapshot, events: number): Snapshot {
    let snapshot = from;
    for (let i = 0; i < events; i++) snapshot = step(snapshot);
    return snapshot;
  }

  let snapshot = run.initial;
  const [early, late] = [0.1, 0.9].map((share): Sample => {
    while (snapshot.facts.calls.length < share * CALLS) snapshot = step(snapshot);
    return { snapshot, ms: 0 };
  }) as [Sample, Sample];
  for (let round = 0; round < ROUNDS; round++)
    for (const sample of [early, late]) {
      const from = advance(sample.snapshot, LEAD_IN_EVENTS);
      const begun = getCpuTimeMs();
      advance(from, MEASURED_EVENTS);
      sample.ms += getCpuTimeMs() - begun;
    }
  const perEvent = ({ ms }: Sample) => ({
    reached: (1000 * ms) / (ROUNDS * MEASURED_EVENTS),
    unit: 'µs an event',
  });
  return [
    {
      what: `${protocol}, ${CALLS} calls${hasManyKeys ? ' on many keys' : ''}, late ÷ early`,
      reached: late.ms / early.ms,
      unit: '×',
    },
    { what: '  early', ...perEvent(early) },
    { what: '  late', ...perEvent(late) },
  ];
}

interface Sample {
  readonly snapshot: Snapshot;
  ms: number;
}
