import { describe, expect, test } from 'vitest';
import { createRunTraceBuilder } from '#engine/history/runTrace';
import { decodeScenario } from '#engine/scenario/format/index';
import { createRun, type Snapshot } from '#engine/scenario/run';
import type { TimelineModel } from '../../types/timelineModel.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';
import { buildTimelineModel } from './buildTimelineModel.ts';

/** The timeline of the whole run after each of its first events, with the snapshot there. */
function* play(cluster: object, script: object[], events: number, waitsOf?: Set<number>) {
  const decoded = decodeScenario(
    JSON.stringify({ format: 'paxoscope/1', title: 'Test', cluster, script }),
  );
  if (!decoded.ok) throw new Error(decoded.reason);
  const run = createRun(decoded.scenario);
  const trace = createRunTraceBuilder(run);
  const steps: { snapshot: Snapshot; event?: unknown; record?: unknown }[] = [
    { snapshot: run.initial },
  ];
  const records = {
    snapshotAt: (i: number) => steps[i]?.snapshot,
    eventAt: (i: number) => steps[i]?.event,
    recordAt: (i: number) => steps[i]?.record,
  } as TimelineSource['records'];
  let snapshot = run.initial;
  for (let eventIndex = 0; eventIndex <= events; eventIndex++) {
    const source = {
      scenario: run.scenario,
      trace: trace.snapshot(),
      records,
      eventIndex,
      snapshot,
    };
    const build = () =>
      buildTimelineModel(
        { ...source, vocabulary: 'papers' },
        {
          filter: { slot: null, showsRoutine: true, showsPolls: false },
          lastStep: eventIndex,
          messageCount: Infinity,
          ...(waitsOf && { showsWait: ({ node }) => waitsOf.has(node) }),
        },
      );
    yield {
      snapshot,
      get model() {
        return build();
      },
    };
    const event = run.next(snapshot);
    if (!event) return;
    const { state, record } = run.step(snapshot, event);
    snapshot = state;
    steps.push({ snapshot, event, record });
    trace.append(eventIndex + 1, event, record, snapshot);
  }
}

const PUT = { call: { clerk: 'C1', op: 'put', key: 'a', value: 'x' } };
const NETWORKS = { reliable: {}, lossy: { loss: 0.3, duplicate: 0.3 } };

describe.each(['basic', 'multi', 'pmmc'])('in %s', (protocol) => {
  test.each(Object.entries(NETWORKS))(
    'the arrows in flight are exactly the messages on a %s network',
    { tags: protocol === 'basic' ? [] : ['slow'] },
    (_, network) => {
      for (const seed of [1, 2]) {
        const cluster = { protocol, peers: 3, clerks: 1, seed, network };
        for (const { model, snapshot } of play(cluster, [PUT, { run: 1000 }], 25)) {
          const drawn = model.arrows.filter(({ status }) => status === 'pending');
          expect(drawn.map(({ id, from, to }) => [id, from, to])).toEqual(
            snapshot.world.wires
              .toSorted((a, b) => a.id - b.id)
              .map(({ id, from, to }) => [id, from, to]),
          );
          expect(model.arrows).toHaveLength(snapshot.world.sent);
        }
      }
    },
  );
});

test('a lane says only what no arrow beside it says', () => {
  const script = [{ start: { peer: 'S1', seq: 0, value: 'x' } }, { run: 1000 }];
  const { model } = [...play({ protocol: 'basic', peers: 3 }, script, 40)].at(-1) as {
    model: TimelineModel;
  };
  const notes = model.notes.flatMap(({ lane, lines }) =>
    lines.map(
      (line) =>
        `${line[0]?.text === '★' ? '' : `S${lane} `}${line.map(({ text }) => text).join(' ')}`,
    ),
  );
  expect(notes).toEqual(['S1 proposes x', '★ x is chosen']);
});

test.each([
  [1, 'hole in inst. 0'],
  [2, 'holes in instances 0–1'],
  [9999, 'holes before inst. 9999'],
])('deciding instance %i first leaves a note: %s', (seq, expected) => {
  const script = [{ start: { peer: 'S1', seq, value: 'x' } }];
  const last = [...play({ protocol: 'basic', peers: 1 }, script, 1)].at(-1);
  expect(last?.model.notes.flatMap(({ lines }) => lines.flat())).toContainEqual({
    text: expected,
    tone: 'fault',
  });
});

