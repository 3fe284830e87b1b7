import { describe, expect, test } from 'vitest';
import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { checkFiles } from '../checkFiles.ts';

// Logs with only the acceptors' lines, as the guide for the MIT lab asks for.

const CLUSTER = { kind: 'cluster', peers: 3, acceptors: 3, complete: true };
const promise = (peer, ballot, vote = null) => ({ kind: 'promise', peer, seq: 0, ballot, vote });
const accepted = (peer, ballot, value) => ({ kind: 'accepted', peer, seq: 0, ballot, value });
const decide = (peer, value) => ({ kind: 'decide', peer, seq: 0, value });

function checkTexts(...texts) {
  const files = texts.map((text, i) => ({ name: `${i}.log`, text }));
  return checkFiles(files, {}, (_, match) => match()).log.verdict.runs[0];
}
const check = (lines, cluster = CLUSTER) => checkTexts(toJsonLines([cluster, ...lines]));
const outline = ({ violations, possibleViolations }) =>
  [...violations, ...possibleViolations].map(({ property, line }) => `${property}@${line}`);
const findings = (lines, cluster) => outline(check(lines, cluster));

/** Ballot 3 chooses fig. */
const CHOSEN = [promise(0, 3), promise(1, 3), accepted(0, 3, 'fig'), accepted(1, 3, 'fig')];

describe('a vote proves a proposal', () => {
  const early = [promise(0, 4), accepted(0, 4, 'fig')];

  test('only in a complete run that logs promises', () => {
    expect(findings(early)).toEqual(['SD-quorum-distinct@3']);
    expect(findings(early, { ...CLUSTER, complete: false })).toEqual([]);
    expect(findings(early.slice(1))).toEqual([]);
  });

  test('even without its value, and in Multi-Paxos', () => {
    expect(findings([promise(0, 4), accepted(0, 4)])).toEqual(['SD-quorum-distinct@3']);
    const p2b = { kind: 'p2b', peer: 0, slot: 1, ballot: 4, value: 'fig' };
    expect(findings([{ kind: 'p1b', peer: 0, ballot: 4 }, p2b])).toEqual(['SD-quorum-distinct@3']);
  });

  test('whose promises may be anywhere in the run', () => {
    expect(findings([...early, promise(2, 4)])).toEqual([]);
    const fig = { ballot: 3, value: 'fig' };
    const ignored = [
      ...CHOSEN.slice(0, 3),
      promise(0, 5, fig),
      promise(2, 5),
      accepted(2, 5, 'lime'),
    ];
    expect(findings(ignored)).toEqual(['SD-P2c@7']);
    expect(findings([...ignored, promise(1, 5)])).toEqual([]);
    // An acceptor that loses its vote later does not excuse the proposal.
    expect(findings([...ignored, promise(0, 5)])).toEqual(['SD-P2c@7', 'SD-no-invention@8']);
  });

  test('which needs no promise in round 0, or for a value that is already decided', () => {
    expect(findings([promise(2, [0, 1]), accepted(0, [0, 1], 'fig')])).toEqual([]);
    const again = accepted(2, 7, 'fig');
    expect(findings([...CHOSEN, decide(0, 'fig'), again])).toEqual([]);
    expect(findings([...CHOSEN, again, decide(0, 'fig')])).toEqual(['SD-quorum-distinct@6']);
  });

  test('in separate files, the decision may have come first', () => {
    const filesOf = (lines) =>
      [2, 1, 0].map((me) => toJsonLines([CLUSTER, ...lines.filter(({ peer }) => peer === me)]));
    const late = [...CHOSEN, decide(0, 'fig'), accepted(2, 7, 'fig')];
    expect(outline(checkTexts(...filesOf(late)))).toEqual([]);
    const alone = [promise(0, 3), ...CHOSEN.slice(2), decide(2, 'fig')];
    expect(outline(checkTexts(...filesOf(alone)))).toEqual(['SD-quorum-distinct@2']);
  });

  test('unless every peer has decided and one has forgotten', () => {
    const decided = [...CHOSEN, decide(0, 'fig'), decide(1, 'fig')];
    const [forget, late] = [{ kind: 'forget', peer: 0, seq: 0 }, accepted(2, 7, 'lime')];
    expect(findings([...decided, decide(2, 'fig'), forget, late])).toEqual(['SD-future@10']);
    expect(findings([...decided, forget, late])).toEqual(['SD-quorum-distinct@9', 'SD-future@9']);
    expect(findings([...decided, decide(2, 'fig'), late])).toEqual([
      'SD-quorum-distinct@9',
      'SD-future@9',
    ]);
  });

  test('the ballot is blamed, and a call to self is mentioned if it could be the missing promise', () => {
    const messageOf = (lines, cluster) => check(lines, cluster).violations[0].message;
    expect(messageOf([promise(0, 4), accepted(2, 4, 'fig')])).toMatch(
      /^Ballot 4 proposes fig in instance 0, but only S1 promised [^3]* unlogged call/,
    );
    expect(messageOf(early, { ...CLUSTER, peers: 5, acceptors: 5 })).not.toContain('unlogged');
    const prepare = { kind: 'prepare', peer: 0, to: 1, seq: 0, ballot: 4 };
    expect(messageOf([prepare, ...early])).not.toContain('unlogged');
  });
});

