import { expect, test } from 'vitest';
import { phrase } from '#protocols/shared/phrase';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { parseEventSearch } from './state/eventSearch.ts';

const START = { start: { peer: 'S1', seq: 0, value: 'decided' } };

test('changing the vocabulary rewords existing text but not values', () => {
  const { session, state } = createTestSession(scenario([START, { run: 100 }]));
  const getHeadline = () => state().narration?.headline;
  while (!getHeadline()?.includes('tells the others')) session.playback.step();
  const at = state().eventIndex;
  session.playback.step();
  session.playback.seek(at);
  session.actions.perform(
    { type: 'crash', node: 3 },
    phrase`Killed S3, which has not decided ${'decided'}.`,
  );
  const getTexts = () => {
    const { toast, branches } = state();
    return [toast?.text, branches[1]?.by, session.record.narrationAt(at)?.headline];
  };
  const inPapers = getTexts();
  expect(inPapers[0]).toBe('Killed S3, which has not decided decided.');

  session.updatePreferences({ words: 'dslabs' });
  const killed = 'Killed S3, which has not chosen decided.';
  expect(getTexts()).toEqual([
    killed,
    killed,
    'S1 has votes for decided at 1.S1 from 2 of 3 servers, a majority. S1 marks that value as chosen and tells the others.',
  ]);
  session.playback.seek(at);
  expect(getHeadline()).toBe(getTexts()[2]);

  session.updatePreferences({ words: 'papers' });
  expect(getHeadline()).toBe(inPapers[2]);
  expect(getTexts()).toEqual(inPapers);
});

test('a search matches the text as displayed', () => {
  const { session, state } = createTestSession(scenario([START, { run: 100 }]));
  session.playback.goToEnd();
  session.search.ask(parseEventSearch('chosen'));
  const once = state().search.matches?.eventIndexes;
  session.updatePreferences({ words: 'dslabs' });
  const inDslabs = state().search.matches?.eventIndexes ?? [];
  expect(inDslabs).not.toEqual(once);
  session.search.ask(parseEventSearch('majority-accepted'));
  expect(state().search.matches?.eventIndexes).toEqual(once);
});
