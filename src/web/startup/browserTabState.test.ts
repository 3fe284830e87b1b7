// @vitest-environment happy-dom
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { fillStorage } from '#testing/web/startup/tab.testkit';
import { browserHistory, browserTabState } from './browserTabState.ts';

const visitBy = (type: string) =>
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);

describe('the session of a tab', () => {
  beforeEach(() => {
    localStorage.clear();
    sessionStorage.clear();
    location.hash = '#scenario=a';
    visitBy('navigate');
  });

  test('is restored after a reload, however it was opened', () => {
    browserTabState.save('mine', true);
    visitBy('reload');
    expect(browserTabState.load(true)).toBe('mine');
  });

  test('is not restored if the URL asks for something else', () => {
    browserTabState.save('mine', true);
    expect(browserTabState.load(true)).toBeNull();
    visitBy('reload');
    location.hash = '#scenario=b';
    expect(browserTabState.load(true)).toBeNull();
  });

  test('is not that of another tab, but a new tab begins with the latest', () => {
    browserTabState.save('mine', true);
    localStorage.setItem('paxoscope.session', 'of another tab');
    expect(browserTabState.load(false)).toBe('mine');
    sessionStorage.clear();
    expect(browserTabState.load(false)).toBe('of another tab');
  });

  test('is saved when idle, and periodically if never idle', () => {
    vi.useFakeTimers();
    const keep = vi.fn();
    for (let i = 0; i < 12; i++) {
      browserTabState.onIdle(keep);
      vi.advanceTimersByTime(500);
    }
    expect(keep).toHaveBeenCalledTimes(1);
    vi.advanceTimersByTime(1000);
    expect(keep).toHaveBeenCalledTimes(2);
    vi.useRealTimers();
  });

  test('stays as it is if the next one does not fit, or is only for its tab', () => {
    browserTabState.save('mine', true);
    browserTabState.save('next', false);
    fillStorage();
    expect(browserTabState.save('longer'.repeat(20), true)).toBe('tab');
    sessionStorage.clear();
    expect(browserTabState.load(false)).toBe('mine');
  });

  test('is simply not saved if storage is blocked', () => {
    vi.stubGlobal('sessionStorage', undefined);
    browserTabState.save('mine', true);
    expect(browserTabState.load(false)).toBe('mine');
    vi.unstubAllGlobals();
  });
});

describe('each of two tabs', () => {
  const { load } = browserTabState;
  const save = (text) => browserTabState.save(text, true);
  const TABS = ['first', 'second'];
  let storages: Record<string, Storage>;

  function enter(tab) {
    storages[tab] ??= new Storage();
    vi.stubGlobal('sessionStorage', storages[tab]);
    location.hash = `#scenario=${tab}`;
  }
  function inEachTab(act) {
    for (const tab of TABS) {
      enter(tab);
      act(tab);
    }
  }

  beforeEach(() => {
    storages = {};
    localStorage.clear();
    visitBy('reload');
  });
  afterEach(() => vi.unstubAllGlobals());

  test('restores its own session, and a third tab the latest', () => {
    inEachTab((tab) => save(`${tab} lesson`));
    inEachTab((tab) => expect(load(true)).toBe(`${tab} lesson`));
    enter('third');
    expect([load(true), load(false)]).toEqual([null, 'second lesson']);
  });

  test('restores its session at an address that was rewritten, but not at the other’s', () => {
    inEachTab((tab) => save(`${tab} run`));
    browserHistory.replace('#view=sandbox', { key: 'a' });
    expect(load(true)).toBe('second run');
    location.hash = '#scenario=first';
    browserHistory.replace('#view=bench', { key: 'b' });
    expect(load(true)).toBeNull();
  });
});
