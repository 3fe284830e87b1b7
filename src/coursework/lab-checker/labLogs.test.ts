import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';
import { setMessageKind } from './lines/lineRules.ts';

// Logs as students' solutions of the MIT and DSLabs labs write them. Each correct variant is paired
// with a similar log that has a real bug.

const fixture = (name) => readFileSync(new URL(`fixtures/${name}`, import.meta.url), 'utf8');
const HEADER = 'TEST 1: One client [RUN] (5pts)';
const rowsOf = (name) => fixture(name).trimEnd().split('\n');
const toText = (lines) =>
  `${lines.map((line) => (typeof line === 'string' ? line : JSON.stringify(line))).join('\n')}\n`;

function checkAll(texts, patterns = null) {
  const files = texts.map((text, i) => ({
    name: `${i}.log`,
    text: Array.isArray(text) ? toText(text) : text,
  }));
  const outcome = checkFiles(files, { patterns }, (_, match) => match());
  if (outcome.type !== 'checked') throw new Error(outcome.reason);
  return outcome.log.verdict;
}
const check = (text, patterns = null) => checkAll([text], patterns);

/** For each run: "ok", its violations, or why it is inconclusive. */
const outline = ({ runs }) =>
  runs.map(
    ({ violations, reasons }) =>
      [
        ...violations.map(({ property, line }) => `${property}@${line}`),
        ...reasons.map(({ code }) => code),
      ].join(' ') || 'ok',
  );
const outcomeOf = (text, patterns = null) => outline(check(text, patterns));

test.each([
  ['late-line-of-last-test.jsonl', ['ok', 'possible-violation']],
  [
    'late-peer-hides-two-values.jsonl',
    ['SD-promise-monotone@23 SD-no-invention@23 SD-accept-guard@29 SD-future@31 SD-agreement@31'],
  ],
  ['split-hides-two-values.jsonl', ['SD-no-invention@19 SD-future@20 SD-agreement@23']],
  ['two-go-tests-as-one.log', ['no-agreement', 'no-agreement']],
  ['dslabs-two-values.log', ['SD-future@25 SD-agreement@31']],
  ['dslabs-only-heartbeats-read.log', ['not-understood']],
  ['dslabs-name-with-suffix.log', ['SD-one-value-per-n@17']],
  ['dslabs-nested-entry.log', ['SD-one-value-per-n@17']],
  ['dslabs-lower-name-wins.log', ['ok']],
  ['dslabs-stale-read.log', ['KV-linearizable@24']],
  ['self-message-both-ends.jsonl', ['no-agreement']],
  ['decided-value-as-vote.jsonl', ['ok']],
  ['null-decided.jsonl', ['SD-future@17 SD-agreement@20']],
  ['majority-of-one.jsonl', ['possible-violation']],
  ['forgotten-instance.jsonl', ['SD-no-invention@35']],
  ['unknown-kind.jsonl', ['not-understood']],
  ['dslabs-long-value-with-spaces.log', ['SD-agreement@21']],
  ['dslabs-unknown-decision.log', ['not-understood']],
  ['dslabs-test-without-messages.log', ['no-agreement', 'ok']],
  ['dslabs-stale-rejection.log', ['SD-promise-monotone@29']],
  ['retry-keeps-best-vote.jsonl', ['ok']],
  ['rejection-reports-vote.jsonl', ['ok']],
  ['stale-value-is-unsafe.jsonl', ['SD-P2c@14']],
  ['stale-value-is-lucky.jsonl', ['SD-P2c@13']],
  ['own-value-in-initial-state.jsonl', ['ok']],
  ['owner-field-first.jsonl', ['ok']],
  ['round-0-without-majority.jsonl', ['SD-quorum-distinct@6']],
  ['vote-overwrites-decision.jsonl', ['ok']],
  ['not-forgetting.jsonl', ['SD-no-invention@16', 'ok']],
  ['copied-vote.jsonl', ['ok']],
  ['many-instances.jsonl', ['SD-accept-guard@125']],
  [
    'reply-without-ballot.log',
    ['SD-promise-monotone@12 SD-no-invention@12 SD-accept-guard@16 SD-future@16 SD-agreement@16'],
  ],
])('%s gives %j', (name, expected) => {
  expect(outcomeOf(fixture(name))).toEqual(expected);
});

const decide = (peer, value, more = {}) => ({ kind: 'decide', peer, seq: 0, value, ...more });
const declare = (peers = 3) =>
  Array.from({ length: peers }, (_, peer) => ({ kind: 'cluster', peer, peers }));
const message = (kind, from, to, ballot, more = {}) => ({
  kind,
  peer: from,
  from,
  to,
  seq: 0,
  ballot,
  ...more,
});

