import { expect, test } from 'vitest';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { describeMessage } from '#protocols/registry/presenters';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { buildBallotsTimeline } from './columnTimeline.ts';

const MAX_STEPS = 500;

/** Steps until the condition holds, and meanwhile drops the messages that `isDropped` selects. */
function stepUntil(run, isDone, isDropped = () => false) {
  const getWorld = () => run.state().snapshot.world;
  for (let count = 0; count < MAX_STEPS && !isDone(getWorld()); count++) {
    for (const { id } of getWorld().wires.filter(isDropped)) run.act({ type: 'drop', wire: id });
    run.step();
  }
  expect(isDone(getWorld())).toBe(true);
}

test('a deposed leader’s lane stays thick through the column of the rejection that stops it', () => {
  const run = openRun({ protocol: 'multi' });
  const [leader] = getLeaders(run.state().snapshot.world);
  const others = [1, 2, 3].filter((server) => server !== leader);
  run.act({ type: 'partition', groups: [[leader], others] });
  stepUntil(run, (world) => getLeaders(world).length === 2);
  run.act({ type: 'heal' });
  run.act({ type: 'call', node: leader, request: { type: 'propose', value: 'X' } });
  const isOfRound = ({ message }) =>
    ['accept', 'reject'].includes(describeMessage(message).category);
  stepUntil(
    run,
    (world) => !getLeaders(world).includes(leader),
    (envelope) => [envelope.from, envelope.to].includes(leader) && !isOfRound(envelope),
  );

  const { columns, stretches } = buildBallotsTimeline(run.source(), 1, {
    isWholeStory: true,
  }).columns;
  const rejected = columns.findIndex(({ marks }) => marks.some(({ kind }) => kind === 'rejected'));
  expect(columns[rejected]).toMatchObject({ phase: 'accept', repliesTo: leader });
  expect(stretches.filter(({ lane }) => lane === leader)).toMatchObject([
    { kind: 'leading', to: rejected + 0.5 },
  ]);
});
