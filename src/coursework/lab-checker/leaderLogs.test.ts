import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { checkFiles } from './checkFiles.ts';

const read = (name) => readFileSync(`src/coursework/lab-checker/fixtures/${name}`, 'utf8');
const eventsOf = (name) =>
  read(name)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

function checkTexts(...texts) {
  const files = texts.map((text, i) => ({ name: `${i}.log`, text }));
  const outcome = checkFiles(files, {}, (_, match) => match());
  return outcome.log?.verdict.runs[0] ?? outcome;
}

const check = (lines) => checkTexts(toJsonLines(lines));
const has = (text) => expect.stringContaining(text);
const OK = { verdict: 'ok', notes: [] };
const violates = (property, line) => ({
  verdict: 'violation',
  summary: has(`${property} is violated on line ${line}:`),
});

const CLUSTER = { kind: 'cluster', peers: 3, acceptors: 3, complete: true };
const vote = (slot, ballot, value) => ({ slot, ballot, value });
const p1b = (peer, ballot, ...votes) => ({ kind: 'p1b', peer, ballot, votes });
const p2b = (peer, ...fields) => ({ kind: 'p2b', peer, ...vote(...fields) });
const decide = (peer, slot, value) => ({ kind: 'decide', peer, slot, value });
/** Lines 1 to 6: ballot 1 chooses and decides a in slot 1. */
const DECIDED = [
  CLUSTER,
  p1b(0, 1),
  p1b(1, 1),
  p2b(0, 1, 1, 'a'),
  p2b(1, 1, 1, 'a'),
  decide(0, 1, 'a'),
];

test.each([
  ['all-votes.jsonl', OK],
  ['all-votes-dslabs.log', { verdict: 'ok', notes: [expect.stringContaining('test’s header')] }],
  ['all-votes-decided.jsonl', OK],
  ['all-votes-wrong-pick.jsonl', violates('SD-P2c', 10)],
  ['letters-missed.jsonl', violates('SD-accept-guard', 7)],
  ['letters-accused.jsonl', { ...OK, assumptions: [has('ordered by name')] }],
  ['address.jsonl', OK],
  ['vote-left-out.jsonl', violates('SD-no-invention', 5)],
  ['vote-left-out-harm.jsonl', violates('SD-no-invention', 6)],
  ['second-promise.jsonl', { ...violates('SD-P2c', 13), notes: [has('(line 6)')] }],
  [
    'excuse-hides-bug.jsonl',
    {
      ...violates('SD-accept-guard', 12),
      violations: [
        { line: 3, exception: has('is safe if') },
        { line: 12, exception: null },
      ],
    },
  ],
  [
    'promise-covers-later-slots.jsonl',
    { violations: [{ line: 7, exception: has('p1b without a slot') }] },
  ],
  ['first-leader.jsonl', { verdict: 'ok', notes: [has('skips phase 1 (line 2)')] }],
  ['no-promise-at-all.jsonl', violates('SD-quorum-distinct', 3)],
  [
    'new-acceptor.jsonl',
    {
      verdict: 'inconclusive',
      possibleViolations: [],
      reasons: [{ code: 'undeclared-acceptor', advice: has('not supported') }],
    },
  ],
  ['multi-with-basic-kinds.jsonl', { reasons: [{ advice: has('p1b, p2a and p2b') }] }],
  ['join-resets-acceptors.jsonl', OK],
  [
    'lost-on-decide.jsonl',
    { ...violates('SD-no-invention', 7), likelyCause: { text: has('decided (line 6)') } },
  ],
  ['round-0-without-majority.jsonl', { summary: expect.stringMatching(/a majority is 2\.$/) }],
])('%s has its verdict', (name, expected) => {
  expect(checkTexts(read(name))).toMatchObject(expected);
});

