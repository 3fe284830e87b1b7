import { describe, expect, test } from 'vitest';
import type { ClusterEvent, ClusterOutcome, ClusterWorld } from '../../cluster/world';
import { createRunTraceBuilder } from '../../session/selectors/runTrace';
import { getDropFrame, getRecentDrops } from './droppedMessages';

type Posted = ClusterOutcome['posted'][number];

const envelope = {
  id: 1,
  from: 1,
  to: 2,
  message: { kind: 'prepare' },
  sentAt: 100_000,
  at: 200_000,
  copy: 0,
} as unknown as Posted['wire'];
const nothing: ClusterOutcome = { node: null, posted: [], ended: null, explanations: [] };
const networkConditions = { delay: [100, 100], loss: 0, replyLoss: 0, duplicate: 0 };
const world = (now: number, delivery = 'auto') =>
  ({ now, delivery, weather: networkConditions }) as unknown as ClusterWorld;

/** A fake branch with these events and outcomes. */
function records(...steps: [ClusterEvent, Partial<ClusterOutcome>][]) {
  const log = createRunTraceBuilder();
  for (const [i, [event, outcome]] of steps.entries())
    log.append(i + 1, event, { ...nothing, ...outcome });
  return {
    messages: log.snapshot().messages,
    eventAt: (eventIndex: number) => steps[eventIndex - 1]?.[0],
    recordAt: (eventIndex: number) => {
      const step = steps[eventIndex - 1];
      return step && { ...nothing, ...step[1] };
    },
  };
}

const sent = (fate: Posted['fate']): [ClusterEvent, Partial<ClusterOutcome>] => [
  { type: 'wait', at: 100_000 },
  { posted: [{ wire: envelope, fate }] },
];

describe('a lost message', () => {
  test('travels almost halfway, becomes a cross and fades', () => {
    const [lost] = getRecentDrops(1, world(100_000), records(sent('lost')));
    if (!lost) throw new Error('nothing is lost');
    expect(getDropFrame(lost, 120_000)).toEqual({ progress: 0.2, crossOpacity: 0 });
    expect(getDropFrame(lost, 145_000)).toEqual({ progress: 0.45, crossOpacity: 1 });
    expect(getDropFrame(lost, 195_000)?.crossOpacity).toBeCloseTo(0.5);
    expect(getDropFrame(lost, 300_000)).toBeNull();
    expect(getDropFrame(lost, 0)).toBeNull();
  });

  test('almost arrives at a deaf server', () => {
    expect(getRecentDrops(1, world(100_000), records(sent('deaf')))[0]?.progress).toBe(0.85);
  });

  test('disappears after a while, and reappears when stepping back', () => {
    const branch = records(sent('cut'), [{ type: 'wait', at: 900_000 }, {}]);
    expect(getRecentDrops(2, world(900_000), branch)).toEqual([]);
    expect(getRecentDrops(1, world(100_000), branch)).toHaveLength(1);
  });

  test('is not reported while it is in flight', () => {
    expect(getRecentDrops(1, world(100_000), records(sent('underWay')))).toEqual([]);
  });
});

describe('a dropped message', () => {
  const drop: [ClusterEvent, Partial<ClusterOutcome>] = [
    { type: 'drop', wire: 1, at: 180_000 },
    { ended: { wire: envelope, how: 'dropped' } },
  ];

  test('leaves its cross where it was', () => {
    const [lost] = getRecentDrops(2, world(180_000), records(sent('underWay'), drop));
    expect(lost && getDropFrame(lost, 180_000)).toEqual({ progress: 0.8, crossOpacity: 1 });
  });

  test('or where it was held', () => {
    const hold: [ClusterEvent, Partial<ClusterOutcome>] = [
      { type: 'hold', wire: 1, at: 130_000 },
      {},
    ];
    const [lost] = getRecentDrops(3, world(180_000), records(sent('underWay'), hold, drop));
    expect(lost?.progress).toBeCloseTo(0.3);
  });

  test('or at the receiver if that has crashed', () => {
    const crashed: [ClusterEvent, Partial<ClusterOutcome>] = [
      { type: 'deliver', wire: 1, at: 200_000 },
      { ended: { wire: envelope, how: 'crashed' } },
    ];
    expect(getRecentDrops(2, world(200_000), records(sent('underWay'), crashed))[0]?.progress).toBe(
      1,
    );
  });
});

test('with manual delivery, only the last few drops are shown', () => {
  const branch = records(sent('lost'), sent('lost'), sent('lost'), sent('lost'), sent('lost'));
  expect(getRecentDrops(5, world(100_000, 'manual'), branch)).toHaveLength(3);
});
