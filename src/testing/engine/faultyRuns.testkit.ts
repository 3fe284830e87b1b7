import { createBranch } from '#engine/history/branch';
import { createRun } from '#engine/scenario/run';
import { simulateFirstElection } from '#engine/session/playback/firstElection';
import { createPicker } from './randomFaults.testkit.ts';
import { openTestSandbox } from './session/sandbox.testkit.ts';

export const PROTOCOLS = ['basic', 'multi', 'pmmc'] as const;

/**
 * For each kind of outage, a function that returns the event that takes a server out and the event
 * that repairs it.
 */
export const OUTAGES = {
  crash: (node) => [
    { type: 'crash', node },
    { type: 'restart', node },
  ],
  suspension: (node) => [
    { type: 'pause', node },
    { type: 'resume', node },
  ],
  partition: (node, others) => [{ type: 'partition', groups: [others, [node]] }, { type: 'heal' }],
  deafness: (node) => [
    { type: 'deaf', nodes: [node] },
    { type: 'hear', nodes: [node] },
  ],
  'cut link': (node, [from]) => [{ type: 'cut', link: { from, to: node } }, { type: 'heal' }],
};

/**
 * Creates a new sandbox run and returns functions that drive its branch directly. Bypassing the
 * session makes it many times faster.
 */
export function openBareRun(options) {
  const { session, state } = openTestSandbox(options);
  const { scenario } = state();
  const branch = createBranch(createRun(scenario));
  const servers = branch.snapshot.world.nodes.map(({ address }) => address);
  const isWaiting = () => branch.snapshot.facts.calls.some(({ returnedAt }) => returnedAt === null);
  const act = (event) => branch.apply({ ...event, at: branch.snapshot.world.now });
  function step(count) {
    for (let i = 0; i < count; i++) branch.forward();
  }
  function wait(ms, goesOn = () => true) {
    const end = branch.snapshot.world.now + 1000 * ms;
    while (goesOn() && (branch.upcoming()?.at ?? Infinity) <= end) branch.forward();
  }
  function call() {
    if (isWaiting()) return;
    const put = { op: 'put', key: 'a', value: `v${branch.snapshot.facts.calls.length}`, servers };
    act({ type: 'call', node: 101, request: { type: 'call', call: put } });
  }
  function put(count = 1) {
    for (let i = 0; i < count; i++) {
      call();
      wait(1200, isWaiting);
      wait(30);
    }
  }
  const sourceAt = (at = branch.eventIndex) => ({
    scenario,
    trace: branch.trace,
    records: branch,
    eventIndex: at,
    snapshot: branch.snapshotAt(at),
    vocabulary: 'papers' as const,
  });
  /** Loads the run so far into the session, as opening a link would, and returns the session. */
  async function open() {
    await session.openRunPath(scenario, null, branch.runPath(), branch.eventIndex, null);
    return session;
  }
  for (const event of simulateFirstElection(branch.run)) branch.apply(event);
  return { branch, servers, act, step, wait, call, put, sourceAt, open };
}

/**
 * Plays and returns a random run with one or two faults, each at any moment of a request. Some more
 * requests follow, then the repairs and a last request.
 */
export function playFaultyRun(protocol, seed, hasFreeChecks = false) {
  const pick = createPicker(protocol, seed);
  const run = openBareRun({ protocol, peers: pick(4) === 0 ? 5 : 3, hasFreeChecks });
  const unharmed = [...run.servers];
  const repairs = [];
  run.put(pick(3));
  for (let faults = 1 + pick(2); faults > 0; faults--) {
    run.call();
    run.step(pick(14));
    const { wires } = run.branch.snapshot.world;
    const kinds = [OUTAGES.crash, ...Object.values(OUTAGES)];
    if (pick(4) === 0 && wires.length > 0) {
      run.act({ type: 'drop', wire: wires[pick(wires.length)].id });
    } else {
      const [server] = unharmed.splice(pick(unharmed.length), 1);
      const others = run.servers.filter((one) => one !== server);
      const [fault, repair] = kinds[pick(kinds.length)](server, others);
      run.act(fault);
      repairs.push(repair);
    }
    run.put([0, 1, 2, 5][pick(4)]);
  }
  for (const repair of repairs) {
    run.act(repair);
    run.wait([20, 1200][pick(2)]);
  }
  run.put();
  return run;
}
