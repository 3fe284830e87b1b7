import { describe, expect, test } from 'vitest';
import { lastKey } from '#lib/intMap';
import type { Explanation } from '#simulator/actor';
import { log, showLog, showSent, votes } from '#testing/protocols/multi.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { INITIAL_LEARNER, type LearnerState, learnerRole } from './learner.ts';
import type { LearnerEvent } from './learnerRules.ts';

function holding(decided: string, executed: number, cleared = 0): LearnerState {
  const known = log(decided);
  const value = lastKey(known) > executed ? 'hole' : 'in order';
  return { value, context: { decided: known, executed, cleared } };
}

/** A DECIDED event for "1=a 2=b". */
function decidedEvent(text: string): LearnerEvent {
  const entries = text.split(' ').map((entry) => {
    const [slot, value = ''] = entry.split('=');
    return { slot: Number(slot), value };
  });
  return { type: 'DECIDED', from: 2, entries };
}

const upTo = (bound: number, given: string, number = '1.S1'): LearnerEvent => {
  return {
    type: 'DECIDED_UP_TO',
    from: 1,
    ballot: ballot(number),
    upTo: bound,
    votes: votes(given),
  };
};

const clear = (bound: number): LearnerEvent => ({ type: 'CLEAR', bound });

/**
 * Formats a fired rule: "decide 2=b" (by vote or by message), "execute 1..2", "hole 1 before 2".
 */
function formatExplanation({ rule, because }: Explanation): string {
  const { slot, value, byVote, first, last, hole } = because;
  if (rule === 'learner.decide') return `decide ${slot}=${value}${byVote ? ' by its vote' : ''}`;
  if (rule === 'learner.execute') return `apply ${first}..${last}`;
  return `hole ${hole} before ${last}`;
}

function take(state: LearnerState, event: LearnerEvent) {
  const step = learnerRole.step(state, event);
  const { decided, executed, cleared } = step.state.context;
  expect(showSent(step.effects)).toEqual([]);
  return {
    state: step.state,
    now: `${step.state.value}: [${showLog(decided)}] applied ${executed} cleared ${cleared}`,
    told: step.effects.flatMap((effect) =>
      effect.type === 'explain' ? [formatExplanation(effect)] : [],
    ),
  };
}

describe('a slot is applied when it and all before it are decided (DSLabs "stable"):', () => {
  test.each<[why: string, before: LearnerState, event: LearnerEvent, now: string, told: string[]]>([
    [
      'the first one',
      INITIAL_LEARNER,
      decidedEvent('1=a'),
      'in order: [1=a] applied 1 cleared 0',
      ['decide 1=a', 'apply 1..1'],
    ],
    [
      'several at once',
      holding('1=a', 1),
      decidedEvent('2=b 3=c'),
      'in order: [1=a 2=b 3=c] applied 3 cleared 0',
      ['decide 2=b', 'decide 3=c', 'apply 2..3'],
    ],
    [
      'not behind a hole',
      holding('1=a', 1),
      decidedEvent('3=c'),
      'hole: [1=a 3=c] applied 1 cleared 0',
      ['decide 3=c', 'hole 2 before 3'],
    ],
    [
      'the hole is closed: all behind it is applied',
      holding('1=a 3=c 4=d', 1),
      decidedEvent('2=b'),
      'in order: [1=a 2=b 3=c 4=d] applied 4 cleared 0',
      ['decide 2=b', 'apply 2..4'],
    ],
    [
      'the first of two holes is closed',
      holding('2=b 4=d', 0),
      decidedEvent('1=a'),
      'hole: [1=a 2=b 4=d] applied 2 cleared 0',
      ['decide 1=a', 'apply 1..2'],
    ],
    [
      'behind what is cleared',
      holding('', 5, 5),
      decidedEvent('6=f'),
      'in order: [6=f] applied 6 cleared 5',
      ['decide 6=f', 'apply 6..6'],
    ],
  ])('%s', (_why, before, event, now, rules) => {
    const step = take(before, event);
    expect(step.now).toBe(now);
    expect(step.told).toEqual(rules);
  });
});

describe('a known decision is ignored', () => {
  test('and a decision never changes', () => {
    const before = holding('1=a 3=c', 1);
    const step = take(before, decidedEvent('1=z 3=z'));
    expect(step.now).toBe('hole: [1=a 3=c] applied 1 cleared 0');
    expect(step.told).toEqual([]);
  });

  test('of several, only the new ones are reported', () => {
    expect(take(holding('1=a', 1), decidedEvent('1=a 2=b')).told).toEqual([
      'decide 2=b',
      'apply 2..2',
    ]);
  });
});

describe('the leader announces decisions up to a slot', () => {
  test('a vote in the same ballot supplies the value', () => {
    const step = take(INITIAL_LEARNER, upTo(2, '1=1.S1:a 2=1.S1:b 3=1.S1:c'));
    expect(step.now).toBe('in order: [1=a 2=b] applied 2 cleared 0');
    expect(step.told).toEqual(['decide 1=a by its vote', 'decide 2=b by its vote', 'apply 1..2']);
  });

  test.each([
    ['an earlier ballot', '1=1.S1:a', '2.S1'],
    ['a later one', '1=2.S1:a', '1.S1'],
    ['the same round, another server', '1=1.S2:a', '1.S1'],
  ])('a vote of %s supplies nothing', (_why, given, number) => {
    const step = take(INITIAL_LEARNER, upTo(1, given, number));
    expect(step.now).toBe('in order: [] applied 0 cleared 0');
    expect(step.told).toEqual([]);
  });

  test('slots without a vote stay open until a decision arrives', () => {
    const step = take(INITIAL_LEARNER, upTo(3, '1=1.S1:a 3=1.S1:c'));
    expect(step.now).toBe('hole: [1=a 3=c] applied 1 cleared 0');
    expect(step.told).toEqual(['decide 1=a by its vote', 'decide 3=c by its vote', 'apply 1..1']);
  });

  test('a decided slot keeps its value', () => {
    const step = take(holding('2=b', 0), upTo(2, '1=1.S1:a 2=1.S1:b'));
    expect(step.told).toEqual(['decide 1=a by its vote', 'apply 1..2']);
  });

  test('an old announcement changes nothing', () => {
    expect(take(holding('1=a 2=b', 2), upTo(1, '1=1.S1:a 2=1.S1:b')).told).toEqual([]);
  });
});

describe('slots applied by every server are garbage-collected', () => {
  test('up to and including the bound', () => {
    expect(take(holding('1=a 2=b 3=c', 3), clear(2)).now).toBe(
      'in order: [3=c] applied 3 cleared 2',
    );
  });

  test('and a lower bound changes nothing', () => {
    expect(take(holding('4=d', 4, 3), clear(2)).now).toBe('in order: [4=d] applied 4 cleared 3');
  });

  test('a hole above the bound remains', () => {
    expect(take(holding('1=a 3=c', 1), clear(1)).now).toBe('hole: [3=c] applied 1 cleared 1');
  });

  test('a late decision does not bring it back', () => {
    for (const event of [decidedEvent('1=z 3=z'), upTo(3, '1=1.S1:z 3=1.S1:z')]) {
      const step = take(holding('4=d', 4, 3), event);
      expect(step.now).toBe('in order: [4=d] applied 4 cleared 3');
      expect(step.told).toEqual([]);
    }
  });
});
