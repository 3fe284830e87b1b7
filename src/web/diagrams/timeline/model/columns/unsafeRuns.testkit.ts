import { range } from 'd3-array';
import { getProtocol } from '#protocols/registry/protocols';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';

/**
 * Plays a random run in which two clients race, with one bug enabled or none, while messages are
 * dropped and held and servers lose their disks. It calls `onStop` after each fault and at the end.
 */
export function playUnsafeRun(protocol, seed, onStop, peers = seed % 4 === 3 ? 5 : 3) {
  const pick = createPicker(protocol, seed);
  const run = openRun({ protocol, peers, clerks: 2 });
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);
  const bugs = getProtocol(protocol).bugs.flatMap(({ rules }) => rules);
  if (seed % 3 !== 0) run.act({ type: 'rules', broken: [pick(bugs).id] });

  const disturbMessages = () => faults.disturbMessages(['drop', 'hold', null]);
  const { riskDisk, togglePartition } = faults;
  for (const round of range(6)) {
    const client = round % 2;
    if (!getWorld().clerks[client].state.context.operation) run.call(client, 'put', `${round}`);
    run.step(pick([1, 4, 8, 16]));
    pick([disturbMessages, disturbMessages, riskDisk, riskDisk, togglePartition])();
    run.step(pick([0, 6, 30]));
    onStop(run.source());
    if (round % 2 === 1) faults.releaseMessages();
  }
  run.step(60);
  onStop(run.source());
}
