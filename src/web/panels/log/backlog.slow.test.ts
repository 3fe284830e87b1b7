import { cross, pairs, range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { getLogCell } from '#engine/snapshot/logCells';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { NO_OP } from '#protocols/shared/value';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { playWithFaults } from '#testing/engine/playWithFaults.testkit';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import {
  LOW_BOX,
  layOutSandboxLog,
  PHONE_LOG_BOX,
  PICTURE_BOXES,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { placeRanges } from '../../diagrams/log/layout/placeBacklog';
import { hasColumn, isBacklog } from '../../diagrams/log/layout/selectColumns';
import { NARROW_CELL_WIDTH } from '../../diagrams/log/sizes';
import { listNamedColumns } from './sandboxLog';

const BOXES = [PICTURE_BOXES['1280×720'], PICTURE_BOXES['1440×900'], LOW_BOX, PHONE_LOG_BOX];

const listColumns = ({ first, last }) => range(first, last + 1);

/** The log as the engine's own cells have it, without the outline that the picture is drawn from. */
function readLog({ snapshot }, { columnCount, getColumn }) {
  const first = getColumn(0).slot;
  const slots = range(first, first + columnCount);
  function getKind({ state, hole }) {
    if (hole) return 'hole';
    return state === 'untouched' || state === 'promised' ? 'empty' : state;
  }
  const rows = snapshot.world.nodes.map(({ address }) =>
    slots.map((slot) => getLogCell(snapshot, address, slot)),
  );
  return {
    first,
    rows,
    kinds: rows.map((cells) => cells.map(getKind)),
    isChosen: slots.map((slot) => getSlotFacts(snapshot.facts, slot).chosen.length > 0),
  };
}

function checkCounts({ model, tracks, backlogs }, { rows, kinds, isChosen }, seen) {
  const words = { ...model.outline.words, decided: 'kept', hole: 'holes?' };
  for (const [row, placed] of backlogs.entries()) {
    const lacks = (kind, column) => isChosen[column] && kind !== 'decided' && kind !== 'forgotten';
    const boxes = placed.flatMap((one) => one?.boxes ?? []);
    for (const box of boxes) {
      const own = listColumns(box).map((column) => kinds[row][column]);
      expect(new Set(own)).toEqual(new Set([box.kind]));
      if (box.text === '') continue;
      seen.add(box.kind);
      const wording =
        box.kind === 'empty'
          ? `^${kinds[row].filter(lacks).length}\\smissed$`
          : `^${own.length}(\\s${words[box.kind]})?$`;
      expect(box.text).toMatch(new RegExp(wording));
    }
    expect(boxes.filter(({ text }) => text.endsWith('missed')).length).toBeLessThan(2);
    for (const [a, b] of pairs(boxes).filter(([a, b]) => a.last + 1 === b.first))
      if (a.kind === b.kind) expect(b.first).toBe(model.rows[row].boundary.column);
    for (const [i, one] of placed.entries()) {
      if (!one) continue;
      const spoken = [...one.accessibleName.matchAll(/[:,] (\d+) /g)].map(([, count]) => +count);
      expect(sum(spoken)).toBe(listColumns(tracks[i]).length);
      for (const { first } of one.noOps) expect(rows[row][first].value).toBe(NO_OP);
    }
  }
}

function checkColumns(picture, { first, rows }, named) {
  const { model, tracks, layout } = picture;
  const { entryCount } = model.outline;
  expect(sum(tracks, ({ width }) => width + layout.gap)).toBeLessThan(layout.slotsWidth + 0.02);
  for (const [a, b] of pairs(tracks)) expect(b.first).toBe(a.last + 1);
  const isHole = (column) => rows.some((cells) => cells[column].hole && !cells[column].down);
  const subject = named.find((column) => column >= 0 && column < entryCount);
  const essential = [subject, range(entryCount).find(isHole), entryCount - 1];
  for (const column of essential.filter((one) => one >= 0))
    expect(hasColumn(tracks, column), `column ${column} in ${layout.slotsWidth} em`).toBe(true);

  const cellWidth = Math.min(layout.cellWidth, Math.max(NARROW_CELL_WIDTH, model.valueWidth));
  const oldest = Math.min(model.forgottenCount, subject ?? Infinity);
  const fits = (model.columnCount - oldest) * (cellWidth + layout.gap) <= layout.slotsWidth;
  const isNarrowed = layout.cellWidth < NARROW_CELL_WIDTH;
  if (fits && !isNarrowed) expect(tracks.filter(isBacklog)).toEqual([]);
  for (const track of tracks.filter(isBacklog)) {
    const ranges = placeRanges(picture, track);
    expect(ranges.flatMap(listColumns)).toEqual(listColumns(track));
    for (const one of ranges) {
      const [from, to] = [first + one.first, first + one.last];
      expect(from === to ? [`${from}`, ''] : [`${from}–${to}`, `${from}–`, '']).toContain(one.text);
    }
  }
}

/** Each line stands where a cell or a bar begins, and its label beside it unless it names its servers. */
function checkMins(picture) {
  const { model, tracks, scale, labels, layout } = picture;
  const starts = tracks.flatMap((track) => track.parts ?? track).map(({ first }) => first);
  const lines = model.rows.flatMap(({ boundary }) => boundary ?? []);
  for (const { column } of lines.filter((one) => one.column >= scale.start))
    expect([...starts, scale.end]).toContain(column);
  const all = [labels.head, ...labels.rows].flat().filter(({ kind }) => kind === 'boundary');
  for (const { text, left, width, owner } of all) {
    expect(text).toMatch(new RegExp(`\\b${owner.boundary.slot}( →)?$`));
    const x = scale.getEdge(owner.boundary.column);
    const distance = Math.min(Math.abs(left - x), Math.abs(left + width - x));
    if (layout.hasRowLabels) expect(distance, text).toBeCloseTo(0);
  }
  const lowest = Math.min(...lines.map(({ column }) => column));
  if (layout.hasRowLabels && tracks.some((one) => isBacklog(one) && one.last >= lowest))
    expect(new Set(all.map(({ owner }) => owner.boundary.slot))).toEqual(
      new Set(lines.map(({ slot }) => slot)),
    );
}

/** Checks the log at every size, and adds the kinds of box whose count was drawn to `seen`. */
function checkLog({ session, state, caption }, seen = new Set()) {
  for (const box of BOXES) {
    const picture = layOutSandboxLog(session, box);
    const log = readLog(state(), picture.model);
    try {
      checkCounts(picture, log, seen);
      checkColumns(picture, log, listNamedColumns(state(), log));
      checkMins(picture);
    } catch (error) {
      throw new Error(`${box.width}×${box.height}, “${caption()}”`, { cause: error });
    }
  }
}

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5])))(
  'with random faults in %s, seed %i, every count and range of the log is true',
  (protocol, seed) => {
    playWithFaults({ protocol, seed, peers: seed % 4 === 3 ? 5 : 3 }, checkLog);
  },
);

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5])))(
  'through long outages in %s with %i servers, every count and range of the log is true',
  (protocol, peers) => {
    const pick = createPicker(protocol, peers);
    const run = openRun({ protocol, peers, improvements: protocol === 'pmmc' ? ['clearing'] : [] });
    const seen = new Set();
    function send(count) {
      for (const value of range(count)) {
        run.call(0, 'put', `${value}`);
        run.goByPhase();
        checkLog(run, seen);
      }
    }
    const victims = range(peers, (peers + 1) / 2, -1);
    for (const node of victims) {
      send(pick([3, 8]));
      run.act({ type: 'crash', node, storage: 'kept' });
    }
    send(pick([9, 14]));
    for (const node of victims) {
      run.act({ type: 'restart', node });
      run.call(0, 'put', 'x');
      for (const _ of range(40)) {
        run.step(pick([1, 3]));
        checkLog(run, seen);
      }
      run.goByPhase();
      send(2);
    }
    expect([...seen]).toEqual(expect.arrayContaining(['decided', 'empty']));
  },
);

