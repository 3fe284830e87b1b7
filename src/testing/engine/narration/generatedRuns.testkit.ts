/*
 * Generates runs with overlapping requests and several faults each, as a lecturer might improvise
 * them.
 */

import { listTimeoutEvents } from '#engine/snapshot/timeouts';
import { describeMessage } from '#protocols/registry/presenters';
import { createPicker } from '../randomFaults.testkit.ts';
import { openRun } from './clicks.testkit.ts';

/**
 * Plays a random run, and calls `visit` after each fault and each press of *Next phase*. The seed
 * decides the cluster's size, the requests and the faults.
 */
export function playImprovisedRun(protocol, seed, visit) {
  const pickIndex = createPicker(protocol, seed);
  const pick = (items) => items[pickIndex(items.length)];
  const run = openRun({ protocol, peers: seed % 2 === 0 ? 5 : 3, clerks: 2 });
  const getWorld = () => run.state().snapshot.world;
  const values = [...'ABCD'];
  let isSplit = false;

  function playStops(count) {
    visit(run);
    for (let left = count; left > 0 && run.goByPhase(1).length > 0; left--) visit(run);
  }

  function sendRequest(client) {
    const { calls } = run.state().snapshot.facts;
    const isWaiting = calls.some((one) => one.clerk === 101 + client && one.returnedAt === null);
    if (!isWaiting) run.call(client, 'put', values.shift());
  }

  function injectFault() {
    const { nodes, wires, held, timers } = getWorld();
    const listServers = (wanted) =>
      nodes.filter(({ status }) => status === wanted).map(({ address }) => address);
    const [up, down] = [listServers('up'), listServers('crashed')];
    const flying = wires.filter(
      ({ from, to, message }) =>
        from < 100 && to < 100 && !/heartbeat|ack/.test(describeMessage(message).category),
    );
    const due = timers.filter(
      ({ node, name }) => up.includes(node) && /^(heartbeatCheck|retry)/.test(name),
    );
    const minority = up
      .slice(pickIndex(up.length))
      .slice(0, pick([1, Math.floor(nodes.length / 2)]));
    const rest = nodes.map(({ address }) => address).filter((one) => !minority.includes(one));
    const event = pick([
      ...(flying.length > 0 ? ['drop', 'drop', 'hold'] : []).map((type) => ({
        type,
        wire: pick(flying).id,
      })),
      ...held.slice(0, 1).map(({ id }) => ({ type: 'release', wire: id })),
      ...(up.length - 1 > nodes.length / 2 ? [{ type: 'crash', node: pick(up) }] : []),
      ...(down.length > 0 ? [{ type: 'restart', node: pick(down) }] : []),
      ...(due.length > 0 ? [pick(due)] : []).map(({ node, name }) => ({
        type: 'fire',
        node,
        timer: name,
      })),
      isSplit ? { type: 'heal' } : { type: 'partition', groups: [minority, rest] },
    ]);
    if (event.type === 'heal' || event.type === 'partition') isSplit = !isSplit;
    const events =
      event.timer === 'heartbeatCheck' ? listTimeoutEvents(getWorld(), event.node) : [event];
    for (const one of events) run.act(one);
  }

  for (let round = 0; round < 2; round++) {
    const first = pick([0, 1]);
    sendRequest(first);
    if (pick([true, false])) sendRequest(1 - first);
    for (let count = pick([2, 3]); count > 0; count--) {
      playStops(pick([1, 1, 2]));
      injectFault();
    }
    playStops(pick([2, 3, 4]));
  }
  return run;
}
