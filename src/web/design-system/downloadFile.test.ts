import { resolveObjectURL } from 'node:buffer';
import { afterEach, expect, test, vi } from 'vitest';
import { downloadFile } from './downloadFile.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('a download’s address outlives the click, and is revoked later', () => {
  vi.useFakeTimers();
  const link = { href: '', click: vi.fn() };
  vi.stubGlobal('document', { createElement: () => link });
  downloadFile('run.json', 'application/json', '{}');
  expect(link.click).toHaveBeenCalledOnce();
  expect(resolveObjectURL(link.href)).toBeDefined();
  vi.runAllTimers();
  expect(resolveObjectURL(link.href)).toBeUndefined();
});