describe('too few promises, when a majority has moved past the ballot,', () => {
  const hasty = [promise(2, 5), accepted(2, 5, 'lime')];

  test('get a note if none of them voted for another value below it', () => {
    const later = [promise(1, 9), accepted(0, 9, 'fig'), accepted(1, 9, 'fig')];
    expect(check([promise(0, 9), ...hasty, ...later])).toMatchObject({
      verdict: 'ok',
      notes: [
        'Ballot 5 in instance 0 has 1 promise and needs 2 (line 4). It was safe in this run; check how you count replies.',
      ],
    });
  });

  test('are a violation otherwise', () => {
    const run = check([
      ...CHOSEN.slice(0, 3),
      promise(0, 9, { ballot: 3, value: 'fig' }),
      ...hasty,
    ]);
    expect([outline(run), run.notes]).toEqual([['SD-P2c@7'], []]);
    expect(run.summary).toContain('S1 accepted fig at 3 (line 4). The proposal has 1 promise');
  });
});

test('a report needs a proposal, unless its ballot is below all that are in use', () => {
  const reporting = (ballot, value) => findings([...CHOSEN, promise(2, 9, { ballot, value })]);
  expect([reporting(3, 'fig'), reporting(2, 'lime')]).toEqual([[], []]);
  expect(reporting(3, 'lime')).toEqual(['SD-no-invention@6']);
  expect(reporting(4, 'fig')).toEqual(['SD-no-invention@6']);
});

describe('a report at round 0', () => {
  const report = (value) => promise(0, [1, 1], { ballot: [0, 0], value });

  test('is a vote only if its acceptor has voted in that instance', () => {
    const other = { ...accepted(0, [0, 0], 'fig'), seq: 1 };
    expect(findings([other, report('fig')])).toEqual([]);
    expect(findings([accepted(0, [0, 0], 'fig'), report('fig')])).toEqual([]);
    const printed = (value) =>
      checkTexts(
        `0 -> 1 AcceptReply {Seq:0 N:0 V:fig}\n0 -> 1 PrepareReply {Seq:0 N:4 Na:0 Va:${value}}\n`,
      );
    expect(outline(printed('fig'))).toEqual([]);
    expect(outline(printed('<nil>'))).toEqual(['SD-no-invention@2']);
  });

  test('may be a later vote that was not logged', () => {
    const lines = [accepted(0, [0, 0], 0), promise(0, [1, 1], { ballot: [0, 1], value: 0 })];
    const printed =
      '0 -> 1 AcceptReply {Seq:0 N:0-0}\n0 -> 1 PrepareReply {Seq:0 N:1-1 Na:0-1 Va:0}\n';
    expect(outline(checkTexts(printed))).toEqual([]);
    expect(findings(lines)).toEqual(['SD-no-invention@3']);
  });

  test.each([null, 0, '', { Key: '' }])('with %j is a vote only if that was accepted', (empty) => {
    const ignored = [report(empty), promise(1, [1, 1]), accepted(1, [1, 1], 'lime')];
    expect(findings([accepted(2, [0, 0], empty), ...ignored])).toEqual([]);
    expect(findings([accepted(0, [0, 0], empty), ...ignored])).toEqual(['SD-P2c@5']);
    expect(findings([accepted(0, [0, 0], 'fig'), report(empty)])).toEqual(['SD-no-invention@3']);
  });
});

