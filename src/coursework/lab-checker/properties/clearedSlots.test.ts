import { describe, expect, test } from 'vitest';
import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { checkFiles } from '../checkFiles.ts';

function check(lines) {
  const text = toJsonLines([{ kind: 'cluster', peers: 3, acceptors: 3 }, ...lines]);
  return checkFiles([{ name: 'run.log', text }], {}, (_, match) => match()).log.verdict.runs[0];
}
function isFaulty(lines) {
  const { violations, possibleViolations } = check(lines);
  return violations.length + possibleViolations.length > 0;
}

describe.each([0, 5])('after a vote in slot %i', (slot) => {
  const vote = { kind: 'p2b', peer: 0, slot, ballot: 3, value: 'fig' };
  const promise = (ballot, cleared, votes = [], peer = 0) => ({
    kind: 'p1b',
    peer,
    ballot,
    cleared,
    votes,
  });
  const below = slot > 0 ? slot - 1 : undefined;
  const WRONG = [{ slot, ballot: 2, value: 'fig' }];

  test('a promise may leave it out only from that slot’s clearing on', () => {
    expect(isFaulty([vote, promise(4, slot)])).toBe(false);
    expect(isFaulty([vote, promise(4, slot + 1)])).toBe(false);
    expect(isFaulty([{ ...vote, slot: slot + 1 }, promise(4, slot)])).toBe(true);
  });

  test('a wrong report counts only above what is cleared', () => {
    expect(isFaulty([vote, promise(4, below, WRONG)])).toBe(true);
    expect(isFaulty([vote, promise(4, slot, WRONG)])).toBe(false);
  });

  test('the slot stays cleared when later promises say less', () => {
    expect(isFaulty([promise(1, slot), promise(2, below), vote, promise(4, below, WRONG)])).toBe(
      false,
    );
  });

  test('another server’s clearing excuses nothing', () => {
    expect(isFaulty([vote, promise(4, slot, [], 1), promise(4, below, WRONG)])).toBe(true);
  });

  test('a proposal over the omitted vote is noted, unless the promise has cleared its slot', () => {
    const proposal = { kind: 'p2a', peer: 1, to: 2, slot, ballot: 4, value: 'fig' };
    const decision = { kind: 'decide', peer: 2, slot };
    const getNotes = (...promises) =>
      JSON.stringify(check([vote, decision, ...promises, promise(4, below, [], 1), proposal]));
    expect(getNotes(promise(4))).toContain('that ballot proposes there');
    expect(getNotes(promise(4, slot))).not.toContain('that ballot proposes there');
    expect(getNotes(promise(4, slot), promise(4))).not.toContain('that ballot proposes there');
  });
});

describe('forgetting an instance releases an acceptor', () => {
  const line = (kind, peer, fields) => ({ kind, peer, seq: 1, ...fields });
  const chosen = [0, 1].flatMap((peer) => [
    line('promise', peer, { ballot: 3, vote: null }),
    line('accepted', peer, { ballot: 3, value: 'fig' }),
  ]);
  const decide = (peer) => line('decide', peer, { value: 'fig' });

  test.each([
    ['vote', line('promise', 0, { ballot: 4, vote: null })],
    ['promise', line('promise', 0, { ballot: 2 })],
  ])('from its own %s in that instance, once every peer has decided', (_, late) => {
    const isBound = (deciders, forget) =>
      isFaulty([...chosen, ...deciders.map(decide), forget, late]);
    expect(isBound([0, 1, 2], line('forget', 0))).toBe(false);
    expect(isBound([0, 1], line('forget', 0))).toBe(true);
    expect(isBound([0, 1, 2], line('forget', 1))).toBe(true);
    for (const seq of [0, 2]) expect(isBound([0, 1, 2], line('forget', 0, { seq }))).toBe(true);
  });
});
