import { expect, test } from 'vitest';
import { advanceShare, getHopLeg, getTravelState } from './motion.ts';

const journey = (sent, end, status = 'delivered') => ({
  id: 1,
  category: 'accept',
  status,
  sent: { step: sent, time: 0 },
  end: { step: end, time: 0 },
});

/** Two hops: events 3 and 4, and then 5 and 6. */
const HOPS = [
  { kind: 'arriving', from: 2, to: 4 },
  { kind: 'leaving', from: 2, to: 4 },
  { kind: 'arriving', from: 4, to: 6 },
  { kind: 'leaving', from: 4, to: 6 },
  null,
];

test.each([
  ['that had arrived', journey(1, 2), 'ended ended ended ended ended'],
  ['that was in flight', journey(1, 3), 'travelling ended ended ended ended'],
  ['that is sent and arrives', journey(3, 5), 'unsent travelling travelling ended ended'],
  ['that is sent last', journey(6, 7.5, 'pending'), 'unsent unsent unsent travelling travelling'],
  ['that is lost as it is sent', journey(4, 4.3, 'dropped'), 'unsent travelling ended ended ended'],
])('a message %s travels in its own hops', (_, message, states) => {
  expect(HOPS.map((hop) => getTravelState(message, hop)).join(' ')).toBe(states);
});

test('in a merged hop, a reply sets out when its request has arrived', () => {
  const hop = { kind: 'arriving', from: 2, to: 6 };
  const request = getHopLeg(journey(1, 4), hop, 0.6, true);
  const reply = getHopLeg(journey(4, 6), hop, 0.6, true);
  expect([request, reply]).toEqual([
    { start: 0, end: 0.5, target: 1 },
    { start: 0.5, end: 1, target: 1 },
  ]);
});

test('a token goes on evenly from where it rests, and arrives on time', () => {
  const leg = { start: 0, end: 10, target: 1 };
  const halfway = advanceShare(0.6, leg, 0, 5);
  expect(advanceShare(0.6, leg, 0, 0)).toBe(0.6);
  expect(halfway).toBeCloseTo(0.8);
  expect(advanceShare(halfway, leg, 5, 7.5)).toBeCloseTo(0.9);
  expect(advanceShare(halfway, leg, 5, 12)).toBe(1);
});
