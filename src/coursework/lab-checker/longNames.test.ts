import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';
import { shortenLongValues } from './input/shortenValues.ts';

function check(text, options = {}) {
  const outcome = checkFiles([{ name: '', text }], options, (_, match) => match());
  if (outcome.type !== 'checked') throw new Error(outcome.reason);
  return { ...outcome.log.verdict.runs[0], names: outcome.log.runs[0].trace.names };
}

/** Three names that differ in one character, at any place. */
const similarNames = (maxLength) =>
  fc
    .tuple(fc.nat(maxLength / 2), fc.nat(maxLength / 2))
    .map(([before, after]) =>
      [1, 2, 3].map((n) => `/tmp/${'x'.repeat(before)}${n}${'y'.repeat(after)}`),
    );

/** A complete log of one round, in which `voters` promise and vote. */
const writeRound = (peers, voters, ballot) =>
  [
    { kind: 'cluster', acceptors: peers, complete: true },
    ...voters.map((peer) => ({ kind: 'promise', peer, ballot, vote: null })),
    ...voters.map((peer) => ({ kind: 'accepted', peer, ballot, value: 'v' })),
    { kind: 'decide', peer: peers[0], value: 'v' },
  ]
    .map((line) => `${shortenLongValues(JSON.stringify(line))}\n`)
    .join('');

test('peers are told apart by their whole names, however long', async () => {
  await fc.assert(
    fc.property(similarNames(2_000), (peers) => {
      expect(check(writeRound(peers, peers.slice(1), 1)).verdict).toBe('ok');
      expect(check(writeRound(peers, peers.slice(2), 1)).verdict).toBe('violation');
    }),
    { numRuns: 30 },
  );
});

test('a ballot may contain the longest host name, and a longer one is refused with the limit', () => {
  const peers = [1, 2, 3].map((n) => `${'h'.repeat(252)}${n}:7000`);
  for (const ballot of [`7@${peers[0]}`, [7, peers[0]], `Ballot(round=7, id=${peers[0]})`])
    expect(check(writeRound(peers, peers, ballot)).verdict).toBe('ok');
  const { reasons } = check(writeRound(peers, peers, `7@${'h'.repeat(500)}`));
  expect(reasons[0].advice).toContain('at most 500 characters');
});

/** A trace of abstract Paxos in which the first two acceptors choose a value. */
function writeModelTrace(acceptors) {
  const voters = acceptors.slice(0, 2);
  const messages = [
    { type: '1a', bal: 1 },
    ...voters.map((acc) => ({ type: '1b', acc, bal: 1, mbal: -1, mval: 'None' })),
    { type: '2a', bal: 1, val: 'v' },
    ...voters.map((acc) => ({ type: '2b', acc, bal: 1, val: 'v' })),
  ];
  const all = { '#map': acceptors.map((acc) => [acc, -1]) };
  const states = messages.map((_, i) => {
    return { maxBal: all, maxVBal: all, maxVal: all, msgs: { '#set': messages.slice(0, i + 1) } };
  });
  return JSON.stringify({ vars: ['maxBal', 'maxVBal', 'maxVal', 'msgs'], states });
}

test('the acceptors of a model are told apart by their whole values', async () => {
  const forms = fc.constantFrom(
    (name) => name,
    (name) => ({ host: name }),
    (name) => ({ tag: 'Acceptor', value: name }),
  );
  await fc.assert(
    fc.property(similarNames(2_000), forms, (names, toValue) => {
      const result = check(writeModelTrace(names.map(toValue)));
      expect([result.verdict, new Set(result.names).size]).toEqual(['ok', 3]);
    }),
    { numRuns: 30 },
  );
});

test.each([
  [[1, 2].map((value) => ({ tag: 'Acceptor', value })), ['Acceptor(1)', 'Acceptor(2)']],
  [['A', 'B'].map((tag) => ({ tag, value: { '#tup': [] } })), ['A', 'B']],
  [
    ['a_OF_EAST', 'a_OF_WEST'],
    ['a_OF_EAST', 'a_OF_WEST'],
  ],
])('the acceptors %j are called %j', (acceptors, names) => {
  expect(check(writeModelTrace(acceptors))).toMatchObject({ verdict: 'ok', names });
});

test('a pattern counts on any line of the patterns', () => {
  const patterns = [
    String.raw`decide ^n(?<peer>\d) learns (?<value>\w+)`,
    String.raw`decide ^n(?<peer>\d) catches up with (?<value>\w+)`,
  ].join('\n'.repeat(1_000));
  const log = 'n1 learns pear\nn2 learns pear\nn3 catches up with plum\n';
  expect(check(log, { patterns }).violations).toMatchObject([{ property: 'SD-agreement' }]);
});
