import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { runExploration } from '#testing/engine/scenario/requests.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { createFakeExplorer } from '#testing/web/panels/fakeExplorer.testkit';
import { summarizeSearchResult } from '../panels/explore/describeSearch';
import { createExploreController } from '../panels/explore/exploreController';

function atEndOf(id) {
  const { scenario } = decodeScenario(readFileSync(`public/scenarios/${id}.json`, 'utf8'));
  const { session } = createTestSession(scenario);
  const fakeExplorer = createFakeExplorer();
  const exploring = createExploreController(session, fakeExplorer.explorer);
  session.playback.goToEnd();
  const verdict = () => {
    const { finding, question } = exploring.store.getState();
    return summarizeSearchResult(finding, question);
  };
  return { session, hand: fakeExplorer, exploring, verdict };
}

test.each(['bugs/same-ballots', 'bugs/accept-keeps-np'])(
  '%s is already broken at its end; the offered search finds the violation',
  { tags: ['slow'] },
  async (id) => {
    const { session, hand: fakeExplorer, exploring, verdict } = atEndOf(id);
    exploring.explore();
    expect(fakeExplorer.asked).toHaveLength(0);
    expect(verdict()).toMatchObject({
      tone: 'bad',
      headline: expect.stringMatching(/^Safety is already violated/),
    });
    expect(exploring.store.getState().question.scope.start).toMatch(/violated: .*SD-agreement/);

    // The offer does not depend on where the cursor is by then.
    session.playback.seek(0);
    await exploring.searchAlternative();
    const { request, listener } = fakeExplorer.latest();
    listener.found(runExploration(request));
    expect(verdict().headline).toMatch(/^Safety violated in \d+ steps?\./);
  },
);

test('two values that are already chosen are not reported as unreachable', () => {
  const { hand: fakeExplorer, exploring, verdict } = atEndOf('bugs/same-ballots');
  const { goal } = exploring.store.getState().choices;
  exploring.choose({ aim: 'goal', goal: { ...goal, kind: 'differ' } });
  exploring.explore();
  expect(fakeExplorer.asked).toHaveLength(0);
  expect(verdict().detail).toContain('SD-agreement');
});