describe('runs', () => {
  test('a late line is named, and a cluster id resolves it', () => {
    const rows = rowsOf('late-line-of-last-test.jsonl');
    expect(check(rows).runs[1].summary).toContain('line 17 may belong to the previous run');
    const withIds = rows.map((row, i) => ({
      ...JSON.parse(row),
      cluster: i < 13 || i === 16 ? 'a' : 'b',
    }));
    expect(outcomeOf(withIds)).toEqual(['ok', 'ok']);
    expect(outcomeOf(withIds.with(16, { ...withIds[16], cluster: 'b' }))[1]).toContain(
      'SD-agreement',
    );
  });

  test('a violation stands if the previous run cannot explain it', () => {
    const rows = rowsOf('late-line-of-last-test.jsonl');
    expect(outcomeOf([...rows, decide(2, 'pear')])).toEqual(['ok', 'SD-agreement@33']);
    expect(outcomeOf(rows.with(16, decide(2, 'pear')))[1]).toContain('SD-agreement');
  });

  test('a proposer of the previous run may keep retrying', () => {
    const retry = (ballot) => [message('prepare', 0, 0, ballot), message('promise', 0, 0, ballot)];
    const next = [message('prepare', 1, 0, 4), message('promise', 0, 1, 4), decide(1, 'x')];
    expect(check([...declare(), ...retry(30), ...declare(), ...retry(33), ...next]).verdict).toBe(
      'inconclusive',
    );
    expect(check([...declare(), ...retry(90), ...declare(), ...retry(33), ...next]).verdict).toBe(
      'violation',
    );
  });

  test('a line from a peer outside the cluster belongs to the previous, larger one', () => {
    const lines = [...declare(5), decide(0, 'a'), ...declare(3), decide(4, 'a'), decide(0, 'b')];
    expect(check(lines).runs).toMatchObject([
      { verdict: 'ok', events: 2 },
      { verdict: 'ok', events: 1 },
    ]);
  });

  test('a peer that restarts may declare its cluster again', () => {
    const lines = [
      ...declare(),
      decide(0, 'a'),
      declare()[0],
      { kind: 'restart', peer: 0 },
      decide(0, 'b'),
    ];
    expect(outcomeOf(lines)).toEqual(['SD-agreement@7']);
  });

  test('are never inferred from what the peers do', () => {
    const { runs } = check(rowsOf('split-hides-two-values.jsonl').slice(3));
    expect(runs).toMatchObject([
      {
        verdict: 'violation',
        assumptions: expect.arrayContaining(['All these lines come from one cluster.']),
      },
    ]);
  });

  test.each([
    ['=== RUN   TestTwo', ['ok', 'ok']],
    ['--- FAIL: TestOne (0.01s)', ['ok', 'ok']],
    ['TEST 2: Single client [RUN] (5pts)', ['ok', 'ok']],
    ['Test: Many proposers ...', ['possible-violation']],
    ['=== RUN   TestOne/part', ['possible-violation']],
    ['PASS', ['SD-agreement@3']],
  ])('different decisions around "%s" give %j', (header, expected) => {
    expect(outcomeOf([decide(0, 'a'), header, decide(1, 'b')])).toEqual(expected);
  });

  test('a subtest does not excuse a violation within it, or within a declared run', () => {
    expect(outcomeOf([decide(0, 'a'), 'Test: two ...', decide(1, 'b'), decide(2, 'c')])).toEqual([
      'SD-agreement@4',
    ]);
    expect(outcomeOf(['=== RUN TestOne', decide(0, 'a'), 'Test: two ...', decide(1, 'b')])).toEqual(
      ['SD-agreement@4'],
    );
  });

  test('are matched across files by their ids', () => {
    const files = [
      [decide(0, 'a', { cluster: 1 }), decide(0, 'b', { cluster: 2 })],
      [decide(1, 'a', { cluster: 2 })],
    ];
    expect(checkAll(files).runs).toMatchObject([
      { verdict: 'ok' },
      { violations: [{ file: '1.log', line: 1, conflicts: [{ file: '0.log', line: 2 }] }] },
    ]);
  });

  test('that cannot be matched across files are not ok', () => {
    const files = [[decide(0, 'a'), '=== RUN TestTwo', decide(0, 'b')], [decide(1, 'c')]];
    expect(new Set(outline(checkAll(files)))).toEqual(new Set(['unmatched-files']));
  });
});

describe.each([
  ['a partial last line', (text) => `${text}{"kind":"dec`, 'truncated'],
  [
    'mostly invalid lines',
    (text) => text + '{"kind":"vote","peer":0}\n'.repeat(30),
    'not-understood',
  ],
  [
    'mostly other text about Paxos',
    (text) => text.replace(/^.*"cluster".*\n/gm, '') + 'peer 0 promised 3\n'.repeat(40),
    'not-understood',
  ],
])('a log with %s', (_, spoil, code) => {
  test('is not ok', () => {
    expect(outcomeOf(spoil(fixture('decided-value-as-vote.jsonl')))).toEqual([code]);
  });

  test('keeps its violations', () => {
    expect(check(spoil(fixture('split-hides-two-values.jsonl'))).verdict).toBe('violation');
  });
});

test.each(['decided-value-as-vote.jsonl', 'dslabs-lower-name-wins.log'])(
  '%s is truncated wherever its last line is cut',
  { tags: ['slow'] },
  (name) => {
    const text = fixture(name).trimEnd();
    for (let end = text.lastIndexOf('\n') + 2; end < text.length; end++)
      expect(outcomeOf(text.slice(0, end)), text.slice(end - 20, end)).toEqual(['truncated']);
  },
);

test('one undecodable line costs only that line', () => {
  const file = {
    name: 'x',
    text: `${fixture('decided-value-as-vote.jsonl')}\n`,
    undecodableLines: [23],
  };
  const { verdict } = checkFiles([file], {}, () => {}).log;
  expect(verdict).toMatchObject({ verdict: 'ok', read: { lines: 23, understood: 22, invalid: 1 } });
});

