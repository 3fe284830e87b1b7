import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createHistory, type History, ROOT_SNAPSHOT_ID, type SnapshotId } from './history.ts';

/** A minimal world: a string that events append to. Counts the steps taken. */
function texts(initial = '') {
  let steps = 0;
  const history = createHistory<string, string, number>(initial, {
    step(state, event) {
      steps++;
      return { state: state + event, record: state.length };
    },
    sameEvent: (a, b) => a === b,
  });
  return { history, stepsTaken: () => steps };
}

const extendAll = (history: History<string, string, number>, from: SnapshotId, events: string) =>
  [...events].reduce((snapshot, event) => history.extend(snapshot, event), from);

describe('a history', () => {
  test('begins with its first state', () => {
    const { history } = texts('once');
    expect(history.size).toBe(1);
    expect(history.stateAt(ROOT_SNAPSHOT_ID)).toBe('once');
    expect(history.parentOf(ROOT_SNAPSHOT_ID)).toBeNull();
    expect(history.eventIndexOf(ROOT_SNAPSHOT_ID)).toBe(0);
    expect(history.eventOf(ROOT_SNAPSHOT_ID)).toBeUndefined();
    expect(history.recordOf(ROOT_SNAPSHOT_ID)).toBeUndefined();
    expect(history.childrenOf(ROOT_SNAPSHOT_ID)).toEqual([]);
  });

  test('knows each snapshot’s parent, event, outcome and event index', () => {
    const { history } = texts();
    const b = extendAll(history, ROOT_SNAPSHOT_ID, 'ab');
    expect(history.stateAt(b)).toBe('ab');
    expect(history.eventOf(b)).toBe('b');
    expect(history.recordOf(b)).toBe(1);
    expect(history.eventIndexOf(b)).toBe(2);
    expect(history.eventOf(history.parentOf(b) as SnapshotId)).toBe('a');
  });

  test('forks at a different event, and keeps both branches', () => {
    const { history } = texts();
    const a = history.extend(ROOT_SNAPSHOT_ID, 'a');
    const [b, c] = [history.extend(a, 'b'), history.extend(a, 'c')];
    expect(history.childrenOf(a)).toEqual([b, c]);
    expect([history.stateAt(b), history.stateAt(c)]).toEqual(['ab', 'ac']);
  });

  test('repeating an event follows the existing branch without stepping', () => {
    const { history, stepsTaken } = texts();
    const tip = extendAll(history, ROOT_SNAPSHOT_ID, 'abc');
    extendAll(history, ROOT_SNAPSHOT_ID, 'axy');
    const [size, steps] = [history.size, stepsTaken()];
    expect(extendAll(history, ROOT_SNAPSHOT_ID, 'abc')).toBe(tip);
    expect([history.size, stepsTaken()]).toEqual([size, steps]);
  });

  test('the same event at different snapshots gives different snapshots', () => {
    const { history } = texts();
    expect(extendAll(history, ROOT_SNAPSHOT_ID, 'aa')).toBe(2);
    expect(history.size).toBe(3);
  });

  test('an impossible event leaves no trace', () => {
    const history = createHistory<number, number, null>(0, {
      step(state, event) {
        if (event < 0) throw new Error('impossible');
        return { state: state + event, record: null };
      },
      sameEvent: (a, b) => a === b,
    });
    expect(() => history.extend(ROOT_SNAPSHOT_ID, -1)).toThrow('impossible');
    expect(history.size).toBe(1);
    expect(history.childrenOf(ROOT_SNAPSHOT_ID)).toEqual([]);
  });

  test.each([-1, 1, 7])('there is no snapshot %i', (snapshot) => {
    const { history } = texts();
    for (const ask of [
      'stateAt',
      'parentOf',
      'eventIndexOf',
      'eventOf',
      'recordOf',
      'childrenOf',
    ] as const)
      expect(() => history[ask](snapshot)).toThrow(RangeError);
    expect(() => history.extend(snapshot, 'a')).toThrow(RangeError);
  });
});

