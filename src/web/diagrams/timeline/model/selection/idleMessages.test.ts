import { cross } from 'd3-array';
import { expect, test } from 'vitest';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { FILTER, openRun, visitStops } from '#testing/engine/narration/clicks.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { buildFocusedTimeline } from '../focusedTimeline.ts';

function listDrawn(run, filter = FILTER) {
  const { arrows } = buildFocusedTimeline(run.source(), { filter, drawsBands: true });
  return arrows.map(({ id }) => run.state().trace.messages[id - 1]);
}

const listReceivers = (messages, kind) =>
  messages.filter(({ message }) => message.kind === kind).map(({ to }) => to);

function openPut(peers = 5) {
  const run = openRun({ protocol: 'pmmc', peers });
  run.call();
  return run;
}

test('a Put with five servers has at most 24 arrows in PMMC, and Routine events draws all', () => {
  const run = openPut();
  run.goByPhase();
  const drawn = listDrawn(run);
  expect(drawn.length).toBeLessThanOrEqual(24);
  expect(listReceivers(drawn, 'request')).toEqual([1, 2, 3, 4, 5]);
  expect(listReceivers(drawn, 'propose')).toEqual([5, 5, 5, 5]);
  expect(listReceivers(drawn, 'reply')).toHaveLength(1);
  const all = listDrawn(run, { ...FILTER, showsRoutine: true });
  expect(listReceivers(all, 'propose')).toHaveLength(20);
});

test.each(['drop', 'hold'])('an idle proposal is drawn after a %s', (type) => {
  const run = openPut(3);
  const findIdle = () =>
    run
      .state()
      .snapshot.world.wires.find(({ to, message }) => message.kind === 'propose' && to !== 3);
  while (!findIdle()) run.step();
  const { id } = findIdle();
  expect(listDrawn(run).map((one) => one.id)).not.toContain(id);
  run.act({ type, wire: id });
  run.step(3);
  expect(listDrawn(run).map((one) => one.id)).toContain(id);
});

test('if the first reply is dropped, the one that answers instead is drawn', () => {
  const run = openPut(3);
  const findReply = () =>
    run.state().snapshot.world.wires.find(({ message }) => message.kind === 'reply');
  while (!findReply()) run.step();
  run.act({ type: 'drop', wire: findReply().id });
  run.goByPhase();
  const replies = listDrawn(run).filter(({ message }) => message.kind === 'reply');
  expect(replies.map(({ fate }) => fate)).toEqual(['dropped', 'received']);
});

test('a retry is drawn only to the leader', () => {
  const run = openRun({ protocol: 'multi', peers: 5 });
  const [leader] = getLeaders(run.state().snapshot.world);
  run.call();
  const { wires } = run.state().snapshot.world;
  run.act({ type: 'drop', wire: wires.find(({ from, to }) => from === 101 && to === leader).id });
  run.goByPhase();
  expect(listReceivers(listDrawn(run), 'request')).toEqual([1, 2, 3, 4, 5, leader]);
});

test.each(cross(['multi', 'pmmc'], [3, 5]))(
  'in %s with %i servers, no arrow of a Put vanishes at a later stop',
  { tags: ['slow'] },
  (protocol, peers) => {
    const run = openRun({ protocol, peers });
    run.call();
    let before = [];
    visitStops(run, () => {
      const { arrows } = layOutSandboxTimeline(run.session, PICTURE_BOXES['1366×768']);
      const ids = arrows.map(({ arrow }) => arrow.id);
      expect(ids).toEqual(expect.arrayContaining(before));
      before = ids;
    });
    expect(before.length).toBeGreaterThan(2 * peers);
  },
);
