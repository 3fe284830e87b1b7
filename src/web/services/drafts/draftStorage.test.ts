import { expect, test } from 'vitest';
import { fakeDrafts, fakeStorage } from '#testing/web/services/browser.testkit';

const DRAFT = { title: 'Mine', slides: 1, events: 0, editedAt: 1, text: '{}' };

test('a deleted draft that local storage had refused is gone, also after a reload', () => {
  const tab = fakeStorage();
  const load = () => fakeDrafts(null, tab).storage;
  const drafts = load();
  drafts.put('kept', DRAFT);
  drafts.put('deleted', DRAFT);
  drafts.remove('deleted');
  const remaining = [{ ...DRAFT, id: 'kept', isSaved: false }];
  expect(drafts.list()).toEqual(remaining);
  expect(load().list()).toEqual(remaining);
});
