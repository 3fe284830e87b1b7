import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ImpossibleEvent } from './events.ts';
import { microsToMs } from './time.ts';
import {
  addAction,
  applyActions,
  buggyToyKernel,
  cancelTimerAction,
  createToyWorld,
  getCounts,
  getHeardAt,
  getIdleWorld,
  playUntilIdle,
  RELIABLE_NETWORK,
  setTimerAction,
  type ToyAction,
  type ToyEvent,
  type ToyWorld,
  toyKernel,
} from './toy.testkit.ts';

const step = (world: ToyWorld, action: ToyAction) =>
  toyKernel.step(world, { ...action, at: world.now } as ToyEvent);

/** "1>2 gossip 3" for each message in flight, in order of arrival. */
const inFlight = (world: ToyWorld) =>
  world.wires.map(({ from, to, message }) => `${from}>${to} ${message.kind} ${message.count}`);

const envelopeTo = (world: ToyWorld, to: number) =>
  [...world.wires, ...world.held].find((envelope) => envelope.to === to)?.id ?? 0;

describe('a new world', () => {
  test('has its servers up and is idle', () => {
    const world = createToyWorld();
    expect(world.nodes.map(({ address, status }) => `${address} ${status}`)).toEqual([
      '1 up',
      '2 up',
      '3 up',
    ]);
    expect(world).toMatchObject({ now: 0, sent: 0, wires: [], timers: [] });
    expect(toyKernel.next(world)).toBeNull();
  });
});

