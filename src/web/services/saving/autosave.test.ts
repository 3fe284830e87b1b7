import { describe, expect, test } from 'vitest';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { encodeSessionForAutosave } from '../url/sessionLink';
import { startAutosave } from './autosave';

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
  return { kept, outside: { lastSession: storage } };
}

/** The saved text of a lesson with a user action. */
async function keptLesson(): Promise<string> {
  const { session } = await openTestPage('scenario=multi/hole-takeover');
  session.lesson.goToSlide(3);
  session.actions.perform({ type: 'crash', node: 2 }, 'Killed S2.');
  const shared = await session.sharing.share();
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

  test('of a very long run is truncated to what can be reopened', async () => {
    const { session, state } = await openTestPage('scenario=opening');
    for (let i = 0; i < 9; i++) session.playback.step();
    const { scenario } = state();
    const shared = await encodeSessionForAutosave(session, { id: 'opening', scenario }, { max: 7 });
    const back = await openTestPage('', drawer(shared.ok ? shared.text : null).outside);
    expect(back.state()).toMatchObject({ length: 7, eventIndex: 7, problem: null });
  });

  test('tracks the current state', async () => {
    const { kept, outside } = drawer(null);
    const { session } = await openTestPage('scenario=opening', outside);
    session.playback.step();
    kept.quiet();
    await expect.poll(() => kept.text).toMatch(/^1\./);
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

test('saving at once ends only when the run is stored, even if a later save takes over', async () => {
  const { session } = await openTestPage('scenario=opening');
  const { kept, outside } = drawer(null);
  const encodings = [];
  const share = () => new Promise((resolve) => encodings.push(resolve));
  const save = startAutosave(session, share, outside.lastSession);
  const storedAtEnd = save().then(() => kept.text);
  void save();
  encodings[0]({ ok: true, text: 'first' });
  await new Promise((resolve) => setImmediate(resolve));
  encodings[1]({ ok: true, text: 'second' });
  expect(await storedAtEnd).toBe('second');
});
