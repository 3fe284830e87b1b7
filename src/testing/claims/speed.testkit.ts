/*
 * Checks what the caption at the end of a run says about slow servers and about the end of a lease.
 * The checks replay the run themselves.
 */

import { getLeaders } from '#engine/snapshot/requestOutlook';
import { getPresenter } from '#protocols/registry/presenters';
import { encodeOperation } from '#protocols/shared/kv/index';

const MS = '([\\d.]+)\\sms';

const toServers = (names) => names.match(/\d/g).map(Number);
const listSlow = ({ world }) => world.nodes.filter((one) => one.isSlow).map((one) => one.address);
const areTheSlow = (run, names) =>
  String(toServers(names)) ===
  String(listSlow(run).filter((one) => run.world.nodes[one - 1].status === 'up'));
const isAbout = (ms, micros) => Math.abs(Number(ms) - micros / 1000) <= 0.5;
const getLastAnswered = ({ facts }) =>
  facts.calls.toSorted((a, b) => (a.returnRank ?? -1) - (b.returnRank ?? -1)).at(-1);

/** Yields the next `count` snapshots after `from`, assuming that the user does nothing. */
function* simulate({ record }, from, count) {
  const { run } = record.getCurrentRun();
  let now = from;
  for (let i = 0; i < count; i++) {
    now = run.step(now, run.nextUnscripted(now), []).state;
    yield now;
  }
}

function took(run, ms) {
  const { calledAt, returnedAt } = getLastAnswered(run);
  return isAbout(ms, returnedAt - calledAt);
}

/**
 * Whether the latest answered call would have taken about `ms` milliseconds if no server were slow.
 */
function usuallyTakes(run, ms) {
  const { clerk, id, calledAt } = getLastAnswered(run);
  const findCall = ({ facts }) => facts.calls.find((one) => one.clerk === clerk && one.id === id);
  const step = run.steps.find(
    ({ index, event }) => event.at === calledAt && findCall(run.record.snapshotAt(index)),
  );
  const start = run.record.snapshotAt(step.index);
  const nodes = start.world.nodes.map(({ isSlow: _, ...node }) => node);
  for (const now of simulate(run, { ...start, world: { ...start.world, nodes } }, 3000))
    if (findCall(now).returnedAt !== null) return isAbout(ms, findCall(now).returnedAt - calledAt);
  return false;
}

/**
 * Whether a majority of all servers, counting only those that are not slow, has voted for the
 * latest answered call in one ballot.
 */
function haveOthersVoted(run) {
  const value = encodeOperation(getLastAnswered(run));
  const ballots = run.slots.flatMap((slot) => slot.ballots);
  return ballots.some(
    (one) =>
      one.value === value &&
      2 * one.acceptors.filter((server) => !listSlow(run).includes(server)).length >
        run.world.nodes.length,
  );
}

/**
 * Simulates ahead to check that a slow leader stays the only leader. Returns the messages sent in
 * that time, or an empty list if the check fails.
 */
function watchLeader(run, name) {
  const [leader] = toServers(name);
  const future = [...simulate(run, run.snapshot, 600)];
  const stays = future.every(({ world }) => String(getLeaders(world)) === String(leader));
  const sent = new Map(future.flatMap(({ world }) => world.wires).map((one) => [one.id, one]));
  const later = [...sent.values()].filter(({ sentAt }) => sentAt > run.world.now);
  return stays && listSlow(run).includes(leader) ? later : [];
}

/** Returns the steps of the run after which the named server holds a valid lease. */
const listLeased = (run, name) =>
  run.steps.filter(({ index }) => {
    const { state } = run.record.snapshotAt(index).world.nodes[toServers(name)[0] - 1];
    return state && getPresenter(run.protocol).getLease(state) === 'valid';
  });

export const SPEED_CLAIMS = {
  'messages from NODES now take 5 times as long': (run, names) =>
    toServers(names).every((one) => listSlow(run).includes(one)),
  'messages from NODES now take the usual time': (run, names) =>
    toServers(names).every((one) => !listSlow(run).includes(one)),
  [`with NODES slow, the request took ${MS} instead of the usual ${MS}`]: (run, names, ms, usual) =>
    areTheSlow(run, names) &&
    took(run, ms) &&
    usuallyTakes(run, usual) &&
    Number(ms) > Number(usual),
  [`NODES IS slow, but( the others were a majority, so)? the request took the usual ${MS}`]: (
    run,
    names,
    reason,
    ms,
  ) =>
    areTheSlow(run, names) &&
    took(run, ms) &&
    usuallyTakes(run, ms) &&
    (!reason || haveOthersVoted(run)),
  [`NODE stays leader: its heartbeats are late, but still (?:([\\d.]+) to )?${MS} apart`]: (
    run,
    name,
    least,
    most,
  ) => {
    const beats = watchLeader(run, name).filter(
      ({ message, copy }) => message.kind === 'heartbeat' && !copy,
    );
    const arrivals = beats.filter(({ to }) => to === beats[0].to).map(({ at }) => at / 1000);
    const gaps = arrivals
      .sort((a, b) => a - b)
      .slice(1)
      .map((at, i) => at - arrivals[i]);
    const isInRange = (gap) => gap > Number(least ?? most) - 0.5 && gap < Number(most) + 0.5;
    return gaps.length > 0 && gaps.every(isInRange);
  },
  [`NODE stays leader: it answers a ping within ${MS}, before any timeout`]: (run, name, ms) => {
    const sent = watchLeader(run, name);
    const getLongest = (kind) =>
      Math.max(
        ...sent.filter((one) => one.message.kind === kind).map((one) => one.at - one.sentAt),
      );
    const longest = getLongest('ping') + getLongest('pong');
    return longest > 0 && longest <= 1000 * Number(ms);
  },
  [`NODE’s lease of ${MS} had run out before NODE got one`]: (run, old, ms, next) => {
    const lastHeld = listLeased(run, old).at(-1);
    const held = listLeased(run, next);
    const gained = held.findLast(({ index }, i) => held[i - 1]?.index !== index - 1);
    return (
      Number(ms) === (run.world.timerMs.lease ?? 200) &&
      lastHeld?.index < gained?.index &&
      run.world.nodes[toServers(old)[0] - 1].status === 'up'
    );
  },
};
