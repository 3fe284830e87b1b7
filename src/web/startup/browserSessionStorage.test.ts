// @vitest-environment happy-dom
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { browserHistory, browserSessionStorage } from './browserSessionStorage';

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

  test.each([
    { picture: 'instances', round: null },
    { picture: null, round: { slot: 1, lastStep: 47 } },
    { picture: null, round: null },
  ] as const)('keeps its picture for a new tab: %j', (drawing) => {
    const memory = { id: 'run', earlierRuns: null };
    browserSessionStorage.save('mine', { position: null, memory, drawing });
    sessionStorage.clear();
    expect(browserSessionStorage.loadDetails?.('mine').drawing).toEqual(drawing);
  });

  test('can be discarded', () => {
    browserSessionStorage.save('mine');
    browserSessionStorage.save(null);
    visitBy('reload');
    expect(browserSessionStorage.load(false)).toBeNull();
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

  test('stays whole, with its undo history, if the next one does not fit', () => {
    const items = new Map<string, string>();
    const measure = () => [...items.values()].join('').length;
    let quota = Number.POSITIVE_INFINITY;
    vi.stubGlobal('localStorage', {
      getItem: (key) => items.get(key) ?? null,
      removeItem: (key) => items.delete(key),
      setItem(key, value) {
        if (measure() - (items.get(key)?.length ?? 0) + value.length > quota)
          throw new Error('full');
        items.set(key, value);
      },
    });
    const details = { position: null, memory: { id: 'run', earlierRuns: 'history' } };
    browserSessionStorage.save('mine', details);
    quota = measure();
    browserSessionStorage.save('longer'.repeat(20), details);
    sessionStorage.clear();
    expect(browserSessionStorage.load(false)).toBe('mine');
    expect(browserSessionStorage.loadDetails('mine').memory).toEqual(details.memory);
    vi.unstubAllGlobals();
  });

  test('is simply not saved if storage is blocked', () => {
    vi.stubGlobal('sessionStorage', undefined);
    browserSessionStorage.save('mine');
    expect(browserSessionStorage.load(false)).toBe('mine');
    vi.unstubAllGlobals();
  });
});

describe('each of two tabs', () => {
  const { load, save, loadSandbox, saveSandbox, loadDetails, getLifetime } = browserSessionStorage;
  const createDetails = (slide, picture) => ({
    position: { slide, caption: 'outcome', resume: `visit-${slide}` },
    drawing: { picture, round: null },
    memory: { id: `run ${slide}`, earlierRuns: `history ${slide}` },
  });
  const DETAILS = { first: createDetails(1, 'ballots'), second: createDetails(2, 'cluster') };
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

  test('restores its own session and sandbox, and a third tab the latest', () => {
    inEachTab((tab) => {
      save(`${tab} lesson`);
      saveSandbox(`${tab} sandbox`);
    });
    inEachTab((tab) =>
      expect([load(true), loadSandbox()]).toEqual([`${tab} lesson`, `${tab} sandbox`]),
    );
    enter('third');
    expect([load(true), load(false), loadSandbox()]).toEqual([
      null,
      'second lesson',
      'second sandbox',
    ]);
  });

  test.each([
    ['session', save],
    ['sandbox', saveSandbox],
  ])('keeps its own place, picture and Undo history in the same %s', (_, keep) => {
    inEachTab((tab) => keep('same run', DETAILS[tab]));
    inEachTab((tab) => expect(loadDetails('same run')).toEqual(DETAILS[tab]));
    enter('third');
    expect(loadDetails('same run')).toEqual(DETAILS.second);
  });

  test('takes no details from the other’s run', () => {
    inEachTab((tab) => save(`${tab} run`, tab === 'second' ? DETAILS.second : undefined));
    enter('first');
    expect(loadDetails('first run')).toMatchObject({
      position: null,
      drawing: { picture: null },
      memory: { earlierRuns: null },
    });
  });

  test('keeps its session when the other discards its own', () => {
    inEachTab((tab) => save(tab === 'first' ? 'kept' : null));
    expect([load(false), getLifetime()]).toEqual([null, 'page']);
    enter('first');
    expect(load(true)).toBe('kept');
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
