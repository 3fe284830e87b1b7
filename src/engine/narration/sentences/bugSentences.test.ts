import { expect, test } from 'vitest';
import { describeKvRule } from '#protocols/shared/kv/index';
import { renderPhrase } from '#protocols/shared/phrase';
import { asText, says } from '#testing/captions.testkit';
import { collectRuleSentences } from '#testing/claims/sentenceChecker.testkit';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';

// A bug fires the rule of the correct protocol, whose usual sentence would then be false.

const getSentences = (bug: string): string =>
  collectRuleSentences(getBundledScenarios('bugs').load(`${bug}.json`))
    .map(({ sentence }) => sentence)
    .join('\n');

test.each([
  ['local-read', 'S3 answers “get a” from its own store, without going through the log.', 'cached'],
  ['noted-when-proposing', 'S1 has only proposed a=1, but replies as if it had', 'cached'],
  ['answers-early', 'k=1 and replies at once, without waiting for the log.', 'will reply'],
  ['drops-instead-of-re-answering', 'applied k=1 before: it sends no reply', 'already received'],
  ['no-promise-check', 'A at 1.S1, although it has promised 1.S3, which is higher.', 'is lower'],
  [
    'same-ballots',
    asText('although that ballot is not ', says.higherPromise({ ballot: '1.S1' }), '.'),
    asText('S1, which is ', says.higherPromise({ ballot: '1.S1' })),
  ],
  [
    'small-quorum',
    'from only 2 of 5 servers, but treats that as enough.',
    '2 of 5 servers, a majority',
  ],
  [
    'decides-alone',
    'from only 1 of 3 servers, but treats that as enough.',
    '1 of 3 servers, a majority',
  ],
  [
    'multi-small-quorum',
    'promises from only 1 of 3 servers, but treats that as enough.',
    '1 of 3 servers, a major',
  ],
  ['late-rejections', 'rejection as a vote, and takes A for decided', 'has votes for A'],
  ['forget-at-own-Done', 'instance 0, without knowing that every server is done', 'to -1'],
  ['done-not-monotone', 'S1’s Min goes back from 2 to 1.', '2 to 0'],
  ['lower-ballot-preempts', 'S5 has promised nothing higher, but rejected it.', 'promised –'],
])('with the bug %s, the narration says “%s”', (bug, truth, falsehood) => {
  const sentences = getSentences(bug);
  expect(sentences).toContain(truth);
  expect(sentences).not.toContain(falsehood);
});

test('a client that asked all servers has no reply from any', () => {
  const all = [1, 2, 3];
  const facts = { operation: null, silent: all, to: all, servers: 3, attempt: 2 };
  expect(renderPhrase(describeKvRule('clerk.retry', facts, 'C1'), 'papers')).toContain(
    'C1 has no reply from any server to',
  );
});
