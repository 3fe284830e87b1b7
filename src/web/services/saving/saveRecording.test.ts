// @vitest-environment happy-dom

import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import { runToVerdict } from '#engine/scenario/verdict';
import { createNetworkScenario } from '#engine/session/sandbox/networkRun';
import { scaleCount } from '#testing/lib/scale.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { submitClerkCall } from '../../panels/key-value/clerkCalls.ts';
import { offerExperiments } from '../commands/offeredExperiments.ts';
import { downloadScenario, recordFile } from './saveRecording.ts';

type Page = Awaited<ReturnType<typeof openTestPage>>;

const pick = <T>(list: readonly T[], n: number): T | undefined => list[n % list.length];

const USES = {
  put({ session }, n) {
    const request = { clerk: 101, op: 'put', key: 'a', value: `v${n}` } as const;
    submitClerkCall(session, { ...request, first: null, only: false, autoplay: false });
  },
  deliver({ session, state }, n) {
    const wire = pick(state().snapshot.world.wires, n)?.id;
    if (wire) session.actions.performByHand({ type: 'deliver', wire }, 'Delivered.');
  },
  fire({ session, state }, n) {
    const { node, name: timer } = pick(state().snapshot.world.timers, n) ?? {};
    if (node && timer) session.actions.performByHand({ type: 'fire', node, timer }, 'Fired.');
  },
  crash: ({ session }, n) => session.actions.perform({ type: 'crash', node: 1 + (n % 3) }, ''),
  redirect({ session }, n) {
    const request = { type: 'redirect', servers: [1 + (n % 3)] } as const;
    session.actions.perform({ type: 'call', node: 101, request }, '');
  },
  step({ session }, n) {
    for (let i = 0; i <= n; i++) session.playback.step();
  },
  stepBack: ({ session, state }, n) => session.playback.seek(Math.max(0, state().eventIndex - n)),
  undo: ({ session }) => session.actions.undo(),
} satisfies Record<string, (page: Page, n: number) => unknown>;

const NAMES = [
  ...(Object.keys(USES) as (keyof typeof USES)[]),
  'put',
  'deliver',
  'deliver',
] as const;

async function openFile(text: string): Promise<Page> {
  const page = await openTestPage('view=sandbox');
  let isOpen = false;
  void page.session.scenarios.openText(text).then(() => (isOpen = true));
  while (!isOpen) {
    await new Promise(setImmediate);
    page.frames(1);
  }
  return page;
}

/** A file has another script than its run, so the digest leaves out the script's position. */
const describeRun = ({ session, state }: Page) => ({
  events: Array.from({ length: state().length }, (_, i) => session.record.eventAt(i + 1)),
  eventIndex: state().eventIndex,
  digest: digestSnapshot({ world: state().snapshot.world } as Snapshot),
  problem: state().problem,
});

describe.each(['basic', 'multi', 'pmmc'])('in %s', (protocol) => {
  test('a saved run opens with the same events, at its moment, and so does a copy of that', async () => {
    const steps = fc.array(fc.tuple(fc.constantFrom(...NAMES), fc.nat(11)), {
      size: 'max',
      maxLength: 14,
    });
    await fc.assert(
      fc.property(steps, async (uses) => {
        const page = await openTestPage(`view=sandbox&protocol=${protocol}`);
        for (const [name, n] of uses) USES[name](page, n);
        const { text, scenario, ending } = recordFile(page.session);
        expect(ending.stopped).toBeNull();
        expect(runToVerdict(scenario)).toMatchObject({
          verdict: 'pass',
          events: page.state().length,
        });
        // A file that opens at its start needs no key, and is played from there.
        if (page.state().eventIndex === 0) return void expect(text).not.toContain('openAt');
        const opened = await openFile(text);
        expect(describeRun(opened)).toEqual(describeRun(page));
        opened.session.playback.seek(1);
        const copy = await openFile(recordFile(opened.session).text);
        expect(describeRun(copy)).toEqual(describeRun(opened));
      }),
      { numRuns: scaleCount(25) },
    );
  });

  test('an experiment opens at its moment', async () => {
    const page = await openTestPage(`view=sandbox&protocol=${protocol}`);
    offerExperiments(page.session, page.state().scenario.cluster)[0]?.play();
    page.frames(5);
    USES.step(page, 20);
    USES.stepBack(page, 3);
    const opened = await openFile(recordFile(page.session).text);
    expect(describeRun(opened)).toEqual(describeRun(page));
  });
});

