import { pairs, range } from 'd3-array';
import { expect, test } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { playWithFaults } from '#testing/engine/playWithFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { findTarget } from './findTarget.ts';

/** The sends and arrivals that are drawn on a lane, from left to right. */
const listLaneEvents = ({ arrows }, lane) =>
  arrows
    .flatMap(({ arrow: { from, to, sent, end, status }, x1, x2 }) => [
      ...(from === lane ? [{ x: x1, step: sent.step }] : []),
      ...(to === lane && status === 'delivered' ? [{ x: x2, step: end.step }] : []),
    ])
    .sort((a, b) => a.x - b.x);

/** The gaps between two events of a server in the open band in which no pixel is that moment on its lane. */
function listUnclickableGaps(run) {
  const layout = run.layout('messages', PICTURE_BOXES['1280×720']);
  const { model, lanes, fontSize } = layout;
  const servers = model.story ? model.lanes.filter(({ isClient }) => !isClient) : [];
  return servers.flatMap(({ id }) => {
    const events = listLaneEvents(layout, id).filter(({ step }) => step >= model.firstStep);
    const isClickable = ([from, to]) =>
      range(Math.ceil(from.x * fontSize), to.x * fontSize).some((px) => {
        const pointer = { x: px / fontSize, y: lanes.yOf(id), reach: 0.45 };
        const target = findTarget(layout, pointer, () => true);
        return target?.lane === id && from.step <= target.step && target.step < to.step;
      });
    return pairs(events)
      .filter(([from, to]) => from.step < to.step && !isClickable([from, to]))
      .map(([from, to]) => `S${id}, events ${from.step} to ${to.step}: ${to.x - from.x} em`);
  });
}

test('the leader’s lane can be clicked between its dropped reply and its next heartbeat', () => {
  const run = openRun({ protocol: 'multi' });
  const findReply = () =>
    run.state().snapshot.world.wires.find(({ message }) => message.kind === 'reply');
  run.call(0, 'append');
  while (!findReply()) run.step();
  run.act({ type: 'drop', wire: findReply().id });
  run.rest();
  expect(listUnclickableGaps(run)).toEqual([]);
});

testSeeds('a lane can be clicked between any two of its events in the open band', 18, (seed) => {
  const protocol = ['basic', 'multi', 'pmmc'][seed % 3];
  playWithFaults({ protocol, seed, peers: seed % 2 ? 5 : 3 }, (run) =>
    expect(listUnclickableGaps(run)).toEqual([]),
  );
});

test.each(['basic', 'multi', 'pmmc'])(
  'a point on an arrow of %s hits it, however many others are within reach',
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.rest();
    const layout = { ...run.layout(), labels: [] };
    const arrows = layout.arrows.filter(({ y1, y2 }) => y1 !== y2);
    const hits = arrows.map(({ x1, y1, x2, y2 }) =>
      findTarget(
        layout,
        { x: x1 + 0.43 * (x2 - x1), y: y1 + 0.43 * (y2 - y1), reach: 3 },
        () => true,
      ),
    );
    expect(hits.length).toBeGreaterThan(5);
    expect(hits).toEqual(arrows.map(({ arrow }) => ({ kind: 'arrow', id: arrow.id })));
  },
);

test.each(['basic', 'multi', 'pmmc'])(
  'a click 12 px beside a tip in %s crashes no server, unless the next event is as near',
  (protocol) => {
    const run = openRun({ protocol });
    run.call();
    run.rest();
    const layout = { ...run.layout(), labels: [] };
    const isBetweenEvents = (lane, tip, side) =>
      listLaneEvents(layout, lane).some(({ x }) => side * (x - tip) > 0 && side * (x - tip) < 2.6);
    const kinds = layout.arrows.flatMap(({ arrow, x2, y2 }) =>
      [-1, 1]
        .filter((side) => !isBetweenEvents(arrow.to, x2, side))
        .map((side) => ({ x: x2 + (side * 12) / 14, y: y2, reach: 0.45 }))
        .map((pointer) => findTarget(layout, pointer, () => true)?.kind),
    );
    expect(new Set(kinds)).toEqual(new Set(['arrow']));
  },
);
