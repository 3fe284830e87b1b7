// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { createBrowserSaving } from './savingEnvironment';

test('another tab is followed only where it changes work or clears the storage', () => {
  const onChange = vi.fn();
  createBrowserSaving().onStorageChange(onChange);
  const keys = ['paxoscope.session', 'paxoscope.draft.a', 'other.run.b', 'paxoscope.run.c', null];
  for (const key of keys) dispatchEvent(Object.assign(new Event('storage'), { key }));
  expect(onChange.mock.calls.flat()).toEqual(['a', 'c', null]);
});
