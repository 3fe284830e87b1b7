import { describeMessage } from '../../cluster/presenters';
import { keyedHash, randomIntBetween } from '../../lib/random';
import { openRun } from '../../session/facts/clicks.testkit';
import { getLeaders } from '../../session/snapshot/requestOutlook';

/**
 * Improvises a demo by phase: two or three proposers in one instance, or a leader that is replaced
 * in the middle of a request, with drops, held messages and crashes.
 */
export function playContest(protocol, seed, onStop = (_run) => {}) {
  let draws = 0;
  const pick = (list) =>
    list[randomIntBetween(keyedHash(protocol, seed, draws++), 0, list.length - 1)];
  const peers = seed % 2 === 0 ? 3 : 5;
  const run = openRun({ protocol, peers });
  const getWorld = () => run.state().snapshot.world;
  const getUp = () =>
    getWorld()
      .nodes.filter(({ status }) => status === 'up')
      .map(({ address }) => address);

  function advance(count) {
    for (let i = 0; i < count && run.goByPhase(1).length > 0; i++) onStop(run);
  }
  function disturb() {
    for (const { id, message, from, to } of getWorld().wires) {
      const isRequest =
        from !== to && ['prepare', 'accept'].includes(describeMessage(message).category);
      const type = pick(['drop', 'drop', 'hold', null, null, null]);
      if (isRequest && type) run.act({ type, wire: id });
    }
  }

  if (protocol === 'basic') {
    const proposers = [];
    for (const value of pick(['XY', 'XY', 'XYZ'])) {
      const node = pick(getUp().filter((one) => !proposers.includes(one)));
      proposers.push(node);
      run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
      if (pick([true, false, false])) disturb();
      advance(pick([0, 1, 1, 1]));
      disturb();
      if (value !== 'X') continue;
      advance(pick([0, 1]));
      if (pick([true, false, false])) run.act({ type: 'crash', node });
    }
  } else {
    run.call();
    advance(1);
    disturb();
    run.step(pick([0, 2, 4]));
    run.act({ type: 'crash', node: getLeaders(getWorld())[0] });
  }
  advance(pick([0, 1, 2]));
  for (const { id } of getWorld().held) run.act({ type: 'release', wire: id });
  advance(40);
  return run;
}

/** S1 crashes with a vote for X at S2 in instance 0, and none for Y in instance 1. S3 then proposes Z in 2. */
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
