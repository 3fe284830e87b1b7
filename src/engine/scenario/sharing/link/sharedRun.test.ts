import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { keyedHash } from '#lib/random';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import {
  arbitraryCluster,
  arbitraryDelayedTurns,
  generateTurns,
  type InteractiveRun,
  playInteractiveRun,
  scenarioWithCluster,
  TEST_SELECTION,
  testSelectionSchema,
  toSharedRun,
} from '#testing/engine/scenario/interactiveRuns.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import type { Scenario } from '../../format/index.ts';
import { createRun, type Snapshot } from '../../run.ts';
import { digestSnapshot } from '../digests.ts';
import { replayRunPath, runGeneratorToEnd } from '../replay.ts';
import { decodeRunLink } from './codec.ts';
import type { RunLink } from './linkBody.ts';
import {
  encodeSharedRun,
  matchesSharedSnapshot,
  type ResolvedLink,
  resolveLinkScenario,
  type SharedRun,
} from './sharedRun.ts';

async function textOf(shared: SharedRun<{ kind: 'server'; server: number }>): Promise<string> {
  const encoded = encodeSharedRun(shared, testSelectionSchema);
  if (!encoded.ok) throw new Error(`${encoded.pointer}: ${encoded.reason}`);
  return encoded.text;
}

async function linkOf(text: string): Promise<RunLink<unknown>> {
  const decoded = decodeRunLink(text, testSelectionSchema);
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.link;
}

function opened(link: RunLink<unknown>, own: Scenario | null): ResolvedLink {
  const answer = resolveLinkScenario(link, own);
  if (!answer.ok) throw new Error(`${answer.pointer}: ${answer.reason}`);
  return answer;
}

/** The link opens at exactly the shared snapshot and continues to the end of the branch. */
async function expectOpens(
  text: string,
  { snapshots, events }: InteractiveRun,
  cursor: number,
  own: Scenario | null = null,
): Promise<void> {
  const link = await linkOf(text);
  const { scenario: shared, changed } = opened(link, own);
  expect({ ...link, changed }).toMatchObject({ changed: false, cursor, selection: TEST_SELECTION });
  const run = createRun(shared, { lenient: true });
  const seen = [run.initial];
  const ending = runGeneratorToEnd(
    replayRunPath(run, link.path, (before, event) => {
      const { state } = run.step(before, event);
      seen.push(state);
      return state;
    }),
  );
  expect(ending).toMatchObject({ eventIndex: events.length, stopped: null });
  expect(matchesSharedSnapshot(link, seen[cursor] as Snapshot)).toBe(true);
  for (const depth of [cursor, events.length])
    expect(digestSnapshot(seen[depth] as Snapshot)).toBe(
      digestSnapshot(snapshots[depth] as Snapshot),
    );
}

describe('a run of over a minute with a hundred user actions', { tags: ['slow'] }, () => {
  test.each([
    ['.', 'opening', 1],
    ['multi', 'kill-the-leader', 2],
  ])(
    'on %s/%s, action seed %i: fewer than 2000 characters open at the same snapshot',
    async (folder, id, seed) => {
      const { cluster, ...lesson } = getBundledScenarios(folder).load(`${id}.json`);
      // In edition 1 every Start sends messages, so the run never goes idle.
      const own = { ...lesson, cluster: { ...cluster, edition: 1 as const } };
      const lecture = playInteractiveRun(own, generateTurns(125, 30, seed));
      expect(lecture.path.deviations.length).toBeGreaterThanOrEqual(100);
      expect(lecture.snapshots.at(-1)?.world.now).toBeGreaterThan(60_000_000);
      const cursor = lecture.events.length - 7;
      const text = await textOf(toSharedRun(lecture, cursor, { id: `x/${id}`, scenario: own }));
      expect(text.length).toBeLessThan(2000);
      await expectOpens(text, lecture, cursor, own);
    },
  );
});