describe('delivery', () => {
  test('happens when it is due, within the network’s delay, earliest first', () => {
    const steps = playUntilIdle(applyActions(createToyWorld({ servers: 9 }), addAction(1)));
    const gossips = steps.slice(0, 8);
    for (const { event } of gossips) {
      expect(microsToMs(event.at)).toBeGreaterThanOrEqual(5);
    }
    for (const { event } of steps) expect(microsToMs(event.at)).toBeLessThanOrEqual(30);
    const times = steps.map(({ event }) => event.at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(getCounts(steps.at(-1)?.world as ToyWorld)).toEqual(new Array(9).fill(1));
  });

  test('moves the clock to that time', () => {
    for (const { event, world } of playUntilIdle(applyActions(createToyWorld(), addAction(1))))
      expect(world.now).toBe(event.at);
  });

  test('a fixed delay is exact, and messages arrive in the order sent', () => {
    const world = applyActions(
      createToyWorld({ weather: { ...RELIABLE_NETWORK, delay: [7, 7] } }),
      addAction(1),
      addAction(2, 5),
    );
    const steps = playUntilIdle(world).slice(0, 4);
    expect(steps.map(({ event }) => [event.at, event.type === 'deliver' && event.wire])).toEqual([
      [7000, 1],
      [7000, 2],
      [7000, 3],
      [7000, 4],
    ]);
  });

  test('next is the earliest event; a delivery precedes a timer at the same time', () => {
    const start = createToyWorld({ weather: { ...RELIABLE_NETWORK, delay: [7, 7] } });
    expect(
      toyKernel.next(applyActions(start, addAction(1), setTimerAction(3, 'same', [7, 7])))?.type,
    ).toBe('deliver');
    expect(
      toyKernel.next(applyActions(start, addAction(1), setTimerAction(3, 'soon', [6, 6])))?.type,
    ).toBe('fire');
  });

  test('reports which node ran, what was posted, what ended and which rules fired', () => {
    const world = applyActions(createToyWorld(), addAction(1));
    const { outcome } = step(world, { type: 'deliver', wire: 1 });
    expect(outcome).toMatchObject({
      node: 2,
      ended: { how: 'received', wire: { id: 1 } },
      posted: [{ fate: 'underWay', wire: { from: 2, to: 1, message: { kind: 'ack' } } }],
      explanations: [{ rule: 'toy.adopt' }],
    });
  });
});

describe('manual actions on a message', () => {
  const world = applyActions(createToyWorld(), addAction(1));

  test('drop: it never arrives', () => {
    const { world: dropped, outcome } = step(world, { type: 'drop', wire: 1 });
    expect(outcome).toMatchObject({ node: null, ended: { how: 'dropped', wire: { id: 1 } } });
    expect(getCounts(getIdleWorld(dropped))).toEqual([1, 0, 1]);
  });

  test('hold: it waits for ever; release: it arrives at its time', () => {
    const held = applyActions(world, { type: 'hold', wire: 1 });
    expect(held.held.map(({ id }) => id)).toEqual([1]);
    expect(getCounts(getIdleWorld(held))).toEqual([1, 0, 1]);
    const released = applyActions(held, { type: 'release', wire: 1 });
    expect(released).toEqual(world);
  });

  test('release after its time: it arrives at once', () => {
    const late = getIdleWorld(applyActions(world, { type: 'hold', wire: 1 }));
    const released = applyActions(late, { type: 'release', wire: 1 });
    expect(toyKernel.next(released)).toEqual({ type: 'deliver', wire: 1, at: late.now });
    expect(getCounts(getIdleWorld(released))).toEqual([1, 1, 1]);
  });

  test.each([
    ['in flight', world],
    ['held', applyActions(world, { type: 'hold', wire: 1 })],
  ])('deliver now, when %s', (_where, before) => {
    const { world: delivered } = step(before, { type: 'deliver', wire: 1 });
    expect(delivered.now).toBe(before.now);
    expect(getCounts(delivered)).toEqual([1, 1, 0]);
    expect([...delivered.wires, ...delivered.held].some(({ id }) => id === 1)).toBe(false);
  });

  test('drop of a held one', () => {
    const dropped = applyActions(world, { type: 'hold', wire: 1 }, { type: 'drop', wire: 1 });
    expect(dropped.held).toEqual([]);
    expect(getCounts(getIdleWorld(dropped))).toEqual([1, 0, 1]);
  });

  test('duplicate: the same message once more, with an identity and a delay of its own', () => {
    const { world: doubled, outcome } = step(world, { type: 'duplicate', wire: 1 });
    const [original, copy] = [1, 3].map((id) =>
      doubled.wires.find((envelope) => envelope.id === id),
    );
    expect(copy).toMatchObject({ from: 1, to: 2, message: original?.message });
    expect(copy?.copy).not.toBe(original?.copy);
    expect(outcome.posted).toMatchObject([{ fate: 'underWay', wire: { id: 3 } }]);
    expect(playUntilIdle(doubled).filter(({ event }) => event.type === 'deliver')).toHaveLength(
      3 + 2,
    );
  });

  test('duplicates made one after the other each have a delay of their own', () => {
    const many = applyActions(
      world,
      ...Array.from({ length: 20 }, (): ToyAction => ({ type: 'duplicate', wire: 1 })),
    );
    const arrivals = many.wires.filter(({ to }) => to === 2).map(({ at }) => at);
    expect(new Set(arrivals).size).toBeGreaterThan(15);
  });
});

describe('crash and restart', () => {
  test.each([
    ['durable', undefined, undefined, 7],
    ['durable', 'lost', undefined, 0],
    ['durable', undefined, 'lost', 0],
    ['durable', 'kept', 'kept', 7],
    ['volatile', undefined, undefined, 0],
    ['volatile', 'kept', undefined, 7],
    ['volatile', 'kept', 'lost', 0],
  ] as const)(
    'in a %s world, crash %s, restart %s: the count is %i',
    (storage, crash, restart, count) => {
      const world = applyActions(
        getIdleWorld(applyActions(createToyWorld({ storage }), addAction(1, 7))),
        { type: 'crash', node: 1, ...(crash && { storage: crash }) },
        { type: 'restart', node: 1, ...(restart && { storage: restart }) },
      );
      expect(getCounts(world)).toEqual([count, 7, 7]);
      expect(world.nodes[0]).toMatchObject({ status: 'up', disk: null });
      expect(getHeardAt(world, 1)).toEqual([]);
    },
  );

  test('its timers are gone, those of others stay', () => {
    const world = applyActions(
      createToyWorld(),
      setTimerAction(1, 'a'),
      setTimerAction(2, 'b'),
      setTimerAction(1, 'c'),
      {
        type: 'crash',
        node: 1,
      },
    );
    expect(world.timers.map(({ name }) => name)).toEqual(['b']);
  });

  test('its sent messages stay in flight, and arriving messages are dropped', () => {
    const world = applyActions(createToyWorld(), addAction(1), addAction(2, 2), {
      type: 'crash',
      node: 1,
    });
    const ends = playUntilIdle(world).map(({ event, world: now }) => ({ event, now }));
    expect(getCounts(ends.at(-1)?.now as ToyWorld)).toEqual([null, 2, 2]);
    const { outcome } = step(world, { type: 'deliver', wire: envelopeTo(world, 1) });
    expect(outcome).toMatchObject({ node: null, ended: { how: 'crashed' }, posted: [] });
  });

  test('messages still in flight when it restarts are handled', () => {
    const world = applyActions(
      createToyWorld(),
      addAction(2),
      { type: 'crash', node: 1 },
      { type: 'restart', node: 1 },
    );
    expect(getCounts(getIdleWorld(world))).toEqual([1, 1, 1]);
  });
});

describe('pause and resume', () => {
  const paused = applyActions(createToyWorld(), addAction(1), setTimerAction(2, 'a', [1, 1]), {
    type: 'pause',
    node: 2,
  });

  test('handles nothing while the other nodes continue', () => {
    expect(toyKernel.next(paused)).toMatchObject({ type: 'deliver' });
    const still = getIdleWorld(paused);
    expect(getCounts(still)).toEqual([1, 0, 1]);
    expect(still.wires.map(({ to }) => to)).toEqual([2]);
    expect(still.timers.map(({ name }) => name)).toEqual(['a']);
  });

  test('nothing is lost: overdue events happen at once, in order', () => {
    const resumed = applyActions(getIdleWorld(paused), { type: 'resume', node: 2 });
    const steps = playUntilIdle(resumed);
    expect(steps.slice(0, 2).map(({ event }) => [event.type, event.at])).toEqual([
      ['fire', resumed.now],
      ['deliver', resumed.now],
    ]);
    expect(getCounts(getIdleWorld(resumed))).toEqual([1, 1, 1]);
    expect(getHeardAt(getIdleWorld(resumed), 2)).toEqual(['a']);
  });

  test('a paused one can crash', () => {
    const world = applyActions(paused, { type: 'crash', node: 2 }, { type: 'restart', node: 2 });
    expect(getCounts(getIdleWorld(world))).toEqual([1, 1, 1]);
  });
});

describe('links', () => {
  const fates = (world: ToyWorld, node = 1) =>
    step(world, addAction(node, 9)).outcome.posted.map(
      ({ wire: envelope, fate }) => `${envelope.to} ${fate}`,
    );

  test('partition: only inside each group; a node in no group is isolated', () => {
    const world = applyActions(createToyWorld({ servers: 5 }), {
      type: 'partition',
      groups: [
        [1, 2],
        [3, 4],
      ],
    });
    expect(fates(world, 1)).toEqual(['2 underWay', '3 cut', '4 cut', '5 cut']);
    expect(fates(world, 4)).toEqual(['1 cut', '2 cut', '3 underWay', '5 cut']);
    expect(fates(world, 5)).toEqual(['1 cut', '2 cut', '3 cut', '4 cut']);
  });

  test('a second partition replaces the first', () => {
    const world = applyActions(
      createToyWorld(),
      { type: 'partition', groups: [[1, 2]] },
      { type: 'partition', groups: [[1, 3], [2]] },
    );
    expect(fates(world)).toEqual(['2 cut', '3 underWay']);
  });

  test('a message in flight when its link is cut still arrives', () => {
    const world = applyActions(createToyWorld(), addAction(1), {
      type: 'partition',
      groups: [[1], [2], [3]],
    });
    expect(getCounts(getIdleWorld(world))).toEqual([1, 1, 1]);
  });

  test('cut and mend: one direction only', () => {
    const cut = applyActions(createToyWorld(), { type: 'cut', link: { from: 1, to: 2 } });
    expect(fates(cut, 1)).toEqual(['2 cut', '3 underWay']);
    expect(fates(cut, 2)).toEqual(['1 underWay', '3 underWay']);
    expect(applyActions(cut, { type: 'cut', link: { from: 1, to: 2 } })).toEqual(cut);
    expect(fates(applyActions(cut, { type: 'mend', link: { from: 1, to: 2 } }))).toEqual([
      '2 underWay',
      '3 underWay',
    ]);
  });

  test('deaf: requests to it are lost, its own go out and the replies arrive (T-P02)', () => {
    const world = applyActions(createToyWorld(), { type: 'deaf', nodes: [2] });
    expect(fates(world)).toEqual(['2 deaf', '3 underWay']);
    const afterAdd = getIdleWorld(applyActions(world, addAction(2, 5)));
    expect(getCounts(afterAdd)).toEqual([5, 5, 5]);
    expect(getHeardAt(afterAdd, 2).toSorted()).toEqual(['ack of S1', 'ack of S3']);
    expect(fates(applyActions(world, { type: 'hear', nodes: [2] }))).toEqual([
      '2 underWay',
      '3 underWay',
    ]);
  });

  test('heal: restores every link and deaf server, with network conditions unchanged', () => {
    const networkConditions = { ...RELIABLE_NETWORK, loss: 0.5 };
    const before = createToyWorld({ weather: networkConditions });
    const world = applyActions(
      before,
      { type: 'partition', groups: [[1]] },
      { type: 'cut', link: { from: 1, to: 2 } },
      { type: 'deaf', nodes: [1, 3] },
      { type: 'heal' },
    );
    expect(world).toEqual(before);
  });
});

describe('network conditions', () => {
  const many = (networkConditions: Partial<ToyWorld['weather']>) => {
    const world = createToyWorld({
      servers: 9,
      weather: { ...RELIABLE_NETWORK, ...networkConditions },
    });
    const all: string[] = [];
    let present = world;
    for (let n = 1; n <= 50; n++) {
      const { world: next, outcome } = step(present, addAction(1));
      present = next;
      all.push(
        ...outcome.posted.map(({ fate, wire: envelope }) => (envelope.copy === 0 ? fate : 'again')),
      );
    }
    return (fate: string) => all.filter((it) => it === fate).length;
  };

  test('reliable: nothing is lost or duplicated', () => {
    expect(many({})('underWay')).toBe(400);
  });

  test.each([
    ['loss', 'lost'],
    ['duplicate', 'again'],
  ])('%s is the share of messages %s', (ratio, fate) => {
    const count = many({ [ratio]: 0.25 });
    expect(count(fate)).toBeGreaterThan(60);
    expect(count(fate)).toBeLessThan(140);
    expect(many({ [ratio]: 1 })(fate)).toBe(400);
  });

  test('replies are lost by replyLoss, requests are not', () => {
    const world = getIdleWorld(
      applyActions(
        createToyWorld({ weather: { ...RELIABLE_NETWORK, replyLoss: 1 } }),
        addAction(1),
      ),
    );
    expect(getCounts(world)).toEqual([1, 1, 1]);
    expect(getHeardAt(world, 1)).toEqual([]);
  });

  test('a change applies to messages sent afterwards', () => {
    const networkConditions = { ...RELIABLE_NETWORK, delay: [100, 100] as const };
    const world = applyActions(
      createToyWorld(),
      addAction(1),
      { type: 'weather', weather: networkConditions },
      addAction(2, 5),
    );
    const arrivals = world.wires.map(({ from, at }) => [from, at >= 100_000]);
    expect(arrivals).toEqual([
      [1, false],
      [1, false],
      [2, true],
      [2, true],
    ]);
  });

  test('randomness is keyed: the same seed gives the same result, another seed a different one', () => {
    const arrivals = (seed: number) =>
      applyActions(createToyWorld({ seed }), addAction(1)).wires.map(({ at }) => at);
    expect(arrivals(1)).toEqual(arrivals(1));
    expect(arrivals(1)).not.toEqual(arrivals(2));
  });
});

describe('manual delivery', () => {
  const world = applyActions(
    createToyWorld({ delivery: 'manual' }),
    addAction(1),
    setTimerAction(1, 'a', [1, 1]),
  );

  test('nothing happens by itself, and everything waits', () => {
    expect(toyKernel.next(world)).toBeNull();
    expect([...world.wires, ...world.timers]).toHaveLength(3);
  });

  test('a manual action happens now', () => {
    const acted = applyActions(
      world,
      { type: 'deliver', wire: 2 },
      { type: 'fire', node: 1, timer: 'a' },
    );
    expect(acted.now).toBe(0);
    expect(getCounts(acted)).toEqual([1, 0, 1]);
    expect(getHeardAt(acted, 1)).toEqual(['a']);
  });

  test('time passes only by waiting', () => {
    const later = toyKernel.step(world, { type: 'wait', at: 50_000 }).world;
    expect(later).toEqual({ ...world, now: 50_000 });
  });
});

describe('timers', () => {
  test('fire within the requested range', () => {
    const names = Array.from({ length: 100 }, (_, i) => `t${i}`);
    const world = applyActions(
      createToyWorld(),
      ...names.map((name) => setTimerAction(1, name, [10, 20])),
    );
    const times = world.timers.map(({ at }) => microsToMs(at));
    expect(Math.min(...times)).toBeGreaterThanOrEqual(10);
    expect(Math.max(...times)).toBeLessThanOrEqual(20);
    expect(new Set(times).size).toBeGreaterThan(90);
  });

  test('one that is set again replaces itself; those of other servers and names stay', () => {
    const world = applyActions(
      createToyWorld(),
      setTimerAction(1, 'a', [5, 5]),
      setTimerAction(2, 'a', [6, 6]),
      setTimerAction(1, 'b', [7, 7]),
    );
    const again = applyActions(world, setTimerAction(1, 'a', [9, 9]));
    expect(again.timers.map(({ node, name, at }) => `${node} ${name} ${at}`)).toEqual([
      '2 a 6000',
      '1 b 7000',
      '1 a 9000',
    ]);
  });

  test('one that is cancelled never fires; cancelling an unset one does nothing', () => {
    const world = applyActions(
      createToyWorld(),
      setTimerAction(1, 'a'),
      setTimerAction(2, 'a'),
      cancelTimerAction(1, 'a'),
      cancelTimerAction(1, 'a'),
    );
    expect(world.timers.map(({ node }) => node)).toEqual([2]);
    expect(getHeardAt(getIdleWorld(world), 1)).toEqual([]);
    expect(getHeardAt(getIdleWorld(world), 2)).toEqual(['a']);
  });

  test('a manually fired timer fires immediately and only once', () => {
    const fired = applyActions(createToyWorld(), setTimerAction(1, 'a'), {
      type: 'fire',
      node: 1,
      timer: 'a',
    });
    expect(fired.timers).toEqual([]);
    expect(getHeardAt(getIdleWorld(fired), 1)).toEqual(['a']);
  });
});

describe('an impossible event is rejected and changes nothing:', () => {
  const start = applyActions(createToyWorld(), addAction(1), setTimerAction(1, 'a'), {
    type: 'hold',
    wire: 1,
  });
  const crashed = applyActions(start, { type: 'crash', node: 2 });
  const paused = applyActions(start, { type: 'pause', node: 3 });
  const later = toyKernel.step(start, { type: 'wait', at: 1000 }).world;

  test.each<[string, ToyWorld, ToyEvent]>([
    ['time that runs backwards', later, { type: 'wait', at: 999 }],
    ['a delivery in the past', later, { type: 'deliver', wire: 2, at: 0 }],
    ['delivering what is not there', start, { type: 'deliver', wire: 99, at: 0 }],
    ['dropping what is not there', start, { type: 'drop', wire: 99, at: 0 }],
    ['doubling what is not there', start, { type: 'duplicate', wire: 99, at: 0 }],
    ['holding what is held', start, { type: 'hold', wire: 1, at: 0 }],
    ['releasing what is not held', start, { type: 'release', wire: 2, at: 0 }],
    ['delivering to a paused server', paused, { type: 'deliver', wire: 2, at: 0 }],
    ['a timer that is not set', start, { type: 'fire', node: 1, timer: 'b', at: 0 }],
    ['a timer of another server', start, { type: 'fire', node: 2, timer: 'a', at: 0 }],
    ['calling a crashed server', crashed, { ...addAction(2), at: 0 } as ToyEvent],
    ['calling a paused server', paused, { ...addAction(3), at: 0 } as ToyEvent],
    ['crashing a crashed server', crashed, { type: 'crash', node: 2, at: 0 }],
    ['restarting one that is up', start, { type: 'restart', node: 2, at: 0 }],
    ['restarting a paused server', paused, { type: 'restart', node: 3, at: 0 }],
    ['pausing a crashed server', crashed, { type: 'pause', node: 2, at: 0 }],
    ['pausing a paused server', paused, { type: 'pause', node: 3, at: 0 }],
    ['resuming one that is up', start, { type: 'resume', node: 1, at: 0 }],
  ])('%s', (_what, world, event) => {
    const copy = structuredClone(world);
    expect(() => toyKernel.step(world, event)).toThrow(ImpossibleEvent);
    expect(world).toEqual(copy);
  });

  test.each<[string, ToyEvent]>([
    ['crash', { type: 'crash', node: 4, at: 0 }],
    ['call', { ...addAction(0), at: 0 } as ToyEvent],
    ['deaf', { type: 'deaf', nodes: [9], at: 0 }],
  ])('%s of a server that does not exist', (_what, event) => {
    const copy = structuredClone(start);
    expect(() => toyKernel.step(start, event)).toThrow();
    expect(start).toEqual(copy);
  });
});

// Property-based tests

const share = fc.constantFrom(0, 0.1, 0.5);
const networkConditions = fc.record({
  delay: fc.constantFrom([1, 1] as const, [5, 15] as const, [0, 100] as const),
  loss: share,
  replyLoss: share,
  duplicate: share,
});

/** In each turn, one number picks the action and another its target. */
const turns = fc.array(fc.tuple(fc.nat({ max: 11 }), fc.nat({ max: 1000 })), { maxLength: 60 });

function getAction(world: ToyWorld, [verb, pick]: readonly [number, number]): ToyEvent | null {
  const node = (pick % world.nodes.length) + 1;
  const any = [...world.wires, ...world.held][pick % (world.wires.length + world.held.length || 1)];
  const envelope = any?.id ?? 0;
  const actions: ToyAction[] = [
    addAction(node),
    setTimerAction(node, `t${pick % 3}`),
    { type: 'drop', wire: envelope },
    { type: 'hold', wire: envelope },
    { type: 'release', wire: envelope },
    { type: 'duplicate', wire: envelope },
    { type: 'crash', node },
    { type: 'restart', node },
    { type: 'pause', node },
    { type: 'resume', node },
  ];
  const action = actions[verb];
  return action ? ({ ...action, at: world.now } as ToyEvent) : toyKernel.next(world);
}

/**
 * Plays the turns, skipping impossible ones. Returns each event with the worlds before and after.
 */
function worldsOf(start: ToyWorld, plan: readonly (readonly [number, number])[]) {
  const steps: { before: ToyWorld; event: ToyEvent; after: ToyWorld }[] = [];
  let world = start;
  for (const turn of plan) {
    const event = getAction(world, turn);
    if (!event) continue;
    try {
      const next = toyKernel.step(world, event).world;
      steps.push({ before: world, event, after: next });
      world = next;
    } catch (error) {
      if (!(error instanceof ImpossibleEvent)) throw error;
    }
  }
  return { world, steps };
}

describe('for any sequence of events,', () => {
  test('a world that went through JSON has the same future', { tags: ['slow'] }, async () => {
    await fc.assert(
      fc.property(fc.nat(), networkConditions, turns, turns, (seed, conditions, past, future) => {
        const { world } = worldsOf(createToyWorld({ seed, weather: conditions }), past);
        const copy = JSON.parse(JSON.stringify(world)) as ToyWorld;
        expect(copy).toEqual(world);
        expect(worldsOf(copy, future)).toEqual(worldsOf(world, future));
      }),
    );
  });

  test('time never runs backwards, queues stay sorted, message ids are never used twice', async () => {
    await fc.assert(
      fc.property(fc.nat(), networkConditions, turns, (seed, conditions, plan) => {
        for (const { before, after: now } of worldsOf(
          createToyWorld({ seed, weather: conditions }),
          plan,
        ).steps) {
          expect(now.now).toBeGreaterThanOrEqual(before.now);
          const times = now.wires.map(({ at }) => at);
          expect(times).toEqual(times.toSorted((a, b) => a - b));
          const due = now.timers.map(({ at }) => at);
          expect(due).toEqual(due.toSorted((a, b) => a - b));
          const ids = [...now.wires, ...now.held].map(({ id }) => id);
          expect(new Set(ids).size).toBe(ids.length);
          expect(Math.max(0, ...ids)).toBeLessThanOrEqual(now.sent);
        }
      }),
    );
  });

  test('every waiting event is possible, and next is the earliest one', async () => {
    await fc.assert(
      fc.property(fc.nat(), networkConditions, turns, (seed, conditions, plan) => {
        const { world } = worldsOf(createToyWorld({ seed, weather: conditions }), plan);
        const statusOf = (address) => world.nodes.find((node) => node.address === address).status;
        const deliveries = world.wires
          .filter(({ to }) => statusOf(to) !== 'paused')
          .map(({ id, at }) => ({ type: 'deliver', wire: id, at }));
        const timeouts = world.timers
          .filter(({ node }) => statusOf(node) === 'up')
          .map(({ node, name, at }) => ({ type: 'fire', node, timer: name, at }));
        const enabled = [...deliveries, ...timeouts].map((event) => ({
          ...event,
          at: Math.max(event.at, world.now),
        }));
        for (const event of enabled) expect(() => toyKernel.step(world, event)).not.toThrow();
        const next = toyKernel.next(world);
        if (next === null) expect(enabled).toEqual([]);
        else {
          expect(enabled).toContainEqual(next);
          expect(next.at).toBe(Math.min(...enabled.map(({ at }) => at)));
        }
      }),
    );
  });
});

test('messages in flight are listed in order of arrival', () => {
  const world = applyActions(
    createToyWorld({ weather: { ...RELIABLE_NETWORK, delay: [3, 3] } }),
    addAction(1),
    addAction(3, 2),
  );
  expect(inFlight(world)).toEqual(['1>2 gossip 1', '1>3 gossip 1', '3>1 gossip 2', '3>2 gossip 2']);
});

test('enabled bugs are part of the world, select its actors, and can be disabled', () => {
  const rules = (...broken: string[]) => ({ type: 'rules', broken, at: 0 }) as const;
  const sentBy = (world: ToyWorld) =>
    buggyToyKernel.step(world, { at: 0, ...addAction(1) }).world.sent;
  const correct = createToyWorld();
  const buggy = buggyToyKernel.step(correct, rules('silent')).world;
  expect([correct.broken, buggy.broken]).toEqual([undefined, ['silent']]);
  expect([sentBy(correct), sentBy(buggy)]).toEqual([2, 0]);
  expect(buggyToyKernel.step(buggy, rules()).world).toEqual(correct);
  expect([
    createToyWorld({ broken: ['silent'] }).broken,
    'broken' in createToyWorld({ broken: [] }),
  ]).toEqual([['silent'], false]);
});
