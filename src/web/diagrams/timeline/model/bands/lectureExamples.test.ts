/* The pictures of examples that lecturers stage by hand. */

import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { listTimeoutEvents } from '#engine/snapshot/timeouts';
import { asText, says } from '#testing/captions.testkit';
import { listBandNames, openRun } from '#testing/engine/narration/clicks.testkit';
import { playImprovisedRun } from '#testing/engine/narration/generatedRuns.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { describeLog } from '#testing/web/diagrams/describePicture.testkit';
import { layOutSandboxLog, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { getText } from '../../types/marks.ts';

const BOX = PICTURE_BOXES['1280×720'];
const getWorld = (run) => run.state().snapshot.world;
const listWires = (run, kind) => getWorld(run).wires.filter(({ message }) => message.kind === kind);
const listLabels = ({ labels }) => labels.map(({ request }) => getText(request.rows));

function stepUntil(run, isReached) {
  for (let count = 0; count < 500 && !isReached(); count++) run.step();
  expect(isReached()).toBe(true);
}

function timeOut(run, node) {
  for (const event of listTimeoutEvents(getWorld(run), node)) run.act(event);
}

function dropAll(run, wires) {
  for (const { id } of wires) run.act({ type: 'drop', wire: id });
}

test('a late rejection that is counted names its sender and its ballot, and the tally is the leader’s', () => {
  const run = openRun({ protocol: 'multi', peers: 5 });
  run.act({ type: 'rules', broken: ['late-rejections'] });
  timeOut(run, 4);
  run.goByPhase();
  run.call();
  stepUntil(run, () => listWires(run, 'p2a').length > 0);
  const late = listWires(run, 'p2a').find(({ to }) => to === 2);
  run.act({ type: 'hold', wire: late.id });
  dropAll(run, listWires(run, 'p2a'));
  timeOut(run, 5);
  stepUntil(run, () => listWires(run, 'p1a').length === 0);
  run.act({ type: 'crash', node: 5 });
  timeOut(run, 4);
  stepUntil(run, () => listWires(run, 'p2a').length > 0);
  dropAll(
    run,
    listWires(run, 'p2a').filter(({ to }) => to === 2 || to === 3),
  );
  run.act({ type: 'release', wire: late.id });
  stepUntil(run, () => run.state().snapshot.violations.length > 0);
  expect(run.caption()).toBe(
    'Rule broken: S4 counted S2’s answer to ballot 1.S4 as a vote for 2.S4.',
  );

  const [{ tally, result }] = run.model().phases;
  const { proposals } = getWorld(run).nodes[3].state.leader.context;
  expect(JSON.stringify(proposals)).toContain('"votes":[4,2]');
  expect(tally.dots.map(({ place, isFalse }) => [place + 1, isFalse ?? false])).toEqual([
    [4, false],
    [2, true],
  ]);
  expect(getText([result])).toBe('S4 counted 2, S2 wrongly');
});

test('the no-ops of a takeover are cells, and a band names the other slots that it has chosen', () => {
  const run = openRun({ protocol: 'multi', clerks: 3 });
  run.call(0, 'put', '1');
  run.goByPhase();
  for (const client of range(3)) run.call(client, 'append', `${client}`);
  run.goByPhase(1);
  dropAll(
    run,
    listWires(run, 'p2a').filter(({ message }) => message.slot < 4),
  );
  run.goByPhase(2);
  expect(listBandNames(run.layout('messages', BOX)).join()).toMatch(
    /slot 4 is chosen|slot 4 a\+=2/,
  );
  run.act({ type: 'crash', node: 2 });
  run.goByPhase();
  expect(run.caption()).toContain(asText('no-ops ', says.holesFilled({ slots: 'slots 2 and 3' })));
  expect(describeLog(layOutSandboxLog(run.session, BOX))[1]).toContain('no-op | no-op');
});

test.each([2, 8])(
  'a restart that leaves %i slots held says what clears them, and that does',
  (count) => {
    const run = openRun({ protocol: 'multi' });
    run.act({ type: 'crash', node: 3 });
    for (const value of range(count)) {
      run.call(0, 'put', `${value}`);
      run.goByPhase();
    }
    run.act({ type: 'restart', node: 3 });
    run.rest();
    const readLog = () =>
      describeLog(layOutSandboxLog(run.session, PICTURE_BOXES['1440×900'])).join();
    expect(readLog()).toContain('Press Play, and heartbeats will clear');
    run.session.playback.playOn();
    run.playOut();
    expect([1, 2, 3].map((one) => getLogProgress(run.state().snapshot, one).firstKept)).toEqual(
      Array(3).fill(count + 1),
    );
    expect(readLog()).not.toContain('will clear');
  },
);

test('the tries of a minority of two are counted, and leave the majority’s round in view', () => {
  const run = openRun({ peers: 5 });
  run.act({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
  run.call();
  run.goByPhase();
  run.step(150);
  const layout = run.layout('messages', PICTURE_BOXES['1440×900']);
  expect(layout.arrows.length).toBeLessThan(45);
  expect(layout.phases).toHaveLength(2);
  expect(listLabels(layout).join()).toMatch(/\d+ more tries/);
});

test('the first election of PMMC shows only its winner, also as a closed band', () => {
  const run = openRun({ protocol: 'pmmc', peers: 5 });
  run.act({ type: 'crash', node: 5 });
  run.call();
  run.goByPhase();
  const [{ arrows }] = run.model('messages').story.closed;
  expect(arrows.filter(({ category }) => category === 'prepare').map(({ from }) => from)).toEqual([
    5, 5, 5, 5,
  ]);
});

testCases('crosses that would overlap are one cross with their count', 30, (count) => {
  let countTotal = 0;
  for (const seed of range(2, 2 + 2 * count))
    playImprovisedRun(['basic', 'multi', 'pmmc'][seed % 3], seed, (run) => {
      const layout = run.layout('messages', BOX);
      const crosses = layout.arrows.filter(({ arrow }) => arrow.status === 'dropped');
      const isNear = (a, b) => Math.abs(a.y2 - b.y2) < 0.01 && Math.abs(a.x2 - b.x2) < 0.64;
      const overlaps = cross(crosses, crosses).filter(([a, b]) => isNear(a, b) && a.x2 !== b.x2);
      expect(overlaps.length, `seed ${seed}, event ${run.state().eventIndex}`).toBe(0);
      for (const { request } of layout.labels.filter((one) =>
        one.request.key.startsWith('count'),
      )) {
        const own = crosses.find(({ arrow }) => arrow.id === request.arrow.id);
        expect(Number.parseInt(getText(request.rows), 10)).toBe(
          crosses.filter((one) => isNear(one, own)).length,
        );
        countTotal++;
      }
    });
  if (count > 1) expect(countTotal).toBeGreaterThan(0);
});
