/*
 * The faults that generated sandbox runs can inject. Each test picks only among the faults that
 * leave its checks meaningful.
 */

import { keyedHash, randomIntBetween } from '#lib/random';
import { describeMessage } from '#protocols/registry/presenters';

/**
 * Returns a seeded random function that picks an item of a list, or a number below a count. The
 * same `keys` always give the same sequence of picks.
 */
export function createPicker(...keys) {
  let draws = 0;
  const draw = (count) => randomIntBetween(keyedHash(...keys, draws++), 0, count - 1);
  return (choices) => (Array.isArray(choices) ? choices[draw(choices.length)] : draw(choices));
}

/**
 * Returns functions that inject faults into a run, and repair them. Each fault picks a random
 * target unless it is given one, and does nothing if there is none.
 */
export function createFaults(getWorld, act, pick) {
  const servers = getWorld().nodes.map(({ address }) => address);
  const listOthers = (node) => servers.filter((one) => one !== node);
  const getStatus = (node) => getWorld().nodes[node - 1].status;
  const listUp = () => servers.filter((node) => getStatus(node) === 'up');

  function drop() {
    const { wires } = getWorld();
    if (wires.length > 0) act({ type: 'drop', wire: pick(wires).id });
  }

  /**
   * Applies a random action from `fates`, such as 'drop' or 'hold', to each message in flight that
   * passes `isTarget`. A null entry leaves the message alone.
   */
  function disturbMessages(fates, isTarget = (_view) => true) {
    for (const { id, message } of getWorld().wires) {
      const type = pick(fates);
      if (type && isTarget(describeMessage(message))) act({ type, wire: id });
    }
  }

  function releaseMessages() {
    for (const { id } of getWorld().held) act({ type: 'release', wire: id });
  }

  function crash(node = pick(listUp())) {
    act({ type: 'crash', node });
  }

  /** Crashes a server that is up, restarts one that has crashed, or resumes one that is paused. */
  function toggleServer(node = pick(servers)) {
    act({ type: { up: 'crash', crashed: 'restart', paused: 'resume' }[getStatus(node)], node });
  }

  function toggleServerTwice(node = pick(servers)) {
    toggleServer(node);
    toggleServer(node);
  }

  function suspend(node = pick(servers)) {
    if (getStatus(node) === 'up') act({ type: 'pause', node });
  }

  /** Crashes and restarts a server. It may lose its disk in either event, at random. */
  function riskDisk(node = pick(servers)) {
    act({ type: 'crash', node, storage: pick(['kept', 'kept', 'lost']) });
    act({ type: 'restart', node, storage: pick(['kept', 'lost']) });
  }

  /**
   * Partitions a server from all the other servers.
   * @param clients the clients that are also cut off from that server
   */
  function cutOff(node = pick(servers), clients = []) {
    if (servers.length > 1)
      act({ type: 'partition', groups: [[node], [...listOthers(node), ...clients]] });
  }

  function togglePartition() {
    if (getWorld().cuts.length > 0) act({ type: 'heal' });
    else cutOff();
  }

  function toggleLink() {
    const to = pick(servers);
    const from = pick(listOthers(to));
    const isCut = getWorld().cuts.some((one) => one.from === from && one.to === to);
    act({ type: isCut ? 'mend' : 'cut', link: { from, to } });
  }

  function toggleSpeed(node = pick(servers)) {
    act({ type: getWorld().nodes[node - 1].isSlow ? 'speedUp' : 'slow', nodes: [node] });
  }

  function setConditions(conditions) {
    act({ type: 'weather', weather: { ...getWorld().weather, ...conditions } });
  }

  const isBroken = () => getWorld().cuts.length > 0 || listUp().length < servers.length;

  function repair() {
    if (getWorld().cuts.length > 0) act({ type: 'heal' });
    for (const node of servers) if (getStatus(node) !== 'up') toggleServer(node);
  }

  return {
    drop,
    disturbMessages,
    releaseMessages,
    crash,
    toggleServer,
    toggleServerTwice,
    suspend,
    riskDisk,
    cutOff,
    togglePartition,
    toggleLink,
    toggleSpeed,
    setConditions,
    listUp,
    isBroken,
    repair,
  };
}
