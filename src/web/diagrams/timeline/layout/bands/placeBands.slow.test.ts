import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { boxesOverlap } from '#lib/geometry';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

test.each(sampleCases(cross(PROTOCOL_NAMES, [3, 5])))(
  'in the experiments of %s with %i servers, no closed band’s marker hides a cross',
  (protocol, peers) => {
    const hidden = [];
    let markerCount = 0;
    for (const experiment of getExperiments(protocol)) {
      const run = openRun({ protocol, peers });
      const { cluster } = run.state().scenario;
      playExperiment(run.session, createExperimentScenario(experiment, cluster));
      run.session.playback.pause();
      run.session.choosePicture('messages');
      while (run.goByPhase(1).length > 0)
        for (const [size, box] of Object.entries(PICTURE_BOXES)) {
          const { labels, arrows, left } = layOutSandboxTimeline(run.session, box);
          const markers = labels.filter((one) => one.request.kind === 'marker' && one.box.x < left);
          markerCount += markers.length;
          for (const [marker, { arrow, x2, y2 }] of cross(markers, arrows)) {
            const middle = { x: x2, y: y2, width: 0, height: 0 };
            if (arrow.status === 'dropped' && boxesOverlap(marker.box, middle, 0.2))
              hidden.push(`${arrow.name} at ${size}, “${run.caption()}”`);
          }
        }
    }
    expect(markerCount).toBeGreaterThan(0);
    expect(hidden).toEqual([]);
  },
);
