import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { checkFiles } from './checkFiles.ts';
import { getAdvice, USUAL_CAUSES } from './verdict/advice.ts';
import { getFinding } from './verdict/finding.ts';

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
  [
    'after all have decided a later instance',
    log(
      ...ONE_VOTE,
      ...[...ONE_VOTE, vote(1, 3, 'fig'), ...[0, 1, 2].map((peer) => decide(peer, 'fig'))].map(
        (line) => ({ ...line, seq: 1 }),
      ),
      { kind: 'forget', peer: 0, seq: 0 },
      promise(0, 5),
    ),
    /\)\. Refuse.*Delete/,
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

describe('the cause names each handler that fits, the likeliest first', () => {
  const keptValue = fixture('acceptor-keeps-old-value').split('\n');
  const untilKeptVote = keptValue.slice(0, 11).join('\n');

  test.each([
    [
      'a lowered promise',
      fixture('prepare-lowers-promise'),
      /^The prepare handler.*line 4.*the accept handler/,
    ],
    [
      'an old value beside the new one',
      keptValue.join('\n'),
      /^The accept handler.*line 4.*line 12.*the proposer/,
    ],
    [
      'an old value after the new one',
      [...keptValue.slice(0, 10), keptValue[11], keptValue[10]].join('\n'),
      /^The accept handler.*S1 .*line 4.*line 11/,
    ],
    ['an old value alone', untilKeptVote, /^The proposer.*the accept handler.*line 4/],
    [
      'votes across ballots',
      fixture('votes-across-ballots'),
      /^The learner.*same ballot.*the proposer/,
    ],
  ])('%s', (_, text, cause) => {
    expect(check(text)).toMatchObject({ likelyCause: null, cause: expect.stringMatching(cause) });
  });

  test.each([
    ['promise-not-raised', [vote(1, 5, 'fig')], /own vote.*prepare handler/],
    ['lost-state', [promise(1, 5), { kind: 'restart', peer: 1 }], /restart.*prepare handler/],
    ['lost-state', [promise(1, 5), decide(1, 'fig')], /^The prepare handler.*when it decided/],
  ])('and keeps the code %s', (code, before, text) => {
    const lower = { ...promise(1, 3), vote: undefined };
    const partial = log(...before, lower, vote(1, 3, 'plum')).replace('"complete":true,', '');
    expect(check(partial).likelyCause).toEqual({ code, text: expect.stringMatching(text) });
  });

  test.each([
    [
      'the lower promise still forbids the vote',
      log(promise(1, 5), promise(1, 4), vote(1, 3, 'fig')),
      'SD-accept-guard',
    ],
    [
      'another acceptor got the old value too',
      keptValue.with(11, keptValue[11].replace('plum', 'fig')).join('\n'),
      'SD-P2c',
    ],
    ['all votes together are no majority', log(...ONE_VOTE, decide(0, 'fig')), 'SD-learned-chosen'],
  ])('and no other if %s', (_, text, property) => {
    expect(check(text).cause).toBe(USUAL_CAUSES[property]);
  });
});

describe('the hint that ballots may be compared as text', () => {
  test('is added to a violation that this order explains', () => {
    expect(check(fixture('ballots-as-text'))).toMatchObject({
      verdict: 'violation',
      cause: expect.stringContaining('as text, so that 9-0 is above 10-2'),
    });
  });

  test.each([
    ['both orders agree', [promise(1, '9-2'), vote(1, '8-0', 'fig')]],
    [
      'an acceptor compares numbers',
      [promise(1, '9-0'), promise(1, '10-2'), vote(1, '9-0', 'fig')],
    ],
    ['ballots are numbers', [promise(1, 10), vote(1, 9, 'fig')]],
  ])('is left out if %s', (_, lines) => {
    expect(check(log(...lines)).cause).toBe(USUAL_CAUSES['SD-accept-guard']);
  });
});

describe('a stalled solution', () => {
  const TIMEOUT =
    '=== RUN   TestFruit\npanic: test timed out after 30s\n\ngoroutine 7 [running]:\npaxos.(*Paxos).Prepare(0xc000100000)\n\t/src/paxos.go:80 +0x1d\n';
  const duel = log(promise(0, 3), promise(1, 3), promise(1, 4), promise(2, 4));

  test.each([
    ['timed out', [duel, TIMEOUT], /^The test timed out.*each other\.$/],
    ['has no test output', [duel], /why no proposal reaches a majority\.$/],
    [
      'may not log everything',
      [duel.replace('"complete":true,', ''), TIMEOUT],
      /timed out.*Log each decision/,
    ],
    [
      'passed its test',
      [duel, '=== RUN   TestFruit\n--- PASS: TestFruit (1.00s)\n'],
      /^Log each decision/,
    ],
  ])('that %s is told to log more only if that could help', (_, texts, advice) => {
    expect(check(...texts).reasons).toMatchObject([
      { code: 'no-agreement', advice: expect.stringMatching(advice) },
    ]);
  });

  test.each([
    ['after a good round', [...ONE_VOTE, vote(1, 3, 'fig'), promise(0, -7000)], 6],
    ['on every line', [promise(0, -7000), promise(1, -7000)], 2],
    ['in a request', [{ kind: 'prepare', peer: 0, seq: 0, ballot: [-7000, 1] }], 2],
  ])('is told of a negative ballot %s', (_, lines, line) => {
    expect(check(log(...lines)).reasons).toEqual([
      {
        code: 'not-understood',
        problem: `On line ${line}, the ballot is negative.`,
        advice: expect.stringContaining('overflows'),
      },
    ]);
  });

  test.each([
    ['alone', [log()], /why no server proposes/],
    ['beside its test’s output', [log(), TIMEOUT], /deadlock/],
    ['within its test’s output', [TIMEOUT.replace('\n', `\n${log()}\n`)], /deadlock/],
  ])('with only a cluster line, %s, is inconclusive', (_, texts, advice) => {
    expect(check(...texts).reasons).toMatchObject([
      {
        problem: expect.stringContaining('no peer promised anything'),
        advice: expect.stringMatching(advice),
      },
    ]);
  });

  test('keeps its violation beside a negative ballot', () => {
    expect(check(log(promise(1, 5), vote(1, 3, 'fig'), promise(0, -7))).verdict).toBe('violation');
  });

  test('is not assumed if the events may be in another format', () => {
    expect(check(`${log()}\n2 promised 7 for seq 0\n1 promised 7 for seq 0\n`).verdict).toBe(
      'unrecognized',
    );
  });
});