describe('a long history', () => {
  /** The counter equals its event index, which exposes an incorrect replay. */
  function counted(eventIndex: number) {
    let steps = 0;
    const history = createHistory<number, 1, null>(0, {
      step(state) {
        steps++;
        return { state: state + 1, record: null };
      },
      sameEvent: () => true,
    });
    let tip = ROOT_SNAPSHOT_ID;
    for (let i = 0; i < eventIndex; i++) tip = history.extend(tip, 1);
    return { history, cost: (snapshot: SnapshotId) => cost(snapshot) };

    function cost(snapshot: SnapshotId): number {
      const before = steps;
      expect(history.stateAt(snapshot)).toBe(history.eventIndexOf(snapshot));
      return steps - before;
    }
  }

  test('replays no more than from the nearest keyframe', () => {
    const { cost } = counted(2000);
    for (const snapshot of [1, 199, 200, 201, 999, 1000, 1249, 1601, 3]) {
      expect(cost(snapshot)).toBeLessThan(200);
    }
    expect(cost(1400)).toBe(0);
  });

  test('stepping back replays each stretch once, and stepping forward again replays nothing', () => {
    const { cost } = counted(2000);
    cost(1130);
    const back = Array.from({ length: 120 }, (_, i) => 1130 - i);
    expect(back.map(cost).filter((steps) => steps > 0)).toEqual([49, 49]);
    for (const snapshot of back.reverse()) expect(cost(snapshot)).toBe(0);
  });

  test('is replayed in chunks if that takes long, each step once', () => {
    const { history, cost } = counted(2000);
    let steps = 0;
    const tenSteps = () => {
      const end = steps + 10;
      return () => ++steps < end;
    };
    let portions = 1;
    while (!history.replayTowards(1333, tenSteps())) portions++;
    expect(portions).toBe(4);
    expect(steps).toBe(32);
    expect(cost(1333)).toBe(0);
  });

  test('returns the same outcome wherever it is requested', () => {
    const { history } = texts();
    const events = 'abcdefghij'.repeat(120);
    extendAll(history, ROOT_SNAPSHOT_ID, events);
    for (const snapshot of [1200, 1, 400, 401, 700, 699, 698, 2])
      expect(history.recordOf(snapshot)).toBe(snapshot - 1);
  });

  test('does not recompute a step’s findings', () => {
    let searches = 0;
    const history = createHistory<readonly string[], number, null, string>([], {
      step(state, event, known) {
        if (!known) searches++;
        const findings = known ?? (event === 7 ? [`a seven`] : []);
        return { state: [...state, ...findings], record: null, findings };
      },
      sameEvent: (a, b) => a === b,
    });
    let tip = ROOT_SNAPSHOT_ID;
    for (let i = 1; i < 500; i++) tip = history.extend(tip, i);
    expect([6, 7, 199].map((snapshot) => history.stateAt(snapshot))).toEqual([
      [],
      ['a seven'],
      ['a seven'],
    ]);
    expect(searches).toBe(499);
  });

  test('keeps the tip and the step before it cached', () => {
    const { cost } = counted(777);
    for (let snapshot = 777; snapshot > 750; snapshot--) expect(cost(snapshot)).toBe(0);
  });

  test('has fewer keyframes for its length the longer it is', { tags: ['slow'] }, () => {
    const { cost } = counted(300_000);
    expect(cost(200_000)).toBe(0);
    expect(cost(100_200)).toBe(200);
    expect(cost(100_399)).toBe(199);
  });
});

test('any snapshot of any tree has the state of a fresh replay', async () => {
  // Each pair gives the snapshot to extend and the number of events to add.
  const plan = fc.array(fc.tuple(fc.nat(), fc.integer({ min: 1, max: 300 }), fc.nat({ max: 2 })), {
    minLength: 1,
    maxLength: 12,
  });
  const snapshots = fc.array(fc.nat(), { minLength: 1, maxLength: 30 });
  await fc.assert(
    fc.property(plan, snapshots, (runs, asked) => {
      const step = (state: number, event: number) => (Math.imul(state, 31) + event) | 0;
      const history = createHistory<number, number, number>(1, {
        step: (state, event) => ({ state: step(state, event), record: event }),
        sameEvent: (a, b) => a === b,
      });
      const replay = (snapshot: SnapshotId): number => {
        const events: number[] = [];
        for (let m: SnapshotId | null = snapshot; m !== null; m = history.parentOf(m)) {
          if (m !== ROOT_SNAPSHOT_ID) events.push(history.eventOf(m) as number);
        }
        return events.reverse().reduce(step, 1);
      };
      for (const [from, length, flavour] of runs) {
        let snapshot = from % history.size;
        for (let i = 0; i < length; i++) snapshot = history.extend(snapshot, (i % 7) + flavour);
      }
      for (const pick of asked) {
        const snapshot = pick % history.size;
        expect(history.stateAt(snapshot)).toBe(replay(snapshot));
      }
    }),
  );
});
