import { expect, test, vi } from 'vitest';
import { lazy, whenLoaded } from './lazy';

test('loads only what is requested, and only once', async () => {
  const fetch = vi.fn(async () => 2);
  const [first, second, third] = [lazy('a', fetch), lazy('b', async () => 3), lazy('c', fetch)];
  expect(() => first.get()).toThrow('a is not loaded');
  expect(await whenLoaded(() => first.get() * second.get())).toBe(6);
  await first.load();
  expect(fetch).toHaveBeenCalledOnce();
  expect(third.peek()).toBeUndefined();
});

test('a failed load is reported and retried on the next request', async () => {
  const code = lazy('a', vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue(1));
  await expect(whenLoaded(code.get)).rejects.toThrow('offline');
  expect(await whenLoaded(code.get)).toBe(1);
});
