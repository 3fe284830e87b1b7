// @vitest-environment happy-dom

import { beforeEach, expect, test } from 'vitest';
import { reopenTab } from '#testing/web/startup/tab.testkit';
import { perform, readLesson } from '#testing/web/startup/uses.testkit';
import draft from '../../../../fixtures/releases/3766786a/draft.json';

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

test.each(['its tab', 'Recent runs'])(
  'edits of release 2.0.0 whose draft was never stored open from %s',
  async (source) => {
    const withoutDraft = (storage) =>
      Object.fromEntries(
        Object.entries(storage)
          .filter(([key]) => !key.startsWith('paxoscope.draft.'))
          .map(([key, text]) => [key, text.replace(/("drafts":.*?"editedAt":)\d+/, '$1null')]),
      );
    const tab = await reopenTab({
      ...draft,
      hash: source === 'its tab' ? draft.hash : '#view=sandbox',
      localStorage: withoutDraft(draft.localStorage),
      sessionStorage: source === 'its tab' ? withoutDraft(draft.sessionStorage) : {},
    });
    if (source === 'Recent runs') await perform(tab, 'recentRun');
    expect(readLesson(tab).slides).toHaveLength(2);
    await perform(tab, 'stepBack');
    await tab.rest();
    expect([tab.saving.storage.listDrafts(), tab.session.sharing.listRuns()]).toMatchObject([
      [{ slides: 2 }],
      [],
    ]);
  },
);
