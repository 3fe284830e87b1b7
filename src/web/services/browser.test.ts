// @vitest-environment happy-dom
import { describe, expect, test, vi } from 'vitest';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { browserPreferenceStorage } from './browser.ts';
import { fetchText } from './scenarios/bundledFiles.ts';

function kept(preferences: unknown) {
  localStorage.setItem('paxoscope.preferences', JSON.stringify(preferences));
  return browserPreferenceStorage.load();
}

test('preferences are restored', () => {
  const liked = { ...DEFAULT_PREFERENCES, theme: 'dark', heartbeats: 'hidden' } as const;
  browserPreferenceStorage.save(liked);
  expect(browserPreferenceStorage.load()).toEqual(liked);
});

test('saved preferences may be incomplete', () => {
  expect(kept({ polls: false })).toEqual({ polls: false });
});

test.each<object>([
  { heartbeats: 'loud' },
  { theme: 'pink' },
  { observer: 'yes' },
  { toString: true },
])('%j is not a valid preference, and the others are kept', (wrong) => {
  expect(kept({ ...wrong, polls: false })).toEqual({ polls: false });
  expect(browserPreferenceStorage.getInvalidNames?.()).toEqual(Object.keys(wrong));
});

test.each([null, 7, [], 'dark'])('%j is ignored as preferences', (wrong) => {
  expect(kept(wrong)).toEqual({});
  expect(browserPreferenceStorage.getInvalidNames?.()).toEqual([]);
});

describe('a bundled file', () => {
  const html = { headers: { 'content-type': 'text/html' } };
  const answers = (...all: readonly (Response | Error)[]) => {
    const left = [...all];
    const fetched = vi.fn(async () => {
      const next = left.shift();
      if (next instanceof Response) return next;
      throw next;
    });
    vi.stubGlobal('fetch', fetched);
    return fetched;
  };

  test.each([new Error('cut off'), new Response('', { status: 503 })])(
    'is fetched again after %o',
    async (failure) => {
      answers(failure, new Response('{}'));
      expect(await fetchText('a.json')).toBe('{}');
    },
  );

  test.each([new Response('', { status: 404 }), new Response('<!doctype html>', html)])(
    'is reported missing after %o',
    async (answer) => {
      const fetched = answers(answer);
      await expect(fetchText('a.json')).rejects.toThrow('a.json: is not there');
      expect(fetched).toHaveBeenCalledTimes(1);
    },
  );

  test('reports why it failed to load', async () => {
    answers(new Error('cut off'), new Error('no connection'));
    await expect(fetchText('a.json')).rejects.toThrow('The server cannot be reached.');
  });
});

test('the retired preference legends is ignored without a warning', () => {
  expect(kept({ legends: true, polls: false })).toEqual({ polls: false });
  expect(browserPreferenceStorage.getInvalidNames?.()).toEqual([]);
});
