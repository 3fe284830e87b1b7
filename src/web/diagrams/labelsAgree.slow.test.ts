import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { getServerView } from '#engine/snapshot/serverView';
import { PROTOCOLS } from '#testing/engine/faultyRuns.testkit';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { formatTimelineKey } from './timeline/layout/timelineKey.ts';
import { getBandName } from './timeline/types/bands.ts';

const getWorld = (run) => run.state().snapshot.world;
const listWires = (run, kind) => getWorld(run).wires.filter(({ message }) => message.kind === kind);

function stepUntil(run, isReached) {
  for (let count = 0; count < 500 && !isReached(); count++) run.step();
  expect(isReached()).toBe(true);
}

/** The slots with a chosen value whose last column calls them unfinished. */
function listMislabelled(run) {
  const columns = run.model('instances').columns?.columns ?? [];
  return range(10).filter((slot) => {
    const last = columns.findLast(({ name }) => new RegExp(`^\\w+ ${slot}\\b`).test(name));
    const { chosen, learned } = getSlotFacts(run.state().snapshot.facts, slot);
    return chosen.length > 0 && learned.length === 0 && /unfinished/.test(last?.name ?? '');
  });
}

describe('a slot whose value is chosen does not end as “unfinished”', () => {
  test('after a later slot has overtaken it', () => {
    const run = openRun({ protocol: 'multi', clerks: 2 });
    run.call(0);
    stepUntil(run, () => listWires(run, 'p2a').length > 0);
    for (const { id } of listWires(run, 'p2a')) run.act({ type: 'drop', wire: id });
    run.call(1, 'put', 'y');
    stepUntil(run, () => getSlotFacts(run.state().snapshot.facts, 1).chosen.length > 0);
    const names = run.model('instances').columns.columns.map(({ name }) => name);
    expect(names.filter((name) => name.startsWith('Slot 1'))).toEqual([
      expect.stringContaining('unfinished'),
      expect.stringContaining('chosen: a=x'),
    ]);
  });

  test('when the successor that adopts it crashes too', () => {
    const run = openRun({ protocol: 'multi', peers: 5 });
    run.call();
    for (const round of [1, 2]) {
      const isNew = ({ from }) => getWorld(run).nodes[from - 1].status === 'up';
      stepUntil(run, () => listWires(run, 'p2a').some(isNew));
      const wires = listWires(run, 'p2a').filter(isNew);
      run.act({ type: 'crash', node: wires[0].from });
      if (round === 2) for (const { id } of wires) run.act({ type: 'drop', wire: id });
    }
    expect(getBandName(run.model('messages').story.open)).toMatch(/slot 1 .*already chosen/);
    expect(listMislabelled(run)).toEqual([]);
  });

  test.each(PROTOCOLS)('in generated runs of %s', (protocol) => {
    for (const seed of range(scaleCount(6))) {
      const pick = createPicker(protocol, seed);
      const run = openRun({ protocol, peers: pick([3, 5]), clerks: 2 });
      const faults = createFaults(() => getWorld(run), run.act, pick);
      for (const turn of range(3)) {
        run.call(turn % 2, 'put', `v${turn}`);
        run.step(2 + pick(12));
        faults.disturbMessages(['drop', 'drop', null]);
        if (pick(3) === 0) faults.toggleServerTwice();
      }
      visitStops(run, () => expect(listMislabelled(run), `seed ${seed}`).toEqual([]));
    }
  });
});

test('a proposer whose server has promised a higher ballot still waits for its votes', () => {
  const run = openRun({ clerks: 0 });
  const start = (node, value) =>
    run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
  run.act({ type: 'cut', link: { from: 1, to: 2 } });
  start(1, 'apple');
  run.goByPhase(1);
  start(2, 'pear');
  run.goByPhase(1);
  expect(getServerView(run.state().snapshot, 1, 0)).toMatchObject({
    promised: { server: 2 },
    activity: ['1.S1 waits', 'for votes'],
  });
});

test.each([
  ['papers', '★ chosen'],
  ['dslabs', '★ majority-accepted'],
])('in the words of %s, the key says “%s”', (words, sign) => {
  const run = openRun({});
  run.session.updatePreferences({ words });
  run.call();
  run.goByPhase();
  expect(formatTimelineKey(run.layout('messages'))).toContain(sign);
});