const reporting = (peer, ballot, at, value) => promise(peer, ballot, { ballot: at, value });
const choose = (ballot, value, vote = null) => [
  promise(0, ballot, vote),
  promise(1, ballot, vote),
  accepted(0, ballot, value),
  accepted(1, ballot, value),
];
const INCOMPLETE = { ...CLUSTER, complete: false };

/** Pear has one vote at 3. Plum is chosen at 5, and S1 decides it on line 9. */
const DECIDED = [
  promise(1, 3),
  promise(2, 3),
  accepted(2, 3, 'pear'),
  ...choose(5, 'plum'),
  decide(0, 'plum'),
];

describe('the decided value in place of a vote', () => {
  const safe = { verdict: 'ok', notes: [expect.stringMatching(/This is safe\.$/)] };
  const atOwnBallot = [decide(2, 'plum'), reporting(2, 6, 3, 'plum')];
  const lowered = reporting(0, 7, 0, 'plum');
  const harm = [reporting(2, 7, 3, 'pear'), accepted(1, 7, 'pear'), accepted(2, 7, 'pear')];

  test('is safe at the ballot of that vote, but not below', () => {
    expect(check([...DECIDED, ...atOwnBallot])).toMatchObject(safe);
    expect(findings([...DECIDED, reporting(2, 6, 2, 'plum')])).toEqual(['SD-no-invention@10']);
  });

  test('is safe at the lowest chosen ballot, but not below', () => {
    const again = [...DECIDED, ...choose(6, 'plum', { ballot: 5, value: 'plum' })];
    expect(check([...again, reporting(0, 7, 5, 'plum')])).toMatchObject(safe);
    expect(findings([...again, reporting(0, 7, 4, 'plum')])).toEqual(['SD-no-invention@14']);
  });

  test('has to be marked as decided below both', () => {
    expect(check([...DECIDED, ...atOwnBallot, lowered])).toMatchObject({
      leadingFinding: { line: 12, exception: expect.stringContaining('"decided":true') },
      notes: [],
    });
    const marked = promise(0, 7, { ...lowered.vote, decided: true });
    expect(check([...DECIDED, marked]).verdict).toBe('ok');
  });

  test('gets a warning if unlogged votes may have chosen it earlier', () => {
    expect(check([...DECIDED, lowered], INCOMPLETE)).toMatchObject({
      verdict: 'ok',
      notes: [expect.stringContaining('safe only if')],
    });
  });

  test.each([CLUSTER, INCOMPLETE])('is blamed for its harm (complete: $complete)', (cluster) => {
    expect(check([...DECIDED, lowered, ...harm], cluster)).toMatchObject({
      leadingFinding: { line: 10, exception: null },
      likelyCause: { text: expect.stringContaining('when it decided (line 9)') },
    });
  });

  test('is blamed in the instance where it did harm', () => {
    const harmless = [...DECIDED, lowered].map((line) => ({ ...line, seq: 1 }));
    expect(check([...harmless, ...DECIDED, lowered, ...harm]).leadingFinding.line).toBe(19);
  });

  test('may be accepted late, unless that lowers the vote', () => {
    const late = [promise(0, 2), promise(1, 2), ...DECIDED, accepted(0, 2, 'plum')];
    expect(check([...late, reporting(0, 7, 5, 'plum')]).verdict).toBe('ok');
    expect(check([...late, reporting(0, 7, 2, 'plum'), ...harm])).toMatchObject({
      leadingFinding: { line: 13 },
      likelyCause: { text: expect.stringContaining('late request (line 12)') },
      notes: [expect.stringContaining('safe only if')],
    });
  });

  test('may answer a lower prepare, unless that lowers the promise', () => {
    const answered = [...DECIDED, reporting(0, 3, 5, 'plum')];
    expect(check(answered).verdict).toBe('ok');
    expect(findings([...answered, accepted(0, 3, 'pear')])).toContain('SD-accept-guard@11');
  });
});

