import { expect, test } from 'vitest';
import type { ClusterMessage } from '../cluster/world';
import { formatBallotLabel, getLabelWidthEm } from './messageLabel';

const ballot = { round: 1, server: 3 };
const message = (kind: string, more: object = {}) =>
  ({ kind, ballot, ...more }) as unknown as ClusterMessage;

test('if one ballot covers all slots, a label includes the slot', () => {
  const vote = { slot: 2, asked: ballot, ballot };
  expect(formatBallotLabel(message('p2b', vote), 2)).toBe('1.S3#2');
  const decision = message('decision', { first: 2, values: ['a', 'b'] });
  expect(formatBallotLabel(decision, 2)).toBe('1.S3#2–3');
});

test('next to a value, a label is the ballot in the focused slot and the slot elsewhere', () => {
  const accept = message('p2a', { slot: 2, value: 'x' });
  expect(formatBallotLabel(accept, 2)).toBe('1.S3');
  expect(formatBallotLabel(accept, 1)).toBe('#2');
});

test('phase 1 labels and basic Paxos labels show only the ballot', () => {
  expect(formatBallotLabel(message('p1a'), 1)).toBe('1.S3');
  expect(formatBallotLabel(message('accept', { seq: 4, value: 'x' }), 1)).toBe('1.S3');
});

test('a long value is truncated', () => {
  const widthOf = (value: string) => getLabelWidthEm(message('accept', { seq: 4, value }), '1.S3');
  expect(widthOf('apple')).toBeGreaterThan(widthOf('fig'));
  expect(widthOf('a very long value')).toBe(widthOf('banana'));
});
