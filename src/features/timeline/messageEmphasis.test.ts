import { expect, test } from 'vitest';
import { type Highlight, NO_HIGHLIGHT } from '../../session/selectors/highlight';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { getMessageEmphasis } from './messageEmphasis';
import { createTracedMessage, heartbeatMessage } from './messageFlight.testkit';

const one: Highlight = {
  ...NO_HIGHLIGHT,
  messages: new Set([1]),
  causes: new Set([2]),
  instances: new Set([0]),
};
const instance: Highlight = { ...NO_HIGHLIGHT, instances: new Set([7]) };
const of = (id: number, seq: number, hover: Highlight, selection: Highlight) =>
  getMessageEmphasis(
    createTracedMessage({
      id,
      message: { kind: 'prepare', ballot: { round: 1, server: 1 }, seq, done: -1 },
    }),
    {
      hover,
      selection,
      focus: 0,
    },
  );

test('without a highlight, the focused instance stands out', () => {
  expect(of(1, 0, NO_HIGHLIGHT, NO_HIGHLIGHT)).toBe('plain');
  expect(of(1, 4, NO_HIGHLIGHT, NO_HIGHLIGHT)).toBe('quiet');
});

test('a highlighted message emphasizes itself and its causes, and dims the rest', () => {
  expect([1, 2, 3].map((id) => of(id, 0, one, NO_HIGHLIGHT))).toEqual(['lit', 'cause', 'dim']);
  expect([1, 2, 3].map((id) => of(id, 0, NO_HIGHLIGHT, one))).toEqual(['lit', 'cause', 'dim']);
});

test('a highlighted instance emphasizes its messages', () => {
  expect([7, 0].map((seq) => of(1, seq, NO_HIGHLIGHT, instance))).toEqual(['plain', 'dim']);
});

test('hover takes priority over selection', () => {
  expect(of(1, 0, instance, one)).toBe('dim');
});

test('a decision concerns each of its slots, and Multi-Paxos phase 1 all slots', () => {
  const ballot = { round: 1, server: 1 };
  const decision = { kind: 'decision', ballot, first: 6, values: ['a', 'b'], beat: 1 } as const;
  const p1a = { kind: 'p1a', ballot, attempt: 0 } as const;
  const tone = (message: TracedMessage['message'], selection: Highlight, focus: number) =>
    getMessageEmphasis(createTracedMessage({ id: 9, message }), {
      hover: NO_HIGHLIGHT,
      selection,
      focus,
    });
  expect([5, 6, 7, 8].map((focus) => tone(decision, NO_HIGHLIGHT, focus))).toEqual([
    'quiet',
    'plain',
    'plain',
    'quiet',
  ]);
  expect(tone(decision, instance, 0)).toBe('plain');
  expect(tone(p1a, instance, 0)).toBe('plain');
  expect(tone(p1a, NO_HIGHLIGHT, 3)).toBe('plain');
  expect(tone(heartbeatMessage, NO_HIGHLIGHT, 3)).toBe('plain');
  expect(tone(heartbeatMessage, instance, 3)).toBe('dim');
});