test.each([
  {
    variant: 'a copied vote may be above the acceptor’s own, but not below',
    before: DECIDED.slice(0, -1),
    safe: [reporting(2, 7, 5, 'plum')],
    unsafe: [reporting(0, 7, 3, 'pear')],
    property: 'SD-no-invention',
  },
  {
    variant: 'the decided value may skip phase 1, but no other',
    before: DECIDED,
    safe: [accepted(2, 7, 'plum')],
    unsafe: [accepted(2, 7, 'pear')],
    property: 'SD-quorum-distinct',
  },
  {
    variant: 'the lowest ballot of round 0 may skip phase 1, but not the next',
    before: [accepted(0, '0.S1', 'fig')],
    safe: [accepted(1, '0.S1', 'fig')],
    unsafe: [accepted(1, '0.S2', 'lime')],
    property: 'SD-quorum-distinct',
  },
  {
    variant: 'a lower prepare may be answered, but its proposal not accepted',
    before: [promise(0, 5), promise(0, 3), promise(1, 3)],
    safe: [accepted(1, 3, 'fig')],
    unsafe: [accepted(0, 3, 'fig')],
    property: 'SD-accept-guard',
  },
  {
    variant: 'a number may be shared, but not carry two values',
    before: [
      ...[0, 1].map((peer) => ({ kind: 'prepare', peer, to: 2, seq: 0, ballot: 3 })),
      ...CHOSEN,
    ],
    safe: [accepted(2, 3, 'fig')],
    unsafe: [accepted(2, 3, 'lime')],
    property: 'SD-one-value-per-n',
  },
  {
    variant: 'a vote may be ignored, unless its value is chosen',
    before: [
      ...CHOSEN.slice(0, 3),
      reporting(0, 5, 3, 'fig'),
      promise(2, 5),
      accepted(2, 5, 'lime'),
    ],
    safe: [promise(1, 5)],
    unsafe: [accepted(1, 3, 'fig')],
    property: 'SD-P2c',
  },
])('$variant', ({ before, safe, unsafe, property }) => {
  const findUnexcused = (lines) =>
    check([...before, ...lines]).violations.find((it) => !it.exception);
  expect(findUnexcused(safe)).toBeUndefined();
  expect(findUnexcused(unsafe)).toMatchObject({ property });
});

describe.each([null, 0, '', { Key: '' }])('a report of %j with a ballot', (empty) => {
  const start = choose(4, 'plum', { ballot: 4, value: empty });

  test.each([CLUSTER, INCOMPLETE])('is no vote (complete: $complete)', (cluster) => {
    expect(check(start, cluster)).toMatchObject({
      verdict: 'ok',
      notes: [expect.stringContaining('"vote":null')],
    });
  });

  test('hides no bug', () => {
    expect(check([...start, accepted(1, 8, 'pear')]).leadingFinding.line).toBe(6);
    const preferred = [
      reporting(0, 8, 4, 'plum'),
      reporting(2, 8, 7, empty),
      accepted(2, 8, 'pear'),
    ];
    expect(findings([...start, ...preferred])).toEqual(['SD-P2c@8', 'SD-future@8']);
  });

  test('is a vote if its acceptor has voted, or if that value is proposed', () => {
    expect(findings([...start, reporting(0, 8, 4, empty)])).toEqual(['SD-no-invention@6']);
    const elsewhere = choose(4, empty).map((line) => ({ ...line, seq: 1 }));
    expect(findings([...start, ...elsewhere])).toEqual(['SD-no-invention@2']);
  });
});