test('a repeated promise that lists all votes still reports the highest below its ballot', () => {
  const lines = [CLUSTER, p1b(0, 1), p1b(1, 1), p2b(0, 1, 1, 'a'), p1b(1, 2), p2b(0, 1, 2, 'z')];
  expect(check([...lines, p1b(0, 2, vote(1, 2, 'z'), vote(1, 1, 'a'))])).toMatchObject(
    violates('SD-P2c', 6),
  );
});

describe('a ballot with a name', () => {
  const FORMS = [
    (round, name) => [round, name],
    (round, name) => [name, round],
    (round, name) => ({ id: name, round }),
    (round, name) => ({ Who: name, Attempt: round }),
    (round, name) => `${round}.${name}`,
    (round, name) => `${round}@${name}`,
    (round, name) => `(${round}, '${name}')`,
    (round, name) => `Ballot(id=${name}, round=${round})`,
    (round, name) => `{${round} ${name}}`,
  ];
  const NAMES = [
    ['a', 'b', 'c'],
    ['A', 'a', 'é'],
    ['ann1', 'bob1', 'cy'],
    ['3f2a', '9e', 'ab12'],
    ['10.0.0.1:7001', '10.0.0.1:7002', '10.0.0.2:80'],
    ['10.0.0.10', '10.0.0.8', '10.0.0.9'],
  ];
  const cases = [
    ...FORMS.flatMap((form) => NAMES.map((names) => [form, names])),
    [(round, name) => `${round}${name}`, ['A', 'B', 'C']],
    [(round, name) => `${name}${round}`, ['A', 'B', 'C']],
    [(round, name) => `${name}${round}-1`, ['a', 'b', 'c']],
  ].map(([form, names]) => [JSON.stringify(form(1, names[0])), form, names]);

  test.each(cases)('such as %s is ordered', (_, form, names) => {
    const rewrite = (file) =>
      read(file).replace(/\[(\d),"(\w)"\]/g, (_, round, name) =>
        JSON.stringify(form(Number(round), names['abc'.indexOf(name)])),
      );
    expect(checkTexts(rewrite('letters-accused.jsonl'))).toMatchObject({
      ...OK,
      assumptions: expect.arrayContaining([has('ordered by name')]),
    });
    expect(checkTexts(rewrite('letters-missed.jsonl')).verdict).toBe('violation');
  });

  test('is above an initial ballot that has no owner yet', () => {
    const lines = eventsOf('address.jsonl').map((it) =>
      it.vote === null
        ? { ...it, ballot: '0.ann', vote: { ballot: '0.null', value: null } }
        : { ...it, ballot: '0.ann' },
    );
    expect(check(lines)).toMatchObject({ ...OK, assumptions: [] });
  });

  test('is refused with the reason if it has too many parts', () => {
    expect(check([p1b(0, [1, 2, 3, 'a'])]).reason).toContain('at most 3 parts, found 1.2.3.a');
  });
});

describe('a vote that a promise leaves out', () => {
  const [, ...events] = eventsOf('vote-left-out.jsonl');
  const NOTED = { violations: [], notes: [has('out of a promise (line 5)')] };

  test('gets a note if the log is incomplete or has no decisions', () => {
    expect(check([{ ...CLUSTER, complete: false }, ...events.slice(0, -1)])).toMatchObject(NOTED);
    expect(check([CLUSTER, ...events.slice(0, -1)])).toMatchObject(NOTED);
  });

  test('is not excused by "cleared" while its slot is undecided', () => {
    const lines = events.map((it) => (it.ballot === 2 ? { ...it, cleared: 1 } : it));
    expect(check([CLUSTER, ...lines])).toMatchObject(violates('SD-no-invention', 5));
  });

  test('is not excused by a promise that comes after the proposal', () => {
    const lines = [CLUSTER, ...events.slice(0, 5), p2b(1, 1, 2, 'z'), p1b(0, 2, vote(1, 1, 'a'))];
    expect(check([...lines, decide(0, 9, 'x')]).violations.slice(0, 2)).toMatchObject([
      { property: 'SD-no-invention', line: 5 },
      { property: 'SD-learned-chosen' },
    ]);
  });

  test('may have been collected once its slot is decided', () => {
    expect(check([...DECIDED, p1b(1, 2), p1b(2, 2), p2b(1, 2, 2, 'b')])).toMatchObject(OK);
  });

  test('is the likely cause if the leader then overwrites the decided slot', () => {
    expect(check([...DECIDED, p1b(1, 2), p1b(2, 2), p2b(1, 1, 2, 'z')])).toMatchObject({
      ...violates('SD-future', 9),
      likelyCause: { code: 'missing-vote', text: has('(line 7)') },
    });
  });

  test('gets a note if the order between the files is unknown', () => {
    const files = ['S1', 'S2'].map((name) =>
      toJsonLines([CLUSTER, ...events.filter(({ peer }) => peer === name)]),
    );
    expect(checkTexts(...files).notes).toEqual([has('out of a promise (line 4 of 0.log)')]);
  });
});

