import { range } from 'd3-array';
import { openRun } from './narration/clicks.testkit.ts';
import { createFaults, createPicker } from './randomFaults.testkit.ts';

/**
 * Plays a sandbox run with requests between random faults, and calls `visit` after each press of
 * *Next phase*.
 */
export function playWithFaults(
  { protocol, seed, peers, picture = 'messages', holds = false },
  visit,
) {
  const pick = createPicker(protocol, seed);
  const clerks = seed % 3 === 2 ? 2 : 1;
  const run = openRun({ protocol, peers, clerks });
  run.session.choosePicture(picture);
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);
  const { drop, toggleServer, togglePartition, repair } = faults;
  for (const turn of range(18)) {
    const client = pick(clerks);
    const sendsRequest = getWorld().clerks[client].state.value === 'idle' && pick(3) > 0;
    if (sendsRequest) run.call(client, pick(['put', 'append', 'get']), `${turn}`);
    else pick([drop, toggleServer, toggleServer, togglePartition, repair, repair])();
    if (holds && pick(3) === 0) faults.disturbMessages(['hold', null, null, null]);
    if (holds && pick(4) === 0) faults.releaseMessages();
    for (let left = pick([1, 2, 12, 12]); left > 0 && run.goByPhase(1).length > 0; left--)
      visit(run);
  }
}
