import { cross } from 'd3-array';
import { beforeAll, describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import { buildPicture, layOut, listClicks, openRun } from '../../session/facts/clicks.testkit';
import {
  getBoxDistance,
  getPointDistance,
  measurePlot,
  segmentCrossesBox,
} from '../../ui/diagrams/timeline/geometry';
import { layoutTimeline } from '../../ui/diagrams/timeline/layout';
import { getText } from '../../ui/diagrams/timeline/model';

/** The picture in a window of 1366×650, and the timeline alone in one of 390×664. */
const LAPTOP = { width: 1318, height: 330, em: 15 };
const PHONE = { width: 350, height: 230, em: 14 };

const SCREENS = {
  laptop: (model, state) => layOut(model, state, LAPTOP),
  phone(model) {
    const { fontSize, plotWidth } = measurePlot(PHONE, model.lanes, 'compact');
    const room = { width: plotWidth, height: PHONE.height / fontSize };
    return layoutTimeline(model, { ...room, zoom: 1, maxStretch: 4, spacing: 'even' });
  },
};

/** A Put that has come to rest, with its layout on each screen. */
function playPut({ protocol, peers, steps = 0, event = null }) {
  const run = openRun({ protocol, peers });
  run.call();
  run.step(steps);
  if (event) run.act(event);
  run.rest();
  const model = buildPicture(run.source(), 'messages');
  return Object.entries(SCREENS).map(([screen, layOutOn]) => ({
    screen,
    layout: layOutOn(model, run.state()),
  }));
}

const listDrops = (protocol, peers) =>
  listClicks(protocol, peers).filter(({ event }) => event.type === 'drop');

test.each([3, 5])('among rivals on %i servers, each label of a phase keeps its ballot', (peers) => {
  const run = openRun({ protocol: 'basic', peers });
  run.act({ type: 'call', node: 1, request: { type: 'start', seq: 0, value: 'X' } });
  run.goByPhase(1);
  run.act({ type: 'call', node: peers, request: { type: 'start', seq: 0, value: 'Y' } });
  run.rest();
  const model = buildPicture(run.source(), 'messages');
  for (const width of [1000, 1318]) {
    const texts = layOut(model, run.state(), { ...LAPTOP, width })
      .labels.map(({ request }) => getText(request.rows))
      .filter((text) => /^(prepare|promise|accept)/.test(text));
    expect(texts.length).toBeGreaterThan(2);
    for (const text of texts) expect(text).toMatch(/^\w+ 1\.S\d/);
  }
});

/** In em. Less than a pixel. */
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

/** In em. The cross reaches 0.45 from its middle. */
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

/** For each label of a loss, how many of the arrows that arrived run through it. */
function countCrossingArrows({ arrows, labels }) {
  const live = arrows.filter(({ arrow }) => arrow.status !== 'dropped' && arrow.focus !== 'past');
  return labels
    .filter(({ request }) => request.kind === 'drop')
    .map(({ box }) => live.filter((other) => segmentCrossesBox(other, box)).length);
}

for (const [protocol, peers] of cross(PROTOCOL_NAMES, [3, 5]))
  describe(`a Put in ${protocol} with ${peers} servers, with any one message dropped`, {
    tags: protocol === 'basic' && peers === 3 ? [] : ['slow'],
  }, () => {
    let layouts = [];
    beforeAll(() => {
      layouts = [{ protocol, peers }, ...listDrops(protocol, peers)].flatMap(playPut);
    });
    const findOnAll = (find) =>
      layouts.flatMap(({ screen, layout }) => find(layout).map((fault) => `${screen}: ${fault}`));

    test('each label is nearer to its own arrows than to any other strong one', () => {
      expect(findOnAll(findMisplacedLabels)).toEqual([]);
    });

    test('the cross stands clear of the arrows that arrived', () => {
      expect(findOnAll(findCrowdedCrosses)).toEqual([]);
    });

    test('on a laptop, the label of the loss lies on no arrow, or with a leader on one at most', () => {
      const counts = layouts.flatMap(({ screen, layout }) =>
        screen === 'laptop' ? countCrossingArrows(layout) : [],
      );
      expect(counts.length).toBeGreaterThan(peers);
      expect(Math.max(...counts)).toBeLessThanOrEqual(protocol === 'basic' ? 0 : 1);
    });
  });