testCases(
  'random interactive runs of both protocols open at the same snapshot, wherever the cursor is',
  60,
  async (numRuns) => {
    await fc.assert(
      fc.property(
        arbitraryCluster,
        arbitraryDelayedTurns(15, 10),
        fc.nat(),
        async (cluster, turns, pick) => {
          const lecture = playInteractiveRun(scenarioWithCluster(cluster), turns);
          const cursor = pick % lecture.snapshots.length;
          await expectOpens(await textOf(toSharedRun(lecture, cursor)), lecture, cursor);
        },
      ),
      { numRuns },
    );
  },
);

describe('a bundled scenario', () => {
  const own = getBundledScenarios('multi').load('kill-the-leader.json');
  const origin = { id: 'multi/kill-the-leader', scenario: own };
  const turns = generateTurns(10, 10, 5);
  const otherwise = (cluster: object): Scenario => ({
    ...own,
    cluster: { ...own.cluster, ...cluster },
  });

  test.each<[what: string, cluster: object]>([
    ['another seed', { seed: 4_000_000_000 }],
    ['another policy', { preemption: 'backoff', timers: { ...own.cluster.timers, backoff: 300 } }],
    ['all else', { storage: 'volatile', network: { ...own.cluster.network, loss: 0.25 } }],
  ])('is set up with %s', async (_what, cluster) => {
    const lecture = playInteractiveRun(otherwise(cluster), turns);
    const text = await textOf(toSharedRun(lecture, 50, origin));
    expect(await linkOf(text)).toMatchObject({ source: { id: origin.id }, setUp: cluster });
    await expectOpens(text, lecture, 50, own);
  });

  test('is included in full once it has been modified', async () => {
    for (const other of [otherwise({ peers: 4 }), { ...own, script: own.script.slice(1) }]) {
      const lecture = playInteractiveRun(other, turns);
      const text = await textOf(toSharedRun(lecture, 50, origin));
      expect((await linkOf(text)).source).toHaveProperty('scenario.title', own.title);
      await expectOpens(text, lecture, 50);
    }
  });

  test('that has changed since is detected, along with whether that matters', async () => {
    const lecture = playInteractiveRun(own, turns);
    const link = await linkOf(await textOf(toSharedRun(lecture, 50, origin)));
    const edited = { ...own, title: 'New', script: [{ verb: 'note', arg: '' } as const] };
    expect(opened(link, { ...own, title: 'New', summary: 'New' }).changed).toBe(false);
    expect(opened(link, edited).changed).toBe(true);
    const { snapshot } = runGeneratorToEnd(
      replayRunPath(createRun(edited, { lenient: true }), { ...link.path, length: 50 }),
    );
    expect(matchesSharedSnapshot(link, snapshot)).toBe(false);
  });

  test('is referred to by its id', async () => {
    const link = await linkOf(
      await textOf(toSharedRun(playInteractiveRun(own, turns), 50, origin)),
    );
    expect(link.source).toEqual({ id: origin.id, digest: expect.stringMatching(/^[0-9a-f]{8}$/) });
    expect(resolveLinkScenario(link, null)).toEqual({
      ok: false,
      pointer: '/scenario/0',
      reason: 'no such scenario comes with this page',
    });
  });
});