describe('a leader without phase 1', () => {
  const chosen = [p2b(0, 1, 2, 'a'), p2b(1, 1, 2, 'a'), decide(0, 1, 'a')];

  test.each([
    ['has too few promises', p1b(0, 2)],
    ['was prepared', { kind: 'p1a', peer: 0, to: 1, ballot: 2 }],
    ['is not the lowest', p1b(2, 1)],
  ])('is a violation if its ballot %s', (_, line) => {
    const later = p1b(2, 3);
    expect(check([CLUSTER, line, ...chosen, later])).toMatchObject(
      violates('SD-quorum-distinct', 3),
    );
  });

  test('has no such exception in basic Paxos', () => {
    const kinds = { p1b: 'promise', p2b: 'accepted', decide: 'decide' };
    const lines = [...chosen, { ...p1b(2, 3), slot: 1 }].map((it) => ({
      ...it,
      kind: kinds[it.kind],
    }));
    expect(check([CLUSTER, ...lines])).toMatchObject(violates('SD-quorum-distinct', 2));
  });
});

test('a log without promises may repeat a value, and is not accused unless it is complete', () => {
  const [cluster, ...events] = eventsOf('no-promise-at-all.jsonl');
  expect(check([cluster, ...events.map((it) => ({ ...it, value: 'a' }))])).toMatchObject(OK);
  expect(check([{ ...cluster, complete: false }, ...events])).toMatchObject(OK);
});

test('an undeclared acceptor does not excuse two different decisions', () => {
  const lines = [...eventsOf('new-acceptor.jsonl'), decide('S1', 2, 'c')];
  expect(check(lines)).toMatchObject({ ...violates('SD-agreement', 12), notes: [has('S4 votes')] });
});

test('a join in another file does not reset the acceptors', () => {
  const lines = eventsOf('join-resets-acceptors.jsonl');
  const files = ['r1', 'a1', 'a2', 'a3'].map((name) => lines.filter(({ peer }) => peer === name));
  files[3].push({ ...p1b('a3', 1), cluster: 'c' });
  expect(checkTexts(...files.map(toJsonLines))).toMatchObject(OK);
});

test('a safe exception does not hide a later violation of the same property', () => {
  const lines = [...eventsOf('promise-covers-later-slots.jsonl'), p2b('S3', 3, 5, 'c')];
  expect(check(lines)).toMatchObject({
    ...violates('SD-quorum-distinct', 10),
    violations: [{ line: 7 }, { line: 10, exception: null }],
  });
});

test('an ignored vote has no excuse once its value is chosen', () => {
  const lines = [...DECIDED, p1b(1, 2, vote(1, 1, 'a')), p1b(2, 2), p2b(2, 1, 2, 'z')];
  expect(check(lines)).toMatchObject({
    ...violates('SD-P2c', 9),
    violations: [{ exception: null }, { property: 'SD-future' }],
  });
});
