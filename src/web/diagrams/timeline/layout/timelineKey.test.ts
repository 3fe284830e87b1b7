import { expect, test } from 'vitest';
import {
  createExperimentScenario,
  getExperiments,
  playExperiment,
} from '#engine/session/experiments/experiments';
import { openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getTextWidth } from '../../textWidth.ts';
import { formatTimelineKey } from './timelineKey.ts';

const WIDE = { width: 2400, height: 600, em: 14 };
const NARROW = { width: 800, height: 500, em: 14 };

function play(scenario) {
  const run = openRun({ protocol: scenario.cluster.protocol });
  playExperiment(run.session, scenario);
  run.session.playback.pause();
  run.session.choosePicture('messages');
  return run;
}

test('the key explains a look while it is drawn, as far as it fits', { tags: ['slow'] }, () => {
  const hole = getExperiments('basic').find(({ id }) => id === 'hole');
  const withHole = play(createExperimentScenario(hole, { protocol: 'basic', peers: 3 }));
  const healthy = openRun({ protocol: 'basic' });
  healthy.call();
  const seen = new Set();
  function check(run) {
    const layout = layOutSandboxTimeline(run.session, WIDE);
    const { lanes, spans } = layout.model;
    const drawn = {
      'C1: a client': lanes.some(({ name }) => name === 'C1'),
      'red lane: has a hole': spans.some(({ kind }) => kind === 'hole'),
      'ring: proposes': lanes.some(({ state }) => state === 'active'),
      'pale: ': layout.arrows.some(({ arrow }) => arrow.focus === 'past' && !arrow.keepsColor),
    };
    for (const [sign, isDrawn] of Object.entries(drawn)) {
      expect(formatTimelineKey(layout).includes(sign), sign).toBe(isDrawn);
      if (isDrawn) seen.add(sign);
    }
    const narrow = layOutSandboxTimeline(run.session, NARROW);
    expect(getTextWidth(formatTimelineKey(narrow))).toBeLessThanOrEqual(narrow.width);
  }
  for (const run of [withHole, healthy]) visitStops(run, () => check(run));
  expect([...seen]).toHaveLength(4);
});

test('the key, and no label, says what a server did wrong', () => {
  const run = play(loadBundled('bugs/no-promise-check'));
  run.session.playback.goToEnd();
  run.session.playback.goToEnd();
  const layout = layOutSandboxTimeline(run.session, NARROW);
  expect(formatTimelineKey(layout)).toMatch(/^◯ S2 accepted 1\.S1 after promising 1\.S3/);
  expect(JSON.stringify(layout.labels.map(({ rows }) => rows))).not.toMatch(
    /after promising|broken|violated/,
  );
});

test('sides without a majority are parted by a line, and a minority is shaded', () => {
  const listSpans = (groups) => {
    const { session } = openRun({ protocol: 'basic', peers: 4 });
    session.actions.perform({ type: 'partition', groups }, 'Split the network.');
    const { spans } = layOutSandboxTimeline(session, WIDE).model;
    return spans.map(({ kind, lane }) => `${kind} ${lane}`);
  };
  expect(
    listSpans([
      [1, 2],
      [3, 4],
    ]),
  ).toEqual(['split 2']);
  expect(listSpans([[1, 2, 3], [4]])).toEqual(['cut-off 4']);
});
