import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { expectSingleTrace, parseLogText, toJsonLines } from '../logLines.testkit';
import { checkImportedTrace } from './checkTrace';

// Each comparison of ballots or counts is tried below its limit, at it and above it.

const promise = (peer, ballot, vote = null) => ({ kind: 'promise', peer, seq: 0, ballot, vote });
const accepted = (peer, ballot, value) => ({ kind: 'accepted', peer, seq: 0, ballot, value });
const decide = (peer, value) => ({ kind: 'decide', peer, seq: 0, value });
const votes = (count, ballot, value) => range(count).map((peer) => accepted(peer, ballot, value));

function violates(id, lines, peers = 3) {
  const text = toJsonLines([
    { kind: 'cluster', peers, acceptors: peers, complete: true },
    ...lines,
  ]);
  const { violations } = checkImportedTrace(expectSingleTrace(parseLogText(text)));
  return violations.some(({ property }) => property === id);
}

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
