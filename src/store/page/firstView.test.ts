import { describe, expect, test } from 'vitest';
import { firstView, isFirstVisit } from './firstView';
import type { View } from './layout';
import { readLink } from './link';
import { pageAt } from './page.testkit';

const at = (hash: string, returns = false, leftAt: View | null = null) => ({
  link: readLink(hash),
  returns,
  leftAt,
});

describe('who opens the page', () => {
  test('for the first time, by the bare address, stands on the stage', () => {
    expect(firstView(at(''))).toBe('stage');
    expect(firstView(at('#theme=dark'))).toBe('stage');
    expect(isFirstVisit(at(''))).toBe(true);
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
  ])('by %s stands on the bench', (hash) => {
    expect(firstView(at(hash))).toBe('bench');
    expect(isFirstVisit(at(hash))).toBe(false);
  });

  test('by a link that says so stands on the stage', () => {
    expect(firstView(at('#scenario=lost-decision&view=stage'))).toBe('stage');
    expect(firstView(at('#run=1.abc&view=stage', true, 'bench'))).toBe('stage');
  });

  test('again is where they were; in another tab, on the bench', () => {
    expect(firstView(at('', true, 'stage'))).toBe('stage');
    expect(firstView(at('', true, 'bench'))).toBe('bench');
    expect(firstView(at('', true))).toBe('bench');
  });
});

describe('the page', () => {
  const bare = { link: readLink('') };

  test('begins with the introduction, at its first beat, paused', async () => {
    const { session, state } = await pageAt('', bare);
    expect(session.layout.getState().view).toBe('stage');
    expect(state()).toMatchObject({ scenarioId: 'introduction', depth: 0, playing: false });
    expect(state().story).toMatchObject({ stepping: 'beats', beat: 0, begins: true });
  });

  test('goes on with a story at its beat after a reload, and says nothing of it', async () => {
    const { session } = await pageAt('', { link: readLink('#scenario=introduction&view=stage') });
    session.story.goToBeat(2);
    const shared = await session.sharing.share();
    const again = (leftAt: View) =>
      pageAt('', {
        ...bare,
        lastSession: {
          load: () => (shared.ok ? shared.text : null),
          save: () => {},
          whenQuiet: () => {},
        },
        layoutKeeper: {
          load: () => ({}),
          save: () => {},
          loadView: () => leftAt,
          saveView: () => {},
        },
        frames: { request: (callback) => void setTimeout(callback), now: () => 0 },
      });
    const { session: onStage, state } = await again('stage');
    expect(onStage.layout.getState().view).toBe('stage');
    expect(state()).toMatchObject({ story: { beat: 2 }, toast: null });
    expect((await again('bench')).state().toast?.text).toContain('Your last session is back');
  });

  test('leaves the stage for what is no story, and stays for what is one', async () => {
    const { session } = await pageAt('view=stage&scenario=introduction');
    const view = () => session.layout.getState().view;
    await session.scenarios.openById('lost-decision');
    expect(view()).toBe('stage');
    await session.scenarios.openById('mit-paxos/t-p01-basic');
    expect(view()).toBe('bench');
    await session.scenarios.openById('lost-decision');
    expect(view()).toBe('bench');
  });

  test('follows a link to the stage, and any other to the bench', async () => {
    const { session } = await pageAt('scenario=opening');
    await session.scenarios.follow(readLink('#scenario=lost-decision&view=stage'));
    expect(session.layout.getState().view).toBe('stage');
    await session.scenarios.follow(readLink('#scenario=who-may-forget'));
    expect(session.layout.getState().view).toBe('bench');
  });
});
