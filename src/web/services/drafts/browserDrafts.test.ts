// @vitest-environment happy-dom
import { expect, test, vi } from 'vitest';
import { browserDrafts } from './browserDrafts';

test('a tab answers another tab’s draft, but not its session or the clearing of all data', () => {
  const callback = vi.fn();
  browserDrafts().onStorageChange(callback);
  for (const key of ['paxoscope.session', 'paxoscope.run.a', null])
    dispatchEvent(new StorageEvent('storage', { key }));
  expect(callback).not.toHaveBeenCalled();
  dispatchEvent(new StorageEvent('storage', { key: 'paxoscope.draft.a' }));
  expect(callback).toHaveBeenCalledOnce();
});