test('Be the network opens at its moment, and needs no key for its last click', async () => {
  const page = await openTestPage('view=sandbox');
  page.session.open(createNetworkScenario(3), null);
  const request = { type: 'start', seq: 0, value: 'x' } as const;
  page.session.actions.perform({ type: 'call', node: 1, request }, '');
  USES.deliver(page, 0);
  expect(recordFile(page.session).text).not.toContain('openAt');
  USES.stepBack(page, 1);
  const opened = await openFile(recordFile(page.session).text);
  expect(describeRun(opened)).toEqual(describeRun(page));
  expect(opened.state().scenario.script).toEqual([]);
});

const PLAIN = {
  format: 'paxoscope/1',
  title: 'Fig',
  cluster: { protocol: 'basic', edition: 3, peers: 3 },
  script: [{ start: { peer: 'S1', seq: 0, value: 'fig' } }, { run: { events: 3 } }],
};

const LESSON = {
  ...PLAIN,
  script: [{ say: 'First' }, ...PLAIN.script, { say: { text: 'Last', notes: 'A cue' } }],
};

const EXERCISE = {
  ...LESSON,
  challenge: {
    goal: { chosen: { slot: 0 } },
    allow: ['kill'],
    hints: ['Wait.'],
    solution: [{ run: 50 }],
  },
};

test.each([LESSON, EXERCISE])(
  'what its author wrote is saved whole from its first slide',
  async (file) => {
    const page = await openFile(JSON.stringify(file));
    expect(page.state().length).toBe(0);
    expect(JSON.parse(recordFile(page.session).text)).toEqual(file);
  },
);

test('after an action, a file leaves the exercise out, and with slides it opens at its start', async () => {
  const page = await openFile(JSON.stringify(EXERCISE));
  USES.step(page, 4);
  USES.crash(page, 2);
  const { scenario, text } = recordFile(page.session);
  expect(scenario.challenge).toBeUndefined();
  expect(text).toContain('A cue');
  expect(text).not.toContain('openAt');
  USES.undo(page);
  expect(recordFile(page.session).scenario.challenge?.solution).toHaveLength(1);
});

test.each(['home', 'practice'])(
  'a file that is opened on %s shows its moment in the sandbox',
  async (view) => {
    const { session, state } = await openTestPage(`view=${view}`);
    const playback = { speed: 1, openAt: { event: 1, of: 2 } };
    await session.scenarios.openText(JSON.stringify({ ...PLAIN, playback }));
    expect([session.layout.getState().view, state().eventIndex]).toEqual(['sandbox', 1]);
  },
);

test('a moment that the run does not reach is reported', async () => {
  const playback = { speed: 1, openAt: { event: 2, of: 5000 } };
  const { state } = await openFile(JSON.stringify({ ...PLAIN, playback }));
  expect(state().problem?.title).toBe('The run in this file could not be fully replayed');
  expect(state().eventIndex).toBe(2);
});

test.each([
  ['/playback/openAt', { playback: { speed: 1, openAt: { event: 3, of: 2 } } }],
  ['/script/0', { script: [{ first: true, heal: true }] }],
  ['/script/0/first', { script: [{ at: 1, first: 1, heal: true }] }],
  ['/playback/startOver', { playback: { speed: 1, startOver: 3 } }],
])('a wrong %s is refused', (pointer, change) => {
  expect(decodeScenario(JSON.stringify({ ...PLAIN, ...change }))).toMatchObject({ pointer });
});

test('a part of a run is not saved', async () => {
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => {});
  const whole = recordFile((await openTestPage('view=sandbox')).session);
  const ending = { ...whole.ending, stopped: 'a script cannot wait for zero time' };
  expect(downloadScenario({ ...whole, ending })).toBe(
    'It cannot be saved: at event 1, a script cannot wait for zero time.',
  );
  expect(click).not.toHaveBeenCalled();
});
