import { describe, expect, test } from 'vitest';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { getMessageOffset, type MessageOffset } from './messageOffsets';
import { PARKING_POSITIONS } from './messageProgress';

/** Consecutive messages from S1 to S2, each sent by its own event and never ended. */
const sent = (count: number, more: (id: number) => object = () => ({})): TracedMessage[] =>
  Array.from({ length: count }, (_, i) => ({
    id: i + 1,
    from: 1,
    to: 2,
    message: { kind: 'p2a' },
    sentEventIndex: i + 1,
    fate: 'underWay',
    endEventIndex: null,
    ...more(i + 1),
  })) as unknown as TracedMessage[];

const moving = { manual: false, heartbeats: false };
const parked = { manual: true, heartbeats: false };
const offsets = (messages: TracedMessage[], drawing = moving): MessageOffset[] =>
  messages.map(({ id }) => getMessageOffset(messages, id, drawing));
const placeOf = (id: number, { shift }: MessageOffset) =>
  (PARKING_POSITIONS[id % PARKING_POSITIONS.length] ?? 0) + shift;

describe('messages on one link', () => {
  test('alternate label sides while several are in flight', () => {
    expect(offsets(sent(4)).map(({ flipped }) => flipped)).toEqual([false, true, false, true]);
  });

  test('ignore delivered messages, other links and the opposite direction', () => {
    const arrived = sent(3, (id) => ({ fate: 'received', endEventIndex: id + 1 }));
    expect(offsets(arrived).some(({ flipped }) => flipped)).toBe(false);
    const elsewhere = sent(3, (id) => (id === 2 ? { from: 2, to: 1 } : { to: 2 + id }));
    expect(offsets(elsewhere).some(({ flipped }) => flipped)).toBe(false);
  });

  test('keep their offset when others come and go', () => {
    const messages = sent(2);
    const before = offsets(messages);
    messages.push(...sent(4).slice(2));
    messages[0] = { ...(messages[0] as TracedMessage), fate: 'received', endEventIndex: 3 };
    expect(offsets(messages).slice(0, 2)).toEqual(before);
  });

  test('avoid heartbeats only when those are shown in full', () => {
    const slides = sent(2, (id) => (id === 1 ? { message: { kind: 'heartbeat' } } : {}));
    expect(offsets(slides)[1]?.flipped).toBe(false);
    expect(offsets(slides, { manual: false, heartbeats: true })[1]?.flipped).toBe(true);
  });
});

describe('with manual delivery', () => {
  test('a single message parks at the position given by its id', () => {
    expect(offsets(sent(1), parked)).toEqual([{ shift: 0, flipped: false }]);
  });

  test('five messages park at distinct positions, whatever their ids', () => {
    const far = sent(21).map((message) =>
      message.id % 5 === 1 ? message : ({ ...message, to: 3 } as TracedMessage),
    );
    const places = [1, 6, 11, 16, 21].map((id) => placeOf(id, getMessageOffset(far, id, parked)));
    expect(new Set(places.map((place) => place.toFixed(3))).size).toBe(5);
  });
});
