import { cross, pairs, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '../../../protocols/registry';
import { getProtocolLabels } from '../../../run/snapshot/protocolLabels';
import { listNamedSlots } from '../../../session/views/namedSlots';
import { sampleCases } from '../../../testing/lib/scale.testkit';
import {
  buildPicture,
  layOut,
  listBandNames,
  openRun,
} from '../../../testing/narration/clicks.testkit';
import { layoutSharedRows, SANDBOX_ROOM } from '../../rowScale';
import { layoutSharedLog } from '../layout/layout';
import { foldLog } from '../layout/selectColumns';
import { buildLogModel } from './buildLogModel';
import { listKeptColumns, measureRunningLog, RUNNING_LOG_OPTIONS } from './runningLog';

/** The joined picture beside Details, and in windows of three sizes, in px. */
const WIDTHS = [880, 980, 1232, 1318];
const HEIGHT = 380;
const EM = 14;

function getSource(run) {
  const { snapshot, scenario } = run.state();
  return {
    snapshot,
    scenario,
    labels: getProtocolLabels(snapshot.protocol),
    ...RUNNING_LOG_OPTIONS,
  };
}

/** The log's width in em, in each picture. */
function measure(run) {
  const log = measureRunningLog(getSource(run), run.state());
  return WIDTHS.map((width) => {
    const box = { width, height: HEIGHT };
    return (layoutSharedRows(box, EM, [101, 1, 2, 3], 3, log, SANDBOX_ROOM).logShare * width) / EM;
  });
}

function expectNamedSlotsInView(run): void {
  const source = getSource(run);
  const { first } = source.labels;
  const model = buildLogModel(source);
  const named = listNamedSlots(run.state(), run.session.record).map((slot) => slot - first);
  const inCaption = [...run.caption().matchAll(/(?:instance|slot) (\d+)/gi)]
    .map(([, slot]) => slot - first)
    .filter((column) => column < model.columnCount);
  for (const width of measure(run)) {
    const layout = layoutSharedLog(model, { width, density: 'compact' }, 5);
    const tracks = foldLog(model, listKeptColumns(model, named), layout);
    const shown = tracks.filter(({ isFold }) => !isFold).map(({ last }) => last);
    expect(shown, `${run.caption()} (${width} em)`).toEqual(expect.arrayContaining(inCaption));
  }
}

/** Returns how often the edge has moved on the way. */
function finish(run) {
  const edges = [measure(run).join()];
  while (run.goByPhase(1).length > 0) {
    edges.push(measure(run).join());
    expectNamedSlotsInView(run);
  }
  return pairs(edges).filter(([a, b]) => a !== b).length;
}

function put(run, count): void {
  for (const value of range(count)) {
    run.call(0, 'put', String(value));
    finish(run);
  }
}

function expectGrownFrom(widths, run): void {
  for (const [index, width] of measure(run).entries())
    expect(width).toBeGreaterThanOrEqual(widths[index]);
}

function actInPlace(run, event): void {
  const before = measure(run);
  run.act(event);
  expect(measure(run), event.type).toEqual(before);
}

describe.each(PROTOCOL_NAMES)('the log’s edge in %s', (protocol) => {
  for (const [node, steps] of sampleCases(cross([1, 2, 3], [0, 2, 5, 8])))
    test(`gives way at most once to faults at S${node} after ${steps} events, and returns`, {
      tags: ['slow'],
    }, () => {
      const run = openRun({ protocol, peers: 3 });
      put(run, 4);
      const usual = measure(run);
      run.call();
      run.step(steps);
      const wire = run.state().snapshot.world.wires.find(({ to }) => to === node);
      if (wire) actInPlace(run, { type: 'drop', wire: wire.id });
      actInPlace(run, { type: 'crash', node, storage: 'kept' });
      expect(finish(run)).toBeLessThan(2);
      put(run, 2);
      expectGrownFrom(usual, run);
      run.act({ type: 'restart', node });
      expect(finish(run)).toBeLessThan(2);
      // A replica of PMMC catches up only during the next request, which is then not routine.
      put(run, protocol === 'pmmc' ? 3 : 2);
      expectGrownFrom(usual, run);
    });
});

test('beside columns, a full log’s edge does not follow the width of its values', {
  tags: ['slow'],
}, () => {
  const run = openRun({ protocol: 'multi', peers: 3 });
  put(run, 5);
  const shares = ['1', '100000', '111', '88888'].map((value) => {
    run.call(0, 'put', value);
    run.rest();
    const log = measureRunningLog(getSource(run), { ...run.state(), picture: 'instances' });
    return layoutSharedRows(
      { width: 1232, height: HEIGHT },
      EM,
      [101, 1, 2, 3],
      3,
      log,
      SANDBOX_ROOM,
    ).logShare;
  });
  expect(new Set(shares).size).toBe(1);
});

test('a single event’s slot counts as named, also if it is not the current one', () => {
  const run = openRun({ protocol: 'multi', peers: 3 });
  for (const value of range(12)) run.call(0, 'put', String(value));
  const earlierSlots = range(150).flatMap(() => {
    run.step(1);
    const slot = Number(run.caption().match(/applied everything up to slot (\d+)/)?.[1]);
    if (!(slot < run.state().getCurrentSlot())) return [];
    expect(listNamedSlots(run.state(), run.session.record)).toContain(slot);
    return slot;
  });
  expect(earlierSlots).not.toEqual([]);
});

test.each(WIDTHS)(
  'a hole after ten Puts shows its cause and its tallies in %i px',
  { tags: ['slow'] },
  (width) => {
    const run = openRun({ protocol: 'basic', peers: 3 });
    put(run, 10);
    run.call();
    run.goByPhase(1);
    run.act({ type: 'crash', node: 1, storage: 'kept' });
    finish(run);
    const model = buildPicture(run.source(), 'messages');
    const layout = layOut(model, run.state(), { width, height: HEIGHT, em: EM });
    const names = listBandNames(layout).join();
    expect(names).toContain('instance 11');
    expect(layout.model.notes.flatMap(({ kinds }) => kinds)).toContain('crash');
    // The narrowest picture hides the proposal that the crash has cut short.
    if (width > WIDTHS[0]) expect(names).toMatch(/^instance 10 tried a=x: unfinished/);
    expect(layout.phases).toHaveLength(2);
  },
);

test('the closed bands of a hole keep the word “instance” at every width', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  run.call();
  run.goByPhase(1);
  run.act({ type: 'crash', node: 1, storage: 'kept' });
  run.rest();
  const model = buildPicture(run.source(), 'messages');
  for (const width of range(900, 1400, 60)) {
    const { bands } = layOut(model, run.state(), { width, height: HEIGHT, em: EM });
    const names = bands.map(({ title }) => title.rows[0][0].text);
    expect(names, `${width} px`).toEqual(['instance 0', 'instance 1', 'instance 0']);
  }
});

test('an empty store narrows beside Ballots, and keeps its column', () => {
  const run = openRun({ protocol: 'basic', peers: 3 });
  const source = getSource(run);
  const { width, minWidth } = measureRunningLog(source, { ...run.state(), picture: 'ballots' });
  const [usual, narrow] = [width, minWidth].map((room) =>
    layoutSharedLog(buildLogModel(source), { width: room, density: 'compact' }, 5).fields.find(
      ({ role }) => role === 'store',
    ),
  );
  expect(narrow.width).toBeLessThan(usual.width);
});

test.each(PROTOCOL_NAMES)(
  '%s: a routine log hides no slot until it has half the picture',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol, peers: 3 });
    for (const count of range(1, 7)) {
      if (count === 4)
        run.act({ type: 'crash', node: protocol === 'basic' ? 3 : 1, storage: 'kept' });
      put(run, 1);
      const model = buildLogModel(getSource(run));
      const layout = layoutSharedLog(model, { width: measure(run).at(-1), density: 'compact' }, 5);
      const tracks = foldLog(
        { ...model, narrowCount: model.forgottenCount },
        listKeptColumns(model, []),
        layout,
      );
      expect(tracks.slice(0, count).map(({ last }) => last)).toEqual(range(count));
    }
  },
);