test('an absurd peer number is refused', () => {
  expect(() => check([decide(999_999_999, 'a')])).toThrow('at most 40 peers');
});

const eventsOf = (name) => rowsOf(name).map((row) => JSON.parse(row));
const SAFE = eventsOf('forgotten-instance.jsonl').slice(0, 18);
const rename = (kind, change) => SAFE.map((line) => (line.kind === kind ? change(line) : line));

describe('values', () => {
  test('null is a value of a decision or a vote, also as Go prints it', () => {
    expect(outcomeOf([decide(0, 'a'), decide(1, null)])).toEqual(['SD-agreement@2']);
    expect(outcomeOf([decide(0, null), decide(1, null)])).toEqual(['ok']);
    const decided = (peer, value) => `${peer} -> 2 DecidedArgs {Seq:0 V:${value}}`;
    expect(outcomeOf([decided(0, 'a'), decided(1, '<nil>')])).toEqual(['SD-agreement@2']);
    expect(check(fixture('null-decided.jsonl')).runs[0].likelyCause.code).toBe('null-value');
  });

  test('a promise that reports its vote with null has lost the value', () => {
    const reports = (vote) => message('promise', 1, 2, 5, { seq: 2, vote });
    expect(outcomeOf([...SAFE, reports({ ballot: 3, value: null })])).toEqual([
      'SD-no-invention@19',
    ]);
    expect(outcomeOf([...SAFE, reports({ ballot: 3 })])).toEqual(['ok']);
  });

  test('a decision without a value is not ok', () => {
    expect(outcomeOf(SAFE)).toEqual(['ok']);
    expect(outcomeOf([...SAFE, decide(1, undefined)])).toEqual(['missing-value']);
  });

  test.each(['accept', 'accepted', 'decide'])('the key "v" on %s is named', (kind) => {
    const [run] = check(rename(kind, ({ value, ...line }) => ({ ...line, v: value }))).runs;
    expect(run.reasons).toMatchObject([
      { code: 'missing-value', advice: 'Rename "v" to "value".' },
    ]);
  });
});

describe('acceptors', () => {
  const withCluster = (more) =>
    eventsOf('majority-of-one.jsonl').map((it) =>
      it.kind === 'cluster' ? { ...it, ...more } : it,
    );

  test('one vote of three is a violation once the log is declared complete, and never ok', () => {
    expect(outcomeOf(withCluster({ complete: true }))).toEqual(['possible-violation']);
    expect(outcomeOf(withCluster({ acceptors: 3 }))).toEqual(['possible-violation']);
    expect(outcomeOf(withCluster({}).slice(3))).toEqual(['possible-violation']);
    const complete = { kind: 'cluster', peer: 0, cluster: 'c', complete: true };
    expect(outcomeOf(withCluster({ acceptors: 3 }).toSpliced(1, 0, complete))).toEqual([
      'SD-quorum-distinct@7 SD-learned-chosen@9',
    ]);
    expect(outcomeOf(withCluster({ acceptors: 1, complete: true }))).toEqual(['ok']);
  });

  test('two values chosen by the only peers that vote are not ok', () => {
    const vote = (peer, ballot, value) => message('accepted', peer, 3, ballot, { value });
    const votes = [vote(0, 1, 'a'), vote(1, 1, 'a'), vote(1, 2, 'b'), vote(2, 2, 'b')];
    const starts = [3, 4].map((peer) => ({ kind: 'start', peer, value: 'a' }));
    expect(outcomeOf([...starts, ...votes, vote(0, 2, 'b'), decide(3, 'b')])).toEqual([
      'possible-violation',
    ]);
  });

  test('a peer that is named for another role is not one', () => {
    const vote = (peer) => message('accepted', peer, 'proposer1', 1, { value: 'a' });
    const [run] = check([vote('acceptor1'), decide('proposer1', 'a')]).runs;
    expect(run.verdict).toBe('ok');
    expect(run.assumptions[0]).toContain('The acceptors are acceptor1, and');
  });

  test('"accept" in place of "accepted" is not ok', () => {
    const lines = rename('accepted', (line) => ({ ...line, kind: 'accept' }));
    expect(outcomeOf(lines.filter(({ to }) => to === undefined))[0]).toContain('no-votes');
  });
});

