import { expect, test } from 'vitest';
import { openTestPage } from '../app/createPageSession.testkit';
import { getExploreController } from '../features/explore/getExploreController';

test('an unexpected error pauses playback and keeps the run', async () => {
  const { session, state } = await openTestPage('scenario=opening');
  session.playback.step();
  session.playback.play();
  await session.reportError(new Error('a bad day'));
  expect(state()).toMatchObject({
    playing: false,
    eventIndex: 1,
    problem: { title: 'Something in the page failed', reason: 'a bad day', recovery: 'saving' },
  });
});

test('an exception in a frame does not end playback for good', async () => {
  const { session, state, frames } = await openTestPage('scenario=opening');
  session.playback.play();
  const recover = session.store.subscribe(() => {
    throw new Error('a bad day');
  });
  expect(() => frames(40)).toThrow('a bad day');
  recover();
  session.playback.pause();
  frames(1);
  const { eventIndex } = state();
  session.playback.play();
  frames(40);
  expect(state().eventIndex).toBeGreaterThan(eventIndex);
});

test.each([
  [true, 'The page has to be reloaded first.', 'reloading'],
  [false, 'The search broke down.', undefined],
])(
  'a search that fails while the page was updated (%s) reports the update',
  async (updated, expected, by) => {
    const { session, state, explorer } = await openTestPage('scenario=opening', {
      isUpdated: async () => updated,
    });
    const exploring = getExploreController(session);
    exploring.explore();
    explorer.latest().listener.failed('The search broke down.');
    await expect.poll(() => exploring.store.getState().failure).toBe(expected);
    expect(state().problem?.recovery).toBe(by);
  },
);
