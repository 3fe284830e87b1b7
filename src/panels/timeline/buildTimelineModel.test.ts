import { describe, expect, test } from 'vitest';
import { decodeScenario } from '../../scenario/format';
import { createRun, type Snapshot } from '../../scenario/run';
import { createRunTraceBuilder } from '../../session/indexes/runTrace';
import type { TimelineModel } from '../../ui/diagrams/timeline/model';
import { buildTimelineModel, type TimelineSource } from './buildTimelineModel';

/** The timeline of the whole run after each of its first events, with the snapshot there. */
function* play(cluster: object, script: object[], events: number) {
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
    const model = buildTimelineModel(
      { ...source, vocabulary: 'papers' },
      {
        filter: { slot: null, showsRoutine: true, showsPolls: false },
        lastStep: eventIndex,
        messageCount: Infinity,
      },
    );
    yield { model, snapshot };
    const event = run.next(snapshot);
    if (!event) return;
    const { state, record } = run.step(snapshot, event);
    snapshot = state;
    steps.push({ snapshot, event, record });
    trace.append(eventIndex + 1, event, record, snapshot.world);
  }
}

const PUT = { call: { clerk: 'C1', op: 'put', key: 'a', value: 'x' } };
const NETWORKS = { reliable: {}, lossy: { loss: 0.3, duplicate: 0.3 } };

describe.each(['basic', 'multi', 'pmmc'])('in %s', (protocol) => {
  test.each(Object.entries(NETWORKS))(
    'the arrows in flight are exactly the messages on a %s network',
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