describe('waits', () => {
  const fire = (peer: string, timer = 'heartbeatCheck') => ({ fire: { peer, timer } });
  const deliver = (kind: string, from: string, to: string) => ({ deliver: { kind, from, to } });
  const start = (peer: string) => ({ start: { peer, seq: 0, value: peer } });

  function getWaits(settings: object, script: object[], waitsOf?: Set<number>) {
    const cluster = { edition: 3, peers: 3, delivery: 'manual', ...settings };
    const states = [...play(cluster, script, script.length, waitsOf)];
    expect(states).toHaveLength(script.length + 1);
    const waits = states.at(-1)?.model.waits ?? [];
    const lines = waits.map(
      ({ lane, status, label }) => `${lane} ${status}: ${label.replace(/\d+/, 'N')}`,
    );
    return { states, waits, lines };
  }

  test.each(['basic', 'multi', 'pmmc'])(
    'a healthy %s cluster has none after it has started',
    (protocol) => {
      const cluster = { protocol, edition: 3, peers: 3, clerks: 1, network: { delay: [1, 2] } };
      const { model } = [...play(cluster, [{ run: 600 }, PUT, { run: 1000 }], 250)].at(-1) ?? {};
      expect(model?.arrows.some(({ category }) => category === 'reply')).toBe(true);
      expect(model?.waits?.filter(({ to }) => to.time > 600)).toEqual([]);
    },
  );

  test('a timeout lasts as long as its timer, and the next is longer', () => {
    const { states, waits, lines } = getWaits({ protocol: 'basic' }, [
      start('S1'),
      fire('S1', 'retry 0'),
    ]);
    expect(lines).toEqual(['1 expired: timed out: N ms', '1 running: waits up to N ms']);
    const lengths = states
      .slice(1)
      .map(({ snapshot: { world } }) => Math.round((world.timers[0].at - world.now) / 1000));
    expect(waits.map(({ ms }) => ms)).toEqual(lengths);
    expect(lengths[1]).toBeGreaterThan(lengths[0]);
  });

  test('a rejected proposer backs off, and a restarted timer is not drawn', () => {
    const script = [
      start('S1'),
      deliver('prepare', 'S1', 'S2'),
      deliver('promise', 'S2', 'S1'),
      start('S3'),
      deliver('prepare', 'S3', 'S2'),
      deliver('accept', 'S1', 'S2'),
      deliver('reject', 'S2', 'S1'),
    ];
    const backoff = '1 running: backs off for N ms';
    const { lines, waits, states } = getWaits({ protocol: 'basic' }, script);
    expect(lines).toEqual([backoff]);
    const { now, timers } = states[script.length].snapshot.world;
    const dueAt = timers.find(({ node }) => node === 1)?.at ?? 0;
    expect(waits[0].from.step).toBe(script.length);
    expect(waits[0].ms).toBe(Math.round((dueAt - now) / 1000));
    expect(getWaits({ protocol: 'basic' }, script, new Set([1])).lines).toEqual([backoff]);
  });

  test('a timer that a crash stopped is not drawn', () => {
    const { lines } = getWaits({ protocol: 'basic' }, [start('S1'), { kill: 'S1' }], new Set([1]));
    expect(lines).toEqual([]);
  });

  test('a follower checks for the leader until it campaigns', () => {
    const script = [
      fire('S1'),
      fire('S1'),
      deliver('p1a', 'S1', 'S3'),
      fire('S3'),
      fire('S3'),
      fire('S3'),
    ];
    expect(getWaits({ protocol: 'multi' }, script, new Set([3])).lines).toEqual([
      '3 cancelled: heartbeat heard',
      '3 expired: first miss',
      '3 expired: second miss',
    ]);
  });

  test('a preempted PMMC leader misses its crashed rival twice', () => {
    const cluster = { protocol: 'pmmc', edition: 3, peers: 3, preemption: 'wait' };
    const script = [{ run: 50 }, { kill: 'S3' }, { run: 1000 }];
    const labels = [...play(cluster, script, 120)].at(-1)?.model.waits?.map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(['first miss', 'second miss']));
  });

  test('a client times out', () => {
    const { lines } = getWaits({ protocol: 'basic', clerks: 1 }, [PUT, fire('C1', 'clerkRetry')]);
    expect(lines[0]).toMatch(/expired: timed out/);
  });
});
