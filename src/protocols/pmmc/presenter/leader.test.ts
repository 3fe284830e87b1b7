import { expect, test } from 'vitest';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { getServerContext } from '#engine/snapshot/serverView';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { getSlotView } from './leader.ts';

test('a new command is not presented as one that phase 1 reported', () => {
  const run = openRun({ protocol: 'pmmc' });
  run.call();
  const [leader] = getLeaders(run.state().snapshot.world);
  const getProposal = () => getSlotView(getServerContext(run.state().snapshot, leader), 1).proposal;
  for (let count = 0; count < 100 && !getProposal(); count++) run.step();
  expect(getProposal()).toMatchObject({ reported: null });
});
