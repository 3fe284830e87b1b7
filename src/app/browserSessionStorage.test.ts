// @vitest-environment happy-dom
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { browserSessionStorage } from './browserSessionStorage';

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

  test('is simply not saved if storage is blocked', () => {
    vi.stubGlobal('sessionStorage', undefined);
    browserSessionStorage.save('mine');
    expect(browserSessionStorage.load(false)).toBe('mine');
    vi.unstubAllGlobals();
  });
});
