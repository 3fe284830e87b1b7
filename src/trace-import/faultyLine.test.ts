import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkFiles } from './checkFiles';
import { toJsonLines } from './logLines.testkit';
import { getAdvice, USUAL_CAUSES } from './verdict/advice';
import { getFinding } from './verdict/finding';

// A verdict has to send the student to the code that is wrong. Line 1 of each log is its cluster.

const CLUSTER = { kind: 'cluster', peers: 3, acceptors: 3, complete: true, test: 'TestFruit' };

const fixture = (name) => readFileSync(new URL(`fixtures/${name}.jsonl`, import.meta.url), 'utf8');
const log = (...lines) =>
  toJsonLines([CLUSTER, ...lines].map((line) => ({ cluster: 'c', ...line })));
const promise = (peer, ballot, vote = null) => ({ kind: 'promise', peer, seq: 0, ballot, vote });
const vote = (peer, ballot, value) => ({ kind: 'accepted', peer, seq: 0, ballot, value });
const decide = (peer, value) => ({ kind: 'decide', peer, seq: 0, value });

const FIG = { ballot: 3, value: 'fig' };
const ONE_VOTE = [promise(0, 3), promise(1, 3), vote(0, 3, 'fig')];

function check(...texts) {
  const files = texts.map((text, i) => ({ name: `${i}.log`, text }));
  const outcome = checkFiles(files, {}, (_, match) => match());
  if (outcome.type !== 'checked') return { verdict: outcome.type };
  const [run] = outcome.log.runs;
  const finding = getFinding(run.checkResult);
  return { ...outcome.log.verdict.runs[0], cause: finding && getAdvice(run, finding).cause };
}

describe('a promise after its ballot’s first vote', () => {
  test('gets a note with both explanations if the majority needs it', () => {
    expect(check(fixture('late-promise'))).toMatchObject({
      verdict: 'ok',
      notes: [expect.stringMatching(/line 3.*line 4.*too few promises.*logged late/)],
    });
  });

  test('gets a note if the value needs it', () => {
    const second = [promise(0, 5, FIG), promise(1, 5), vote(1, 5, 'plum'), promise(2, 5)];
    expect(check(log(...ONE_VOTE, ...second, vote(2, 5, 'plum')))).toMatchObject({
      verdict: 'ok',
      notes: [expect.stringMatching(/lines 5, 7.*highest vote.*log each promise/)],
    });
  });

  test.each([
    ['is spare', [log(...ONE_VOTE, promise(2, 3), vote(1, 3, 'fig'))]],
    ['is in another file', [0, 1].map((peer) => log(promise(peer, 3), vote(peer, 3, 'fig')))],
    ['is in round 0', [fixture('late-promise').replaceAll('"ballot":3', '"ballot":0')]],
    [
      'is for a decided value',
      [
        log(
          ...ONE_VOTE,
          vote(1, 3, 'fig'),
          decide(0, 'fig'),
          promise(0, 5, FIG),
          vote(0, 5, 'fig'),
          promise(2, 5),
        ),
      ],
    ],
  ])('gets no note if it %s', (_, texts) => {
    expect(check(...texts)).toMatchObject({ verdict: 'ok', notes: [] });
  });

  test('shows that the proposer did not wait, and not that it picked the wrong value', () => {
    expect(check(fixture('later-report'))).toMatchObject({
      verdict: 'violation',
      summary: expect.stringMatching(/line 5.*has 1 promise and needs 2\. Only afterwards.*line 8/),
      cause: USUAL_CAUSES['SD-quorum-distinct'],
    });
  });

  test('is not cited if the proposer ignored an earlier one', () => {
    const second = [promise(0, 4, FIG), promise(2, 4), vote(2, 4, 'fig')];
    const third = [promise(0, 5, FIG), promise(1, 5), vote(1, 5, 'plum')];
    const late = promise(2, 5, { ballot: 4, value: 'fig' });
    expect(check(log(...ONE_VOTE, ...second, ...third, late))).toMatchObject({
      leadingFinding: { line: 10, conflicts: [{ line: 8 }] },
      cause: USUAL_CAUSES['SD-P2c'],
    });
  });
});

test.each([
  [
    'before the others decide',
    fixture('forgets-early'),
    /line 7.*too early: S2 and S3 had not decided\. Delete .* only below Min.*Refuse/,
  ],
  ['after all decide', fixture('forget-line'), /line 9\)\. Refuse.*Delete .* only below Min/],
  [
    'in a log without decisions',
    fixture('forgets-early').replace(/.*"decide".*\n/g, ''),
    /line 6\)\. Refuse.*Delete/,
  ],
  ['without logging it', fixture('forgotten-instance'), /Refuse.*Delete .* only below Min/],
])('a peer that forgets %s gets both cures, the likelier first', (_, text, advice) => {
  expect(check(text).likelyCause).toEqual({
    code: 'forgetting',
    text: expect.stringMatching(advice),
  });
});

test('votes in different ballots are all cited, and are said to be no majority', () => {
  expect(check(fixture('votes-across-ballots')).leadingFinding).toMatchObject({
    message: expect.stringMatching(/in one ballot: .*at 3 \(line 4\).*at 5 \(line 7\)/),
    conflicts: [{ line: 4 }, { line: 7 }],
  });
});