describe('forgetting', () => {
  const lines = eventsOf('forgotten-instance.jsonl');
  const forget = { kind: 'forget', peer: 1, seq: 2 };
  const causeOf = (log) => check(log).runs[0].likelyCause;

  test('is suspected only if a vote is lost without a restart, and all peers may be done', () => {
    expect(causeOf(lines).text).toMatch(/may have forgotten instance 2 after Done.*Min\(\)/);
    expect(causeOf(lines.filter(({ kind, peer }) => kind !== 'decide' || peer !== 2))).toEqual({
      code: 'lost-state',
      text: expect.stringContaining('when it decided (line 17)'),
    });
    expect(causeOf(lines.toSpliced(33, 0, { kind: 'restart', peer: 1 }))).toEqual({
      code: 'lost-state',
      text: expect.stringContaining('in a restart (line 34)'),
    });
  });

  test('is suspected if a peer accepts below its promise in an old instance that it had decided', () => {
    const many = eventsOf('many-instances.jsonl');
    expect(causeOf(many).text).toContain('S2 may have forgotten instance 2');
    const undecided = many.filter(({ kind, peer }) => kind !== 'decide' || peer !== 1);
    const latest = many.filter(({ seq = 0 }) => seq <= 2);
    expect(check(undecided).runs).toMatchObject([{ verdict: 'violation', likelyCause: null }]);
    expect(causeOf(latest)).toEqual({
      code: 'lost-state',
      text: expect.stringMatching(/^Check that the handler compares .* when it decided/),
    });
  });

  test.each([-1, 0])('is not suspected if a promise has the value, with ballot %i', (ballot) => {
    const early = lines.toSpliced(17, 1, forget);
    const undecided = early
      .filter(({ kind }) => kind !== 'decide')
      .map((it) => (it.kind === 'cluster' ? { ...it, complete: true } : it));
    const log = undecided.with(-1, { ...lines.at(-1), vote: { ballot, value: 'pear' } });
    expect(causeOf(log).code).toBe('vote-ballot');
  });

  test('is not suspected if another run logs it, or if the value 0 is still there', () => {
    const log = eventsOf('not-forgetting.jsonl');
    const lost = log.with(15, { ...log[15], vote: null });
    expect(causeOf(log).code).toBe('vote-ballot');
    expect(causeOf(log.slice(0, 16)).code).toBe('vote-ballot');
    expect(causeOf(lost)).toBeNull();
    expect(causeOf(lost.slice(0, 16)).code).toBe('forgetting');
    const startsWithZero = log.with(1, { ...log[1], vote: { ballot: -1, value: 0 } });
    expect(causeOf(startsWithZero)).toBeNull();
  });

  test('frees an acceptor once every peer has decided, but a second value is still a violation', () => {
    const logged = lines.toSpliced(33, 0, forget);
    expect(check(logged).runs).toMatchObject([
      { verdict: 'ok', notes: [expect.stringContaining('Min()')] },
    ]);
    const harmed = [...logged, decide(2, 'fig', { seq: 2 })];
    expect(outcomeOf(harmed)).toEqual(['SD-agreement@37']);
    expect(causeOf(harmed).code).toBe('forgetting');
  });

  test('is the cause if a peer has not decided yet', () => {
    const early = lines.toSpliced(17, 1, forget);
    expect(outcomeOf(early)).toEqual(['SD-no-invention@35']);
    expect(causeOf(early).text).toContain('after it had forgotten its state there (line 18)');
  });
});

