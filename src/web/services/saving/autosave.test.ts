import { describe, expect, test } from 'vitest';
import { isTooLarge } from '#engine/scenario/sharing/link/codec';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { startWorkload } from '../../panels/key-value/workload.ts';

/** Session storage that the test controls. */
function drawer(text: string | null) {
  const kept = { text, quiet: () => {} };
  const storage = {
    load: () => kept.text,
    save: (next: string | null) => {
      kept.text = next;
    },
    onIdle: (callback: () => void) => {
      kept.quiet = callback;
    },
  };
  return { kept, outside: { tabState: storage } };
}

/** The saved text of a lesson with a user action. */
async function keptLesson(): Promise<string> {
  const { session } = await openTestPage('scenario=multi/hole-takeover');
  session.lesson.goToSlide(3);
  session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.');
  const shared = session.sharing.share();
  return shared.ok ? shared.text : '';
}

describe('a saved session', () => {
  test('is restored with the user’s actions, whatever the URL asks for', async () => {
    const { kept, outside } = drawer(await keptLesson());
    const { state } = await openTestPage('scenario=opening', outside);
    expect(state().scenarioId).toBe('multi/hole-takeover');
    expect(state().lesson.slide).toBe(3);
    expect(state().snapshot.world.nodes[1]?.status).toBe('crashed');
    expect(state().toast?.text).toContain('Your last session was restored');
    expect(kept.text).not.toBeNull();
  });

  test.each([
    ['damaged', '1.Lco.1b0450', 'the link is damaged'],
    ['of a later version', '7.Lco.1b0450', 'made by a newer version'],
    ['no session at all', 'nonsense', 'not a link to a run'],
  ])('that is %s is reported as the reason for starting fresh', async (_what, text, reason) => {
    const { state } = await openTestPage('', drawer(text).outside);
    expect(state().scenarioId).toBe('opening');
    expect(state().problem?.title).toBe('Your last session could not be fully restored');
    expect(state().problem?.reason).toContain(reason);
  });

  test('stays whole when the run grows too large, and the page says so', {
    tags: ['slow'],
  }, async () => {
    const { session } = await openTestPage('view=sandbox');
    session.actions.perform({ type: 'crash', node: 2 }, '');
    session.sharing.saveNow();
    const before = session.sharing.listRuns();
    const calls = Array(200).fill({
      op: 'put',
      key: 'a',
      value: 'x'.repeat(6000),
      servers: [1],
      pauseMs: 1,
    });
    session.actions.perform({ type: 'call', node: 101, request: { type: 'workload', calls } }, '');
    session.sharing.saveNow();
    expect(session.sharing.listRuns()).toEqual(before);
    const { failure, lifetime } = session.sharing.saving.getState();
    expect([isTooLarge(failure), lifetime]).toEqual([true, 'page']);
    session.actions.undo();
    session.sharing.saveNow();
    expect(session.sharing.saving.getState().failure).toBeNull();
  });

  test('is saved again after Undo of an action in the past that could not be stored', async () => {
    const { session } = await openTestPage('view=sandbox');
    for (const node of [1, 2, 3]) session.actions.perform({ type: 'crash', node }, '');
    session.playback.seek(0);
    const calls = [{ op: 'get', key: 'a', value: '', servers: [1], pauseMs: 1e10 }];
    session.actions.perform({ type: 'call', node: 101, request: { type: 'workload', calls } }, '');
    session.sharing.saveNow();
    expect(session.sharing.saving.getState().failure).not.toBeNull();
    session.actions.undo();
    session.sharing.saveNow();
    expect(session.sharing.saving.getState().failure).toBeNull();
  });

  test('is not called too large if a value is what cannot be stored', async () => {
    const { session } = await openTestPage('view=sandbox');
    const calls = [{ op: 'get', key: 'a', value: '', servers: [1], pauseMs: 1e10 }];
    session.actions.perform({ type: 'call', node: 101, request: { type: 'workload', calls } }, '');
    session.sharing.saveNow();
    const { failure } = session.sharing.saving.getState();
    expect([isTooLarge(failure), failure.reason]).toEqual([
      false,
      expect.stringContaining('10000000000'),
    ]);
  });

  test('is saved after the slowest workload that the form accepts', async () => {
    const { session } = await openTestPage('view=sandbox');
    const workload = { clerks: [101], calls: 200, keys: 1 };
    expect(startWorkload(session, { ...workload, perSecond: 1e-7 })).toContain('from 0.01');
    expect(startWorkload(session, { ...workload, perSecond: 0.01 })).toBeNull();
    session.sharing.saveNow();
    expect(session.sharing.listRuns()).toHaveLength(1);
  });

  test('tracks the current state', async () => {
    const { kept, outside } = drawer(null);
    const { session } = await openTestPage('scenario=opening', outside);
    session.playback.step();
    kept.quiet();
    await expect.poll(() => kept.text).toContain('"events":1');
  });
});

test('an invalid preference is reported and removed', async () => {
  const saved: object[] = [];
  const storage = {
    load: () => ({ polls: false }),
    getInvalidNames: () => ['colour'],
    save: (preferences: object) => saved.push(preferences),
  };
  const { state } = await openTestPage('', { storage });
  expect(state().toast?.text).toContain('“colour”');
  expect(saved).toEqual([expect.objectContaining({ polls: false })]);
});
