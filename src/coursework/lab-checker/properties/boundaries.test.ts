import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import {
  expectSingleTrace,
  parseLogText,
  toJsonLines,
} from '#testing/coursework/lab-checker/logLines.testkit';
import { checkImportedTrace } from './checkTrace.ts';

// Each comparison of ballots or counts is tried below its limit, at it and above it.

const promise = (peer, ballot, vote = null) => ({ kind: 'promise', peer, seq: 0, ballot, vote });
const accepted = (peer, ballot, value) => ({ kind: 'accepted', peer, seq: 0, ballot, value });
const decide = (peer, value) => ({ kind: 'decide', peer, seq: 0, value });
const votes = (count, ballot, value) => range(count).map((peer) => accepted(peer, ballot, value));

const accept = (peer, ballot, value, seq = 0) => ({
  kind: 'accept',
  peer,
  from: peer,
  to: 0,
  seq,
  ballot,
  value,
});

function check(lines, peers = 3, complete = true) {
  const text = toJsonLines([{ kind: 'cluster', peers, acceptors: peers, complete }, ...lines]);
  return checkImportedTrace(expectSingleTrace(parseLogText(text)));
}

const findViolation = (id, ...log) =>
  check(...log).violations.find(({ property }) => property === id);
const violates = (id, ...log) => findViolation(id, ...log) !== undefined;

const mayViolate = (id, lines, peers) =>
  check(lines, peers, false).possibleViolations.some(({ property }) => property === id);

describe.each([4, 5, 6])('ballot %i against ballot 5:', (ballot) => {
  test.each([promise(0, 5), accepted(0, 5, 'x')])(
    'after $kind, only a lower one is refused',
    (first) => {
      expect(violates('SD-promise-monotone', [first, promise(0, ballot)])).toBe(ballot < 5);
      expect(violates('SD-accept-guard', [first, accepted(0, ballot, 'x')])).toBe(ballot < 5);
    },
  );

  test('a report may not be below the acceptor’s own vote', () => {
    const lines = [
      accepted(1, ballot, 'x'),
      accepted(0, 5, 'x'),
      promise(0, 9, { ballot, value: 'x' }),
    ];
    expect(violates('SD-no-invention', lines, 5)).toBe(ballot < 5);
  });

  test('a report of the decided value may not be below the ballot that chose it', () => {
    const chosen = [...votes(2, 5, 'x'), accepted(2, 7, 'x'), decide(2, 'x')];
    expect(violates('SD-no-invention', [...chosen, promise(2, 9, { ballot, value: 'x' })])).toBe(
      ballot < 5,
    );
  });

  test('only a lower one may carry another value than the chosen one, in either order', () => {
    const inOrder = [...votes(2, 5, 'x'), accepted(2, ballot, 'y')];
    for (const lines of [inOrder, inOrder.toReversed()]) {
      expect(violates('SD-one-value-per-n', lines)).toBe(ballot === 5);
      expect(violates('SD-future', lines)).toBe(ballot > 5);
    }
  });
});

describe.each([2, 3, 4, 5])('of %i acceptors', (peers) => {
  describe.each(range(1, peers + 1))('%i', (count) => {
    const isMajority = 2 * count > peers;

    test('choose a value only as a majority, however often they vote', () => {
      const cast = [...votes(count, 5, 'x'), ...votes(count, 5, 'x')];
      expect(violates('SD-learned-chosen', [...cast, decide(0, 'x')], peers)).toBe(!isMajority);
      expect(violates('SD-agreement', [...cast, ...votes(peers, 6, 'y')], peers)).toBe(isMajority);
    });

    test('allow a proposal only as a majority, however often they promise', () => {
      const promises = range(count).map((peer) => promise(peer, 5));
      expect(
        violates('SD-quorum-distinct', [...promises, ...promises, accepted(0, 5, 'x')], peers),
      ).toBe(!isMajority);
    });

    // An acceptor that logs other ballots would have logged this one too. One that logs nothing may have replied.
    const others = range(count, peers);

    test('who log nothing excuse a decision without votes only as a majority', () => {
      const [first = 0] = others;
      const lines = [
        ...others.map((peer) => accepted(peer, 4 + peer, `y${peer}`)),
        decide(first, 'x'),
      ];
      expect(mayViolate('SD-learned-chosen', lines, peers)).toBe(!isMajority);
    });

    test('who may have promised unseen excuse a proposal only as a majority', () => {
      // Peer 0 logs the proposal, but its promise to itself needs no message.
      const lines = [...others.map((peer) => promise(peer, 4)), accept(0, 5, 'x')];
      expect(mayViolate('SD-quorum-distinct', lines, peers)).toBe(!isMajority);
    });

    test('who promised for an earlier slot may cover this one only as a majority', () => {
      const lines = [...range(count).map((peer) => promise(peer, 5)), accept(1, 5, 'x', 1)];
      const { exception } = findViolation('SD-quorum-distinct', lines, peers);
      expect(/earlier slot/.test(exception ?? '')).toBe(isMajority);
    });

    test('who voted may be ignored only if the others are a majority', () => {
      const promises = range(peers).map((peer) =>
        promise(peer, 6, peer < count ? { ballot: 5, value: 'x' } : null),
      );
      const lines = [...votes(count, 5, 'x'), ...promises, accepted(0, 6, 'y')];
      expect(violates('SD-P2c', lines, peers)).toBe(2 * (peers - count) <= peers);
    });

    test('who decided free a forgetful acceptor of its promise only if they are all', () => {
      const decisions = range(count).map((peer) => decide(peer, 'x'));
      const lines = [
        ...votes(peers, 5, 'x'),
        ...decisions,
        { kind: 'forget', peer: 0, seq: 0 },
        promise(0, 4),
      ];
      expect(violates('SD-promise-monotone', lines, peers)).toBe(count < peers);
    });
  });
});

describe('with exactly a majority of promises', () => {
  const report = promise(0, 6, { ballot: 5, value: 'x' });

  test('a vote before the last of them is noted', () => {
    const { notes } = check([promise(0, 5), accepted(0, 5, 'x'), promise(1, 5)]);
    expect(notes.join()).toContain('has 1 promise and needs 2');
  });

  test('an ignored report is blamed on the value, and not on the quorum', () => {
    const lines = [accepted(0, 5, 'x'), report, promise(1, 6), accepted(1, 6, 'y')];
    expect(findViolation('SD-P2c', lines).exception).toContain('Ignoring a vote');
  });

  test('an ignored report is noted if only a later promise makes the proposal safe', () => {
    const earlier = [promise(0, 5), promise(1, 5), accepted(0, 5, 'x')];
    const { notes } = check([
      ...earlier,
      report,
      promise(1, 6),
      accepted(1, 6, 'y'),
      promise(2, 6),
    ]);
    expect(notes.join()).toContain('does not adopt the vote');
  });
});

test('a vote that one promise omits may be reported by another promise of that ballot', () => {
  const p1b = (reported) => ({ kind: 'p1b', peer: 0, ballot: 6, votes: reported });
  const vote = { slot: 1, ballot: 5, value: 'x' };
  const { notes } = check([{ kind: 'p2b', peer: 0, ...vote }, p1b([]), p1b([vote])]);
  expect(notes.join()).toContain('Another promise of that ballot reports it');
});
