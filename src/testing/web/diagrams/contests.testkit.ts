import { getLeaders } from '#engine/snapshot/requestOutlook';
import { openRun } from '../../engine/narration/clicks.testkit.ts';
import { createFaults, createPicker } from '../../engine/randomFaults.testkit.ts';

/**
 * Plays a random demo of competing ballots, one *Next phase* at a time, with drops, held messages
 * and crashes. In basic Paxos, two or three proposers compete in one instance. Otherwise a leader
 * is replaced in the middle of a request.
 */
export function playContest(protocol, seed, onStop = (_run) => {}) {
  const pick = createPicker(protocol, seed);
  const peers = seed % 2 === 0 ? 3 : 5;
  const run = openRun({ protocol, peers });
  const getWorld = () => run.state().snapshot.world;
  const faults = createFaults(getWorld, run.act, pick);

  function advance(count) {
    for (let i = 0; i < count && run.goByPhase(1).length > 0; i++) onStop(run);
  }
  function disturb() {
    const isRequest = ({ category }) => ['prepare', 'accept'].includes(category);
    faults.disturbMessages(['drop', 'drop', 'hold', null, null, null], isRequest);
  }

  if (protocol === 'basic') {
    const proposers = [];
    for (const value of pick(['XY', 'XY', 'XYZ'])) {
      const node = pick(faults.listUp().filter((one) => !proposers.includes(one)));
      proposers.push(node);
      run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
      if (pick([true, false, false])) disturb();
      advance(pick([0, 1, 1, 1]));
      disturb();
      if (value !== 'X') continue;
      advance(pick([0, 1]));
      if (pick([true, false, false])) faults.crash(node);
    }
  } else {
    run.call();
    advance(1);
    disturb();
    run.step(pick([0, 2, 4]));
    faults.crash(getLeaders(getWorld())[0]);
  }
  advance(pick([0, 1, 2]));
  faults.releaseMessages();
  advance(40);
  return run;
}

/**
 * Returns a run with two holes. S1 crashes after S2 has voted for X in instance 0, while no other
 * server has voted for Y in instance 1. S3 then proposes Z in instance 2.
 */
export function makeTwoHoles() {
  const run = openRun({ peers: 5 });
  const start = (node, seq, value) =>
    run.act({ type: 'call', node, request: { type: 'start', seq, value } });
  function dropAccepts(seq, receivers) {
    for (const { id, to, message } of run.state().snapshot.world.wires)
      if (message.kind === 'accept' && message.seq === seq && receivers.includes(to))
        run.act({ type: 'drop', wire: id });
  }
  start(1, 0, 'X');
  run.goByPhase(1);
  dropAccepts(0, [3, 4, 5]);
  start(1, 1, 'Y');
  run.goByPhase(1);
  dropAccepts(1, [2, 3, 4, 5]);
  run.act({ type: 'crash', node: 1 });
  start(3, 2, 'Z');
  return run;
}
