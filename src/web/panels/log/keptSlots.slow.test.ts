import { cross, pairs, range, sort } from 'd3-array';
import { expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { playWithFaults } from '#testing/engine/playWithFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import {
  layOutSandboxLog,
  layOutSandboxTimeline,
  PICTURE_BOXES,
} from '#testing/web/diagrams/sandboxPicture.testkit';
import { hasColumn } from '../../diagrams/log/layout/selectColumns';
import { FOLD_WIDTH, NARROW_CELL_WIDTH } from '../../diagrams/log/sizes';
import { getWantedSlots } from './sandboxLog';

const BOXES = ['1280×720', '1440×900'];

/** Whether these columns fit in their narrowest form, with a fold for each stretch that they leave out. */
function haveRoom(columns, { model, layout }) {
  const shown = sort(new Set(columns));
  const bounds = [Math.min(model.forgottenCount, ...shown) - 1, ...shown, model.columnCount];
  const foldCount = pairs(bounds).filter(([a, b]) => b > a + 1).length;
  const cellWidth = Math.max(NARROW_CELL_WIDTH, model.valueWidth);
  const width = shown.length * (cellWidth + layout.gap) + foldCount * (FOLD_WIDTH + layout.gap);
  return width <= layout.slotsWidth;
}

/** Read from the cells, not from the list that the log keeps. */
const listHoles = ({ model }, { nodes }) =>
  range(model.columnCount).filter((column) =>
    model
      .getColumn(column)
      .cells.some((cell, row) => cell.isHole && nodes[row].status !== 'crashed'),
  );

const listTitleSlots = ({ bands }) =>
  bands
    .filter(({ band }) => band.kind === 'round')
    .flatMap(({ band }) => /^\d+$/.exec(band.titles.at(-1)[0]?.text) ?? [])
    .map(Number);

/** What is folded although it has room, even after each of the more important columns has taken its own. */
function listWronglyFolded({ session, state }, box, log) {
  const timeline = layOutSandboxTimeline(session, box);
  const { columnCount, getColumn } = log.model;
  const toColumns = (slots) =>
    slots.map((slot) => slot - getColumn(0).slot).filter((one) => one >= 0 && one < columnCount);
  const holes = listHoles(log, state().snapshot.world);
  const always = [...holes.slice(0, 1), ...toColumns([timeline.model.openSlot ?? -1])];
  const named = toColumns(getWantedSlots(state(), session.record).named);
  const withHoles = [...always, ...named, ...holes];
  const withBands = [...withHoles, ...toColumns(listTitleSlots(timeline))];
  const wanted = [withBands, withHoles].find((columns) => haveRoom(columns, log)) ?? always;
  return wanted.filter((column) => !hasColumn(log.tracks, column));
}

test.each(sampleCases(cross(PROTOCOL_NAMES, [1, 3, 5])))(
  'in %s, seed %i, the log shows its holes and the bands’ slots',
  (protocol, seed) => {
    const problems = [];
    let foldCount = 0;
    playWithFaults({ protocol, seed, peers: seed % 4 === 3 ? 5 : 3 }, (run) => {
      if (run.state().trace.requests.length <= 2) return;
      for (const name of BOXES) {
        const log = layOutSandboxLog(run.session, PICTURE_BOXES[name]);
        const place = `at ${name}, “${run.caption()}”`;
        const showsAll = range(log.model.columnCount).every((one) => hasColumn(log.tracks, one));
        if (showsAll) continue;
        foldCount++;
        for (const column of listWronglyFolded(run, PICTURE_BOXES[name], log))
          problems.push(`column ${column} is folded ${place}`);
      }
    });
    expect(foldCount).toBeGreaterThan(0);
    expect(problems).toEqual([]);
  },
);
