import { describe, expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { hasPanel } from '../../types/columns';
import { getText } from '../../types/marks';
import { checkBars, checkTimes } from './columnTimes.testkit';

const BOXES = [PICTURE_BOXES['1366×768'], { width: 1620, height: 700, em: 16 }];

function playToEnd(experiment, protocol, peers) {
  const run = openRun({ protocol });
  playExperiment(run.session, createExperimentScenario(experiment, { protocol, peers }));
  run.session.playback.pause();
  run.session.playback.goToEnd();
  return run;
}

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
          const panels = layout.columns.filter(({ column }) => hasPanel(column));
          expect(panels.length, picture).toBeLessThanOrEqual(8);

          const lackingDots = panels.filter(({ column, dots }) => column.tally && !dots);
          expect(lackingDots.map(({ column }) => column.name)).toEqual([]);
          const words = panels.flatMap(({ marks }) => marks.map(({ lines }) => getText(lines)));
          expect(words.filter((word) => word === 'yes' || word === 'no')).toEqual([]);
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
