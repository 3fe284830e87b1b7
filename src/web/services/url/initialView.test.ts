import { describe, expect, test } from 'vitest';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import type { PageView } from '../layout.ts';
import { getInitialView, isFirstVisit } from './initialView.ts';
import { parseUrlOptions } from './urlHash.ts';

const at = (hash: string, hasSavedSession = false, lastView: PageView | null = null) => ({
  link: parseUrlOptions(hash),
  hasSavedSession,
  lastView,
});

describe('opening the page', () => {
  test('for the first time with the bare URL shows Home', () => {
    expect(getInitialView(at(''))).toBe('home');
    expect(getInitialView(at('#theme=dark'))).toBe('home');
    expect(isFirstVisit(at(''))).toBe(true);
    expect(isFirstVisit(at('#view=stage'))).toBe(true);
  });

  test.each([
    '#scenario=introduction',
    '#run=1.abc',
    '#paused',
    '#protocol=multi',
    '#preemption=retry',
    '#seed=3',
    '#regions=log',
    '#full=log',
    '#view=bench',
  ])('by %s shows the sandbox', (hash) => {
    expect(getInitialView(at(hash))).toBe('bench');
    expect(isFirstVisit(at(hash))).toBe(false);
  });

  test('by a link to the presentation shows it', () => {
    expect(getInitialView(at('#scenario=lost-decision&view=stage'))).toBe('stage');
    expect(getInitialView(at('#run=1.abc&view=stage', true, 'bench'))).toBe('stage');
  });

  test('again restores the last view, or the sandbox in another tab', () => {
    expect(getInitialView(at('', true, 'stage'))).toBe('stage');
    expect(getInitialView(at('', true, 'bench'))).toBe('bench');
    expect(getInitialView(at('', true))).toBe('sandbox');
  });
});

describe('the page', () => {
  const bare = { link: parseUrlOptions('') };

  test('begins #view=stage with lesson 1, paused at its first slide', async () => {
    const { session, state } = await openTestPage('', { link: parseUrlOptions('#view=stage') });
    expect(session.layout.getState().view).toBe('stage');
    expect(state()).toMatchObject({ scenarioId: 'course/01-first-customer', playing: false });
    expect(state().lesson).toMatchObject({ stepping: 'beats', slide: 0, isAtSlideStart: true });
  });

  test('restores a lesson’s slide after a reload, without a notice', async () => {
    const { session } = await openTestPage('', {
      link: parseUrlOptions('#scenario=introduction&view=stage'),
    });
    session.lesson.goToSlide(2);
    const shared = session.sharing.share();
    const again = (lastView: PageView) =>
      openTestPage('', {
        ...bare,
        tabState: {
          load: () => (shared.ok ? shared.text : null),
          save: () => {},
          onIdle: () => {},
        },
        layoutStorage: {
          load: () => ({}),
          save: () => {},
          loadView: () => lastView,
          saveView: () => {},
        },
        frames: { request: (callback) => void setTimeout(callback), now: () => 0 },
      });
    const { session: inPresentation, state } = await again('stage');
    expect(inPresentation.layout.getState().view).toBe('stage');
    expect(state()).toMatchObject({ lesson: { slide: 2 }, toast: null });
    expect((await again('bench')).state().toast?.text).toContain('Your last session was restored');
  });

  test('leaves the presentation for a non-lesson, and stays for a lesson', async () => {
    const { session } = await openTestPage('view=stage&scenario=introduction');
    const view = () => session.layout.getState().view;
    await session.scenarios.openById('lost-decision');
    expect(view()).toBe('stage');
    await session.scenarios.openById('mit-paxos/t-p01-basic');
    expect(view()).toBe('bench');
    await session.scenarios.openById('lost-decision');
    expect(view()).toBe('bench');
  });

  test('follows a presentation link to the presentation, and any other to the sandbox', async () => {
    const { session } = await openTestPage('scenario=opening');
    await session.scenarios.follow(parseUrlOptions('#scenario=lost-decision&view=stage'));
    expect(session.layout.getState().view).toBe('stage');
    await session.scenarios.follow(parseUrlOptions('#scenario=who-may-forget'));
    expect(session.layout.getState().view).toBe('bench');
  });
});
