import { describe, expect, test } from 'vitest';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';

async function openLesson(isCalm = false, scenario = 'introduction') {
  let waiting: ((now: number) => void)[] = [];
  let now = 0;
  const page = await openTestPage(`view=stage&scenario=${scenario}`, {
    prefersReducedMotion: () => isCalm,
    frames: { request: (callback) => void waiting.push(callback), now: () => 0 },
  });
  const { lessonPlayer } = page.session;
  /** Runs `count` frames, 50 ms apart. */
  function frames(count: number): boolean {
    for (let i = 0; i < count; i++) {
      const due = waiting;
      waiting = [];
      now += 50;
      for (const callback of due) callback(now);
    }
    return waiting.length > 0;
  }
  return {
    ...page,
    frames,
    telling: lessonPlayer,
    at: () => [page.state().lesson.slide, lessonPlayer.transition.getState()?.progress ?? 1],
  };
}

describe('the next slide', () => {
  test('appears at once, and then its events are animated within two seconds', async () => {
    const { telling, state, frames, at } = await openLesson();
    telling.next();
    expect(at()).toEqual([1, 0]);
    expect(state().lesson.isAtSlideStart).toBe(true);
    frames(5);
    expect(at()[1]).toBeGreaterThan(0);
    frames(36);
    expect(at()).toEqual([1, 1]);
  });

  test('appears at once on a second press', async () => {
    const { telling, frames, at } = await openLesson();
    telling.next();
    frames(3);
    telling.next();
    expect(at()).toEqual([1, 1]);
    expect(frames(3)).toBe(false);
  });

  test('appears at once with reduced motion', async () => {
    const { telling, at } = await openLesson(true);
    for (let i = 0; i < 3; i++) telling.next();
    expect(at()).toEqual([2, 1]);
  });

  test('is cancelled when something else moves the cursor', async () => {
    const { session, telling, frames, state } = await openLesson();
    telling.next();
    frames(2);
    session.playback.goToStart();
    frames(3);
    expect([state().eventIndex, telling.transition.getState()]).toEqual([0, null]);
  });
});

test('in a long step, what a message changes still waits for it to arrive', async () => {
  const { telling, state } = await openLesson(false, 'course/08-garbage-collection-min');
  const early = [];
  for (let i = 0; i < 40; i++) {
    telling.next();
    const { phases = [] } = telling.transition.getState() ?? {};
    const atOnce = phases.filter(
      ({ kind }, at) => kind === 'leaving' && phases[at - 1]?.kind !== 'arriving',
    );
    early.push(
      ...state().trace.messages.filter(
        ({ fate, endEventIndex: end }) =>
          fate === 'received' && atOnce.some(({ from, to }) => from < end && end <= to),
      ),
    );
  }
  expect(early).toEqual([]);
});

test('autoplay stays on each slide long enough to read it, and stops at the last', async () => {
  const { telling, frames, state, at } = await openLesson();
  telling.toggleSlideshow();
  frames(30);
  expect(at()).toEqual([0, 1]);
  for (let i = 0; i < 100 && state().player === 'slideshow'; i++) frames(50);
  expect(state().player).toBe('paused');
  expect(state().lesson.slide).toBe(state().lesson.slides - 1);
});
