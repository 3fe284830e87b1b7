import { expect, test } from 'vitest';
import { boxesOverlap } from '#lib/geometry';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { layOutSandboxTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getText } from '../types/marks.ts';
import { DOT_SPACING } from '../types/tally.ts';
import { getLabelWidth } from './geometry/geometry.ts';
import { getTallyNameWidth } from './phases/placePhases.ts';

/** In this picture, seven lanes are so close together that their notes stand on them. */
const BOX = { width: 1090, height: 320, em: 14 };

function findLongResults({ phases, width }) {
  return phases.flatMap(({ phase, tally, tallyName, hasBriefTally }, i) => {
    if (phase.tally.isInProgress) return [];
    const result = hasBriefTally ? phase.briefResult : phase.result;
    const start = tally.x + getTallyNameWidth(tallyName) + phase.tally.size * DOT_SPACING;
    const limit = phases[i + 1]?.tally.x ?? width;
    return start + getLabelWidth(result) > limit ? `“${getText([result])}” has no room` : [];
  });
}

function findCoveredCrashes({ model, labels, lanes, xOf }) {
  return model.notes
    .filter(({ kinds, span }) => kinds.includes('crash') && !span)
    .map(({ at, lane }) => ({ x: xOf(at.step), y: lanes.yOf(lane), width: 0, height: 0 }))
    .flatMap((mark) => labels.filter(({ box }) => boxesOverlap(box, mark, 0.25)))
    .map(({ request }) => `“${getText(request.rows)}” covers a crash`);
}

const findUnlabelledCrashes = ({ model, labels }) =>
  model.notes
    .filter(
      (note) =>
        note.kinds.includes('crash') && !labels.some(({ request }) => request.note === note),
    )
    .map(({ lane }) => `the crash of S${lane} has no label`);

test('a result that is longer than the planned one still has room', () => {
  const run = openRun({ protocol: 'basic' });
  run.call();
  run.session.playback.finish();
  const plan = run.model('messages');
  const result = [{ text: '★ chosen, although nobody knows of it' }];
  const phases = plan.phases.with(1, { ...plan.phases[1], result });
  for (const width of [800, 976, 1200]) {
    const layout = layOutSandboxTimeline(run.session, { ...BOX, width }, { ...plan, phases, plan });
    expect(layout.phases).toHaveLength(2);
    expect(findLongResults(layout)).toEqual([]);
  }
});

for (const protocol of PROTOCOL_NAMES) {
  const tags = protocol === 'basic' ? [] : ['slow'];
  test(`in ${protocol}, no label covers a crash as its band closes and folds`, { tags }, () => {
    const run = openRun({ protocol, peers: 7 });
    const faults = [];
    for (const node of [4, 2, 3, 5]) {
      run.call(0, 'put', String(node));
      run.goByPhase(1);
      run.act({ type: 'crash', node });
      run.session.playback.finish();
      run.session.choosePicture('messages');
      const layout = layOutSandboxTimeline(run.session, BOX);
      faults.push(...findCoveredCrashes(layout), ...findUnlabelledCrashes(layout));
    }
    expect(faults).toEqual([]);
  });
}
