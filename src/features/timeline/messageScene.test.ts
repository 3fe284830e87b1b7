import { describe, expect, test } from 'vitest';
import type { Snapshot } from '../../scenario/run';
import { getLongestFlightTime } from '../../session/selectors/runTrace';
import type { MessageFlight } from './arrowGeometry';
import { createTracedMessage, heartbeatMessage } from './messageFlight.testkit';
import { buildMessageScene } from './messageScene';

const messages = Array.from({ length: 400 }, (_, i) => {
  const sentAt = i * 1_000;
  return createTracedMessage({ id: i + 1, sentAt, dueAt: sentAt + 5_000, sentEventIndex: i + 1 });
});
const envelope = (id: number, at: number) => ({ ...createTracedMessage({ id }), at, copy: 0 });
const snapshot = {
  world: { wires: [envelope(395, 777_000)], held: [envelope(10, 20_000)] },
} as unknown as Snapshot;

type Told = Partial<Parameters<typeof buildMessageScene>[0]>;

const sceneAt = (eventIndex: number, told: Told = {}) =>
  buildMessageScene({
    messages,
    longest: getLongestFlightTime(messages),
    snapshot,
    eventIndex,
    eventAt: (at) => (at === 300 ? { type: 'hold', wire: 10, at: 12_345 } : undefined),
    rendered: { from: 0, to: 400_000 },
    visible: { from: 0, to: 400_000 },
    previous: { plain: 'elements', faint: 'elements' },
    pinnedIds: new Set(),
    heartbeats: 'faded',
    ...told,
  });

const ids = (of: readonly { readonly id: number }[]) => of.map(({ id }) => id);
const flying = (of: readonly MessageFlight[]) => ids(of.map(({ message }) => message));

describe('a scene', () => {
  test('with few messages draws each as an element, and none that is sent later', () => {
    const { detail, flights, batched } = sceneAt(100).plain;
    expect(detail).toBe('elements');
    expect(flying(flights)).toEqual(ids(messages.slice(0, 100)));
    expect(batched).toEqual([]);
  });

  test('with many messages uses elements only for those in flight or highlighted', () => {
    const { detail, flights, batched } = sceneAt(400, { pinnedIds: new Set([200, 999]) }).plain;
    expect(detail).toBe('paths');
    expect(flying(flights)).toEqual([10, 200, 395]);
    expect(batched).toHaveLength(397);
  });

  test('batches even a few messages while fast-forwarding', () => {
    const { flights, batched } = sceneAt(100, { isFastForwarding: true }).plain;
    expect(flying(flights)).toEqual([10]);
    expect(batched).toHaveLength(99);
  });

  test('takes arrival and hold times from the world', () => {
    const [held, , late] = sceneAt(400, { pinnedIds: new Set([200]) }).plain.flights;
    expect(held).toMatchObject({ arrivesAt: 20_000, heldAt: 12_345, fate: 'underWay' });
    expect(late).toMatchObject({ arrivesAt: 777_000, heldAt: null });
  });
});

describe('heartbeats', () => {
  /** Three in four messages are heartbeats; 11 and 396 to 398 are in flight. */
  const mixed = messages.map((message) =>
    message.id % 4 === 0 ? message : { ...message, message: heartbeatMessage },
  );
  const envelopes = [11, 396, 397, 398].map((id) => envelope(id, 777_000));
  const beating = { world: { wires: envelopes, held: [] } } as unknown as Snapshot;
  const drawn = (told: Told = {}, eventIndex = 400) =>
    sceneAt(eventIndex, { messages: mixed, snapshot: beating, ...told });
  const isSlide = (id: number) => id % 4 !== 0;

  test('that are faint form their own layer and do not affect the others’ detail', () => {
    const { plain, faint } = drawn();
    expect(plain.detail).toBe('elements');
    expect(plain.batched).toEqual([]);
    expect(flying(plain.flights)).toEqual(ids(mixed).filter((id) => !isSlide(id)));
    expect(faint.detail).toBe('paths');
    expect(flying(faint.flights)).toEqual([11, 397, 398]);
    expect(faint.batched).toHaveLength(300 - 3);
    expect(ids(faint.batched).every(isSlide)).toBe(true);
  });

  test('are batched even when few, except for a highlighted one', () => {
    const { faint } = drawn({ pinnedIds: new Set([1, 4]) }, 20);
    expect(flying(faint.flights)).toEqual([1, 11]);
    expect(ids(faint.batched)).toEqual(
      ids(mixed.slice(0, 20)).filter((id) => isSlide(id) && id > 1 && id !== 11),
    );
  });

  test('that are too many for lines are not drawn at all', () => {
    const many = Array.from({ length: 2_500 }, (_, i) =>
      createTracedMessage({
        id: i + 1,
        sentAt: i * 100,
        dueAt: i * 100 + 50,
        sentEventIndex: 1,
        message: heartbeatMessage,
      }),
    );
    const { plain, faint } = drawn({ messages: many, longest: 50 });
    expect(faint.detail).toBe('density');
    expect(plain).toEqual({ detail: 'elements', flights: [], batched: [] });
  });

  test('count like other messages when shown in full', () => {
    const { plain, faint } = drawn({ heartbeats: 'full' });
    expect(plain.detail).toBe('paths');
    expect(flying(plain.flights)).toEqual([11, 396, 397, 398]);
    expect(plain.batched).toHaveLength(396);
    expect(faint).toMatchObject({ flights: [], batched: [] });
  });

  test('that are hidden are not drawn, even if highlighted', () => {
    const { plain, faint } = drawn({ heartbeats: 'hidden', pinnedIds: new Set([1, 2, 4]) });
    expect(flying(plain.flights)).toEqual(ids(mixed).filter((id) => !isSlide(id)));
    expect(faint).toMatchObject({ flights: [], batched: [] });
  });
});
