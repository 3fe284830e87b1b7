import { range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { formatBallot } from '#protocols/shared/ballot';
import { encodeReconfiguration } from '#protocols/shared/reconfiguration';
import { anyOf, joined, says, startsWith } from '#testing/captions.testkit';
import { getMembers } from '#testing/claims/members.testkit';
import { findFalseMilestoneSentences } from '#testing/claims/milestones.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { findOutcome } from '../../session/views/findOutcome.ts';
import { findClusterObstacle } from '../../snapshot/obstacles.ts';
import { getSlotVotes } from '../facts/ballots/slotVotes.ts';
import { describeMilestone } from '../sentences/describeMilestone.ts';

/** A reconfiguration in slot 1 takes effect in this slot. */
const FIRST_NEW_SLOT = 6;

/** Checks the caption at the cursor, and the ballots that *Why this value?* lists. */
function checkStop(run, place) {
  const observed = observeRun(run);
  const caption = run.caption();
  const about = `${place}: ${caption}`;
  const { captionTopic } = run.state();
  if (findOutcome(run.state())) {
    if (!startsWith(says.replyReceived({ client: /C\d/ })).test(caption))
      expect.soft(findFalseSentences(caption, observed), about).toEqual([]);
    const leader = joined(/S(\d) /, anyOf('leads now', joined(says.tookOver(), '.'))).exec(
      caption,
    )?.[1];
    const mayLead = [...getMembers(observed).leaders, ...getMembers(observed, 99).leaders];
    if (leader) expect.soft(mayLead, about).toContain(Number(leader));
  } else if (typeof captionTopic === 'object') {
    const sentence = describeMilestone(captionTopic, 'papers');
    expect.soft(findFalseMilestoneSentences(sentence, captionTopic, observed), about).toEqual([]);
  }
  for (const { slot } of observed.slots.filter(({ learned }) => learned.length > 0)) {
    const { acceptors, leaders } = getMembers(observed, slot);
    for (const { ballot, promises } of getSlotVotes(run.state(), slot).ballots) {
      const row = `${place}, slot ${slot}, ballot ${formatBallot(ballot)}`;
      expect.soft(leaders, row).toContain(ballot.server);
      for (const { acceptor } of promises) expect.soft(acceptors, row).toContain(acceptor);
    }
  }
}

/** Goes through the stops that follow an action. Returns their number. */
function checkStops(run, place) {
  run.session.playback.showPhaseCaption();
  let count = 0;
  do checkStop(run, place);
  while (count++ < 20 && run.goByPhase(1).length > 0);
  return count;
}

/** Five servers, of which S4 and S5 are spare, with a reconfiguration in slot 1 and then some Puts. */
function openReconfiguredRun(members, putCount, afterAction) {
  const run = openRun({ protocol: 'pmmc', peers: 5, spare: 2, clerks: 2 });
  const request = { type: 'propose', value: encodeReconfiguration(members) };
  run.act({ type: 'call', node: 1, request });
  afterAction(run);
  for (const index of range(putCount)) {
    run.call(0, 'put', `v${index}`);
    afterAction(run);
  }
  return run;
}

test('the new members go on after all the old ones have crashed', () => {
  const members = { acceptors: [4, 5], leaders: [4, 5] };
  const run = openReconfiguredRun(members, FIRST_NEW_SLOT - 2, ({ rest }) => rest());
  for (const node of [1, 2, 3]) run.act({ type: 'crash', node });
  expect(findClusterObstacle(run.state().snapshot)).toBeNull();
  run.call();
  run.rest();
  const { ballots } = getSlotVotes(run.state(), FIRST_NEW_SLOT);
  expect(ballots.map(({ ballot }) => formatBallot(ballot))).toEqual(['0.S4', '0.S5']);
});

test('after a reconfiguration and crashes, sentences use the members of their slot', {
  tags: ['slow'],
}, () => {
  function check(seed) {
    const pick = createPicker(seed);
    const acceptors = pick([[4, 5], [3, 4, 5], [2, 3, 4], range(1, 6)]);
    const members = { acceptors, leaders: pick([acceptors, [4, 5], undefined]) };
    const run = openReconfiguredRun(members, pick([3, 4, 4, 5]), (one) =>
      checkStops(one, `seed ${seed}`),
    );
    const getWorld = () => run.state().snapshot.world;
    const faults = createFaults(getWorld, run.act, pick);
    return sum(range(6), (action) => {
      const client = pick([0, 1]);
      if (pick([true, false, false]) && getWorld().clerks[client].state.value === 'idle')
        run.call(client, 'put', `w${action}`);
      else if (faults.listUp().length > 2 && pick([true, true, true, false])) faults.crash();
      else if (faults.isBroken()) faults.repair();
      else faults.cutOff();
      return checkStops(run, `seed ${seed}, action ${action}`);
    });
  }
  const seeds = range(scaleCount(24));
  expect(sum(seeds, check)).toBeGreaterThan(6 * seeds.length);
});
