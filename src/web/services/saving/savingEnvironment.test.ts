// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { createBrowserSaving } from './savingEnvironment.ts';

test('another tab is followed only where it changes work or clears the storage', () => {
  const onChange = vi.fn();
  createBrowserSaving().onStorageChange(onChange);
  const keys = ['paxoscope.session', 'paxoscope.draft.a', 'other.run.b', 'paxoscope.run.c', null];
  const followed = keys.filter((key) => {
    onChange.mockClear();
    dispatchEvent(Object.assign(new Event('storage'), { key }));
    return onChange.mock.calls.length > 0;
  });
  expect(followed).toEqual(['paxoscope.draft.a', 'paxoscope.run.c', null]);
});
