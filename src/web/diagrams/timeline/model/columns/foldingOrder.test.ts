import { expect, test } from 'vitest';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { layoutTimeline } from '../../layout/layout.ts';
import { buildBallotsTimeline } from './columnTimeline.ts';

const PLOT = { width: 56, height: 24, zoom: 1, maxStretch: 4, spacing: 'even' };

const listNames = ({ columns }) => columns.columns.map(({ column }) => column.name);

/** The leader crashes with its accepts dropped, and three followers stand for election at once. */
function crowdElection() {
  const run = openRun({ protocol: 'multi', peers: 5 });
  const getWorld = () => run.state().snapshot.world;
  run.call();
  run.goByPhase(1);
  for (const { id } of getWorld().wires) run.act({ type: 'drop', wire: id });
  run.act({ type: 'crash', node: 2 });
  for (const node of [3, 4, 5]) {
    const isCandidate = () =>
      getWorld().wires.some(({ from, message }) => from === node && message.kind === 'p1a');
    for (let tries = 0; tries < 3 && !isCandidate(); tries++)
      run.act({
        type: 'fire',
        node,
        timer: getWorld().timers.find((one) => one.node === node).name,
      });
  }
  run.goByPhase();
  return run;
}

test('a takeover shows the election that won, and a click on the fold shows the others', () => {
  const source = crowdElection().source();
  const layOut = (pannedBy) => layoutTimeline(buildBallotsTimeline(source, 1, { pannedBy }), PLOT);
  const listElections = (layout) => listNames(layout).filter((name) => name.startsWith('prepare'));
  const layout = layOut(0);
  expect(listElections(layout)).toEqual(['prepare 1.S5, all slots, S5 is leader']);
  const { folds } = layout.columns;
  expect(folds.map(({ rows }) => rows.join(' '))).toEqual(['2 other elections']);
  expect(listElections(layOut(folds[0].pannedBy))).toHaveLength(3);
});

test.each(['multi', 'pmmc'])(
  'in %s, Slots keeps the latest slots through a crash, a restart, a partition and its repair',
  { tags: ['slow'] },
  (protocol) => {
    const run = openRun({ protocol, peers: 5 });
    const getLeader = () => getLeaders(run.state().snapshot.world).at(-1);
    function act(event, value) {
      run.act(event);
      run.goByPhase();
      run.call(0, 'put', value);
      run.goByPhase();
    }
    const node = getLeader();
    act({ type: 'crash', node }, 'a');
    act({ type: 'restart', node }, 'b');
    const others = [1, 2, 3, 4, 5].filter((one) => one !== getLeader());
    act({ type: 'partition', groups: [[getLeader()], [...others, 101]] }, 'c');
    run.act({ type: 'heal' });
    run.goByPhase();
    run.session.choosePicture('instances');
    const names = listNames(layOutSandboxTimeline(run.session, PICTURE_BOXES['1366×768']));
    const partition = names.findIndex((name) => name.startsWith('Network: partition'));
    expect(names.slice(partition + 1, partition + 4)).toEqual([
      expect.stringMatching(/^S\d became leader/),
      expect.stringMatching(/^Slot 3: a=c, proposed/),
      'Network: healed',
    ]);
  },
);
