import { expect } from 'vitest';
import { segmentCrossesBox } from '#lib/geometry';
import {
  getBoxDistance,
  getPointDistance,
  measurePlot,
} from '../../../web/diagrams/timeline/layout/geometry/geometry.ts';
import { layoutTimeline } from '../../../web/diagrams/timeline/layout/layout.ts';
import { getText } from '../../../web/diagrams/timeline/types/marks.ts';
import { layOutSandboxTimeline } from './sandboxPicture.testkit.ts';

/**
 * The size of the timeline with its log in a 1366×650 window, in px. `PHONE` is the size of the
 * timeline alone in a 390×664 window.
 */
export const LAPTOP = { width: 1318, height: 330, em: 15 };
const PHONE = { width: 350, height: 230, em: 14 };

function layOutOnPhone(model) {
  const { fontSize, plotWidth } = measurePlot(PHONE, model.lanes, 'compact');
  const room = { width: plotWidth, height: PHONE.height / fontSize };
  return layoutTimeline(model, { ...room, zoom: 1, maxStretch: 4, spacing: 'even' });
}

/** The tolerance for comparing distances, in em. It is less than a pixel. */
const ROUNDING = 0.05;

function findMisplacedLabels({ arrows, labels }) {
  const strong = arrows.filter(({ arrow }) => arrow.focus !== 'past');
  return labels.flatMap(({ request, box }) => {
    if (request.kind !== 'arrow') return [];
    // One label serves all the copies of a broadcast, and all the replies to it.
    const isOwn = ({ arrow }) => arrow.category === request.arrow.category;
    const ownDistance = Math.min(...arrows.filter(isOwn).map((own) => getBoxDistance(own, box)));
    return strong
      .filter((other) => !isOwn(other) && getBoxDistance(other, box) < ownDistance - ROUNDING)
      .map(({ arrow }) => `“${getText(request.rows)}” is nearer to ${arrow.name}`);
  });
}

/**
 * The least distance, in em, between the cross that marks a dropped message and another arrow. The
 * cross extends 0.45 em from its center.
 */
const MIN_CROSS_DISTANCE = 0.7;

function findCrowdedCrosses({ arrows }) {
  const live = arrows.filter(({ arrow }) => arrow.status !== 'dropped' && arrow.focus !== 'past');
  return arrows
    .filter(({ arrow }) => arrow.status === 'dropped' && arrow.focus !== 'past')
    .flatMap(({ arrow, x2, y2 }) =>
      live
        .filter((other) => getPointDistance(other, { x: x2, y: y2 }) < MIN_CROSS_DISTANCE)
        .map((other) => `the cross of ${arrow.name} is on ${other.arrow.name}`),
    );
}

/**
 * For each label of a dropped message, counts the arrows of other, undropped messages that run
 * through the label.
 */
function countCrossingArrows({ arrows, labels }) {
  const live = arrows.filter(({ arrow }) => arrow.status !== 'dropped' && arrow.focus !== 'past');
  return labels
    .filter(({ request }) => request.kind === 'drop')
    .map(({ box }) => live.filter((other) => segmentCrossesBox(other, box)).length);
}

/**
 * Checks the timeline's labels and the crosses of dropped messages after a Put has finished, on a
 * laptop and on a phone. Returns how many dropped messages are labelled on the laptop.
 */
export function checkRoundLabels(run, about) {
  const state = run.state();
  const model = run.model('messages');
  const layouts = {
    laptop: layOutSandboxTimeline(run.session, LAPTOP, model),
    phone: layOutOnPhone(model),
  };
  for (const [screen, layout] of Object.entries(layouts))
    expect(
      [...findMisplacedLabels(layout), ...findCrowdedCrosses(layout)],
      `on a ${screen}, ${about}`,
    ).toEqual([]);
  const counts = countCrossingArrows(layouts.laptop);
  for (const count of counts)
    expect(count, `arrows through the label of the loss, ${about}`).toBeLessThanOrEqual(
      state.snapshot.protocol === 'basic' ? 0 : 1,
    );
  return counts.length;
}
