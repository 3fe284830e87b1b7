import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ClusterEvent } from '#protocols/api/world';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import {
  arbitraryCluster,
  arbitraryDelayedTurns,
  collectDeviations,
  generateTurns,
  type InteractiveRun,
  playInteractiveRun,
  scenarioWithCluster,
} from '#testing/engine/scenario/interactiveRuns.testkit';
import { sampleCases, scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { decodeScenario, type Scenario, type Step } from '../../format/index.ts';
import { createRun, type Snapshot } from '../../run.ts';
import { runToVerdict } from '../../verdict.ts';
import { runGeneratorToEnd } from '../replay.ts';
import { type Recording, type RecordingOptions, recordAsScenario } from './recordAsScenario.ts';

function read(text: string): Scenario {
  const decoded = decodeScenario(text);
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

/** The recording reproduces the run event by event, even when played strictly. */
function expectTheSame(
  { run, path, events, hash }: InteractiveRun,
  options?: RecordingOptions,
): void {
  const {
    text,
    scenario: written,
    ending,
    refused,
  } = runGeneratorToEnd(recordAsScenario(run, path, options));
  expect({ refused, stopped: ending.stopped }).toEqual({ refused: null, stopped: null });
  expect(read(text)).toEqual(written);
  const { verdict, ...narrated } = runToVerdict(written);
  expect({ verdict, events: narrated.events, hash: narrated.hash }).toEqual({
    verdict: 'pass',
    events: events.length,
    hash,
  });
}

/** Values of a million characters. */
const HEAVY = ['d11-garbage.json', 't-k02-done.json', 't-p05-forget-memory.json'];

describe('a recording reproduces the run:', () => {
  test('random interactive runs of both protocols', async () => {
    let actions = 0;
    await fc.assert(
      fc.property(arbitraryCluster, arbitraryDelayedTurns(25, 12), (cluster, turns) => {
        const lecture = playInteractiveRun(scenarioWithCluster(cluster), turns);
        actions += lecture.path.deviations.length;
        expectTheSame(lecture);
      }),
      { numRuns: scaleCount(100) },
    );
    expect(actions).toBeGreaterThan(scaleMinimum(900));
  });

  describe.each([
    ['start here', '.'],
    ['multi', 'multi'],
    ['mit-paxos', 'mit-paxos'],
    ['mit-kvpaxos', 'mit-kvpaxos'],
    ['dslabs', 'dslabs'],
  ])('%s', (_name, folder) => {
    const { files, load } = getBundledScenarios(folder);
    // Long scenarios are recorded only in part.
    for (const file of sampleCases(files.filter((name) => name !== 'index.json')))
      test(`${file}, with random actions`, () => {
        const max = HEAVY.includes(file) ? 100 : 500;
        expectTheSame(playInteractiveRun(load(file), generateTurns(6, max / 3, file.length), max));
      });
  });
});

/**
 * Records a three-peer run with these user actions, each after the given number of further events.
 */
function recordingOf(
  actions: readonly (readonly [rest: number, act: object, late?: number])[],
  script: readonly unknown[] = [],
  cluster: object = {},
): Recording & { readonly lines: readonly Step[] } {
  const run = createRun(scenario(script, cluster), { lenient: true });
  const events: ClusterEvent[] = [];
  let snapshot: Snapshot = run.initial;
  const happen = (event: ClusterEvent) => {
    events.push(event);
    snapshot = run.step(snapshot, event).state;
  };
  for (const [rest, action, late = 0] of actions) {
    for (let i = 0; i < rest; i++) happen(run.next(snapshot) as ClusterEvent);
    happen({ ...action, at: snapshot.world.now + late } as ClusterEvent);
  }
  const path = { deviations: collectDeviations(run, events), length: events.length };
  const recording = runGeneratorToEnd(recordAsScenario(run, path));
  return { ...recording, lines: recording.scenario.script };
}

const call = (node: number, request: object) => ({ type: 'call', node, request });
const start = call(1, { type: 'start', seq: 0, value: 'x' });
const steady = { network: { delay: [10, 10] } };

describe('a recording contains', () => {
  test('actions timed to the microsecond, and fully specified message matches', () => {
    const { lines } = recordingOf([
      [0, start, 1_234],
      [0, { type: 'drop', wire: 2 }],
      [0, { type: 'duplicate', wire: 1 }],
      [0, { type: 'hold', wire: 3 }, 1],
    ]);
    const prepare = { kind: 'prepare', from: 'S1', seq: 0, ballot: '1.S1' };
    expect(lines).toEqual([
      { verb: 'start', at: 1.234, arg: { peer: 'S1', seq: 0, value: 'x' } },
      { verb: 'drop', at: 1.234, arg: { ...prepare, to: 'S3', nth: 1 } },
      { verb: 'duplicate', at: 1.234, arg: { ...prepare, to: 'S2', nth: 1 } },
      { verb: 'hold', at: 1.235, arg: { ...prepare, to: 'S2', nth: 2 } },
    ]);
  });

  test('events are counted where several happen at one time', () => {
    const { lines } = recordingOf(
      [
        [0, start],
        [2, { type: 'crash', node: 3 }],
      ],
      [],
      steady,
    );
    expect(lines.slice(1)).toEqual([
      { verb: 'run', arg: { events: 2 } },
      { verb: 'kill', at: 10, arg: { peer: 'S3' } },
    ]);
  });

  test.each([
    [{ type: 'heal' }, 20_000, { verb: 'heal', arg: true, at: 30 }],
    [{ type: 'wait' }, 10_000, { verb: 'run', arg: { ms: 0 }, at: 20 }],
  ])('"first" for %j, which comes before events that are due', (action, late, step) => {
    const { lines, text } = recordingOf(
      [
        [0, start],
        [1, action, late],
        [2, { type: 'heal' }],
      ],
      [],
      steady,
    );
    expect(lines.filter(({ first }) => first)).toEqual([{ ...step, first: true }]);
    expect(runToVerdict(read(text))).toMatchObject({ verdict: 'pass', events: 6 });
  });

  test('a timer fired manually just as it fired by itself is recorded as firing twice', () => {
    const fire = { type: 'fire', node: 1, timer: 'heartbeatCheck' };
    const multi = { protocol: 'multi', peers: 2, ...steady };
    const run = createRun(scenario([], multi), { lenient: true });
    const first = run.next(run.initial) as Extract<ClusterEvent, { type: 'fire' }>;
    const { lines } = recordingOf([[1, { ...fire, node: first.node }]], [], multi);
    expect(lines).toEqual([
      { verb: 'run', arg: { events: 1 } },
      {
        verb: 'fire',
        at: first.at / 1000,
        arg: { peer: `S${first.node}`, timer: 'heartbeatCheck' },
      },
    ]);
  });

  test('a workload is one action, and a clerk’s timer is fired by its name', () => {
    const get = { op: 'get', key: 'k', value: '', servers: [1, 2, 3] };
    const put = { op: 'put', key: 'k', value: 'v', servers: [3], pauseMs: 5 };
    const { lines, ending } = recordingOf(
      [
        [0, call(101, { type: 'workload', calls: [get, put] })],
        [0, { type: 'fire', node: 101, timer: 'clerkRetry' }],
      ],
      [],
      { clerks: 1 },
    );
    expect(ending.stopped).toBeNull();
    expect(lines).toEqual([
      {
        verb: 'workload',
        at: 0,
        arg: {
          clerk: 'C1',
          calls: [
            { op: 'get', key: 'k' },
            { op: 'put', key: 'k', value: 'v', to: ['S3'], pause: 5 },
          ],
        },
      },
      { verb: 'fire', at: 0, arg: { peer: 'C1', timer: 'clerkRetry' } },
    ]);
  });

  test('the script’s actions and captions keep their positions; its waits and checks are dropped', () => {
    const ask = { question: 'q', options: ['a', 'b'], answer: 0, because: 'c' };
    const script = [
      { say: 'begin' },
      { start: { peer: 'S1', seq: 0, value: 'x' } },
      { note: 'for authors' },
      { until: { when: { sent: { kind: 'promise', is: 2 } }, within: 100 } },
      { say: 'promised' },
      { ask },
      { expect: { safe: true } },
      { run: 3 },
      { kill: 'S3' },
    ];
    const { lines } = recordingOf([[6, { type: 'heal' }]], script, steady);
    expect(lines).toEqual([
      { verb: 'say', arg: { text: 'begin' } },
      { verb: 'start', at: 0, arg: { peer: 'S1', seq: 0, value: 'x' } },
      { verb: 'note', arg: 'for authors' },
      { verb: 'run', arg: { events: 2 } },
      { verb: 'say', arg: { text: 'promised' } },
      { verb: 'ask', arg: ask },
      { verb: 'run', at: 13, arg: { ms: 0 } },
      { verb: 'kill', at: 13, arg: { peer: 'S3' } },
      { verb: 'heal', at: 20, arg: true },
    ]);
  });

  test('captions at their positions', () => {
    const lecture = playInteractiveRun(scenarioWithCluster({ seed: 3 }), generateTurns(8, 10, 3));
    const last = lecture.events.length;
    const narration = [0, 3, 3, 4, last, last + 1].map((eventIndex) => ({
      eventIndex: eventIndex,
      text: `at ${eventIndex}`,
    }));
    expectTheSame(lecture, { narration });
    const { scenario: narrated } = runGeneratorToEnd(
      recordAsScenario(lecture.run, lecture.path, { narration }),
    );
    const run = createRun(narrated);
    let snapshot = run.initial;
    const heard = [
      snapshot,
      ...lecture.events.map((event) => (snapshot = run.step(snapshot, event).state)),
    ];
    const captions = heard.map(
      ({ cue }) => cue.saying !== null && narrated.script[cue.saying]?.arg,
    );
    expect(captions.map((caption) => caption && 'text' in caption && caption.text)).toEqual(
      heard.map(
        (_, eventIndex) =>
          `at ${eventIndex === last ? last : eventIndex > 3 ? 4 : eventIndex === 3 ? 3 : 0}`,
      ),
    );
  });

  test('a title and a summary', () => {
    const { run, path } = playInteractiveRun(scenarioWithCluster({}), []);
    expect(runGeneratorToEnd(recordAsScenario(run, path)).scenario).toMatchObject({
      title: 'A test (recorded)',
    });
    const named = runGeneratorToEnd(recordAsScenario(run, path, { title: 'Mine', summary: 'Why' }));
    expect(read(named.text)).toMatchObject({ title: 'Mine', summary: 'Why' });
    expect(runGeneratorToEnd(recordAsScenario(run, path, { title: '' })).refused).toMatchObject({
      pointer: '/title',
    });
  });
});

describe('the recording ends with a reason at an event that a script cannot express:', () => {
  test.each<[reason: string, act: object, late?: number]>([
    ['a script cannot wait for zero time', { type: 'wait' }],
    [
      'a script cannot express this "crash" event',
      { type: 'crash', node: 1, storage: 'kept', more: 1 },
    ],
  ])('%s', (stopped, action, late = 0) => {
    const { ending, text, refused } = recordingOf(
      [
        [0, start],
        [1, action, late],
        [2, { type: 'heal' }],
      ],
      [],
      steady,
    );
    expect({ ending, refused }).toMatchObject({
      ending: { stopped, eventIndex: 2 },
      refused: null,
    });
    expect(runToVerdict(read(text))).toMatchObject({ verdict: 'pass', events: 2 });
  });

  test('a run that stops is recorded up to there', () => {
    const { run, path } = playInteractiveRun(scenarioWithCluster({}), []);
    const recording = runGeneratorToEnd(recordAsScenario(run, { ...path, length: 3 }));
    expect(recording.ending).toMatchObject({
      eventIndex: 0,
      stopped: expect.stringContaining('nothing'),
    });
  });
});