describe('an event that is impossible in this cluster is rejected with its location:', () => {
  const link: RunLink<null> = {
    source: { scenario: scenario([{ start: { peer: 'S1', seq: 0, value: 'x' } }], { clerks: 1 }) },
    setUp: {},
    path: { deviations: [], length: 0 },
    cursor: 0,
    selection: null,
    check: '00000000',
  };
  type UserAction = RunLink<null>['path']['deviations'][number]['happening'];
  const call = { op: 'get', key: 'k', value: '', servers: [1] } as const;

  test.each<[happening: UserAction, reason: string]>([
    [{ type: 'crash', node: 4 }, 'there is no S4'],
    [{ type: 'rules', broken: ['none-such'] }, 'there is no bug "none-such"'],
    [{ type: 'crash', node: 101 }, 'C1 is not a server'],
    [{ type: 'fire', node: 102, timer: 'x' }, 'there is no C2'],
    [{ type: 'deaf', nodes: [1, 101] }, 'C1 is not a server'],
    [{ type: 'partition', groups: [[1], [2, 1]] }, 'S1 is in two groups'],
    [{ type: 'partition', groups: [[50]] }, 'there is no S50'],
    [{ type: 'cut', link: { from: 2, to: 2 } }, 'S2 has no link to itself'],
    [{ type: 'mend', link: { from: 2, to: 9 } }, 'there is no S9'],
    [
      { type: 'call', node: 1, request: { type: 'propose', value: 'x' } },
      'propose cannot be called at S1',
    ],
    [{ type: 'call', node: 1, request: { type: 'call', call } }, 'call cannot be called at S1'],
    [{ type: 'call', node: 101, request: { type: 'done', seq: 1 } }, 'done cannot be called at C1'],
    [
      {
        type: 'call',
        node: 101,
        request: { type: 'workload', calls: [call, { ...call, servers: [4] }] },
      },
      'there is no S4',
    ],
  ])('%j: %s', (untimedEvent, reason) => {
    const fine = { eventIndex: 0, late: 0, happening: { type: 'heal' } } as const;
    const deviations = [fine, { ...fine, happening: untimedEvent }];
    const answer = resolveLinkScenario({ ...link, path: { deviations, length: 2 } }, null);
    expect(answer).toEqual({ ok: false, pointer: '/deviations/1', reason });
    const run = createRun(opened(link, null).scenario, { lenient: true });
    expect(
      runGeneratorToEnd(
        replayRunPath(run, { deviations: [{ ...fine, happening: untimedEvent }], length: 1 }),
      ),
    ).toMatchObject({
      eventIndex: 0,
      stopped: reason,
    });
  });

  test.each<[setUp: object, pointer: string, reason: RegExp]>([
    [{ peers: 2 }, '/setUp/peers', /^the number of peers cannot be changed$/],
    [{ clerks: 9 }, '/setUp/clerks', /^the number of clerks cannot be changed$/],
    [{ seed: -1 }, '/setUp/seed', /^expected a whole number/],
    [{ network: { loss: 2 } }, '/setUp/network/loss', /^expected a ratio/],
    [{ colour: 'red' }, '/setUp/colour', /^unknown key "colour"/],
    [{ protocol: 'pmmc' }, '/scenario/script/0', /not for the protocol "pmmc"$/],
    [{ protocol: 'multi' }, '/scenario/script/0', /^"start" is not for the protocol "multi"$/],
  ])('a cluster set up as %j', (setUp, pointer, reason) => {
    const answer = resolveLinkScenario({ ...link, setUp: setUp as Record<string, unknown> }, null);
    expect(answer).toEqual({ ok: false, pointer, reason: expect.stringMatching(reason) });
  });
});

describe('no link is created for:', () => {
  const refusal = async (path: Partial<InteractiveRun['path']>, title = 'A test') => {
    const lecture = playInteractiveRun({ ...scenario([]), title }, []);
    const shared = toSharedRun(lecture, 0);
    return encodeSharedRun({ ...shared, path: { ...shared.path, ...path } }, testSelectionSchema);
  };
  const deviationWith = (value: string, eventIndex = 0) =>
    ({
      eventIndex,
      late: 0,
      happening: { type: 'call', node: 1, request: { type: 'start', seq: 0, value } },
    }) as const;
  /** An incompressible string. */
  const noise = (length: number, seed: number) =>
    Array.from({ length }, (_, i) => keyedHash(seed, i).toString(36).slice(-4)).join('');

  test('a run of too many events', async () => {
    expect(await refusal({ length: 1_000_001 })).toMatchObject({ pointer: '/events' });
  });

  test('a value of too many characters', async () => {
    const deviations = [deviationWith('x'.repeat(10_001))];
    expect(await refusal({ deviations, length: 1 })).toMatchObject({
      ok: false,
      pointer: '/deviations/0/2/2/2',
      reason: expect.stringMatching(/^expected a text of at most 10000 characters/),
    });
  });

  test.each([
    ['packed', 80, (i: number) => noise(2_000, i)],
    ['not packed yet', 160, () => 'x'.repeat(9_000)],
  ])('too many characters, %s', async (_when, count, value) => {
    const deviations = Array.from({ length: count }, (_, i) => deviationWith(value(i), i));
    expect(await refusal({ deviations, length: count })).toEqual({
      ok: false,
      pointer: '',
      reason: 'this run is too large for a link; save it as a file',
    });
  });
});