test('a report that leaves out its value names the cure, and does not lead over a bug', () => {
  const start = choose(4, 'plum', { ballot: 4 });
  expect(check(start).leadingFinding.exception).toContain('"vote":null');
  expect(check([...start, accepted(1, 8, 'pear')]).leadingFinding.line).toBe(6);
});

test.each([
  [1, 1.2],
  [1.25, 1.3],
  [1.9, 2],
  [1e-7, 0.5],
  ['1.3', '2.25'],
])('the ballot %j is below %j', (low, high) => {
  const lines = [reporting(0, low, -0.5, null), promise(1, low), ...choose(high, 'plum')];
  expect(check(lines).verdict).toBe('ok');
  expect(findings([...lines, accepted(1, low, 'pear')])).toEqual(['SD-accept-guard@8']);
});

test('a quoted decimal is a round and a server', () => {
  const lines = [promise(0, '1.3'), ...choose('1.25', 'plum')];
  expect(check(lines)).toMatchObject({ verdict: 'ok', assumptions: [] });
});

describe.each([reporting(2, 6, 9, 'plum'), accepted(2, 6, 'pear')])('a lower $kind', (lower) => {
  const voted = [promise(0, 9), promise(1, 9), accepted(1, 9, 'plum'), accepted(2, 9, 'plum')];

  test('after a vote suggests that accepting does not raise the promise', () => {
    expect(check([...voted, lower]).likelyCause.code).toBe('promise-not-raised');
    expect(check([...voted, { kind: 'restart', peer: 2 }, lower]).likelyCause.text).toMatch(
      /accepting raises the promise.*restart/,
    );
  });

  test.each([7, 9])('after a promise of %i does not', (ballot) => {
    const run = check([promise(2, ballot), ...voted, lower]);
    expect(run).toMatchObject({ verdict: 'violation', likelyCause: null });
  });
});

test.each([accepted(1, 7, 'plum'), { ...accepted(1, 7, 'plum'), kind: 'accept', to: 0 }])(
  'an $kind of the decided value with too few promises gets a note if its ballot was prepared',
  (proposal) => {
    expect(check([...DECIDED, proposal])).toMatchObject({ verdict: 'ok', notes: [] });
    expect(check([...DECIDED, reporting(1, 7, 5, 'plum'), proposal])).toMatchObject({
      verdict: 'ok',
      notes: [expect.stringContaining('has 1 promise and needs 2')],
    });
  },
);

test.each([
  ['45', '5', 'character by character'],
  ['5', '45', 'number by number'],
])('times that end in .%s and then .%s compare %s', (first, second, order) => {
  const [low, high] = [first, second].map((end) => `2020-01-02 03:04:05.${end} +0000 UTC`);
  const earliest = '2020-01-02 03:04:04 +0000 UTC';
  const promises = [earliest, low].flatMap((ballot) => [promise(0, ballot), promise(1, ballot)]);
  const lines = [...promises, ...choose(high, 'plum')];
  expect(check(lines)).toMatchObject({
    verdict: 'ok',
    assumptions: [expect.stringContaining(`are times, compared ${order}`)],
  });
  expect(findings([...lines, accepted(1, low, 'pear')])).toEqual(['SD-accept-guard@10']);
});

test('an ignored vote is not put down to an unlogged promise if a complete log has a majority’s', () => {
  const ignoring = [
    promise(1, 5, { ballot: 3, value: 'fig' }),
    promise(2, 5),
    accepted(2, 5, 'lime'),
  ];
  const { message } = check([...CHOSEN, ...ignoring]).violations.find(
    ({ property }) => property === 'SD-P2c',
  );
  expect(message).toMatch(/S2 reported that it accepted fig at 3 \(line 6\)\.$/);
});