describe('a line that is not understood', () => {
  test.each([
    '{"kind":"learn","peer":0,"seq":2,"value":"fig"}',
    '{"type":"decide","peer":0,"seq":2,"value":"fig"}',
    "{'kind': 'decide', 'peer': 0}",
    'de","peer":0,"seq":2,"value":"fig"}',
  ])('is named if it looks like %s', (line) => {
    expect(check(SAFE.toSpliced(9, 0, line)).runs).toMatchObject([
      { verdict: 'inconclusive', summary: expect.stringContaining('line 10') },
    ]);
  });

  test.each([
    'peer 0 decided pear',
    "state {'a': 1}",
    '{"level":"info","msg":"hello"}',
    '{"kind":"debug","peer":0,"msg":"hello"}',
  ])('is debug output if it looks like %s', (line) => {
    expect(outcomeOf(SAFE.toSpliced(9, 0, ...Array(50).fill(line)))).toEqual(['ok']);
  });

  test('affects only its own run', () => {
    const other = SAFE.map((line) => ({ ...line, cluster: 'd' }));
    const unknown = { kind: 'learn', peer: 0, cluster: 'c' };
    expect(outcomeOf([...SAFE, ...other, unknown])).toEqual(['not-understood', 'ok']);
    expect(outline(checkAll([SAFE, [{ kind: 'learn', peer: 1 }]]))).toEqual(['not-understood']);
  });

  test('matters in a message with an unknown name only if that has Paxos fields', () => {
    const text = fixture('dslabs-unknown-decision.log');
    expect(outcomeOf(text, 'decided = Outcome')).toEqual(['SD-agreement@21']);
    expect(outcomeOf(text, 'ignore = Outcome')).toEqual(['ok']);
    expect(outcomeOf(text.replace(/Outcome\(.*/g, 'Executed(slot=1))'))).toEqual(['ok']);
  });

  test('matters among the user’s own sentences only if it describes an event', () => {
    const pattern = String.raw`decide (?<peer>\d) decided (?<value>\w+)`;
    const lines = ['0 decided a', '1 decided a'];
    expect(outcomeOf([...lines, 'dial 2: refused'], pattern)).toEqual(['ok']);
    expect(outcomeOf([...lines, '2 learned b'], pattern)).toEqual(['not-understood']);
  });
});

describe('a test’s own result', () => {
  const resultsOf = ({ runs }) => runs.map((run) => [run.title, run.verdict, run.testResult]);

  test('comes from the output of go test, even in another file', () => {
    const output = [
      ...['=== RUN   TestManyForget', '--- FAIL: TestManyForget (1s)'],
      ...['=== RUN   TestSkipped', '--- SKIP: TestSkipped (0s)'],
      ...['=== RUN   TestSilent', '--- PASS: TestSilent (0s)'],
    ];
    expect(resultsOf(checkAll([SAFE, output]))).toEqual([
      ['TestManyForget', 'ok', 'failed'],
      ['TestSilent', 'inconclusive', 'passed'],
    ]);
    const failed = [['TestManyForget', 'ok', 'failed']];
    expect(resultsOf(checkAll([SAFE, [output[1]]]))).toEqual(failed);
    expect(resultsOf(check([...SAFE, output[1]]))).toEqual(failed);
  });

  const STACK = [
    'goroutine 41 [sleep]:',
    'paxos.(*Paxos).Decide(0xc000112000, {0x6b1f20?, 0x3})',
    '\t/lab/paxos/decide.go:210 +0x45',
    'created by paxos.(*Paxos).Decide in goroutine 7',
  ];

  test.each([
    'panic: test timed out after 10m0s',
    'panic: runtime error: index out of range [3] with length 3',
    'fatal error: concurrent map writes',
    '*** Test killed with quit: ran too long (11m0s).',
    'signal: killed',
  ])('is a failure after "%s", with or without -v', (crash) => {
    const end = [crash, ...STACK, 'FAIL\tpaxos\t600.011s'];
    const earlier = SAFE.map((it) => ({ ...it, cluster: 'b', test: it.test && 'TestBasic' }));
    const headers = ['=== RUN   TestBasic', '--- PASS: TestBasic (1s)', '=== RUN   TestManyForget'];
    const trace = [...earlier, ...SAFE];
    const results = (first) => [
      ['TestBasic', 'ok', first],
      ['TestManyForget', 'ok', 'failed'],
    ];
    const verbose = checkAll([trace, [...headers, ...end]]);
    expect(resultsOf(verbose)).toEqual(results('passed'));
    expect(verbose.readSummary).not.toContain('not understood');
    for (const files of [[trace, end], [end, trace], [[...trace, ...end]]])
      expect(resultsOf(checkAll(files))).toEqual(results(null));
  });

  test('is a failure if the process exits in the test, but not if the test goes on to pass', () => {
    const resultAfter = (...lines) =>
      checkAll([SAFE, ['=== RUN   TestManyForget', ...lines]]).runs[0].testResult;
    expect(resultAfter('exit status 1')).toBe('failed');
    expect(resultAfter('panic: recovered by the server', '--- PASS: TestManyForget (1s)')).toBe(
      'passed',
    );
    expect(resultAfter('--- PASS: TestManyForget (1s)', 'FAIL\tpaxos\t1s')).toBe('passed');
    expect(resultAfter()).toBeNull();
  });

  test('is shown if the only test sent no Paxos message', () => {
    expect(resultsOf(check(rowsOf('dslabs-test-without-messages.log').slice(0, 6)))).toEqual([
      [expect.stringContaining('Nobody leads'), 'inconclusive', 'failed'],
    ]);
  });
});

test('a vote for another value after deciding gets a note, and may explain a failed test', () => {
  const [trace, output] = ['jsonl', 'log'].map((it) => fixture(`vote-overwrites-decision.${it}`));
  const note = expect.stringMatching(/^S2 votes for lime .*line 11.* after deciding kiwi/);
  expect(check(trace).runs).toMatchObject([{ verdict: 'ok', notes: [note] }]);
  expect(checkAll([trace, output.replaceAll('FAIL', 'PASS')]).verdict).toBe('ok');
  expect(checkAll([trace.replace('lime', 'kiwi'), output]).verdict).toBe('ok');
  expect(checkAll([trace, output]).runs[0].reasons).toEqual([
    { code: 'vote-after-decision', problem: note, advice: expect.stringContaining('Status') },
  ]);
});

describe('the order of a ballot’s fields', () => {
  const text = fixture('owner-field-first.jsonl');
  const rewrite = (format) => text.replace(/\{"Owner":(\d),"Attempt":(\d)\}/g, format);
  const GUESS = ['Ballots are compared by Attempt, then by Owner.'];

  test.each([
    ['$&', GUESS],
    ['{"Attempt":$2,"Owner":$1}', GUESS],
    ['"Ballot(Owner=$1, Attempt=$2)"', GUESS],
    ['"{$1 $2}"', ['Ballots are compared by field 2, then by field 1.']],
    ['{"id":$1,"round":$2}', []],
    ['[$2,$1]', []],
  ])('is stated only if it is guessed: %s', (format, assumptions) => {
    expect(check(rewrite(format)).runs).toMatchObject([{ verdict: 'ok', assumptions }]);
  });

  test('decides which field of an initial ballot is the negative round', () => {
    const initial = '"ballot":{"Owner":3,"Attempt":-1}';
    expect(outcomeOf(text.replaceAll('"ballot":-1', initial))).toEqual(['ok']);
  });

  test('is guessed for printed structs too', () => {
    const promise = (ballot) => `0 -> 1 PrepareReply {Seq:0 N:{${ballot}} OK:true}`;
    expect(outcomeOf(['From:2 Try:1', 'From:1 Try:2'].map(promise))).toEqual(['no-agreement']);
  });

  test('is the same in all runs of a log', () => {
    const swapped = rewrite('{"Owner":$2,"Attempt":$1}').replaceAll('TestFields', 'TestOther');
    expect(check(swapped).verdict).toBe('ok');
    expect(check(text + swapped).verdict).toBe('violation');
  });

  test('does not hide a bug, or move it to another line', () => {
    const events = eventsOf('owner-field-first.jsonl');
    expect(check([...events, { ...events[4], peer: 2 }]).runs).toMatchObject([
      { violations: [{ property: 'SD-accept-guard', line: 14 }], assumptions: GUESS },
    ]);
  });
});

describe('variants', () => {
  test('a reply to oneself is a receipt only if it repeats one', () => {
    const rows = rowsOf('self-message-both-ends.jsonl');
    expect(outcomeOf(rows.toSpliced(4, 1))).toEqual(['SD-promise-monotone@7']);
    expect(outcomeOf(rows.toSpliced(7, 0, { kind: 'restart', peer: 0 }))).toEqual([
      'SD-promise-monotone@9',
    ]);
    expect(outcomeOf(rows.with(4, message('promise', 0, undefined, 3)))).toEqual(['no-agreement']);
  });

  test('only the decided value may replace a vote', () => {
    const rows = rowsOf('decided-value-as-vote.jsonl');
    expect(check(rows).runs[0].notes).toEqual([expect.stringContaining('decided value')]);
    expect(outcomeOf(rows.with(-1, rows.at(-1).replace('plum', 'pear')))).toEqual([
      'SD-no-invention@22',
    ]);
  });

  test('a peer that has decided may accept that value below its promise, but no other', () => {
    const before = [message('promise', 0, 1, 7), decide(0, 'a')];
    const accepts = (value) => message('accepted', 0, 2, 5, { value });
    expect(outcomeOf([...before, accepts('a')])).toEqual(['ok']);
    expect(outcomeOf([...before, accepts('b')])).toEqual(['SD-accept-guard@3']);
  });

  test.each(['1.S%', '1-%'])(
    'either tie-break order is correct for ballots like %s, but not both',
    (format) => {
      const promises = (acceptor, ...servers) =>
        servers.map((server) =>
          message('promise', acceptor, `S${server}`, format.replace('%', server)),
        );
      expect(check([...promises('S2', 1, 3), ...promises('S4', 1, 3)]).runs[0].violations).toEqual(
        [],
      );
      expect(check([...promises('S2', 3, 1), ...promises('S4', 3, 1)]).runs).toMatchObject([
        {
          violations: [],
          assumptions: expect.arrayContaining([expect.stringContaining('lower server wins')]),
        },
      ]);
      expect(outcomeOf([...promises('S2', 1, 3), ...promises('S4', 3, 1)])).toEqual([
        'SD-promise-monotone@4',
      ]);
      expect(
        outcomeOf([...promises('S2', 3, 1), ...promises('S5', 3, 1), ...promises('S4', 1, 3)]),
      ).toEqual(['SD-promise-monotone@6']);
    },
  );

  test('replies without a ballot are paired with their requests, at either end', () => {
    const rows = rowsOf('reply-without-ballot.log').slice(0, 8);
    const atOtherEnd = (row) => row.replace(/^(\d) -> (\d)/, '$2 <- $1');
    expect(outcomeOf(rows)).toEqual(['ok']);
    expect(outcomeOf(rows.flatMap((row) => [row, atOtherEnd(row)]))).toEqual(['ok']);
    expect(outcomeOf(rows.map((row, i) => (i % 2 ? atOtherEnd(row) : row)))).toEqual(['ok']);
  });

  test('a reply is left out if several requests are open', () => {
    const verdict = check([
      '1 -> 0 PrepareArgs {Seq:0 N:7}',
      '0 -> 1 PrepareReply {OK:true}',
      '2 -> 0 PrepareArgs {Seq:0 N:5}',
      '2 -> 0 PrepareArgs {Seq:0 N:8}',
      '0 -> 2 PrepareReply {OK:true}',
    ]);
    expect(verdict).toMatchObject({ verdict: 'inconclusive', read: { invalid: 1 } });
  });

  test('a request without a sender is a receipt if the acceptors log it', () => {
    const at = (peer, kind, more = {}) => ({ kind, peer, seq: 0, ballot: 3, ...more });
    const phase = (request, reply, more) =>
      [0, 1, 2].flatMap((peer) => [at(peer, request, more), at(peer, reply)]);
    expect(
      outcomeOf([
        ...declare(),
        ...phase('prepare', 'promise'),
        ...phase('accept', 'accepted', { value: 'a' }),
      ]),
    ).toEqual(['ok']);
    const broadcasts = [
      at(0, 'prepare'),
      at(1, 'prepare'),
      ...[0, 1, 2].map((peer) => at(peer, 'promise')),
    ];
    expect(outcomeOf(broadcasts)).toEqual(['SD-number-unique@2']);
  });

  test('a Go handler may print its request and reply without the caller', () => {
    const handle = (n) => [
      `0 <- *paxos.PrepareArgs &{Seq:0 N:${n}}`,
      '0 -> *paxos.PrepareReply &{OK:true}',
    ];
    expect(outcomeOf([...handle(3), ...handle(7)])).toEqual(['no-agreement']);
    expect(outcomeOf([...handle(7), ...handle(3)])).toEqual(['SD-promise-monotone@4']);
  });

  test('a decision in a minority is suspected if the silent peers are known to log', () => {
    const vote = (peer) => message('accepted', peer, undefined, 0, { value: 'a' });
    const minority = [vote(1), vote(3), decide(1, 'a')];
    expect(outcomeOf([...declare(5), ...minority])).toEqual(['possible-violation']);
    expect(outcomeOf([{ kind: 'cluster', peers: 5 }, ...minority])).toEqual(['ok']);
    expect(outcomeOf([...declare(5), vote(4), ...minority])).toEqual(['ok']);
    const complete = declare(5).map((line) => ({ ...line, complete: true }));
    expect(outcomeOf([...complete, ...minority])).toEqual(['SD-learned-chosen@8']);
  });

  test('a rival proposer does not count as an unlogged voter if peers log their own votes', () => {
    const [rival, proposal] = [
      message('prepare', 2, undefined, 2, { seq: 1 }),
      message('accept', 1, undefined, 0, { value: 'a' }),
    ];
    const vote = (peer) => message('accepted', peer, undefined, 0, { value: 'a' });
    const outcomeWith = (voter) =>
      outcomeOf([...declare(), rival, proposal, vote(voter), decide(1, 'a')]);
    expect(outcomeWith(1)).toEqual(['possible-violation']);
    expect(outcomeWith(0)).toEqual(['ok']);
  });

  test('a proposer that ignores every promise is found even if nothing is chosen', () => {
    const promises = [0, 1, 2].map((peer) =>
      message('promise', peer, 1, 7, { vote: peer ? { ballot: 3, value: 'a' } : null }),
    );
    const lines = [...promises, message('accept', 1, 0, 7, { value: 'b' })];
    const complete = declare().map((line) => ({ ...line, complete: true }));
    expect(outcomeOf([...complete, ...lines])).toEqual(['SD-P2c@7']);
    // A missing line could show that b was proposed at 5.
    expect(outcomeOf([...declare(), ...lines])).toEqual(['possible-violation no-agreement']);
  });
});

describe('DSLabs', () => {
  const PREFIX = '[FINEST ] [2026-03-01 10:00:00] [dslabs.framework.Node]';
  const send = (from, to, text) => `${PREFIX} MessageSend(${from} -> ${to}, ${text})`;
  const receive = (from, to, text) => `${PREFIX} MessageReceive(${from} -> ${to}, ${text})`;
  const ballot = (round, server) => `PaxosServer.Ballot(seqNum=${round}, address=server${server})`;
  const command = (value) =>
    `AMOCommand(command=KVStore.Put(key=k, value=${value}), sequenceNum=1)`;

  test('the assumed membership is stated', () => {
    expect(check(fixture('dslabs-two-values.log')).runs[0].assumptions).toContain(
      'The acceptors are server1, server2 and server3, and there are no others.',
    );
  });

  test('unknown names are listed, and can be mapped without any pattern', () => {
    const text = fixture('dslabs-only-heartbeats-read.log');
    const { unknownMessages, runs } = check(text);
    expect(unknownMessages.map(({ name }) => name)).toEqual([
      'Paxos1a',
      'Paxos1b',
      'Paxos2a',
      'Paxos2b',
    ]);
    expect(runs[0]).toMatchObject({ summary: expect.stringMatching(/^Nothing could be checked/) });
    expect(runs[0].reasons[0].advice).toContain('"prepare = Paxos1a"');
    const kinds = ['prepare', 'promise', 'accept', 'accepted'];
    const patterns = unknownMessages.reduce(
      (rules, { name }, i) => setMessageKind(rules, name, kinds[i]),
      'ignore = Paxos1a, Other',
    );
    expect(patterns).toMatch(/^ignore = Other\nprepare = Paxos1a\n/);
    expect(outcomeOf(text, patterns)[0]).toMatch(/^SD-promise-monotone@25/);
  });

  test('the framework of 2020 logs only receipts', () => {
    const rows = rowsOf('dslabs-two-values.log').filter((row) => row.includes('MessageReceive'));
    const old = rows.map((row) => row.replace('MessageReceive', 'Message'));
    expect(outcomeOf(old)).toEqual(['SD-future@13 SD-agreement@16']);
    expect(outcomeOf(old.slice(0, 8))).toEqual(['ok']);
  });

  test('a leader’s unlogged vote completes a majority, but only for a possible violation', () => {
    const lead = (leader, follower, value) => [
      send(
        `server${leader}`,
        '[server1, server2, server3]',
        `P1a(ballot=${ballot(leader, leader)})`,
      ),
      `${PREFIX} TimerSet(-> server1, HeartbeatTimer())`,
      send(
        `server${leader}`,
        `server${follower}`,
        `P2a(pvalue=Pvalue(ballot=${ballot(leader, leader)}, slot=1, command=${command(value)}))`,
      ),
      send(`server${follower}`, `server${leader}`, `P2b(ballot=${ballot(leader, leader)}, slot=1)`),
    ];
    expect(outcomeOf([...lead(1, 2, 'a'), ...lead(3, 2, 'a')])).toEqual(['ok']);
    expect(outcomeOf([...lead(1, 2, 'a'), ...lead(3, 2, 'b')])).toEqual(['possible-violation']);
  });

  test('chosen entries in heartbeats are decisions', () => {
    const heartbeat = (server, value, status) =>
      send(
        `server${server}`,
        'server2',
        `Heartbeat(log={1=LogEntry(ballot=${ballot(1, server)}, command=${command(value)}, status=${status})})`,
      );
    expect(outcomeOf([heartbeat(1, 'a', 'CHOSEN'), heartbeat(3, 'b', 'ACCEPTED')])).toEqual(['ok']);
    expect(outcomeOf([heartbeat(1, 'a', 'CHOSEN'), heartbeat(3, 'b', 'CHOSEN')])).toEqual([
      'SD-agreement@2',
    ]);
  });

  test('a read is stale only if it begins after the write has returned', () => {
    const rows = rowsOf('dslabs-stale-read.log');
    expect(check(rows).runs[0].violations).toMatchObject([{ conflicts: [{ line: 20 }] }]);
    expect(
      outcomeOf(rows.map((row) => row.replace('KeyNotFound()', 'GetResult(value=fig)'))),
    ).toEqual(['ok']);
    const byAnother = rows.slice(20).map((row) => row.replaceAll('client1', 'client2'));
    expect(outcomeOf([...rows.slice(0, 19), ...byAnother, rows[19]])).toEqual(['ok']);
  });

  test('a duplicate of an earlier reply does not answer a later request', () => {
    const rows = rowsOf('dslabs-stale-read.log').slice(0, 22);
    expect(outcomeOf([...rows, rows[19]])).toEqual(['ok']);
    const unmatched = receive(
      'server1',
      'client1',
      'PaxosReply(result=AMOResult(result=KVStore.PutOk(), number=9))',
    );
    expect(check([HEADER, ...rows, unmatched]).runs[0].notes).toEqual([
      expect.stringContaining('were not checked'),
    ]);
  });

  test('debug prints, stack traces and other loggers are irrelevant, but a broken message is not', () => {
    const rows = rowsOf('dslabs-lower-name-wins.log');
    const repeated = (row) => Array(50).fill(row);
    const noise = [
      'server1 is now the leader',
      '\tat app//dslabs.paxos.PaxosTest.test02Basic(PaxosTest.java:405)',
      '[FINER  ] [2026-03-01 10:00:00] [java.io.serialization] Builtin factory: null -> new: null',
    ].flatMap(repeated);
    expect(check([HEADER, ...rows, ...noise]).runs).toMatchObject([{ verdict: 'ok', notes: [] }]);
    const broken = repeated(`${PREFIX} MessageSend(server1 -> server2, P2a(log=`);
    expect(outcomeOf([...rows, ...broken])).toEqual(['not-understood']);
  });

  test.each([
    ['LogEntry{ballot=1.1, command=%, status=CHOSEN}'],
    ['{Ballot=1.1|Status=CHOSEN|Command=%|Result=null}'],
    ['Entry(ballot=1.1; command=%; status=CHOSEN)'],
  ])('a custom toString like %s is read', (entry) => {
    const decides = (value) => [
      send('server1', 'server2', `Decision(slot=1, command=${command('a')})`),
      send('server3', 'server2', `Heartbeat(log={1=${entry.replace('%', command(value))}})`),
    ];
    expect(outcomeOf(decides('a'))).toEqual(['ok']);
    expect(outcomeOf(decides('b'))).toEqual(['SD-agreement@2']);
  });

  test('an object without toString is named, and its hash is never compared', () => {
    const request = receive('client1', 'server1', `PaxosRequest(command=${command('a')})`);
    const adviceFor = (...messages) => {
      const [run] = check([request, ...messages.map((it) => send('server1', 'server2', it))]).runs;
      expect(run.verdict).toBe('inconclusive');
      return run.reasons[0].advice;
    };
    expect(adviceFor('dslabs.paxos.P2aMessage@1b6d3586')).toContain(
      'P2aMessage prints no fields, so add @ToString',
    );
    expect(
      adviceFor(
        'P1b(ballot=dslabs.paxos.PaxosServer$Ballot@9e25)',
        'P1b(ballot=dslabs.paxos.PaxosServer$Ballot@1e25)',
      ),
    ).toContain('Ballot prints no fields');
    const proposal = (hash) => `P2a(ballot=${ballot(1, 1)}, slot=1, command=dslabs.Op@${hash})`;
    expect(adviceFor(proposal('4f2b'), proposal('77a0'))).toContain('with its value');
  });

  test('a test without progress does not ask for more logging', () => {
    const [{ reasons }] = check([
      receive('client1', 'server1', `PaxosRequest(command=${command('a')})`),
      send('server1', '[server2, server3]', `P1a(ballot=${ballot(1, 1)})`),
    ]).runs;
    expect(reasons).toMatchObject([
      { code: 'no-agreement', advice: expect.stringContaining('allows no progress') },
    ]);
  });

  test('the first stale read is found after many concurrent writes', { tags: ['slow'] }, () => {
    const clients = Array.from({ length: 15 }, (_, i) => `client${i}`);
    const calls = (number, toCommand, toResult) => [
      ...clients.map((it) => receive(it, 'server1', `Request(c=${toCommand(it)}, num=${number})`)),
      ...clients.map((it) => receive('server1', it, `Reply(r=${toResult(it)}, num=${number})`)),
    ];
    const round = (number, read) => [
      ...calls(
        2 * number,
        (it) => `Put(key=k, value=${it}-${number})`,
        () => 'PutOk()',
      ),
      ...calls(
        2 * number + 1,
        () => 'Get(key=k)',
        (it) => `GetResult(value=${read(it)}-${number})`,
      ),
    ];
    const rows = [
      ...round(0, (it) => (it === 'client3' ? 'client8' : 'client7')),
      ...round(1, () => 'client7'),
    ];
    expect(check(rows).runs[0].violations).toMatchObject([
      { line: 49, message: expect.stringContaining("client3's get of k returns client8-0") },
    ]);
  });

  test('a search test is never accused', () => {
    const rows = ['TEST 20: Single client [SEARCH] (20pts)', ...rowsOf('dslabs-two-values.log')];
    expect(outcomeOf(rows)).toEqual(['search-test']);
  });
});
