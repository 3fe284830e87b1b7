import { expect, test } from 'vitest';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { DownloadError } from './loadCode.ts';

test('an unexpected error pauses playback and keeps the run', async () => {
  const { session, state } = await openTestPage('scenario=opening');
  session.playback.step();
  session.playback.play();
  session.reportError(new Error('a bad day'));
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

test('a failed download offers a reload', async () => {
  const { session, state } = await openTestPage('scenario=opening');
  session.reportError(new DownloadError());
  expect(state().problem?.recovery).toBe('reloading');
});

test('undoing a change of view returns to the lesson, also if the change replaced the run', async () => {
  const { session, state } = await openTestPage('view=stage&scenario=introduction');
  session.lesson.goToSlide(2);
  const { eventIndex } = state();
  for (const leave of [
    () => session.layout.setState({ view: 'bench' }),
    session.scenarios.openSandbox,
  ]) {
    await leave();
    await session.undoViewChange();
    expect(session.layout.getState().view).toBe('stage');
    expect(state()).toMatchObject({ scenarioId: 'introduction', eventIndex, lesson: { slide: 2 } });
  }
});
