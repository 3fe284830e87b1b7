import { expect, test } from 'vitest';
import { getShownPicture } from '#engine/session/state/lookBack';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { openBugLesson } from './openBugLesson.ts';

test('a bug’s lesson opens in Ballots only if its ballots compete', async () => {
  const { session, state } = await openTestPage('view=bench');
  await openBugLesson(session, 'bugs/one-register');
  expect(getShownPicture(state(), true)).toBe('ballots');
  await openBugLesson(session, 'bugs/local-read');
  expect(getShownPicture(state(), true)).toBe('messages');
});
