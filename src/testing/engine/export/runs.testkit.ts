import * as fc from 'fast-check';
import type { ExportResult } from '#engine/export/boundedBuffer';
import type { RecordedRun, RecordedStep, StepDescriber } from '#engine/export/recordedRun';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun } from '#engine/scenario/run';
import { MAX_RUN_EVENTS } from '#engine/scenario/sharing/replay';
import { scenario } from '../scenario/cluster.testkit.ts';
import {
  arbitraryCluster,
  arbitraryDelayedTurns,
  type InteractiveRun,
  playInteractiveRun,
  scenarioWithCluster,
} from '../scenario/interactiveRuns.testkit.ts';

// Runs for export tests: random ones with random user actions, and ones with texts meant to break a
// format.

/** Converts a generated run to a `RecordedRun`, by replaying each event to get its outcome. */
export function toRecordedRun({ run, events, snapshots }: InteractiveRun): RecordedRun {
  const steps = events.map((event, i): RecordedStep => {
    const { state, record } = run.step(snapshots[i] as InteractiveRun['snapshots'][0], event);
    return { event, outcome: record, after: state };
  });
  return { scenario: run.scenario, initial: run.initial, steps };
}

/**
 * Generates random runs of basic Paxos and Multi-Paxos, with and without clients, including user
 * actions.
 */
export const anyRun: fc.Arbitrary<RecordedRun> = fc
  .tuple(arbitraryCluster, arbitraryDelayedTurns(16, 10))
  .map(([cluster, turns]) =>
    toRecordedRun(playInteractiveRun(scenarioWithCluster(cluster), turns)),
  );

/** Describes a step by its event type and the ids of the rules that fired, without any prose. */
export const describeByRuleIds: StepDescriber = ({ event, outcome }) =>
  [event.type, ...outcome.explanations.map(({ rule }) => rule)].join(' ');

/** Texts that have a special meaning in at least one export format, for testing escaping. */
export const HOSTILE_TEXTS: readonly string[] = [
  '<img src=x onerror=alert(1)>',
  '</script><script>alert(1)</script>',
  '"quotes" and \\backslashes\\ and \'more\'',
  '__proto__',
  'constructor',
  'two\nlines\r\nand\u2028more\u2029',
  'S1 {"S1":99}',
  'x\nS9 {"S9":1}',
  '%%{init: {"securityLevel":"loose"}}%%',
  'a;b#c:d%%e{f}`g`$h$',
  'end',
  'style x:#60;y',
  '}],"traceEvents":[{"ph":"X"}',
  '\u0000\u0007\u001b[31m',
  'half \ud83d of a sign, and \udc00 the other',
  '漢字 🙂 \u202eright to left',
  '{:type :ok} #inst "2020" \\u0041',
  '',
];

/**
 * Records a run in which clients put `value` under `key`, append it once more, and then read the
 * key.
 */
export function createKvRun(
  value: string,
  protocol: 'basic' | 'multi' = 'basic',
  key = value,
): RecordedRun {
  const calls = [
    { call: { clerk: 'C1', op: 'put', key, value, wait: 10_000 } },
    { call: { clerk: 'C1', op: 'append', key, value, wait: 10_000 } },
    { call: { clerk: 'C2', op: 'get', key, wait: 10_000 } },
  ];
  const ready = protocol === 'multi' ? [{ run: 400 }] : [];
  return recordRun(scenario([...ready, ...calls], { protocol, clerks: 2 }));
}

/** Records a run without clients in which S1 is asked to propose `value`. */
export function createStartRun(value: string): RecordedRun {
  const script = [{ start: { peer: 'S1', seq: 0, value } }, { run: 200 }];
  return recordRun(scenario(script));
}

const encoder = new TextEncoder();

export function roundTripUtf8(text: string): string {
  return new TextDecoder('utf-8', { fatal: true }).decode(encoder.encode(text));
}

export const getByteSize = ({ text }: ExportResult) => encoder.encode(text).length;

/** Groups the items by key, and keeps their order within each group. */
export function groupBy<T, K>(items: readonly T[], keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** Runs a scenario until its script has ended, or nothing more happens. */
export function recordRun(scenario: Scenario, maxEvents = MAX_RUN_EVENTS): RecordedRun {
  const run = createRun(scenario);
  const steps: RecordedStep[] = [];
  let snapshot = run.initial;
  while (!run.isFinished(snapshot) && steps.length < maxEvents) {
    const event = run.next(snapshot);
    if (event === null) break;
    const { state, record } = run.step(snapshot, event);
    steps.push({ event, outcome: record, after: state });
    snapshot = state;
  }
  return { scenario, initial: run.initial, steps };
}
