import { expect, test } from 'vitest';
import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { buildSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { createExperimentScenario, getExperiments } from '../experiments/experiments.ts';
import { getVocabulary } from './vocabulary.ts';

function openInDslabs(protocol) {
  const sandbox = openTestSandbox({ protocol });
  sandbox.session.updatePreferences({ words: 'dslabs' });
  return sandbox;
}

test('the messages are numbered in the sandbox, but not in a lesson', () => {
  const { session, state } = openInDslabs('multi');
  expect(getVocabulary(state())).toBe('numbered');
  session.open(loadBundled('course/03-adopt-highest'), null);
  expect(getVocabulary(state())).toBe('dslabs');
});

const EXPERIMENTS = ['basic', 'multi', 'pmmc'].flatMap((protocol) =>
  getExperiments(protocol).map(({ id }) => [protocol, id]),
);

test.for(EXPERIMENTS)(
  'with %s, neither the timeline nor a caption of the experiment %s has a message’s other name',
  { tags: ['slow'] },
  ([protocol, id]) => {
    const { session, state, caption } = openInDslabs(protocol);
    const experiment = getExperiments(protocol).find((one) => one.id === id);
    session.open(createExperimentScenario(experiment, state().scenario.cluster), null);
    const texts = new Set();
    const collect = (key, value) => {
      if (key === 'text' && typeof value === 'string') texts.add(value);
      return value instanceof Map ? [...value.values()] : value;
    };
    for (let stop = 0; stop < 30 && session.playback.nextPhase(); stop++) {
      texts.add(caption());
      for (const picture of ['messages', 'ballots', 'instances'])
        JSON.stringify(buildSandboxTimeline(session, picture), collect);
    }
    expect([...texts].join()).toContain('P2A');
    expect([...texts].filter((text) => /\b(prepare|accept|promises?)\b/.test(text))).toEqual([]);
  },
);

test.each([
  ['S1 ignores an accept, and accepts x.', 'S1 ignores a P2A, and accepts x.'],
  ['S1’s promise is above its previous promise.', 'S1’s P1B is above its previous promise.'],
  ['S1 promises 1.S2, and prepares ballot 2.S1.', 'S1 promises 1.S2, and prepares ballot 2.S1.'],
  ['The promise is not saved to disk', 'The promise is not saved to disk'],
  ['No vote below the promise', 'No vote below the promise'],
  ['the promise from S2, and the promises', 'the P1B from S2, and the P1Bs'],
  ['2 “accepted” messages and 3 prepares', '2 P2Bs and 3 P1As'],
])('“%s” becomes “%s”', (text, numbered) => {
  expect(translateVocabulary(text, 'numbered')).toBe(numbered);
  expect(translateVocabulary(text, 'dslabs')).toBe(text);
});
