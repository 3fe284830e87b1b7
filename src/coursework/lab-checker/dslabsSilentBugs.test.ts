import { describe, expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';
import { check, fixture, logged, outline } from './dslabsLogs.testkit.ts';

// Bugs that could pass as ok, each with a correct twin, and advice that must fit the log.

const insert = (text: string, afterLine: number, ...lines: string[]): string =>
  text
    .split('\n')
    .toSpliced(afterLine, 0, ...lines)
    .join('\n');

describe('a reply that a server delivers to itself', () => {
  const CORRECT = fixture('own-promise-correct.log');
  const ballot = (round: number, owner: number) =>
    `ballot=Ballot(round=${round}, owner=server${owner})`;
  const toSelf = (direction: string, message: string) =>
    logged(direction, `server3 -> server3, ${message}`);

  test.each([
    ['own-promise.log', 'SD-accept-guard@11'],
    ['own-promise-sent.log', 'SD-accept-guard@13'],
    ['own-promise-correct.log', 'ok'],
    ['own-promises-show-order.log', 'SD-quorum-distinct@17'],
    ['own-promises-show-order-correct.log', 'ok'],
  ])('binds it: %s is %s', (name, expected) => {
    const run = check(fixture(name));
    expect([outline(run), run.notes]).toEqual([expected, []]);
  });

  describe.each([
    ['promise', `P1b(${ballot(1, 3)}, accepted={})`, 'SD-promise-monotone@9'],
    ['vote', `P2b(${ballot(1, 3)}, slot=2)`, 'SD-accept-guard@9'],
  ])('a %s below its own promise', (_, reply, violation) => {
    const late = insert(CORRECT, 8, toSelf('Receive', reply));

    test('is a violation', () => {
      expect(outline(check(late))).toBe(violation);
    });

    test('is innocent if it was sent before that promise', () => {
      expect(outline(check(insert(late, 5, toSelf('Send', reply))))).toBe('ok');
    });

    test.each([
      ['the log has no sends', late.replace(/.*MessageSend.*\n/g, '')],
      ['the log’s beginning is missing', late.replace(/^TEST.*\n/, '')],
      ['a line is damaged', insert(late, 5, toSelf('Send', reply).replace('round=', 'x)) round='))],
    ])('is not accused if its send may be missing, because %s', (_, text) => {
      expect(check(text).violations).toEqual([]);
    });
  });

  test('must be reported in a later promise, if it is a vote', () => {
    const command = 'command=KVStore.Put(key=tree, value=elm)';
    const vote = toSelf('Receive', `P2b(${ballot(2, 3)}, slot=2, ${command})`);
    function withReport(round: number): string {
      const report = `accepted={2=Vote(${ballot(round, 3)}, ${command})}`;
      const promise = (at: number) => toSelf('Receive', `P1b(${ballot(at, 3)}, ${report})`);
      // In so short a log, a report that occurs only once would look like a print inside its line.
      return insert(CORRECT, 15, vote, promise(3), promise(4));
    }
    expect(outline(check(withReport(1)))).toBe('SD-no-invention@17');
    expect(outline(check(withReport(2)))).toBe('ok');
  });
});

describe('a leader with 2 promises of 5', () => {
  const ROUND_ZERO = fixture('round-zero.log');
  const SHORTFALL = [expect.stringContaining('has 2 promises and needs 3')];

  test.each([
    ['gets a note in round 0', ROUND_ZERO, 'ok', SHORTFALL],
    ['is a violation in round 1', fixture('round-one.log'), 'SD-quorum-distinct@6', []],
    ['needs one more to get no note', fixture('round-zero-correct.log'), 'ok', []],
  ])('%s', (_, text, expected, notes) => {
    const run = check(text);
    expect([outline(run), run.notes]).toEqual([expected, notes]);
  });

  test('gets the note in round 0 if its third promise comes after the proposal', () => {
    const promise = 'server3 -> server5, P1b(ballot=Ballot(round=0, owner=server5), accepted={})';
    const text = insert(ROUND_ZERO, 6, logged('Send', promise), logged('Receive', promise));
    expect(check(text).notes).toEqual(SHORTFALL);
  });

  test.each([
    [0, []],
    [2, SHORTFALL],
    [3, []],
  ])('in JSON lines, round 0 with %i promises gets the notes %j', (promises, notes) => {
    const place = { seq: 0, ballot: '0.S1' };
    const lines = [
      { kind: 'cluster', peers: 5, acceptors: 5, complete: true },
      ...[1, 2, 3].slice(0, promises).map((peer) => ({ kind: 'promise', peer, ...place })),
      { kind: 'accept', peer: 1, ...place, value: 'oak' },
      ...[1, 2, 3].map((peer) => ({ kind: 'accepted', peer, ...place, value: 'oak' })),
    ];
    const run = check(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    expect([outline(run), run.notes]).toEqual(['ok', notes]);
  });
});

describe.each(['worded.log', 'worded-correct.log'])(
  'a promise that prints no class, in %s',
  (name) => {
    test('is inconclusive, and asks for its fields instead of a pattern', () => {
      const run = check(fixture(name));
      expect(outline(run)).toBe('not-understood');
      expect(run.reasons[0].advice).toContain('@Data');
      expect(run.reasons[0].advice).not.toContain('pattern');
    });

    test('gets the same advice if a pattern reads it', () => {
      const run = check(fixture(name), fixture('worded.patterns'));
      expect(outline(run)).toBe('ok');
      expect(run.notes).toEqual([expect.stringMatching(/not checked.* line 4,.*@Data/)]);
      expect(run.notes[0]).not.toContain('forward');
    });
  },
);

test.each([
  ['may hide a ballot', 'Hint(ballot=Ballot(round=1, owner=server1))', true],
  [
    'has log entries',
    'Hint(log={1=Vote(ballot=Ballot(round=1, owner=server1), command=x)})',
    false,
  ],
  ['prints no fields', 'dslabs.paxos.Hint@1b6d3586', false],
])('"forward" is suggested for an ignored message that %s: %s, %s', (_, message, isSuggested) => {
  const hint = `server1 -> server2, ${message}`;
  const text = insert(fixture('round-one.log'), 1, logged('Send', hint), logged('Receive', hint));
  const [note] = check(text, 'ignore = Hint').notes;
  expect(note).toContain('was not checked, because the message on line 2');
  expect(note.includes('forward = NAME')).toBe(isSuggested);
});

describe('JSON lines with DSLabs’ test output', () => {
  const TRACE = { name: 'trace.jsonl', text: fixture('trace-writer.jsonl') };
  const OUTPUT = { name: 'output.log', text: fixture('trace-writer-output.log') };
  function listRuns(...files) {
    const { log } = checkFiles(files, { patterns: null }, (_, match) => match());
    return log.verdict.runs.map((run) => [run.title, outline(run), run.testResult]);
  }

  test('are one run with its test’s result, in either order', () => {
    expect(listRuns(TRACE)).toEqual([['test02Basic', 'ok', null]]);
    expect(listRuns(TRACE, OUTPUT)).toEqual([['test02Basic', 'ok', 'passed']]);
    expect(listRuns(OUTPUT, TRACE)).toEqual([['test02Basic', 'ok', 'passed']]);
  });

  test('do not stand for another test', () => {
    const other = { ...OUTPUT, text: OUTPUT.text.replace('TEST 2', 'TEST 20') };
    expect(listRuns(TRACE, other).map(([, verdict]) => verdict)).toEqual(['ok', 'no-agreement']);
  });
});
