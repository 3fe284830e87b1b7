/*
 * Plays the rounds that lead basic Paxos servers to the log that the user typed into *Set up a
 * log*. Each instance is built separately, with one round for each ballot of its plan (a list of
 * ballots in ascending order).
 */

import { least } from 'd3-array';
import { getProposal, getSlotState, isProposingInSlot } from '#protocols/registry/serverQueries';
import { type Ballot, compareBallots, nextBallot } from '#protocols/shared/ballot';
import type { Driver } from './driver.ts';
import { getLabel } from './log.ts';
import {
  type Goal,
  getDecidedLabel,
  getLabelAt,
  hidesVote,
  listQuorums,
  pickLabel,
  showsVote,
  type Turn,
} from './plans.ts';

/** Makes the ballot's owner propose, and retry until it sends the prepares of that ballot. */
function beginRound(driver: Driver, { slot, toValue }: Goal, ballot: Ballot, label: string): void {
  const node = ballot.server;
  const isBehind = (): boolean =>
    compareBallots(getSlotState(driver.getState(node), slot)?.promised ?? null, ballot) < 0;
  if (!isBehind()) return;
  const state = driver.getState(node);
  // A running proposer would keep its own value.
  if (state && isProposingInSlot(state, slot)) driver.reboot(node);
  driver.act({ type: 'call', node, request: { type: 'start', seq: slot, value: toValue(label) } });
  while (isBehind()) driver.fire(node, `retry ${slot}`);
}

/**
 * Plays one ballot in one instance, delivering its accept request only to the servers whose cells
 * need that vote. Returns false if the ballot cannot carry the wanted value.
 */
export function playRound(driver: Driver, goal: Goal, turn: Turn): boolean {
  const { ballot, isEager, ownerAbstains } = turn;
  const { slot, cells } = goal;
  const owner = ballot.server;
  const label = pickLabel(driver, goal, ballot);
  if (label === undefined) return false;
  const decides = cells[owner - 1]?.isDecided === true && label === getDecidedLabel(goal);
  const voters = driver.servers.filter(
    (server) =>
      showsVote(cells[server - 1], ballot, label) ||
      (hidesVote(cells[server - 1], ballot) &&
        (decides || isEager || (server === owner && !ownerAbstains))),
  );
  return listQuorums(driver, owner, true).some((quorum) =>
    driver.attempt(() => {
      beginRound(driver, goal, ballot, label);
      for (const to of quorum) driver.deliver('prepare', { to, slot, ballot });
      if (!voters.includes(owner)) {
        // A proposer votes for its own value, unless a higher prepare reaches it between its phases.
        const others = driver.servers.filter((one) => one !== owner && !voters.includes(one));
        const higher = least(
          others.map((one) => nextBallot(one, ballot)),
          compareBallots,
        );
        if (!higher) return false;
        beginRound(driver, goal, higher, getLabelAt(goal, higher) ?? label);
        driver.deliver('prepare', { to: owner, slot, ballot: higher });
      }
      for (const from of quorum) driver.deliver('promise', { from, slot, ballot });
      const state = driver.getState(owner);
      const proposal = state && getProposal(state, slot);
      if (!proposal || getLabel(proposal.value) !== label) return false;
      for (const to of voters) driver.deliver('accept', { to, slot, ballot });
      return true;
    }),
  );
}

/**
 * Lets the servers whose cell is marked as decided learn the value. This must come after all
 * ballots have been played, because a server that has decided starts no further ballot.
 */
export function announceDecision(driver: Driver, { slot, cells }: Goal): void {
  const knowers = driver.servers.filter((server) => cells[server - 1]?.isDecided);
  for (const kind of ['accepted', 'decided', 'ack'])
    for (const to of knowers) driver.deliver(kind, { to, slot });
}

/**
 * Removes the server state that the typed log does not show. A server is restarted if it is still
 * proposing in an instance where its cell is empty, and each server applies what it has decided.
 */
export function settleProposers(driver: Driver, goals: readonly Goal[]): void {
  for (const server of driver.servers) {
    const state = driver.getState(server);
    const isHidden = ({ slot, cells }: Goal): boolean =>
      state !== null && !cells[server - 1] && isProposingInSlot(state, slot);
    if (goals.some(isHidden)) driver.reboot(server);
  }
  for (const { node, name } of driver.getWorld().timers)
    if (name === 'poll') driver.fire(node, name);
}
