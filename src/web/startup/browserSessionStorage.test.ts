// @vitest-environment happy-dom
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { fillStorage } from '#testing/web/startup/tab.testkit';
import { browserHistory, browserSessionStorage } from './browserSessionStorage';

const visitBy = (type: string) =>
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);

const createDetails = (slide) => ({
  id: `run ${slide}`,
  revision: 'r',
  replaces: ['earlier'],
  position: { slide, caption: 'outcome', resume: `visit-${slide}` },
  drawing: `round=${slide}`,
  history: `history ${slide}`,
});

describe('the session of a tab', () => {
  beforeEach(() => {
    localStorage.clear();
    sessionStorage.clear();
    location.hash = '#scenario=a';
    visitBy('navigate');
  });

  test('is restored after a reload, however it was opened', () => {
    browserSessionStorage.save('mine');
    visitBy('reload');
    expect(browserSessionStorage.load(true)).toBe('mine');
  });

  test('is not restored if the URL asks for something else', () => {
    browserSessionStorage.save('mine');
    expect(browserSessionStorage.load(true)).toBeNull();
    visitBy('reload');
    location.hash = '#scenario=b';
    expect(browserSessionStorage.load(true)).toBeNull();
  });

  test('is not that of another tab, but a new tab begins with the latest', () => {
    browserSessionStorage.save('mine');
    localStorage.setItem('paxoscope.session', 'of another tab');
    expect(browserSessionStorage.load(false)).toBe('mine');
    sessionStorage.clear();
    expect(browserSessionStorage.load(false)).toBe('of another tab');
  });

  test('is saved when idle, and periodically if never idle', () => {
    vi.useFakeTimers();
    const keep = vi.fn();
    for (let i = 0; i < 12; i++) {
      browserSessionStorage.onIdle(keep);
      vi.advanceTimersByTime(500);
    }
    expect(keep).toHaveBeenCalledTimes(1);
    vi.advanceTimersByTime(1000);
    expect(keep).toHaveBeenCalledTimes(2);
    vi.useRealTimers();
  });

  test.each([
    ['its text', 'longer'.repeat(20), createDetails(1)],
    ['its details', 'next', createDetails(1000)],
  ])('stays whole, with its undo history, if the next one or %s do not fit', (_, text, details) => {
    browserSessionStorage.save('mine', createDetails(1));
    fillStorage();
    browserSessionStorage.save(text, details);
    sessionStorage.clear();
    expect(browserSessionStorage.load(false)).toBe('mine');
    expect(browserSessionStorage.loadDetails('mine')).toEqual(createDetails(1));
  });

  test('is simply not saved if storage is blocked', () => {
    vi.stubGlobal('sessionStorage', undefined);
    browserSessionStorage.save('mine');
    expect(browserSessionStorage.load(false)).toBe('mine');
    vi.unstubAllGlobals();
  });
});

describe('each of two tabs', () => {
  const { load, save, loadDetails } = browserSessionStorage;
  const DETAILS = { first: createDetails(1), second: createDetails(2) };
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

  test('keeps its own place, picture and Undo history in the same session', () => {
    inEachTab((tab) => save('same run', DETAILS[tab]));
    inEachTab((tab) => expect(loadDetails('same run')).toEqual(DETAILS[tab]));
    enter('third');
    expect(loadDetails('same run')).toEqual(DETAILS.second);
  });

  test('takes no details from the other’s run', () => {
    inEachTab((tab) => save(`${tab} run`, tab === 'second' ? DETAILS.second : undefined));
    enter('first');
    expect(loadDetails('first run')).toMatchObject({ position: null, history: undefined });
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
