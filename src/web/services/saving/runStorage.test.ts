import { expect, test } from 'vitest';
import { fakeSaving, fakeStorage } from '#testing/web/services/browser.testkit';

const DRAFT = { title: 'Mine', slides: 1, events: 0, editedAt: 1, text: '{}' };

test('a deleted draft that local storage had refused is gone, also after a reload', () => {
  const tab = fakeStorage();
  const load = () => fakeSaving(null, tab).storage;
  const storage = load();
  for (const id of ['kept', 'deleted']) storage.save({ id, revision: null }, DRAFT);
  storage.removeCopy('deleted');
  const remaining = [{ ...DRAFT, id: 'kept', isSaved: false }];
  expect(storage.listDrafts()).toMatchObject(remaining);
  expect(load().listDrafts()).toMatchObject(remaining);
});
