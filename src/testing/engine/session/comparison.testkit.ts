/* Makes runs to compare, as a user would in the sandbox. */

import { runGeneratorToEnd } from '#engine/scenario/sharing/replay';
import { compareRuns } from '#engine/session/comparison/compareRuns';
import { createExperimentScenario, getExperiments } from '#engine/session/experiments/experiments';
import { getFeaturedBugs } from '#engine/session/experiments/featuredBugs';
import { listOtherRuns } from '#engine/session/views/otherRuns';
import { getProtocol } from '#protocols/registry/protocols';
import { createFaults, createPicker } from '../randomFaults.testkit.ts';
import { createRandomLogScenario } from '../randomLogs.testkit.ts';
import { openTestSandbox } from './sandbox.testkit.ts';

/** Opens a new run, with functions that act on it and compare it. Nothing plays by itself. */
export function openRunToCompare(options = {}) {
  const { session, state } = openTestSandbox(options);
  const act = (action, eventIndex?) => session.actions.perform(action, '', eventIndex);
  const listOthers = () => listOtherRuns(state(), session.getHistory());
  function send(op, value, client = 0, servers?) {
    const { nodes, clerks } = state().snapshot.world;
    const call = { op, key: 'a', value, servers: servers ?? nodes.map(({ address }) => address) };
    act({ type: 'call', node: clerks[client].address, request: { type: 'call', call } });
  }
  const compare = (other = listOthers()[0]) =>
    runGeneratorToEnd(compareRuns(session, other, () => 0));
  return { session, state, act, send, listOthers, compare, finish: session.playback.finish };
}

export const RUN_KINDS = ['faults', 'bug', 'typed log', 'experiment'] as const;

/** Makes a run with random requests and faults, some of them in the past, which gives it branches. */
export function generateRunToCompare(protocol, kind, seed) {
  const pick = createPicker('compare', protocol, kind, seed);
  const run = openRunToCompare({ protocol, peers: pick([3, 3, 5]), clerks: 2 });
  const { session, state, act, send, finish } = run;
  if (kind === 'typed log') session.open(createRandomLogScenario(protocol, seed), null);
  if (kind === 'experiment') {
    const experiment = pick(getExperiments(protocol));
    session.open(createExperimentScenario(experiment, state().scenario.cluster), null);
  }
  if (kind === 'bug') act({ type: 'rules', broken: [pick(getFeaturedBugs(protocol)).id] });
  let requestCount = 0;
  function request() {
    const { clerks, nodes } = state().snapshot.world;
    const op = pick(['put', 'append', 'get']);
    const servers = getProtocol(protocol).hasLeader
      ? undefined
      : pick([undefined, [pick(nodes).address]]);
    if (clerks.length > 0)
      send(op, op === 'get' ? '' : `v${++requestCount}`, pick(clerks.length), servers);
  }
  function disturb() {
    const faults = createFaults(() => state().snapshot.world, act, pick);
    pick([
      faults.drop,
      faults.drop,
      faults.toggleServer,
      faults.toggleServer,
      faults.toggleServer,
      faults.togglePartition,
      faults.toggleLink,
      faults.riskDisk,
      faults.suspend,
      () => faults.disturbMessages(['drop', 'hold', 'duplicate', null]),
      () => faults.setConditions({ loss: 0.1 }),
      request,
    ])();
  }
  const start = state().length;
  for (let count = kind === 'experiment' ? 0 : 1 + pick(3); count > 0; count--) {
    request();
    for (let step = pick(12); step > 0; step--) session.playback.step();
    if (pick(2) === 0) disturb();
    if (pick(2) === 0) finish();
  }
  finish();
  for (let count = 1 + pick(3); count > 0; count--) {
    if (pick(4) > 0) session.playback.seek(start + pick(Math.min(60, state().length - start + 1)));
    disturb();
    if (pick(3) > 0) finish();
  }
  const { id } = pick(state().branches);
  if (pick(4) === 0) session.branches.show(id);
  return run;
}
