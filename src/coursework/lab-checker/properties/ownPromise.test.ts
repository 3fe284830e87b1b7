import { describe, expect, test } from 'vitest';
import { assumeOwnPromise } from './ownPromise.ts';

const toVote = (round, value) => ({ ballot: { round, server: 1 }, value });

/** The value that a leader is assumed to report to itself when it proposes x in round 5. */
function getReport(logged, held = []) {
  const ledger = {
    ownVotes: () => new Map(logged && [[1, logged]]),
    at: () => ({ ballots: new Map() }),
    heldEntries: () => held,
  };
  const proposal = { ...toVote(5, 'x'), position: 1 };
  return assumeOwnPromise({ step: { line: 1 }, ledger }, 1, proposal).votes.get(1)?.value;
}

describe.each([4, 5, 6])('in round %i', (round) => {
  test('a logged vote is reported only from below the proposal', () => {
    expect(getReport(toVote(round, 'y'))).toBe(round < 5 ? 'y' : undefined);
  });

  test('the leader’s own entry is a reason only from below the proposal', () => {
    const own = { ...toVote(round, 'x'), isOwn: true };
    expect(getReport(undefined, [own])).toBe(round < 5 ? 'x' : undefined);
  });
});

test.each([2, 3, 4])(
  'an entry of round %i replaces a vote of round 3 unless it is lower',
  (round) => {
    expect(getReport(toVote(3, 'y'), [toVote(round, 'x')])).toBe(round < 3 ? 'y' : 'x');
  },
);
