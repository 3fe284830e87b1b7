import { cross } from 'd3-array';
import { describe, expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { hasPanel } from '../../types/columns.ts';
import { getText } from '../../types/marks.ts';
import { checkBars, checkSlots, checkTimes } from './columnTimes.testkit.ts';

const BOXES = [PICTURE_BOXES['1366×768'], { width: 1620, height: 700, em: 16 }];

function openExperiment(experiment, protocol, peers) {
  const run = openRun({ protocol });
  playExperiment(run.session, createExperimentScenario(experiment, { protocol, peers }));
  run.session.playback.pause();
  return run;
}

function playToEnd(experiment, protocol, peers) {
  const run = openExperiment(experiment, protocol, peers);
  run.session.playback.goToEnd();
  return run;
}

const findExperiment = (protocol, title) =>
  getExperiments(protocol).find((one) => one.title === title);

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  const experiments = [3, 5].flatMap((peers) =>
    getExperiments(protocol).map((one) => ({ ...one, peers })),
  );
  test.each(sampleCases(experiments))(
    '$title with $peers servers ends on at most eight true columns, with their words and tallies',
    (experiment) => {
      const run = playToEnd(experiment, protocol, experiment.peers);
      for (const picture of ['ballots', 'instances'])
        for (const box of BOXES) {
          run.session.choosePicture(picture);
          const timeline = layOutSandboxTimeline(run.session, box);
          const model = timeline.model.columns;
          const layout = timeline.columns;
          checkTimes(run.source(), model);
          checkBars(model, layout);
          if (picture === 'ballots') checkSlots(run.source(), model);
          // With five servers, a duel's late messages make nine columns, too narrow for the tallies' dots.
          if (experiment.id === 'duel' && experiment.peers === 5) continue;
          const panels = layout.columns.filter(({ column }) => hasPanel(column));
          // A late decision has a column besides, without which its server would seem to lack the slot.
          const lateCount = panels.some(({ column }) => / learns? /.test(column.name)) ? 1 : 0;
          expect(panels.length - lateCount, picture).toBeLessThanOrEqual(8);

          const lackingDots = panels.filter(({ column, dots }) => column.tally && !dots);
          expect(lackingDots.map(({ column }) => column.name)).toEqual([]);
          const words = panels.flatMap(({ marks }) => marks.map(({ lines }) => getText(lines)));
          expect(words.filter((word) => word === 'yes' || word === 'no')).toEqual([]);
          const headings = panels.flatMap(({ texts }) =>
            texts.map(({ label }) => getText([label])),
          );
          if (protocol !== 'basic') expect(headings).not.toContain('round');
          const folded = model.columns.filter(
            (one) => !layout.columns.some(({ column }) => column === one),
          );
          expect(folded.filter(({ decidedValue }) => decidedValue).map(({ name }) => name)).toEqual(
            [],
          );
        }
    },
  );
});

test.each(cross(['multi', 'pmmc'], [3, 5]))(
  'in %s with %i servers, Split the network ends by showing how the old leader is stopped',
  (protocol, peers) => {
    const run = playToEnd(findExperiment(protocol, 'Split the network'), protocol, peers);
    run.session.choosePicture('ballots');
    for (const box of Object.values(PICTURE_BOXES)) {
      const { columns } = layOutSandboxTimeline(run.session, box).columns;
      const kinds = columns.flatMap(({ marks }) => marks.map(({ mark }) => mark.kind));
      expect(kinds.filter((kind) => kind === 'rejected' || kind === 'preempted')).not.toEqual([]);
    }
  },
);

test.each(['Race two proposers', 'Crash the proposer'])(
  'in “%s”, the columns of Ballots have their last places at every stop',
  (title) => {
    const run = openExperiment(findExperiment('basic', title), 'basic', 3);
    run.session.choosePicture('ballots');
    const stops = [];
    visitStops(run, () => {
      const layout = layOutSandboxTimeline(run.session, PICTURE_BOXES['1440×900']).columns;
      stops.push(layout?.columns.map(({ x }) => x.toFixed(2)) ?? []);
    });
    expect(new Set(stops.map(({ length }) => length)).size).toBeGreaterThan(2);
    expect(stops).toEqual(stops.map(({ length }) => stops.at(-1).slice(0, length)));
  },
);