test('holes up to a far instance are one box, whatever their number', () => {
  const run = openRun({ protocol: 'basic', peers: 3, clerks: 0 });
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 1e9, value: 'far' } });
  run.goByPhase();
  const { backlogs } = layOutSandboxLog(run.session, PICTURE_BOXES['1440×900']);
  const boxes = backlogs[0].flatMap((one) => one?.boxes ?? []);
  expect(boxes.map(({ text }) => text)).toEqual(['999999999 holes']);
});

test('an old violation stays a cell, and an old no-op is a mark in the bar', () => {
  const run = openRun({ protocol: 'basic', peers: 3, clerks: 0 });
  function start(node, seq, value) {
    run.act({ type: 'call', node, request: { type: 'start', seq, value } });
    run.goByPhase();
  }
  for (const seq of range(30)) start(1, seq, seq === 20 ? NO_OP : 'x');
  for (const node of [2, 3]) {
    run.act({ type: 'crash', node, storage: 'lost' });
    run.act({ type: 'restart', node });
  }
  run.act({ type: 'crash', node: 1, storage: 'kept' });
  start(2, 10, 'y');
  start(2, 30, 'z');
  checkLog(run);
  const { tracks, backlogs } = layOutSandboxLog(run.session, PICTURE_BOXES['1440×900']);
  expect(hasColumn(tracks, 10)).toBe(true);
  expect(backlogs[0].flatMap((one) => one?.noOps ?? []).map(({ first }) => first)).toEqual([20]);
});
